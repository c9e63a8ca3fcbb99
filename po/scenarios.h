/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Made by build-aux/scenario-strings, for translators only: nothing includes it. */

#pragma once

/* Translators: title of the scenario ask-any-node */
N_("Write to any node")
/* Translators: description of the scenario ask-any-node */
N_("A client writes to node 4, and then to each node in turn. Followers forward the writes to node 5, "
   "which orders them.")
/* Translators: point of the scenario ask-any-node */
N_("Node 4 forwarded the WRITE to the leader. Node 5 accepted it, so one node decides the order of all "
   "writes.")
/* Translators: title of the scenario broken-ring */
N_("A broken ring")
/* Translators: description of the scenario broken-ring */
N_("Ids travel around a ring. Node 5 crashes, so no election can finish until it recovers. With ring "
   "repair turned on in Setup’s Features, node 4 takes over.")
/* Translators: point of the scenario broken-ring */
N_("Node 5 is down, and every ELECTION that node 4 passes on is lost. No id gets around the ring, so "
   "nobody leads.")
/* Translators: title of the scenario cascade */
N_("Cascading crashes")
/* Translators: description of the scenario cascade */
N_("Nodes 5, 4 and 3 crash in turn, node 4 in the middle of its own election. Each time, the highest "
   "live node takes over.")
/* Translators: point of the scenario cascade */
N_("Nodes 3, 4 and 5 are down. Node 2 leads, because it is the highest live node.")
/* Translators: title of the scenario constrained-election */
N_("A constrained election")
/* Translators: description of the scenario constrained-election */
N_("From the authors of Omni-Paxos: only node 1 reaches a majority, but its log is stale. Even with pre-"
   "vote and check-quorum, Raft elects no leader until the links heal. Omni-Paxos itself is not "
   "simulated.")
/* Translators: point of the scenario constrained-election */
N_("Only node 1 reaches a majority, but it lacks entry 2, so it is rejected. Nobody leads.")
/* Translators: title of the scenario double-vote */
N_("A forgotten vote")
/* Translators: description of the scenario double-vote */
N_("Node 2 votes for node 1, crashes, and forgets its vote. It then votes for node 3 in the same term, "
   "so that term has two leaders.")
/* Translators: point of the scenario double-vote */
N_("Node 2 voted twice in term 1, because its crash erased the first vote. Nodes 1 and 3 both lead that "
   "term.")
/* Translators: title of the scenario etcd-healed */
N_("etcd without pre-vote: a node rejoins")
/* Translators: description of the scenario etcd-healed */
N_("Node 1 is isolated and keeps starting elections. When it rejoins, its higher term deposes a healthy "
   "leader, and there is no leader for 2.5 s. Since version 3.5, etcd prevents this with pre-vote.")
/* Translators: point of the scenario etcd-healed */
N_("Node 1 is back, and its term 5 makes node 3 step down, although that leader had not failed. Nobody "
   "leads.")
/* Translators: title of the scenario etcd-slow-disk */
N_("etcd with a slow disk")
/* Translators: description of the scenario etcd-slow-disk */
N_("Each node's disk stalls for 2.5 s now and then. A follower's stall is harmless. The leader's "
   "outlasts the election timeout, so the leader keeps changing. A faster disk or a longer timeout ends "
   "that.")
/* Translators: point of the scenario etcd-slow-disk */
N_("Node 3 is stalled and has sent no heartbeat in time, so node 1 leads term 2. Nothing has crashed.")
/* Translators: title of the scenario etcd */
N_("Kubernetes: etcd loses its leader")
/* Translators: description of the scenario etcd */
N_("Raft with the timeouts and options of etcd, which stores the state of a Kubernetes cluster. The "
   "leader crashes.")
/* Translators: point of the scenario etcd */
N_("Node 5 is down. After 1.0 s without a leader, node 4 leads term 2.")
/* Translators: title of the scenario fencing */
N_("A fencing token saves the day")
/* Translators: description of the scenario fencing */
N_("Node 5 resumes after a pause, unaware that it has been replaced. The resource has seen a newer term,"
   " and rejects its writes.")
/* Translators: point of the scenario fencing */
N_("Node 5 resumed and sent its old writes. The resource has seen term 2 and rejected them, so no write "
   "is lost.")
/* Translators: title of the scenario figure-7 */
N_("Figure 7: repairing logs")
/* Translators: description of the scenario figure-7 */
N_("The logs of Figure 7 in the Raft paper: node 1 is its leader, and nodes 2 to 7 are its followers (a)"
   " to (f). Node 1 wins term 8, finds where each log differs from its own, and overwrites the rest.")
/* Translators: point of the scenario figure-7 */
N_("Node 1 leads term 8, and every log now equals its own. Missing entries were added, and conflicting "
   "ones overwritten.")
/* Translators: title of the scenario figure-8 */
N_("Figure 8: a majority is not enough")
/* Translators: description of the scenario figure-8 */
N_("Stages (a) to (d) of Figure 8 in the Raft paper. An entry of term 2 reaches a majority in term 4, "
   "and is overwritten in term 5. Raft has not committed it. With the bug commits-old-terms it has, and "
   "a committed entry is lost.")
/* Translators: point of the scenario figure-8 */
N_("Entry 2 was on a majority, but was not committed. Node 5 leads term 5 and has overwritten it at "
   "nodes 2 and 3.")
/* Translators: title of the scenario figure-8e */
N_("Figure 8 (e): the entry is committed")
/* Translators: description of the scenario figure-8e */
N_("Stages (a) to (c) of Figure 8 in the Raft paper, and then (e). Before node 1 crashes, its entry of "
   "term 4 also reaches a majority. That commits the entry of term 2 as well, and node 5 can no longer "
   "win.")
/* Translators: point of the scenario figure-8e */
N_("Entry 3 is on a majority, which commits it: its term was still current. Nodes 2 and 3 rejected node "
   "5, so it cannot win.")
/* Translators: title of the scenario flaky-follower */
N_("A flaky follower")
/* Translators: description of the scenario flaky-follower */
N_("Node 3 is isolated, and starts one election after another. When it rejoins, its higher term deposes "
   "a healthy leader.")
/* Translators: point of the scenario flaky-follower */
N_("Node 3 is back, and its term 3 makes node 5 step down, although that leader had not failed. Nobody "
   "leads.")
/* Translators: title of the scenario gc-pause */
N_("A pause causes two leaders")
/* Translators: description of the scenario gc-pause */
N_("Garbage collection pauses node 5, and node 4 takes over. When node 5 resumes, it still believes that"
   " it is the leader.")
/* Translators: point of the scenario gc-pause */
N_("Node 5 resumed and still believes that it is the leader. Nodes 4 and 5 both lead.")
/* Translators: title of the scenario half-connected */
N_("Two half-connected nodes")
/* Translators: description of the scenario half-connected */
N_("From Howard and Abraham: node 4 reaches only node 2, and node 5 only node 3, so they depose every "
   "leader. Unlike in their example, the links heal in the end. Pre-vote, in Setup’s Features, keeps the"
   " leader.")
/* Translators: point of the scenario half-connected */
N_("Nodes 4 and 5 cannot win, but their rising terms have deposed 3 leaders in a row. Nobody leads.")
/* Translators: title of the scenario kafka-acks-one */
N_("Apache Kafka: acks=1 loses a write")
/* Translators: description of the scenario kafka-acks-one */
N_("The followers pause briefly. The leader acknowledges a write that only it has, and crashes. Its "
   "successor counts as in sync, but lacks that write.")
/* Translators: point of the scenario kafka-acks-one */
N_("Node 2 acknowledged write 2 before any follower had it. Node 3 leads without it.")
/* Translators: title of the scenario kafka-failover */
N_("Apache Kafka: a partition fails over")
/* Translators: description of the scenario kafka-failover */
N_("The leader of a partition crashes. When its session expires, the controller appoints an in-sync "
   "replica. The old leader returns as a follower.")
/* Translators: point of the scenario kafka-failover */
N_("Node 2 is down. The controller has appointed node 3, the first in-sync replica.")
/* Translators: title of the scenario kafka-unclean */
N_("Apache Kafka: an unclean election")
/* Translators: description of the scenario kafka-unclean */
N_("The followers stop one after the other and miss writes. Then the leader crashes. The controller "
   "appoints a broker that is out of sync, instead of waiting.")
/* Translators: point of the scenario kafka-unclean */
N_("Node 3 was out of sync, but leads. It lacks 2 acknowledged writes, which are lost.")
/* Translators: title of the scenario kafka */
N_("Apache Kafka: the controllers lose their leader")
/* Translators: description of the scenario kafka */
N_("Three controllers manage a cluster, and the two followers fetch from the leader. When it crashes, "
   "both time out at almost the same moment.")
/* Translators: point of the scenario kafka */
N_("Node 3 is down. After 1.9 s without a leader, node 2 leads epoch 2.")
/* Translators: title of the scenario kubernetes-lease */
N_("Kubernetes: the active scheduler crashes")
/* Translators: description of the scenario kubernetes-lease */
N_("There is no vote: of three schedulers, the one that holds the lease is active. Node 1, the API "
   "server, stores the lease. When node 3 crashes, the others wait for its lease to expire. Unlike here,"
   " kube-scheduler sets ReleaseOnCancel, so one that is cut off can outlast its lease.")
/* Translators: point of the scenario kubernetes-lease */
N_("Node 3 is down. The others had to wait for its lease to expire, so node 4 leads only after 16.5 s "
   "without a leader.")
/* Translators: title of the scenario leader-crash */
N_("The leader crashes")
/* Translators: description of the scenario leader-crash */
N_("Node 5 crashes, and node 4 takes over. When node 5 recovers, it becomes the leader again.")
/* Translators: point of the scenario leader-crash */
N_("Node 5 is down, so node 4 is the highest live node. It leads, and its VICTORY has reached the "
   "others.")
/* Translators: title of the scenario lost-commit */
N_("No election restriction")
/* Translators: description of the scenario lost-commit */
N_("Nodes 4 and 5 miss a committed write. The voters do not compare logs, so node 5 becomes the next "
   "leader, and overwrites that write.")
/* Translators: point of the scenario lost-commit */
N_("Node 5 leads term 2 although its log was out of date. It has overwritten entry 3, which was "
   "committed, so a write is lost.")
/* Translators: title of the scenario lost-victory */
N_("A lost VICTORY")
/* Translators: description of the scenario lost-victory */
N_("Node 4 wins, but its VICTORY to node 2 is lost. Node 2 times out, starts another election, and "
   "learns who won.")
/* Translators: point of the scenario lost-victory */
N_("Node 4 leads, but its VICTORY to node 2 was lost, so that node knows no leader.")
/* Translators: title of the scenario majority-minority */
N_("Minority and majority")
/* Translators: description of the scenario majority-minority */
N_("The leader is cut off with only one follower. The majority elects a new leader, and the old one "
   "steps down when the network heals.")
/* Translators: point of the scenario majority-minority */
N_("Node 3 leads term 2 with a majority. Node 5 remains in term 1 with a minority, so it can commit no "
   "new write.")
/* Translators: title of the scenario message-storm */
N_("Message storm")
/* Translators: description of the scenario message-storm */
N_("Every ELECTION starts another election, even if one is already running. A single election grows into"
   " hundreds of messages.")
/* Translators: point of the scenario message-storm */
N_("Node 1 started a single election. Since every ELECTION starts another election, there have been 127 "
   "such messages.")
/* Translators: title of the scenario mongodb-priority */
N_("MongoDB: the preferred primary takes over")
/* Translators: description of the scenario mongodb-priority */
N_("Node 3 has the highest priority. After recovering from a crash, it follows the new primary for a "
   "while, and then takes over.")
/* Translators: point of the scenario mongodb-priority */
N_("Node 3 has the highest priority, so it leads term 3. It made node 2 step down, although that primary"
   " had not failed.")
/* Translators: title of the scenario mongodb */
N_("MongoDB: a replica set loses its primary")
/* Translators: description of the scenario mongodb */
N_("The primary handles all writes. When it crashes, the secondaries wait ten seconds, and then one of "
   "them holds a dry-run election before the real one.")
/* Translators: point of the scenario mongodb */
N_("Node 5 is down. After 10.2 s without a primary, node 2 leads term 2.")
/* Translators: title of the scenario no-fencing */
N_("No fencing token")
/* Translators: description of the scenario no-fencing */
N_("Node 5 resumes after a pause, unaware that it has been replaced. It overwrites writes that the new "
   "leader has already accepted.")
/* Translators: point of the scenario no-fencing */
N_("Node 5 resumed and sent its old writes. Nothing rejected them, so writes that node 2 had accepted "
   "are lost.")
/* Translators: title of the scenario one-failed-link */
N_("One failed link of three")
/* Translators: description of the scenario one-failed-link */
N_("As in Cloudflare’s outage of November 2020, node 1 reaches node 2 but not the leader, and keeps "
   "forcing elections. Here node 2 soon wins; the real etcd was read-only for minutes. Turn on pre-vote "
   "in Setup’s Features to prevent this.")
/* Translators: point of the scenario one-failed-link */
N_("Node 1 cannot reach node 3 and cannot win, but its rising terms have deposed 3 leaders in a row. "
   "Nobody leads.")
/* Translators: title of the scenario one-way-link */
N_("A one-way link")
/* Translators: description of the scenario one-way-link */
N_("Node 5 can hear node 4, but node 4 cannot hear node 5. Node 4 declares itself the leader, but no "
   "other node follows it.")
/* Translators: point of the scenario one-way-link */
N_("Node 4 hears nothing from node 5 and assumes that it has crashed. Nodes 4 and 5 both lead.")
/* Translators: title of the scenario partition-bully */
N_("Bully loses writes in a partition")
/* Translators: description of the scenario partition-bully */
N_("Each side of a partition has a leader that accepts writes, and some of those writes are lost.")
/* Translators: point of the scenario partition-bully */
N_("Nodes 2 and 5 both lead, and both write to the resource. A write that node 2 had accepted is lost.")
/* Translators: title of the scenario partition-raft */
N_("Raft loses no writes in a partition")
/* Translators: description of the scenario partition-raft */
N_("Clients write to both sides of a partition. The minority commits no new write, so no accepted write "
   "is lost.")
/* Translators: point of the scenario partition-raft */
N_("Node 3 leads term 2 and commits writes. Node 5 remains in term 1 with a minority, so it can commit "
   "no new write, and none is lost.")
/* Translators: title of the scenario ping-pong */
N_("Ping-pong")
/* Translators: description of the scenario ping-pong */
N_("Node 5 keeps crashing and recovering, and deposes node 4 each time it returns.")
/* Translators: point of the scenario ping-pong */
N_("Node 5 has recovered 3 times. Nodes 4 and 5 both lead until the new VICTORY arrives and deposes a "
   "leader that had not failed.")
/* Translators: title of the scenario pre-vote-deadlock */
N_("A deadlock with pre-vote")
/* Translators: description of the scenario pre-vote-deadlock */
N_("From Howard and Abraham: the leader reaches only node 2, which rejects every pre-vote, so no write "
   "commits. Unlike in their example, the links heal in the end. Check-quorum, in Setup’s Features, ends"
   " the deadlock.")
/* Translators: point of the scenario pre-vote-deadlock */
N_("Node 4 leads with a minority, so it can commit no new write. Node 2 still hears it, and has rejected"
   " nodes 1 and 3.")
/* Translators: title of the scenario pre-vote */
N_("A flaky follower, with pre-vote")
/* Translators: description of the scenario pre-vote */
N_("Node 3 is isolated again, but now it checks whether it could win before it starts a term. Node 5 "
   "remains the leader throughout.")
/* Translators: point of the scenario pre-vote */
N_("Node 3 is cut off, and no PreVote gets through. So it remains in term 1, and cannot depose node 5 "
   "when it returns.")
/* Translators: title of the scenario raft-election */
N_("A Raft election")
/* Translators: description of the scenario raft-election */
N_("Node 5, the leader of term 1, crashes, and a majority elects a new leader. When node 5 recovers, it "
   "becomes a follower.")
/* Translators: point of the scenario raft-election */
N_("Node 5 is down. Each Vote counts, and so does the candidate’s own: 3 of 5 votes are enough, so node "
   "3 leads term 2.")
/* Translators: title of the scenario ring-list */
N_("A ring collects a list of ids")
/* Translators: description of the scenario ring-list */
N_("Node 5 crashes, and its predecessor skips it. An ELECTION goes round and collects the live ids, and "
   "a COORDINATOR then announces the highest, node 4.")
/* Translators: point of the scenario ring-list */
N_("Node 5 is down. The ELECTION has collected all live ids, and the highest wins, so node 4 leads.")
/* Translators: title of the scenario same-order */
N_("One leader, one order")
/* Translators: description of the scenario same-order */
N_("A client writes to a Raft cluster. The leader orders the writes, and every node keeps the same log.")
/* Translators: point of the scenario same-order */
N_("Node 5 leads and gives each write its place, so every log has the same entries in the same order.")
/* Translators: title of the scenario slow-network */
N_("Too slow to answer")
/* Translators: description of the scenario slow-network */
N_("A round trip takes longer than the answer timeout. Node 4 mistakes the silence for a crash, and "
   "leads alongside node 5.")
/* Translators: point of the scenario slow-network */
N_("The ELECTION from node 4 is still in flight, but the answer timeout has expired. Nodes 4 and 5 both "
   "lead.")
/* Translators: title of the scenario split-brain */
N_("Split brain")
/* Translators: description of the scenario split-brain */
N_("A partition separates nodes 1 and 2 from the rest. Each side has its own leader until the partition "
   "heals.")
/* Translators: point of the scenario split-brain */
N_("Neither side of the partition hears the other, so each has elected a leader. Nodes 2 and 5 both "
   "lead.")
/* Translators: title of the scenario split-vote */
N_("A split vote")
/* Translators: description of the scenario split-vote */
N_("All election timeouts are equal, so all nodes become candidates at once and vote for themselves. No "
   "one wins until one node starts early.")
/* Translators: point of the scenario split-vote */
N_("All nodes time out at once, and each votes for itself. They are in term 2, and nobody leads.")
/* Translators: title of the scenario stale-log */
N_("A stale log cannot win")
/* Translators: description of the scenario stale-log */
N_("Node 3 has missed some writes. When the leader crashes, it is the first to request votes, but the "
   "others reject it because their logs are more up to date.")
/* Translators: point of the scenario stale-log */
N_("Node 3 lacks entries that the others have. Nodes 2 and 4 rejected node 3, so it cannot win.")
/* Translators: title of the scenario stale-read */
N_("A stale read")
/* Translators: description of the scenario stale-read */
N_("Every node answers reads from its own copy. Write, partition the network, write to the new leader, "
   "and then read at the old leader.")
/* Translators: point of the scenario stale-read */
N_("Write, partition the network, write to the new leader, and then read at the old leader.")
/* Translators: title of the scenario three-sites */
N_("Three sites survive the loss of one")
/* Translators: description of the scenario three-sites */
N_("No site has more than two of five nodes. One site fails, and later another is cut off; each time, "
   "the other two elect a leader.")
/* Translators: point of the scenario three-sites */
N_("Nodes 1 and 2 are down with their site. The other sites still have 3 of 5 votes, so node 3 leads.")
/* Translators: title of the scenario transfer */
N_("Leadership transfer")
/* Translators: description of the scenario transfer */
N_("Node 5 needs maintenance, so it first transfers leadership to node 2. No timeout has to expire, and "
   "there is a new leader after 51 ms.")
/* Translators: point of the scenario transfer */
N_("Node 5 told node 2 to take over with TimeoutNow. No timeout had to expire, so node 2 leads after "
   "only 51 ms without a leader.")
/* Translators: title of the scenario two-sites */
N_("Two sites are not enough")
/* Translators: description of the scenario two-sites */
N_("Frankfurt has three of five nodes. When it fails, the two nodes in Dublin have no majority, and "
   "elect no leader.")
/* Translators: point of the scenario two-sites */
N_("Nodes 3, 4 and 5 are down with their site. The other site has only 2 of 5 nodes, so nobody leads.")
/* Translators: title of the scenario two-way-ring */
N_("Probes on a two-way ring")
/* Translators: description of the scenario two-way-ring */
N_("In Hirschberg–Sinclair, all nodes probe both neighbors. Nodes 3 and 4 get both replies, and probe "
   "twice as far. Then only node 4 is left, and its probes go all the way round.")
/* Translators: point of the scenario two-way-ring */
N_("Node 4 leads, because only its PROBE got all the way around the ring.")
/* Translators: title of the scenario without-a-leader */
N_("Without a leader")
/* Translators: description of the scenario without-a-leader */
N_("Two nodes accept a write at the same time, and each sends it to the others. The nodes then hold "
   "different values for good.")
/* Translators: point of the scenario without-a-leader */
N_("Each node keeps the write that reached it last. No leader put the two writes in order, so the copies"
   " of x differ.")
/* Translators: title of the scenario zookeeper */
N_("ZooKeeper: the latest history wins")
/* Translators: description of the scenario zookeeper */
N_("Node 4 misses a write, and then the leader crashes. Node 3 wins although its id is lower, because "
   "its zxid is higher. Node 5 returns and follows it. Heartbeats stand in for Zab, and are ten times as"
   " frequent as ZooKeeper’s.")
/* Translators: point of the scenario zookeeper */
N_("Node 5 is down. Node 3 leads although node 4 has a higher id, because node 4 missed the last write "
   "and has a lower zxid.")
/* Translators: title of [elector] in the lesson bully-step-by-step */
N_("Bully, step by step")
/* Translators: description of [elector] in the lesson bully-step-by-step */
N_("Challenge every higher node. If none answers in time, you win.")
/* Translators: part of [lesson] in the lesson bully-step-by-step */
N_("The classic algorithms")
/* Translators: title of [step 1] in the lesson bully-step-by-step */
N_("The highest live id leads")
/* Translators: text of [step 1] in the lesson bully-step-by-step */
N_("The bully algorithm rests on one idea: the live node with the highest id leads. That is node 5. We "
   "crash it, to watch an election in slow motion. The bars show when each follower’s timeout ends.")
/* Translators: task of [step 1] in the lesson bully-step-by-step */
N_("Click node 5 to crash it.")
/* Translators: title of [step 2] in the lesson bully-step-by-step */
N_("A candidate asks every higher node")
/* Translators: text of [step 2] in the lesson bully-step-by-step */
N_("The timeout of node 1 runs out first. It cannot see which nodes are alive, so it asks: it sends "
   "ELECTION to every higher node, which means “Are you there?”")
/* Translators: title of [step 3] in the lesson bully-step-by-step */
N_("Live higher nodes answer OK")
/* Translators: text of [step 3] in the lesson bully-step-by-step */
N_("Nodes 2, 3 and 4 are alive, so each answers node 1 with OK, which means “I am here, leave it to me.”"
   " Node 5 is down, and stays silent.")
/* Translators: title of [step 4] in the lesson bully-step-by-step */
N_("Each of them starts its own election")
/* Translators: text of [step 4] in the lesson bully-step-by-step */
N_("Having said “leave it to me”, nodes 2, 3 and 4 have started elections of their own. Each sends "
   "ELECTION to the nodes above it.")
/* Translators: title of [step 5] in the lesson bully-step-by-step */
N_("An OK makes a candidate stand down")
/* Translators: text of [step 5] in the lesson bully-step-by-step */
N_("A candidate that receives an OK stands down, and waits for the winner. That happens to nodes 1, 2 "
   "and 3. Only node 4 gets no OK, because the one node above it is down.")
/* Translators: title of [step 6] in the lesson bully-step-by-step */
N_("The end of the election")
/* Translators: text of [step 6] in the lesson bully-step-by-step */
N_("Node 4 is still a candidate. Its ring shows how much longer it will wait for an OK from node 5.")
/* Translators: ask of [step 6] in the lesson bully-step-by-step */
N_("Who will lead when that timeout expires?")
/* Translators: replies of [step 6] in the lesson bully-step-by-step */
N_("It has received an OK, and stood down.")
/* Translators: replies of [step 6] in the lesson bully-step-by-step */
N_("It is down, and cannot answer.")
/* Translators: because of [step 6] in the lesson bully-step-by-step */
N_("no higher node has answered in time, so it wins and sends VICTORY to all lower nodes. Most textbooks"
   " call this message COORDINATOR.")
/* Translators: title of [step 7] in the lesson bully-step-by-step */
N_("The lowest node starts the costliest election")
/* Translators: text of [step 7] in the lesson bully-step-by-step */
N_("Here is that election again. Node 1 starts it, so every live node asks all the higher ones. That "
   "takes ten ELECTION messages: 4 + 3 + 2 + 1.")
/* Translators: title of [step 8] in the lesson bully-step-by-step */
N_("A second crash, and another initiator")
/* Translators: text of [step 8] in the lesson bully-step-by-step */
N_("Node 4 is about to crash too. This time node 3 has the shortest timeout, so it will start the "
   "election. It does not know which nodes are down.")
/* Translators: ask of [step 8] in the lesson bully-step-by-step */
N_("How many ELECTION messages will be sent?")
/* Translators: replies of [step 8] in the lesson bully-step-by-step */
N_("It has to ask before it can lead.")
/* Translators: replies of [step 8] in the lesson bully-step-by-step */
N_("It asks every higher node, not only the next one.")
/* Translators: replies of [step 8] in the lesson bully-step-by-step */
N_("It does not ask the lower nodes.")
/* Translators: because of [step 8] in the lesson bully-step-by-step */
N_("node 3 asks nodes 4 and 5. Neither answers, so it wins. The higher the first candidate, the cheaper "
   "the election.")
/* Translators: title of [step 9] in the lesson bully-step-by-step */
N_("The highest node recovers")
/* Translators: text of [step 9] in the lesson bully-step-by-step */
N_("Node 5 is about to recover. It remembers nothing from before its crash.")
/* Translators: ask of [step 9] in the lesson bully-step-by-step */
N_("How many ELECTION messages will node 5 send?")
/* Translators: choices of [step 9] in the lesson bully-step-by-step */
N_("None")
/* Translators: choices of [step 9] in the lesson bully-step-by-step */
N_("Two, to nodes 1 and 2")
/* Translators: choices of [step 9] in the lesson bully-step-by-step */
N_("Four, to all the others")
/* Translators: replies of [step 9] in the lesson bully-step-by-step */
N_("A node asks only the higher ones.")
/* Translators: replies of [step 9] in the lesson bully-step-by-step */
N_("It does send four messages, but of another kind.")
/* Translators: because of [step 9] in the lesson bully-step-by-step */
N_("node 5 has no higher node to ask, so it sends VICTORY at once.")
/* Translators: task of [step 9] in the lesson bully-step-by-step */
N_("Click node 5 to recover it.")
/* Translators: title of [step 10] in the lesson bully-step-by-step */
N_("Ask upward, and lead if nobody answers")
/* Translators: text of [step 10] in the lesson bully-step-by-step */
N_("So node 5 has bullied its way back with VICTORY. In short: ask all higher nodes, unless you are "
   "already asking. Lead if none answers. If one does, wait for its VICTORY, and start again if that "
   "does not come. But what if an answer is merely late?")
/* Translators: title of [elector] in the lesson election-cost */
N_("What an election costs")
/* Translators: description of [elector] in the lesson election-cost */
N_("Messages and time for n nodes: from 2n to n², and back to n log n.")
/* Translators: title of [step 1] in the lesson election-cost */
N_("Bully’s best case")
/* Translators: text of [step 1] in the lesson election-cost */
N_("An election costs messages and time. We count both for n nodes, without heartbeats. Here n = 5. Node"
   " 4 knows that node 5 has crashed, and starts the election.")
/* Translators: ask of [step 1] in the lesson election-cost */
N_("How many messages will be sent?")
/* Translators: because of [step 1] in the lesson election-cost */
N_("node 4 has nobody to ask, and only sends VICTORY to the lower nodes. That makes n − 2 messages.")
/* Translators: title of [step 2] in the lesson election-cost */
N_("Bully’s worst case is quadratic")
/* Translators: text of [step 2] in the lesson election-cost */
N_("If node 1 starts and nobody knows of the crash, each live node sends ELECTION to all higher ones. "
   "With the OK and VICTORY messages, that makes n² − n − 1. Compare the sizes.")
/* Translators: control of [step 2] in the lesson election-cost */
N_("Number of nodes")
/* Translators: outcome of [step 2] in the lesson election-cost */
N_("{value}: messages: {answer}.")
/* Translators: title of [step 3] in the lesson election-cost */
N_("How long bully takes")
/* Translators: text of [step 3] in the lesson election-cost */
N_("Time is counted in message delays; messages that travel at once count as one. Node 1 asks all higher"
   " nodes (one delay). The highest live node sends ELECTION to the crashed one, waits in vain (two), "
   "and sends VICTORY (one). Does the size matter?")
/* Translators: control of [step 3] in the lesson election-cost */
N_("Cluster size")
/* Translators: outcome of [step 3] in the lesson election-cost */
N_("{value}: message delays: {answer}.")
/* Translators: title of [step 4] in the lesson election-cost */
N_("A ring with one initiator")
/* Translators: text of [step 4] in the lesson election-cost */
N_("Now Chang–Roberts runs on n = 6 nodes. The only initiator is node 6, the highest. Count both "
   "ELECTION and ELECTED.")
/* Translators: replies of [step 4] in the lesson election-cost */
N_("The announcement takes a second lap.")
/* Translators: because of [step 4] in the lesson election-cost */
N_("its id makes one lap, and the announcement another. That is the best case, 2n.")
/* Translators: title of [step 5] in the lesson election-cost */
N_("One initiator costs 2n to 3n − 1")
/* Translators: text of [step 5] in the lesson election-cost */
N_("Any other initiator’s ELECTION must first reach node 6, which takes up to n − 1 more hops. Each "
   "arrow lists the ids that took it. The messages travel one after another, so each also costs a "
   "message delay.")
/* Translators: control of [step 5] in the lesson election-cost */
N_("Initiator")
/* Translators: title of [step 6] in the lesson election-cost */
N_("All start, with descending ids")
/* Translators: text of [step 6] in the lesson election-cost */
N_("Now all six nodes start, and the ids descend clockwise. Each id travels until it meets a higher one,"
   " or gets back home.")
/* Translators: replies of [step 6] in the lesson election-cost */
N_("That is only the first hop of each id.")
/* Translators: because of [step 6] in the lesson election-cost */
N_("every id travels as far as node 6, so id k makes k hops. The sum 1 + 2 + … + n is n(n + 1)/2. A "
   "crowded arrow shows a count, like ×6.")
/* Translators: title of [step 7] in the lesson election-cost */
N_("Hirschberg–Sinclair probes both neighbors first")
/* Translators: text of [step 7] in the lesson election-cost */
N_("This algorithm stops ids early, on a two-way ring. In phase 0, each node sends a PROBE to both "
   "neighbors. Only a lower neighbor replies, and a node needs both replies to go on. Nodes 6, 7 and 8 "
   "get them; their probes are drawn.")
/* Translators: title of [step 8] in the lesson election-cost */
N_("Each phase probes twice as far")
/* Translators: text of [step 8] in the lesson election-cost */
N_("In phase 1, a PROBE goes two hops, as drawn for node 8. In phase k it goes 2ᵏ hops, so ever fewer "
   "nodes survive. A phase costs at most 8n messages, and there are about log₂ n phases. A node wins "
   "when its probe gets all the way around.")
/* Translators: title of [step 9] in the lesson election-cost */
N_("Chang–Roberts grows with n²")
/* Translators: text of [step 9] in the lesson election-cost */
N_("Let us compare the two on descending ids, with all nodes starting. With its announcement, "
   "Chang–Roberts takes n(n + 1)/2 + n messages. Twice the nodes cost more than three times as much.")
/* Translators: outcome of [step 9] in the lesson election-cost */
N_("{value}: Chang–Roberts: {answer}.")
/* Translators: title of [step 10] in the lesson election-cost */
N_("Hirschberg–Sinclair on the same rings")
/* Translators: text of [step 10] in the lesson election-cost */
N_("Descending ids are the worst case of Chang–Roberts, but easy here: only one node survives phase 0. "
   "At which size do phases pay off?")
/* Translators: outcome of [step 10] in the lesson election-cost */
N_("{value}: Hirschberg–Sinclair: {answer}.")
/* Translators: title of [step 11] in the lesson election-cost */
N_("Phases save messages only on bad orders")
/* Translators: text of [step 11] in the lesson election-cost */
N_("On shuffled ids, as here, Chang–Roberts averages O(n log n) messages: about 160 for 32 nodes, where "
   "Hirschberg–Sinclair sends about 520. But only the latter keeps that bound for every order. Both take"
   " O(n) message delays. Bully takes constant time, but up to O(n²) messages.")
/* Translators: title of [elector] in the lesson figure-8 */
N_("Figure 8: when is an entry safe?")
/* Translators: description of [elector] in the lesson figure-8 */
N_("An entry is on a majority, and is overwritten all the same.")
/* Translators: part of [lesson] in the lesson figure-8 */
N_("Raft’s log")
/* Translators: title of [step 1] in the lesson figure-8 */
N_("(a) An entry reaches one follower")
/* Translators: text of [step 1] in the lesson figure-8 */
N_("Is an entry safe once a majority stores it? Figure 8 of the Raft paper says no, in the five parts "
   "below. In (a), node 1 leads term 2, and appends a term-2 entry. The network loses most of its "
   "AppendEntries, so only node 2 gets it.")
/* Translators: title of [step 2] in the lesson figure-8 */
N_("A node without the entry wins")
/* Translators: text of [step 2] in the lesson figure-8 */
N_("Node 1 crashes, and node 5 campaigns for term 3. (The lesson decides who campaigns, so there are no "
   "timeout rings.) Nodes 3 and 4 have never seen the term-2 entry, so each grants its Vote. Node 2 "
   "refuses, but three of five are enough.")
/* Translators: title of [step 3] in the lesson figure-8 */
N_("(b) Two entries compete for one index")
/* Translators: text of [step 3] in the lesson figure-8 */
N_("That is (b). Node 5 appends a term-3 entry, also at index 2, but every AppendEntries is lost. Two "
   "entries now compete for that index, and neither is committed.")
/* Translators: title of [step 4] in the lesson figure-8 */
N_("The first leader returns")
/* Translators: text of [step 4] in the lesson figure-8 */
N_("Node 5 crashes, and node 1 recovers. It wins term 4 with a Vote from nodes 2, 3 and 4. Like every "
   "new leader, it appends an entry of its own term: the term-4 entry, at index 3.")
/* Translators: title of [step 5] in the lesson figure-8 */
N_("The old entry reaches a majority")
/* Translators: text of [step 5] in the lesson figure-8 */
N_("Node 1 repairs the log of node 3: AppendEntries copies the old term-2 entry there. The new term-4 "
   "entry has reached only node 2.")
/* Translators: title of [step 6] in the lesson figure-8 */
N_("(c) An old entry on a majority")
/* Translators: text of [step 6] in the lesson figure-8 */
N_("This is (c), except that in the paper node 2 lacks the term-4 entry. The term-2 entry, at index 2, "
   "is on three of five nodes. Node 1, now the leader of term 4, is about to learn that.")
/* Translators: ask of [step 6] in the lesson figure-8 */
N_("Will node 1 commit the term-2 entry?")
/* Translators: because of [step 6] in the lesson figure-8 */
N_("the entry is from an earlier term. A leader commits nothing until an entry of its own term is on a "
   "majority, so even the first cells stay hollow. The next part shows why.")
/* Translators: title of [step 7] in the lesson figure-8 */
N_("The rival campaigns again")
/* Translators: text of [step 7] in the lesson figure-8 */
N_("Node 1 crashes again. Node 5 recovers, and sends RequestVote for term 5. It lacks the term-2 entry "
   "that a majority stores: at index 2 it has its term-3 entry.")
/* Translators: title of [step 8] in the lesson figure-8 */
N_("Comparing the last entries")
/* Translators: text of [step 8] in the lesson figure-8 */
N_("Voters compare the terms of the last entries, which are marked. Node 5 needs two votes besides its "
   "own.")
/* Translators: ask of [step 8] in the lesson figure-8 */
N_("Can node 5 win?")
/* Translators: because of [step 8] in the lesson figure-8 */
N_("at the vote, its log ends in term 3. Those of nodes 3 and 4 end in older terms, so each grants its "
   "Vote. Only node 2 has a newer last entry, and refuses.")
/* Translators: title of [step 9] in the lesson figure-8 */
N_("(d) An entry on a majority is overwritten")
/* Translators: text of [step 9] in the lesson figure-8 */
N_("That leads to (d). Node 1 recovers, and node 5 copies its log to all nodes, with a term-5 entry that"
   " the paper leaves out. That overwrites the term-2 entry at index 2, although a majority stored it. "
   "No harm is done: that entry was never committed.")
/* Translators: title of [step 10] in the lesson figure-8 */
N_("Committing by counting replicas")
/* Translators: text of [step 10] in the lesson figure-8 */
N_("Here is (c) again, but with a bug: node 1 commits any entry that a majority stores. So it commits "
   "the term-2 entry, and would tell its client. Part (d) is about to follow, exactly as before.")
/* Translators: ask of [step 10] in the lesson figure-8 */
N_("Will the committed entry survive?")
/* Translators: because of [step 10] in the lesson figure-8 */
N_("a commit changes no log, so node 5 wins as before, and overwrites index 2. A committed entry is "
   "lost. That is why Raft did not commit it.")
/* Translators: title of [step 11] in the lesson figure-8 */
N_("The new entry reaches a majority")
/* Translators: text of [step 11] in the lesson figure-8 */
N_("Back to (c) without the bug, for the other ending. Node 1 stays up a little longer, and its "
   "AppendEntries brings the term-4 entry to node 3 as well.")
/* Translators: title of [step 12] in the lesson figure-8 */
N_("(e) A new entry on a majority")
/* Translators: text of [step 12] in the lesson figure-8 */
N_("This is (e). The term-4 entry, at index 3, is on three of five nodes. It is of the leader’s own "
   "term, and node 1 is about to learn that a majority has it.")
/* Translators: ask of [step 12] in the lesson figure-8 */
N_("Up to which index will the log be committed?")
/* Translators: replies of [step 12] in the lesson figure-8 */
N_("This time the entry is of the leader’s own term.")
/* Translators: replies of [step 12] in the lesson figure-8 */
N_("The old entry is committed only because the new one is.")
/* Translators: because of [step 12] in the lesson figure-8 */
N_("committing an entry of the leader’s own term also commits all entries before it. Now the term-2 "
   "entry is safe.")
/* Translators: title of [step 13] in the lesson figure-8 */
N_("The rival campaigns once more")
/* Translators: text of [step 13] in the lesson figure-8 */
N_("As in (d), node 1 crashes. Node 5 recovers, and sends RequestVote for term 5.")
/* Translators: title of [step 14] in the lesson figure-8 */
N_("Comparing the last entries again")
/* Translators: text of [step 14] in the lesson figure-8 */
N_("Again the last entries are marked. Node 5 needs two votes besides its own.")
/* Translators: ask of [step 14] in the lesson figure-8 */
N_("Can node 5 win this time?")
/* Translators: because of [step 14] in the lesson figure-8 */
N_("the logs of nodes 2 and 3 end in term 4, so they refuse their Vote. Only a node with the term-4 "
   "entry can win now, and each of those has the term-2 entry too.")
/* Translators: title of [step 15] in the lesson figure-8 */
N_("Commit old entries only with a new one")
/* Translators: text of [step 15] in the lesson figure-8 */
N_("In (d), an old entry on a majority loses to the newer one of node 5. In (e), an entry of the "
   "leader’s own term is on a majority, so no such rival can win. That is why a leader commits old "
   "entries only together with a new one.")
/* Translators: title of [elector] in the lesson how-many-nodes */
N_("How many nodes?")
/* Translators: description of [elector] in the lesson how-many-nodes */
N_("Why majorities overlap, why clusters are odd, and where to put the nodes.")
/* Translators: part of [lesson] in the lesson how-many-nodes */
N_("Majorities and terms")
/* Translators: title of [step 1] in the lesson how-many-nodes */
N_("A candidate needs a majority")
/* Translators: text of [step 1] in the lesson how-many-nodes */
N_("Nodes 1 and 5 are both candidates in term 1, and each needs a majority: three of five votes, its own"
   " included. All messages wait, so you decide who votes for whom.")
/* Translators: task of [step 1] in the lesson how-many-nodes */
N_("Pick a majority for node 1: click two of nodes 2, 3 and 4.")
/* Translators: think of [step 1] in the lesson how-many-nodes */
N_("Which nodes would give node 1 a majority?")
/* Translators: title of [step 2] in the lesson how-many-nodes */
N_("Looking for a second majority")
/* Translators: text of [step 2] in the lesson how-many-nodes */
N_("Node 1 has its majority. If node 5 got another one, term 1 would have two leaders.")
/* Translators: task of [step 2] in the lesson how-many-nodes */
N_("Pick a majority for node 5: click two more nodes, and try to avoid those that voted for node 1.")
/* Translators: outcome of [step 2] in the lesson how-many-nodes */
N_("The two groups overlap. A node that is in both has already given its one vote to node 1, so it "
   "refuses.")
/* Translators: think of [step 2] in the lesson how-many-nodes */
N_("Can node 5 find a majority without the nodes that voted for node 1?")
/* Translators: title of [step 3] in the lesson how-many-nodes */
N_("The remaining votes")
/* Translators: text of [step 3] in the lesson how-many-nodes */
N_("Now the remaining messages arrive, so node 5 gets to ask all the others.")
/* Translators: ask of [step 3] in the lesson how-many-nodes */
N_("Can node 5 still win term 1?")
/* Translators: because of [step 3] in the lesson how-many-nodes */
N_("two majorities of three would need six nodes, and there are five. So any two share a node, and it "
   "has one vote per term.")
/* Translators: title of [step 4] in the lesson how-many-nodes */
N_("Cluster size and crashes")
/* Translators: text of [step 4] in the lesson how-many-nodes */
N_("How many crashes does it take to stop a cluster? Here a leader that loses its majority steps down. "
   "Find out for several sizes, and compare 3 with 4, and 5 with 6.")
/* Translators: task of [step 4] in the lesson how-many-nodes */
N_("Click nodes to crash them, until no leader can be elected.")
/* Translators: outcome of [step 4] in the lesson how-many-nodes */
N_("{value}: crashes that stop it: {answer}.")
/* Translators: think of [step 4] in the lesson how-many-nodes */
N_("How many nodes must crash until no leader can be elected?")
/* Translators: title of [step 5] in the lesson how-many-nodes */
N_("A cluster of six")
/* Translators: text of [step 5] in the lesson how-many-nodes */
N_("A cluster works while more than half of its nodes are up and connected. This one has six nodes, and "
   "nodes 4, 5 and 6 are about to crash.")
/* Translators: ask of [step 5] in the lesson how-many-nodes */
N_("Can the other three elect a leader?")
/* Translators: because of [step 5] in the lesson how-many-nodes */
N_("a majority of six is four. Six nodes survive two crashes, just like five: the sixth node also raises"
   " the majority by one. That is why clusters usually have an odd size.")
/* Translators: title of [step 6] in the lesson how-many-nodes */
N_("Two sites")
/* Translators: text of [step 6] in the lesson how-many-nodes */
N_("A whole site, such as a data center, can fail at once. Here five nodes are divided between two "
   "sites. Choose the one that fails.")
/* Translators: control of [step 6] in the lesson how-many-nodes */
N_("The site that fails")
/* Translators: values of [step 6] in the lesson how-many-nodes */
N_("Site A")
/* Translators: values of [step 6] in the lesson how-many-nodes */
N_("Site B")
/* Translators: outcome of [step 6] in the lesson how-many-nodes */
N_("{value}: the cluster survives: {answer}.")
/* Translators: title of [step 7] in the lesson how-many-nodes */
N_("Three sites")
/* Translators: text of [step 7] in the lesson how-many-nodes */
N_("However you divide the nodes between two sites, one has at least half of them, and its loss stops "
   "the cluster. So add a third site. Which one may fail now?")
/* Translators: values of [step 7] in the lesson how-many-nodes */
N_("Site C")
/* Translators: title of [step 8] in the lesson how-many-nodes */
N_("Bully with a majority rule")
/* Translators: text of [step 8] in the lesson how-many-nodes */
N_("So Raft works as long as a majority is left. Would a majority rule also cure bully’s split brain? A "
   "partition separates nodes 1 and 2 from the others. Try it without the rule, and with it.")
/* Translators: control of [step 8] in the lesson how-many-nodes */
N_("Majority rule")
/* Translators: values of [step 8] in the lesson how-many-nodes */
N_("off")
/* Translators: values of [step 8] in the lesson how-many-nodes */
N_("on")
/* Translators: outcome of [step 8] in the lesson how-many-nodes */
N_("{value}: leaders at once: {answer}.")
/* Translators: title of [step 9] in the lesson how-many-nodes */
N_("A paused leader is replaced")
/* Translators: text of [step 9] in the lesson how-many-nodes */
N_("The rule keeps the minority from electing a leader. But now node 5 is paused, as by a long garbage "
   "collection, and the others elect node 4.")
/* Translators: title of [step 10] in the lesson how-many-nodes */
N_("The paused leader wakes up")
/* Translators: text of [step 10] in the lesson how-many-nodes */
N_("Node 5 is about to wake up. It counted a majority before the pause.")
/* Translators: ask of [step 10] in the lesson how-many-nodes */
N_("Will two nodes lead at once?")
/* Translators: because of [step 10] in the lesson how-many-nodes */
N_("node 5 relies on its old count: it repeats its VICTORY, and accepts writes alone until it counts "
   "again. Bully’s majority is only a head count, with no terms to tell the old leader from the new one.")
/* Translators: title of [step 11] in the lesson how-many-nodes */
N_("Use an odd size and three sites")
/* Translators: text of [step 11] in the lesson how-many-nodes */
N_("So use an odd number of nodes: 2f + 1 survive f crashes. Spread them over at least three sites, each"
   " with less than half of the nodes. And an occasional head count does not protect writes: Raft needs "
   "a majority for each one.")
/* Translators: title of [elector] in the lesson kafka */
N_("Kafka’s partition leaders")
/* Translators: description of [elector] in the lesson kafka */
N_("A leader without a vote: in-sync replicas, acks, and the unclean election.")
/* Translators: part of [lesson] in the lesson kafka */
N_("In practice")
/* Translators: title of [step 1] in the lesson kafka */
N_("Kafka’s controllers vote")
/* Translators: text of [step 1] in the lesson kafka */
N_("Kafka has two kinds of leader. Its controllers elect the first with KRaft, a variant of Raft that "
   "calls terms epochs. Node 3 crashes, and node 2 becomes the active controller.")
/* Translators: title of [step 2] in the lesson kafka */
N_("The active controller appoints the other leaders")
/* Translators: text of [step 2] in the lesson kafka */
N_("Kafka splits its data into logs called partitions, with replicas on servers called brokers. Node 1 "
   "now stands for the controllers. With Metadata, it appoints node 2 to lead this partition.")
/* Translators: title of [step 3] in the lesson kafka */
N_("A write waits for all in-sync replicas")
/* Translators: text of [step 3] in the lesson kafka */
N_("The leader and the followers that keep up are the in-sync replicas (ISR). By default (acks=all), a "
   "write is acknowledged once it is committed: they all have it. Here “w1” is the write, and “t1” its "
   "epoch.")
/* Translators: title of [step 4] in the lesson kafka */
N_("The leader of the partition crashes")
/* Translators: text of [step 4] in the lesson kafka */
N_("The controller removes a broker from the ISR after 9 s without a heartbeat. The replicas are listed "
   "in the order 2, 3, 4. The leader is about to crash.")
/* Translators: ask of [step 4] in the lesson kafka */
N_("Which node will lead next?")
/* Translators: replies of [step 4] in the lesson kafka */
N_("The controller stores no replica.")
/* Translators: replies of [step 4] in the lesson kafka */
N_("It is down.")
/* Translators: replies of [step 4] in the lesson kafka */
N_("It may lead too, but comes later in the list.")
/* Translators: because of [step 4] in the lesson kafka */
N_("it is the first replica left in the ISR. The controller compares no logs: all members have every "
   "committed write.")
/* Translators: title of [step 5] in the lesson kafka */
N_("The ISR shrinks")
/* Translators: text of [step 5] in the lesson kafka */
N_("Node 4 will shut down too, and tell the controller. A client then writes to the last broker, with "
   "acks=all.")
/* Translators: ask of [step 5] in the lesson kafka */
N_("Will the write be acknowledged?")
/* Translators: replies of [step 5] in the lesson kafka */
N_("Raft would stop here, but Kafka waits only for the current ISR.")
/* Translators: because of [step 5] in the lesson kafka */
N_("the ISR shrinks to node 3, so “all” means one replica. The write has a single copy.")
/* Translators: title of [step 6] in the lesson kafka */
N_("The ISR grows again")
/* Translators: text of [step 6] in the lesson kafka */
N_("Node 2 returns, and fetches the write that it missed. With AlterPartition, the leader asks the "
   "controller to add it to the ISR. Only now may node 2 lead again.")
/* Translators: title of [step 7] in the lesson kafka */
N_("A write with acks=1")
/* Translators: text of [step 7] in the lesson kafka */
N_("A new run, with acks=1: the leader acknowledges without waiting. It did so for w2 while the "
   "followers paused briefly, and then crashed. All three still count as in sync.")
/* Translators: ask of [step 7] in the lesson kafka */
N_("Will w2 survive?")
/* Translators: replies of [step 7] in the lesson kafka */
N_("“In sync” covers only committed writes: those that reached the whole ISR.")
/* Translators: because of [step 7] in the lesson kafka */
N_("node 3 is appointed without it. With acks=all, the client would have had no acknowledgment, and "
   "could retry.")
/* Translators: title of [step 8] in the lesson kafka */
N_("The last in-sync replica crashes")
/* Translators: text of [step 8] in the lesson kafka */
N_("A new run, with acks=all. Nodes 3 and 4 were down, and missed writes. They are back, but node 2 has "
   "crashed. The controller is about to notice.")
/* Translators: ask of [step 8] in the lesson kafka */
N_("Which node will lead?")
/* Translators: choices of [step 8] in the lesson kafka */
N_("Node 3")
/* Translators: choices of [step 8] in the lesson kafka */
N_("Node 4")
/* Translators: choices of [step 8] in the lesson kafka */
N_("Nobody")
/* Translators: replies of [step 8] in the lesson kafka */
N_("It lacks w2 and w3.")
/* Translators: replies of [step 8] in the lesson kafka */
N_("Its log is longer than that of node 3, but lacks w3.")
/* Translators: because of [step 8] in the lesson kafka */
N_("only node 2 has every acknowledged write. The controller lists it as an eligible leader replica "
   "(ELR), and waits. New clusters use the ELR by default since Kafka 4.1.")
/* Translators: title of [step 9] in the lesson kafka */
N_("Wait or lose: the unclean election")
/* Translators: text of [step 9] in the lesson kafka */
N_("By default, the partition waits for node 2. An unclean election appoints the first live replica "
   "instead, even if another has a longer log. Every write that it lacks is lost. Try both.")
/* Translators: control of [step 9] in the lesson kafka */
N_("Unclean election")
/* Translators: outcome of [step 9] in the lesson kafka */
N_("{value}: acknowledged writes lost: {answer}.")
/* Translators: title of [step 10] in the lesson kafka */
N_("A minimum of 2 costs availability")
/* Translators: text of [step 10] in the lesson kafka */
N_("Go back to w3: only node 2 is up. A leader refuses acks=all writes while the ISR is smaller than "
   "min.insync.replicas. With 2 instead of the default 1, node 4 misses nothing.")
/* Translators: control of [step 10] in the lesson kafka */
N_("Minimum ISR size")
/* Translators: outcome of [step 10] in the lesson kafka */
N_("{value}: write acknowledged: {answer}.")
/* Translators: title of [step 11] in the lesson kafka */
N_("A minimum of 2 buys a second copy")
/* Translators: text of [step 11] in the lesson kafka */
N_("Again node 2 crashes, and the others return. With a minimum of 2, node 4 has every acknowledged "
   "write. So it is an eligible leader replica, and is appointed without loss.")
/* Translators: control of [step 11] in the lesson kafka */
N_("Minimum ISR")
/* Translators: outcome of [step 11] in the lesson kafka */
N_("{value}: a new leader: {answer}.")
/* Translators: title of [step 12] in the lesson kafka */
N_("Kafka tracks in advance who may lead")
/* Translators: text of [step 12] in the lesson kafka */
N_("The controller appoints a replica that has every committed write. Unclean elections and acks=1 can "
   "lose acknowledged writes. With three replicas, acks=all and a minimum of 2, one broker can safely "
   "fail.")
/* Translators: title of [elector] in the lesson nobody-leads */
N_("No leader")
/* Translators: description of [elector] in the lesson nobody-leads */
N_("Three of five Raft nodes are up. Cut a single link so that the cluster loses its leader. To cut a "
   "link, click its line where no message is.")
/* Translators: hint of [challenge] in the lesson nobody-leads */
N_("A candidate needs all three votes. Which link can the leader not afford to lose?")
/* Translators: explanation of [challenge] in the lesson nobody-leads */
N_("With two nodes down, a candidate needs the votes of all three live nodes, so neither end of the cut "
   "link can win. Nor can it stay leader: the other end times out, and its newer term arrives by way of "
   "the third node. Only that node can win the next election.")
/* Translators: think of [challenge] in the lesson nobody-leads */
N_("Three of five Raft nodes are up. Which single link would you cut so that the cluster loses its "
   "leader?")
/* Translators: title of [elector] in the lesson raft-election */
N_("Raft’s election")
/* Translators: description of [elector] in the lesson raft-election */
N_("Terms, votes, majorities and randomized timeouts.")
/* Translators: title of [step 1] in the lesson raft-election */
N_("The shortest random timeout starts first")
/* Translators: text of [step 1] in the lesson raft-election */
N_("In Raft, a high id is no advantage. All nodes start as followers, and each waits for a random "
   "election timeout, shown by its ring and by its bar. That of node 2 happens to be the shortest.")
/* Translators: title of [step 2] in the lesson raft-election */
N_("A candidate begins a new term")
/* Translators: text of [step 2] in the lesson raft-election */
N_("Node 2 times out and becomes a candidate. Each election has a number, its term, and this is term 1. "
   "Terms are a logical clock: they count elections instead of seconds. Node 2 votes for itself, and "
   "sends RequestVote to all the others.")
/* Translators: title of [step 3] in the lesson raft-election */
N_("Counting the votes")
/* Translators: text of [step 3] in the lesson raft-election */
N_("The row of dots beside node 2 counts its votes. It needs a majority: three of five. Each node has "
   "one vote per term, and here gives it to the first candidate that asks.")
/* Translators: ask of [step 3] in the lesson raft-election */
N_("Will node 2 win, although three nodes have higher ids?")
/* Translators: because of [step 3] in the lesson raft-election */
N_("no other candidate has asked, so each node grants its Vote. Any two majorities share a node, so a "
   "term can never have two leaders.")
/* Translators: title of [step 4] in the lesson raft-election */
N_("Heartbeats prevent new elections")
/* Translators: text of [step 4] in the lesson raft-election */
N_("Node 2 now leads term 1. Its heartbeat is a message called AppendEntries. Each one refills the "
   "timeout of a follower, so no other node starts an election while they keep arriving.")
/* Translators: title of [step 5] in the lesson raft-election */
N_("The leader crashes")
/* Translators: text of [step 5] in the lesson raft-election */
N_("Node 2, the leader of term 1, is about to crash. Then the first follower to time out will start an "
   "election.")
/* Translators: ask of [step 5] in the lesson raft-election */
N_("In which term will the next leader be elected?")
/* Translators: replies of [step 5] in the lesson raft-election */
N_("That term already has its leader, and its votes are used up.")
/* Translators: replies of [step 5] in the lesson raft-election */
N_("The first candidate wins here, so one new term is enough.")
/* Translators: because of [step 5] in the lesson raft-election */
N_("each election starts a new term, in which every node has a fresh Vote. Node 1 has won it.")
/* Translators: task of [step 5] in the lesson raft-election */
N_("Click node 2 to crash it.")
/* Translators: title of [step 6] in the lesson raft-election */
N_("Three of five nodes")
/* Translators: text of [step 6] in the lesson raft-election */
N_("Node 1 is about to crash too. That will leave only nodes 3, 4 and 5.")
/* Translators: ask of [step 6] in the lesson raft-election */
N_("Can three of five nodes elect a leader?")
/* Translators: because of [step 6] in the lesson raft-election */
N_("three of five is a majority, also called a quorum. Node 3 gets a Vote from both others, and has its "
   "own.")
/* Translators: title of [step 7] in the lesson raft-election */
N_("Two of five nodes")
/* Translators: text of [step 7] in the lesson raft-election */
N_("Node 3 is about to crash as well. That will leave only nodes 4 and 5.")
/* Translators: ask of [step 7] in the lesson raft-election */
N_("Can two of five nodes elect a leader?")
/* Translators: because of [step 7] in the lesson raft-election */
N_("a candidate gets one Vote besides its own, and needs three however many nodes are down. Term after "
   "term fails. Raft would rather have no leader than two in one term.")
/* Translators: title of [step 8] in the lesson raft-election */
N_("Term and vote survive a crash")
/* Translators: text of [step 8] in the lesson raft-election */
N_("Node 3 crashed in term 3. It has kept its term and its vote on disk, and comes back with both. So "
   "even a crash cannot make it vote twice in one term.")
/* Translators: task of [step 8] in the lesson raft-election */
N_("Click node 3 to recover it.")
/* Translators: title of [step 9] in the lesson raft-election */
N_("A majority can elect again")
/* Translators: text of [step 9] in the lesson raft-election */
N_("With node 3 back, three nodes are up, and a candidate can collect a majority again. Node 3 learns "
   "the newest term from the candidate’s request, and has a fresh Vote in it.")
/* Translators: title of [step 10] in the lesson raft-election */
N_("Equal timeouts make everyone a candidate")
/* Translators: text of [step 10] in the lesson raft-election */
N_("Why are the timeouts random? In this new run they are all equal. So all five nodes become candidates"
   " at the same moment, and each votes for itself. Node 1 sends RequestVote, and so do all the others.")
/* Translators: title of [step 11] in the lesson raft-election */
N_("Five candidates at once")
/* Translators: text of [step 11] in the lesson raft-election */
N_("Each of the five nodes has only its own vote so far.")
/* Translators: ask of [step 11] in the lesson raft-election */
N_("Will node 1 win this term?")
/* Translators: because of [step 11] in the lesson raft-election */
N_("every Vote is a rejection, since each node has already voted for itself. The same happens to the "
   "other four. This is a split vote.")
/* Translators: title of [step 12] in the lesson raft-election */
N_("The split vote repeats forever")
/* Translators: text of [step 12] in the lesson raft-election */
N_("With equal timeouts and equal delays, all five nodes time out together again. The split vote repeats"
   " term after term, and there is never a leader.")
/* Translators: title of [step 13] in the lesson raft-election */
N_("Random timeouts break the tie")
/* Translators: text of [step 13] in the lesson raft-election */
N_("Here is the same split vote, but with random timeouts again. All five nodes have lost term 1, and "
   "each has drawn a new timeout. That of node 5 ends first.")
/* Translators: title of [step 14] in the lesson raft-election */
N_("Randomness gives liveness, majorities give safety")
/* Translators: text of [step 14] in the lesson raft-election */
N_("Node 5 starts term 2 alone, and gets every Vote. That is how random timeouts give Raft liveness: "
   "usually one node starts first and wins, and otherwise they try again. Majorities give it safety: no "
   "term has two leaders.")
/* Translators: title of [elector] in the lesson real-systems */
N_("Real systems")
/* Translators: description of [elector] in the lesson real-systems */
N_("How Kubernetes, etcd, MongoDB and ZooKeeper choose a leader, and how long it takes.")
/* Translators: title of [step 1] in the lesson real-systems */
N_("Kubernetes elects twice: first, in etcd")
/* Translators: text of [step 1] in the lesson real-systems */
N_("Kubernetes keeps its state in etcd, whose members run Raft. Their leader, node 5, crashes. Each "
   "follower waits for a random 1 to 2 s or so. Node 4 times out first, and wins.")
/* Translators: title of [step 2] in the lesson real-systems */
N_("The second election: the scheduler’s lease")
/* Translators: text of [step 2] in the lesson real-systems */
N_("Nobody votes for the active scheduler. It keeps renewing a lease of 15 s, which the API server, node"
   " 1, stores in etcd. The holder, node 3, has just crashed.")
/* Translators: ask of [step 2] in the lesson real-systems */
N_("Will another scheduler take over within 10 s?")
/* Translators: replies of [step 2] in the lesson real-systems */
N_("The lease outlives its holder.")
/* Translators: because of [step 2] in the lesson real-systems */
N_("each waits 15 s from when it sees the last renewal, and then asks at its next retry. Node 4 asks "
   "first.")
/* Translators: title of [step 3] in the lesson real-systems */
N_("An etcd member returns from a partition")
/* Translators: text of [step 3] in the lesson real-systems */
N_("This is etcd before version 3.5. Node 1 is cut off, and each failed election has raised its term. "
   "Node 3 still leads the majority. Now the partition heals.")
/* Translators: ask of [step 3] in the lesson real-systems */
N_("Will node 3 remain the leader?")
/* Translators: replies of [step 3] in the lesson real-systems */
N_("A majority does not protect a leader from a higher term.")
/* Translators: because of [step 3] in the lesson real-systems */
N_("node 1 replies with term 5, and a leader that sees a higher term steps down. Writes must wait for a "
   "needless election.")
/* Translators: title of [step 4] in the lesson real-systems */
N_("Pre-vote protects etcd’s healthy leader")
/* Translators: text of [step 4] in the lesson real-systems */
N_("Since version 3.5, etcd uses pre-vote by default: a node raises its term only if a majority would "
   "vote for it. Compare the terms after node 1 returns.")
/* Translators: control of [step 4] in the lesson real-systems */
N_("Pre-vote")
/* Translators: outcome of [step 4] in the lesson real-systems */
N_("{value}: node 3 still leads: {answer}.")
/* Translators: title of [step 5] in the lesson real-systems */
N_("MongoDB waits ten seconds")
/* Translators: text of [step 5] in the lesson real-systems */
N_("MongoDB elects its primary much as Raft does, but waits at least 10 s from the last heartbeat. Node "
   "2 times out just before node 3, and wins despite its low priority.")
/* Translators: title of [step 6] in the lesson real-systems */
N_("MongoDB’s priorities")
/* Translators: text of [step 6] in the lesson real-systems */
N_("Priorities say which member you prefer as primary. Node 3 has the highest. It crashed, and node 2 "
   "replaced it. Now it is back, and has caught up.")
/* Translators: ask of [step 6] in the lesson real-systems */
N_("Will node 3 replace the healthy primary?")
/* Translators: replies of [step 6] in the lesson real-systems */
N_("Node 2 would stay only if its priority were at least as high.")
/* Translators: because of [step 6] in the lesson real-systems */
N_("node 3 sees a primary of lower priority, waits, and calls an election. It still needs a majority of "
   "the votes.")
/* Translators: title of [step 7] in the lesson real-systems */
N_("ZooKeeper compares histories")
/* Translators: text of [step 7] in the lesson real-systems */
N_("ZooKeeper numbers writes with a rising zxid. The newest history wins, and the higher id breaks a "
   "tie. Node 4 missed the last write, and the leader, node 5, has crashed.")
/* Translators: replies of [step 7] in the lesson real-systems */
N_("Node 3 has the same zxid, and a higher id.")
/* Translators: replies of [step 7] in the lesson real-systems */
N_("Its zxid is lower, and that counts before the id.")
/* Translators: because of [step 7] in the lesson real-systems */
N_("it shares the highest zxid with nodes 1 and 2, and its id breaks the tie.")
/* Translators: title of [step 8] in the lesson real-systems */
N_("The timeout decides the failover time")
/* Translators: text of [step 8] in the lesson real-systems */
N_("Each simulated failover lasts about one default timeout. ZooKeeper has 1 s here; a real one waits "
   "until the connection closes, or else 10 s. Shorter timeouts raise more false alarms. The next lesson"
   " explains Kafka’s bars.")
/* Translators: chart of [step 8] in the lesson real-systems */
N_("etcd")
/* Translators: chart of [step 8] in the lesson real-systems */
N_("Kafka controller")
/* Translators: chart of [step 8] in the lesson real-systems */
N_("Kafka broker")
/* Translators: chart of [step 8] in the lesson real-systems */
N_("MongoDB")
/* Translators: chart of [step 8] in the lesson real-systems */
N_("Kubernetes scheduler")
/* Translators: chart of [step 8] in the lesson real-systems */
N_("ZooKeeper, with a shortened timeout")
/* Translators: title of [elector] in the lesson repairing-logs */
N_("Repairing logs")
/* Translators: description of [elector] in the lesson repairing-logs */
N_("Figure 7 of the Raft paper: the consistency check, nextIndex and overwriting.")
/* Translators: title of [step 1] in the lesson repairing-logs */
N_("Crashes leave logs in disorder")
/* Translators: text of [step 1] in the lesson repairing-logs */
N_("Crashes leave logs in disorder. These seven are from Figure 7 of the Raft paper. Compared with node "
   "1, some lack entries, and some have extra ones: the marks show where each log differs. All cells are"
   " hollow, because no node knows yet what is committed.")
/* Translators: title of [step 2] in the lesson repairing-logs */
N_("An election among seven logs")
/* Translators: text of [step 2] in the lesson repairing-logs */
N_("There are no timeout rings, because the lesson decides who campaigns: node 1, for term 8. It needs "
   "four of seven votes. The last entry of each log is marked.")
/* Translators: ask of [step 2] in the lesson repairing-logs */
N_("Will node 1 win?")
/* Translators: because of [step 2] in the lesson repairing-logs */
N_("only nodes 4 and 5 have more up-to-date logs, and refuse their Vote. Like every new leader, node 1 "
   "appends a no-op.")
/* Translators: title of [step 3] in the lesson repairing-logs */
N_("The leader keeps a nextIndex per follower")
/* Translators: text of [step 3] in the lesson repairing-logs */
N_("For each follower, the leader keeps a nextIndex: the next entry to send. The triangles show it. At "
   "first the leader assumes that all logs match its own, so each AppendEntries carries only its new "
   "entry 11.")
/* Translators: title of [step 4] in the lesson repairing-logs */
N_("A follower checks the preceding entry")
/* Translators: text of [step 4] in the lesson repairing-logs */
N_("AppendEntries also names the entry before the new one: index 10, term 6. A follower accepts the "
   "message only if it has that entry, as nodes 4 and 5 do. This is the consistency check.")
/* Translators: title of [step 5] in the lesson repairing-logs */
N_("Conflicting entries")
/* Translators: text of [step 5] in the lesson repairing-logs */
N_("Node 5 will pass the check. But its entries 11 and 12 are of term 7, and the leader’s entry 11 is of"
   " term 8.")
/* Translators: ask of [step 5] in the lesson repairing-logs */
N_("What happens to the two entries of term 7?")
/* Translators: choices of [step 5] in the lesson repairing-logs */
N_("They stay")
/* Translators: choices of [step 5] in the lesson repairing-logs */
N_("They are deleted")
/* Translators: because of [step 5] in the lesson repairing-logs */
N_("a follower deletes a conflicting entry and all that follow it. These two were never committed, so no"
   " client relied on them.")
/* Translators: title of [step 6] in the lesson repairing-logs */
N_("A mismatch is rejected")
/* Translators: text of [step 6] in the lesson repairing-logs */
N_("Nodes 2, 3, 6 and 7 fail the check: at index 10 they have nothing, or an entry of another term. "
   "Their AppendEntriesReply is a rejection.")
/* Translators: title of [step 7] in the lesson repairing-logs */
N_("Searching for the match")
/* Translators: text of [step 7] in the lesson repairing-logs */
N_("After each rejection, the leader lowers that follower’s nextIndex and tries again, until the entry "
   "before nextIndex matches. Compare the logs of nodes 1 and 7.")
/* Translators: ask of [step 7] in the lesson repairing-logs */
N_("How low will nextIndex go for node 7?")
/* Translators: replies of [step 7] in the lesson repairing-logs */
N_("The first three entries match, so they need not be sent.")
/* Translators: replies of [step 7] in the lesson repairing-logs */
N_("That is the last entry that matches, and nextIndex is the one after it.")
/* Translators: replies of [step 7] in the lesson repairing-logs */
N_("The leader tries that, but the entry before it does not match either.")
/* Translators: because of [step 7] in the lesson repairing-logs */
N_("the two logs match up to entry 3, so the triangle stops just after it. Each rejection here skips a "
   "whole term, to save round trips.")
/* Translators: title of [step 8] in the lesson repairing-logs */
N_("Followers take the leader’s entries")
/* Translators: text of [step 8] in the lesson repairing-logs */
N_("From index 4 on, AppendEntries replaces the entries of node 7 with those of the leader, one term at "
   "a time. A leader never overwrites its own entries; it only makes the followers’ logs match it.")
/* Translators: title of [step 9] in the lesson repairing-logs */
N_("Matching entries imply matching prefixes")
/* Translators: text of [step 9] in the lesson repairing-logs */
N_("Soon all seven logs are equal, and committed up to entry 11. Checking a single entry was enough, "
   "because two logs that have the same term at an index are identical up to it. This property is called"
   " log matching.")
/* Translators: title of [elector] in the lesson rings */
N_("Elections on a ring")
/* Translators: description of [elector] in the lesson rings */
N_("Each node knows only its successor. The highest id goes all the way around.")
/* Translators: title of [step 1] in the lesson rings */
N_("An election must be safe and live")
/* Translators: text of [step 1] in the lesson rings */
N_("Safety: at most one node is elected. Liveness: eventually one is, and all know which. Leader "
   "election is hard because no node sees the whole system. On this ring, each node knows only its own "
   "id, and can send only to the next one clockwise: node 32 to node 5.")
/* Translators: title of [step 2] in the lesson rings */
N_("The initiator sends its id clockwise")
/* Translators: text of [step 2] in the lesson rings */
N_("This is the algorithm of Chang and Roberts. A node that starts an election is an initiator. Here it "
   "is node 32: it becomes a candidate, and sends an ELECTION message with its id.")
/* Translators: title of [step 3] in the lesson rings */
N_("A higher id replaces a lower one")
/* Translators: text of [step 3] in the lesson rings */
N_("Each node compares the id in the ELECTION with its own. Node 5 is lower, so it forwards 32. Node 80 "
   "is higher, so it sends its own id instead.")
/* Translators: title of [step 4] in the lesson rings */
N_("Around the ring")
/* Translators: text of [step 4] in the lesson rings */
N_("A node wins when an ELECTION brings its own id back. The initiator was node 32.")
/* Translators: ask of [step 4] in the lesson rings */
N_("Which node will win?")
/* Translators: replies of [step 4] in the lesson rings */
N_("Starting gives no advantage: its id was replaced.")
/* Translators: replies of [step 4] in the lesson rings */
N_("It only forwards a higher id.")
/* Translators: because of [step 4] in the lesson rings */
N_("every other node has forwarded its id, so none is higher. Only the highest id can get all the way "
   "around, and that gives safety.")
/* Translators: title of [step 5] in the lesson rings */
N_("A second lap announces the winner")
/* Translators: text of [step 5] in the lesson rings */
N_("So far, only node 80 knew the result. Its ELECTED message goes around once, and each node follows "
   "it. That gives liveness, as long as no node crashes and no message is lost.")
/* Translators: title of [step 6] in the lesson rings */
N_("All nodes start at once")
/* Translators: text of [step 6] in the lesson rings */
N_("Now all six nodes are initiators, and each sends its id in an ELECTION. A node that has already sent"
   " a higher id discards a lower one.")
/* Translators: ask of [step 6] in the lesson rings */
N_("How many nodes will be elected?")
/* Translators: because of [step 6] in the lesson rings */
N_("each lower id is discarded at the first higher node. The arrows list the ids that took each link, "
   "and only 80 is on all of them.")
/* Translators: title of [step 7] in the lesson rings */
N_("A ring without comparisons")
/* Translators: text of [step 7] in the lesson rings */
N_("Do we need the comparison? In this broken variant, each node forwards every ELECTION, whatever its "
   "id. All start together, and the rule for winning is the same.")
/* Translators: ask of [step 7] in the lesson rings */
N_("How many nodes will declare themselves leader?")
/* Translators: replies of [step 7] in the lesson rings */
N_("Nothing sets one node apart.")
/* Translators: because of [step 7] in the lesson rings */
N_("all nodes take the same steps at the same time, so all get the same result.")
/* Translators: title of [step 8] in the lesson rings */
N_("Equal nodes cannot elect a leader")
/* Translators: text of [step 8] in the lesson rings */
N_("That variant treats all nodes as equal. If they really have no ids, no deterministic algorithm does "
   "better: they begin in the same state, send the same messages, and so stay equal. All lead, or none. "
   "Something must break the symmetry: unique ids, or random numbers.")
/* Translators: title of [step 9] in the lesson rings */
N_("A crash on the ring")
/* Translators: text of [step 9] in the lesson rings */
N_("Back to the correct algorithm. Node 80 leads, and is about to crash. The others will time out, and "
   "send ELECTION messages as before.")
/* Translators: ask of [step 9] in the lesson rings */
N_("Will the five live nodes elect a leader?")
/* Translators: because of [step 9] in the lesson rings */
N_("node 5 can send only to node 80, so each ELECTION that it sends is lost, and no id gets around. The "
   "election is still safe, but no longer live.")
/* Translators: title of [step 10] in the lesson rings */
N_("The ring with a list")
/* Translators: text of [step 10] in the lesson rings */
N_("In this other algorithm, each node knows the whole ring, and skips a successor that does not answer."
   " Node 80 is down. Node 6 starts an ELECTION, and each node adds its id to it. The highest id in the "
   "list wins.")
/* Translators: replies of [step 10] in the lesson rings */
N_("It only collects the list.")
/* Translators: replies of [step 10] in the lesson rings */
N_("The list has a higher id.")
/* Translators: because of [step 10] in the lesson rings */
N_("node 5 skips node 80, so the list gets back to node 6 without that id.")
/* Translators: title of [step 11] in the lesson rings */
N_("A ring needs unique ids, and no gap")
/* Translators: text of [step 11] in the lesson rings */
N_("Unique ids break the symmetry, and ELECTION messages find the highest. A crash breaks the ring, "
   "unless nodes skip it, as here. But skipping takes silence for a crash, as bully does, so a partition"
   " could give two leaders.")
/* Translators: title of [elector] in the lesson split-brain-and-terms */
N_("Split brain and terms")
/* Translators: description of [elector] in the lesson split-brain-and-terms */
N_("Two leaders lose a client’s writes. Terms and majorities prevent the loss.")
/* Translators: title of [step 1] in the lesson split-brain-and-terms */
N_("One leader writes to a shared resource")
/* Translators: text of [step 1] in the lesson split-brain-and-terms */
N_("What harm can two leaders do? Here node 5 leads a bully cluster. It has accepted a client’s WRITE, "
   "and stored it as w1 in the shared resource at the bottom.")
/* Translators: title of [step 2] in the lesson split-brain-and-terms */
N_("A partition gives bully two leaders")
/* Translators: text of [step 2] in the lesson split-brain-and-terms */
N_("A partition cuts nodes 1 and 2 off. They take the silence for a crash and elect node 2, while node 5"
   " still leads the other side. Both leaders can reach the shared resource.")
/* Translators: title of [step 3] in the lesson split-brain-and-terms */
N_("The second leader accepts a write")
/* Translators: text of [step 3] in the lesson split-brain-and-terms */
N_("A client sends a WRITE to node 1. Its leader, node 2, accepts it, and stores it as w2 in the next "
   "free slot. Node 5 knows nothing of this.")
/* Translators: title of [step 4] in the lesson split-brain-and-terms */
N_("A write on the other side")
/* Translators: text of [step 4] in the lesson split-brain-and-terms */
N_("Another client is about to write on the side of node 5, which believes that the second slot is still"
   " free.")
/* Translators: ask of [step 4] in the lesson split-brain-and-terms */
N_("Will an accepted write be lost?")
/* Translators: because of [step 4] in the lesson split-brain-and-terms */
N_("node 5 overwrites w2, although node 2 had told its client that the write was stored. This is split "
   "brain.")
/* Translators: title of [step 5] in the lesson split-brain-and-terms */
N_("Healing does not bring the write back")
/* Translators: text of [step 5] in the lesson split-brain-and-terms */
N_("The partition heals. Node 2 hears from node 5, and follows it. There is one leader again, but w2 is "
   "gone for good.")
/* Translators: title of [step 6] in the lesson split-brain-and-terms */
N_("Raft commits only with a majority")
/* Translators: text of [step 6] in the lesson split-brain-and-terms */
N_("Now the cluster runs Raft. Node 5 leads term 1, and gets a write. It first copies the write to the "
   "followers with AppendEntries. Only when a majority has it is the write committed, and accepted.")
/* Translators: title of [step 7] in the lesson split-brain-and-terms */
N_("The leader in the minority")
/* Translators: text of [step 7] in the lesson split-brain-and-terms */
N_("This time the partition will put the leader in the minority: it leaves node 5 with only node 1. The "
   "other three nodes are a majority.")
/* Translators: ask of [step 7] in the lesson split-brain-and-terms */
N_("How many nodes will believe that they lead?")
/* Translators: choices of [step 7] in the lesson split-brain-and-terms */
N_("One")
/* Translators: choices of [step 7] in the lesson split-brain-and-terms */
N_("Two")
/* Translators: replies of [step 7] in the lesson split-brain-and-terms */
N_("Three nodes are enough to elect a leader.")
/* Translators: replies of [step 7] in the lesson split-brain-and-terms */
N_("Nothing tells node 5 that it has been replaced.")
/* Translators: because of [step 7] in the lesson split-brain-and-terms */
N_("the majority elects node 3 for term 2, and only that node is in charge. But in basic Raft, an old "
   "leader like node 5 believes that it leads until it hears of a newer term.")
/* Translators: title of [step 8] in the lesson split-brain-and-terms */
N_("A write to the old leader")
/* Translators: text of [step 8] in the lesson split-brain-and-terms */
N_("Node 5 still believes that it leads. A client is about to send it a write.")
/* Translators: ask of [step 8] in the lesson split-brain-and-terms */
N_("Will node 5 accept the write?")
/* Translators: because of [step 8] in the lesson split-brain-and-terms */
N_("its AppendEntries reaches only node 1, and two of five is not a majority. An old leader can still do"
   " harm: it may answer reads with stale data, or write to another system.")
/* Translators: title of [step 9] in the lesson split-brain-and-terms */
N_("The majority’s leader commits")
/* Translators: text of [step 9] in the lesson split-brain-and-terms */
N_("Node 3, the new leader, gets a write too. Its AppendEntries reaches nodes 2 and 4. That is a "
   "majority, so it commits x=3. No accepted write is lost.")
/* Translators: title of [step 10] in the lesson split-brain-and-terms */
N_("A higher term deposes the old leader")
/* Translators: text of [step 10] in the lesson split-brain-and-terms */
N_("The partition heals, and node 5 sends another write in term 1. Nodes 2, 3 and 4 are in term 2, so "
   "each AppendEntriesReply rejects it. Node 5 sees the higher term, and steps down.")
/* Translators: title of [step 11] in the lesson split-brain-and-terms */
N_("Terms fence off old leaders")
/* Translators: text of [step 11] in the lesson split-brain-and-terms */
N_("While cut off, node 5 could not know that it was replaced. But each AppendEntriesReply could reject "
   "it, because a number grows with each new leader. Raft calls it the term. A shared resource that "
   "checks such a number calls it a fencing token.")
/* Translators: title of [elector] in the lesson the-smallest */
N_("The lowest node leads")
/* Translators: description of [elector] in the lesson the-smallest */
N_("Make node 1 the leader of a bully cluster, with all five nodes up and following it. In this variant,"
   " a node that recovers does not take over.")
/* Translators: hint of [challenge] in the lesson the-smallest */
N_("Node 1 is the highest live node when all others are down.")
/* Translators: explanation of [challenge] in the lesson the-smallest */
N_("Bully elects the highest node that answers, so node 1 wins only while no other node does. Normally a"
   " higher node takes over as soon as it is back. In this variant, a node that recovers follows the "
   "first heartbeat that it hears, so node 1 stays in charge. The order of failures decided the leader, "
   "and not the ids.")
/* Translators: title of [elector] in the lesson timeouts-and-leases */
N_("Timeouts and leases")
/* Translators: description of [elector] in the lesson timeouts-and-leases */
N_("How one scheduler stays the only one: timeouts, leases, clocks and fencing tokens.")
/* Translators: title of [step 1] in the lesson timeouts-and-leases */
N_("Only the leader may assign jobs")
/* Translators: text of [step 1] in the lesson timeouts-and-leases */
N_("Three schedulers share one job queue. Only the leader, node 3, may write to it. Each write assigns "
   "the next job to a worker.")
/* Translators: title of [step 2] in the lesson timeouts-and-leases */
N_("The leader is cut off")
/* Translators: text of [step 2] in the lesson timeouts-and-leases */
N_("A partition cuts node 3 off. The others will time out and elect node 2. Both sides still reach the "
   "queue.")
/* Translators: ask of [step 2] in the lesson timeouts-and-leases */
N_("Will a job be assigned twice?")
/* Translators: because of [step 2] in the lesson timeouts-and-leases */
N_("each leader takes the job that it believes to be next. A timeout cannot tell a crashed leader from "
   "one that is only silent.")
/* Translators: title of [step 3] in the lesson timeouts-and-leases */
N_("Timeouts and a pause")
/* Translators: text of [step 3] in the lesson timeouts-and-leases */
N_("How long should the others wait? Node 3 is healthy, but a garbage collection pauses it for 2 s. Find"
   " a timeout that raises no false alarm.")
/* Translators: control of [step 3] in the lesson timeouts-and-leases */
N_("Leader timeout")
/* Translators: outcome of [step 3] in the lesson timeouts-and-leases */
N_("{value}: false alarm: {answer}.")
/* Translators: title of [step 4] in the lesson timeouts-and-leases */
N_("Timeouts and a crash")
/* Translators: text of [step 4] in the lesson timeouts-and-leases */
N_("This time node 3 really crashes, and no job is assigned until another node leads. The box repeats "
   "the results of step 3. Is there a timeout with no false alarm, and with a new leader within 2 s?")
/* Translators: outcome of [step 4] in the lesson timeouts-and-leases */
N_("{value}: a new leader within 2 s: {answer}.")
/* Translators: title of [step 5] in the lesson timeouts-and-leases */
N_("A lease has one holder at a time")
/* Translators: text of [step 5] in the lesson timeouts-and-leases */
N_("No timeout gives both, so a false alarm must be made harmless. A lease is a permission to lead that "
   "expires. Node 1 is now a store that grants it to one scheduler at a time. The holder renews it every"
   " 2 s.")
/* Translators: title of [step 6] in the lesson timeouts-and-leases */
N_("The holder is cut off")
/* Translators: text of [step 6] in the lesson timeouts-and-leases */
N_("Node 2 is about to be cut off. It tries to renew after 2 s, and gives up 10 s later. Node 3 waits "
   "until the lease has not changed for 15 s.")
/* Translators: ask of [step 6] in the lesson timeouts-and-leases */
N_("Will two schedulers hold the lease at once?")
/* Translators: because of [step 6] in the lesson timeouts-and-leases */
N_("node 2 stops 3.1 s before the timer of node 3 runs out. That is the margin. Node 3 takes over at its"
   " next retry, so nobody holds the lease for 4.0 s. The two clocks need not show the same time.")
/* Translators: title of [step 7] in the lesson timeouts-and-leases */
N_("Leases and clock drift")
/* Translators: text of [step 7] in the lesson timeouts-and-leases */
N_("But the clocks must run at about the same rate. A slow clock stretches the holder’s timers. Node 2 "
   "is cut off again. Find a rate at which it still leads when node 3 takes over.")
/* Translators: control of [step 7] in the lesson timeouts-and-leases */
N_("Clock rate of node 2")
/* Translators: outcome of [step 7] in the lesson timeouts-and-leases */
N_("{value}: two holders at once: {answer}.")
/* Translators: title of [step 8] in the lesson timeouts-and-leases */
N_("A pause can outlast the lease")
/* Translators: text of [step 8] in the lesson timeouts-and-leases */
N_("A pause can outlast the lease too. Node 2 holds the lease and assigns jobs, but then freezes. It "
   "cannot renew, so node 3 takes over.")
/* Translators: title of [step 9] in the lesson timeouts-and-leases */
N_("The old holder wakes up")
/* Translators: text of [step 9] in the lesson timeouts-and-leases */
N_("Node 2 is about to wake up. The last thing that it knows is that it holds the lease.")
/* Translators: because of [step 9] in the lesson timeouts-and-leases */
N_("node 2 goes on where it stopped. Checking the lease first would not help, because a pause can also "
   "come between the check and the write.")
/* Translators: title of [step 10] in the lesson timeouts-and-leases */
N_("Each write carries a fencing token")
/* Translators: text of [step 10] in the lesson timeouts-and-leases */
N_("Only the queue itself can stop that. The store numbers its grants, and each write carries that "
   "number as a fencing token. The queue remembers the highest token that it has seen. Node 2 freezes "
   "once more.")
/* Translators: title of [step 11] in the lesson timeouts-and-leases */
N_("Waking up with an old token")
/* Translators: text of [step 11] in the lesson timeouts-and-leases */
N_("Node 2 is about to wake up, with token 1.")
/* Translators: ask of [step 11] in the lesson timeouts-and-leases */
N_("Will a job be assigned twice now?")
/* Translators: because of [step 11] in the lesson timeouts-and-leases */
N_("node 2 still acts as the holder, but the queue rejects its write: token 1 is older than token 2, "
   "which the queue has seen.")
/* Translators: title of [step 12] in the lesson timeouts-and-leases */
N_("Timeouts, leases and fencing work together")
/* Translators: text of [step 12] in the lesson timeouts-and-leases */
N_("So a timeout trades false alarms against slow failover. A lease makes the old holder stop first, as "
   "long as pauses, delays and clock drift stay within its margin. A fencing token protects the resource"
   " when they do not.")
/* Translators: title of [elector] in the lesson two-leaders */
N_("Two leaders")
/* Translators: description of [elector] in the lesson two-leaders */
N_("Make two nodes of a Raft cluster lead at the same time, in at most three interventions. A node’s "
   "menu has faults other than a crash: right-click the node, or press Shift+F10 on it.")
/* Translators: hint of [challenge] in the lesson two-leaders */
N_("A stale leader carries on until it learns of a newer term.")
/* Translators: explanation of [challenge] in the lesson two-leaders */
N_("A majority has elected a leader for a newer term, and no message has told the old leader yet. Raft "
   "guarantees one leader per term, not one at a time. That majority rejects the old leader’s messages, "
   "so it cannot commit a new write. But it could still answer reads with stale data.")
/* Translators: think of [challenge] in the lesson two-leaders */
N_("How can you make two nodes of a Raft cluster lead at the same time? You may crash or pause nodes, "
   "cut links or partition the network, at most three times.")
/* Translators: title of [elector] in the lesson up-to-date */
N_("Is the answer up to date?")
/* Translators: description of [elector] in the lesson up-to-date */
N_("Without a leader, copies diverge. With a leader, a read can still be stale. What Raft, etcd and "
   "MongoDB do about it.")
/* Translators: title of [step 1] in the lesson up-to-date */
N_("Two writes, and no leader")
/* Translators: text of [step 1] in the lesson up-to-date */
N_("Three nodes each keep a copy of a variable, x. There is no leader. Node 2 accepts the write x = 1, "
   "and just afterwards node 3 accepts x = 2. Each sends its value to the others in a SET.")
/* Translators: title of [step 2] in the lesson up-to-date */
N_("What the copies hold")
/* Translators: text of [step 2] in the lesson up-to-date */
N_("A node that receives a SET overwrites its copy. Once all messages have arrived, a client reads x at "
   "node 3.")
/* Translators: ask of [step 2] in the lesson up-to-date */
N_("Which value will node 3 return?")
/* Translators: choices of [step 2] in the lesson up-to-date */
N_("The other write, x = 1")
/* Translators: choices of [step 2] in the lesson up-to-date */
N_("Its own write, x = 2")
/* Translators: replies of [step 2] in the lesson up-to-date */
N_("Node 3 cannot tell that the arriving write is the older one.")
/* Translators: because of [step 2] in the lesson up-to-date */
N_("each node keeps the write that reached it last. Node 3 ends with x = 1, and node 2 with x = 2. The "
   "copies have diverged, and nothing repairs them.")
/* Translators: title of [step 3] in the lesson up-to-date */
N_("A leader puts the writes in order")
/* Translators: text of [step 3] in the lesson up-to-date */
N_("Now five nodes run Raft, and get the same two writes. Nodes 2 and 3 forward them to the leader, node"
   " 5. It decides their order, so every node ends with x = 2.")
/* Translators: title of [step 4] in the lesson up-to-date */
N_("The leader is replaced without knowing it")
/* Translators: text of [step 4] in the lesson up-to-date */
N_("A partition leaves node 5 with only node 1. The other three nodes are a majority, and elect node 3. "
   "No message tells node 5, so it still believes that it leads.")
/* Translators: title of [step 5] in the lesson up-to-date */
N_("The new leader accepts a write")
/* Translators: text of [step 5] in the lesson up-to-date */
N_("A client writes x = 3 at node 3. A majority stores the write, so the client is told that it has "
   "succeeded. Nodes 1 and 5 hear nothing of it.")
/* Translators: title of [step 6] in the lesson up-to-date */
N_("A read at the old leader")
/* Translators: text of [step 6] in the lesson up-to-date */
N_("In this run, a node answers a read at once from its own copy. The write x = 3 has succeeded, and now"
   " a client reads at node 5.")
/* Translators: ask of [step 6] in the lesson up-to-date */
N_("Which value will node 5 return?")
/* Translators: choices of [step 6] in the lesson up-to-date */
N_("The old value, x = 2")
/* Translators: choices of [step 6] in the lesson up-to-date */
N_("The new value, x = 3")
/* Translators: replies of [step 6] in the lesson up-to-date */
N_("That write never crossed the partition.")
/* Translators: because of [step 6] in the lesson up-to-date */
N_("node 5 has missed the newer write. This is a stale read. Reads are called linearizable if the "
   "cluster behaves like a single copy, which is never stale.")
/* Translators: title of [step 7] in the lesson up-to-date */
N_("A read with ReadIndex")
/* Translators: text of [step 7] in the lesson up-to-date */
N_("The same writes and partition again, with Raft’s rule for reads. Before a leader answers, it sends "
   "ReadIndex, and waits until a majority confirms that it still leads. The client reads at node 5.")
/* Translators: ask of [step 7] in the lesson up-to-date */
N_("Will node 5 answer?")
/* Translators: replies of [step 7] in the lesson up-to-date */
N_("Node 5 believes that it leads, but now it has to prove that.")
/* Translators: because of [step 7] in the lesson up-to-date */
N_("only node 1 confirms, and two of five is not a majority. The read waits. The client gets no answer "
   "instead of a stale one.")
/* Translators: title of [step 8] in the lesson up-to-date */
N_("The new leader can answer")
/* Translators: text of [step 8] in the lesson up-to-date */
N_("The client reads at node 3 instead. Nodes 2 and 4 confirm its leadership, so it returns x = 3. The "
   "answer is up to date, and has cost one round trip.")
/* Translators: title of [step 9] in the lesson up-to-date */
N_("etcd’s default read is linearizable")
/* Translators: text of [step 9] in the lesson up-to-date */
N_("etcd uses ReadIndex by default, so node 5, its old leader, gives no answer. A client can ask for a "
   "serializable read instead. Node 5 then returns x = 1, although x = 2 has been accepted.")
/* Translators: control of [step 9] in the lesson up-to-date */
N_("Serializable read")
/* Translators: outcome of [step 9] in the lesson up-to-date */
N_("{value}: node 5 answers: {answer}.")
/* Translators: title of [step 10] in the lesson up-to-date */
N_("MongoDB’s default read")
/* Translators: text of [step 10] in the lesson up-to-date */
N_("By default, MongoDB’s primary answers at once from its own data. Node 5 committed x = 1, and was "
   "then cut off. It has stored x = 2 too, but cannot commit that write.")
/* Translators: ask of [step 10] in the lesson up-to-date */
N_("Which value will a read at node 5 return?")
/* Translators: choices of [step 10] in the lesson up-to-date */
N_("The committed x = 1")
/* Translators: choices of [step 10] in the lesson up-to-date */
N_("The uncommitted x = 2")
/* Translators: replies of [step 10] in the lesson up-to-date */
N_("The default read does not wait until a write is committed.")
/* Translators: because of [step 10] in the lesson up-to-date */
N_("the default, readConcern=local, returns the primary’s last write, even if no majority has it.")
/* Translators: title of [step 11] in the lesson up-to-date */
N_("What becomes of that write")
/* Translators: text of [step 11] in the lesson up-to-date */
N_("A client has seen x = 2. Next, node 5 crashes, and the others elect a new primary. Node 5 then "
   "returns, and the client reads at the new primary.")
/* Translators: ask of [step 11] in the lesson up-to-date */
N_("Will the client see x = 2 again?")
/* Translators: replies of [step 11] in the lesson up-to-date */
N_("Only node 5 ever had that write.")
/* Translators: because of [step 11] in the lesson up-to-date */
N_("the new primary never got that write, and returns x = 1. Together, the two reads are not "
   "linearizable. So MongoDB’s default read can return a write that is later discarded.")
/* Translators: title of [step 12] in the lesson up-to-date */
N_("An up-to-date answer needs a majority")
/* Translators: text of [step 12] in the lesson up-to-date */
N_("A leader orders the writes, but an old leader can answer wrongly. etcd’s default read asks a "
   "majority first. MongoDB’s default does not, and can return a write that is later discarded. With "
   "readConcern=linearizable, its old primary gives no answer.")
/* Translators: title of [elector] in the lesson what-breaks-bully */
N_("What breaks bully")
/* Translators: description of [elector] in the lesson what-breaks-bully */
N_("A slow network, a missing check, a missing timeout and a partition.")
/* Translators: title of [step 1] in the lesson what-breaks-bully */
N_("A slow network looks like a crash")
/* Translators: text of [step 1] in the lesson what-breaks-bully */
N_("Bully takes silence for a crash, and waits only 0.15 s for an answer. But the network has become "
   "slow: a message now takes 0.3 s. Node 4 has sent ELECTION to node 5, which is alive and well.")
/* Translators: title of [step 2] in the lesson what-breaks-bully */
N_("A late answer")
/* Translators: text of [step 2] in the lesson what-breaks-bully */
N_("The ring of node 4 has almost run out, and its ELECTION has not even reached node 5.")
/* Translators: ask of [step 2] in the lesson what-breaks-bully */
N_("Will there be two leaders at once?")
/* Translators: because of [step 2] in the lesson what-breaks-bully */
N_("node 4 gets no answer in time, and declares VICTORY while node 5 still leads. Bully assumes a "
   "synchronous system, where every answer arrives in time.")
/* Translators: title of [step 3] in the lesson what-breaks-bully */
N_("The answer arrives, and one leader remains")
/* Translators: text of [step 3] in the lesson what-breaks-bully */
N_("The network is fast again. Node 5 finally gets the question, and repeats its VICTORY. Node 4 steps "
   "down, and there is one leader again.")
/* Translators: title of [step 4] in the lesson what-breaks-bully */
N_("A common bug repeats elections")
/* Translators: text of [step 4] in the lesson what-breaks-bully */
N_("This new run has a bug that is common in published code: every ELECTION starts another election, "
   "even if one is already running. Node 1 started just one. But node 3 got an ELECTION from node 1 and "
   "another from node 2, so it has asked each higher node twice.")
/* Translators: title of [step 5] in the lesson what-breaks-bully */
N_("The cost of the bug")
/* Translators: text of [step 5] in the lesson what-breaks-bully */
N_("Here is the same election from its start. Without the bug, it would take 24 messages, not counting "
   "heartbeats.")
/* Translators: ask of [step 5] in the lesson what-breaks-bully */
N_("Will it be more than 40 with the bug?")
/* Translators: because of [step 5] in the lesson what-breaks-bully */
N_("node 3 asks twice and node 4 four times, and each ELECTION gets its answers. That makes 62 messages."
   " Every further node roughly doubles the total.")
/* Translators: title of [step 6] in the lesson what-breaks-bully */
N_("Another bug: waiting without a timeout")
/* Translators: text of [step 6] in the lesson what-breaks-bully */
N_("This run has another bug: after an OK, a node waits for VICTORY without a timeout. Node 5 has "
   "crashed. Node 3 has started an election, got an OK from node 4, and stood down.")
/* Translators: title of [step 7] in the lesson what-breaks-bully */
N_("A crash during the election")
/* Translators: text of [step 7] in the lesson what-breaks-bully */
N_("Node 3 now relies on node 4. But node 4 is about to crash before it can win.")
/* Translators: ask of [step 7] in the lesson what-breaks-bully */
N_("Will one of the three live nodes lead within 4 s?")
/* Translators: because of [step 7] in the lesson what-breaks-bully */
N_("node 3 waits forever for node 4, and has told nodes 1 and 2 to wait too. None of them has a timeout "
   "ring. A wait for another node needs a timeout.")
/* Translators: title of [step 8] in the lesson what-breaks-bully */
N_("A partition blocks every message")
/* Translators: text of [step 8] in the lesson what-breaks-bully */
N_("The last run has no bug, and a fast network. But a partition has cut nodes 1 and 2 off: no message "
   "gets from one side to the other, not even the HEARTBEAT of node 5.")
/* Translators: title of [step 9] in the lesson what-breaks-bully */
N_("Bully in a partition")
/* Translators: text of [step 9] in the lesson what-breaks-bully */
N_("The timeouts of nodes 1 and 2 are running down. All five nodes are up.")
/* Translators: ask of [step 9] in the lesson what-breaks-bully */
N_("How many nodes will lead at the same time?")
/* Translators: replies of [step 9] in the lesson what-breaks-bully */
N_("Node 5 keeps leading its own side.")
/* Translators: replies of [step 9] in the lesson what-breaks-bully */
N_("Node 2 cannot hear that node 5 is alive.")
/* Translators: because of [step 9] in the lesson what-breaks-bully */
N_("nodes 1 and 2 cannot tell a partition from a crash, so node 2 declares VICTORY on its side. Node 5 "
   "still leads the other.")
/* Translators: title of [step 10] in the lesson what-breaks-bully */
N_("Silence must not mean victory")
/* Translators: text of [step 10] in the lesson what-breaks-bully */
N_("Nodes 2 and 5 will both lead for as long as the partition lasts. No bug is to blame: bully assumes a"
   " network that is never slow and never partitioned. On a real one, silence must not mean victory. "
   "Raft, in a later lesson, counts votes instead.")
/* Translators: title of [elector] in the lesson which-one */
N_("Bully or Raft?")
/* Translators: description of [elector] in the lesson which-one */
N_("Bully and Raft face the same faults, with different results.")
/* Translators: title of [step 1] in the lesson which-one */
N_("Bully after one crash")
/* Translators: text of [step 1] in the lesson which-one */
N_("Let us put two algorithms through the same faults. Bully goes first. Node 5 leads, and is about to "
   "crash.")
/* Translators: ask of [step 1] in the lesson which-one */
N_("Will the election take more than 10 messages?")
/* Translators: because of [step 1] in the lesson which-one */
N_("all four live nodes send ELECTION, and the higher ones answer OK. With the announcement of the "
   "winner, that makes 19 messages.")
/* Translators: title of [step 2] in the lesson which-one */
N_("Raft after one crash")
/* Translators: text of [step 2] in the lesson which-one */
N_("Now Raft runs on the same nodes and the same network. Node 5 happens to lead here too, and is about "
   "to crash.")
/* Translators: ask of [step 2] in the lesson which-one */
N_("Will Raft’s election take more than 10 messages?")
/* Translators: because of [step 2] in the lesson which-one */
N_("RequestVote and Vote take 7. As with bully, the announcement counts too: the first AppendEntries and"
   " their replies make it 14. A split vote or lost messages would cost more.")
/* Translators: title of [step 3] in the lesson which-one */
N_("Bully loses three of five nodes")
/* Translators: text of [step 3] in the lesson which-one */
N_("Now bully faces a bigger failure: three of the five nodes have crashed. Only nodes 1 and 2 are left.")
/* Translators: title of [step 4] in the lesson which-one */
N_("Bully with two nodes left")
/* Translators: text of [step 4] in the lesson which-one */
N_("The timeouts of nodes 1 and 2 are running down.")
/* Translators: ask of [step 4] in the lesson which-one */
N_("Will bully elect a leader?")
/* Translators: because of [step 4] in the lesson which-one */
N_("no higher node answers node 2, so it declares VICTORY. Bully needs no majority, and keeps going with"
   " two nodes, or even one.")
/* Translators: title of [step 5] in the lesson which-one */
N_("Raft loses three of five nodes")
/* Translators: text of [step 5] in the lesson which-one */
N_("The same three nodes have crashed under Raft. Again only nodes 1 and 2 are left.")
/* Translators: title of [step 6] in the lesson which-one */
N_("Raft with two nodes left")
/* Translators: ask of [step 6] in the lesson which-one */
N_("Will Raft elect a leader?")
/* Translators: because of [step 6] in the lesson which-one */
N_("a candidate gets one Vote besides its own, and two of five is not a majority. Raft is unavailable "
   "until a third node recovers.")
/* Translators: title of [step 7] in the lesson which-one */
N_("A partition looks like crashes")
/* Translators: text of [step 7] in the lesson which-one */
N_("Why wait for a majority? Here is bully again, which does not. To nodes 1 and 2, this partition looks"
   " exactly like those three crashes, so node 2 takes over while node 5 still leads. Bully stays "
   "available, but not consistent: there is no longer one history of accepted writes.")
/* Translators: title of [step 8] in the lesson which-one */
N_("An algorithm for a database")
/* Translators: text of [step 8] in the lesson which-one */
N_("So ask what two leaders would cost you. If they only duplicate some work, bully may do. But here "
   "clients are about to write to both nodes 2 and 5.")
/* Translators: ask of [step 8] in the lesson which-one */
N_("Which algorithm would you choose for a database?")
/* Translators: choices of [step 8] in the lesson which-one */
N_("Bully")
/* Translators: choices of [step 8] in the lesson which-one */
N_("Raft")
/* Translators: because of [step 8] in the lesson which-one */
N_("bully’s two leaders overwrite each other, and lose writes that they had accepted.")
/* Translators: title of [step 9] in the lesson which-one */
N_("Choose Raft if no write may be lost")
/* Translators: text of [step 9] in the lesson which-one */
N_("Under Raft, only the side with a majority accepts writes. The other side’s are not accepted, and no "
   "accepted write is lost. That is why etcd and Consul use Raft, and Kafka and MongoDB use close "
   "relatives. Many applications simply take a lease from such a store.")
/* Translators: title of [elector] in the lesson who-may-lead */
N_("Who may lead?")
/* Translators: description of [elector] in the lesson who-may-lead */
N_("Logs, commits, and why Raft’s voters compare logs.")
/* Translators: title of [step 1] in the lesson who-may-lead */
N_("Each node keeps a log")
/* Translators: text of [step 1] in the lesson who-may-lead */
N_("Each Raft node keeps a log of entries, numbered by index: one row of the grid. Node 1 has won term "
   "1, and begun with an empty entry, a no-op. Its “t1” means “created in term 1”. No timeouts run here:"
   " the lesson decides who campaigns.")
/* Translators: title of [step 2] in the lesson who-may-lead */
N_("The leader appends a write")
/* Translators: text of [step 2] in the lesson who-may-lead */
N_("A client sends a write to the leader, which appends it as entry 2. This first write sets a variable,"
   " x, so it shows “x=1”. The cell is hollow: only node 1 has it, so it is not committed yet. "
   "AppendEntries carries it to the followers.")
/* Translators: title of [step 3] in the lesson who-may-lead */
N_("A majority commits the entry")
/* Translators: text of [step 3] in the lesson who-may-lead */
N_("The followers store entry 2, and each sends an AppendEntriesReply. Once a majority has this new "
   "entry, the leader commits it and tells the client. Committed cells are filled, and must never be "
   "lost.")
/* Translators: title of [step 4] in the lesson who-may-lead */
N_("A partition holds an entry back")
/* Translators: text of [step 4] in the lesson who-may-lead */
N_("A partition cuts nodes 1 and 2 off. The next write becomes entry 3. Its AppendEntries reaches node "
   "2, and is lost on the way to the other three.")
/* Translators: title of [step 5] in the lesson who-may-lead */
N_("An entry on two nodes")
/* Translators: text of [step 5] in the lesson who-may-lead */
N_("Nodes 1 and 2 store entry 3, and node 2 is about to confirm that.")
/* Translators: ask of [step 5] in the lesson who-may-lead */
N_("Will entry 3 be committed?")
/* Translators: because of [step 5] in the lesson who-may-lead */
N_("two of five nodes are not a majority. The cells stay hollow, and the client keeps waiting.")
/* Translators: title of [step 6] in the lesson who-may-lead */
N_("An entry on three nodes")
/* Translators: text of [step 6] in the lesson who-may-lead */
N_("Node 3 is about to rejoin the leader, and will get entry 3 too. The other two nodes stay cut off.")
/* Translators: ask of [step 6] in the lesson who-may-lead */
N_("Will entry 3 be committed now?")
/* Translators: because of [step 6] in the lesson who-may-lead */
N_("three of five nodes store it. The leader does not wait for nodes 4 and 5, which now lack a committed"
   " entry.")
/* Translators: title of [step 7] in the lesson who-may-lead */
N_("Some logs lack a committed entry")
/* Translators: text of [step 7] in the lesson who-may-lead */
N_("Now the leader crashes, and the partition heals. Danger: followers copy the log of whoever leads "
   "next, and nodes 4 and 5 lack entry 3.")
/* Translators: task of [step 7] in the lesson who-may-lead */
N_("Click node 1 to crash it.")
/* Translators: title of [step 8] in the lesson who-may-lead */
N_("A candidate says where its log ends")
/* Translators: text of [step 8] in the lesson who-may-lead */
N_("Node 5 campaigns: it becomes a candidate. Its RequestVote says where its log ends: at index 2, in "
   "term 1. Each voter compares that with the end of its own log.")
/* Translators: title of [step 9] in the lesson who-may-lead */
N_("A candidate with a shorter log")
/* Translators: text of [step 9] in the lesson who-may-lead */
N_("The last entries of the live nodes are marked. Node 5 needs two votes besides its own.")
/* Translators: ask of [step 9] in the lesson who-may-lead */
N_("Will node 5 win?")
/* Translators: because of [step 9] in the lesson who-may-lead */
N_("nodes 2 and 3 reject it, since their logs are more up to date: they end in the same term, and are "
   "longer. Only node 4 grants its Vote. This rule is the election restriction.")
/* Translators: title of [step 10] in the lesson who-may-lead */
N_("Any two majorities share a node")
/* Translators: text of [step 10] in the lesson who-may-lead */
N_("Why is that enough? A committed entry, like entry 3, is on a majority: nodes 1, 2 and 3. A winner "
   "needs votes from a majority. Two majorities always share a node, and that node rejects a candidate "
   "without the entry.")
/* Translators: title of [step 11] in the lesson who-may-lead */
N_("The followers of a new leader")
/* Translators: text of [step 11] in the lesson who-may-lead */
N_("Node 2 is about to campaign for term 3. No log is more up to date than its own, so it will win.")
/* Translators: ask of [step 11] in the lesson who-may-lead */
N_("What will node 5 then store at index 3?")
/* Translators: choices of [step 11] in the lesson who-may-lead */
N_("Nothing")
/* Translators: choices of [step 11] in the lesson who-may-lead */
N_("The write of term 1")
/* Translators: choices of [step 11] in the lesson who-may-lead */
N_("An entry of term 3")
/* Translators: replies of [step 11] in the lesson who-may-lead */
N_("A leader brings every follower up to date.")
/* Translators: replies of [step 11] in the lesson who-may-lead */
N_("A leader only appends to its log, so its no-op becomes the fourth entry.")
/* Translators: because of [step 11] in the lesson who-may-lead */
N_("node 2 copies entry 3 to node 5 with AppendEntries. The committed write has survived the crash.")
/* Translators: title of [step 12] in the lesson who-may-lead */
N_("The longest log")
/* Translators: text of [step 12] in the lesson who-may-lead */
N_("In this new cluster, no node knows yet what is committed. Node 1 has the longest log: it led term 1,"
   " and kept appending while cut off. Meanwhile, nodes 2, 3 and 4 went on to term 2. Now node 1 "
   "campaigns.")
/* Translators: because of [step 12] in the lesson who-may-lead */
N_("the log whose last entry has the higher term is more up to date, so nodes 2, 3 and 4 refuse their "
   "Vote. Length only breaks a tie.")
/* Translators: title of [step 13] in the lesson who-may-lead */
N_("Voting without comparing logs")
/* Translators: text of [step 13] in the lesson who-may-lead */
N_("Back to the first cluster, but with a bug: voters do not compare logs. Entry 3 is committed, and "
   "node 5 lacks it. It is about to campaign again.")
/* Translators: ask of [step 13] in the lesson who-may-lead */
N_("Will node 5 win this time?")
/* Translators: because of [step 13] in the lesson who-may-lead */
N_("even nodes 2 and 3 grant their Vote. Node 5 puts its own no-op at index 3, so the committed entry "
   "there is doomed, and turns red.")
/* Translators: title of [step 14] in the lesson who-may-lead */
N_("A committed write is overwritten")
/* Translators: text of [step 14] in the lesson who-may-lead */
N_("Followers give way to the leader’s log. So the AppendEntries from node 5 overwrites entry 3 on nodes"
   " 2 and 3. The client was told that its write was committed, and now it is lost.")
/* Translators: title of [step 15] in the lesson who-may-lead */
N_("A leader has every committed entry")
/* Translators: text of [step 15] in the lesson who-may-lead */
N_("The election restriction prevents this loss of entry 3. A leader’s log must be at least as up to "
   "date as those of a majority: last terms count first, then lengths. So a leader has all entries "
   "committed in earlier terms. This is called leader completeness.")
/* Translators: title of [elector] in the lesson why-a-leader */
N_("Why a leader?")
/* Translators: description of [elector] in the lesson why-a-leader */
N_("A leader keeps things simple, until it crashes.")
/* Translators: title of [step 1] in the lesson why-a-leader */
N_("One node leads, and the others follow")
/* Translators: text of [step 1] in the lesson why-a-leader */
N_("These five computers, called nodes, keep one shared list, at the bottom. Node 5 is in charge: it is "
   "the leader, and the others are its followers. Orange always marks what a step is about.")
/* Translators: title of [step 2] in the lesson why-a-leader */
N_("Heartbeats show that the leader is alive")
/* Translators: text of [step 2] in the lesson why-a-leader */
N_("Nodes know each other only through messages. The leader keeps sending a HEARTBEAT, which means “I am"
   " still here.” The thin ring around each follower is its timeout: it runs down, and each heartbeat "
   "refills it.")
/* Translators: title of [step 3] in the lesson why-a-leader */
N_("Every write goes through the leader")
/* Translators: text of [step 3] in the lesson why-a-leader */
N_("A client, a program that uses the list, sends a write to node 2, which forwards the WRITE to the "
   "leader. An arrowhead means that it has arrived. Node 5 stores the write in the list, the shared "
   "resource at the bottom. “w1” is the first write.")
/* Translators: title of [step 4] in the lesson why-a-leader */
N_("The leader puts writes in order")
/* Translators: text of [step 4] in the lesson why-a-leader */
N_("Now nodes 1 and 3 each forward a WRITE at the same moment. Which comes first? Node 5 decides. That "
   "is what a leader is for: one node picks the order, so everyone sees the same list.")
/* Translators: title of [step 5] in the lesson why-a-leader */
N_("A crash is silent")
/* Translators: text of [step 5] in the lesson why-a-leader */
N_("But everything now depends on node 5. If it crashes, it simply falls silent: no message tells the "
   "others. You will see that it is down, but they will not.")
/* Translators: title of [step 6] in the lesson why-a-leader */
N_("A write after the crash")
/* Translators: text of [step 6] in the lesson why-a-leader */
N_("Node 2 still follows node 5. The client is about to send node 2 another write.")
/* Translators: ask of [step 6] in the lesson why-a-leader */
N_("Will this write be accepted?")
/* Translators: because of [step 6] in the lesson why-a-leader */
N_("node 2 forwards the WRITE to node 5, which is down. The cross shows where the message is lost.")
/* Translators: title of [step 7] in the lesson why-a-leader */
N_("A timeout reveals the crash")
/* Translators: text of [step 7] in the lesson why-a-leader */
N_("Without heartbeats, the timeouts run down. That of node 2 expires first, so it concludes that the "
   "leader is gone. It becomes a candidate for leader, and sends ELECTION messages.")
/* Translators: title of [step 8] in the lesson why-a-leader */
N_("Choosing the next leader")
/* Translators: text of [step 8] in the lesson why-a-leader */
N_("The live nodes must now choose a new leader, with nothing but messages. This is leader election. In "
   "the algorithm used here, a higher id beats a lower one.")
/* Translators: ask of [step 8] in the lesson why-a-leader */
N_("Which node will be the next leader?")
/* Translators: replies of [step 8] in the lesson why-a-leader */
N_("It has to give way to any higher node.")
/* Translators: replies of [step 8] in the lesson why-a-leader */
N_("It started first, but has to give way to a higher node.")
/* Translators: replies of [step 8] in the lesson why-a-leader */
N_("It has to give way to node 4.")
/* Translators: replies of [step 8] in the lesson why-a-leader */
N_("It is down, and does not recover by itself.")
/* Translators: because of [step 8] in the lesson why-a-leader */
N_("it is the highest live node. It has announced its VICTORY to the others.")
/* Translators: title of [step 9] in the lesson why-a-leader */
N_("No writes are accepted during failover")
/* Translators: text of [step 9] in the lesson why-a-leader */
N_("Writes are accepted again: node 2 now forwards its WRITE to node 4. The fourth write, w4, was never "
   "accepted, because it came while there was no leader. That gap is the failover time.")
/* Translators: title of [step 10] in the lesson why-a-leader */
N_("The old leader recovers")
/* Translators: text of [step 10] in the lesson why-a-leader */
N_("Node 4 is a perfectly good leader. But node 5 is about to recover.")
/* Translators: ask of [step 10] in the lesson why-a-leader */
N_("Will node 4 remain the leader?")
/* Translators: because of [step 10] in the lesson why-a-leader */
N_("node 5 has the higher id, and declares VICTORY without asking anyone. That is why this is called the"
   " bully algorithm.")
/* Translators: title of [step 11] in the lesson why-a-leader */
N_("Lead, detect the crash, elect again")
/* Translators: text of [step 11] in the lesson why-a-leader */
N_("Node 5 leads again, and sends every follower a HEARTBEAT. You have seen the whole cycle: a leader "
   "decides for all, silence reveals its crash, and an election replaces it. The next lesson looks "
   "inside the election.")
/* Translators: title of [elector] in the assignment bully */
N_("Bully election")
/* Translators: description of [elector] in the assignment bully */
N_("Make the highest live node the leader, whenever nodes crash and recover.")
/* Translators: task of [assignment] in the assignment bully */
N_("Write the bully algorithm, so that the highest live node becomes the leader.\n\nBetween 2 and 7 nodes "
   "have arbitrary distinct ids. Messages take 40 to 70 ms, may overtake each other, and are lost only "
   "if the receiver is down.\n\nAny node may crash or recover at any time, also during an election. From 5"
   " s after boot or the last crash or recovery, every live node's `leader` is the highest live id.\n\n"
   "After a single crash or recovery that follows 5 s without one, the nodes send at most 6 n² messages "
   "other than HEARTBEAT. After such a crash, only the highest live node takes the lead.")
/* Translators: hint-dead-leader of [defaults] in the assignment bully */
N_("Only a timeout reveals a crash. If a follower's timer fires and sends nothing, look for the "
   "condition that stops it, such as a flag from an earlier election. If none fires, start one whenever "
   "a node follows a leader, because its message may be out of date.")
/* Translators: hint-two-leaders of [defaults] in the assignment bully */
N_("A leader that hears from a higher node must give way, and stop its own timers.")
/* Translators: hint-wrong-leader of [defaults] in the assignment bully */
N_("Compare ids as numbers before you follow a node. They can be 0, large, and in any order in "
   "self.ring.")
/* Translators: hint-uninformed-with-recovery of [defaults] in the assignment bully */
N_("A node that recovers has forgotten everything, and must learn who leads.")
/* Translators: hint-uninformed of [defaults] in the assignment bully */
N_("Every node must set self.leader. A follower must not give up a leader that is still alive.")
/* Translators: name of [check 1] in the assignment bully */
N_("The highest node leads after boot")
/* Translators: hint-no-leader of [check 1] in the assignment bully */
N_("The highest node must set self.leader to its own id.")
/* Translators: name of [check 2] in the assignment bully */
N_("The highest live node leads after a crash or recovery")
/* Translators: hint-no-leader of [check 2] in the assignment bully */
N_("A node that gets no answer from any higher node must take the lead, in every election.")
/* Translators: name of [check 3] in the assignment bully */
N_("The election survives a second fault")
/* Translators: hint-no-leader-with-two-crashes of [check 3] in the assignment bully */
N_("The node that you are waiting for can crash, too. Every wait needs a timeout.")
/* Translators: hint-dead-leader-with-two-crashes of [check 3] in the assignment bully */
N_("The node that you are waiting for can crash, too, and its last messages can arrive late.")
/* Translators: name of [check 4] in the assignment bully */
N_("The election survives any sequence of faults")
/* Translators: hint-no-leader-with-two-crashes of [check 4] in the assignment bully */
N_("Look for state or timers that are left over from an earlier election.")
/* Translators: name of [check 5] in the assignment bully */
N_("One fault costs at most 6 n² messages")
/* Translators: hint of [check 5] in the assignment bully */
N_("Count the messages in the run. A node that is already in an election need not start another, and "
   "periodic messages must be named HEARTBEAT.")
/* Translators: name of [check 6] in the assignment bully */
N_("After a crash, only the highest live node takes the lead")
/* Translators: hint-wrong-leader of [check 6] in the assignment bully */
N_("A node must give the higher nodes time to answer, which can take 140 ms, and must not take the lead "
   "if one does.")
/* Translators: title of [elector] in the assignment chang-roberts */
N_("Chang–Roberts election")
/* Translators: description of [elector] in the assignment chang-roberts */
N_("Elect the highest id on a one-way ring whose nodes know only their neighbors.")
/* Translators: task of [assignment] in the assignment chang-roberts */
N_("Write the Chang–Roberts algorithm, which elects the highest id on a one-way ring.\n\nBetween 2 and 12 "
   "nodes have arbitrary distinct ids, and form a ring. A node knows only its neighbors: `self.ring` and"
   " `self.peers` are not available. It sends every message to its successor, `self.next`; a solution "
   "that does not earns no points.\n\nAll nodes start at boot, and none crashes. Messages take 40 to 70 "
   "ms, may overtake each other, and are never lost.\n\nFrom 5 s after boot, every node's `leader` is the "
   "highest id. No two nodes ever lead at the same time.\n\nIf no message overtakes another, the election "
   "takes at most n(n+1)/2 + n messages of any kind, and at most 3n − 1 if the ids ascend along the "
   "ring.")
/* Translators: name of [check 1] in the assignment chang-roberts */
N_("All nodes learn that the highest node leads")
/* Translators: hint-no-leader of [check 1] in the assignment chang-roberts */
N_("A node whose own id comes back has the highest id, and sets self.leader to it.")
/* Translators: hint-uninformed of [check 1] in the assignment chang-roberts */
N_("The winner must announce itself, and the announcement must go all the way around the ring.")
/* Translators: hint-wrong-leader of [check 1] in the assignment chang-roberts */
N_("A node knows the winner only from the announcement. Ids can be 0, large, and in any order on the "
   "ring.")
/* Translators: name of [check 2] in the assignment chang-roberts */
N_("No two nodes lead at the same time")
/* Translators: hint of [check 2] in the assignment chang-roberts */
N_("A node takes the lead only when its own id has passed all other nodes.")
/* Translators: name of [check 3] in the assignment chang-roberts */
N_("Nodes send only to their successors")
/* Translators: hint of [check 3] in the assignment chang-roberts */
N_("Send every message to self.next.")
/* Translators: name of [check 4] in the assignment chang-roberts */
N_("The election takes at most n(n+1)/2 + n messages")
/* Translators: hint of [check 4] in the assignment chang-roberts */
N_("Drop an id that is lower than your own, and send your own only once. The announcement stops at the "
   "winner.")
/* Translators: name of [check 5] in the assignment chang-roberts */
N_("With ascending ids, it takes at most 3n − 1 messages")
/* Translators: hint of [check 5] in the assignment chang-roberts */
N_("Here every id but the highest should be dropped by the first node that gets it.")
/* Translators: title of [elector] in the assignment raft-log */
N_("Raft log replication")
/* Translators: description of [elector] in the assignment raft-log */
N_("Replicate, repair and commit a log, and never lose a committed entry.")
/* Translators: task of [assignment] in the assignment raft-log */
N_("Add log replication to the starter's Raft election, so that no committed entry is ever lost.\n\n"
   "Between 3 and 5 nodes have arbitrary distinct ids. Messages take 40 to 70 ms, and may overtake each "
   "other. At any time a node may crash or recover, and the network may be partitioned in two or heal.\n\n"
   "Each node keeps its term in `self.disk.term`, the id that it has voted for in that term (or `None`) "
   "in `self.disk.voted_for`, its log in `self.disk.log`, and the number of entries that it knows to be "
   "committed in `self.commit_index`. An entry is its term, or has a `term`. When a write reaches the "
   "leader, `client_write` appends an entry at once, and returns nothing. A message of an older term "
   "never makes a node follow the sender, vote for it, or give up its leader.\n\nWithin 20 s of boot or "
   "the last fault, if a majority of the nodes is live and connected, its members agree on one `leader`,"
   " which they keep, and all of them commit a new write. From then on, they all commit each write "
   "within 4 s. Writes reach the leader at least every 10 s, and no two logs differ by more than 100 "
   "entries.\n\nThe following must hold even if messages are delayed, lost or duplicated, and timers fire "
   "at any time. No term has two leaders. Logs that have an entry of the same index and term are "
   "identical up to it, which also needs one leader per term. A node commits only entries that a "
   "majority stores. Each leader has all entries that were committed in earlier terms.")
/* Translators: hint-no-append of [defaults] in the assignment raft-log */
N_("client_write must append an entry to self.disk.log, and the entry must have a term.")
/* Translators: hint-no-commit of [defaults] in the assignment raft-log */
N_("A leader commits an entry of its own term when a majority, itself included, stores it. commit_index "
   "counts entries, so the first one is 1.")
/* Translators: hint-follower-commit of [defaults] in the assignment raft-log */
N_("Followers learn the commit index from the leader's messages, also from those without entries.")
/* Translators: hint-missing-entry of [defaults] in the assignment raft-log */
N_("After a rejection, the leader must try an earlier index. A follower must replace entries that "
   "conflict with the leader's.")
/* Translators: hint-no-timer of [defaults] in the assignment raft-log */
N_("No node of the majority has a timer, so none will start an election. A node that does not lead "
   "always needs its election timer: as a follower, as a candidate, and after it steps down.")
/* Translators: hint-no-leader of [defaults] in the assignment raft-log */
N_("A majority must elect without the others. A voter accepts any log that is at least as up to date as "
   "its own, and resets its timer only if it grants its vote.")
/* Translators: hint-leader-change of [defaults] in the assignment raft-log */
N_("Followers must hear from the leader well before their shortest timeout, also when there are no new "
   "entries.")
/* Translators: hint-term-leader of [defaults] in the assignment raft-log */
N_("A node votes once per term, and remembers that after a crash. A candidate counts each voter once, "
   "and only in the current term.")
/* Translators: hint-log-matching of [defaults] in the assignment raft-log */
N_("A follower accepts entries only if it has the entry before them, with the same term. Entries keep "
   "their terms and their indices.")
/* Translators: hint-commit-majority of [defaults] in the assignment raft-log */
N_("Trust a reply only for the term and the entries that it answers. A follower commits only what it "
   "knows to match the leader's log, and deletes entries only after a conflict.")
/* Translators: hint-leader-completeness of [defaults] in the assignment raft-log */
N_("Find the step that loses the entry. A voter compares the last terms first, and then the lengths. A "
   "leader counts replicas only for entries of its own term (Figure 8). Stored entries must survive a "
   "crash and a late message.")
/* Translators: hint-writes of [defaults] in the assignment raft-log */
N_("A write counts as accepted when client_write returns True, or when the leader commits its entry. It "
   "must never be lost after that.")
/* Translators: hint-rule-persist-term of [defaults] in the assignment raft-log */
N_("A node must remember its term after a crash. Keep it in self.disk, and do not reset it when the node"
   " starts.")
/* Translators: hint-rule-persist-vote of [defaults] in the assignment raft-log */
N_("A node must remember its vote after a crash. Keep it in self.disk, and do not reset it when the node"
   " starts.")
/* Translators: hint-rule-term-order of [defaults] in the assignment raft-log */
N_("Take the term of a message only if it is higher than your own.")
/* Translators: hint-rule-higher-term of [defaults] in the assignment raft-log */
N_("Compare the term of every message with your own first. If it is higher, adopt it, forget your vote, "
   "and stop leading.")
/* Translators: hint-rule-stale-request of [defaults] in the assignment raft-log */
N_("An old leader or candidate may not know that its term is over. Ignore or reject a request whose term"
   " is lower than your own.")
/* Translators: hint-rule-vote-once of [defaults] in the assignment raft-log */
N_("Record each vote, also the one for yourself, and forget it only when a new term begins.")
/* Translators: hint-rule-stale-vote of [defaults] in the assignment raft-log */
N_("Votes can arrive late. Count only those of the current term, and begin each election with none but "
   "your own.")
/* Translators: hint-rule-duplicate-vote of [defaults] in the assignment raft-log */
N_("A vote can arrive twice. Count voters, not votes.")
/* Translators: hint-rule-vote-majority of [defaults] in the assignment raft-log */
N_("A majority is more than half of all nodes, whether they are live or not. Count only the votes that "
   "were granted.")
/* Translators: hint-rule-follow-leader of [defaults] in the assignment raft-log */
N_("A candidate or follower that hears from the leader of its term must follow it.")
/* Translators: hint-rule-election-timer of [defaults] in the assignment raft-log */
N_("Each message from the leader must restart the election timer.")
/* Translators: hint-rule-persist-log of [defaults] in the assignment raft-log */
N_("Stored entries must survive a crash. Keep the log in self.disk, and do not reset it when the node "
   "starts.")
/* Translators: hint-rule-up-to-date of [defaults] in the assignment raft-log */
N_("A voter compares the terms of the last entries first, and the lengths only if those are equal.")
/* Translators: hint-rule-leader-append of [defaults] in the assignment raft-log */
N_("A leader never deletes or changes its entries, and gives a new one its current term.")
/* Translators: hint-rule-consistency-check of [defaults] in the assignment raft-log */
N_("Before you store entries, check that you have the entry before them, with the same term. Replace an "
   "entry whose term differs from the leader's.")
/* Translators: hint-rule-copy-entries of [defaults] in the assignment raft-log */
N_("A message may arrive twice, or repeat entries. Store each entry at the index that it has in the "
   "leader's log, with its own term.")
/* Translators: hint-rule-delete-conflicts of [defaults] in the assignment raft-log */
N_("A late message may carry fewer entries than you already have. Delete entries only from the first one"
   " whose term differs.")
/* Translators: hint-rule-commit-limit of [defaults] in the assignment raft-log */
N_("Your log may go on with entries that the leader does not have. Check the previous entry's term also "
   "in a message without entries. Commit up to the leader's commit index or the message's last entry, "
   "whichever is lower.")
/* Translators: hint-rule-stale-reply of [defaults] in the assignment raft-log */
N_("A reply can arrive terms later, when the follower's log has changed. Trust it only if it answers a "
   "request of your current term.")
/* Translators: hint-rule-stale-match of [defaults] in the assignment raft-log */
N_("Logs can change while another node leads. Forget what the followers had confirmed whenever you "
   "become the leader.")
/* Translators: hint-rule-rejected-entries of [defaults] in the assignment raft-log */
N_("A rejection says that the logs differ. It must not raise what you believe the follower to store.")
/* Translators: hint-rule-replica-majority of [defaults] in the assignment raft-log */
N_("Count a follower only for the entries that its reply confirms, and commit only what more than half "
   "of all nodes store.")
/* Translators: hint-rule-old-term-commit of [defaults] in the assignment raft-log */
N_("An entry of an earlier term can be overwritten even if a majority stores it (Figure 8). Commit it "
   "only together with one of your own term.")
/* Translators: hint-rule-early-response of [defaults] in the assignment raft-log */
N_("A write counts as accepted when client_write returns True. Return nothing, and let the commit accept"
   " it.")
/* Translators: name of [check 1] in the assignment raft-log */
N_("All nodes commit each write")
/* Translators: hint-missing-entry of [check 1] in the assignment raft-log */
N_("The leader sends each follower the entries that it lacks, with the index and the term of the entry "
   "before them.")
/* Translators: name of [check 2] in the assignment raft-log */
N_("A majority commits writes after a fault")
/* Translators: name of [check 3] in the assignment raft-log */
N_("Logs are repaired after any sequence of faults")
/* Translators: name of [check 4] in the assignment raft-log */
N_("Committed entries survive crashes and partitions")
/* Translators: name of [check 5] in the assignment raft-log */
N_("In any order of events, logs match and commits have a majority")
/* Translators: name of [check 6] in the assignment raft-log */
N_("In any order of events, each leader has all committed entries")
/* Translators: title of [elector] in the assignment raft */
N_("Raft election")
/* Translators: description of [elector] in the assignment raft */
N_("Elect one leader per term by majority vote, despite crashes and partitions.")
/* Translators: task of [assignment] in the assignment raft */
N_("Write Raft's leader election, in which a majority elects at most one leader per term.\n\nBetween 3 and"
   " 5 nodes have arbitrary distinct ids. Messages take 40 to 70 ms, may overtake each other, and are "
   "lost only if the receiver is down or on the other side of a partition. At any time a node may crash "
   "or recover, and the network may be partitioned in two or heal.\n\nEach node keeps its current term, an"
   " integer that starts at 0 and grows by 1 with each election, in `self.disk.term`. It keeps the id "
   "that it has voted for in that term, or `None`, in `self.disk.voted_for`. A node's term never "
   "decreases, not even in a crash, and a message of an older term never makes it follow the sender, "
   "vote for it, or give up its leader. No term ever has two leaders; this must hold even if messages "
   "are delayed, lost or duplicated, and timers fire at any time.\n\nFrom 15 s after boot or the last "
   "fault, if a majority of the nodes is live and connected, its members all have the same member as "
   "their `leader`, and keep it until the next fault. Election timeouts of 0.4 to 0.8 s are fast enough."
   "\n\nA node that has been unable to reach a majority for 1 s does not take the lead. There is no log to"
   " replicate.")
/* Translators: hint-two-leaders of [defaults] in the assignment raft */
N_("A leader that sees a higher term must step down.")
/* Translators: hint-dead-leader of [defaults] in the assignment raft */
N_("Followers must follow the leader of the highest term that they hear from.")
/* Translators: hint-uninformed of [defaults] in the assignment raft */
N_("A candidate or follower that hears from the leader of its term, or of a higher one, must follow it.")
/* Translators: hint-leader-change of [defaults] in the assignment raft */
N_("Heartbeats must come well before the shortest timeout, and each must restart that timer.")
/* Translators: hint-no-leader-with-crash of [defaults] in the assignment raft */
N_("A majority is more than half of all nodes, so the live ones must elect without the others. They must"
   " time out, vote again in each new term, and retry until one wins.")
/* Translators: hint-no-leader-with-partition of [defaults] in the assignment raft */
N_("A majority is more than half of all nodes, so one side must elect without the other. Its nodes must "
   "time out, vote again in each new term, and retry until one wins.")
/* Translators: hint-no-leader of [defaults] in the assignment raft */
N_("A candidate leads as soon as more than half of all nodes, itself included, have voted for it. Random"
   " timeouts end split votes.")
/* Translators: hint-term-decrease of [defaults] in the assignment raft */
N_("The term belongs in self.disk, and changes only to a higher one.")
/* Translators: hint-term-leader-with-recovery of [defaults] in the assignment raft */
N_("A node must remember its term and its vote after a crash.")
/* Translators: hint-term-leader of [defaults] in the assignment raft */
N_("A node votes once per term. A candidate needs more than half of all nodes, and counts only votes of "
   "its current term.")
/* Translators: name of [check 1] in the assignment raft */
N_("The nodes agree on a leader after boot, and keep it")
/* Translators: name of [check 2] in the assignment raft */
N_("A majority agrees on a leader after a fault")
/* Translators: name of [check 3] in the assignment raft */
N_("A majority agrees on a leader after faults during an election")
/* Translators: name of [check 4] in the assignment raft */
N_("Terms never decrease, and each has at most one leader")
/* Translators: name of [check 5] in the assignment raft */
N_("A minority elects no leader")
/* Translators: hint of [check 5] in the assignment raft */
N_("A majority is more than half of all nodes, whether they are live or not.")
/* Translators: name of [check 6] in the assignment raft */
N_("No order of events gives a term two leaders")
/* Translators: name of [check 7] in the assignment raft */
N_("A duplicated vote counts only once")
/* Translators: title of [elector] in the assignment ring */
N_("Ring election")
/* Translators: description of [elector] in the assignment ring */
N_("Elect the highest live node when nodes may talk only to their neighbors on a ring.")
/* Translators: task of [assignment] in the assignment ring */
N_("Write a ring election in which the highest live node becomes the leader, also after crashes.\n\n"
   "Between 2 and 7 nodes have arbitrary distinct ids, and form a ring in the order of `self.ring`. "
   "Messages take 40 to 70 ms, may overtake each other, and are lost only if the receiver is down.\n\nA "
   "node sends every message, including HEARTBEAT, to a neighbor on the ring, in either direction. It "
   "may skip nodes that are down, or were down within the last 10 s. A solution that does not keep to "
   "the ring earns no points.\n\nAny node may crash or recover at any time, also during an election. From "
   "10 s after boot or the last crash or recovery, every live node's `leader` is the highest live id.\n\n"
   "After a single crash or recovery that follows 10 s without one, the nodes send at most 6 n² messages"
   " other than HEARTBEAT.")
/* Translators: hint-dead-leader of [defaults] in the assignment ring */
N_("Only a timeout reveals a crash. Some node needs a timer that starts an election. If one fires and "
   "sends nothing, look for the condition that stops it.")
/* Translators: hint-two-leaders of [defaults] in the assignment ring */
N_("A leader must give way when a higher node is elected.")
/* Translators: hint-wrong-leader of [defaults] in the assignment ring */
N_("Compare ids as numbers, and let a higher node that recovers take over. Ids can be 0, large, and in "
   "any order on the ring.")
/* Translators: hint-uninformed of [defaults] in the assignment ring */
N_("The result must reach every live node.")
/* Translators: hint-no-leader of [check 1] in the assignment ring */
N_("A node whose own id comes back must set self.leader to it.")
/* Translators: hint-no-leader-with-crash of [check 2] in the assignment ring */
N_("A message to a crashed node is lost. Have it acknowledged, and try the next node if it is not.")
/* Translators: hint-no-leader-with-two-crashes of [check 3] in the assignment ring */
N_("A node can crash while it holds the token, or while its id is still on its way around the ring.")
/* Translators: hint of [check 5] in the assignment ring */
N_("Every token must stop somewhere, even if its owner is down. Periodic messages must be named "
   "HEARTBEAT.")
/* Translators: name of [check 6] in the assignment ring */
N_("Nodes talk only to their neighbors")
/* Translators: hint-with-recovery of [check 6] in the assignment ring */
N_("Go back to a neighbor that has recovered.")
/* Translators: hint of [check 6] in the assignment ring */
N_("Send to self.next or self.previous, and skip only nodes that do not answer.")
/* Translators: summary of [preset] in the preset etcd */
N_("etcd 3.5 and later; for 3.4, set pre-vote=false")
/* Translators: hint of [preset] in the preset etcd */
N_("For learners, add an option like --members=\"3 voters, 1 learner\".")
/* Translators: limits of [preset] in the preset etcd */
N_("The model has no disk. A slow fsync acts like a pause, and also lengthens an election.")
/* Translators: singular of [role voter] in the preset etcd */
N_("voter")
/* Translators: plural of [role voter] in the preset etcd */
N_("voters")
/* Translators: singular of [role learner] in the preset etcd */
N_("learner")
/* Translators: plural of [role learner] in the preset etcd */
N_("learners")
/* Translators: summary of [setting election-timeout] in the preset etcd */
N_("how long a follower waits for its leader: at random, from one heartbeat less to almost twice as long")
/* Translators: summary of [setting heartbeat-interval] in the preset etcd */
N_("the time between two heartbeats")
/* Translators: summary of [setting pre-vote] in the preset etcd */
N_("a node checks whether it could win before it starts a new term")
/* Translators: summary of [setting consistency] in the preset etcd */
N_("whether a read waits for a majority, or the member answers it from its own state")
/* Translators: because of [refusal 1] in the preset etcd */
N_("election-timeout must be at least 5 times heartbeat-interval")
/* Translators: because of [refusal 2] in the preset etcd */
N_("election-timeout must be at most 50000")
/* Translators: because of [uncertain transfer] in the preset etcd */
N_("The time is unknown, because at the shutdown a follower is paused or cut off, or its host was lost "
   "within the last 5 s. etcd transfers leadership to the follower that has been connected longest, "
   "which is not modeled. If that follower is the silent one, the transfer fails.")
/* Translators: title of [preset] in the preset kafka-partition */
N_("Kafka partition")
/* Translators: summary of [preset] in the preset kafka-partition */
N_("the brokers of one Kafka 4 partition, and their controller")
/* Translators: hint of [preset] in the preset kafka-partition */
N_("For a whole cluster, add an option like --members=\"6 brokers, 3 controllers\".")
/* Translators: scope of [preset] in the preset kafka-partition */
N_("This is about the producers of one partition. Consumers also need the offsets topic.")
/* Translators: limits of [preset] in the preset kafka-partition */
N_("These figures show when writes succeed, but not which ones acks=1 or an unclean election can lose.")
/* Translators: singular of [role replica] in the preset kafka-partition */
N_("replica")
/* Translators: plural of [role replica] in the preset kafka-partition */
N_("replicas")
/* Translators: singular of [role broker] in the preset kafka-partition */
N_("broker")
/* Translators: plural of [role broker] in the preset kafka-partition */
N_("brokers")
/* Translators: singular of [role controller] in the preset kafka-partition */
N_("controller")
/* Translators: plural of [role controller] in the preset kafka-partition */
N_("controllers")
/* Translators: singular of [role combined] in the preset kafka-partition */
N_("combined node")
/* Translators: plural of [role combined] in the preset kafka-partition */
N_("combined nodes")
/* Translators: summary of [setting broker.session.timeout.ms] in the preset kafka-partition */
N_("how long the controller waits for a heartbeat before it fences the broker")
/* Translators: summary of [setting broker.heartbeat.interval.ms] in the preset kafka-partition */
N_("how often a broker sends a heartbeat to the controller")
/* Translators: summary of [setting replica.lag.time.max.ms] in the preset kafka-partition */
N_("how long a follower may lag before it leaves the ISR")
/* Translators: summary of [setting replica.fetch.wait.max.ms] in the preset kafka-partition */
N_("the time between two fetches")
/* Translators: summary of [setting leader.imbalance.check.interval.seconds] in the preset kafka-partition */
N_("how often the controller tries to make the first replica the leader")
/* Translators: summary of [setting min.insync.replicas] in the preset kafka-partition */
N_("how many replicas must be in sync for a write to commit")
/* Translators: summary of [setting acks] in the preset kafka-partition */
N_("how many replicas must have a write before it is acknowledged")
/* Translators: summary of [setting unclean.leader.election.enable] in the preset kafka-partition */
N_("the controller appoints a broker that is out of sync if no other is available")
/* Translators: because of [refusal 1] in the preset kafka-partition */
N_("replica.fetch.wait.max.ms must not exceed replica.lag.time.max.ms")
/* Translators: because of [limit 1] in the preset kafka-partition */
N_("With acks=all, writes wait for any lost replica until its session expires or it has lagged for too "
   "long. Kafka checks sessions only periodically, which adds up to an eighth of "
   "broker.session.timeout.ms.")
/* Translators: because of [limit 2] in the preset kafka-partition */
N_("Processing takes no time in the model, so a real transfer of leadership takes longer.")
/* Translators: title of [preset] in the preset kafka */
N_("Kafka controllers")
/* Translators: summary of [preset] in the preset kafka */
N_("the KRaft controller quorum of Kafka 4")
/* Translators: hint of [preset] in the preset kafka */
N_("This is about the controllers alone. For a whole cluster, add an option like --members=\"6 brokers, "
   "3 controllers\".")
/* Translators: limits of [preset] in the preset kafka */
N_("The default latency includes the time to handle a message, and is fitted to one real cluster.")
/* Translators: limits of [preset] in the preset kafka */
N_("This is the active controller. For the leader of a partition, use the preset kafka-partition.")
/* Translators: summary of [setting controller.quorum.fetch.timeout.ms] in the preset kafka */
N_("how long a follower waits for its leader")
/* Translators: summary of [setting controller.quorum.election.timeout.ms] in the preset kafka */
N_("how long a candidate waits for votes")
/* Translators: because of [limit 1] in the preset kafka */
N_("This time begins when the leader resigns. A real controller needs time before that, especially on a "
   "busy host.")
/* Translators: title of [preset] in the preset kubernetes */
N_("Kubernetes")
/* Translators: summary of [preset] in the preset kubernetes */
N_("controllers that share a Kubernetes Lease through client-go")
/* Translators: without-servers of [preset] in the preset kubernetes */
N_("This is about pods that share a lease, not about a control plane.")
/* Translators: hint of [preset] in the preset kubernetes */
N_("For a control plane, run: elector-cli forecast kubernetes --members=\"3 stacked\"")
/* Translators: scope of [preset] in the preset kubernetes */
N_("A candidate is assumed to use any API server that it reaches.")
/* Translators: limits of [preset] in the preset kubernetes */
N_("The renew deadline runs only during a renewal. A real leader whose pause begins during one may give "
   "up after that deadline.")
/* Translators: singular of [role candidate] in the preset kubernetes */
N_("candidate")
/* Translators: plural of [role candidate] in the preset kubernetes */
N_("candidates")
/* Translators: singular of [role etcd] in the preset kubernetes */
N_("etcd member")
/* Translators: plural of [role etcd] in the preset kubernetes */
N_("etcd members")
/* Translators: singular of [role stacked] in the preset kubernetes */
N_("stacked node")
/* Translators: plural of [role stacked] in the preset kubernetes */
N_("stacked nodes")
/* Translators: summary of [setting leader-elect-lease-duration] in the preset kubernetes */
N_("how long the lease must stay unchanged before another node may take it")
/* Translators: summary of [setting leader-elect-renew-deadline] in the preset kubernetes */
N_("how long the leader tries to renew the lease before it steps down")
/* Translators: summary of [setting leader-elect-retry-period] in the preset kubernetes */
N_("the time between two renewals; the other nodes poll after 1 to 2.2 times that")
/* Translators: summary of [setting ReleaseOnCancel] in the preset kubernetes */
N_("a leader releases the lease when it stops; after a missed renew deadline, it leads while it tries to")
/* Translators: because of [refusal 1] in the preset kubernetes */
N_("the lease duration must exceed the renew deadline")
/* Translators: because of [refusal 2] in the preset kubernetes */
N_("the renew deadline must exceed 1.2 times the retry period")
/* Translators: because of [limit 1] in the preset kubernetes */
N_("If requests to the API server vanish instead of failing, a real holder survives only shorter "
   "outages. Until a holder gives up, it counts as working here, although a controller could do little.")
/* Translators: because of [limit 2] in the preset kubernetes */
N_("ReleaseOnCancel shortens a stop: without it, the others wait for the lease to expire.")
/* Translators: summary of [preset] in the preset mongodb */
N_("a MongoDB replica set with equal priorities, under writes")
/* Translators: hint of [preset] in the preset mongodb */
N_("For arbiters, and for hidden or delayed members, add an option like --members=\"2 data, 1 arbiter\".")
/* Translators: counted of [preset] in the preset mongodb */
N_("With an arbiter, an election can take longer than with data members alone.")
/* Translators: limits of [preset] in the preset mongodb */
N_("A simulated client writes every 100 ms, so a longer heartbeatIntervalMillis changes nothing. Without"
   " writes, a real MongoDB survives more pauses than the model does.")
/* Translators: singular of [role data] in the preset mongodb */
N_("data member")
/* Translators: plural of [role data] in the preset mongodb */
N_("data members")
/* Translators: singular of [role hidden] in the preset mongodb */
N_("hidden member")
/* Translators: plural of [role hidden] in the preset mongodb */
N_("hidden members")
/* Translators: assumes of [role hidden] in the preset mongodb */
N_("This holds if the hidden member votes and is not delayed.")
/* Translators: assumes-plural of [role hidden] in the preset mongodb */
N_("This holds if the hidden members vote and are not delayed.")
/* Translators: singular of [role delayed] in the preset mongodb */
N_("delayed member")
/* Translators: plural of [role delayed] in the preset mongodb */
N_("delayed members")
/* Translators: assumes of [role delayed] in the preset mongodb */
N_("This holds if the delayed member votes, and acknowledges no write in time.")
/* Translators: assumes-plural of [role delayed] in the preset mongodb */
N_("This holds if the delayed members vote, and acknowledge no write in time.")
/* Translators: singular of [role arbiter] in the preset mongodb */
N_("arbiter")
/* Translators: plural of [role arbiter] in the preset mongodb */
N_("arbiters")
/* Translators: if-several of [role arbiter] in the preset mongodb */
N_("Since MongoDB 5.3, a second arbiter is off by default: it needs allowMultipleArbiters.")
/* Translators: singular of [role non-voter] in the preset mongodb */
N_("non-voter")
/* Translators: plural of [role non-voter] in the preset mongodb */
N_("non-voters")
/* Translators: summary of [setting electionTimeoutMillis] in the preset mongodb */
N_("how long a secondary waits for its primary")
/* Translators: summary of [setting readConcern] in the preset mongodb */
N_("whether the primary answers a read at once from its own data, or first has its role confirmed")
/* Translators: because of [limit 1] in the preset mongodb */
N_("An outage ends here with the election. After a silent loss of the primary, majority writes resume "
   "later: the winner waits for heartbeatTimeoutSecs, and the other secondaries wait for their oplog "
   "fetch.")
/* Translators: title of [preset] in the preset zookeeper */
N_("ZooKeeper")
/* Translators: summary of [preset] in the preset zookeeper */
N_("a ZooKeeper ensemble, with the defaults of its sample configuration")
/* Translators: hint of [preset] in the preset zookeeper */
N_("For observers, add an option like --members=\"3 participants, 2 observers\".")
/* Translators: limits of [preset] in the preset zookeeper */
N_("Processing takes no time in the model. On a busy host, an election can take a few tenths of a second"
   " longer.")
/* Translators: limits of [preset] in the preset zookeeper */
N_("Followers catch up at once in the model. A large snapshot can outlast initLimit, and then the "
   "election starts again.")
/* Translators: singular of [role participant] in the preset zookeeper */
N_("participant")
/* Translators: plural of [role participant] in the preset zookeeper */
N_("participants")
/* Translators: singular of [role observer] in the preset zookeeper */
N_("observer")
/* Translators: plural of [role observer] in the preset zookeeper */
N_("observers")
/* Translators: summary of [setting tickTime] in the preset zookeeper */
N_("the length of a tick; the leader pings twice in each")
/* Translators: summary of [setting syncLimit] in the preset zookeeper */
N_("how many ticks a follower waits for its leader")
/* Translators: because of [limit 1] in the preset zookeeper */
N_("Processing takes no time in the model, so real servers take longer. On an overloaded host, a "
   "follower can give up connecting, and the winner then waits for initLimit.")
/* Translators: name of a condition of Find Bugs */
N_("Without faults")
/* Translators: passed of a condition of Find Bugs */
N_("Nothing found without faults.")
/* Translators: finding of a condition of Find Bugs */
N_("Without faults, %s.")
/* Translators: name of a condition of Find Bugs */
N_("The leader crashes")
/* Translators: passed of a condition of Find Bugs */
N_("Nothing found after one crash of the leader.")
/* Translators: finding of a condition of Find Bugs */
N_("After a crash of the leader, %s.")
/* Translators: name of a condition of Find Bugs */
N_("Nodes crash and restart")
/* Translators: passed of a condition of Find Bugs */
N_("Nothing found under crashes.")
/* Translators: finding of a condition of Find Bugs */
N_("When nodes crash, %s.")
/* Translators: name of a condition of Find Bugs */
N_("A lasting partition")
/* Translators: passed of a condition of Find Bugs */
N_("Nothing found under crashes or in a lasting partition.")
/* Translators: finding of a condition of Find Bugs */
N_("In a partition, %s.")
/* Translators: name of a condition of Find Bugs */
N_("Partitions, pauses, and lost, late or duplicated messages")
/* Translators: passed of a condition of Find Bugs */
N_("Nothing found under crashes, partitions or other faults.")
/* Translators: finding of a condition of Find Bugs */
N_("Under network faults or pauses, %s.")
/* Translators: class of the listing bully_algorithm */
N_("Every node runs this same program. The nodes differ only in their ids, and the highest live id "
   "should lead.")
/* Translators: flags of the listing bully_algorithm */
N_("A node is electing until it learns the result, a candidate until a higher node answers, and settled "
   "for a short time after a VICTORY. A crash resets all three.")
/* Translators: def-start-election of the listing bully_algorithm */
N_("Runs when the leader falls silent, when this node recovers, and when a lower node asks or claims to "
   "lead.")
/* Translators: if-electing of the listing bully_algorithm */
N_("A node that already waits for an OK or a VICTORY needs no second election.")
/* Translators: already-running of the listing bully_algorithm */
N_("Returns without starting a second election. Without this line every ELECTION would start another "
   "one, and n nodes would send 2ⁿ⁻¹ − 1 ELECTION messages instead of n(n−1)/2.")
/* Translators: if-leader of the listing bully_algorithm */
N_("A leader has nothing to win, so it is treated separately.")
/* Translators: announce-again of the listing bully_algorithm */
N_("A leader that is challenged simply repeats its announcement. Becoming a candidate would leave the "
   "system without a leader for no reason.")
/* Translators: if-highest of the listing bully_algorithm */
N_("Only a higher node can beat this one. A node knows every id, but not which nodes are alive.")
/* Translators: highest of the listing bully_algorithm */
N_("Makes this node the leader at once, because no higher node exists to ask. If the highest node is "
   "down, another node can win only through the answer timeout below.")
/* Translators: highest-counts of the listing bully_algorithm */
N_("Starts to count the reachable nodes, because no higher node exists to ask. This node may be cut off "
   "from the others, so it needs a majority before it leads.")
/* Translators: else-ask of the listing bully_algorithm */
N_("Every other node must first find out whether a higher node is alive.")
/* Translators: forget-leader of the listing bully_algorithm */
N_("The node stops trusting its old leader, if it had one.")
/* Translators: become-candidate of the listing bully_algorithm */
N_("The node becomes a candidate. It will lead unless a higher node answers.")
/* Translators: for-higher of the listing bully_algorithm */
N_("Loops over the higher nodes, alive or not.")
/* Translators: if-higher of the listing bully_algorithm */
N_("Lists the peers with a higher id. Lower nodes cannot win against this one, so there is no need to "
   "ask them.")
/* Translators: ask-higher of the listing bully_algorithm */
N_("ELECTION goes to every node with a higher id. A node cannot see which of them are alive; it can only"
   " ask and wait.")
/* Translators: wait-for-ok of the listing bully_algorithm */
N_("The candidate waits one round trip for an OK. Without this timeout, no node could ever replace a "
   "crashed leader.")
/* Translators: lead-at-once of the listing bully_algorithm */
N_("This is a deliberate bug: the node takes the lead before any OK can arrive. If a higher node is "
   "alive, both lead until the higher one announces itself.")
/* Translators: def-on-election of the listing bully_algorithm */
N_("Handles ELECTION: another node wants to know whether this one is alive.")
/* Translators: if-count of the listing bully_algorithm */
N_("Is the sender higher than this node? An ELECTION from a higher node means that it is counting the "
   "nodes that it can reach.")
/* Translators: call-be-counted of the listing bully_algorithm */
N_("This node decides whether to support the higher one.")
/* Translators: return-counted of the listing bully_algorithm */
N_("Returns without starting an election. There is no point in competing with a higher node.")
/* Translators: answer-ok of the listing bully_algorithm */
N_("OK tells the lower node: I am alive, so leave the election to me.")
/* Translators: if-settled of the listing bully_algorithm */
N_("An ELECTION that arrives just after a VICTORY probably belongs to the election that has ended.")
/* Translators: late-election of the listing bully_algorithm */
N_("Returns without starting an election. This ELECTION was probably sent before its sender heard the "
   "result, so an OK is enough. Without this line, late messages would start one election after another.")
/* Translators: take-over of the listing bully_algorithm */
N_("Takes over the election by starting this node’s own. The OK makes the lower node stand down, so this"
   " node must see the election through and ask the nodes above it in turn.")
/* Translators: def-on-ok of the listing bully_algorithm */
N_("Handles OK: the sender is alive.")
/* Translators: if-counted of the listing bully_algorithm */
N_("Is the sender lower than this node? An OK from a lower node answers this node’s count.")
/* Translators: count-ok of the listing bully_algorithm */
N_("Counts the sender, which is within reach and supports this node.")
/* Translators: return-count-ok of the listing bully_algorithm */
N_("Returns without standing down. Only an OK from a higher node ends the candidacy.")
/* Translators: if-not-candidate of the listing bully_algorithm */
N_("Only a candidate waits for an OK. Several higher nodes may answer, and the first OK is enough.")
/* Translators: late-ok of the listing bully_algorithm */
N_("Ignores the OK. Only an OK that reaches a candidate matters. Later ones change nothing.")
/* Translators: stand-down of the listing bully_algorithm */
N_("A higher node is alive, so this node cannot win. It stands down and waits for the winner to announce"
   " itself.")
/* Translators: cancel-no-ok of the listing bully_algorithm */
N_("Stops the answer timer. An OK has arrived, so the timeout must not make this node the leader.")
/* Translators: cancel-count of the listing bully_algorithm */
N_("Stops the count of reachable nodes, if one is running. An OK that arrives during the count is late, "
   "but still ends the candidacy.")
/* Translators: wait-for-victory of the listing bully_algorithm */
N_("Starts the timer for a VICTORY. The node that answered may crash before anyone wins. Without this "
   "timeout, this node would then wait forever.")
/* Translators: def-no-ok of the listing bully_algorithm */
N_("Runs when the answer timeout expires without an OK.")
/* Translators: no-answer of the listing bully_algorithm */
N_("No node objects, so this one leads. That is how a crashed leader is replaced. It relies on every "
   "answer arriving within the timeout: if one is merely late, two nodes lead.")
/* Translators: no-answer-counts of the listing bully_algorithm */
N_("Starts to count the reachable nodes, because no higher node has answered. The higher nodes have "
   "crashed, or they are beyond a partition. This node may lead only if it can reach a majority.")
/* Translators: def-become-leader of the listing bully_algorithm */
N_("Runs when this node has won the election.")
/* Translators: become-leader of the listing bully_algorithm */
N_("Records this node as the leader, which ends its election. From now on this node does whatever the "
   "system needs a leader for.")
/* Translators: call-announce of the listing bully_algorithm */
N_("Sends VICTORY to the lower nodes, which do not know the result yet.")
/* Translators: first-heartbeat of the listing bully_algorithm */
N_("Schedules the first heartbeat. A leader must keep proving that it is alive.")
/* Translators: def-on-victory of the listing bully_algorithm */
N_("Handles VICTORY, which many textbooks call COORDINATOR: the sender claims to lead.")
/* Translators: if-lower-claim of the listing bully_algorithm */
N_("The highest live node should lead. A lower node can only have won because it did not hear from this "
   "one.")
/* Translators: lower-claim of the listing bully_algorithm */
N_("A lower node must not lead while this one is alive, so this node forces a new election. That is "
   "where the algorithm gets its name.")
/* Translators: else-victory of the listing bully_algorithm */
N_("The sender outranks this node.")
/* Translators: believe-victory of the listing bully_algorithm */
N_("The node accepts the claim. Elections are not numbered, so it cannot tell an old announcement from a"
   " new one. Raft’s terms solve that problem.")
/* Translators: believe-any of the listing bully_algorithm */
N_("This is a deliberate bug: the node accepts the claim without comparing ids, even if it is the leader"
   " itself.")
/* Translators: def-no-victory of the listing bully_algorithm */
N_("Runs when a higher node has answered, but no winner has announced itself in time.")
/* Translators: no-victory of the listing bully_algorithm */
N_("The node that answered may have crashed, or its VICTORY may have been lost. This node abandons the "
   "election.")
/* Translators: start-again of the listing bully_algorithm */
N_("The election starts again from the beginning.")
/* Translators: def-announce of the listing bully_algorithm */
N_("Tells the lower nodes that this node leads.")
/* Translators: announce of the listing bully_algorithm */
N_("The leader sends VICTORY to every lower node, which ends the election for them.")
/* Translators: if-lower of the listing bully_algorithm */
N_("Only the lower nodes need the result. As far as this node knows, all higher nodes are down. If one "
   "is alive after all, the heartbeats will reach it.")
/* Translators: send-victory of the listing bully_algorithm */
N_("VICTORY tells a lower node who has won. That takes n − 2 messages when the second highest node takes"
   " over.")
/* Translators: announce-settles of the listing bully_algorithm */
N_("Marks this node as settled for one answer timeout. ELECTION messages that crossed this announcement "
   "must not start another election.")
/* Translators: def-follow of the listing bully_algorithm */
N_("Runs when this node accepts another one as its leader.")
/* Translators: follow of the listing bully_algorithm */
N_("The node follows the sender, and steps down if it was leading. Elections are not numbered, so a "
   "VICTORY that arrives late can displace a newer leader.")
/* Translators: follow-any of the listing bully_algorithm */
N_("The node follows the sender even if the sender is lower. The highest live node may therefore end up "
   "as a follower.")
/* Translators: follow-watches of the listing bully_algorithm */
N_("Starts the leader timer, because the node now expects heartbeats from this leader.")
/* Translators: answer-new-leader of the listing bully_algorithm */
N_("Sends the new leader a heartbeat reply, because the leader counts its followers.")
/* Translators: follow-settles of the listing bully_algorithm */
N_("Marks this node as settled for one answer timeout. ELECTION messages from the election that has just"
   " ended may still be in flight, and must not start another one.")
/* Translators: section-majority of the listing bully_algorithm */
N_("These methods let a node lead only while it can reach more than half of all nodes.")
/* Translators: def-init of the listing bully_algorithm */
N_("Runs before the first event and after each crash.")
/* Translators: first-reached of the listing bully_algorithm */
N_("Creates the set of nodes that this one is known to reach. At first the set contains only this node.")
/* Translators: def-count-nodes of the listing bully_algorithm */
N_("Runs when no higher node objects. The node now finds out how many lower nodes it can reach.")
/* Translators: count-forgets-leader of the listing bully_algorithm */
N_("The node knows no leader while it counts.")
/* Translators: count-candidate of the listing bully_algorithm */
N_("Marks the node as a candidate during the count, so that an OK from a higher node still makes it "
   "stand down.")
/* Translators: count-afresh of the listing bully_algorithm */
N_("Resets the count to this node alone, because earlier answers may be out of date.")
/* Translators: count of the listing bully_algorithm */
N_("Loops over the peers to ask the lower ones whether they are within reach. This node may be the one "
   "that is cut off, so it leads only if it reaches a majority. At most one side of a partition has one.")
/* Translators: if-count-lower of the listing bully_algorithm */
N_("Does this peer have a lower id? Any higher nodes have been asked already.")
/* Translators: send-count of the listing bully_algorithm */
N_("Sends ELECTION to a lower node, which only asks that node to confirm that it is within reach.")
/* Translators: wait-for-count of the listing bully_algorithm */
N_("Starts the timer that ends the count. Every node within reach has one round trip to answer.")
/* Translators: def-be-counted of the listing bully_algorithm */
N_("Runs when a higher node counts the nodes that it can reach.")
/* Translators: counted-leader of the listing bully_algorithm */
N_("This is the current leader, or None.")
/* Translators: if-keep-leader of the listing bully_algorithm */
N_("Does this node follow a leader that is higher than the sender?")
/* Translators: keep-leader of the listing bully_algorithm */
N_("The node stays with its leader. If that leader has crashed, this node will soon notice the silence "
   "too.")
/* Translators: be-counted of the listing bully_algorithm */
N_("OK tells the higher node that it can reach this one. A node stops leading when it says so, and the "
   "new leader therefore has no rival among the nodes that it has counted.")
/* Translators: counted-forgets-leader of the listing bully_algorithm */
N_("Forgets the old leader, and steps down if this node was leading. The sender is about to replace that"
   " leader.")
/* Translators: counted-waits of the listing bully_algorithm */
N_("The node now waits for a VICTORY.")
/* Translators: counted-timeout of the listing bully_algorithm */
N_("Starts the timer for a VICTORY. If the higher node does not win in time, this node starts an "
   "election.")
/* Translators: def-count of the listing bully_algorithm */
N_("Runs when another node confirms that it is within reach.")
/* Translators: count-node of the listing bully_algorithm */
N_("Records that one more node is within reach. A set prevents counting a node twice.")
/* Translators: def-check-majority of the listing bully_algorithm */
N_("Runs when all nodes within reach have had time to answer.")
/* Translators: if-majority of the listing bully_algorithm */
N_("Has this node reached more than half of all nodes?")
/* Translators: majority of the listing bully_algorithm */
N_("Makes this node the leader, because it has reached a majority. No node beyond a partition can reach "
   "one too. An old leader can still act alongside the new one if messages are slow or it was paused.")
/* Translators: else-no-majority of the listing bully_algorithm */
N_("Too few nodes have answered.")
/* Translators: no-majority of the listing bully_algorithm */
N_("Gives up the candidacy for lack of a majority. The other nodes may have crashed, or they may have a "
   "leader of their own beyond a partition. This side stays without a leader and tries again later.")
/* Translators: def-has-majority of the listing bully_algorithm */
N_("Tells whether this node reaches more than half of all nodes.")
/* Translators: half of the listing bully_algorithm */
N_("Computes half of the number of nodes. All configured nodes count, whether or not they are alive.")
/* Translators: more-than-half of the listing bully_algorithm */
N_("Returns whether this node has reached more than half of all nodes. Exactly half is not enough: with "
   "four nodes it takes three.")
/* Translators: def-step-back of the listing bully_algorithm */
N_("Runs when this node lacks a majority.")
/* Translators: step-back-leader of the listing bully_algorithm */
N_("The node neither leads nor competes.")
/* Translators: step-back-waits of the listing bully_algorithm */
N_("Starts the leader timer. The node tries again when the timer expires, unless it hears from a leader "
   "first.")
/* Translators: section-detector of the listing bully_algorithm */
N_("The election needs something to trigger it. Here the leader sends heartbeats, and the followers time"
   " out when they stop.")
/* Translators: def-heartbeat of the listing bully_algorithm */
N_("Runs at regular intervals for as long as this node leads.")
/* Translators: if-lost-majority of the listing bully_algorithm */
N_("Have too few nodes answered the last heartbeat?")
/* Translators: lost-majority of the listing bully_algorithm */
N_("Steps down, because too few nodes have answered. A leader without a majority cannot know whether it "
   "has been replaced. The price is that a few lost messages can depose a healthy leader.")
/* Translators: return-lost-majority of the listing bully_algorithm */
N_("The node sends no more heartbeats.")
/* Translators: recount of the listing bully_algorithm */
N_("The answers to each heartbeat are counted afresh.")
/* Translators: send-heartbeat of the listing bully_algorithm */
N_("The leader tells all other nodes that it is still alive. If it crashes, its silence is the only "
   "sign.")
/* Translators: next-heartbeat of the listing bully_algorithm */
N_("Each heartbeat schedules the next one.")
/* Translators: def-schedule-heartbeat of the listing bully_algorithm */
N_("Starts the timer for the next heartbeat.")
/* Translators: heartbeat-timer of the listing bully_algorithm */
N_("Starts the timer for the next heartbeat, whose interval must be well below the leader timeout. The "
   "timer is marked as routine: it belongs to the failure detector, and never fires in a textbook "
   "exercise.")
/* Translators: def-on-heartbeat of the listing bully_algorithm */
N_("Handles HEARTBEAT: the sender believes that it leads.")
/* Translators: def-on-heartbeat-or-reply of the listing bully_algorithm */
N_("Handles HEARTBEAT, which comes from a leader, or from a follower as a reply.")
/* Translators: if-reply of the listing bully_algorithm */
N_("Is a follower answering this node’s heartbeat?")
/* Translators: count-reply of the listing bully_algorithm */
N_("Counts the follower, which is still within reach.")
/* Translators: return-reply of the listing bully_algorithm */
N_("Returns here, because a reply is not a claim to lead.")
/* Translators: if-still-electing of the listing bully_algorithm */
N_("During an election, a heartbeat may come from a leader that has crashed since.")
/* Translators: still-electing of the listing bully_algorithm */
N_("Ignores the heartbeat. The heartbeat may predate the election, and its sender may have crashed "
   "since. So only a VICTORY ends an election.")
/* Translators: if-my-leader of the listing bully_algorithm */
N_("Only a heartbeat from this node’s own leader shows that nothing has changed.")
/* Translators: hear-leader of the listing bully_algorithm */
N_("The leader was alive a moment ago, so the timeout starts again.")
/* Translators: answer-heartbeat of the listing bully_algorithm */
N_("Replies to the heartbeat. The leader must keep hearing from a majority, or it steps down.")
/* Translators: if-lower-leader of the listing bully_algorithm */
N_("Two nodes can both believe that they lead. A follower then stays with the higher one.")
/* Translators: lower-leader of the listing bully_algorithm */
N_("Ignores the heartbeat, because this node knows a higher leader. The sender wrongly believes that it "
   "leads. It will step down when a heartbeat of the higher leader reaches it.")
/* Translators: else-heartbeat of the listing bully_algorithm */
N_("The sender is a leader that this node did not know of.")
/* Translators: heartbeat-as-victory of the listing bully_algorithm */
N_("The heartbeat counts as a VICTORY. That makes up for a lost announcement, and reunites the two sides"
   " when a partition heals.")
/* Translators: follow-heartbeat of the listing bully_algorithm */
N_("The node follows the sender without comparing their ids.")
/* Translators: def-watch-leader of the listing bully_algorithm */
N_("Starts or restarts the wait for a heartbeat.")
/* Translators: leader-timer of the listing bully_algorithm */
N_("Starts or restarts the leader timer. The timeout is drawn at random each time, so that the followers"
   " do not all start an election at the same instant.")
/* Translators: def-no-leader of the listing bully_algorithm */
N_("Runs when no heartbeat has arrived for a whole leader timeout.")
/* Translators: leader-silent of the listing bully_algorithm */
N_("The node suspects the leader and starts an election. This is only a guess: a slow leader or a broken"
   " link looks exactly like a crash.")
/* Translators: section-housekeeping of the listing bully_algorithm */
N_("The remaining methods start a node and keep its state and timers consistent.")
/* Translators: def-start of the listing bully_algorithm */
N_("Runs once, when the whole system boots.")
/* Translators: boot-if-highest of the listing bully_algorithm */
N_("Every node knows all configured ids, so it can tell whether it is the highest.")
/* Translators: boot-announce of the listing bully_algorithm */
N_("The highest node is evidently alive, so it takes the lead without asking.")
/* Translators: boot-counts of the listing bully_algorithm */
N_("Starts to count the reachable nodes. No higher node could object, but this one leads only if it can "
   "reach a majority.")
/* Translators: boot-else of the listing bully_algorithm */
N_("All other nodes start as followers.")
/* Translators: boot-wait of the listing bully_algorithm */
N_("The node waits for a leader to announce itself, and starts an election if none does.")
/* Translators: def-recover of the listing bully_algorithm */
N_("Runs when the node restarts after a crash. It remembers nothing.")
/* Translators: recover of the listing bully_algorithm */
N_("A node that recovers may be the highest one alive, so it starts an election. If it wins, it "
   "displaces a healthy leader. A node that keeps crashing thus causes the ping-pong effect.")
/* Translators: recover-waits of the listing bully_algorithm */
N_("The node follows the first leader that it hears from. That avoids the ping-pong effect, but the "
   "highest live node no longer always leads.")
/* Translators: def-set-leader of the listing bully_algorithm */
N_("Records the new leader, or None, and ends whatever the node was doing before.")
/* Translators: set-leader of the listing bully_algorithm */
N_("Records which node this one regards as the leader, or None. The node’s own id means that it leads.")
/* Translators: end-election of the listing bully_algorithm */
N_("Any election that was in progress is over.")
/* Translators: end-wait-for-ok of the listing bully_algorithm */
N_("The node no longer waits for an OK. Canceling a timer that is not running does nothing.")
/* Translators: end-wait-for-victory of the listing bully_algorithm */
N_("The node no longer waits for a VICTORY.")
/* Translators: end-count of the listing bully_algorithm */
N_("The node no longer counts answers.")
/* Translators: end-watch of the listing bully_algorithm */
N_("The node no longer watches its previous leader.")
/* Translators: end-heartbeats of the listing bully_algorithm */
N_("If the node was leading, its heartbeats stop.")
/* Translators: def-settle of the listing bully_algorithm */
N_("Runs when this node sends or accepts a VICTORY.")
/* Translators: settle-flag of the listing bully_algorithm */
N_("Sets the settled flag, which marks the short time after a VICTORY. An ELECTION that arrives now was "
   "probably sent before its sender knew the result, so it needs only an OK.")
/* Translators: settle-timer of the listing bully_algorithm */
N_("Starts the timer that clears the settled flag. After one round trip, no ELECTION from the last "
   "election should still be in flight.")
/* Translators: def-unsettle of the listing bully_algorithm */
N_("Runs one round trip after a VICTORY.")
/* Translators: settled of the listing bully_algorithm */
N_("Clears the settled flag, so that any further ELECTION counts as a new request. Messages from the "
   "last election should have arrived by now.")
/* Translators: based-on of the listing bully_algorithm */
N_("Names the built-in algorithm that this program is based on. An edited copy of this program is "
   "checked against the guarantees of the bully algorithm.")
/* Translators: based-on-option of the listing bully_algorithm */
N_("This names an option that is built into this text, and that may change the guarantees. It does not "
   "switch any code on or off.")
/* Translators: heartbeat-interval of the listing bully_algorithm */
N_("This is the default time between two heartbeats, in seconds. A scenario can override each of these "
   "constants.")
/* Translators: leader-timeout of the listing bully_algorithm */
N_("Sets the default range of the leader timeout, in seconds. A follower draws its timeout at random, "
   "and suspects its leader after that long without a heartbeat.")
/* Translators: answer-timeout of the listing bully_algorithm */
N_("Sets how many seconds a candidate waits for an OK by default. The timeout must cover a round trip, "
   "that is, twice the longest message delay.")
/* Translators: victory-timeout of the listing bully_algorithm */
N_("Sets how many seconds a node waits for a VICTORY after an OK by default. The timeout must give the "
   "highest live node time to ask, to wait in vain and to announce itself.")
/* Translators: if-electing [yes] (keep each placeholder in braces as it is) of the listing bully_algorithm */
N_("Node {node} is already in an election, so it starts no second one.")
/* Translators: if-leader [yes] (keep each placeholder in braces as it is) of the listing bully_algorithm */
N_("Node {node} leads already, so it needs no election.")
/* Translators: if-highest [yes] (keep each placeholder in braces as it is) of the listing bully_algorithm */
N_("No node is higher than node {node}, so it leads without asking.")
/* Translators: if-settled [yes] (keep each placeholder in braces as it is) of the listing bully_algorithm */
N_("An election has just ended for node {node}, so it only answers OK.")
/* Translators: if-not-candidate [yes] (keep each placeholder in braces as it is) of the listing bully_algorithm */
N_("Node {node} is not a candidate, so the OK from node {sender} changes nothing.")
/* Translators: if-lower-claim [yes] (keep each placeholder in braces as it is) of the listing bully_algorithm */
N_("Node {sender} is lower than node {node}, so node {node} does not follow it.")
/* Translators: if-lower [yes] (keep each placeholder in braces as it is) of the listing bully_algorithm */
N_("Node {peer} is lower, so it gets VICTORY.")
/* Translators: if-lower [yes] (keep each placeholder in braces as it is) of the listing bully_algorithm */
N_("Nodes {peer:list} are lower, so they get VICTORY.")
/* Translators: if-lower [yes] (keep each placeholder in braces as it is) of the listing bully_algorithm */
N_("{peer:count} nodes are lower, so they get VICTORY.")
/* Translators: if-still-electing [yes] (keep each placeholder in braces as it is) of the listing bully_algorithm */
N_("Node {node} is in an election, so it ignores the heartbeat.")
/* Translators: if-my-leader [yes] (keep each placeholder in braces as it is) of the listing bully_algorithm */
N_("Node {node} follows node {sender}, so its timeout starts again.")
/* Translators: if-lower-leader [yes] (keep each placeholder in braces as it is) of the listing bully_algorithm */
N_("Node {node} regards the higher node {known} as the leader, so it ignores node {sender}.")
/* Translators: boot-if-highest [yes] (keep each placeholder in braces as it is) of the listing bully_algorithm */
N_("No node is higher than node {node}, so it leads from the start.")
/* Translators: if-electing [no] (keep each placeholder in braces as it is) of the listing bully_algorithm */
N_("Node {node} is not in an election, so it may start one.")
/* Translators: if-leader [no] (keep each placeholder in braces as it is) of the listing bully_algorithm */
N_("Node {node} still follows node {known}.")
/* Translators: if-leader [no] (keep each placeholder in braces as it is) of the listing bully_algorithm */
N_("Node {node} is not the leader.")
/* Translators: if-highest [no] (keep each placeholder in braces as it is) of the listing bully_algorithm */
N_("Node {higher_nodes} is higher, so node {node} must ask it.")
/* Translators: if-highest [no] (keep each placeholder in braces as it is) of the listing bully_algorithm */
N_("Nodes {higher_nodes:list} are higher, so node {node} must ask them.")
/* Translators: if-highest [no] (keep each placeholder in braces as it is) of the listing bully_algorithm */
N_("{higher_nodes:count} nodes are higher, so node {node} must ask them.")
/* Translators: if-settled [no] (keep each placeholder in braces as it is) of the listing bully_algorithm */
N_("No election has just ended for node {node}.")
/* Translators: if-not-candidate [no] (keep each placeholder in braces as it is) of the listing bully_algorithm */
N_("Node {node} is a candidate, so the OK from node {sender} makes it stand down.")
/* Translators: if-lower-claim [no] (keep each placeholder in braces as it is) of the listing bully_algorithm */
N_("Node {sender} is higher than node {node}, so node {node} follows it.")
/* Translators: if-lower [no] (keep each placeholder in braces as it is) of the listing bully_algorithm */
N_("Node {peer} is higher, so it gets no VICTORY.")
/* Translators: if-lower [no] (keep each placeholder in braces as it is) of the listing bully_algorithm */
N_("Nodes {peer:list} are higher, so they get no VICTORY.")
/* Translators: if-lower [no] (keep each placeholder in braces as it is) of the listing bully_algorithm */
N_("{peer:count} nodes are higher, so they get no VICTORY.")
/* Translators: if-still-electing [no] (keep each placeholder in braces as it is) of the listing bully_algorithm */
N_("Node {node} is not in an election, so it checks the sender.")
/* Translators: if-my-leader [no] (keep each placeholder in braces as it is) of the listing bully_algorithm */
N_("Node {node} has not been following node {sender}.")
/* Translators: if-lower-leader [no] (keep each placeholder in braces as it is) of the listing bully_algorithm */
N_("Node {node} knows no leader that is higher than node {sender}.")
/* Translators: boot-if-highest [no] (keep each placeholder in braces as it is) of the listing bully_algorithm */
N_("Node {node} is not the highest node, so it waits for a leader.")
/* Translators: def-no-leader [ran] (keep each placeholder in braces as it is) of the listing bully_algorithm */
N_("Node {node} has had no heartbeat from node {known} in time, so it starts an election.")
/* Translators: def-no-leader [ran] (keep each placeholder in braces as it is) of the listing bully_algorithm */
N_("Node {node} has found no leader in time, so it starts an election.")
/* Translators: def-no-ok [ran] (keep each placeholder in braces as it is) of the listing bully_algorithm */
N_("No higher node has answered OK in time, so node {node} leads.")
/* Translators: def-no-victory [ran] (keep each placeholder in braces as it is) of the listing bully_algorithm */
N_("Node {node} has waited in vain for a higher node to win, so it starts an election.")
/* Translators: def-heartbeat [ran] (keep each placeholder in braces as it is) of the listing bully_algorithm */
N_("Node {node} leads, and its next heartbeat is due.")
/* Translators: def-unsettle [ran] (keep each placeholder in braces as it is) of the listing bully_algorithm */
N_("One answer timeout has passed since node {node} sent or accepted a claim to lead.")
/* Translators: import-time of the listing kafka_partition */
N_("Imports the time module, because deadlines are kept by the node’s clock.")
/* Translators: class of the listing kafka_partition */
N_("The lowest id runs this program as the controller, and all other nodes as brokers. Kafka’s leader "
   "epoch is stored as the term.")
/* Translators: section-controller of the listing kafka_partition */
N_("The controller decides who leads. It stores no writes.")
/* Translators: def-choose-leader of the listing kafka_partition */
N_("Runs whenever a broker is fenced or unfenced. Nobody votes, and no logs are compared.")
/* Translators: choose-disk of the listing kafka_partition */
N_("Reads the disk and the set of unfenced brokers. Only an unfenced broker can lead.")
/* Translators: if-leader-stays of the listing kafka_partition */
N_("Is the leader still unfenced?")
/* Translators: leader-stays of the listing kafka_partition */
N_("Returns without a change, because a working leader is not replaced.")
/* Translators: if-in-sync of the listing kafka_partition */
N_("Is any replica in sync?")
/* Translators: appoint-in-sync of the listing kafka_partition */
N_("Appoints the in-sync replica with the lowest id. Each member of the ISR has every committed write, "
   "so any of them will do.")
/* Translators: if-eligible of the listing kafka_partition */
N_("Is an eligible leader replica (ELR) available?")
/* Translators: appoint-eligible of the listing kafka_partition */
N_("Appoints the available eligible replica with the lowest id. Nothing has been committed since this "
   "broker left the ISR.")
/* Translators: if-last of the listing kafka_partition */
N_("Have all eligible replicas crashed, and is the last leader back?")
/* Translators: appoint-last of the listing kafka_partition */
N_("Appoints the last leader. That broker is the most likely to have every write.")
/* Translators: if-unclean of the listing kafka_partition */
N_("Is any broker available?")
/* Translators: clear-elr of the listing kafka_partition */
N_("Empties the ELR, because from now on only the new leader’s log counts.")
/* Translators: appoint-unclean of the listing kafka_partition */
N_("Appoints the available broker with the lowest id, although it is out of sync. The partition works "
   "again, but any write that this broker lacks is lost.")
/* Translators: else-nobody of the listing kafka_partition */
N_("No available broker may lead.")
/* Translators: no-leader of the listing kafka_partition */
N_("Leaves the partition without a leader. The partition stays offline until a suitable replica returns.")
/* Translators: def-appoint of the listing kafka_partition */
N_("Changes the leader, which may be none.")
/* Translators: own-disk of the listing kafka_partition */
N_("Reads the node’s disk, which survives a crash.")
/* Translators: if-other-leader of the listing kafka_partition */
N_("Does the new leader differ from the stored one?")
/* Translators: store-leader of the listing kafka_partition */
N_("Stores the new leader. The brokers learn of the change from the next metadata.")
/* Translators: next-epoch of the listing kafka_partition */
N_("Increments the leader epoch, so that brokers can recognize an old leader.")
/* Translators: if-has-leader of the listing kafka_partition */
N_("Is there a leader?")
/* Translators: leader-in-isr of the listing kafka_partition */
N_("Adds the leader to the ISR, because a leader is in sync by definition.")
/* Translators: last-leader of the listing kafka_partition */
N_("Remembers this broker as the last leader, in case all replicas crash.")
/* Translators: def-set-isr of the listing kafka_partition */
N_("Changes the in-sync replicas (ISR).")
/* Translators: grow-elr of the listing kafka_partition */
N_("Adds the brokers that leave the ISR to the ELR, and removes those that join the ISR. Below the "
   "minimum nothing is committed, so a broker that leaves the ISR stays eligible.")
/* Translators: if-enough of the listing kafka_partition */
N_("Does the ISR have its minimum?")
/* Translators: empty-elr of the listing kafka_partition */
N_("Empties the ELR. Writes are now committed without the brokers outside the ISR, so those may not "
   "lead.")
/* Translators: store-isr of the listing kafka_partition */
N_("Stores the new ISR. Only the controller changes the ISR.")
/* Translators: def-expire of the listing kafka_partition */
N_("Runs when a broker has sent no heartbeat for a whole session timeout.")
/* Translators: timer-done of the listing kafka_partition */
N_("Records that the session timer is no longer set, so that it can be set for the next broker.")
/* Translators: fence of the listing kafka_partition */
N_("Fences the broker that has been silent for longest. The controller cannot tell a crash from a pause "
   "or a cut link.")
/* Translators: def-on-shutdown of the listing kafka_partition */
N_("Handles a broker’s notice that it stops.")
/* Translators: if-registered of the listing kafka_partition */
N_("Is the message from the process that is registered?")
/* Translators: note-stopped of the listing kafka_partition */
N_("Records that the broker’s process has stopped. A late heartbeat of that process must not unfence it.")
/* Translators: keep-session of the listing kafka_partition */
N_("Keeps the broker’s session for one more session timeout, during which the broker cannot register "
   "again. As in Kafka 4.4, the notice counts as a heartbeat.")
/* Translators: if-has-session of the listing kafka_partition */
N_("Is the broker still unfenced?")
/* Translators: let-go of the listing kafka_partition */
N_("Fences the broker at once. Nobody waits for a timeout, so this failover is quick.")
/* Translators: def-fence of the listing kafka_partition */
N_("Takes a broker out of service.")
/* Translators: mark-fenced of the listing kafka_partition */
N_("Marks the broker as fenced. A fenced broker can neither lead nor join the ISR.")
/* Translators: leave-isr of the listing kafka_partition */
N_("Removes the broker from the ISR, so that the leader need no longer wait for it.")
/* Translators: call-publish of the listing kafka_partition */
N_("Publishes the change to the brokers, after choosing a new leader if one is needed.")
/* Translators: def-on-heartbeat of the listing kafka_partition */
N_("Handles a heartbeat. The incarnation counts the broker’s restarts.")
/* Translators: if-restarted of the listing kafka_partition */
N_("Has the broker restarted?")
/* Translators: call-admit of the listing kafka_partition */
N_("Tries to register the broker’s new process, whose heartbeats do not count until then.")
/* Translators: if-unregistered of the listing kafka_partition */
N_("Is the sender’s process unregistered, or has it stopped?")
/* Translators: ignore of the listing kafka_partition */
N_("The message is ignored.")
/* Translators: hear-broker of the listing kafka_partition */
N_("Records the time of this heartbeat. The broker’s session timeout starts again.")
/* Translators: if-fenced of the listing kafka_partition */
N_("Was the broker fenced?")
/* Translators: unfence of the listing kafka_partition */
N_("Unfences the broker. The broker still has to catch up before it is in sync again.")
/* Translators: if-old-version of the listing kafka_partition */
N_("Does the sender have outdated metadata?")
/* Translators: resend-metadata of the listing kafka_partition */
N_("Sends the broker the metadata again, because the last update may have been lost.")
/* Translators: watch-sessions of the listing kafka_partition */
N_("Sets the timer for the session that expires next.")
/* Translators: def-admit of the listing kafka_partition */
N_("Registers a broker that has restarted.")
/* Translators: session-end of the listing kafka_partition */
N_("Looks up when the session from the broker’s last graceful shutdown ends. A session outlasts a "
   "graceful shutdown.")
/* Translators: if-old-session of the listing kafka_partition */
N_("Does the previous process still have a session?")
/* Translators: duplicate of the listing kafka_partition */
N_("Refuses the registration, and only sends the broker the metadata. The previous process might still "
   "be running, so even a quick restart of the leader causes a failover.")
/* Translators: register of the listing kafka_partition */
N_("Registers the broker’s new incarnation. Messages of earlier processes no longer count.")
/* Translators: not-stopped of the listing kafka_partition */
N_("Removes the broker from the stopped ones, because its new process is running.")
/* Translators: if-crashed of the listing kafka_partition */
N_("Did an eligible replica start without its clean-shutdown file?")
/* Translators: distrust of the listing kafka_partition */
N_("Removes the broker from the ELR. Kafka does not flush each write to disk, so a real broker may have "
   "lost some.")
/* Translators: def-on-alter of the listing kafka_partition */
N_("Handles the leader’s request to change the ISR.")
/* Translators: old-request of the listing kafka_partition */
N_("Ignores the outdated request. This stops a replaced leader from shrinking the ISR and committing "
   "alone.")
/* Translators: if-grows of the listing kafka_partition */
N_("Does the ISR grow?")
/* Translators: add-to-isr of the listing kafka_partition */
N_("Stores the larger ISR. From now on, the added follower may lead.")
/* Translators: else-shrinks of the listing kafka_partition */
N_("The ISR shrinks.")
/* Translators: remove-from-isr of the listing kafka_partition */
N_("Stores the smaller ISR. The leader stops waiting for the followers that were removed.")
/* Translators: def-rebalance of the listing kafka_partition */
N_("Checks whether the preferred replica should lead. Runs once per rebalance interval (five minutes by "
   "default), and when you ask the controller for an election.")
/* Translators: rebalance-timer of the listing kafka_partition */
N_("Schedules the next check for the preferred replica.")
/* Translators: preferred of the listing kafka_partition */
N_("Finds the first replica, which is the preferred leader.")
/* Translators: if-preferred of the listing kafka_partition */
N_("Is the preferred replica an in-sync follower?")
/* Translators: appoint-preferred of the listing kafka_partition */
N_("Appoints the preferred replica. With many partitions, this spreads the leaders evenly over the "
   "brokers.")
/* Translators: def-publish of the listing kafka_partition */
N_("Completes a change of the metadata.")
/* Translators: call-choose of the listing kafka_partition */
N_("Chooses a new leader if the change calls for one.")
/* Translators: next-version of the listing kafka_partition */
N_("Increments the version of the metadata, so that an outdated copy can be recognized.")
/* Translators: for-unfenced of the listing kafka_partition */
N_("Loops over the unfenced brokers. A fenced broker learns of the change after its next heartbeat.")
/* Translators: call-send-metadata of the listing kafka_partition */
N_("Sends the broker the new metadata. Real brokers fetch the metadata from the controller’s log.")
/* Translators: def-send-metadata of the listing kafka_partition */
N_("Tells one broker the state of the partition.")
/* Translators: send-metadata of the listing kafka_partition */
N_("Sends the whole state of the partition, so it does not matter if an earlier message was lost.")
/* Translators: section-leader of the listing kafka_partition */
N_("The leader takes the writes, and tracks which followers keep up.")
/* Translators: def-client-write of the listing kafka_partition */
N_("Handles a producer’s write.")
/* Translators: if-too-few of the listing kafka_partition */
N_("Is the ISR below its minimum?")
/* Translators: too-few of the listing kafka_partition */
N_("Refuses the write. The producer gets the error NOT_ENOUGH_REPLICAS.")
/* Translators: append-write of the listing kafka_partition */
N_("Appends the write to the leader’s log. So far, only the leader has the entry.")
/* Translators: for-fetchers of the listing kafka_partition */
N_("Loops over the followers that have fetched in this epoch with a log that agrees with the leader’s.")
/* Translators: if-waits of the listing kafka_partition */
N_("Is this follower’s fetch still waiting for new entries?")
/* Translators: call-answer of the listing kafka_partition */
N_("Answers the follower’s fetch, so that the follower gets what it lacks.")
/* Translators: call-review of the listing kafka_partition */
N_("Checks whether more entries can be committed now.")
/* Translators: acknowledge of the listing kafka_partition */
N_("Acknowledges the write at once. If the leader fails before a follower has fetched the write, the "
   "write can be lost.")
/* Translators: def-on-fetch of the listing kafka_partition */
N_("Handles a fetch, which also says where the follower’s log ends.")
/* Translators: if-not-leading of the listing kafka_partition */
N_("Is the fetch meant for another epoch or leader?")
/* Translators: hear-follower of the listing kafka_partition */
N_("Reads from the fetch where the follower’s log ends. A fetch confirms all entries before it.")
/* Translators: agrees of the listing kafka_partition */
N_("The logs agree if the follower’s ends in this epoch, or where this epoch began.")
/* Translators: if-agrees of the listing kafka_partition */
N_("Does the follower have only entries that the leader has?")
/* Translators: call-note-fetch of the listing kafka_partition */
N_("Records the follower’s progress. The length of its log counts only because the logs agree.")
/* Translators: set-target of the listing kafka_partition */
N_("Records the length of the leader’s log as the follower’s target. The follower should have this much "
   "by its next fetch.")
/* Translators: hold-fetch of the listing kafka_partition */
N_("Records until when this fetch may wait for new entries.")
/* Translators: if-differs of the listing kafka_partition */
N_("Do the two logs differ?")
/* Translators: def-note-fetch of the listing kafka_partition */
N_("Tracks the progress of a follower.")
/* Translators: own-match of the listing kafka_partition */
N_("Reads the disk, and the table of how many entries each follower has.")
/* Translators: set-match of the listing kafka_partition */
N_("Records how many entries the follower has. The number never shrinks, because fetches can arrive out "
   "of order.")
/* Translators: if-behind of the listing kafka_partition */
N_("Does the follower lack entries that the leader had at the follower’s previous fetch?")
/* Translators: still-behind of the listing kafka_partition */
N_("Returns without counting the follower as caught up, so its lag keeps growing.")
/* Translators: caught-up of the listing kafka_partition */
N_("Records that the follower has caught up just now, so its lag is zero.")
/* Translators: if-may-join of the listing kafka_partition */
N_("Is the follower unfenced and outside the ISR, does it have all committed entries, and is no other "
   "request open?")
/* Translators: ask-to-expand of the listing kafka_partition */
N_("Asks the controller to add the follower to the ISR. Commits wait for this follower from now on.")
/* Translators: def-review of the listing kafka_partition */
N_("Commits what the whole ISR has.")
/* Translators: own-isr of the listing kafka_partition */
N_("Reads the ISR as the controller last reported it, and the length of the leader’s log.")
/* Translators: def-lag of the listing kafka_partition */
N_("Checks for followers that lag. Runs twice per REPLICA_LAG_TIME, so a follower is dropped after 1 to "
   "1.5 times that long (30 to 45 seconds by default).")
/* Translators: lag-timer of the listing kafka_partition */
N_("Schedules the next check for followers that lag.")
/* Translators: if-no-check of the listing kafka_partition */
N_("Is this broker a follower, or is a request open?")
/* Translators: no-check of the listing kafka_partition */
N_("Skips the check. Only the leader shrinks the ISR, with one request at a time.")
/* Translators: lag-limit of the listing kafka_partition */
N_("Computes the time one REPLICA_LAG_TIME ago. A follower must have caught up since then.")
/* Translators: late of the listing kafka_partition */
N_("Collects the in-sync followers that have not caught up in time. A silent follower lags only if it "
   "may lack an entry.")
/* Translators: if-late of the listing kafka_partition */
N_("Do any followers lag? They leave the ISR together.")
/* Translators: ask-to-shrink of the listing kafka_partition */
N_("Asks the controller to remove the lagging followers from the ISR. The leader must not decide alone, "
   "or a broker without the latest writes could be appointed.")
/* Translators: for-isr of the listing kafka_partition */
N_("Loops over the members of the ISR and of any proposed ISR. A proposed member may already be in the "
   "ISR, so it counts.")
/* Translators: if-follower of the listing kafka_partition */
N_("Is this member a follower?")
/* Translators: lowest-match of the listing kafka_partition */
N_("Lowers the limit to the number of entries that this follower has. The slowest in-sync replica sets "
   "the limit.")
/* Translators: if-commits of the listing kafka_partition */
N_("Is there more to commit, and does the ISR have its minimum?")
/* Translators: commit of the listing kafka_partition */
N_("Advances the commit index to the last entry that the whole ISR has. Kafka calls this index the high "
   "watermark. With acks=all, the producer gets its acknowledgment now.")
/* Translators: def-propose of the listing kafka_partition */
N_("Asks the controller for another ISR.")
/* Translators: note-proposal of the listing kafka_partition */
N_("Records the proposed ISR. The request stays open until new metadata arrives.")
/* Translators: send-alter of the listing kafka_partition */
N_("Sends AlterPartition with the proposed ISR to the controller. The version shows the controller what "
   "the leader knew.")
/* Translators: def-answer of the listing kafka_partition */
N_("Answers a fetch.")
/* Translators: fetch-done of the listing kafka_partition */
N_("Marks the follower’s fetch as answered. Each fetch gets at most one response.")
/* Translators: send-log of the listing kafka_partition */
N_("Sends the follower the leader’s whole log. Real Kafka sends only the difference.")
/* Translators: section-broker of the listing kafka_partition */
N_("A broker does what the metadata says.")
/* Translators: def-heartbeat of the listing kafka_partition */
N_("Runs every two seconds by default.")
/* Translators: heartbeat of the listing kafka_partition */
N_("Sends a heartbeat to the controller. This keeps the broker’s session alive.")
/* Translators: heartbeat-timer of the listing kafka_partition */
N_("Schedules the next heartbeat.")
/* Translators: if-open of the listing kafka_partition */
N_("Is a request for another ISR unanswered?")
/* Translators: repeat-proposal of the listing kafka_partition */
N_("Sends the request again, because it may have been lost.")
/* Translators: def-on-metadata of the listing kafka_partition */
N_("Handles the controller’s decisions.")
/* Translators: load-log of the listing kafka_partition */
N_("Deletes the clean-shutdown file. A broker that reaches the controller loads its log, even if it is "
   "refused, and loading deletes that file.")
/* Translators: if-old-metadata of the listing kafka_partition */
N_("Is the message outdated, or is this process not yet registered?")
/* Translators: is-registered of the listing kafka_partition */
N_("Records that the controller has accepted this process.")
/* Translators: adopt-isr of the listing kafka_partition */
N_("The broker adopts the controller’s view.")
/* Translators: adopt-unfenced of the listing kafka_partition */
N_("Stores which brokers are unfenced. Only these brokers may join the ISR.")
/* Translators: close-proposal of the listing kafka_partition */
N_("Records that no request for another ISR is open.")
/* Translators: if-new-epoch of the listing kafka_partition */
N_("Is there a new epoch or leader?")
/* Translators: call-take-role of the listing kafka_partition */
N_("Takes the role that the metadata gives this broker. An old leader steps down here.")
/* Translators: if-leads of the listing kafka_partition */
N_("Is this broker the leader?")
/* Translators: def-take-role of the listing kafka_partition */
N_("Makes the broker the leader or a follower.")
/* Translators: enter-epoch of the listing kafka_partition */
N_("Stores the new leader epoch. Messages of other epochs no longer count.")
/* Translators: call-reset of the listing kafka_partition */
N_("Resets what this node knows about the other nodes.")
/* Translators: stop-fetching of the listing kafka_partition */
N_("Stops fetching from the old leader.")
/* Translators: become-leader of the listing kafka_partition */
N_("Records this broker as the leader. The broker needs no consent from the other brokers.")
/* Translators: follow of the listing kafka_partition */
N_("Follows the leader that the controller has appointed. This broker will make its log equal to the "
   "leader’s.")
/* Translators: call-fetch of the listing kafka_partition */
N_("The follower fetches at once.")
/* Translators: wait of the listing kafka_partition */
N_("Records that the partition has no leader. A broker cannot take over by itself.")
/* Translators: def-fetch of the listing kafka_partition */
N_("Asks the leader for new entries.")
/* Translators: fetch of the listing kafka_partition */
N_("Sends the leader a fetch that says where this log ends. Followers pull; the leader sends nothing "
   "unasked.")
/* Translators: fetch-timer of the listing kafka_partition */
N_("Schedules the next fetch. Without a response, the follower asks again.")
/* Translators: def-on-fetch-response of the listing kafka_partition */
N_("Handles the leader’s entries.")
/* Translators: own-log of the listing kafka_partition */
N_("This is the node’s log, which lists the epoch of each entry.")
/* Translators: if-nothing-new of the listing kafka_partition */
N_("Is the response from an old leader, or does it bring nothing new?")
/* Translators: copy-log of the listing kafka_partition */
N_("Replaces this broker’s log with the leader’s. Entries that the leader lacks are discarded, even if "
   "they were acknowledged.")
/* Translators: def-shutdown of the listing kafka_partition */
N_("Runs when the node is shut down gracefully.")
/* Translators: if-broker of the listing kafka_partition */
N_("Is this node a broker?")
/* Translators: if-may-mark of the listing kafka_partition */
N_("Is this process registered? Otherwise its shutdown does not count as clean.")
/* Translators: mark-clean of the listing kafka_partition */
N_("Writes the clean-shutdown file, which tells the next process that the log is complete.")
/* Translators: shut-down of the listing kafka_partition */
N_("Sends ControlledShutdown to the controller. In Kafka this is a heartbeat with a flag, and the broker"
   " waits for the answer.")
/* Translators: section-housekeeping of the listing kafka_partition */
N_("The rest starts the node, and keeps its deadlines.")
/* Translators: def-start of the listing kafka_partition */
N_("Runs at boot and after each recovery.")
/* Translators: is-new of the listing kafka_partition */
N_("Checks whether the disk is empty, which it is only at the first start.")
/* Translators: if-new of the listing kafka_partition */
N_("Is this the first start?")
/* Translators: call-format of the listing kafka_partition */
N_("Formats the disk, which Kafka’s storage needs once.")
/* Translators: if-controller of the listing kafka_partition */
N_("Is this node the controller?")
/* Translators: call-start-controller of the listing kafka_partition */
N_("Starts this node as the controller, which stands for a whole KRaft quorum.")
/* Translators: else-broker of the listing kafka_partition */
N_("This node is a broker.")
/* Translators: call-start-broker of the listing kafka_partition */
N_("Starts this node as a broker, which stores a replica of the partition.")
/* Translators: def-start-broker of the listing kafka_partition */
N_("Starts a broker.")
/* Translators: not-registered of the listing kafka_partition */
N_("Records that the controller has not accepted this process yet.")
/* Translators: if-boot of the listing kafka_partition */
N_("Does the broker start together with the cluster?")
/* Translators: first-clean of the listing kafka_partition */
N_("Counts the first start as clean, because an empty log cannot have lost anything.")
/* Translators: read-clean of the listing kafka_partition */
N_("Checks whether the clean-shutdown file exists. Each heartbeat of this process reports the result.")
/* Translators: else-restart of the listing kafka_partition */
N_("The node has restarted.")
/* Translators: recover of the listing kafka_partition */
N_("Counts the restart, which gives this process a new incarnation. The broker neither leads nor follows"
   " until the controller answers.")
/* Translators: first-heartbeat of the listing kafka_partition */
N_("Sends the first heartbeat at once, which stands for the registration.")
/* Translators: def-start-controller of the listing kafka_partition */
N_("Starts the controller.")
/* Translators: all-unfenced of the listing kafka_partition */
N_("Marks all brokers as unfenced, so that each begins with a session.")
/* Translators: create of the listing kafka_partition */
N_("Puts all brokers into the ISR. Their logs are empty, and so equal.")
/* Translators: new-sessions of the listing kafka_partition */
N_("Restores the leader from the disk. The metadata has survived, but the times of the heartbeats have "
   "not.")
/* Translators: def-start-election of the listing kafka_partition */
N_("Runs when you ask this node for an election.")
/* Translators: no-campaign of the listing kafka_partition */
N_("Returns without doing anything, because a broker cannot start an election. There are no candidates "
   "here.")
/* Translators: call-rebalance of the listing kafka_partition */
N_("Makes the preferred replica the leader if it is an in-sync follower. Kafka calls this a preferred "
   "leader election.")
/* Translators: def-format-disk of the listing kafka_partition */
N_("Gives the disk its first values.")
/* Translators: first-numbers of the listing kafka_partition */
N_("All counters begin at zero.")
/* Translators: first-isr of the listing kafka_partition */
N_("The ISR and the ELR are empty.")
/* Translators: first-sessions of the listing kafka_partition */
N_("Starts with no unfenced and no stopped brokers. No broker has a session yet.")
/* Translators: first-registered of the listing kafka_partition */
N_("The first process of each broker is registered.")
/* Translators: def-reset of the listing kafka_partition */
N_("Forgets what the node knew about the others.")
/* Translators: reset-heard of the listing kafka_partition */
N_("Treats every node as heard from just now, so that each gets a full timeout.")
/* Translators: reset-match of the listing kafka_partition */
N_("Forgets the followers’ progress and targets. No follower has fetched yet.")
/* Translators: reset-waits of the listing kafka_partition */
N_("Forgets all waiting fetches.")
/* Translators: reset-commit of the listing kafka_partition */
N_("Resets the commit index and the deadline of the session timer. A leader learns from the fetches what"
   " is committed.")
/* Translators: epoch-start of the listing kafka_partition */
N_("Records where this log ends, because the epoch begins there.")
/* Translators: def-watch of the listing kafka_partition */
N_("Keeps one timer for the deadlines of all brokers.")
/* Translators: next-node of the listing kafka_partition */
N_("Finds the unfenced broker that has been silent for longest. Only the earliest deadline needs a "
   "timer.")
/* Translators: if-nobody of the listing kafka_partition */
N_("Is there nobody to watch?")
/* Translators: stop-timer of the listing kafka_partition */
N_("Stops the session timer, because no broker has a session to watch.")
/* Translators: else-watch of the listing kafka_partition */
N_("A deadline is ahead.")
/* Translators: due of the listing kafka_partition */
N_("Computes when that broker’s session expires: one session timeout after its last heartbeat.")
/* Translators: if-moved of the listing kafka_partition */
N_("Has the deadline moved?")
/* Translators: time-left of the listing kafka_partition */
N_("Computes the time until the deadline, but no less than zero. After a pause, the deadline may have "
   "passed.")
/* Translators: set-timer of the listing kafka_partition */
N_("Sets the session timer to fire at the deadline.")
/* Translators: store-due of the listing kafka_partition */
N_("The node remembers what the timer is set to.")
/* Translators: def-oldest of the listing kafka_partition */
N_("Returns the node that has been silent for longest.")
/* Translators: return-oldest of the listing kafka_partition */
N_("Returns the unfenced broker with the oldest heartbeat, or None. The lower id breaks a tie.")
/* Translators: def-log-end of the listing kafka_partition */
N_("Returns the epoch of the last entry, and the length of the log.")
/* Translators: return-end of the listing kafka_partition */
N_("Returns the epoch of the last entry and the number of entries. These two numbers identify the whole "
   "log.")
/* Translators: def-leads of the listing kafka_partition */
N_("Does this node lead that epoch?")
/* Translators: return-leads of the listing kafka_partition */
N_("Returns whether this broker regards itself as the leader of that epoch. The controller may have "
   "replaced it without its knowing.")
/* Translators: def-min-isr of the listing kafka_partition */
N_("Returns how many replicas must be in sync.")
/* Translators: return-min-isr of the listing kafka_partition */
N_("Returns MIN_INSYNC_REPLICAS, or the number of brokers if that is smaller. Kafka never demands more "
   "replicas than there are.")
/* Translators: def-brokers of the listing kafka_partition */
N_("Returns the ids of the brokers.")
/* Translators: return-brokers of the listing kafka_partition */
N_("Returns all ids except the lowest, which is the controller’s. Each broker has a replica of the "
   "partition.")
/* Translators: based-on of the listing kafka_partition */
N_("Names the built-in algorithm that this program is based on. An edited copy is checked against the "
   "guarantees of that algorithm, and Elector draws its disk.isr, disk.elr and disk.last_leader.")
/* Translators: based-on-option of the listing kafka_partition */
N_("Names an option that is built into this text, and that gives up a guarantee. The line does not "
   "switch any code on or off.")
/* Translators: heartbeat-interval of the listing kafka_partition */
N_("Sets the default time between two heartbeats of a broker, in seconds. Kafka’s setting is "
   "broker.heartbeat.interval.ms.")
/* Translators: session-timeout of the listing kafka_partition */
N_("Sets how many seconds the controller waits for a heartbeat by default before it fences the broker. "
   "Kafka’s setting is broker.session.timeout.ms.")
/* Translators: fetch-wait of the listing kafka_partition */
N_("Sets the default time between two fetches, in seconds. Kafka’s setting is replica.fetch.wait.max.ms.")
/* Translators: replica-lag-time of the listing kafka_partition */
N_("Sets how many seconds a follower may lag by default before it leaves the ISR. Kafka’s setting is "
   "replica.lag.time.max.ms.")
/* Translators: rebalance-interval of the listing kafka_partition */
N_("Sets the default time between two checks for the preferred replica, in seconds. Kafka’s setting is "
   "leader.imbalance.check.interval.seconds.")
/* Translators: min-insync-replicas of the listing kafka_partition */
N_("Sets how many replicas must be in sync by default for a write to commit. Kafka’s setting is "
   "min.insync.replicas.")
/* Translators: message-ids of the listing kafka_partition */
N_("Scenario files and JSON use these short names for the messages.")
/* Translators: class of the listing kraft_election */
N_("Every Kafka controller runs this same program. It is Raft with the direction reversed: the followers"
   " fetch from the leader. Kafka calls a term an epoch.")
/* Translators: def-fetch-timeout of the listing kraft_election */
N_("Runs when the leader has not answered for a whole fetch timeout.")
/* Translators: no-fetch of the listing kraft_election */
N_("Starts a trial election, because the leader has stopped answering. KRaft has no heartbeats: a "
   "follower suspects a leader that stops answering. All followers wait equally long, so several often "
   "notice at once.")
/* Translators: def-ask-pre-votes of the listing kraft_election */
N_("Holds a trial election.")
/* Translators: ask-pre-votes of the listing kraft_election */
N_("Makes this node a pre-candidate. The node stays in its epoch, so it cannot depose a healthy leader "
   "unless a majority agrees. Kafka has had this Prospective state since version 4.0.")
/* Translators: send-pre-votes of the listing kraft_election */
N_("Asks all other nodes for a pre-vote. The question is the same as in a real election, but the answers"
   " are not binding.")
/* Translators: def-become-candidate of the listing kraft_election */
N_("Runs when a majority would vote for this node.")
/* Translators: start-election of the listing kraft_election */
N_("Moves this node to the next epoch, because every real election has a new one.")
/* Translators: become-candidate of the listing kraft_election */
N_("The node is now a candidate, and the new epoch has no leader yet.")
/* Translators: vote-for-itself of the listing kraft_election */
N_("The candidate uses its one vote of this epoch for itself.")
/* Translators: send-votes of the listing kraft_election */
N_("Asks all other nodes for their vote. This time the votes are binding.")
/* Translators: def-ask-votes of the listing kraft_election */
N_("Asks all other nodes for a vote or a pre-vote.")
/* Translators: own-vote of the listing kraft_election */
N_("Starts a new count with the node’s own vote.")
/* Translators: election-timer of the listing kraft_election */
N_("Starts the election timer. The answers must arrive within a random timeout.")
/* Translators: send-vote of the listing kraft_election */
N_("Sends VoteRequest to all other nodes. The request says how up to date the node’s log is: the epoch "
   "of the last entry, and the number of entries.")
/* Translators: tally-alone of the listing kraft_election */
N_("Checks whether this node has already won. In a cluster of one node, the node’s own vote is already a"
   " majority.")
/* Translators: def-on-vote of the listing kraft_election */
N_("Handles a request for a vote or a pre-vote.")
/* Translators: vote-observes of the listing kraft_election */
N_("A request from a later epoch first moves this node to that epoch.")
/* Translators: not-granted of the listing kraft_election */
N_("The answer is no unless the sender passes all checks.")
/* Translators: if-old-candidate of the listing kraft_election */
N_("Is the request from an earlier epoch?")
/* Translators: old-candidate of the listing kraft_election */
N_("Rejects the request, because its epoch is over. The rejection carries the current epoch, which the "
   "sender will adopt.")
/* Translators: if-has-fetched of the listing kraft_election */
N_("Is this a pre-vote, while this node leads or has had an answer from its leader?")
/* Translators: has-fetched of the listing kraft_election */
N_("Rejects the pre-vote, because this node has a working leader. The leader was working a moment ago. "
   "Perhaps only the sender cannot reach it.")
/* Translators: if-already-voted of the listing kraft_election */
N_("Is this a real vote, which this node can no longer give?")
/* Translators: already-voted of the listing kraft_election */
N_("Rejects the candidate, because this node has already voted or found a leader in this epoch. If a "
   "node could vote twice, two candidates could win the same epoch.")
/* Translators: if-stale-log of the listing kraft_election */
N_("Is the sender’s log less up to date than this node’s? The last epochs are compared first, and then "
   "the lengths.")
/* Translators: stale-log of the listing kraft_election */
N_("Rejects the sender, because its log is less up to date than this node’s. A leader must have every "
   "committed entry, because the others will copy its log.")
/* Translators: if-only-asked of the listing kraft_election */
N_("Is this only a pre-vote?")
/* Translators: grant-pre-vote of the listing kraft_election */
N_("Grants the pre-vote. A pre-vote is not binding. The node may give the same answer to others.")
/* Translators: else-grant of the listing kraft_election */
N_("The candidate has passed all checks.")
/* Translators: grant-waits of the listing kraft_election */
N_("Makes this node wait for a leader with a new election timeout, so that the candidate gets time to "
   "win.")
/* Translators: grant-vote of the listing kraft_election */
N_("The node votes for the candidate. The vote reaches the disk before the reply is sent.")
/* Translators: granted of the listing kraft_election */
N_("The answer is yes.")
/* Translators: send-vote-reply of the listing kraft_election */
N_("Sends the answer in a VoteResponse. The reply says which kind of request it answers.")
/* Translators: def-on-vote-reply of the listing kraft_election */
N_("Handles the reply to a request for a vote or a pre-vote.")
/* Translators: vote-reply-observes of the listing kraft_election */
N_("A reply from a later epoch ends this node’s candidacy.")
/* Translators: stale-vote of the listing kraft_election */
N_("Checks whether the reply is from an earlier epoch. A vote is valid only in the epoch in which it was"
   " cast.")
/* Translators: asked of the listing kraft_election */
N_("Determines the role that this reply is meant for. Pre-votes count only for a pre-candidate, and "
   "votes only for a candidate.")
/* Translators: if-late-vote of the listing kraft_election */
N_("Does the reply belong to an election that is over?")
/* Translators: late-vote of the listing kraft_election */
N_("Ignores the reply. An old reply says nothing about the current election.")
/* Translators: if-granted of the listing kraft_election */
N_("Has the sender said yes?")
/* Translators: count-vote of the listing kraft_election */
N_("Records the sender’s vote. A set prevents counting a vote twice.")
/* Translators: call-tally of the listing kraft_election */
N_("Checks whether this vote completes a majority.")
/* Translators: else-refused of the listing kraft_election */
N_("The sender has said no.")
/* Translators: refused of the listing kraft_election */
N_("The node notes the rejection. Others may still say yes.")
/* Translators: who-is-left of the listing kraft_election */
N_("Counts the nodes that have not said no.")
/* Translators: if-no-chance of the listing kraft_election */
N_("Can the trial election no longer be won?")
/* Translators: call-give-up of the listing kraft_election */
N_("A pre-candidate gives up at once. A real candidate waits for its timeout.")
/* Translators: def-tally of the listing kraft_election */
N_("Checks whether this node has won.")
/* Translators: if-no-majority of the listing kraft_election */
N_("Does the node still lack a majority?")
/* Translators: needs-more of the listing kraft_election */
N_("The node goes on waiting.")
/* Translators: if-pre-majority of the listing kraft_election */
N_("Was this only the trial election?")
/* Translators: pre-majority of the listing kraft_election */
N_("Starts the real election. A majority would vote for this node, so an election is worth a new epoch.")
/* Translators: else-majority of the listing kraft_election */
N_("These are real votes.")
/* Translators: majority of the listing kraft_election */
N_("Makes this node the leader, because a majority has voted for it. A majority is more than half of all"
   " configured nodes, alive or not.")
/* Translators: become-leader of the listing kraft_election */
N_("Records this node as the leader, and ends its candidacy. Any two majorities share a node, and that "
   "node votes only once per epoch. No other node can therefore win this epoch.")
/* Translators: has-led of the listing kraft_election */
N_("The node stores that this epoch has had its leader.")
/* Translators: append-first of the listing kraft_election */
N_("A new leader first appends an entry of its own epoch.")
/* Translators: call-announce of the listing kraft_election */
N_("Announces the new leader to the other nodes, which cannot fetch until they know from whom.")
/* Translators: if-has-peers of the listing kraft_election */
N_("Are there any other nodes? A cluster of one node has no followers to wait for.")
/* Translators: first-quorum of the listing kraft_election */
N_("Starts the quorum timer. From now on a majority must keep fetching.")
/* Translators: commit-first of the listing kraft_election */
N_("Tries to commit the new entry. That succeeds at once only in a cluster of one node.")
/* Translators: def-announce of the listing kraft_election */
N_("Runs after winning, and then twice per fetch timeout.")
/* Translators: announce of the listing kraft_election */
N_("Loops over the peers to announce this leader to those that do not fetch. A node that fetches already"
   " knows its leader.")
/* Translators: if-not-fetching of the listing kraft_election */
N_("Has this node failed to fetch since the last round?")
/* Translators: send-begin of the listing kraft_election */
N_("Sends BeginQuorumEpoch to the peer, which may have missed the election or have just restarted.")
/* Translators: count-fetching-anew of the listing kraft_election */
N_("Forgets which nodes have fetched, so that the next round starts afresh.")
/* Translators: next-announce of the listing kraft_election */
N_("Schedules the next round of announcements. The leader keeps looking for nodes that do not fetch.")
/* Translators: def-on-begin-epoch of the listing kraft_election */
N_("Handles BeginQuorumEpoch: the sender leads this epoch.")
/* Translators: if-old-leader of the listing kraft_election */
N_("Is the sender the leader of an earlier epoch?")
/* Translators: return-old-leader of the listing kraft_election */
N_("Ignores the announcement. The sender has just been told that its epoch is over.")
/* Translators: if-news of the listing kraft_election */
N_("Is this node not following the sender yet?")
/* Translators: follow of the listing kraft_election */
N_("Makes this node a follower of the sender. An epoch has at most one leader, so there is nothing to "
   "dispute.")
/* Translators: def-time-out of the listing kraft_election */
N_("Runs when the election timer expires.")
/* Translators: knows-leader of the listing kraft_election */
N_("Checks whether this node knows a leader. A pre-candidate remembers the leader that stopped answering"
   " it.")
/* Translators: if-pre-candidate of the listing kraft_election */
N_("Was this node holding a trial election, and has it a leader to return to?")
/* Translators: pre-vote-times-out of the listing kraft_election */
N_("Gives up the trial election, because too few nodes have agreed in time.")
/* Translators: if-has-led of the listing kraft_election */
N_("Has this node led this epoch, and then resigned or restarted? Kafka calls this state Resigned.")
/* Translators: leave-epoch of the listing kraft_election */
N_("Moves this node to the next epoch, because no successor has appeared. Its old followers give up the "
   "old epoch when they hear from it.")
/* Translators: former-leader-asks of the listing kraft_election */
N_("Starts a trial election. The former leader may lead again, but only if a majority would vote for it.")
/* Translators: if-candidate of the listing kraft_election */
N_("Was this node holding an election, or a trial election?")
/* Translators: no-majority of the listing kraft_election */
N_("The node starts a new trial election, instead of starting another epoch at once.")
/* Translators: else-no-leader of the listing kraft_election */
N_("The node was waiting for a leader.")
/* Translators: no-leader of the listing kraft_election */
N_("No leader has announced itself, so this node tries to become one.")
/* Translators: def-no-successor of the listing kraft_election */
N_("Runs when the backoff has expired.")
/* Translators: no-successor of the listing kraft_election */
N_("Starts a trial election, because no node of a better rank has won in time.")
/* Translators: def-give-up of the listing kraft_election */
N_("Runs when a trial election has failed.")
/* Translators: no-chance of the listing kraft_election */
N_("Checks whether the node has no leader to return to after its lost trial election. The node goes back"
   " to waiting either way. Its epoch has not changed, and it has disturbed nobody.")
/* Translators: waits-again of the listing kraft_election */
N_("Waits for a leader again, because the node has none to return to.")
/* Translators: else-had-leader of the listing kraft_election */
N_("The node still remembers a leader of this epoch.")
/* Translators: back-to-leader of the listing kraft_election */
N_("Follows the remembered leader again, and tries to fetch from it.")
/* Translators: section-fetching of the listing kraft_election */
N_("Fetching replicates the log, and also tells leader and follower that the other is alive. Each entry "
   "of the log is just its epoch.")
/* Translators: def-follow of the listing kraft_election */
N_("Runs when this node has found its leader.")
/* Translators: become-follower of the listing kraft_election */
N_("Whatever the node was before, it is now a follower.")
/* Translators: store-leader of the listing kraft_election */
N_("Writes the leader to the disk. Kafka keeps the leader in its quorum-state file, where it survives a "
   "crash.")
/* Translators: follow-watches of the listing kraft_election */
N_("Starts the fetch timeout, because the node now expects answers from this leader.")
/* Translators: call-fetch of the listing kraft_election */
N_("Sends the first fetch, which also tells the leader that this node follows it.")
/* Translators: def-watch-leader of the listing kraft_election */
N_("Starts or restarts the wait for the leader’s answer.")
/* Translators: stop-backoff of the listing kraft_election */
N_("Stops any backoff after a resignation, because the fetch timeout replaces it.")
/* Translators: fetch-timer of the listing kraft_election */
N_("Starts or restarts the timer for the leader’s answer. Unlike Raft’s election timeout, the fetch "
   "timeout is not random.")
/* Translators: def-fetch of the listing kraft_election */
N_("Runs at regular intervals for as long as this node follows.")
/* Translators: fetch of the listing kraft_election */
N_("The follower asks what comes after its last entry. From the request and the answer, each side learns"
   " that the other is alive.")
/* Translators: next-fetch of the listing kraft_election */
N_("Schedules the next fetch. In Kafka, the leader holds the request for this long if it has nothing "
   "new. Here the follower waits instead.")
/* Translators: def-on-fetch of the listing kraft_election */
N_("Handles Fetch: a follower asks for new entries.")
/* Translators: if-old-follower of the listing kraft_election */
N_("Is the sender still in an earlier epoch?")
/* Translators: return-old-follower of the listing kraft_election */
N_("Returns without sending entries. The sender has just been told that its epoch is over.")
/* Translators: if-not-leader of the listing kraft_election */
N_("Has this node resigned or restarted?")
/* Translators: not-leader of the listing kraft_election */
N_("Ignores the fetch. The sender will notice that it gets no answer.")
/* Translators: add-fetching of the listing kraft_election */
N_("Records that the sender fetches. It evidently knows its leader, and needs no announcement.")
/* Translators: add-active of the listing kraft_election */
N_("Counts the sender towards the leader’s quorum.")
/* Translators: if-quorum of the listing kraft_election */
N_("Has a majority fetched, counting the leader itself?")
/* Translators: quorum of the listing kraft_election */
N_("Restarts the quorum timer, so the leader may carry on for another period.")
/* Translators: unpack-tail of the listing kraft_election */
N_("The request says where the follower’s log ends.")
/* Translators: if-same-epoch of the listing kraft_election */
N_("Does the follower have an entry of this epoch? Then it has all earlier entries too.")
/* Translators: known-match of the listing kraft_election */
N_("Looks up how many entries the follower is known to have. Fetches can be reordered, so the leader may"
   " already know of a longer log.")
/* Translators: note-match of the listing kraft_election */
N_("The leader records how much of the log this follower has.")
/* Translators: answer-fetch of the listing kraft_election */
N_("The leader answers with its log. Real Kafka sends only the entries that are missing.")
/* Translators: call-try-commit of the listing kraft_election */
N_("Tries to commit more entries, because this follower may complete a majority for them.")
/* Translators: def-on-fetch-reply of the listing kraft_election */
N_("Handles the leader’s answer to a Fetch.")
/* Translators: fetch-reply-observes of the listing kraft_election */
N_("A message from a later epoch first moves this node to that epoch.")
/* Translators: stale-reply of the listing kraft_election */
N_("Checks whether the answer is from an earlier epoch, and so out of date.")
/* Translators: other-leader of the listing kraft_election */
N_("Checks whether this node has stopped following the sender in the meantime.")
/* Translators: if-other-leader of the listing kraft_election */
N_("Does the answer come too late?")
/* Translators: return-other-leader of the listing kraft_election */
N_("Ignores the late answer.")
/* Translators: hear-leader of the listing kraft_election */
N_("Records that the leader has answered. From now on this node grants no pre-votes, until it loses the "
   "leader itself.")
/* Translators: fetch-timer-anew of the listing kraft_election */
N_("The fetch timeout starts again.")
/* Translators: if-newer-log of the listing kraft_election */
N_("Is the leader’s log more up to date than this node’s?")
/* Translators: copy-log of the listing kraft_election */
N_("The follower adopts the leader’s log. Entries that only an old leader had are discarded.")
/* Translators: fetch-on of the listing kraft_election */
N_("The next fetch doubles as the acknowledgment, so it is sent at once.")
/* Translators: def-client-write of the listing kraft_election */
N_("Runs when a client’s write reaches the leader.")
/* Translators: append-write of the listing kraft_election */
N_("Appends the write to the leader’s log. The entry is not committed yet. The leader’s log determines "
   "the order of all writes.")
/* Translators: for-waiting of the listing kraft_election */
N_("Loops over the followers that are known to have an entry of this epoch. They are waiting for "
   "something new.")
/* Translators: answer-waiting of the listing kraft_election */
N_("Sends the follower the log with the new entry at once.")
/* Translators: def-try-commit of the listing kraft_election */
N_("Commits as much of the log as is safe.")
/* Translators: own-log of the listing kraft_election */
N_("Reads this node’s log. Each entry is the epoch in which it was written.")
/* Translators: sort-matches of the listing kraft_election */
N_("This lists how many entries each follower has, from fewest to most.")
/* Translators: own-size of the listing kraft_election */
N_("Adds the length of the leader’s log at the end, because the leader has the most entries.")
/* Translators: majority-index of the listing kraft_election */
N_("This is the highest index that more than half of all nodes have.")
/* Translators: if-committed of the listing kraft_election */
N_("Is that entry committed already? The commit index, which Kafka calls the high watermark, only moves "
   "forward.")
/* Translators: return-committed of the listing kraft_election */
N_("Returns without committing, because no new entry has reached a majority.")
/* Translators: if-old-entry of the listing kraft_election */
N_("Is the entry from an earlier epoch?")
/* Translators: old-entry of the listing kraft_election */
N_("Returns without committing. An entry from an earlier epoch is committed only together with an entry "
   "of the current epoch.")
/* Translators: commit of the listing kraft_election */
N_("The entry is committed: a majority has it, so no later leader can win without it.")
/* Translators: section-resigning of the listing kraft_election */
N_("A leader that gives up tells its followers, so that they need not wait for their fetch timeout.")
/* Translators: def-watch-quorum of the listing kraft_election */
N_("Starts a period in which a majority must fetch.")
/* Translators: first-active of the listing kraft_election */
N_("Empties the set of followers that have fetched in this period.")
/* Translators: quorum-timer of the listing kraft_election */
N_("Starts the timer that makes the leader resign after one and a half fetch timeouts.")
/* Translators: def-resign of the listing kraft_election */
N_("Runs when too few followers have fetched for a whole period.")
/* Translators: resign of the listing kraft_election */
N_("Tells the other nodes that this leader resigns. The leader has lost touch with the majority, which "
   "may already have elected another leader.")
/* Translators: resign-waits of the listing kraft_election */
N_("Steps down and waits for a new leader. The node never leads this epoch again.")
/* Translators: def-shutdown of the listing kraft_election */
N_("Runs on a graceful shutdown. The node stops afterwards.")
/* Translators: if-leads of the listing kraft_election */
N_("Is this node the leader? Only a leader has anything to announce.")
/* Translators: shut-down of the listing kraft_election */
N_("Tells the other nodes that this leader resigns. The followers can elect a successor at once, without"
   " waiting for their fetch timeout.")
/* Translators: def-end-epoch of the listing kraft_election */
N_("Tells all other nodes that this leader resigns.")
/* Translators: rank-successors of the listing kraft_election */
N_("Followers with more of the log rank first, because they can get the most votes.")
/* Translators: for-successors of the listing kraft_election */
N_("Every other node is told its rank.")
/* Translators: send-end of the listing kraft_election */
N_("Sends EndQuorumEpoch with the peer’s rank. Kafka repeats the message until it is acknowledged; here "
   "it is sent once.")
/* Translators: def-on-end-epoch of the listing kraft_election */
N_("Handles EndQuorumEpoch: the leader resigns.")
/* Translators: if-old-end of the listing kraft_election */
N_("Is the resignation from an earlier epoch?")
/* Translators: old-end of the listing kraft_election */
N_("Ignores the resignation, because its epoch is over.")
/* Translators: if-no-leader of the listing kraft_election */
N_("Had this node not heard who leads this epoch?")
/* Translators: learn-leader of the listing kraft_election */
N_("Follows the sender, because only the leader of this epoch can resign from it.")
/* Translators: if-asks-already of the listing kraft_election */
N_("Is the node already holding a trial election?")
/* Translators: asks-already of the listing kraft_election */
N_("Returns, so the node continues its trial election.")
/* Translators: if-preferred of the listing kraft_election */
N_("Is this node the preferred successor?")
/* Translators: succeed of the listing kraft_election */
N_("Starts a trial election at once. The preferred successor does not wait at all.")
/* Translators: if-no-preference of the listing kraft_election */
N_("Has the leader ranked no successors? That is so after it has restarted.")
/* Translators: no-preference of the listing kraft_election */
N_("Starts a trial election at once. No follower backs off, so they may split the vote.")
/* Translators: else-back-off of the listing kraft_election */
N_("Another node should try first.")
/* Translators: back-off of the listing kraft_election */
N_("The node no longer defends the old leader, and will grant pre-votes.")
/* Translators: stop-fetch-timer of the listing kraft_election */
N_("Stops the fetch timeout, because the backoff replaces it.")
/* Translators: backoff-share of the listing kraft_election */
N_("Computes this node’s backoff as a share of the shortest election timeout. The backoff doubles with "
   "each rank, so that the successors do not split the vote.")
/* Translators: backoff of the listing kraft_election */
N_("Converts the share to seconds. The last successor waits for half of the shortest election timeout.")
/* Translators: start-backoff of the listing kraft_election */
N_("Starts the backoff timer. The node stands for election itself unless a new leader appears in time.")
/* Translators: section-epochs of the listing kraft_election */
N_("The remaining methods start a node, and keep its epoch, role and timers consistent.")
/* Translators: def-observe of the listing kraft_election */
N_("Compares the epoch of a message with this node’s own.")
/* Translators: if-higher-epoch of the listing kraft_election */
N_("Has a later epoch begun?")
/* Translators: higher-epoch of the listing kraft_election */
N_("A node that sees a later epoch adopts it, whatever its role was. Even a pre-vote request can have "
   "that effect.")
/* Translators: higher-epoch-waits of the listing kraft_election */
N_("Makes this node wait for a leader. The node does not know yet whether the new epoch has one.")
/* Translators: def-fence of the listing kraft_election */
N_("Rejects a request from an earlier epoch, and tells whether it did so.")
/* Translators: fence of the listing kraft_election */
N_("Sends FencedLeaderEpoch to the sender. That is how a leader or follower that was cut off learns that"
   " its epoch is over.")
/* Translators: return-fenced of the listing kraft_election */
N_("Returns whether the request was rejected, so that the caller can ignore it.")
/* Translators: def-on-fenced of the listing kraft_election */
N_("Handles the rejection of a request from an earlier epoch.")
/* Translators: fenced-observes of the listing kraft_election */
N_("The node adopts the later epoch, unless it has done so already.")
/* Translators: def-enter of the listing kraft_election */
N_("Moves this node to a new epoch.")
/* Translators: new-epoch of the listing kraft_election */
N_("Writes the new epoch to the disk, before any message is sent. Kafka’s epoch is Raft’s term.")
/* Translators: new-vote of the listing kraft_election */
N_("Clears the node’s vote, because it has not voted in the new epoch.")
/* Translators: no-stored-leader of the listing kraft_election */
N_("Clears the stored leader, because the node knows no leader of the new epoch.")
/* Translators: def-become of the listing kraft_election */
N_("Changes this node’s role, and discards everything that belonged to the old one.")
/* Translators: new-role of the listing kraft_election */
N_("Records the role: True for a candidate, “pre” for a pre-candidate, and otherwise False.")
/* Translators: new-leader of the listing kraft_election */
N_("Records which node this one regards as the leader, or None.")
/* Translators: no-votes of the listing kraft_election */
N_("Empties the sets of nodes that have said yes and no to this one.")
/* Translators: no-followers of the listing kraft_election */
N_("Empties both sets of fetching followers. A leader keeps one set for its announcements, and one for "
   "its quorum.")
/* Translators: no-match of the listing kraft_election */
N_("Resets the followers’ progress and the commit index. A leader tracks how much of the log each "
   "follower has, and how much is committed.")
/* Translators: not-fetched of the listing kraft_election */
N_("Records that no leader has answered the node in its new role.")
/* Translators: stop-timers of the listing kraft_election */
N_("Stops the election timer. Each role has its own timers, so all those of the old role are stopped.")
/* Translators: stop-fetch-timeout of the listing kraft_election */
N_("The node no longer waits for its old leader.")
/* Translators: stop-no-successor of the listing kraft_election */
N_("Any backoff is over.")
/* Translators: stop-fetching of the listing kraft_election */
N_("The node no longer fetches from its old leader.")
/* Translators: stop-announcing of the listing kraft_election */
N_("If the node was leading, its announcements stop.")
/* Translators: stop-quorum of the listing kraft_election */
N_("If the node was leading, it no longer checks its quorum.")
/* Translators: def-wait-for-leader of the listing kraft_election */
N_("Runs when the node has no leader. Kafka calls this state Unattached.")
/* Translators: unattached of the listing kraft_election */
N_("The node follows nobody, and is not a candidate.")
/* Translators: wait-timer of the listing kraft_election */
N_("Starts the election timer. If no leader appears within a random timeout, the node tries to become "
   "one.")
/* Translators: if-first-boot of the listing kraft_election */
N_("Is the disk empty? It is empty only when the node starts for the first time.")
/* Translators: first-disk of the listing kraft_election */
N_("Stores epoch 0 and an empty log on the disk. Epoch, vote, leader and log are the persistent state.")
/* Translators: boot of the listing kraft_election */
N_("Waits for a leader, because there is none to fetch from yet.")
/* Translators: def-recover of the listing kraft_election */
N_("Runs when the node restarts after a crash.")
/* Translators: recover of the listing kraft_election */
N_("Reads the stored leader from the disk. Epoch, vote and log are on disk, and so is the leader of that"
   " epoch.")
/* Translators: if-led of the listing kraft_election */
N_("Did this node lead that epoch?")
/* Translators: start-resigned of the listing kraft_election */
N_("Schedules a call of announce for the node’s next step. That call tells the other nodes that this "
   "former leader has resigned.")
/* Translators: if-resigned of the listing kraft_election */
N_("Has this node just restarted in an epoch that it led?")
/* Translators: return-resigned of the listing kraft_election */
N_("Returns here, because a node that has resigned does not announce itself as the leader.")
/* Translators: announce-end of the listing kraft_election */
N_("Sends EndQuorumEpoch to all other nodes. The followers need not wait for their fetch timeout. This "
   "node has forgotten how much of the log they have, and so ranks none of them.")
/* Translators: if-no-stored-leader of the listing kraft_election */
N_("Did the node know no leader, or was it the leader itself?")
/* Translators: recover-waits of the listing kraft_election */
N_("Waits for a leader. A former leader never resumes its old epoch.")
/* Translators: else-stored-leader of the listing kraft_election */
N_("The node was following another one.")
/* Translators: rejoin of the listing kraft_election */
N_("Follows the stored leader. The node fetches at once. If the leader is gone, the fetch timeout will "
   "expire.")
/* Translators: def-start-election of the listing kraft_election */
N_("Runs when you ask this node to start an election.")
/* Translators: if-leader of the listing kraft_election */
N_("Is this node the leader already?")
/* Translators: still-leading of the listing kraft_election */
N_("Announces this leader again to the nodes that do not fetch. A leader has nothing to win.")
/* Translators: else-campaign of the listing kraft_election */
N_("The node does not lead.")
/* Translators: campaign of the listing kraft_election */
N_("Asks for pre-votes, to find out first whether this node could win.")
/* Translators: def-has-chosen of the listing kraft_election */
N_("Tells whether this node must refuse its vote to the candidate.")
/* Translators: own-choice of the listing kraft_election */
N_("This is the node’s vote in the current epoch, or None.")
/* Translators: has-voted of the listing kraft_election */
N_("The node has chosen if it has voted for another candidate, or knows that the epoch has had a leader.")
/* Translators: def-tell of the listing kraft_election */
N_("Sends a message to one node.")
/* Translators: send of the listing kraft_election */
N_("Sends the message with this node’s epoch. Every message carries an epoch, which is how news of a "
   "later one spreads.")
/* Translators: def-tail of the listing kraft_election */
N_("Summarizes how up to date this node’s log is.")
/* Translators: epoch-and-length of the listing kraft_election */
N_("The result is the epoch of the last entry and the number of entries. Python compares such pairs in "
   "exactly that order.")
/* Translators: def-is-majority of the listing kraft_election */
N_("Tells whether this many nodes are a majority.")
/* Translators: more-than-half of the listing kraft_election */
N_("Returns whether the count is more than half of all nodes. All configured nodes count. Exactly half "
   "is not enough: the other half could elect a leader too.")
/* Translators: def-leads of the listing kraft_election */
N_("Tells whether this node acts as the leader.")
/* Translators: return-leads of the listing kraft_election */
N_("Returns whether this node regards itself as the leader. That belief may be out of date.")
/* Translators: based-on of the listing kraft_election */
N_("Names the built-in algorithm that this program is based on. An edited copy of this program is "
   "checked against the guarantees of KRaft.")
/* Translators: election-timeout of the listing kraft_election */
N_("Sets the default range of the election timeout, in seconds. The three durations here are the "
   "defaults of Kafka, and a scenario can override each of them.")
/* Translators: fetch-timeout of the listing kraft_election */
N_("Sets the default fetch timeout, in seconds. A follower suspects its leader after one fetch timeout "
   "without an answer.")
/* Translators: fetch-wait of the listing kraft_election */
N_("Sets the default time between two fetches, in seconds. The interval must be well below the fetch "
   "timeout.")
/* Translators: message-ids of the listing kraft_election */
N_("Maps each message’s name to its id. The code and the stage use the name on the left; scenarios, "
   "faults and JSON use the id on the right.")
/* Translators: class of the listing lease_lock */
N_("The node with the lowest id is the API server, which stores the lease. All others are controllers, "
   "such as Kubernetes schedulers, and only the holder of the lease does any work.")
/* Translators: first-lease of the listing lease_lock */
N_("A controller remembers the lease as it last saw it. Every update of the lease has the next version "
   "number.")
/* Translators: flags of the listing lease_lock */
N_("These record whether the controller has asked for the lease since it started, whether the lease has "
   "run out, and whether a renewal is in progress.")
/* Translators: first-releasing of the listing lease_lock */
N_("This records that the leader has missed its deadline, and is trying to release the lease.")
/* Translators: def-poll of the listing lease_lock */
N_("Runs on every controller at regular intervals.")
/* Translators: if-awaits-release of the listing lease_lock */
N_("Is this leader trying to release the lease?")
/* Translators: await-release of the listing lease_lock */
N_("Schedules the next poll without renewing the lease. The timer keeps running, for the time after the "
   "node has stepped down.")
/* Translators: no-poll of the listing lease_lock */
N_("Returns without sending a request. A leader that has missed its deadline makes no further attempt to"
   " renew.")
/* Translators: if-holder of the listing lease_lock */
N_("Does this node lead and hold the lease?")
/* Translators: call-renew of the listing lease_lock */
N_("Asks the API server to renew the lease, which the leader must keep doing.")
/* Translators: else-look of the listing lease_lock */
N_("Every other controller watches the lease.")
/* Translators: look of the listing lease_lock */
N_("Sends GET to the API server to read the lease. A standby never asks the leader whether it is alive. "
   "It only checks whether the lease keeps changing.")
/* Translators: if-first-try of the listing lease_lock */
N_("Is this the leader’s first attempt since its last successful renewal?")
/* Translators: set-renewing of the listing lease_lock */
N_("Records that a renewal is in progress, so that further attempts do not extend the deadline.")
/* Translators: renewal-timer of the listing lease_lock */
N_("Starts the timer for the renew deadline. The leader must renew the lease before the timer expires, "
   "or stop leading.")
/* Translators: next-poll of the listing lease_lock */
N_("Each poll schedules the next one.")
/* Translators: def-on-lease of the listing lease_lock */
N_("Handles the API server’s reply to any request. It always contains the current lease.")
/* Translators: changed of the listing lease_lock */
N_("Has the lease been updated since this node last saw it?")
/* Translators: current of the listing lease_lock */
N_("Checks whether the reply is at least as new as the version that this node knows. A reply with an "
   "older version has been overtaken by a later one, and is ignored.")
/* Translators: mine of the listing lease_lock */
N_("Checks whether the lease names this node as its holder. A restarted controller has a new identity. "
   "Its id in the lease counts only if it has asked for the lease since then.")
/* Translators: if-still-mine of the listing lease_lock */
N_("Is this node trying to release a lease that still names it?")
/* Translators: release-late of the listing lease_lock */
N_("Asks the API server to release the lease. The release names the version that the node has just read."
   " If that is outdated, the reply causes another attempt.")
/* Translators: if-not-mine of the listing lease_lock */
N_("Has the lease been released, or taken by another node?")
/* Translators: end-release of the listing lease_lock */
N_("Stops the release timer. Nothing is left to release, so the node need not wait for the second "
   "deadline.")
/* Translators: call-give-up of the listing lease_lock */
N_("Only now does the leader stop its work.")
/* Translators: if-reply-lost of the listing lease_lock */
N_("Does this node hold the lease without having been told?")
/* Translators: reply-lost of the listing lease_lock */
N_("Renews the lease before relying on it, because the node does not know how old this update is.")
/* Translators: if-free of the listing lease_lock */
N_("Is the lease free? It is before its first holder, and after a release.")
/* Translators: see-free of the listing lease_lock */
N_("The node notes the version that its request must name.")
/* Translators: no-holder of the listing lease_lock */
N_("Records that the lease has no holder.")
/* Translators: if-stands-by of the listing lease_lock */
N_("Is this node a standby?")
/* Translators: free-leader of the listing lease_lock */
N_("Forgets the leader, because the previous holder no longer leads.")
/* Translators: acquire of the listing lease_lock */
N_("Requests the free lease. A free lease can be taken at once. The first request to arrive gets it.")
/* Translators: if-changed of the listing lease_lock */
N_("Has the lease been acquired or renewed?")
/* Translators: see-version of the listing lease_lock */
N_("The node notes the new version.")
/* Translators: see-holder of the listing lease_lock */
N_("Records who holds the lease.")
/* Translators: if-mine of the listing lease_lock */
N_("Did this node make the update itself?")
/* Translators: call-lead of the listing lease_lock */
N_("Makes this node the leader, or keeps it leading after a renewal.")
/* Translators: if-lost of the listing lease_lock */
N_("Does this node still lead, although another node holds the lease?")
/* Translators: lost of the listing lease_lock */
N_("Does nothing, so the node keeps leading although another node holds the lease. To client-go this is "
   "just a failed renewal, which it retries until the renew deadline. Until then there are two leaders.")
/* Translators: else-follow of the listing lease_lock */
N_("This node is a standby.")
/* Translators: call-follow of the listing lease_lock */
N_("Accepts the updated lease, and goes on waiting as a standby.")
/* Translators: if-expired of the listing lease_lock */
N_("Is the lease still unchanged after its whole duration?")
/* Translators: take-over of the listing lease_lock */
N_("Requests the expired lease. The node does not know what has become of the old leader. It relies on "
   "that leader having stopped at its own deadline.")
/* Translators: def-acquire of the listing lease_lock */
N_("Asks the API server for the lease.")
/* Translators: set-asked of the listing lease_lock */
N_("Records that this node has asked for the lease. From now on, this node’s id in the lease refers to "
   "this incarnation of it.")
/* Translators: send-acquire of the listing lease_lock */
N_("Sends ACQUIRE with the version that this node last saw. If two nodes ask, the version decides: the "
   "second request names an outdated one.")
/* Translators: def-renew of the listing lease_lock */
N_("Asks the API server to extend the lease.")
/* Translators: renew of the listing lease_lock */
N_("Sends RENEW to the API server. A renewal changes only the version. As long as the lease keeps "
   "changing, no standby takes it.")
/* Translators: def-lead of the listing lease_lock */
N_("Runs when the API server has recorded this node as the holder.")
/* Translators: not-renewing of the listing lease_lock */
N_("Records that no renewal is outstanding.")
/* Translators: stop-renewal-timer of the listing lease_lock */
N_("Stops the timer for the renew deadline. The next renewal gets a deadline of its own.")
/* Translators: if-leads-already of the listing lease_lock */
N_("Was this a renewal?")
/* Translators: renewed of the listing lease_lock */
N_("Returns, because this node already leads. The leader may carry on until its next deadline.")
/* Translators: lead of the listing lease_lock */
N_("Records this node as the leader. This controller now does the work, and all others stand by.")
/* Translators: lead-stops-lease-timer of the listing lease_lock */
N_("Stops the lease timer, because a leader does not wait for its own lease to run out.")
/* Translators: first-renewal of the listing lease_lock */
N_("Schedules the next poll, which will renew the lease.")
/* Translators: def-follow of the listing lease_lock */
N_("Runs when a standby sees that the lease has changed.")
/* Translators: if-old-name of the listing lease_lock */
N_("Was the lease taken by this node before it restarted?")
/* Translators: old-name of the listing lease_lock */
N_("Records no leader, although the lease names this node. A leader that crashes and restarts at once "
   "has a new identity, and must wait like every other standby.")
/* Translators: if-new-leader of the listing lease_lock */
N_("Is the holder a different node from the known leader?")
/* Translators: follow of the listing lease_lock */
N_("Records the holder as the leader. This node stands by, and leaves the work to the holder.")
/* Translators: else-same-leader of the listing lease_lock */
N_("The holder is the same as before.")
/* Translators: see-renewal of the listing lease_lock */
N_("Keeps the same leader, which has renewed the lease. The leader was alive when it made this update.")
/* Translators: follow-not-expired of the listing lease_lock */
N_("The lease is valid again for its whole duration.")
/* Translators: lease-timer of the listing lease_lock */
N_("Restarts the timer for the lease duration. The node measures from the moment it sees the change, by "
   "its own clock. Clocks may therefore show different times, but must run at about the same rate.")
/* Translators: def-expire of the listing lease_lock */
N_("Runs when a standby has seen no change for the whole lease duration.")
/* Translators: expire of the listing lease_lock */
N_("Marks the lease as expired. The holder no longer counts as the leader. A crash is never noticed "
   "sooner than this.")
/* Translators: def-give-up of the listing lease_lock */
N_("Runs when the leader has failed to renew the lease before its deadline.")
/* Translators: if-first-deadline of the listing lease_lock */
N_("Has the renewal just failed? With ReleaseOnCancel, client-go then tries to release the lease.")
/* Translators: begin-release of the listing lease_lock */
N_("Records that the leader is now trying to release the lease. The release comes first, and the "
   "leader’s work is cancelled after it.")
/* Translators: read-to-release of the listing lease_lock */
N_("Sends GET to the API server, because a release needs the current version. A server that did not "
   "answer the renewals may not answer this either.")
/* Translators: release-timer of the listing lease_lock */
N_("Starts a second renew deadline for the release. The release may take as long as the renewal, so the "
   "margin shrinks by one renew deadline.")
/* Translators: still-leads of the listing lease_lock */
N_("Returns without stepping down. With the default settings, the lease can expire during the release, "
   "and then two nodes lead.")
/* Translators: not-releasing of the listing lease_lock */
N_("The release has ended, whether or not it succeeded.")
/* Translators: give-up of the listing lease_lock */
N_("Steps down. The leader must stop before the standbys consider the lease expired. The deadline counts"
   " from the first failed attempt, so a leader that wakes from a long pause leads for one more "
   "deadline.")
/* Translators: forget-lease of the listing lease_lock */
N_("Forgets the lease, because in Kubernetes the process exits and is restarted.")
/* Translators: forget-identity of the listing lease_lock */
N_("Forgets that the node has asked for the lease or was renewing it. The restarted process has a new "
   "identity.")
/* Translators: if-can-release of the listing lease_lock */
N_("Does this node lead and hold the lease? Only the holder has a lease to release.")
/* Translators: release of the listing lease_lock */
N_("Asks the API server to release the lease. The next standby that polls can take the lease, instead of"
   " waiting for it to expire.")
/* Translators: keep-lease of the listing lease_lock */
N_("Without ReleaseOnCancel, client-go leaves the lease as it is. The standbys wait as long as after a "
   "crash.")
/* Translators: section-server of the listing lease_lock */
N_("Only the API server runs these methods. Here it is a single node; in Kubernetes there can be "
   "several, backed by one etcd cluster.")
/* Translators: def-on-get of the listing lease_lock */
N_("Handles GET: a controller wants to see the lease.")
/* Translators: show of the listing lease_lock */
N_("Replies with the current lease. Reading the lease does not change it, so nothing is granted or "
   "refused.")
/* Translators: def-on-acquire of the listing lease_lock */
N_("Handles ACQUIRE: a controller wants the lease.")
/* Translators: update-acquire of the listing lease_lock */
N_("Tries to record the sender as the holder.")
/* Translators: def-on-renew of the listing lease_lock */
N_("Handles RENEW: the holder wants to keep the lease.")
/* Translators: update-renew of the listing lease_lock */
N_("Tries to record the sender as the holder again. To the server, a renewal is the same update as an "
   "acquisition.")
/* Translators: def-on-release of the listing lease_lock */
N_("Handles RELEASE: the holder gives the lease up.")
/* Translators: update-release of the listing lease_lock */
N_("Tries to clear the holder, as the sender asks.")
/* Translators: def-update of the listing lease_lock */
N_("This is a compare-and-swap: the lease changes only if the request names its current version.")
/* Translators: server-disk of the listing lease_lock */
N_("Reads the server’s disk, where the lease survives a crash.")
/* Translators: stale of the listing lease_lock */
N_("Has the lease changed since the sender saw it?")
/* Translators: taken of the listing lease_lock */
N_("Does a controller other than the sender hold the lease?")
/* Translators: if-conflict of the listing lease_lock */
N_("Has another controller got there first?")
/* Translators: conflict of the listing lease_lock */
N_("Rejects the request, because another controller was faster. This is the whole election: the first "
   "request wins, and all others are rejected.")
/* Translators: if-outdated of the listing lease_lock */
N_("Is the version outdated for another reason?")
/* Translators: outdated of the listing lease_lock */
N_("Rejects the request, because its version is outdated. An earlier request from the same node has "
   "changed the lease, or the lease has been released.")
/* Translators: if-release of the listing lease_lock */
N_("Is this a release?")
/* Translators: clear of the listing lease_lock */
N_("Stores the lease without a holder. A release is an update like any other, and needs the current "
   "version.")
/* Translators: else-grant of the listing lease_lock */
N_("The request names the current version.")
/* Translators: grant of the listing lease_lock */
N_("Stores the sender as the holder. The server does not check whether the old lease has expired. It "
   "leaves that to the controllers.")
/* Translators: reply-update of the listing lease_lock */
N_("The sender learns whether its update was applied.")
/* Translators: def-store of the listing lease_lock */
N_("Writes a new version of the lease.")
/* Translators: next-version of the listing lease_lock */
N_("Increments the version of the lease. Every request that is based on an earlier version will now "
   "fail.")
/* Translators: write-holder of the listing lease_lock */
N_("Writes the holder to the disk. For the server, the leader is whoever holds the lease.")
/* Translators: def-reply of the listing lease_lock */
N_("Answers a controller.")
/* Translators: answer of the listing lease_lock */
N_("Sends LEASE to the controller. Every reply contains the lease as it is now.")
/* Translators: section-housekeeping of the listing lease_lock */
N_("The remaining methods start a node, and give names to some recurring expressions.")
/* Translators: def-start of the listing lease_lock */
N_("Runs at boot, and when the node restarts after a crash.")
/* Translators: if-server of the listing lease_lock */
N_("Is this node the API server?")
/* Translators: start-disk of the listing lease_lock */
N_("Reads the server’s disk. Only the server keeps anything on disk.")
/* Translators: first-version of the listing lease_lock */
N_("Keeps the stored version, or sets it to 0 on the first start. A new lease has no holder.")
/* Translators: stored-holder of the listing lease_lock */
N_("Takes the stored holder as the leader. After a crash, the server still knows who holds the lease.")
/* Translators: boot of the listing lease_lock */
N_("A controller starts by looking at the lease, which may be free.")
/* Translators: def-start-election of the listing lease_lock */
N_("Runs when the node starts, and when you ask it to start an election.")
/* Translators: if-controller of the listing lease_lock */
N_("Is this node a controller? The API server never competes.")
/* Translators: call-poll of the listing lease_lock */
N_("Polls the lease at once, which is all that a controller can do to compete.")
/* Translators: def-schedule-poll of the listing lease_lock */
N_("Starts the timer for the next poll.")
/* Translators: if-polls-as-leader of the listing lease_lock */
N_("Is this node the leader?")
/* Translators: leader-period of the listing lease_lock */
N_("The leader renews at a fixed interval.")
/* Translators: standby-period of the listing lease_lock */
N_("Schedules the next poll after a random time. Standbys add random jitter, so that they do not all ask"
   " at once.")
/* Translators: def-request of the listing lease_lock */
N_("Sends an update to the API server.")
/* Translators: send-request of the listing lease_lock */
N_("Sends the request to the API server, with the version that it is based on. The request may be lost, "
   "and so may the reply.")
/* Translators: def-holds-lease of the listing lease_lock */
N_("Tells whether this node may renew or release the lease.")
/* Translators: holds of the listing lease_lock */
N_("Was this node the holder when it last saw the lease?")
/* Translators: leads-and-holds of the listing lease_lock */
N_("Returns whether this node both holds the lease and leads. A leader that has seen another holder "
   "still leads, but must not overwrite that holder.")
/* Translators: def-server of the listing lease_lock */
N_("Returns the id of the API server.")
/* Translators: return-server of the listing lease_lock */
N_("Returns the lowest id, which is the API server’s. Controllers need to know only the server, and not "
   "each other.")
/* Translators: based-on of the listing lease_lock */
N_("Names the built-in algorithm that this program is based on. An edited copy of this program is "
   "checked against the guarantees of the lease lock.")
/* Translators: timely-answers of the listing lease_lock */
N_("Declares that this lock relies on timely answers. The renew deadline counts from an answer, so a "
   "late answer keeps a leader beyond its lease.")
/* Translators: stores of the listing lease_lock */
N_("One node stores the lease: the API server.")
/* Translators: retry-period of the listing lease_lock */
N_("Sets the default range of the time between two polls, in seconds. The three durations here are the "
   "defaults of Kubernetes, and a scenario can override each of them.")
/* Translators: lease-duration of the listing lease_lock */
N_("Sets the default lease duration, in seconds. A standby requests the lease after it has seen no "
   "change for one lease duration.")
/* Translators: renew-deadline of the listing lease_lock */
N_("Sets how many seconds the leader has by default to renew the lease. The deadline must be shorter "
   "than the lease duration, so that the old leader stops before a new one starts.")
/* Translators: class of the listing raft_election */
N_("Every node runs this same program. No node ranks above another, and any of them can become the "
   "leader.")
/* Translators: live-quorum of the listing raft_election */
N_("This is a deliberate bug: it counts only the nodes that have answered, as if all others were down.")
/* Translators: if-live-majority of the listing raft_election */
N_("Is this node a candidate with the votes of more than half of the nodes that answered?")
/* Translators: live-majority of the listing raft_election */
N_("Makes this node the leader without a real majority, which is a deliberate bug. A node that does not "
   "answer may merely be out of reach. Beyond a partition, another candidate can count in the same way "
   "and win the same term.")
/* Translators: return-live-majority of the listing raft_election */
N_("The node believes that it has won, so it starts no new election.")
/* Translators: if-candidate of the listing raft_election */
N_("Was this node a candidate that was waiting for votes?")
/* Translators: no-majority of the listing raft_election */
N_("The vote was split, or too few nodes answered. The node discards its votes and tries again.")
/* Translators: else-follower of the listing raft_election */
N_("The node is a follower.")
/* Translators: no-leader of the listing raft_election */
N_("Forgets the leader, because the follower has neither heard from one nor granted a vote for a whole "
   "timeout. The timeouts are random, so one node usually times out first and wins before another one "
   "starts.")
/* Translators: call-become-candidate of the listing raft_election */
N_("The node stands for election.")
/* Translators: call-ask-pre-votes of the listing raft_election */
N_("With pre-vote, the node first finds out whether it could win.")
/* Translators: def-become-candidate of the listing raft_election */
N_("Starts an election in a new term.")
/* Translators: def-become-candidate-forced of the listing raft_election */
N_("Starts an election in a new term. It is forced if the leader itself has asked for it.")
/* Translators: start-election of the listing raft_election */
N_("Increments the term, because every election has a new one. Terms act as a logical clock, by which "
   "nodes recognize old messages and old leaders.")
/* Translators: vote-for-itself of the listing raft_election */
N_("The candidate votes for itself. Term and vote reach the disk before any message is sent.")
/* Translators: become-candidate of the listing raft_election */
N_("Makes this node a candidate and clears its leader, because the new term has no leader yet.")
/* Translators: own-vote of the listing raft_election */
N_("Starts a new count with the candidate’s own vote. Votes from earlier terms no longer count.")
/* Translators: own-answer of the listing raft_election */
N_("The node notes which nodes answer in this election.")
/* Translators: election-ends-lease of the listing raft_election */
N_("The node no longer defends its old leader.")
/* Translators: election-cancels-lease of the listing raft_election */
N_("Stops the lease timer, because the lease has ended early.")
/* Translators: candidate-timer of the listing raft_election */
N_("Restarts the election timer. If nobody wins before this timer expires, the node tries again.")
/* Translators: ask-votes of the listing raft_election */
N_("This is RequestVote. It says how up to date the candidate’s log is: the term of the last entry, and "
   "the number of entries.")
/* Translators: if-alone of the listing raft_election */
N_("Is the node’s own vote already a majority?")
/* Translators: alone-leads of the listing raft_election */
N_("Makes this node the leader at once, because a cluster of one node needs no further votes.")
/* Translators: def-on-vote of the listing raft_election */
N_("Handles RequestVote: a candidate asks for this node’s vote.")
/* Translators: def-on-vote-forced of the listing raft_election */
N_("Handles RequestVote: a candidate asks for this node’s vote. The request is forced if the leader "
   "itself wants this election.")
/* Translators: if-stands-by-leader of the listing raft_election */
N_("Does the candidate want to replace a leader that is evidently working?")
/* Translators: stand-by-leader of the listing raft_election */
N_("Ignores the request, because this node leads or has just heard from its leader. With leader "
   "stickiness the node does not even look at the term, so a node that can send but not receive cannot "
   "depose the leader.")
/* Translators: vote-observes of the listing raft_election */
N_("A request from a later term first moves this node to that term, in which it has not voted yet.")
/* Translators: not-granted of the listing raft_election */
N_("The answer is no unless the candidate passes all checks.")
/* Translators: if-old-candidate of the listing raft_election */
N_("A request from an earlier term belongs to an election that is over.")
/* Translators: old-candidate of the listing raft_election */
N_("Rejects the candidate, because its election is over. The rejection carries the current term, which "
   "makes the candidate give up.")
/* Translators: if-already-voted of the listing raft_election */
N_("A node votes for only one candidate per term. The same candidate may ask twice, because messages can"
   " be duplicated.")
/* Translators: if-voted-ever of the listing raft_election */
N_("Has this node voted in this term? MongoDB rejects even a repeated request from the same candidate.")
/* Translators: already-voted of the listing raft_election */
N_("Rejects the candidate, because this node has already voted. A node has one vote per term, so no term"
   " can have two majorities.")
/* Translators: if-stale-log of the listing raft_election */
N_("A leader must have every committed entry, so a candidate’s log must be at least as up to date as its"
   " voter’s. The last terms are compared first, and then the lengths.")
/* Translators: stale-log of the listing raft_election */
N_("Rejects the candidate, because its log is less up to date than this node’s. This is the election "
   "restriction. A committed entry is on a majority of nodes, so a candidate that lacks it cannot win.")
/* Translators: ignore-log of the listing raft_election */
N_("This is a deliberate bug: the election restriction is missing. A candidate that lacks a committed "
   "entry can win, and then overwrites that entry everywhere.")
/* Translators: grant-vote of the listing raft_election */
N_("The vote goes to the first candidate of the term whose log is sufficiently up to date. It reaches "
   "the disk before the reply is sent.")
/* Translators: grant-waits of the listing raft_election */
N_("Restarts the election timer, to give the candidate time to win. Otherwise the candidate’s own voters"
   " might start elections against it.")
/* Translators: if-refused of the listing raft_election */
N_("Has this node rejected the candidate, and is it running an election timer?")
/* Translators: refusal-waits of the listing raft_election */
N_("Restarts the election timer although the candidate was rejected. This is a deliberate bug: a "
   "candidate that cannot win keeps delaying those that could.")
/* Translators: send-vote-reply of the listing raft_election */
N_("The reply carries this node’s term, from which an outdated candidate learns that it is behind.")
/* Translators: def-on-vote-reply of the listing raft_election */
N_("Handles Vote, the reply to a RequestVote.")
/* Translators: vote-reply-observes of the listing raft_election */
N_("A reply from a later term ends this node’s candidacy.")
/* Translators: stale of the listing raft_election */
N_("Checks whether the reply is from an earlier term. A vote is valid only in the term in which it was "
   "cast.")
/* Translators: never-stale of the listing raft_election */
N_("Treats a reply from any term as current. This is a deliberate bug: votes from different terms can "
   "add up to a majority that no single term has.")
/* Translators: if-late-vote of the listing raft_election */
N_("A vote counts only in its own term, and only while that election is still open.")
/* Translators: call-count of the listing raft_election */
N_("Passes the reply on to be counted as a real vote, which counts only for a real candidate.")
/* Translators: def-count of the listing raft_election */
N_("Counts a vote or a pre-vote. The role is True for a vote, and “pre” for a pre-vote.")
/* Translators: if-late-either-vote of the listing raft_election */
N_("Does the reply belong to an election or a trial election that is over?")
/* Translators: late-vote of the listing raft_election */
N_("Ignores the reply. The election that this reply belongs to has already been won or abandoned.")
/* Translators: add-live of the listing raft_election */
N_("The sender counts as alive, whatever its answer.")
/* Translators: if-not-granted of the listing raft_election */
N_("A reply can grant or refuse the vote, and only granted votes count.")
/* Translators: refused of the listing raft_election */
N_("A rejection does not end the election. Only the granted votes are counted.")
/* Translators: call-count-pre-vote of the listing raft_election */
N_("Counts the pre-vote. Pre-votes decide only whether an election is worth holding.")
/* Translators: return-pre-vote of the listing raft_election */
N_("Returns before the real votes are counted, because pre-votes never make a leader.")
/* Translators: if-majority of the listing raft_election */
N_("A candidate needs the votes of more than half of all nodes, so that no other candidate can win the "
   "same term.")
/* Translators: majority of the listing raft_election */
N_("Makes this node the leader, because a majority has voted for it. A majority is more than half of all"
   " configured nodes, alive or not. It takes three out of four, and also three out of five.")
/* Translators: become-leader of the listing raft_election */
N_("Records this node as the leader, and ends its candidacy. Any two majorities share a node, and that "
   "node votes only once per term. No other node can therefore win this term by a majority.")
/* Translators: leader-stops-timer of the listing raft_election */
N_("Stops the election timer, because a leader does not wait for heartbeats.")
/* Translators: limit-commit of the listing raft_election */
N_("Limits the commit index to the log. That is needed only because a bug is on: a faulty leader may "
   "have replaced committed entries by a shorter log.")
/* Translators: append-noop of the listing raft_election */
N_("A new leader first appends a no-op entry of its own term. Committing that entry also commits all "
   "earlier ones.")
/* Translators: votes-done of the listing raft_election */
N_("Clears the votes, because the election is over.")
/* Translators: first-match of the listing raft_election */
N_("This is matchIndex: how many of the leader’s entries each follower is known to have. So far the "
   "leader knows of none.")
/* Translators: first-next of the listing raft_election */
N_("This is nextIndex: the first entry to send to each follower. The leader starts with its no-op, "
   "assuming that the followers have everything before it.")
/* Translators: first-heartbeat of the listing raft_election */
N_("The first heartbeat announces the new leader, before another node times out.")
/* Translators: none-active of the listing raft_election */
N_("No follower has replied to the new leader yet.")
/* Translators: first-quorum of the listing raft_election */
N_("From now on the leader checks that it still reaches a majority.")
/* Translators: commit-noop of the listing raft_election */
N_("Tries to commit the no-op entry. That succeeds at once only in a cluster of one node.")
/* Translators: def-observe of the listing raft_election */
N_("Compares the term of a message with this node’s own.")
/* Translators: if-higher-term of the listing raft_election */
N_("Every message carries a term, from which a node learns that it is out of date.")
/* Translators: higher-term of the listing raft_election */
N_("A node that sees a later term adopts it and becomes a follower. That is how a leader that was cut "
   "off or paused learns that its term is over.")
/* Translators: new-vote of the listing raft_election */
N_("Clears the node’s vote, because it has not voted in the new term.")
/* Translators: observe-follows of the listing raft_election */
N_("Makes this node a follower without a leader. The node does not know yet whether the new term has "
   "one.")
/* Translators: term-ends-lease of the listing raft_election */
N_("Ends the lease, so that the node no longer defends the leader of the old term.")
/* Translators: def-become-follower of the listing raft_election */
N_("Makes this node a follower of the given leader, or of nobody.")
/* Translators: if-deposed of the listing raft_election */
N_("Was this node the leader? A leader has no election timer running, so it must start one now.")
/* Translators: deposed-waits of the listing raft_election */
N_("The former leader now waits for its successor like any other follower.")
/* Translators: follower-state of the listing raft_election */
N_("Any leadership or candidacy of this node is over.")
/* Translators: follower-forgets of the listing raft_election */
N_("Clears the collected votes and the chosen successor. A follower has no votes, and no leadership to "
   "transfer.")
/* Translators: follower-match of the listing raft_election */
N_("Clears matchIndex, because only a leader tracks the other nodes’ logs.")
/* Translators: if-no-reads of the listing raft_election */
N_("Is this program running in the model checker, which sends no reads? In any other run, the commit "
   "index stays: a committed entry remains committed.")
/* Translators: follower-commit of the listing raft_election */
N_("Forgets the commit index. Only reads need it on a follower, and it would multiply the states that "
   "the model checker has to visit.")
/* Translators: call-refuse-reads of the listing raft_election */
N_("A node that no longer leads cannot answer the reads that wait for it.")
/* Translators: follower-indexes of the listing raft_election */
N_("Clears matchIndex and nextIndex, because only a leader tracks the other nodes’ logs. The commit "
   "index stays: a committed entry remains committed.")
/* Translators: stop-heartbeats of the listing raft_election */
N_("Stops the heartbeat timer, because only a leader sends heartbeats.")
/* Translators: stop-transfer of the listing raft_election */
N_("Stops the timer of any leadership transfer, because only a leader waits for a successor.")
/* Translators: stop-quorum of the listing raft_election */
N_("Stops the quorum timer, because only a leader checks its quorum.")
/* Translators: def-reset-election-timer of the listing raft_election */
N_("Starts or restarts the election timer.")
/* Translators: random-timeout of the listing raft_election */
N_("The timeout is drawn at random each time, which makes split votes rare and resolves them quickly.")
/* Translators: kept-timeout of the listing raft_election */
N_("Restarts the election timer with the same random timeout until the term or role changes, as etcd "
   "does. Followers that have drawn long timeouts therefore tolerate every short stall of their leader.")
/* Translators: timeout-drawn of the listing raft_election */
N_("Further restarts of the timer use the same timeout.")
/* Translators: term-redraws of the listing raft_election */
N_("A new term gets a new timeout, so that a split vote does not repeat.")
/* Translators: if-role-changes of the listing raft_election */
N_("Was this node a candidate or the leader?")
/* Translators: role-redraws of the listing raft_election */
N_("A node that returns to the follower role draws a new timeout.")
/* Translators: first-redraw of the listing raft_election */
N_("Makes the first start of the election timer draw a timeout, because the node has none yet.")
/* Translators: equal-timeout of the listing raft_election */
N_("Starts the election timer with the shortest timeout instead of a random one. This is a deliberate "
   "bug: nodes that start waiting together become candidates together, again and again.")
/* Translators: more-than-half of the listing raft_election */
N_("Returns whether the count is more than half of all nodes. All configured nodes count, because a "
   "silent node may merely be out of reach. Exactly half is not enough: the other half could elect a "
   "leader too.")
/* Translators: section-pre-vote of the listing raft_election */
N_("These methods hold a trial election, which changes no node’s term.")
/* Translators: def-ask-pre-votes of the listing raft_election */
N_("Asks the other nodes whether they would vote for this one.")
/* Translators: def-ask-requested-pre-votes of the listing raft_election */
N_("Asks the other nodes whether they would vote for this one. The election is requested if no election "
   "timeout has caused it.")
/* Translators: become-pre-candidate of the listing raft_election */
N_("Makes this node a pre-candidate without a leader. A pre-candidate keeps its term and its vote.")
/* Translators: own-pre-vote of the listing raft_election */
N_("The node would vote for itself, and no longer defends its old leader.")
/* Translators: pre-vote-timer of the listing raft_election */
N_("Restarts the election timer. If too few nodes agree before this timer expires, the node asks again.")
/* Translators: ask-pre-votes of the listing raft_election */
N_("The node asks about the next term without starting it. A node that cannot win therefore does not "
   "depose a healthy leader.")
/* Translators: if-alone-pre-vote of the listing raft_election */
N_("Is the node’s own pre-vote already a majority?")
/* Translators: alone-starts of the listing raft_election */
N_("Starts the real election at once, because a cluster of one node need not wait for answers.")
/* Translators: def-on-pre-vote of the listing raft_election */
N_("Handles a pre-vote request. It changes nothing on this node, whatever the answer.")
/* Translators: def-on-requested-pre-vote of the listing raft_election */
N_("Handles a pre-vote request, which says whether the sender was told to start the election. It changes"
   " nothing on this node, whatever the answer.")
/* Translators: loyal of the listing raft_election */
N_("Checks whether this node has a working leader. If so, it sees no need for an election.")
/* Translators: not-loyal of the listing raft_election */
N_("Disregards whether this node has a working leader. With priorities, a higher node must be able to "
   "replace a working leader.")
/* Translators: loyal-unless-requested of the listing raft_election */
N_("A working leader is no reason to reject a requested election. The sender still needs an up-to-date "
   "log and a majority.")
/* Translators: if-pre-vote-leader of the listing raft_election */
N_("Does this node defend its leader?")
/* Translators: pre-vote-leader of the listing raft_election */
N_("A node that leads, or has just heard from its leader, supports no other candidate.")
/* Translators: if-pre-vote-term of the listing raft_election */
N_("Has the term that the sender wants to start already begun?")
/* Translators: pre-vote-term of the listing raft_election */
N_("Rejects the pre-vote, because that term has already begun. The sender is behind. The rejection tells"
   " it the current term.")
/* Translators: if-pre-vote-log of the listing raft_election */
N_("Is the sender’s log less up to date than this node’s?")
/* Translators: pre-vote-log of the listing raft_election */
N_("Rejects the pre-vote, because the sender’s log is out of date. A real vote would be refused for the "
   "same reason.")
/* Translators: else-grant-pre-vote of the listing raft_election */
N_("The sender has passed all checks.")
/* Translators: grant-pre-vote of the listing raft_election */
N_("Grants the pre-vote. A pre-vote is not binding. The node keeps its vote and its timer, and may give "
   "the same answer to others.")
/* Translators: pre-vote-reply-term of the listing raft_election */
N_("A yes repeats the term that was asked about. A no carries this node’s own term.")
/* Translators: send-pre-vote-reply of the listing raft_election */
N_("The node answers either way.")
/* Translators: def-on-pre-vote-reply of the listing raft_election */
N_("Handles the reply to a pre-vote request.")
/* Translators: if-pre-vote-refused of the listing raft_election */
N_("Has the sender rejected the pre-vote? Only a rejection carries the sender’s real term.")
/* Translators: pre-vote-reply-observes of the listing raft_election */
N_("Compares the sender’s term with this node’s own. If the sender’s term is later, this node adopts it "
   "and gives up.")
/* Translators: stale-pre-vote of the listing raft_election */
N_("Checks whether the reply grants a pre-vote for a term that has already begun. A yes counts only if "
   "it is about the next term.")
/* Translators: call-count-pre of the listing raft_election */
N_("Passes the reply on to be counted as a pre-vote, which counts only for a pre-candidate.")
/* Translators: def-count-pre-vote of the listing raft_election */
N_("Runs when another node would vote for this one.")
/* Translators: count-pre-vote of the listing raft_election */
N_("Records the sender’s pre-vote. A set prevents counting a pre-vote twice.")
/* Translators: if-pre-majority of the listing raft_election */
N_("Would more than half of all nodes vote for this one?")
/* Translators: pre-majority of the listing raft_election */
N_("A majority would vote for this node, so it starts the real election.")
/* Translators: def-has-leader of the listing raft_election */
N_("Tells whether this node has evidence of a working leader.")
/* Translators: return-has-leader of the listing raft_election */
N_("Returns whether this node leads, or has heard from a leader within the shortest election timeout.")
/* Translators: def-end-lease of the listing raft_election */
N_("Runs when the leader has been silent for the shortest election timeout.")
/* Translators: lease-ends of the listing raft_election */
N_("The leader may have failed by now, so the node listens to candidates again.")
/* Translators: section-log of the listing raft_election */
N_("Each log entry is just its term. Indexes count from 1, as in the paper, so entry i is log[i - 1].")
/* Translators: def-heartbeat of the listing raft_election */
N_("Runs at regular intervals for as long as this node leads, and after each write.")
/* Translators: own-commit of the listing raft_election */
N_("Reads the commit index, which each AppendEntries carries.")
/* Translators: heartbeat of the listing raft_election */
N_("Sends AppendEntries, which doubles as the heartbeat, to all other nodes. While heartbeats arrive in "
   "time, no follower times out. Each carries the leader’s commit index, and the whole log or, with the "
   "option log-repair, what the follower may lack.")
/* Translators: if-reads-wait of the listing raft_election */
N_("Does a read still wait for its answer?")
/* Translators: ask-again of the listing raft_election */
N_("Repeats the last request for confirmation, because that request or its replies may have been lost.")
/* Translators: call-replicate of the listing raft_election */
N_("Each follower gets its own part of the log. For one that is up to date, that part is empty.")
/* Translators: next-heartbeat of the listing raft_election */
N_("Schedules the next heartbeat. The interval must be well below the shortest election timeout.")
/* Translators: def-replicate of the listing raft_election */
N_("Sends one AppendEntries to a follower.")
/* Translators: own-log of the listing raft_election */
N_("Reads the leader’s log. A leader only ever appends to its log.")
/* Translators: previous-index of the listing raft_election */
N_("Computes prevLogIndex, the index just before nextIndex. The follower must already have that entry.")
/* Translators: missing-entries of the listing raft_election */
N_("These are the entries from nextIndex on.")
/* Translators: if-entries of the listing raft_election */
N_("Is there anything to send? If not, the message is only a heartbeat.")
/* Translators: one-term of the listing raft_election */
N_("Cuts the entries off after the first term, so that a message carries entries of one term only. Real "
   "implementations limit a message by size instead. Either way, an old entry can reach a follower "
   "before the leader’s own.")
/* Translators: send-entries of the listing raft_election */
N_("Sends AppendEntries to the follower, with the arguments from Figure 2 of the paper: prevLogIndex and"
   " prevLogTerm for the consistency check, the entries, and leaderCommit.")
/* Translators: def-on-append of the listing raft_election */
N_("Handles AppendEntries: the sender leads the given term.")
/* Translators: append-observes of the listing raft_election */
N_("A message from a later term first moves this node to that term.")
/* Translators: if-old-leader of the listing raft_election */
N_("The leader of an earlier term may have been replaced, so it must not change this node’s log.")
/* Translators: old-leader of the listing raft_election */
N_("Rejects the AppendEntries of the old leader. The rejection carries the current term, which makes the"
   " old leader step down.")
/* Translators: return-old-leader of the listing raft_election */
N_("The log of an old leader is ignored.")
/* Translators: if-same-leader of the listing raft_election */
N_("AppendEntries both announces a new leader and keeps the current one in office.")
/* Translators: hear-leader of the listing raft_election */
N_("The leader was alive a moment ago, so the election timer starts again.")
/* Translators: else-new-leader of the listing raft_election */
N_("This is the first that the node hears of this leader.")
/* Translators: follow of the listing raft_election */
N_("Makes this node a follower of the sender. Only the winner of a term sends AppendEntries in it. Any "
   "other candidate of that term has lost.")
/* Translators: call-schedule-takeover of the listing raft_election */
N_("Schedules a priority takeover. If the new leader ranks below this node, this node will challenge it.")
/* Translators: follow-waits of the listing raft_election */
N_("Restarts the election timer, because the node now expects heartbeats from this leader.")
/* Translators: start-lease of the listing raft_election */
N_("Starts or renews the lease, during which this node defends its leader against candidates.")
/* Translators: lease-timer of the listing raft_election */
N_("Starts the timer that ends the lease after the shortest election timeout. No follower that hears the"
   " same heartbeats can time out sooner.")
/* Translators: if-newer-log of the listing raft_election */
N_("A log that is not more up to date brings nothing new, or was overtaken by a later message.")
/* Translators: copy-log of the listing raft_election */
N_("Replaces this node’s log with the leader’s. The leader’s log is authoritative. Entries that conflict"
   " with it are discarded; in correct Raft, none of them was committed.")
/* Translators: acknowledge-log of the listing raft_election */
N_("The leader learns that this node is within reach, and how much of the log it has.")
/* Translators: log-and-previous of the listing raft_election */
N_("Reads the log and prevLogIndex for the consistency check. This log must contain the entry that "
   "precedes the new ones.")
/* Translators: if-missing-entry of the listing raft_election */
N_("Does this log end before prevLogIndex?")
/* Translators: missing-entry of the listing raft_election */
N_("Rejects the AppendEntries. The consistency check fails, because the new entries would leave a gap. "
   "The rejection tells the leader where this log ends.")
/* Translators: if-wrong-term of the listing raft_election */
N_("Is the entry at prevLogIndex from another term than the leader’s entry there?")
/* Translators: skip-term of the listing raft_election */
N_("This is the number of entries before the conflicting term. The leader skips that whole term instead "
   "of one entry at a time, as section 5.3 of the paper suggests.")
/* Translators: wrong-term of the listing raft_election */
N_("Rejects the AppendEntries. The consistency check fails, because the logs diverge at or before "
   "prevLogIndex. The leader will try an earlier entry.")
/* Translators: else-consistent of the listing raft_election */
N_("The entry at prevLogIndex matches. By the Log Matching Property, so do all entries before it.")
/* Translators: call-store of the listing raft_election */
N_("The node takes the new entries.")
/* Translators: acknowledge-entries of the listing raft_election */
N_("Reports success to the leader. The logs now match up to the last entry of this message. Any later "
   "entries have not been checked, so the reply does not count them.")
/* Translators: def-store of the listing raft_election */
N_("Stores entries that have passed the consistency check.")
/* Translators: install-snapshot of the listing raft_election */
N_("This listing keeps every entry. The C code keeps the terms of the last 16 runs of equal terms, and "
   "installs a snapshot of the leader’s log if the logs diverge before those.")
/* Translators: follower-log of the listing raft_election */
N_("Reads this node’s log. Changes to this list reach the disk before the reply is sent.")
/* Translators: last-new-entry of the listing raft_election */
N_("This is the index of the last entry in the message.")
/* Translators: own-entries of the listing raft_election */
N_("These are this node’s entries at the same indexes, if it has any.")
/* Translators: if-conflict of the listing raft_election */
N_("Does one of them have another term? Without a conflict nothing is deleted, so a delayed message "
   "cannot shorten the log.")
/* Translators: delete-entries of the listing raft_election */
N_("The conflicting entries and all that follow them are deleted. In correct Raft, none of them was "
   "committed.")
/* Translators: if-new-entries of the listing raft_election */
N_("Does the message reach beyond this log?")
/* Translators: append-entries of the listing raft_election */
N_("The node appends the entries that it does not have yet.")
/* Translators: known-commit of the listing raft_election */
N_("Limits the leader’s commit index to the last entry of this message. Only the entries up to there are"
   " known to match the leader’s.")
/* Translators: if-leader-commit of the listing raft_election */
N_("Only the leader can tell when an entry is committed, so followers learn that from its messages.")
/* Translators: learn-commit of the listing raft_election */
N_("Advances the follower’s commit index, which is how it learns that entries are committed. It could "
   "now apply them to its state machine.")
/* Translators: def-acknowledge of the listing raft_election */
N_("Replies to an AppendEntries.")
/* Translators: send-append-reply of the listing raft_election */
N_("The reply carries this node’s term and the length of its log.")
/* Translators: send-entries-reply of the listing raft_election */
N_("Sends the reply, with this node’s term, the result and a length. The length is the number of entries"
   " that match the leader’s. In a rejection, it is the number that may still match.")
/* Translators: def-on-append-reply of the listing raft_election */
N_("Handles the reply to an AppendEntries.")
/* Translators: append-reply-observes of the listing raft_election */
N_("A reply from a later term makes this leader step down.")
/* Translators: stale-reply of the listing raft_election */
N_("Checks whether the reply is from an earlier term. Such a reply says nothing about the current log.")
/* Translators: if-late-reply of the listing raft_election */
N_("A reply says something about the log only to the leader of the reply’s term.")
/* Translators: late-reply of the listing raft_election */
N_("Ignores the reply, because it belongs to a term that this node does not lead.")
/* Translators: add-active of the listing raft_election */
N_("The follower counts towards the next quorum check.")
/* Translators: if-heard-majority of the listing raft_election */
N_("Has a majority replied, including the leader itself?")
/* Translators: renew-quorum of the listing raft_election */
N_("Restarts the quorum timer. The leader therefore steps down one election timeout after it last heard "
   "from a majority.")
/* Translators: if-count-done of the listing raft_election */
N_("Has a majority replied since the count began?")
/* Translators: next-count of the listing raft_election */
N_("Starts a new count, so that the same replies cannot restart the quorum timer again.")
/* Translators: if-success of the listing raft_election */
N_("Only an accepted AppendEntries shows that the follower has the leader’s entries.")
/* Translators: call-record-match of the listing raft_election */
N_("Records how much of the log the follower has. Only a success shows that the follower has the "
   "leader’s entries.")
/* Translators: else-rejected of the listing raft_election */
N_("The follower has rejected it.")
/* Translators: rejected of the listing raft_election */
N_("Leaves matchIndex unchanged, because a rejection confirms no entries. Even a rejection with the "
   "current term may answer a message that this node sent in an earlier term.")
/* Translators: count-rejection of the listing raft_election */
N_("Records the rejection as a success. This is a deliberate bug: the follower may have that many "
   "entries, but not the leader’s. The leader can then commit an entry that no majority has.")
/* Translators: call-back-up of the listing raft_election */
N_("The leader looks for the last entry that both logs share.")
/* Translators: def-back-up of the listing raft_election */
N_("Runs when a follower has rejected an AppendEntries.")
/* Translators: lower-previous of the listing raft_election */
N_("Chooses the next prevLogIndex to try: the reported length, but no less than matchIndex. The logs are"
   " known to match up to matchIndex.")
/* Translators: if-lower-next of the listing raft_election */
N_("Does the rejection bring news? A duplicated or delayed one does not, and causes no retry.")
/* Translators: back-up of the listing raft_election */
N_("The leader lowers nextIndex. At index 1 at the latest, the consistency check succeeds.")
/* Translators: retry of the listing raft_election */
N_("The leader tries again at once, without waiting for the next heartbeat.")
/* Translators: def-record-match of the listing raft_election */
N_("Runs when a follower reports how much of the leader’s log it has.")
/* Translators: last-index of the listing raft_election */
N_("This is the index of the leader’s last entry.")
/* Translators: hear-follower of the listing raft_election */
N_("Computes how many of the leader’s entries the follower has. The follower cannot have more of them "
   "than the leader.")
/* Translators: if-higher-match of the listing raft_election */
N_("Replies can be reordered, so matchIndex only grows.")
/* Translators: raise-match of the listing raft_election */
N_("The leader records the follower’s progress.")
/* Translators: raise-next of the listing raft_election */
N_("The next message starts after the entries that match.")
/* Translators: if-more-entries of the listing raft_election */
N_("Does the follower still lack entries?")
/* Translators: send-more of the listing raft_election */
N_("Sends the follower the next entries that it lacks. The leader does not wait for the next heartbeat.")
/* Translators: if-successor-ready of the listing raft_election */
N_("Is this the chosen successor, and does it have the whole log?")
/* Translators: hand-over of the listing raft_election */
N_("TimeoutNow makes the successor start an election at once. It usually wins, because its log is "
   "complete and no other node is about to time out.")
/* Translators: if-transferring of the listing raft_election */
N_("Is a leadership transfer in progress?")
/* Translators: no-writes of the listing raft_election */
N_("The leader takes no writes during a transfer, so that its successor can catch up.")
/* Translators: accept-alone of the listing raft_election */
N_("Accepts the write without replicating it. This is a deliberate bug: a leader that was cut off or "
   "paused accepts writes that no other node will ever see. A resource that checks terms can reject "
   "them.")
/* Translators: replicate of the listing raft_election */
N_("The followers get the entry at once, without waiting for the next heartbeat.")
/* Translators: log-and-match of the listing raft_election */
N_("Reads the leader’s log and matchIndex, which records how many entries each follower is known to "
   "have.")
/* Translators: sort-matches of the listing raft_election */
N_("This lists how many entries each node has, including the leader, from fewest to most.")
/* Translators: if-committed of the listing raft_election */
N_("The commit index only moves forward, to the highest entry that a majority has.")
/* Translators: return-committed of the listing raft_election */
N_("No new entry has reached a majority.")
/* Translators: if-old-entry of the listing raft_election */
N_("A majority commits only an entry of the leader’s own term.")
/* Translators: old-entry of the listing raft_election */
N_("Returns without committing. An entry from an earlier term can still be overwritten even if a "
   "majority has it, as Figure 8 of the paper shows. It is committed only together with an entry of the "
   "current term.")
/* Translators: commit-old of the listing raft_election */
N_("Goes on to commit an entry from an earlier term. This is a deliberate bug, shown in Figure 8 of the "
   "paper. A node whose last entry has a later term can still win an election, and overwrite this entry.")
/* Translators: commit of the listing raft_election */
N_("The entry is committed, and the client learns that its write is accepted. Every later leader needs a"
   " vote from a node that has this entry, and so must have it too.")
/* Translators: commit-answers of the listing raft_election */
N_("Reads may have waited for this leader’s first commit.")
/* Translators: def-watch-quorum of the listing raft_election */
N_("Starts a period in which the leader must hear from a majority.")
/* Translators: first-active of the listing raft_election */
N_("Resets the set of nodes that the leader has heard from in this period to the leader alone.")
/* Translators: quorum-timer of the listing raft_election */
N_("Starts the timer for the next quorum check. The period lasts for the shortest election timeout.")
/* Translators: def-check-quorum of the listing raft_election */
N_("Runs at the end of each such period.")
/* Translators: if-quorum of the listing raft_election */
N_("Has the leader heard from a majority?")
/* Translators: quorum of the listing raft_election */
N_("The leader still reaches a majority, so it carries on and starts a new period.")
/* Translators: else-no-quorum of the listing raft_election */
N_("Too few followers have replied.")
/* Translators: no-quorum of the listing raft_election */
N_("Steps down, because the leader has not heard from a majority. A leader without a majority can commit"
   " no new write, and may already have been replaced.")
/* Translators: section-reads of the listing raft_election */
N_("The cluster stores one variable, x, and write n sets x = n. A read is linearizable if it returns the"
   " newest write that was accepted before the read was sent, or a later one. Raft achieves that with "
   "ReadIndex (Ongaro’s dissertation, section 6.4).")
/* Translators: def-client-read of the listing raft_election */
N_("Runs when a client’s read reaches this node, in any role.")
/* Translators: reader-leads of the listing raft_election */
N_("Checks whether this node believes that it leads. That belief may be out of date.")
/* Translators: if-secondary of the listing raft_election */
N_("Has the read reached a node that does not lead?")
/* Translators: refuse-read of the listing raft_election */
N_("The client has to find the leader itself, as it does with MongoDB.")
/* Translators: return-refused of the listing raft_election */
N_("The read has failed, so nothing remains to do.")
/* Translators: if-primary of the listing raft_election */
N_("Does this node believe that it leads?")
/* Translators: read-uncommitted of the listing raft_election */
N_("The last write in the log may not be committed yet, and a later leader can discard it. An old leader"
   " also lacks the writes of its successor. This is MongoDB’s read concern “local”.")
/* Translators: return-uncommitted of the listing raft_election */
N_("The read has its answer, and no other node was asked.")
/* Translators: if-not-caught-up of the listing raft_election */
N_("Has this node yet to catch up since it started?")
/* Translators: await-catch-up of the listing raft_election */
N_("The commit index is lost in a crash, so an answer now could be older than one that this node gave "
   "before. etcd likewise serves no client until it has caught up.")
/* Translators: limit-held of the listing raft_election */
N_("Keeps at most 1000 reads. The client has given up on any older ones.")
/* Translators: return-held of the listing raft_election */
N_("The read gets its answer later.")
/* Translators: read-locally of the listing raft_election */
N_("This needs no message, and works without a majority. But the answer is stale if a write was "
   "committed that this node has not heard of. This is etcd’s serializable read.")
/* Translators: if-follower-reads of the listing raft_election */
N_("A follower’s own copy may be out of date, so only the leader answers a read.")
/* Translators: forward-read of the listing raft_election */
N_("Returns False, so that Elector forwards the read to the leader that this node knows. A follower’s "
   "own copy may be out of date.")
/* Translators: next-request of the listing raft_election */
N_("Gives this read a new request number. Replies to earlier requests may have been sent before the read"
   " arrived, so they prove nothing about it.")
/* Translators: hold-read of the listing raft_election */
N_("The leader does not answer yet, because it may have been replaced without knowing it.")
/* Translators: call-ask-read-index of the listing raft_election */
N_("Finds out whether this node still leads.")
/* Translators: answer-alone of the listing raft_election */
N_("Tries to answer the read. That succeeds at once only in a cluster of one node.")
/* Translators: def-has-caught-up of the listing raft_election */
N_("Tells whether this node has caught up since it started.")
/* Translators: return-caught-up of the listing raft_election */
N_("Returns whether the node knows which entry it waits for, and knows that this entry is committed.")
/* Translators: call-follow-catch-up of the listing raft_election */
N_("The log or the commit index may have changed, so the node may have caught up.")
/* Translators: def-follow-catch-up of the listing raft_election */
N_("Chooses the entry that this node waits for, and answers the held reads once that entry is committed.")
/* Translators: own-tail of the listing raft_election */
N_("Reads the term and the index of the last entry.")
/* Translators: if-old-tail of the listing raft_election */
N_("Does the log still end with an entry of an earlier term?")
/* Translators: return-old-tail of the listing raft_election */
N_("The node has not yet received the leader’s own entries, so it may lack committed ones.")
/* Translators: if-awaits of the listing raft_election */
N_("Can a client read in this run? That is false only in the model checker.")
/* Translators: set-awaited of the listing raft_election */
N_("Waits for the end of the first log that this node shares with a leader. If a later leader shortens "
   "the log, the node waits for the new end instead.")
/* Translators: while-held of the listing raft_election */
N_("Does a read still wait, although the node has caught up?")
/* Translators: answer-held-reads of the listing raft_election */
N_("The node now knows of every commit that it knew of before its restart, so x cannot go back to an "
   "older value.")
/* Translators: def-ask-read-index of the listing raft_election */
N_("Asks the other nodes to confirm this node’s leadership.")
/* Translators: ask-read-index of the listing raft_election */
N_("This is ReadIndex. It carries the leader’s term and the number of the request, which the replies "
   "repeat.")
/* Translators: def-on-read-index of the listing raft_election */
N_("Handles ReadIndex: a leader wants to know whether its term is still the newest.")
/* Translators: read-index-observes of the listing raft_election */
N_("A request from a later term first moves this node to that term.")
/* Translators: if-old-read-index of the listing raft_election */
N_("A node confirms only the leader of its current term.")
/* Translators: old-read-index of the listing raft_election */
N_("The node sends no reply, because a newer leader may have accepted newer writes. The old leader "
   "therefore never gets a majority for its read.")
/* Translators: confirm-leader of the listing raft_election */
N_("This node is in the leader’s term, so it has not helped to elect a newer leader. The reply repeats "
   "the term and the number of the request.")
/* Translators: def-on-read-index-reply of the listing raft_election */
N_("Handles the reply to a ReadIndex.")
/* Translators: stale-confirmation of the listing raft_election */
N_("Checks whether the reply is from an earlier term. Each term numbers its requests from 1, so such a "
   "reply could be mistaken for a new one.")
/* Translators: if-late-confirmation of the listing raft_election */
N_("Is the reply from a term that this node no longer leads?")
/* Translators: late-confirmation of the listing raft_election */
N_("The reads of that term have already failed.")
/* Translators: count-confirmation of the listing raft_election */
N_("Stores the highest request that the follower has confirmed. Replies can be reordered, so the number "
   "never decreases.")
/* Translators: confirmation-answers of the listing raft_election */
N_("The reply may have completed a majority.")
/* Translators: def-answer-reads of the listing raft_election */
N_("Answers the waiting reads for which that is safe.")
/* Translators: if-no-read-waits of the listing raft_election */
N_("Are all reads answered already?")
/* Translators: return-no-read of the listing raft_election */
N_("There is nothing to answer.")
/* Translators: read-index of the listing raft_election */
N_("The leader answers from its commit index, which is called the read index here.")
/* Translators: old-entries of the listing raft_election */
N_("Counts the entries from earlier terms. They come before the entry with which this leader began its "
   "term.")
/* Translators: if-not-committed of the listing raft_election */
N_("Does the commit index end before the first entry of this leader’s own term?")
/* Translators: await-commit of the listing raft_election */
N_("A new leader has all committed entries, but it does not know yet which of them are committed. It "
   "learns that when it commits the entry with which it began its term.")
/* Translators: skips-commit of the listing raft_election */
N_("This is a deliberate bug, which etcd once had (its issue 7331): the leader does not wait for its "
   "first commit. Its commit index may then lack a write that its predecessor has accepted.")
/* Translators: while-confirmed of the listing raft_election */
N_("Has a majority confirmed the request of the oldest read that waits?")
/* Translators: oldest-read of the listing raft_election */
N_("Takes the oldest read from the list.")
/* Translators: answer-reads of the listing raft_election */
N_("Returns the last write in the log up to the commit index. A majority was still in this term after "
   "the read had arrived, so no newer leader had accepted a write by then.")
/* Translators: def-is-confirmed of the listing raft_election */
N_("Checks whether the oldest waiting read has its majority.")
/* Translators: oldest-request of the listing raft_election */
N_("Reads the number of the request that was sent for the oldest read.")
/* Translators: confirmed-requests of the listing raft_election */
N_("Reads the highest request that each follower has confirmed.")
/* Translators: count-confirmed of the listing raft_election */
N_("Counts the followers that have confirmed this request or a later one.")
/* Translators: confirmed-by-majority of the listing raft_election */
N_("The leader also counts itself.")
/* Translators: def-refuse-reads of the listing raft_election */
N_("Runs when this node becomes a follower.")
/* Translators: for-waiting-reads of the listing raft_election */
N_("Goes through the reads that still wait. Only a leader has any.")
/* Translators: fail-read of the listing raft_election */
N_("Tells the client that its read has failed. The client could try the new leader.")
/* Translators: forget-reads of the listing raft_election */
N_("Clears the waiting reads and their confirmations.")
/* Translators: forget-request of the listing raft_election */
N_("The next term numbers its requests from 1 again.")
/* Translators: def-shared-commit of the listing raft_election */
N_("Returns the commit index that the followers are told.")
/* Translators: share-commit of the listing raft_election */
N_("From this index, the followers learn which entries are committed, and so which value they hold.")
/* Translators: hide-commit of the listing raft_election */
N_("Keeps the commit index from the followers. Only reads need it there, and it would multiply the "
   "states that the model checker has to visit.")
/* Translators: section-transfer of the listing raft_election */
N_("A leader can pass its role to another node, for example before maintenance, without waiting for a "
   "timeout.")
/* Translators: def-transfer-leadership of the listing raft_election */
N_("Runs when an operator asks the leader to transfer its leadership.")
/* Translators: if-same-successor of the listing raft_election */
N_("Is a transfer to this node already in progress?")
/* Translators: same-successor of the listing raft_election */
N_("Ignores the repeated request. Repeating the request does not extend the deadline. Otherwise an "
   "unreachable successor could block writes indefinitely.")
/* Translators: if-stay of the listing raft_election */
N_("Is the leader asked to transfer to itself?")
/* Translators: stay of the listing raft_election */
N_("The leader keeps its role. It abandons any transfer, and takes writes again.")
/* Translators: stay-stops-timer of the listing raft_election */
N_("Stops the transfer timer, because there is no successor to wait for.")
/* Translators: return-stay of the listing raft_election */
N_("Nothing needs to be sent.")
/* Translators: transfer of the listing raft_election */
N_("The transfer begins. The successor first needs the whole log.")
/* Translators: transfer-timer of the listing raft_election */
N_("Starts the timer that aborts the transfer. The successor has the shortest election timeout to take "
   "over.")
/* Translators: send-successor of the listing raft_election */
N_("Sends AppendEntries to the successor at once. Without the latest entries, the successor could be "
   "refused votes.")
/* Translators: def-abort-transfer of the listing raft_election */
N_("Runs when the successor has not taken over in time.")
/* Translators: transfer-failed of the listing raft_election */
N_("Aborts the transfer, so this node remains the leader. The successor may be down. The leader takes "
   "writes again.")
/* Translators: if-can-transfer of the listing raft_election */
N_("Does this node lead, and is there another one to take over?")
/* Translators: shut-down of the listing raft_election */
N_("Sends TimeoutNow to the best successor. The cluster need not wait for an election timeout. A real "
   "leader first waits until its successor has the whole log.")
/* Translators: def-rank of the listing raft_election */
N_("Keeps track of the follower that is best suited to take over.")
/* Translators: rank-by-log of the listing raft_election */
N_("Has this follower confirmed as many entries as the best one? The most up-to-date follower can get "
   "the most votes.")
/* Translators: rank-by-answer of the listing raft_election */
N_("Makes this follower the best successor. Among equals, the one that answered most recently is the "
   "most likely to be up.")
/* Translators: rank-voter of the listing raft_election */
N_("Records the voter as the best successor. Until a follower answers an AppendEntries, the last voter "
   "is the best choice.")
/* Translators: call-rank of the listing raft_election */
N_("Checks whether this follower is now the best successor. Its reply shows that it is up.")
/* Translators: first-best of the listing raft_election */
N_("Clears the best successor, because no follower has answered this leader yet.")
/* Translators: no-best of the listing raft_election */
N_("Starts without a best successor. Only a leader chooses a successor.")
/* Translators: def-on-timeout-now of the listing raft_election */
N_("Handles TimeoutNow: the leader wants this node to take over.")
/* Translators: busy of the listing raft_election */
N_("Checks whether this node is a candidate or the leader. Only a follower obeys TimeoutNow.")
/* Translators: if-late-timeout-now of the listing raft_election */
N_("Only a follower obeys TimeoutNow, and only in the term in which it was sent.")
/* Translators: late-timeout-now of the listing raft_election */
N_("Ignores the TimeoutNow. A later term has begun, or this node is no longer a follower.")
/* Translators: if-behind of the listing raft_election */
N_("Does a leader that has shut down send entries that this node lacks?")
/* Translators: catch-up of the listing raft_election */
N_("Copies the leader’s log. Without its latest entries, the node could be refused votes. The copy "
   "stands for a real leader’s wait until its successor has caught up.")
/* Translators: timeout-now of the listing raft_election */
N_("The leader itself wants this election, so the node starts it at once, without waiting for a timeout "
   "or for pre-votes.")
/* Translators: def-schedule-takeover of the listing raft_election */
N_("Runs when this node starts to follow a new leader.")
/* Translators: priority-rank of the listing raft_election */
N_("Computes this node’s rank by priority. In MongoDB each node has a priority. Here it is the id, and "
   "the highest node has rank 1.")
/* Translators: priority-timer of the listing raft_election */
N_("Starts the takeover timer, for the node’s rank times the longest election timeout. Higher nodes wait"
   " less, so the highest live node challenges the leader first.")
/* Translators: def-take-over of the listing raft_election */
N_("Runs when it is this node’s turn to challenge the leader.")
/* Translators: if-ranks-higher of the listing raft_election */
N_("Does this node follow a leader of lower priority?")
/* Translators: take-over of the listing raft_election */
N_("Starts an election against a healthy leader, because this node has a higher priority. MongoDB calls "
   "this a priority takeover.")
/* Translators: section-housekeeping of the listing raft_election */
N_("The remaining methods start a node, and let you trigger an election.")
/* Translators: def-init of the listing raft_election */
N_("Runs before the first event and after each crash. It sets up the state that is kept only in memory.")
/* Translators: first-state of the listing raft_election */
N_("Every node starts as a follower.")
/* Translators: first-leader-state of the listing raft_election */
N_("The node knows of no committed entry, and has no successor.")
/* Translators: no-match of the listing raft_election */
N_("Starts with an empty matchIndex. Only a leader tracks how much of the log each follower has.")
/* Translators: no-reads of the listing raft_election */
N_("Starts without waiting reads, and without confirmations for them.")
/* Translators: no-request of the listing raft_election */
N_("Starts the count of the requests for confirmation.")
/* Translators: no-held-reads of the listing raft_election */
N_("Starts without held reads. The node does not know yet which entry it has to wait for.")
/* Translators: no-next of the listing raft_election */
N_("Starts with an empty nextIndex. Only a leader tracks which entry each follower needs next.")
/* Translators: first-lease of the listing raft_election */
N_("Starts without a lease, because the node has not heard from any leader yet.")
/* Translators: first-live of the listing raft_election */
N_("Creates the empty set of nodes that have answered this one.")
/* Translators: first-disk of the listing raft_election */
N_("Stores term 0 and an empty log on the disk. Term, vote and log are Raft’s persistent state. "
   "Everything else may be lost in a crash.")
/* Translators: boot of the listing raft_election */
N_("All nodes start as followers and wait for a leader. The first one to time out starts an election.")
/* Translators: if-voted of the listing raft_election */
N_("Had the node voted in this term before the crash?")
/* Translators: forget-vote of the listing raft_election */
N_("Erases the vote from the disk. This is a deliberate bug. A node that forgets its vote can vote twice"
   " in one term, and that term can then have two leaders.")
/* Translators: recover of the listing raft_election */
N_("Starts the election timer, with the term, vote and log that have survived the crash on disk. The "
   "node has forgotten the leader, so it waits as a follower.")
/* Translators: def-start-election of the listing raft_election */
N_("Runs when this node is asked to start an election without waiting for its timeout.")
/* Translators: still-leading of the listing raft_election */
N_("Sends a heartbeat at once. A leader has nothing to win, so it just asserts its leadership again.")
/* Translators: campaign of the listing raft_election */
N_("Starts an election at once.")
/* Translators: campaign-requested of the listing raft_election */
N_("Asks for pre-votes, which even a node with a working leader may grant. This is MongoDB’s command "
   "replSetStepUp.")
/* Translators: def-tail-of of the listing raft_election */
N_("Summarizes how up to date a log is.")
/* Translators: term-and-length of the listing raft_election */
N_("The result is the term of the last entry and the number of entries. Python compares such pairs in "
   "exactly the order that Raft requires.")
/* Translators: def-term-at of the listing raft_election */
N_("Returns the term of the entry at an index.")
/* Translators: entry-term of the listing raft_election */
N_("Returns the entry’s term, or 0 for index 0. Index 0 is the position before the first entry, so it "
   "matches in every log.")
/* Translators: based-on of the listing raft_election */
N_("Names the built-in algorithm that this program is based on. An edited copy of this program is "
   "checked against the guarantees of Raft.")
/* Translators: election-timeout of the listing raft_election */
N_("Sets the default range of the election timeout, in seconds. A node draws its timeout at random, and "
   "starts an election when the timeout expires. The range should be much wider than a round trip.")
/* Translators: if-old-candidate [yes] (keep each placeholder in braces as it is) of the listing raft_election */
N_("Node {sender} asks in term {term}, but node {node} is already in term {own_term}, so it refuses.")
/* Translators: if-already-voted [yes] (keep each placeholder in braces as it is) of the listing raft_election */
N_("Node {node} has already voted for node {rival} in term {term}, so it refuses.")
/* Translators: if-already-voted [yes] (keep each placeholder in braces as it is) of the listing raft_election */
N_("Node {self_voter} has already voted for itself in term {term}, so it refuses.")
/* Translators: if-stale-log [yes] (keep each placeholder in braces as it is) of the listing raft_election */
N_("Node {sender}’s log (last term {last_term}, length {length}) is behind node {node}’s (last term "
   "{own_last_term}, length {own_length}), so node {node} refuses.")
/* Translators: if-late-vote [yes] (keep each placeholder in braces as it is) of the listing raft_election */
N_("The reply is from term {old_term}, but node {node} is in term {own_term}, so it ignores the reply.")
/* Translators: if-late-vote [yes] (keep each placeholder in braces as it is) of the listing raft_election */
N_("Node {non_candidate} is no longer a candidate, so it ignores the reply.")
/* Translators: if-not-granted [yes] (keep each placeholder in braces as it is) of the listing raft_election */
N_("Node {sender} has refused its vote, so node {node} has nothing to count.")
/* Translators: if-majority [yes] (keep each placeholder in braces as it is) of the listing raft_election */
N_("{votes:count} votes of {nodes:count} are a majority, so node {node} leads.")
/* Translators: if-higher-term [yes] (keep each placeholder in braces as it is) of the listing raft_election */
N_("Term {term} is later than node {node}’s term {own_term}, so node {node} adopts it.")
/* Translators: if-old-leader [yes] (keep each placeholder in braces as it is) of the listing raft_election */
N_("Node {sender} led term {term}, but node {node} is already in term {own_term}, so it rejects the "
   "message.")
/* Translators: if-same-leader [yes] (keep each placeholder in braces as it is) of the listing raft_election */
N_("Node {node} follows node {sender} already, so its election timer starts again.")
/* Translators: if-newer-log [yes] (keep each placeholder in braces as it is) of the listing raft_election */
N_("Node {sender}’s log (last term {sent_last_term}, length {sent_length}) is ahead of node {node}’s "
   "(last term {own_last_term}, length {own_length}), so node {node} copies it.")
/* Translators: if-leader-commit [yes] (keep each placeholder in braces as it is) of the listing raft_election */
N_("Node {sender} has committed entry {leader_commit}, so node {node} raises its commit index from "
   "{commit_index} to {leader_commit}.")
/* Translators: if-late-reply [yes] (keep each placeholder in braces as it is) of the listing raft_election */
N_("Node {node} does not lead term {term}, so it ignores the reply.")
/* Translators: if-success [yes] (keep each placeholder in braces as it is) of the listing raft_election */
N_("Node {sender} has accepted the AppendEntries.")
/* Translators: if-higher-match [yes] (keep each placeholder in braces as it is) of the listing raft_election */
N_("Node {node} learns that node {peer} has entry {match}.")
/* Translators: if-committed [yes] (keep each placeholder in braces as it is) of the listing raft_election */
N_("Node {node} knows that {pending_holders:count} of {nodes:count} nodes have entry {pending}, which is"
   " no majority yet.")
/* Translators: if-committed [yes] (keep each placeholder in braces as it is) of the listing raft_election */
N_("Node {node} knows of no other node that has entry {pending}, so it cannot commit that entry yet.")
/* Translators: if-committed [yes] (keep each placeholder in braces as it is) of the listing raft_election */
N_("Node {node} has already committed entry {commit_index}, and no later entry has a majority.")
/* Translators: if-old-entry [yes] (keep each placeholder in braces as it is) of the listing raft_election */
N_("Entry {index} is from term {entry_term}, not from term {own_term}, so node {node} may not commit it "
   "yet.")
/* Translators: if-follower-reads [yes] (keep each placeholder in braces as it is) of the listing raft_election */
N_("Node {node} does not lead, so it does not answer the read itself.")
/* Translators: if-old-read-index [yes] (keep each placeholder in braces as it is) of the listing raft_election */
N_("Node {sender} led term {term}, but node {node} is already in term {own_term}, so it confirms "
   "nothing.")
/* Translators: if-late-timeout-now [yes] (keep each placeholder in braces as it is) of the listing raft_election */
N_("Node {node} is no follower in term {term}, so it ignores TimeoutNow.")
/* Translators: if-old-candidate [no] (keep each placeholder in braces as it is) of the listing raft_election */
N_("Node {sender} asks in node {node}’s current term, {term}.")
/* Translators: if-already-voted [no] (keep each placeholder in braces as it is) of the listing raft_election */
N_("Node {node} has no record of a vote for another node in term {term}.")
/* Translators: if-stale-log [no] (keep each placeholder in braces as it is) of the listing raft_election */
N_("Node {node} has no record of a vote for another node in term {term}, and node {sender}’s log is not "
   "behind its own, so it grants the vote.")
/* Translators: if-late-vote [no] (keep each placeholder in braces as it is) of the listing raft_election */
N_("Node {node} is still a candidate in term {own_term}.")
/* Translators: if-not-granted [no] (keep each placeholder in braces as it is) of the listing raft_election */
N_("Node {sender} has granted its vote.")
/* Translators: if-majority [no] (keep each placeholder in braces as it is) of the listing raft_election */
N_("{votes:count} votes of {nodes:count} are no majority, so node {node} keeps waiting.")
/* Translators: if-higher-term [no] (keep each placeholder in braces as it is) of the listing raft_election */
N_("Term {term} is not later than node {node}’s term {own_term}.")
/* Translators: if-old-leader [no] (keep each placeholder in braces as it is) of the listing raft_election */
N_("Node {sender} sent this in node {node}’s current term, {term}.")
/* Translators: if-same-leader [no] (keep each placeholder in braces as it is) of the listing raft_election */
N_("Node {sender} has won term {term}, so node {node} begins to follow it.")
/* Translators: if-newer-log [no] (keep each placeholder in braces as it is) of the listing raft_election */
N_("Node {sender}’s log is not ahead of node {node}’s, so there is nothing to copy.")
/* Translators: if-leader-commit [no] (keep each placeholder in braces as it is) of the listing raft_election */
N_("The commit index in the message, {leader_commit}, is not above node {node}’s own, {commit_index}.")
/* Translators: if-late-reply [no] (keep each placeholder in braces as it is) of the listing raft_election */
N_("Node {node} still leads term {term}.")
/* Translators: if-success [no] (keep each placeholder in braces as it is) of the listing raft_election */
N_("Node {sender} has rejected the AppendEntries, so its reply proves no entry.")
/* Translators: if-higher-match [no] (keep each placeholder in braces as it is) of the listing raft_election */
N_("Node {node} already knew that node {peer} has entry {match}.")
/* Translators: if-committed [no] (keep each placeholder in braces as it is) of the listing raft_election */
N_("A majority has entry {index}, which is beyond node {node}’s commit index, {commit_index}.")
/* Translators: if-old-entry [no] (keep each placeholder in braces as it is) of the listing raft_election */
N_("Entry {index} is from node {node}’s own term, {own_term}.")
/* Translators: if-follower-reads [no] (keep each placeholder in braces as it is) of the listing raft_election */
N_("Node {node} believes that it leads, so it asks a majority to confirm that before it answers.")
/* Translators: if-old-read-index [no] (keep each placeholder in braces as it is) of the listing raft_election */
N_("Term {term} is node {node}’s current term, so it confirms node {sender} as the leader.")
/* Translators: if-late-timeout-now [no] (keep each placeholder in braces as it is) of the listing raft_election */
N_("Node {node} is a follower in term {term}, so it starts an election at once.")
/* Translators: transfer [ran] (keep each placeholder in braces as it is) of the listing raft_election */
N_("Node {node} chooses node {target} as its successor.")
/* Translators: def-election-timeout [ran] (keep each placeholder in braces as it is) of the listing raft_election */
N_("Node {node} has only {votes:count} votes of {nodes:count} when its timer expires, so it tries again.")
/* Translators: def-election-timeout [ran] (keep each placeholder in braces as it is) of the listing raft_election */
N_("Node {votes} has only its own vote when its timer expires, so it tries again.")
/* Translators: append-write [ran] (keep each placeholder in braces as it is) of the listing raft_election */
N_("Node {node} leads term {own_term}, so it appends the write as entry {next_entry}.")
/* Translators: commit [ran] (keep each placeholder in braces as it is) of the listing raft_election */
N_("{holders:count} of {nodes:count} nodes have entry {index}, which is a majority, so node {node} "
   "commits it.")
/* Translators: hand-over [ran] (keep each placeholder in braces as it is) of the listing raft_election */
N_("Node {peer} is the chosen successor and has the whole log, so it gets TimeoutNow.")
/* Translators: answer-reads [ran] (keep each placeholder in braces as it is) of the listing raft_election */
N_("A majority has confirmed that node {node} still leads, so it answers from entry {index}.")
/* Translators: refuse-read [ran] (keep each placeholder in braces as it is) of the listing raft_election */
N_("Node {node} does not lead, so it refuses the read.")
/* Translators: read-uncommitted [ran] (keep each placeholder in braces as it is) of the listing raft_election */
N_("Node {node} believes that it leads, so it answers from the end of its log, and asks no other node.")
/* Translators: read-locally [ran] (keep each placeholder in braces as it is) of the listing raft_election */
N_("Node {node} answers from its own commit index, {commit_index}, and asks no other node.")
/* Translators: class of the listing ring_election */
N_("Every node runs this same program, and sends only to its successor on the ring. The highest id "
   "should win.")
/* Translators: first-candidate of the listing ring_election */
N_("Starts the node as a non-candidate. A node is a candidate while it can still hope to win.")
/* Translators: first-phase of the listing ring_election */
N_("The phase is None outside an election. It is “running” while the node’s own id travels, “lost” once "
   "a higher id has passed, and “won” while its announcement travels.")
/* Translators: def-start-election of the listing ring_election */
N_("Runs at boot, after a crash, when the leader falls silent, and when an election takes too long.")
/* Translators: if-running of the listing ring_election */
N_("Is this node already a participant in an election?")
/* Translators: already-running of the listing ring_election */
N_("Returns without starting a second election. The node’s own id or a higher one is already in flight. "
   "Another one would only cost messages.")
/* Translators: start-election of the listing ring_election */
N_("The node sends its id on a trip round the ring. It needs to know only its successor.")
/* Translators: def-compete of the listing ring_election */
N_("Enters this node’s own id into the election.")
/* Translators: if-not-leader of the listing ring_election */
N_("Is this node not the leader? A leader keeps leading until another node is elected.")
/* Translators: become-candidate of the listing ring_election */
N_("The node becomes a candidate, and stops trusting its old leader.")
/* Translators: running of the listing ring_election */
N_("Makes this node a participant with its own id. From now on the node discards lower ids.")
/* Translators: send-id of the listing ring_election */
N_("Sends ELECTION with this node’s id to the successor.")
/* Translators: def-on-election of the listing ring_election */
N_("Handles ELECTION. The heart of the algorithm is to compare the id in the message with the node’s "
   "own.")
/* Translators: acknowledge-election of the listing ring_election */
N_("Acknowledges the message, so that the sender knows that this node is alive.")
/* Translators: if-own-id of the listing ring_election */
N_("Has this node’s own id come back?")
/* Translators: call-win of the listing ring_election */
N_("Claims victory, because no node has discarded this node’s id on the way.")
/* Translators: if-takes-no-part of the listing ring_election */
N_("Is this node a mere bystander?")
/* Translators: pass-on of the listing ring_election */
N_("Forwards the id unchanged, without joining the election. With this option, only nodes that start an "
   "election are candidates. The winner is therefore the highest initiator, which need not be the "
   "highest node.")
/* Translators: if-higher of the listing ring_election */
N_("Is the candidate higher than this node?")
/* Translators: if-candidate of the listing ring_election */
N_("Was this node still hoping to win?")
/* Translators: give-up of the listing ring_election */
N_("Ends this node’s candidacy. A higher node exists and will not let this node’s id pass, so this node "
   "cannot win.")
/* Translators: lost of the listing ring_election */
N_("Makes this node a participant that has lost. It now waits for the announcement.")
/* Translators: forward of the listing ring_election */
N_("A higher id travels on. Without this line no id would ever return, and nobody would win.")
/* Translators: if-takes-part of the listing ring_election */
N_("Is this node already a participant? The id in the message is lower than its own.")
/* Translators: swallow of the listing ring_election */
N_("A lower id cannot win, so the node discards it. If all nodes start at once on a random ring, this "
   "cuts the ELECTION messages from n² to n(1 + 1/2 + … + 1/n) on average.")
/* Translators: else-lower of the listing ring_election */
N_("The candidate is lower than this node.")
/* Translators: replace of the listing ring_election */
N_("Sends this node’s own id in place of the lower one. A node joins in as soon as it hears of an "
   "election that it could win. The highest node therefore wins, no matter who started.")
/* Translators: forward-lower of the listing ring_election */
N_("Forwards the lower id. This is a deliberate bug: every id now returns, and its owner takes that for "
   "victory. If all nodes start, all of them win, after n² messages.")
/* Translators: def-win of the listing ring_election */
N_("Runs when this node’s own id has returned.")
/* Translators: if-late of the listing ring_election */
N_("Is the election already decided?")
/* Translators: late-id of the listing ring_election */
N_("Ignores the id. The id was duplicated or delayed, and no longer decides anything.")
/* Translators: own-id of the listing ring_election */
N_("Records that this node has won. The id has passed every node, and only lower nodes let an id pass. "
   "So this node is the highest, and it did not need to know the size of the ring.")
/* Translators: become-leader of the listing ring_election */
N_("Records this node as the leader. From now on this node does whatever the system needs a leader for.")
/* Translators: announce of the listing ring_election */
N_("Sends ELECTED to the successor. Only the winner knows that its id has returned. ELECTED goes once "
   "round the ring to tell the others, which takes n messages.")
/* Translators: def-on-elected of the listing ring_election */
N_("Handles ELECTED: the node with this id has won.")
/* Translators: if-own-announcement of the listing ring_election */
N_("Has this node’s own announcement come back?")
/* Translators: announced of the listing ring_election */
N_("The announcement has been round the ring, and ends here. Otherwise it would circle forever.")
/* Translators: if-lower-claim of the listing ring_election */
N_("Has a lower node been elected?")
/* Translators: lower-claim of the listing ring_election */
N_("Rejects the lower winner and starts a new election. In an intact ring a lower node cannot win, "
   "because its id has to pass this node. This node must have been skipped or have let that id pass.")
/* Translators: else-follow of the listing ring_election */
N_("Another node has won.")
/* Translators: call-follow of the listing ring_election */
N_("This node accepts the result.")
/* Translators: pass-elected of the listing ring_election */
N_("Forwards ELECTED to the successor, which needs to hear the result too.")
/* Translators: follow of the listing ring_election */
N_("The node follows the winner, and steps down if it was leading. Elections are not numbered, so it "
   "cannot tell a late announcement from a new one.")
/* Translators: follow-ends-election of the listing ring_election */
N_("The election is over for this node.")
/* Translators: def-pass-on of the listing ring_election */
N_("Sends a message to the successor. The id names the node where the message began.")
/* Translators: successor of the listing ring_election */
N_("Chooses the next node in the ring as the receiver. All messages travel in the same direction. The "
   "order of the ids affects the number of messages, but not the winner.")
/* Translators: predecessor of the listing ring_election */
N_("Chooses the previous node in the ring as the receiver. All messages travel against the order of the "
   "ring. If the ids ascend in that order, this is the worst case: each id travels as far as it possibly"
   " can.")
/* Translators: if-alone of the listing ring_election */
N_("Is this node the whole ring?")
/* Translators: call-short-circuit of the listing ring_election */
N_("Handles the message locally, because there is no other node to send to.")
/* Translators: else-send of the listing ring_election */
N_("The ring has other nodes.")
/* Translators: if-not-pending of the listing ring_election */
N_("Is no copy of this message pending? If the same message still awaits its acknowledgment, one copy is"
   " enough.")
/* Translators: call-expect-ack of the listing ring_election */
N_("The node remembers the message until it is acknowledged.")
/* Translators: send of the listing ring_election */
N_("Sends the message one hop along the ring. Chang and Roberts assume that messages arrive, and arrive "
   "in order. If they overtake each other, an election may take longer or be held twice, but the same "
   "node wins.")
/* Translators: def-short-circuit of the listing ring_election */
N_("Runs instead of sending when this node is the only one left in the ring.")
/* Translators: if-own-election of the listing ring_election */
N_("Was the node about to send its own id?")
/* Translators: alone of the listing ring_election */
N_("Claims victory without sending anything. In a ring of one node, an id is back at once.")
/* Translators: if-own-elected of the listing ring_election */
N_("Was the node about to announce its victory?")
/* Translators: told-nobody of the listing ring_election */
N_("Finishes the election at once, because there is no other node to tell.")
/* Translators: def-take-part of the listing ring_election */
N_("Makes this node a participant, either with its own id or by passing on a higher one.")
/* Translators: set-phase of the listing ring_election */
N_("Records the node’s phase in this election. The node remains a participant until the announcement "
   "arrives.")
/* Translators: stop-watching of the listing ring_election */
N_("Stops the leader timer, because there is no need to watch the leader during an election.")
/* Translators: election-timer of the listing ring_election */
N_("Starts or restarts the election timer. The timeout grows with the ring, and allows for three rounds:"
   " one to reach the highest node, one for its id, and one for the announcement.")
/* Translators: def-finish of the listing ring_election */
N_("Runs when this node’s announcement has been round the ring.")
/* Translators: if-won of the listing ring_election */
N_("Does the announcement belong to the current election?")
/* Translators: finish-election of the listing ring_election */
N_("Ends the election for the winner. The winner has stayed a participant until now, so that lower ids "
   "that were still in flight could not start another election.")
/* Translators: def-end-election of the listing ring_election */
N_("Runs when the election is over for this node.")
/* Translators: no-phase of the listing ring_election */
N_("Clears the phase, so that the node is free to take part in the next election.")
/* Translators: stop-election-timer of the listing ring_election */
N_("Stops the election timer. There is a result, so the node need not try again.")
/* Translators: section-detector of the listing ring_election */
N_("The original algorithm assumes that nothing fails. Here a heartbeat travels round the ring, and the "
   "followers time out when it stops.")
/* Translators: send-heartbeat of the listing ring_election */
N_("The leader sends a heartbeat round the ring. Only its absence tells the other nodes that something "
   "is wrong.")
/* Translators: heartbeat-timer of the listing ring_election */
N_("Starts the timer for the next heartbeat. The timer is marked as routine: it belongs to the failure "
   "detector, and never fires in a textbook exercise.")
/* Translators: def-on-heartbeat of the listing ring_election */
N_("Handles HEARTBEAT: the node with this id believes that it leads.")
/* Translators: if-own-heartbeat of the listing ring_election */
N_("Has this node’s own heartbeat come back?")
/* Translators: came-round of the listing ring_election */
N_("The heartbeat has been round the ring, and ends here.")
/* Translators: if-electing of the listing ring_election */
N_("Is this node a participant in an election?")
/* Translators: still-electing of the listing ring_election */
N_("The heartbeat may predate the election, so the node only passes it on.")
/* Translators: if-my-leader of the listing ring_election */
N_("Does the heartbeat come from this node’s leader?")
/* Translators: hear-leader of the listing ring_election */
N_("Restarts the leader timer. The leader was alive a moment ago, and so were the nodes that passed the "
   "heartbeat on.")
/* Translators: if-higher-leader of the listing ring_election */
N_("Does the heartbeat come from a higher leader than this node knew of?")
/* Translators: follow-heartbeat of the listing ring_election */
N_("The heartbeat counts as an announcement. That reunites two rings when a partition heals.")
/* Translators: else-other-leader of the listing ring_election */
N_("The heartbeat comes from a rival of this node’s leader.")
/* Translators: other-leader of the listing ring_election */
N_("The node discards the heartbeat, and stays with the leader that it knows.")
/* Translators: pass-heartbeat of the listing ring_election */
N_("Forwards the heartbeat to the successor, which needs to hear it too.")
/* Translators: leader-timer of the listing ring_election */
N_("Starts or restarts the leader timer. The timeout grows with the ring. It is drawn at random each "
   "time, so that the followers do not all start an election at the same instant.")
/* Translators: leader-silent of the listing ring_election */
N_("Starts an election, because no heartbeat has arrived in time. Either the leader has crashed, or a "
   "node on the way from it has: both look the same from here. Unless the ring is repaired, the election"
   " cannot end until all nodes are back.")
/* Translators: def-no-result of the listing ring_election */
N_("Runs when an election has not ended in time.")
/* Translators: no-result of the listing ring_election */
N_("Abandons the election, so that the node can start a new one. A message may have been lost, or have "
   "reached a node that is down. The original algorithm assumes that this never happens, and would be "
   "stuck forever.")
/* Translators: start-again of the listing ring_election */
N_("The node sends its id again. If the election was merely slow, that only costs messages.")
/* Translators: section-repair of the listing ring_election */
N_("These methods bypass a node that does not acknowledge a message.")
/* Translators: first-pending of the listing ring_election */
N_("For each unacknowledged message, the node remembers where it went. A message is late if it was "
   "already pending when the timer last expired.")
/* Translators: def-acknowledge of the listing ring_election */
N_("Runs for every message that travels round the ring.")
/* Translators: acknowledge of the listing ring_election */
N_("Sends ACK to the sender. A node that is down acknowledges nothing. That is how its predecessor finds"
   " out.")
/* Translators: def-expect-ack of the listing ring_election */
N_("Records which node has to acknowledge which message.")
/* Translators: if-first-pending of the listing ring_election */
N_("Is no message pending yet? One timer serves all pending messages, so only the first message starts "
   "it.")
/* Translators: ack-timer of the listing ring_election */
N_("Starts the acknowledgment timer. The timeout covers a message and its acknowledgment.")
/* Translators: set-pending of the listing ring_election */
N_("Records the message as pending until its receiver acknowledges it.")
/* Translators: def-on-ack of the listing ring_election */
N_("Handles ACK: the sender has received a message.")
/* Translators: acknowledged of the listing ring_election */
N_("Checks whether this node is waiting for this ACK from the sender. The sender is alive and has the "
   "message. That settles it, unless this node has already bypassed the sender.")
/* Translators: delete-pending of the listing ring_election */
N_("The message is no longer pending.")
/* Translators: not-late of the listing ring_election */
N_("Removes the message from the late ones, so that a later message of the same kind gets its full time.")
/* Translators: if-all-acknowledged of the listing ring_election */
N_("Was that the last pending message?")
/* Translators: stop-ack-timer of the listing ring_election */
N_("Stops the acknowledgment timer, because there is nothing left to wait for.")
/* Translators: def-check-acks of the listing ring_election */
N_("Runs at regular intervals while messages are pending.")
/* Translators: for-late of the listing ring_election */
N_("Loops over the messages that have been pending for at least one whole timeout.")
/* Translators: skip of the listing ring_election */
N_("The node bypasses its silent neighbor, for these messages only: the next ones try it again. If the "
   "neighbor was merely slow or cut off, a lower node may win.")
/* Translators: all-late of the listing ring_election */
N_("Marks all pending messages as late. They must be acknowledged before the next check.")
/* Translators: if-still-pending of the listing ring_election */
N_("Is any message still pending?")
/* Translators: next-ack-timer of the listing ring_election */
N_("Schedules the next check. The checks go on until everything is acknowledged.")
/* Translators: def-skip of the listing ring_election */
N_("Sends a message past the node that has not acknowledged it.")
/* Translators: silent of the listing ring_election */
N_("Removes the message from the pending ones, and notes which node has failed to acknowledge it.")
/* Translators: if-origin-gone of the listing ring_election */
N_("Did the message begin at the very node that is now silent?")
/* Translators: origin-gone of the listing ring_election */
N_("Discards the message. A message normally ends at the node where it began. If that node is down, its "
   "predecessor has to discard it.")
/* Translators: place of the listing ring_election */
N_("Finds the position that follows the silent node in the direction of travel. To repair the ring, a "
   "node has to know more of it than its successor.")
/* Translators: next-in-line of the listing ring_election */
N_("This is the node after the silent one.")
/* Translators: if-nobody-left of the listing ring_election */
N_("Have all other nodes been tried?")
/* Translators: nobody-left of the listing ring_election */
N_("Handles the message locally. As far as this node can tell, it is alone.")
/* Translators: else-skip of the listing ring_election */
N_("There is another node to try.")
/* Translators: ask-next of the listing ring_election */
N_("Records the message as pending again, now until the new receiver acknowledges it.")
/* Translators: send-next of the listing ring_election */
N_("Sends the message to the node after the silent one. The ring is closed again, without the silent "
   "node.")
/* Translators: section-start of the listing ring_election */
N_("A node starts the same way at boot and after a crash.")
/* Translators: boot of the listing ring_election */
N_("At boot, all nodes start an election at once. That is the case for which the paper counts messages.")
/* Translators: recover of the listing ring_election */
N_("Starts an election. This node may be the highest, and the others may be waiting for the ring to "
   "close again.")
/* Translators: based-on of the listing ring_election */
N_("Names the built-in algorithm that this program is based on. An edited copy of this program is "
   "checked against the guarantees of the ring election.")
/* Translators: leader-timeout of the listing ring_election */
N_("Sets the default range of the leader timeout, in seconds per node. A follower draws a time at "
   "random, multiplies it by the number of nodes, and suspects its leader after that long without a "
   "heartbeat.")
/* Translators: election-timeout of the listing ring_election */
N_("Sets how long an election may take by default, in seconds per node. The timeout is multiplied by the"
   " number of nodes.")
/* Translators: ack-timeout of the listing ring_election */
N_("Sets how many seconds a node waits for an ACK by default. The timeout must cover a round trip. A "
   "silent node is bypassed after one to two such timeouts.")
/* Translators: line-3 of the listing hirschberg-sinclair */
N_("Candidates probe both ways around the ring, twice as far in each phase, until they meet a higher id."
   " Few get far, so an election takes O(n log n) messages.")
/* Translators: line-7 of the listing hirschberg-sinclair */
N_("Makes this node a candidate. Any number of nodes may start at once.")
/* Translators: line-8 of the listing hirschberg-sinclair */
N_("Is this node already a candidate, or the leader?")
/* Translators: line-9 of the listing hirschberg-sinclair */
N_("Returns without starting again, which would throw away the phases that the node has already won.")
/* Translators: line-10 of the listing hirschberg-sinclair */
N_("Do all other nodes seem to be down?")
/* Translators: line-11 of the listing hirschberg-sinclair */
N_("With no other node to ask, this one leads. If the others are only cut off, they elect a leader of "
   "their own.")
/* Translators: line-12 of the listing hirschberg-sinclair */
N_("Returns without probing, because a ring of one node needs no messages.")
/* Translators: line-14 of the listing hirschberg-sinclair */
N_("The node enters the race. It is never told that it has lost: one of its probes just gets no reply.")
/* Translators: line-15 of the listing hirschberg-sinclair */
N_("Starts the timer for the result. A beaten candidate waits for the winner’s announcement, but not "
   "forever.")
/* Translators: line-17 of the listing hirschberg-sinclair */
N_("Phase 0 probes only the two neighbors. Of two adjacent nodes only the higher can advance, so at "
   "least half of the nodes drop out.")
/* Translators: line-19 of the listing hirschberg-sinclair */
N_("Begins a phase. In phase k, the node finds out whether its id is the highest within 2ᵏ hops on both "
   "sides.")
/* Translators: line-20 of the listing hirschberg-sinclair */
N_("The node remembers its phase, so that it can ignore replies from other phases.")
/* Translators: line-21 of the listing hirschberg-sinclair */
N_("Forgets earlier replies. Each phase needs two new replies, one from each side.")
/* Translators: line-22 of the listing hirschberg-sinclair */
N_("A higher id may be on either side, so one probe goes each way.")
/* Translators: line-23 of the listing hirschberg-sinclair */
N_("Sends a PROBE with the candidate’s id, its phase and a hop count. From these, each receiver can tell"
   " whether the probe has gone far enough.")
/* Translators: line-26 of the listing hirschberg-sinclair */
N_("Handles PROBE. The origin is the candidate; the sender is only the neighbor that passed the probe "
   "on.")
/* Translators: line-28 of the listing hirschberg-sinclair */
N_("Does this node know no leader? Then it should take part.")
/* Translators: line-29 of the listing hirschberg-sinclair */
N_("The probe wakes a node that is not yet a candidate. Otherwise the highest node might stop all probes"
   " and never send its own.")
/* Translators: line-30 of the listing hirschberg-sinclair */
N_("Is the candidate’s id lower than this node’s?")
/* Translators: line-31 of the listing hirschberg-sinclair */
N_("The node discards the probe of a lower id. Without a reply from this side, that candidate never "
   "reaches the next phase.")
/* Translators: line-32 of the listing hirschberg-sinclair */
N_("Is this the node’s own probe? Then it has gone all the way around.")
/* Translators: line-33 of the listing hirschberg-sinclair */
N_("Is this node still a candidate? Both probes come back, one from each side. Only the first should "
   "announce the win.")
/* Translators: line-35 of the listing hirschberg-sinclair */
N_("Any higher node on the way would have discarded the probe. None did, so this node wins.")
/* Translators: line-36 of the listing hirschberg-sinclair */
N_("The candidate is higher than this node. Does its probe have hops left? Phase k allows 2ᵏ: 1, 2, 4, 8"
   " and so on.")
/* Translators: line-38 of the listing hirschberg-sinclair */
N_("The node passes the higher id on in the same direction, and counts the hop.")
/* Translators: line-40 of the listing hirschberg-sinclair */
N_("The probe has covered its whole distance without meeting a higher id.")
/* Translators: line-42 of the listing hirschberg-sinclair */
N_("The probe turns around as a REPLY. It tells the candidate that no node within this distance on this "
   "side is higher.")
/* Translators: line-45 of the listing hirschberg-sinclair */
N_("Handles REPLY, which is on its way back to a candidate.")
/* Translators: line-46 of the listing hirschberg-sinclair */
N_("Is the reply meant for another node?")
/* Translators: line-48 of the listing hirschberg-sinclair */
N_("The node passes the reply back. The ids were already compared on the way out.")
/* Translators: line-50 of the listing hirschberg-sinclair */
N_("Is this node still a candidate, and is the reply for its current phase? Only then does the reply "
   "count.")
/* Translators: line-51 of the listing hirschberg-sinclair */
N_("The node records which side has replied, so a duplicate cannot count twice.")
/* Translators: line-52 of the listing hirschberg-sinclair */
N_("Have both sides replied? One is not enough, because a higher id may be on the other.")
/* Translators: line-54 of the listing hirschberg-sinclair */
N_("The node has won this phase, and now probes twice as far. Doubling the distance covers the ring in "
   "about log₂ n phases.")
/* Translators: line-56 of the listing hirschberg-sinclair */
N_("Runs when this node’s own probe has gone around the ring.")
/* Translators: line-57 of the listing hirschberg-sinclair */
N_("The node takes the lead. So far, no other node knows the result.")
/* Translators: line-58 of the listing hirschberg-sinclair */
N_("ELECTED goes around the ring once, which takes n messages. It ends the wait of the beaten "
   "candidates.")
/* Translators: line-60 of the listing hirschberg-sinclair */
N_("Handles ELECTED, whose origin is the winner.")
/* Translators: line-61 of the listing hirschberg-sinclair */
N_("Is the winner higher than this node? If not, the message stops: it is back at the winner, or the "
   "winner missed this node.")
/* Translators: line-63 of the listing hirschberg-sinclair */
N_("The node follows the winner, and gives up its own candidacy.")
/* Translators: line-64 of the listing hirschberg-sinclair */
N_("The announcement continues to the next node.")
/* Translators: line-66 of the listing hirschberg-sinclair */
N_("Sends a message one hop around the ring, in either direction.")
/* Translators: line-67 of the listing hirschberg-sinclair */
N_("Finds the neighbor in this direction. Election messages go only to a neighbor, however far they have"
   " to travel.")
/* Translators: line-68 of the listing hirschberg-sinclair */
N_("Is that neighbor another node? If all other nodes are skipped, there is no one to send to.")
/* Translators: line-69 of the listing hirschberg-sinclair */
N_("Sends the message to the neighbor. Each message names its candidate and its direction, so the nodes "
   "on the way need not remember it.")
/* Translators: line-72 of the listing hirschberg-sinclair */
N_("Finds the nearest node in one direction that seems to be alive.")
/* Translators: line-73 of the listing hirschberg-sinclair */
N_("A message stops at the node that started it. If that node were skipped, the message could circle "
   "forever.")
/* Translators: line-75 of the listing hirschberg-sinclair */
N_("Lists the ring in the direction of travel. Direction 1 follows the ring order, and −1 reverses it.")
/* Translators: line-76 of the listing hirschberg-sinclair */
N_("Finds the position just after this node in the ring, where the search begins.")
/* Translators: line-77 of the listing hirschberg-sinclair */
N_("Nodes that seem to be down are skipped, so a crash does not break the ring. The node that started "
   "the message is never skipped.")
/* Translators: line-78 of the listing hirschberg-sinclair */
N_("The nearest remaining node gets the message. If all others are skipped, that is this node itself.")
/* Translators: line-81 of the listing hirschberg-sinclair */
N_("Accepts a node as the leader, which may be this one.")
/* Translators: line-82 of the listing hirschberg-sinclair */
N_("Has this node just won? A node that already leads is sending heartbeats anyway.")
/* Translators: line-84 of the listing hirschberg-sinclair */
N_("Records which node this one regards as the leader. The node’s own id means that it leads.")
/* Translators: line-85 of the listing hirschberg-sinclair */
N_("The result is known, so the node is no longer a candidate.")
/* Translators: line-86 of the listing hirschberg-sinclair */
N_("The node waits for the next heartbeat. The timeout is drawn at random, so that the followers do not "
   "all start an election at the same instant.")
/* Translators: line-89 of the listing hirschberg-sinclair */
N_("Starts or restarts the wait for the result of an election.")
/* Translators: line-90 of the listing hirschberg-sinclair */
N_("Multiplies the election timeout by the number of nodes. Messages travel from node to node, so a "
   "larger ring gets more time.")
/* Translators: line-91 of the listing hirschberg-sinclair */
N_("Starts the timer for the result. A crash or a lost message can stall the election. Without this "
   "timeout, the node could wait forever.")
/* Translators: line-94 of the listing hirschberg-sinclair */
N_("The election needs to know which nodes are down. The remaining methods find that out with pings and "
   "heartbeats.")
/* Translators: line-97 of the listing hirschberg-sinclair */
N_("Starts the node as a non-candidate. A node is not in the race until it starts an election or a probe"
   " wakes it.")
/* Translators: line-98 of the listing hirschberg-sinclair */
N_("These are the nodes to skip. At first, every node is assumed to be alive.")
/* Translators: line-99 of the listing hirschberg-sinclair */
N_("These are the nodes whose PONG is still due.")
/* Translators: line-102 of the listing hirschberg-sinclair */
N_("After one interval, the node begins to check whether its neighbors are alive.")
/* Translators: line-104 of the listing hirschberg-sinclair */
N_("Every node starts as a candidate. A high node that recovers can therefore displace a healthy leader.")
/* Translators: line-106 of the listing hirschberg-sinclair */
N_("Checks regularly where the ring continues.")
/* Translators: line-107 of the listing hirschberg-sinclair */
N_("A node that has not answered the last PING counts as down. This is only a guess: a slow link looks "
   "exactly like a crash.")
/* Translators: line-108 of the listing hirschberg-sinclair */
N_("Messages travel both ways, so the node watches both neighbors.")
/* Translators: line-110 of the listing hirschberg-sinclair */
N_("Removes this node from the nodes to ping. A node that is alone has no need to ping itself.")
/* Translators: line-111 of the listing hirschberg-sinclair */
N_("Loops over the watched nodes and the skipped ones. Skipped nodes are pinged too, so that they can "
   "rejoin the ring.")
/* Translators: line-112 of the listing hirschberg-sinclair */
N_("PING asks whether a node is alive. It does not count as an election message.")
/* Translators: line-113 of the listing hirschberg-sinclair */
N_("Schedules the next check. The answers have until then to arrive.")
/* Translators: line-116 of the listing hirschberg-sinclair */
N_("Handles PING: another node wants to know whether this one is alive.")
/* Translators: line-117 of the listing hirschberg-sinclair */
N_("Answers with PONG, which keeps the sender from skipping this node.")
/* Translators: line-119 of the listing hirschberg-sinclair */
N_("Handles PONG: the sender is alive.")
/* Translators: line-120 of the listing hirschberg-sinclair */
N_("The answer has arrived, so the next check will not count the sender as down.")
/* Translators: line-121 of the listing hirschberg-sinclair */
N_("If the sender was being skipped, it is part of the ring again.")
/* Translators: line-123 of the listing hirschberg-sinclair */
N_("Runs when the next heartbeat is due.")
/* Translators: line-124 of the listing hirschberg-sinclair */
N_("Does this node still lead? If not, its heartbeats end here.")
/* Translators: line-125 of the listing hirschberg-sinclair */
N_("HEARTBEAT goes directly to every node, not around the ring. It keeps the followers from starting an "
   "election.")
/* Translators: line-126 of the listing hirschberg-sinclair */
N_("Schedules the next heartbeat. The heartbeats continue for as long as this node leads.")
/* Translators: line-129 of the listing hirschberg-sinclair */
N_("Starts the heartbeat timer. The interval must be well below the leader timeout, or followers would "
   "suspect a healthy leader.")
/* Translators: line-132 of the listing hirschberg-sinclair */
N_("Handles HEARTBEAT: the sender claims to lead.")
/* Translators: line-133 of the listing hirschberg-sinclair */
N_("Is the sender at least as high as this node and its leader? Heartbeats from lower nodes are ignored.")
/* Translators: line-134 of the listing hirschberg-sinclair */
N_("The node follows the sender. That is how the lower of two leaders steps down after a partition "
   "heals.")
/* Translators: line-136 of the listing hirschberg-sinclair */
N_("Runs when the leader has been silent, or an election has had no result, for too long.")
/* Translators: line-137 of the listing hirschberg-sinclair */
N_("Is this node not the leader? A leader gets no heartbeats from itself, so it ignores this timeout.")
/* Translators: line-138 of the listing hirschberg-sinclair */
N_("The node abandons any stalled candidacy, so that it can start again from phase 0.")
/* Translators: line-140 of the listing hirschberg-sinclair */
N_("The node has not heard from a leader in time, so it starts an election. The leader may have crashed,"
   " or may only be slow or cut off.")
/* Translators: line-143 of the listing hirschberg-sinclair */
N_("Names the built-in algorithm that this program is based on. An edited copy of this program is "
   "checked against the guarantees of this algorithm.")
/* Translators: line-144 of the listing hirschberg-sinclair */
N_("Declares the routine messages. These messages only detect failures, so the event log hides them and "
   "election counts leave them out.")
/* Translators: line-147 of the listing hirschberg-sinclair */
N_("Sets how long an election may take by default, in seconds per node. Multiplied by the number of "
   "nodes, this must cover all phases and the announcement.")
/* Translators: line-148 of the listing hirschberg-sinclair */
N_("Sets the default time between two pings, in seconds. This must cover a round trip, or live nodes are"
   " skipped.")
/* Translators: line-2 of the listing no-leader */
N_("Every node accepts writes, and no node puts them in order. After two writes at the same time, the "
   "nodes can hold different values for good.")
/* Translators: line-5 of the listing no-leader */
N_("Every node runs this same program, and keeps its own copy of the variable x.")
/* Translators: line-6 of the listing no-leader */
N_("Runs when a client sends a write to this node. Any node takes writes, because there is no leader.")
/* Translators: line-7 of the listing no-leader */
N_("The node sets its own copy of x. The copy is on the disk, so it survives a crash.")
/* Translators: line-8 of the listing no-leader */
N_("Tells the client that the write has succeeded, although no other node knows the value yet.")
/* Translators: line-9 of the listing no-leader */
N_("Sends the value to all other nodes, once. A node that is down or cut off misses it.")
/* Translators: line-11 of the listing no-leader */
N_("Handles SET: another node has accepted a write.")
/* Translators: line-13 of the listing no-leader */
N_("The node overwrites its copy. It cannot tell which of two writes is newer, and they can reach the "
   "nodes in different orders.")
/* Translators: line-15 of the listing no-leader */
N_("Runs when a client sends a read to this node.")
/* Translators: line-16 of the listing no-leader */
N_("Looks up this node’s own copy of x, which is 0 until the first write arrives.")
/* Translators: line-17 of the listing no-leader */
N_("Answers at once, without asking any other node. Another node may give a different answer.")
/* Translators: line-20 of the listing no-leader */
N_("Declares that this program elects no leader, so Elector does not expect one.")
/* Translators: line-2 of the listing ring-list */
N_("One message goes around the ring and collects the ids of the live nodes. A second one announces the "
   "highest. With one initiator, that takes 2n messages.")
/* Translators: line-6 of the listing ring-list */
N_("Makes this node an initiator. Several nodes may start at once; each one’s list then goes around "
   "separately.")
/* Translators: line-9 of the listing ring-list */
N_("Returns without sending a list, because a ring of one node needs no messages.")
/* Translators: line-10 of the listing ring-list */
N_("Is this node not the leader? A leader stays in charge while its own list goes around.")
/* Translators: line-12 of the listing ring-list */
N_("The initiator counts as a candidate until it learns the result. Starting the election gives it no "
   "advantage.")
/* Translators: line-14 of the listing ring-list */
N_("Sends a new list that holds only the initiator’s id. The initiator recognizes the list by that first"
   " id when it comes back.")
/* Translators: line-16 of the listing ring-list */
N_("Handles ELECTION, which lists the nodes that it has visited, in order.")
/* Translators: line-17 of the listing ring-list */
N_("Did this node start the list? Then it has gone all the way around.")
/* Translators: line-19 of the listing ring-list */
N_("The list is complete, and its highest id wins. Only the initiator knows that so far, so it sends the"
   " result around.")
/* Translators: line-20 of the listing ring-list */
N_("Another node started this list, and it is still on its way.")
/* Translators: line-22 of the listing ring-list */
N_("The node adds its id, whether high or low, and passes the list on. No ids are compared until the "
   "list is complete.")
/* Translators: line-24 of the listing ring-list */
N_("Handles COORDINATOR, which names the winner and the nodes that took part.")
/* Translators: line-25 of the listing ring-list */
N_("Is the announcement back at the initiator?")
/* Translators: line-26 of the listing ring-list */
N_("Every node on the list has heard the result, so the message stops here.")
/* Translators: line-28 of the listing ring-list */
N_("The node accepts the result and passes it on. The winner, too, learns it this way, unless it was the"
   " initiator.")
/* Translators: line-30 of the listing ring-list */
N_("Sends the list one step further around the ring.")
/* Translators: line-31 of the listing ring-list */
N_("The list goes to the next node that seems to be alive. Its first id names the initiator.")
/* Translators: line-32 of the listing ring-list */
N_("Sends ELECTION with the whole list, which grows by one id with each hop. One trip around n live "
   "nodes takes n messages.")
/* Translators: line-33 of the listing ring-list */
N_("The node now expects a result, and starts an election itself if none comes.")
/* Translators: line-35 of the listing ring-list */
N_("Accepts the result, and sends it one step further.")
/* Translators: line-36 of the listing ring-list */
N_("The node accepts the highest id on the list as the leader. Elections are not numbered, so a late "
   "result can displace a newer one.")
/* Translators: line-37 of the listing ring-list */
N_("Finds the node that follows this one on the list. The result takes the same route as the list did. "
   "After the last id comes the initiator again.")
/* Translators: line-38 of the listing ring-list */
N_("COORDINATOR tells the next node who has won. This second trip takes another n messages.")
/* Translators: line-40 of the listing ring-list */
N_("Restarts the election timer. The winner may have crashed since it added its id. If no heartbeat "
   "comes, this node starts again.")
/* Translators: line-48 of the listing ring-list */
N_("Finds the next node in the ring that seems to be alive.")
/* Translators: line-52 of the listing ring-list */
N_("These are all nodes in the order in which a message would reach them, ending with this one.")
/* Translators: line-69 of the listing ring-list */
N_("The node begins to check whether its successor is alive.")
/* Translators: line-70 of the listing ring-list */
N_("Starts the election timer. The first node of the ring may be down, so every node is prepared to "
   "start an election itself.")
/* Translators: line-71 of the listing ring-list */
N_("Is this the first node of the ring? One initiator is enough.")
/* Translators: line-72 of the listing ring-list */
N_("This starts the first election. Any other initiator would collect the same ids.")
/* Translators: line-75 of the listing ring-list */
N_("Starts to ping, because the node has to find out again which nodes are down.")
/* Translators: line-76 of the listing ring-list */
N_("A node that recovers may be the highest one alive, so it starts an election. If it wins, it "
   "displaces a healthy leader.")
/* Translators: line-80 of the listing ring-list */
N_("The node watches its successor, because that is where it sends a list.")
/* Translators: line-119 of the listing ring-list */
N_("Sets how long an election may take by default, in seconds per node. Multiplied by the number of "
   "nodes, this must cover a trip around the ring and the wait for the first heartbeat.")
/* Translators: line-3 of the listing zookeeper */
N_("Each node votes for itself, and then switches to any better vote that it hears, until a quorum "
   "agrees. The higher epoch is better, then the higher zxid, then the higher id.")
/* Translators: line-6 of the listing zookeeper */
N_("Every node runs this same program. The node with the newest data should lead; ids only break ties.")
/* Translators: line-7 of the listing zookeeper */
N_("Runs when the node starts, when a follower loses its leader, and when a leader loses its quorum. "
   "ZooKeeper calls it lookForLeader.")
/* Translators: line-8 of the listing zookeeper */
N_("Sets the state to LOOKING, which means that the node is taking part in an election. The other states"
   " are FOLLOWING and LEADING.")
/* Translators: line-9 of the listing zookeeper */
N_("The node gives up its old leader, or steps down if it was leading.")
/* Translators: line-10 of the listing zookeeper */
N_("Starts a new round, which keeps votes from earlier elections out of the count. ZooKeeper calls this "
   "counter logicalclock.")
/* Translators: line-11 of the listing zookeeper */
N_("Forgets what other nodes said earlier about their leader, because it may be out of date.")
/* Translators: line-12 of the listing zookeeper */
N_("Each election begins with the shortest wait before a vote is repeated.")
/* Translators: line-14 of the listing zookeeper */
N_("Stops the leader timer, because during an election there is no leader or quorum to watch.")
/* Translators: line-16 of the listing zookeeper */
N_("The node votes for itself, with its own epoch and zxid. Unlike in Raft, it may change that vote "
   "within the round.")
/* Translators: line-18 of the listing zookeeper */
N_("Handles NOTIFICATION, the election’s only message. It carries the sender’s state, round and vote.")
/* Translators: line-20 of the listing zookeeper */
N_("Marks the connection to the sender as open. A node that has restarted connects again with its first "
   "vote.")
/* Translators: line-21 of the listing zookeeper */
N_("Has this node already decided? Then no vote changes its mind, however good.")
/* Translators: line-22 of the listing zookeeper */
N_("Is the sender still looking? Only then does it need an answer.")
/* Translators: line-24 of the listing zookeeper */
N_("The node tells the sender who was elected. That is how a node that recovers finds the leader without"
   " displacing it.")
/* Translators: line-25 of the listing zookeeper */
N_("This node is still looking. Has the sender already decided?")
/* Translators: line-26 of the listing zookeeper */
N_("The sender reports a result, not a proposal. This node checks whether enough nodes confirm it.")
/* Translators: line-27 of the listing zookeeper */
N_("Both nodes are looking. Is the sender in an older round?")
/* Translators: line-29 of the listing zookeeper */
N_("Answers with this node’s vote, so that the sender can catch up with this round. A vote from an old "
   "round does not count.")
/* Translators: line-30 of the listing zookeeper */
N_("The vote belongs to this round or a newer one, so it has to be compared.")
/* Translators: line-31 of the listing zookeeper */
N_("Is the sender in a newer round?")
/* Translators: line-33 of the listing zookeeper */
N_("The node joins the newer round. The votes of its old round no longer count.")
/* Translators: line-34 of the listing zookeeper */
N_("The node compares the sender’s vote with its own epoch, zxid and id, and not with its vote from the "
   "old round.")
/* Translators: line-35 of the listing zookeeper */
N_("Casts the better of the two votes as the node’s first vote in this round.")
/* Translators: line-36 of the listing zookeeper */
N_("Is the sender’s vote better than this node’s? This comparison decides the election: the higher epoch"
   " wins, then the higher zxid, then the higher id. ZooKeeper calls it totalOrderPredicate.")
/* Translators: line-38 of the listing zookeeper */
N_("The node switches to the better vote and tells all others. The best vote thus spreads until a quorum"
   " shares it.")
/* Translators: line-39 of the listing zookeeper */
N_("Does the sender vote as this node now does? A worse vote is not counted.")
/* Translators: line-40 of the listing zookeeper */
N_("Counts the sender as one more supporter of this node’s choice.")
/* Translators: line-42 of the listing zookeeper */
N_("Casts a vote, which replaces the node’s previous one.")
/* Translators: line-43 of the listing zookeeper */
N_("Stores the new vote. A vote holds the epoch, zxid and id of the proposed leader, and not those of "
   "the voter.")
/* Translators: line-44 of the listing zookeeper */
N_("Forgets the supporters of the previous vote, because they do not count for this one.")
/* Translators: line-45 of the listing zookeeper */
N_("The node is a candidate only while it votes for itself.")
/* Translators: line-46 of the listing zookeeper */
N_("Stops the timer for the decision. If the previous vote had a quorum, the node no longer acts on it.")
/* Translators: line-47 of the listing zookeeper */
N_("Sends the new vote to all other nodes. Every node keeps its own count, so all must hear of the "
   "change.")
/* Translators: line-48 of the listing zookeeper */
N_("The node’s own vote counts toward the quorum.")
/* Translators: line-50 of the listing zookeeper */
N_("Counts a node that votes as this one does.")
/* Translators: line-51 of the listing zookeeper */
N_("Records the voter as a supporter. A set prevents counting a vote twice.")
/* Translators: line-52 of the listing zookeeper */
N_("Do more than half of all nodes share this vote?")
/* Translators: line-53 of the listing zookeeper */
N_("Stops repeating the vote, because with a quorum there is no need to ask for more votes.")
/* Translators: line-55 of the listing zookeeper */
N_("The node has a quorum, but a better vote may still be in flight. It waits briefly before it decides.")
/* Translators: line-57 of the listing zookeeper */
N_("Ends the election for this node. Each node decides by itself; no message announces the winner.")
/* Translators: line-58 of the listing zookeeper */
N_("Stops the timer for the decision. A node that joins an elected leader may still be waiting to "
   "decide, and must not decide twice.")
/* Translators: line-59 of the listing zookeeper */
N_("The node stops repeating its vote.")
/* Translators: line-61 of the listing zookeeper */
N_("The node named in the final vote is the leader.")
/* Translators: line-62 of the listing zookeeper */
N_("Starts the leader timer. The choice must now prove itself: a follower expects heartbeats, and a "
   "leader expects a quorum to answer them.")
/* Translators: line-63 of the listing zookeeper */
N_("Did the quorum vote for this node?")
/* Translators: line-64 of the listing zookeeper */
N_("The node has won: none of its voters had a better epoch, zxid and id. A real leader must synchronize"
   " a quorum before it accepts writes.")
/* Translators: line-65 of the listing zookeeper */
N_("The leader begins to count the nodes that follow it, starting with itself.")
/* Translators: line-66 of the listing zookeeper */
N_("Sets each node’s stored zxid to 0, because the leader does not know yet which writes the nodes have.")
/* Translators: line-67 of the listing zookeeper */
N_("Starts the count of committed writes at this node’s own zxid. Only writes after this zxid have a "
   "client that waits for this leader.")
/* Translators: line-68 of the listing zookeeper */
N_("The first heartbeat goes out at once.")
/* Translators: line-69 of the listing zookeeper */
N_("The quorum voted for another node.")
/* Translators: line-71 of the listing zookeeper */
N_("The node follows the winner, which may not have decided yet itself.")
/* Translators: line-73 of the listing zookeeper */
N_("Handles the vote of a node that is already following or leading.")
/* Translators: line-74 of the listing zookeeper */
N_("This is the round in which the sender decided, and the vote that won.")
/* Translators: line-75 of the listing zookeeper */
N_("The node remembers each sender’s leader, whatever the round. ZooKeeper keeps these reports in "
   "outofelection, and counts them only if their epochs match too.")
/* Translators: line-76 of the listing zookeeper */
N_("These nodes report the same leader as the sender does.")
/* Translators: line-78 of the listing zookeeper */
N_("Checks whether the leader itself is among the nodes that report it. Without this check, the node "
   "could keep joining a leader that has crashed.")
/* Translators: line-79 of the listing zookeeper */
N_("Did the sender decide on this node’s own vote, in the same round?")
/* Translators: line-80 of the listing zookeeper */
N_("Adds the votes that this node has already counted, because they support the same result.")
/* Translators: line-81 of the listing zookeeper */
N_("Counts the result as confirmed if the vote names this node, which needs no report from itself.")
/* Translators: line-82 of the listing zookeeper */
N_("Has the leader itself confirmed the result, and does a quorum agree? Joining takes both.")
/* Translators: line-84 of the listing zookeeper */
N_("The node accepts the result, even if its own vote was better. A working leader therefore stays in "
   "charge.")
/* Translators: line-85 of the listing zookeeper */
N_("Decides at once. The election is already over, so there is no better vote to wait for.")
/* Translators: line-87 of the listing zookeeper */
N_("Runs when the node has waited in vain for a quorum.")
/* Translators: line-89 of the listing zookeeper */
N_("The node has no quorum yet, and doubles its wait, up to a limit. A node that is cut off thus sends "
   "fewer and fewer messages.")
/* Translators: line-91 of the listing zookeeper */
N_("The node repeats its vote, because messages may have been lost, or nodes may have come back.")
/* Translators: line-93 of the listing zookeeper */
N_("Sends this node’s vote to all others, and waits for theirs.")
/* Translators: line-94 of the listing zookeeper */
N_("Sends the vote to all other nodes. Each new vote costs n − 1 messages, so a round in which all nodes"
   " vote takes at least n(n − 1).")
/* Translators: line-95 of the listing zookeeper */
N_("Starts the timer for repeating the vote. If no quorum forms in time, the node sends its vote again.")
/* Translators: line-98 of the listing zookeeper */
N_("Tells some nodes how this one votes.")
/* Translators: line-99 of the listing zookeeper */
N_("Loops over the receivers: either all other nodes, or the one that needs an answer.")
/* Translators: line-100 of the listing zookeeper */
N_("Sends NOTIFICATION with the node’s state, round and vote. The state tells the receiver whether that "
   "vote is a proposal or a result.")
/* Translators: line-105 of the listing zookeeper */
N_("Builds the vote with which this node proposes itself.")
/* Translators: line-106 of the listing zookeeper */
N_("Returns this node’s epoch, zxid and id, in the order in which votes are compared. The epoch numbers "
   "the leaders, and the zxid identifies the node’s last write.")
/* Translators: line-109 of the listing zookeeper */
N_("Checks whether these nodes are enough to elect or keep a leader.")
/* Translators: line-110 of the listing zookeeper */
N_("Returns whether the nodes are a quorum: more than half of all configured nodes, alive or not. Any "
   "two quorums overlap, so at most one side of a partition has one.")
/* Translators: line-113 of the listing zookeeper */
N_("After the election, ZooKeeper runs Zab to agree on an epoch and replicate writes. This model only "
   "copies the epoch and the zxid with each heartbeat.")
/* Translators: line-116 of the listing zookeeper */
N_("Starts the node in the state LOOKING. A node that starts knows no leader, even if it led before a "
   "crash.")
/* Translators: line-117 of the listing zookeeper */
N_("Starts at round 0. The round is not stored on disk. After a crash, the node learns the current one "
   "from the others.")
/* Translators: line-118 of the listing zookeeper */
N_("No connection has closed yet.")
/* Translators: line-119 of the listing zookeeper */
N_("No node has reported a leader yet.")
/* Translators: line-120 of the listing zookeeper */
N_("This is how long the node waits for a quorum before it repeats its vote.")
/* Translators: line-122 of the listing zookeeper */
N_("Runs at boot, and when the node restarts after a crash. Only its epoch and zxid survive.")
/* Translators: line-123 of the listing zookeeper */
N_("Starts an election. A node always begins by voting. If there is a leader already, the answers will "
   "say so.")
/* Translators: line-126 of the listing zookeeper */
N_("Each write raises the zxid, so within an epoch the node with the highest has the newest data.")
/* Translators: line-127 of the listing zookeeper */
N_("Defers the answer to the client until a quorum has the write. A leader that is cut off thus accepts "
   "no writes.")
/* Translators: line-128 of the listing zookeeper */
N_("The leader’s own copy counts toward the quorum.")
/* Translators: line-129 of the listing zookeeper */
N_("The followers get the write at once, without waiting for the next heartbeat.")
/* Translators: line-131 of the listing zookeeper */
N_("Runs on the leader whenever a heartbeat is due.")
/* Translators: line-132 of the listing zookeeper */
N_("Has a quorum answered since the count last began?")
/* Translators: line-133 of the listing zookeeper */
N_("With a quorum behind it, the leader establishes the next epoch. In later elections, nodes that have "
   "this epoch beat those that missed it.")
/* Translators: line-134 of the listing zookeeper */
N_("The count begins again, because the leader must keep its quorum.")
/* Translators: line-135 of the listing zookeeper */
N_("The quorum renews the leader’s timeout. A leader that is cut off does not get here, and steps down.")
/* Translators: line-136 of the listing zookeeper */
N_("Sends a heartbeat to all other nodes. Each heartbeat also repeats the writes that a follower may "
   "have missed.")
/* Translators: line-140 of the listing zookeeper */
N_("Sends the leader’s data to all other nodes.")
/* Translators: line-141 of the listing zookeeper */
N_("Reads the leader’s epoch and zxid, which stand for its data.")
/* Translators: line-142 of the listing zookeeper */
N_("HEARTBEAT shows that the leader is alive, and carries its epoch and zxid. A node that misses it may "
   "fall behind.")
/* Translators: line-146 of the listing zookeeper */
N_("Is the sender the leader that this node has chosen? A heartbeat alone never wins a follower.")
/* Translators: line-147 of the listing zookeeper */
N_("The node takes the newer of its own data and the leader’s, so a late heartbeat cannot set it back. A"
   " real follower truncates entries that its leader lacks.")
/* Translators: line-149 of the listing zookeeper */
N_("The follower catches up with the leader. Both numbers survive a crash, and make up its vote in the "
   "next election.")
/* Translators: line-150 of the listing zookeeper */
N_("ACK tells the leader that this node still follows it, and has stored this zxid.")
/* Translators: line-151 of the listing zookeeper */
N_("The leader is alive, so the wait for a heartbeat starts again.")
/* Translators: line-153 of the listing zookeeper */
N_("Handles ACK: a follower has answered a heartbeat.")
/* Translators: line-154 of the listing zookeeper */
N_("Does this node still lead? An ACK that arrives after this node has stepped down means nothing.")
/* Translators: line-155 of the listing zookeeper */
N_("The sender counts toward the quorum that keeps this leader in charge.")
/* Translators: line-156 of the listing zookeeper */
N_("Marks the connection to the sender as open, because the sender has answered.")
/* Translators: line-157 of the listing zookeeper */
N_("Records the follower’s zxid, which may complete the quorum of a write.")
/* Translators: line-159 of the listing zookeeper */
N_("Notes that a node has stored all writes up to a zxid, and accepts those that a quorum has.")
/* Translators: line-160 of the listing zookeeper */
N_("Is this zxid higher than the one known for that node? An ACK that arrives late says nothing new.")
/* Translators: line-161 of the listing zookeeper */
N_("Records the zxid as the last write that the node is known to have.")
/* Translators: line-162 of the listing zookeeper */
N_("Commits the waiting writes one by one, up to 100 per answer. Later answers commit the rest.")
/* Translators: line-163 of the listing zookeeper */
N_("Collects one zxid for each node that has the oldest waiting write.")
/* Translators: line-165 of the listing zookeeper */
N_("Is that write still short of a quorum?")
/* Translators: line-166 of the listing zookeeper */
N_("Stops committing. Writes are committed in order, so all later ones wait too.")
/* Translators: line-167 of the listing zookeeper */
N_("A quorum has the write, so it is committed.")
/* Translators: line-168 of the listing zookeeper */
N_("The client learns that its write has succeeded.")
/* Translators: line-170 of the listing zookeeper */
N_("Starts or restarts a follower’s wait for its leader, or a leader’s wait for a quorum.")
/* Translators: line-171 of the listing zookeeper */
N_("Starts or restarts the leader timer. Unlike in Raft, this timeout need not be random. Nodes that "
   "start together do not split the vote, because they all switch to the best one.")
/* Translators: line-174 of the listing zookeeper */
N_("Runs when a follower has not heard from its leader, or a leader from a quorum, for a whole timeout.")
/* Translators: line-176 of the listing zookeeper */
N_("The node has lost contact with its leader or its quorum, and starts a new election. That succeeds "
   "only if a quorum agrees.")
/* Translators: line-178 of the listing zookeeper */
N_("Runs when the process is stopped or killed, but not when its host is lost.")
/* Translators: line-179 of the listing zookeeper */
N_("Sends CLOSE to all other nodes. ZooKeeper sends no such message. CLOSE stands for the operating "
   "system closing the process’s TCP connections.")
/* Translators: line-181 of the listing zookeeper */
N_("Handles CLOSE: the connection to the sender has closed.")
/* Translators: line-182 of the listing zookeeper */
N_("The sender counts as down until it is heard from again.")
/* Translators: line-183 of the listing zookeeper */
N_("Computes which nodes may still be up.")
/* Translators: line-184 of the listing zookeeper */
N_("Was that the connection to this node’s leader?")
/* Translators: line-186 of the listing zookeeper */
N_("The follower starts LOOKING at once, without waiting for its timeout.")
/* Translators: line-187 of the listing zookeeper */
N_("Does this node lead, with too few nodes left for a quorum?")
/* Translators: line-190 of the listing zookeeper */
N_("The leader steps down. A real one notices this at its next check, within one tickTime.")
/* Translators: line-196 of the listing zookeeper */
N_("Sets how many seconds a node waits by default before it gives up on its leader or its quorum. "
   "ZooKeeper waits for syncLimit × tickTime, or until the connection closes.")
/* Translators: line-197 of the listing zookeeper */
N_("Sets how many seconds a node with a quorum waits for a better vote by default. A longer wait gives a"
   " slow node with newer data a chance, but delays every election. ZooKeeper’s finalizeWait is 200 ms.")
/* Translators: line-198 of the listing zookeeper */
N_("Sets how many seconds a node waits by default before it first repeats its vote. ZooKeeper calls this"
   " wait minNotificationInterval.")
/* Translators: line-199 of the listing zookeeper */
N_("Sets the default limit, in seconds, at which the wait before a repeated vote stops doubling. "
   "ZooKeeper calls this limit maxNotificationInterval.")
