/* SPDX-License-Identifier: GPL-3.0-or-later */

/* Made by build-aux/scenario-strings, for translators only: nothing includes it. */

#pragma once

/* Translators: title of the scenario ask-any-node */
N_("Ask any node")
/* Translators: description of the scenario ask-any-node */
N_("A client asks node 4, and then one node after another. Each passes the write on, and node 5 decides.")
/* Translators: title of the scenario broken-ring */
N_("A broken ring")
/* Translators: description of the scenario broken-ring */
N_("Ids travel round a ring. Node 5 crashes, so no election can end until it is back. With ring repair, "
   "in Setup, node 4 takes over.")
/* Translators: title of the scenario cascade */
N_("One after another")
/* Translators: description of the scenario cascade */
N_("Nodes 5, 4 and 3 crash in turn, node 4 in the middle of its own election. Each time the highest live"
   " node takes over.")
/* Translators: title of the scenario double-vote */
N_("A vote that a disk forgot")
/* Translators: description of the scenario double-vote */
N_("Node 2 votes for node 1, crashes, and forgets its vote. Then it votes for node 3 in the same term, "
   "so the term has two leaders.")
/* Translators: title of the scenario etcd-healed */
N_("etcd without pre-vote: a node comes back")
/* Translators: description of the scenario etcd-healed */
N_("Node 1 was cut off, and asked for votes alone. Its newer term deposes a healthy leader, and nobody "
   "leads for 2.5 s. Since version 3.5 etcd uses pre-vote, and nothing happens.")
/* Translators: title of the scenario etcd */
N_("Kubernetes: etcd loses its leader")
/* Translators: description of the scenario etcd */
N_("Raft with the times and the rules of etcd, which keeps the state of a Kubernetes cluster. Its leader"
   " crashes.")
/* Translators: title of the scenario fencing */
N_("A fencing token saves the day")
/* Translators: description of the scenario fencing */
N_("Node 5 wakes up, and does not know that there is a new leader. The resource has seen a newer term, "
   "and refuses its writes.")
/* Translators: title of the scenario flaky-follower */
N_("A flaky follower")
/* Translators: description of the scenario flaky-follower */
N_("Node 3 loses its connection, and starts term after term alone. When it comes back, it deposes a "
   "healthy leader.")
/* Translators: title of the scenario gc-pause */
N_("A pause, and two leaders")
/* Translators: description of the scenario gc-pause */
N_("Garbage collection pauses node 5, and node 4 takes over. Node 5 wakes up, and still believes that it"
   " leads.")
/* Translators: title of the scenario kafka */
N_("Apache Kafka: the controllers lose their leader")
/* Translators: description of the scenario kafka */
N_("Three controllers manage a cluster. Two of them fetch what the third one decides. When it crashes, "
   "nobody answers, and both notice at the same time. The model follows Kafka’s source code, and has "
   "never been compared with a running Kafka.")
/* Translators: title of the scenario kubernetes-lease */
N_("Kubernetes: the scheduler in charge crashes")
/* Translators: description of the scenario kubernetes-lease */
N_("Nobody votes here. Three schedulers stand by, and the one that holds the lease works. Node 1, the "
   "API server, keeps the lease. When node 3 crashes, the others wait until its lease has run out.")
/* Translators: title of the scenario leader-crash */
N_("The leader crashes")
/* Translators: description of the scenario leader-crash */
N_("Node 5 crashes, and node 4 takes over. Node 5 comes back, and takes the lead again.")
/* Translators: title of the scenario lost-victory */
N_("A lost VICTORY")
/* Translators: description of the scenario lost-victory */
N_("Node 4 has won, but its VICTORY to node 2 gets lost. Node 2 waits until its time is up, asks again, "
   "and learns of the winner.")
/* Translators: title of the scenario majority-minority */
N_("Minority and majority")
/* Translators: description of the scenario majority-minority */
N_("The leader is cut off with one other node. The majority elects a new leader, and the old one gives "
   "way when the network heals.")
/* Translators: title of the scenario message-storm */
N_("Message storm")
/* Translators: description of the scenario message-storm */
N_("Every ELECTION starts another election, even while one is running. One question becomes hundreds of "
   "messages.")
/* Translators: title of the scenario mongodb-priority */
N_("MongoDB: the preferred primary takes over")
/* Translators: description of the scenario mongodb-priority */
N_("Node 3 has the highest priority. It comes back after a crash, follows the new primary for a while, "
   "and takes its place.")
/* Translators: title of the scenario mongodb */
N_("MongoDB: a replica set loses its primary")
/* Translators: description of the scenario mongodb */
N_("The primary takes all writes. When it crashes, the secondaries wait for ten seconds, and one of them"
   " asks whether it would win.")
/* Translators: title of the scenario no-fencing */
N_("No fencing token")
/* Translators: description of the scenario no-fencing */
N_("Node 5 wakes up, and does not know that there is a new leader. It overwrites what clients were told "
   "was safe.")
/* Translators: title of the scenario one-way-link */
N_("A link that works one way")
/* Translators: description of the scenario one-way-link */
N_("Node 4 no longer hears node 5, but node 5 hears node 4. So node 4 takes the lead, and no other node "
   "follows it.")
/* Translators: title of the scenario partition-bully */
N_("Bully splits, and loses writes")
/* Translators: description of the scenario partition-bully */
N_("In a partition both sides have a leader that accepts writes. Some of these writes are lost.")
/* Translators: title of the scenario partition-raft */
N_("Raft splits, but loses no write")
/* Translators: description of the scenario partition-raft */
N_("Clients write on both sides of a partition. The side without a majority accepts nothing, so no "
   "accepted write is lost.")
/* Translators: title of the scenario ping-pong */
N_("Ping-pong")
/* Translators: description of the scenario ping-pong */
N_("Node 5 crashes and recovers again and again. Each time it takes the lead from node 4.")
/* Translators: title of the scenario pre-vote */
N_("A flaky follower, with pre-vote")
/* Translators: description of the scenario pre-vote */
N_("The same node has the same bad connection. But it asks first whether it could win, so node 5 leads "
   "all the time.")
/* Translators: title of the scenario raft-election */
N_("An election by votes")
/* Translators: description of the scenario raft-election */
N_("Node 5 leads term 1, and crashes. A majority of the others votes for a new leader. When node 5 comes"
   " back, it follows.")
/* Translators: title of the scenario same-order */
N_("One leader, one order")
/* Translators: description of the scenario same-order */
N_("A client writes to a Raft cluster. The leader puts the writes in order, and all nodes keep the same "
   "list.")
/* Translators: title of the scenario slow-network */
N_("Too slow to answer")
/* Translators: description of the scenario slow-network */
N_("Messages take longer than the answer timeout allows. Node 4 takes silence for victory, and leads "
   "beside node 5.")
/* Translators: title of the scenario split-brain */
N_("Split brain")
/* Translators: description of the scenario split-brain */
N_("A partition separates nodes 1 and 2 from the rest. Each side has a leader of its own, until the "
   "network heals.")
/* Translators: title of the scenario split-vote */
N_("A split vote")
/* Translators: description of the scenario split-vote */
N_("All election timeouts are equal, so all nodes start at once, and each votes for itself. Nobody wins "
   "until one node starts earlier.")
/* Translators: title of the scenario stale-log */
N_("A stale log cannot win")
/* Translators: description of the scenario stale-log */
N_("Node 3 has missed some writes. When the leader crashes, it is the first to ask for votes. All nodes "
   "refuse, because their logs are newer.")
/* Translators: title of the scenario transfer */
N_("Handing over")
/* Translators: description of the scenario transfer */
N_("Node 5 needs maintenance, and hands over to node 2 in time. No timeout has to run out, and after 52 "
   "ms there is a leader again.")
/* Translators: title of [elector] in the lesson bully-step-by-step */
N_("Bully, step by step")
/* Translators: description of [elector] in the lesson bully-step-by-step */
N_("Ask all higher nodes, wait for an answer, and take silence for victory.")
/* Translators: text of [step 1] in the lesson bully-step-by-step */
N_("The bully algorithm has one idea: the highest live node leads. But no node can see which nodes are "
   "alive. It has to ask.")
/* Translators: text of [step 2] in the lesson bully-step-by-step */
N_("Node 5 has the highest number, so it leads. The election begins when it crashes.")
/* Translators: task of [step 2] in the lesson bully-step-by-step */
N_("Click node 5 to crash it.")
/* Translators: text of [step 3] in the lesson bully-step-by-step */
N_("The others still follow node 5, until their leader timers run out. Node 1 does not wait for that. It"
   " sends ELECTION to every higher node. That means “Are you there?”")
/* Translators: text of [step 4] in the lesson bully-step-by-step */
N_("A node answers OK when a lower node asks. That means “I am here, leave it to me”. Then it holds its "
   "own election, unless it already holds one.")
/* Translators: text of [step 5] in the lesson bully-step-by-step */
N_("Node 1 has an OK. It stands down, because a higher node will take over.")
/* Translators: ask of [step 5] in the lesson bully-step-by-step */
N_("Which node will win?")
/* Translators: replies of [step 5] in the lesson bully-step-by-step */
N_("You said node 1: it has an OK, and waits for a leader.")
/* Translators: replies of [step 5] in the lesson bully-step-by-step */
N_("You said node 2: it did ask, but node 4 told it to wait.")
/* Translators: replies of [step 5] in the lesson bully-step-by-step */
N_("You said node 3: it did ask, but node 4 told it to wait.")
/* Translators: replies of [step 5] in the lesson bully-step-by-step */
N_("You said node 5: it has crashed, and answers nobody.")
/* Translators: right of [step 5] in the lesson bully-step-by-step */
N_("Right, it is {answer}. It asked node 5, and heard nothing for the whole answer timeout. It took that"
   " silence for victory.")
/* Translators: wrong of [step 5] in the lesson bully-step-by-step */
N_("It is {answer}. It asked node 5, and heard nothing for the whole answer timeout. It took that "
   "silence for victory.")
/* Translators: text of [step 6] in the lesson bully-step-by-step */
N_("Node 1 sent four ELECTION messages, and the nodes that it asked sent more. Now node 4 will crash as "
   "well, and node 3 will ask.")
/* Translators: ask of [step 6] in the lesson bully-step-by-step */
N_("How many ELECTION messages will it take this time?")
/* Translators: replies of [step 6] in the lesson bully-step-by-step */
N_("You said 0: node 3 has to ask before it can lead.")
/* Translators: replies of [step 6] in the lesson bully-step-by-step */
N_("You said 1: node 3 asks both higher nodes, even if they are down.")
/* Translators: replies of [step 6] in the lesson bully-step-by-step */
N_("You said 4: node 3 does not ask the lower nodes.")
/* Translators: right of [step 6] in the lesson bully-step-by-step */
N_("Right, it takes {answer}. Node 3 asks nodes 4 and 5, and neither answers. An election takes more "
   "messages when a lower node starts it.")
/* Translators: wrong of [step 6] in the lesson bully-step-by-step */
N_("It takes {answer}. Node 3 asks nodes 4 and 5, and neither answers. An election takes more messages "
   "when a lower node starts it.")
/* Translators: text of [step 7] in the lesson bully-step-by-step */
N_("Node 5 is about to come back. It remembers nothing.")
/* Translators: ask of [step 7] in the lesson bully-step-by-step */
N_("How many ELECTION messages will node 5 send?")
/* Translators: choices of [step 7] in the lesson bully-step-by-step */
N_("None")
/* Translators: choices of [step 7] in the lesson bully-step-by-step */
N_("Two, to nodes 1 and 2")
/* Translators: choices of [step 7] in the lesson bully-step-by-step */
N_("Four, to all others")
/* Translators: replies of [step 7] in the lesson bully-step-by-step */
N_("You said two: node 5 asks only higher nodes, and there are none.")
/* Translators: replies of [step 7] in the lesson bully-step-by-step */
N_("You said four: node 5 does send four messages, but they say VICTORY.")
/* Translators: right of [step 7] in the lesson bully-step-by-step */
N_("Right, the answer is “{answer}”. No node is higher than node 5, so it asks nobody. It announces its "
   "victory at once.")
/* Translators: wrong of [step 7] in the lesson bully-step-by-step */
N_("The answer is “{answer}”. No node is higher than node 5, so it asks nobody. It announces its victory"
   " at once.")
/* Translators: task of [step 7] in the lesson bully-step-by-step */
N_("Click node 5 to bring it back.")
/* Translators: text of [step 8] in the lesson bully-step-by-step */
N_("That is the whole algorithm. A node asks all higher nodes. It stands down when one of them answers, "
   "and leads when none does. But what if an answer is only late?")
/* Translators: title of [elector] in the lesson nobody-leads */
N_("Nobody leads")
/* Translators: description of [elector] in the lesson nobody-leads */
N_("Three of five Raft nodes are up, and hear each other. Cut a single link, so that nobody leads for 2 "
   "s.")
/* Translators: hint of [challenge] in the lesson nobody-leads */
N_("A candidate needs all three votes. So which link must a leader not lose?")
/* Translators: title of [elector] in the lesson raft-election */
N_("Raft’s election")
/* Translators: description of [elector] in the lesson raft-election */
N_("Terms, votes, majorities, and random timers.")
/* Translators: text of [step 1] in the lesson raft-election */
N_("In Raft a high number does not help. A node leads when more than half of all nodes have voted for "
   "it. Each vote belongs to a term. Terms are numbers that only grow. A node has one vote in each term.")
/* Translators: text of [step 2] in the lesson raft-election */
N_("Nobody leads yet. Each node waits for a random time from 0.6 s to 1.2 s. The ring around a node "
   "shows how much of that time is left.")
/* Translators: ask of [step 2] in the lesson raft-election */
N_("Which node will win the first election?")
/* Translators: replies of [step 2] in the lesson raft-election */
N_("You said node 1: node 2 was faster, and asked for votes first.")
/* Translators: replies of [step 2] in the lesson raft-election */
N_("You said node 3: node 2 was faster, and asked for votes first.")
/* Translators: replies of [step 2] in the lesson raft-election */
N_("You said node 4: node 2 was faster, and asked for votes first.")
/* Translators: replies of [step 2] in the lesson raft-election */
N_("You said node 5: a high number does not help, only a short timer.")
/* Translators: right of [step 2] in the lesson raft-election */
N_("Right, it is {answer}. Its timer ran out first, so it asked for votes before the others did.")
/* Translators: wrong of [step 2] in the lesson raft-election */
N_("It is {answer}. Its timer ran out first, so it asked for votes before the others did.")
/* Translators: text of [step 3] in the lesson raft-election */
N_("That was term 1. The winner voted for itself, and asked all others for their votes. Three of five "
   "votes are a majority. Two majorities always share a node, so a term never has two leaders.")
/* Translators: text of [step 4] in the lesson raft-election */
N_("Node 2, the leader, is about to crash. The others will wait for its heartbeat until the first timer "
   "runs out.")
/* Translators: ask of [step 4] in the lesson raft-election */
N_("In which term will the next leader lead?")
/* Translators: replies of [step 4] in the lesson raft-election */
N_("You said 1: node 2 led that term, and each election begins another.")
/* Translators: replies of [step 4] in the lesson raft-election */
N_("You said 3: the first candidate wins, so one new term is enough.")
/* Translators: right of [step 4] in the lesson raft-election */
N_("Right, in term {answer}. Each election begins a new term. Old votes do not count in it.")
/* Translators: wrong of [step 4] in the lesson raft-election */
N_("It is in term {answer}. Each election begins a new term. Old votes do not count in it.")
/* Translators: text of [step 5] in the lesson raft-election */
N_("Node 4 has won, and is about to crash as well. Nodes 1, 3 and 5 will be left.")
/* Translators: ask of [step 5] in the lesson raft-election */
N_("Can three nodes of five elect a leader?")
/* Translators: replies of [step 5] in the lesson raft-election */
N_("You said no: three nodes are left, and three votes are enough.")
/* Translators: right of [step 5] in the lesson raft-election */
N_("Right, the answer is “{answer}”. Three of five nodes are a majority.")
/* Translators: wrong of [step 5] in the lesson raft-election */
N_("The answer is “{answer}”. Three of five nodes are a majority.")
/* Translators: text of [step 6] in the lesson raft-election */
N_("Node 5 has won, and is about to crash as well. Nodes 1 and 3 will be left.")
/* Translators: ask of [step 6] in the lesson raft-election */
N_("Can two nodes of five elect a leader?")
/* Translators: replies of [step 6] in the lesson raft-election */
N_("You said yes: they vote for each other, but two votes are not enough.")
/* Translators: right of [step 6] in the lesson raft-election */
N_("Right, the answer is “{answer}”. A candidate needs three of five votes, however many nodes are down."
   " Raft prefers no leader to two leaders.")
/* Translators: wrong of [step 6] in the lesson raft-election */
N_("The answer is “{answer}”. A candidate needs three of five votes, however many nodes are down. Raft "
   "prefers no leader to two leaders.")
/* Translators: text of [step 7] in the lesson raft-election */
N_("Node 5 has kept its term and its vote on its disk. So it cannot vote twice in one term.")
/* Translators: text of [step 8] in the lesson raft-election */
N_("In this new run, all election timeouts are equally long: 0.6 s.")
/* Translators: ask of [step 8] in the lesson raft-election */
N_("Will there be a leader within 5 s?")
/* Translators: replies of [step 8] in the lesson raft-election */
N_("You said yes: all nodes ask, but each has already voted for itself.")
/* Translators: right of [step 8] in the lesson raft-election */
N_("Right, the answer is “{answer}”. No node gets a majority. This split vote repeats in term after "
   "term.")
/* Translators: wrong of [step 8] in the lesson raft-election */
N_("The answer is “{answer}”. No node gets a majority. This split vote repeats in term after term.")
/* Translators: text of [step 9] in the lesson raft-election */
N_("Random timers let Raft find a leader. Counted votes keep it safe. Timing decides when a term has a "
   "leader. It never gives a term two.")
/* Translators: title of [elector] in the lesson split-brain-and-terms */
N_("Split brain and terms")
/* Translators: description of [elector] in the lesson split-brain-and-terms */
N_("Two leaders lose a client’s writes, and a number prevents it.")
/* Translators: text of [step 1] in the lesson split-brain-and-terms */
N_("Node 5 leads a bully cluster, and a client writes five times a second. The shared resource below the"
   " nodes shows each accepted write.")
/* Translators: text of [step 2] in the lesson split-brain-and-terms */
N_("The network is about to split. Nodes 1 and 2 will no longer hear the other three. All five nodes "
   "stay alive.")
/* Translators: ask of [step 2] in the lesson split-brain-and-terms */
N_("Can both sides have a leader?")
/* Translators: replies of [step 2] in the lesson split-brain-and-terms */
N_("You said no: node 2 does not hear node 5, and takes the lead.")
/* Translators: right of [step 2] in the lesson split-brain-and-terms */
N_("Right, the answer is “{answer}”. Each side follows the highest node that it can hear.")
/* Translators: wrong of [step 2] in the lesson split-brain-and-terms */
N_("The answer is “{answer}”. Each side follows the highest node that it can hear.")
/* Translators: text of [step 3] in the lesson split-brain-and-terms */
N_("Both leaders accept writes, and each stores them in what it takes for the next free entry of the "
   "shared resource.")
/* Translators: ask of [step 3] in the lesson split-brain-and-terms */
N_("Will an accepted write be lost within the next second?")
/* Translators: replies of [step 3] in the lesson split-brain-and-terms */
N_("You said no: node 5 overwrites write 7, which node 2 had accepted.")
/* Translators: right of [step 3] in the lesson split-brain-and-terms */
N_("Right, the answer is “{answer}”. Each leader overwrites what the other has accepted: those writes "
   "are struck out. That is split brain.")
/* Translators: wrong of [step 3] in the lesson split-brain-and-terms */
N_("The answer is “{answer}”. Each leader overwrites what the other has accepted: those writes are "
   "struck out. That is split brain.")
/* Translators: text of [step 4] in the lesson split-brain-and-terms */
N_("The network is whole again. Node 2 hears of node 5, and follows it. But nobody brings the lost "
   "writes back.")
/* Translators: text of [step 5] in the lesson split-brain-and-terms */
N_("Now Raft gets into the same trouble. First its nodes elect a leader.")
/* Translators: text of [step 6] in the lesson split-brain-and-terms */
N_("Node 5 leads term 1, and the client writes again. A Raft leader accepts a write only when a majority"
   " of nodes has it.")
/* Translators: text of [step 7] in the lesson split-brain-and-terms */
N_("The network will split again. This time the leader is on the smaller side, with node 1. Nodes 2, 3 "
   "and 4 are on the other.")
/* Translators: ask of [step 7] in the lesson split-brain-and-terms */
N_("How many nodes will lead at the same time?")
/* Translators: choices of [step 7] in the lesson split-brain-and-terms */
N_("Nobody")
/* Translators: choices of [step 7] in the lesson split-brain-and-terms */
N_("One")
/* Translators: choices of [step 7] in the lesson split-brain-and-terms */
N_("Two, one on each side")
/* Translators: replies of [step 7] in the lesson split-brain-and-terms */
N_("You said nobody: nodes 2, 3 and 4 are enough to elect a leader.")
/* Translators: replies of [step 7] in the lesson split-brain-and-terms */
N_("You said one: node 5 does not hear that node 2 has won.")
/* Translators: right of [step 7] in the lesson split-brain-and-terms */
N_("Right, the answer is “{answer}”. Even in Raft, an old leader leads until it hears of a newer term. "
   "But the new leader has the higher term.")
/* Translators: wrong of [step 7] in the lesson split-brain-and-terms */
N_("The answer is “{answer}”. Even in Raft, an old leader leads until it hears of a newer term. But the "
   "new leader has the higher term.")
/* Translators: text of [step 8] in the lesson split-brain-and-terms */
N_("There are two leaders, and the client still writes to both sides.")
/* Translators: ask of [step 8] in the lesson split-brain-and-terms */
N_("Will an accepted write be lost this time?")
/* Translators: replies of [step 8] in the lesson split-brain-and-terms */
N_("You said yes: node 5 does store writes, but it accepts none of them.")
/* Translators: right of [step 8] in the lesson split-brain-and-terms */
N_("Right, the answer is “{answer}”. The old leader cannot reach a majority, so it accepts nothing. A "
   "second leader does no harm if it can decide nothing.")
/* Translators: wrong of [step 8] in the lesson split-brain-and-terms */
N_("The answer is “{answer}”. The old leader cannot reach a majority, so it accepts nothing. A second "
   "leader does no harm if it can decide nothing.")
/* Translators: text of [step 9] in the lesson split-brain-and-terms */
N_("The network is whole again. Node 5 hears of the higher term, and steps down at once. Raft compares "
   "terms, not the numbers of nodes.")
/* Translators: text of [step 10] in the lesson split-brain-and-terms */
N_("No algorithm can stop an old leader at once. A number that grows with every leader helps. In Raft, a"
   " majority refuses the older term. Other systems check such a number, too. They call it a fencing "
   "token.")
/* Translators: title of [elector] in the lesson the-smallest */
N_("The smallest leads")
/* Translators: description of [elector] in the lesson the-smallest */
N_("Make node 1 the leader of a bully cluster. In the end all five nodes are up, and follow it. Here a "
   "node that comes back does not take the lead.")
/* Translators: hint of [challenge] in the lesson the-smallest */
N_("Node 1 is the highest live node when all others are down.")
/* Translators: title of [elector] in the lesson two-leaders */
N_("Two leaders")
/* Translators: description of [elector] in the lesson two-leaders */
N_("Let two nodes of a Raft cluster lead at the same time. Right-click a node for more faults than a "
   "crash. You have at most three interventions.")
/* Translators: hint of [challenge] in the lesson two-leaders */
N_("An old leader leads on until it hears of a newer one.")
/* Translators: title of [elector] in the lesson what-breaks-bully */
N_("What breaks bully")
/* Translators: description of [elector] in the lesson what-breaks-bully */
N_("Slow answers, a forgotten test, an endless wait, and a network in two parts.")
/* Translators: text of [step 1] in the lesson what-breaks-bully */
N_("The bully algorithm takes silence for a crash. That is right as long as every answer comes in time. "
   "Here a question and its answer take at most 0.14 s. A node waits for 0.15 s.")
/* Translators: text of [step 2] in the lesson what-breaks-bully */
N_("Soon the network will be slow, and every message will take 0.3 s. No node will crash. Node 4 will "
   "ask node 5 whether it is there.")
/* Translators: ask of [step 2] in the lesson what-breaks-bully */
N_("Will there be two leaders at once?")
/* Translators: replies of [step 2] in the lesson what-breaks-bully */
N_("You said no: node 5 does answer, but its OK comes too late.")
/* Translators: right of [step 2] in the lesson what-breaks-bully */
N_("Right, the answer is “{answer}”. Node 4 waited for 0.15 s, and then took the lead.")
/* Translators: wrong of [step 2] in the lesson what-breaks-bully */
N_("The answer is “{answer}”. Node 4 waited for 0.15 s, and then took the lead.")
/* Translators: text of [step 3] in the lesson what-breaks-bully */
N_("The warning at the top right of the picture is amber, not red. The algorithm never promised a single"
   " leader on so slow a network. Now the network is fast again. Node 4 hears of node 5, and follows it.")
/* Translators: text of [step 4] in the lesson what-breaks-bully */
N_("This new run has a mistake that many listings copy. Every ELECTION starts another election, even "
   "while one is running.")
/* Translators: text of [step 5] in the lesson what-breaks-bully */
N_("All nodes are up. Node 1 will ask once whether there is a higher node. Without the mistake, that "
   "takes 24 messages, heartbeats aside.")
/* Translators: ask of [step 5] in the lesson what-breaks-bully */
N_("Will it take more than 40 with the mistake?")
/* Translators: replies of [step 5] in the lesson what-breaks-bully */
N_("You said no: each question starts new elections, and those ask again.")
/* Translators: right of [step 5] in the lesson what-breaks-bully */
N_("Right, the answer is “{answer}”. Each question sets off others. Every further node roughly doubles "
   "their number.")
/* Translators: wrong of [step 5] in the lesson what-breaks-bully */
N_("The answer is “{answer}”. Each question sets off others. Every further node roughly doubles their "
   "number.")
/* Translators: text of [step 6] in the lesson what-breaks-bully */
N_("This run has another mistake. A node that got an OK waits for a VICTORY without end. It has no "
   "victory timeout.")
/* Translators: text of [step 7] in the lesson what-breaks-bully */
N_("Node 5 crashes, and node 3 asks. Node 4 answers OK, and starts its own election.")
/* Translators: text of [step 8] in the lesson what-breaks-bully */
N_("Node 3 has its OK, and waits. But node 4 will crash before it can lead. Nodes 1, 2 and 3 stay alive.")
/* Translators: ask of [step 8] in the lesson what-breaks-bully */
N_("Will one of them lead within 4 s?")
/* Translators: replies of [step 8] in the lesson what-breaks-bully */
N_("You said yes: node 3 could lead, but waits for node 4 without end.")
/* Translators: right of [step 8] in the lesson what-breaks-bully */
N_("Right, the answer is “{answer}”. Node 4 can no longer announce its victory. Every wait needs a "
   "timeout.")
/* Translators: wrong of [step 8] in the lesson what-breaks-bully */
N_("The answer is “{answer}”. Node 4 can no longer announce its victory. Every wait needs a timeout.")
/* Translators: text of [step 9] in the lesson what-breaks-bully */
N_("The last run has the complete algorithm and a fast network. But the network will split, with nodes 1"
   " and 2 on one side.")
/* Translators: replies of [step 9] in the lesson what-breaks-bully */
N_("You said nobody: node 5 leads on, and nodes 3 and 4 follow it.")
/* Translators: replies of [step 9] in the lesson what-breaks-bully */
N_("You said one: node 2 does not hear node 5, and leads as well.")
/* Translators: right of [step 9] in the lesson what-breaks-bully */
N_("Right, the answer is “{answer}”. Nodes 1 and 2 cannot tell a split from a crash. Node 2 is the "
   "highest node that they hear.")
/* Translators: wrong of [step 9] in the lesson what-breaks-bully */
N_("The answer is “{answer}”. Nodes 1 and 2 cannot tell a split from a crash. Node 2 is the highest node"
   " that they hear.")
/* Translators: text of [step 10] in the lesson what-breaks-bully */
N_("Two of these four troubles were mistakes in a program. The other two were not. The bully algorithm "
   "needs a network that is never slow and never splits. On other networks, silence must not mean "
   "victory. Raft counts votes instead.")
/* Translators: title of [elector] in the lesson which-one */
N_("Bully or Raft?")
/* Translators: description of [elector] in the lesson which-one */
N_("Bully and Raft get into the same trouble, and come out of it differently.")
/* Translators: text of [step 1] in the lesson which-one */
N_("Two algorithms get into the same trouble. Bully comes first. It has five nodes, and node 5 leads.")
/* Translators: text of [step 2] in the lesson which-one */
N_("Node 5 is about to crash. The others will hear no leader, and hold an election.")
/* Translators: ask of [step 2] in the lesson which-one */
N_("Will that take more than 10 messages, heartbeats aside?")
/* Translators: replies of [step 2] in the lesson which-one */
N_("You said no: all four live nodes ask, and the higher ones answer.")
/* Translators: right of [step 2] in the lesson which-one */
N_("Right, the answer is “{answer}”. The four live nodes ask each other, and that almost always takes 19"
   " messages.")
/* Translators: wrong of [step 2] in the lesson which-one */
N_("The answer is “{answer}”. The four live nodes ask each other, and that almost always takes 19 "
   "messages.")
/* Translators: text of [step 3] in the lesson which-one */
N_("Now Raft runs with the same nodes on the same network. First it needs a leader.")
/* Translators: text of [step 4] in the lesson which-one */
N_("Node 5 happens to lead here, too. It will also crash.")
/* Translators: ask of [step 4] in the lesson which-one */
N_("Will Raft’s election take more than 10 messages, heartbeats aside?")
/* Translators: replies of [step 4] in the lesson which-one */
N_("You said yes: only one node asks, and each live node answers once.")
/* Translators: right of [step 4] in the lesson which-one */
N_("Right, the answer is “{answer}”. One candidate asks four nodes, and the three live ones answer. Only"
   " a split vote needs another round.")
/* Translators: wrong of [step 4] in the lesson which-one */
N_("The answer is “{answer}”. One candidate asks four nodes, and the three live ones answer. Only a "
   "split vote needs another round.")
/* Translators: text of [step 5] in the lesson which-one */
N_("Now bully gets into worse trouble. Nodes 3, 4 and 5 will crash at once.")
/* Translators: ask of [step 5] in the lesson which-one */
N_("Will node 1 or node 2 lead then?")
/* Translators: replies of [step 5] in the lesson which-one */
N_("You said no: node 2 hears no higher node, and needs no majority.")
/* Translators: right of [step 5] in the lesson which-one */
N_("Right, the answer is “{answer}”. Bully goes on with two nodes, and even with one.")
/* Translators: wrong of [step 5] in the lesson which-one */
N_("The answer is “{answer}”. Bully goes on with two nodes, and even with one.")
/* Translators: text of [step 6] in the lesson which-one */
N_("The same three nodes will crash in Raft.")
/* Translators: replies of [step 6] in the lesson which-one */
N_("You said yes: node 2 asks for votes, but gets only two of five.")
/* Translators: right of [step 6] in the lesson which-one */
N_("Right, the answer is “{answer}”. Two of five nodes are no majority. Raft stops until a third node "
   "comes back.")
/* Translators: wrong of [step 6] in the lesson which-one */
N_("The answer is “{answer}”. Two of five nodes are no majority. Raft stops until a third node comes "
   "back.")
/* Translators: text of [step 7] in the lesson which-one */
N_("Neither of them is wrong. Two nodes that hear nothing cannot know why. The others may have crashed, "
   "or may be cut off. Bully assumes a crash, and goes on. Raft assumes nothing, and keeps the data "
   "safe.")
/* Translators: text of [step 8] in the lesson which-one */
N_("So ask what two leaders would cost you. Do they only do some work twice? Then bully is simple, and "
   "goes on to the last node. Do they damage data? Then use votes and terms. Soon the network will "
   "split. The run will count the writes that bully loses.")
/* Translators: ask of [step 8] in the lesson which-one */
N_("Which one do you choose for a database?")
/* Translators: choices of [step 8] in the lesson which-one */
N_("Bully")
/* Translators: choices of [step 8] in the lesson which-one */
N_("Raft")
/* Translators: replies of [step 8] in the lesson which-one */
N_("You said bully: both sides accept writes, and then overwrite each other.")
/* Translators: right of [step 8] in the lesson which-one */
N_("Right, the answer is “{answer}”. Bully has lost writes that it had accepted. The event log names the"
   " first one.")
/* Translators: wrong of [step 8] in the lesson which-one */
N_("The answer is “{answer}”. Bully has lost writes that it had accepted. The event log names the first "
   "one.")
/* Translators: text of [step 9] in the lesson which-one */
N_("You rarely have to write one yourself. etcd and Consul elect by Raft. Kafka and MongoDB use close "
   "relatives of it. Most programs take a lease from such a store. Careful ones send its number with "
   "every request. Now let both run side by side, and see who loses writes.")
/* Translators: title of [elector] in the lesson why-a-leader */
N_("Why a leader?")
/* Translators: description of [elector] in the lesson why-a-leader */
N_("A leader keeps things simple, until it crashes.")
/* Translators: text of [step 1] in the lesson why-a-leader */
N_("Five nodes keep one list together. They share no memory and no clock. A node knows only itself, and "
   "the messages that reach it. Node 5 leads, and tells the others.")
/* Translators: text of [step 2] in the lesson why-a-leader */
N_("A client writes to the list. It asks one node after another. Each node passes the write on to node "
   "5. One node decides on the order, so there is only one order.")
/* Translators: text of [step 3] in the lesson why-a-leader */
N_("A leader keeps things simple. But everything now depends on node 5, and it is about to crash.")
/* Translators: ask of [step 3] in the lesson why-a-leader */
N_("Will any write be accepted before the others notice the crash?")
/* Translators: replies of [step 3] in the lesson why-a-leader */
N_("You said yes: the others pass the writes on, but node 5 is down.")
/* Translators: right of [step 3] in the lesson why-a-leader */
N_("Right, the answer is “{answer}”. The others still follow a leader that has crashed.")
/* Translators: wrong of [step 3] in the lesson why-a-leader */
N_("The answer is “{answer}”. The others still follow a leader that has crashed.")
/* Translators: text of [step 4] in the lesson why-a-leader */
N_("No message says that node 5 is down. There is only silence. One node has heard no heartbeat for too "
   "long, so it starts an election.")
/* Translators: text of [step 5] in the lesson why-a-leader */
N_("The live nodes now find a new leader, by messages alone.")
/* Translators: ask of [step 5] in the lesson why-a-leader */
N_("Which node will lead next?")
/* Translators: replies of [step 5] in the lesson why-a-leader */
N_("You said node 1: it did ask, but node 4 told it to wait.")
/* Translators: replies of [step 5] in the lesson why-a-leader */
N_("You said node 5: it has crashed, and does not come back by itself.")
/* Translators: right of [step 5] in the lesson why-a-leader */
N_("Right, it is {answer}. In this algorithm, the highest live node leads.")
/* Translators: wrong of [step 5] in the lesson why-a-leader */
N_("It is {answer}. In this algorithm, the highest live node leads.")
/* Translators: text of [step 6] in the lesson why-a-leader */
N_("Without a leader, no write was accepted. Now node 4 accepts writes again. Every algorithm has such a"
   " gap after a crash.")
/* Translators: text of [step 7] in the lesson why-a-leader */
N_("Node 4 leads well. But node 5 is about to come back.")
/* Translators: ask of [step 7] in the lesson why-a-leader */
N_("Will node 4 keep the lead?")
/* Translators: replies of [step 7] in the lesson why-a-leader */
N_("You said yes: node 4 leads well, but node 5 has the higher number.")
/* Translators: right of [step 7] in the lesson why-a-leader */
N_("Right, the answer is “{answer}”. Node 5 takes the lead at once, and asks nobody. That is why this is"
   " called the bully algorithm.")
/* Translators: wrong of [step 7] in the lesson why-a-leader */
N_("The answer is “{answer}”. Node 5 takes the lead at once, and asks nobody. That is why this is called"
   " the bully algorithm.")
/* Translators: text of [step 8] in the lesson why-a-leader */
N_("A leader is one node that decides for all. When it crashes, the other nodes have to replace it. The "
   "next lesson shows how they do that, step by step.")
/* Translators: class of the listing bully_algorithm */
N_("One node of the system. All nodes run this same program; they differ only in their id.")
/* Translators: init of the listing bully_algorithm */
N_("A node is given its own id, the ids of all others, and a network by which it can send and set "
   "timers. Nothing else connects it to the world.")
/* Translators: own-id of the listing bully_algorithm */
N_("Ids are distinct and ordered. The order is the whole policy: the highest live id leads.")
/* Translators: peers of the listing bully_algorithm */
N_("The ids of all other configured nodes. It is not known which of them are alive.")
/* Translators: network of the listing bully_algorithm */
N_("Sends messages, and calls back when one arrives or a timer runs out. It may be slow, and it may "
   "fail.")
/* Translators: first-state of the listing bully_algorithm */
N_("Nobody starts as leader or candidate.")
/* Translators: first-leader of the listing bully_algorithm */
N_("The leader that this node believes in. At first there is none.")
/* Translators: first-election of the listing bully_algorithm */
N_("Where this node stands in an election: None, then ASKING until an OK comes, then WAITING for a "
   "VICTORY.")
/* Translators: first-settled of the listing bully_algorithm */
N_("True for a short while after a VICTORY, in which late messages of the old election may still arrive.")
/* Translators: first-here of the listing bully_algorithm */
N_("Which other nodes have said that they are there. The switch “needs-majority” needs to know.")
/* Translators: boot of the listing bully_algorithm */
N_("Called once, when the whole system starts.")
/* Translators: boot-if-highest of the listing bully_algorithm */
N_("The highest of the configured ids. This can be known: the configuration is known to all.")
/* Translators: boot-else of the listing bully_algorithm */
N_("All other nodes.")
/* Translators: recover-from-crash of the listing bully_algorithm */
N_("Called when the node comes back after a crash, with everything forgotten.")
/* Translators: check-leader of the listing bully_algorithm */
N_("Called when no heartbeat has arrived for the leader timeout. Each heartbeat starts that timer anew.")
/* Translators: start-election of the listing bully_algorithm */
N_("Called when the leader is silent, when this node recovers, when a lower node asks, and when a lower "
   "node claims to lead.")
/* Translators: if-running of the listing bully_algorithm */
N_("Is this node already asking, or waiting for a winner?")
/* Translators: if-leader of the listing bully_algorithm */
N_("Does this node lead already?")
/* Translators: return-leader of the listing bully_algorithm */
N_("Nothing else to do.")
/* Translators: higher-nodes of the listing bully_algorithm */
N_("All configured nodes with a higher id, dead or alive.")
/* Translators: if-highest of the listing bully_algorithm */
N_("True for the highest configured node only, and for nobody else, however many have died.")
/* Translators: else-ask of the listing bully_algorithm */
N_("All other nodes have to ask first.")
/* Translators: call-ask of the listing bully_algorithm */
N_("The election begins.")
/* Translators: ask of the listing bully_algorithm */
N_("The heart of the algorithm: ask all higher nodes, and take silence for victory.")
/* Translators: forget-leader of the listing bully_algorithm */
N_("There is a reason to doubt the old leader, or there was none.")
/* Translators: stop-leader-timer of the listing bully_algorithm */
N_("No need to watch for a leader during an election: other timers bound it.")
/* Translators: stop-heartbeat-timer of the listing bully_algorithm */
N_("A candidate sends no heartbeats.")
/* Translators: restart-ends-election of the listing bully_algorithm */
N_("An election that was under way is given up, and with it whatever it waited for.")
/* Translators: asking of the listing bully_algorithm */
N_("From here on an OK is waited for.")
/* Translators: for-higher of the listing bully_algorithm */
N_("Each higher node is asked separately: a message has one sender and one receiver.")
/* Translators: start-answer-timer of the listing bully_algorithm */
N_("The answer timeout: how long to wait for an OK. The short listing that is often copied has no "
   "timeout here, so no node can ever replace a dead one.")
/* Translators: check-answer of the listing bully_algorithm */
N_("Called when the ANSWER timer runs out: no OK has come.")
/* Translators: if-counting of the listing bully_algorithm */
N_("Has it waited for higher nodes, or has it counted lower ones?")
/* Translators: call-check-majority of the listing bully_algorithm */
N_("All nodes within reach have answered by now.")
/* Translators: else-count of the listing bully_algorithm */
N_("It has waited for higher nodes, and none has answered.")
/* Translators: count-def of the listing bully_algorithm */
N_("Called when there is no higher node, or none answers. Now the node counts the others.")
/* Translators: counting-candidate of the listing bully_algorithm */
N_("Not a leader yet.")
/* Translators: counting-leader of the listing bully_algorithm */
N_("There is none that this node knows of.")
/* Translators: counting-ends-election of the listing bully_algorithm */
N_("Whatever was waited for no longer matters.")
/* Translators: counting-stops-timer of the listing bully_algorithm */
N_("Other timers bound the election.")
/* Translators: counting of the listing bully_algorithm */
N_("From here on the answers of lower nodes are counted. An OK from above still ends it.")
/* Translators: count-from-nobody of the listing bully_algorithm */
N_("What was heard earlier may no longer be true.")
/* Translators: if-count-lower of the listing bully_algorithm */
N_("The higher nodes have been asked already, and have not answered.")
/* Translators: send-count of the listing bully_algorithm */
N_("The same question that higher nodes are asked; a lower node is only to say that it is there.")
/* Translators: start-count-timer of the listing bully_algorithm */
N_("Long enough for an answer of every node within reach.")
/* Translators: check-majority-def of the listing bully_algorithm */
N_("Called when all nodes within reach have answered.")
/* Translators: if-majority of the listing bully_algorithm */
N_("Are those that answered more than half of all, together with this node?")
/* Translators: else-no-majority of the listing bully_algorithm */
N_("Too few have answered.")
/* Translators: is-majority of the listing bully_algorithm */
N_("Whether more than half of the nodes are there.")
/* Translators: present of the listing bully_algorithm */
N_("This node, and all that have said that they are there.")
/* Translators: more-than-half of the listing bully_algorithm */
N_("More than half of the configured nodes, and not of those that happen to live: with 4 nodes it takes "
   "3.")
/* Translators: step-back of the listing bully_algorithm */
N_("Called when a majority is missing: this node leaves the lead to others for a while.")
/* Translators: step-back-state of the listing bully_algorithm */
N_("It neither leads nor asks for the lead.")
/* Translators: step-back-leader of the listing bully_algorithm */
N_("Nobody is known to lead.")
/* Translators: step-back-ends-election of the listing bully_algorithm */
N_("The election has come to nothing.")
/* Translators: step-back-stops-heartbeat of the listing bully_algorithm */
N_("Only a leader sends heartbeats.")
/* Translators: step-back-waits of the listing bully_algorithm */
N_("If no leader is heard of until the timer runs out, it tries again.")
/* Translators: become-leader-def of the listing bully_algorithm */
N_("Called when there is no higher node, or none answers.")
/* Translators: own-leader of the listing bully_algorithm */
N_("The leader believes in itself.")
/* Translators: leader-stops-timer of the listing bully_algorithm */
N_("A leader does not wait for heartbeats.")
/* Translators: call-announce of the listing bully_algorithm */
N_("Winning is not enough: the others have to be told.")
/* Translators: start-heartbeat-timer of the listing bully_algorithm */
N_("From now on a heartbeat is sent at regular intervals.")
/* Translators: announce-def of the listing bully_algorithm */
N_("Tells the other nodes that this one leads.")
/* Translators: if-lower of the listing bully_algorithm */
N_("Higher nodes are dead, as far as this node knows. Should one be alive, the heartbeats will reach it.")
/* Translators: send-victory of the listing bully_algorithm */
N_("VICTORY, called COORDINATOR in the textbooks: n − 2 messages when the second highest takes over. A "
   "lost one is made good by the loser’s timeout.")
/* Translators: announce-settles of the listing bully_algorithm */
N_("An ELECTION that another node sent before it heard this announcement gets an answer, but starts "
   "nothing.")
/* Translators: send-heartbeats of the listing bully_algorithm */
N_("Called when the HEARTBEAT timer runs out, for as long as this node leads.")
/* Translators: if-lost-majority of the listing bully_algorithm */
N_("Have fewer than a majority answered the last heartbeat?")
/* Translators: return-lost-majority of the listing bully_algorithm */
N_("It sends no heartbeat any more.")
/* Translators: count-heartbeat-answers of the listing bully_algorithm */
N_("Until the next heartbeat, the answers to this one are counted.")
/* Translators: send-one-heartbeat of the listing bully_algorithm */
N_("To higher nodes as well: one that lives learns of this leader, and bullies it.")
/* Translators: next-heartbeat of the listing bully_algorithm */
N_("And so on, as long as it leads.")
/* Translators: receive-message of the listing bully_algorithm */
N_("Called for every message that arrives. Its sender may have crashed by now.")
/* Translators: receive-with-answer of the listing bully_algorithm */
N_("Called for every message that arrives. answer is True if it only answers a heartbeat. Its sender may"
   " have crashed by now.")
/* Translators: if-election of the listing bully_algorithm */
N_("A lower node asks whether a higher one is alive.")
/* Translators: if-settled of the listing bully_algorithm */
N_("Has a VICTORY just been sent or accepted here?")
/* Translators: take-over of the listing bully_algorithm */
N_("This node is higher, so it takes over. Now it asks the nodes above itself.")
/* Translators: if-count of the listing bully_algorithm */
N_("A higher node counts the nodes that it can reach.")
/* Translators: call-be-counted of the listing bully_algorithm */
N_("See be_counted.")
/* Translators: if-counted of the listing bully_algorithm */
N_("Does a lower node say that it is there, or does a follower answer a heartbeat?")
/* Translators: if-ok of the listing bully_algorithm */
N_("A higher node is alive.")
/* Translators: call-receive-ok of the listing bully_algorithm */
N_("See receive_ok. The short listing that is often copied sends OK and never looks at it.")
/* Translators: if-victory of the listing bully_algorithm */
N_("A node says that it has won.")
/* Translators: if-victory-lower of the listing bully_algorithm */
N_("Is the winner lower than this node? Then it cannot have known that this node lives.")
/* Translators: refuse-victory of the listing bully_algorithm */
N_("Only the highest live node may lead.")
/* Translators: else-victory of the listing bully_algorithm */
N_("The winner ranks higher.")
/* Translators: believe-victory of the listing bully_algorithm */
N_("This node believes it. It cannot tell an old announcement from a new one, because elections have no "
   "numbers. Raft’s term is such a number.")
/* Translators: believe-any of the listing bully_algorithm */
N_("This node does not ask whether the winner ranks higher, or whether it leads itself.")
/* Translators: if-heartbeat of the listing bully_algorithm */
N_("Some node says that it still leads.")
/* Translators: call-receive-heartbeat of the listing bully_algorithm */
N_("See receive_heartbeat.")
/* Translators: receive-ok of the listing bully_algorithm */
N_("Called when a higher node answers.")
/* Translators: if-not-asking of the listing bully_algorithm */
N_("Is this node still waiting for an answer at all?")
/* Translators: if-not-counting-either of the listing bully_algorithm */
N_("Is this node still waiting for an answer at all? An OK that comes while it counts comes late, but "
   "not too late.")
/* Translators: waiting of the listing bully_algorithm */
N_("From here on a VICTORY is waited for.")
/* Translators: stop-answer-timer of the listing bully_algorithm */
N_("The answer is here.")
/* Translators: start-victory-timer of the listing bully_algorithm */
N_("The victory timeout: long enough for the highest live node to ask, to wait in vain, and to announce "
   "itself.")
/* Translators: be-counted-def of the listing bully_algorithm */
N_("Called when a higher node counts the nodes that it can reach.")
/* Translators: if-keep-leader of the listing bully_algorithm */
N_("Does this node follow a node that is higher still?")
/* Translators: counted-state of the listing bully_algorithm */
N_("Also ends a leadership, so that two nodes do not lead at once.")
/* Translators: counted-leader of the listing bully_algorithm */
N_("The old leader, if there was one, is about to be replaced.")
/* Translators: counted-ends-election of the listing bully_algorithm */
N_("It cannot win: the other one is higher.")
/* Translators: counted-stops-timer of the listing bully_algorithm */
N_("Another timer bounds the election.")
/* Translators: start-counted-timer of the listing bully_algorithm */
N_("If the other node does not win in time, this node starts an election.")
/* Translators: check-victory of the listing bully_algorithm */
N_("Called when the VICTORY timer runs out: a higher node answered, and no node won.")
/* Translators: start-again of the listing bully_algorithm */
N_("The election starts from the beginning.")
/* Translators: follow-def of the listing bully_algorithm */
N_("Called when a higher node says that it leads.")
/* Translators: follow-state of the listing bully_algorithm */
N_("Also ends a leadership: a leader that hears of a higher one steps down.")
/* Translators: follow-ends-election of the listing bully_algorithm */
N_("The election is over.")
/* Translators: follow-starts-timer of the listing bully_algorithm */
N_("From now on this leader is watched. The length is drawn at random, so that not all notice its death "
   "at once.")
/* Translators: answer-new-leader of the listing bully_algorithm */
N_("The leader counts its followers. The answer says that it is no heartbeat of a leader.")
/* Translators: follow-settles of the listing bully_algorithm */
N_("Messages that were sent before this announcement may still arrive for a while.")
/* Translators: refuse of the listing bully_algorithm */
N_("Called when a lower node says that it leads.")
/* Translators: receive-heartbeat of the listing bully_algorithm */
N_("Called when a heartbeat arrives.")
/* Translators: known-leader of the listing bully_algorithm */
N_("The id of the leader, or 0, which is lower than every id.")
/* Translators: if-electing of the listing bully_algorithm */
N_("Is an election under way here?")
/* Translators: if-my-leader of the listing bully_algorithm */
N_("Does it come from the node that this one follows?")
/* Translators: answer-heartbeat of the listing bully_algorithm */
N_("A leader has to hear from a majority, or it stops leading.")
/* Translators: if-lower-leader of the listing bully_algorithm */
N_("Does this node follow a higher one?")
/* Translators: if-heartbeat-lower of the listing bully_algorithm */
N_("Does a lower node lead, while this node knows no leader?")
/* Translators: else-heartbeat of the listing bully_algorithm */
N_("The sender ranks above this node and above the leader that it knew.")
/* Translators: follow-heartbeat of the listing bully_algorithm */
N_("A heartbeat is as good as a VICTORY: this is how a lost announcement is made good, and how the two "
   "sides of a healed partition find one leader.")
/* Translators: end-election of the listing bully_algorithm */
N_("Called when the election is over, won or lost.")
/* Translators: no-election of the listing bully_algorithm */
N_("Neither asking nor waiting.")
/* Translators: end-answer-timer of the listing bully_algorithm */
N_("No OK is waited for any more.")
/* Translators: end-victory-timer of the listing bully_algorithm */
N_("No VICTORY is waited for any more.")
/* Translators: settle-def of the listing bully_algorithm */
N_("Called when a VICTORY was sent or accepted.")
/* Translators: settle-flag of the listing bully_algorithm */
N_("If an ELECTION arrives before this timer runs out, its sender could not know yet that there is a "
   "winner.")
/* Translators: settle-timer of the listing bully_algorithm */
N_("The answer timeout again: after twice the longest delay, no old message can be under way.")
/* Translators: check-settled of the listing bully_algorithm */
N_("Called when the SETTLE timer runs out.")
/* Translators: send-message of the listing bully_algorithm */
N_("Hands a message to the network.")
/* Translators: send-with-content of the listing bully_algorithm */
N_("Hands a message to the network, with what it tells besides its type.")
/* Translators: network-send of the listing bully_algorithm */
N_("Sending never fails visibly. Whether the message arrives is another matter.")
/* Translators: start-timer of the listing bully_algorithm */
N_("Starts one of this node’s timers, or starts it anew. How long it runs is in the scenario.")
/* Translators: network-start-timer of the listing bully_algorithm */
N_("When the time has passed, the node’s check_… for this timer is called, unless the timer was stopped.")
/* Translators: stop-timer of the listing bully_algorithm */
N_("Stops one of this node’s timers, if it runs.")
/* Translators: network-stop-timer of the listing bully_algorithm */
N_("A timer that was stopped never calls back.")
/* Translators: announce of the listing bully_algorithm */
N_("The leader sends VICTORY to every lower node. Otherwise no node would ever learn who won. The short "
   "listing that is often copied leaves this line out.")
/* Translators: lost-majority of the listing bully_algorithm */
N_("A leader that is cut off from more than half of the nodes cannot know whether they have another "
   "leader by now. So it stops, long before they suspect it and elect one. The price: a few lost "
   "messages are enough to depose a leader that did nothing wrong.")
/* Translators: send-heartbeat of the listing bully_algorithm */
N_("The leader sends a heartbeat to every other node, again and again. If it crashes, its silence is the"
   " only sign.")
/* Translators: become-leader of the listing bully_algorithm */
N_("From here on the node sends heartbeats, and does whatever the system needs a leader for.")
/* Translators: count of the listing bully_algorithm */
N_("No higher node answers, but this node may only be cut off from them. So it asks the lower nodes, "
   "too, and leads only if it reaches more than half of all configured nodes. Only one side of a "
   "partition can have so many. Garcia-Molina’s own form asks the lower nodes as well, to halt them, but"
   " does not count.")
/* Translators: count-node of the listing bully_algorithm */
N_("It can reach one more node. It counts nodes, not messages, so it counts nobody twice.")
/* Translators: majority of the listing bully_algorithm */
N_("More than half of the nodes are there, so no other node can have as many. Still, an old leader can "
   "act beside the new one when messages are slow or a node is paused. Raft’s terms and votes prevent "
   "the harm.")
/* Translators: no-majority of the listing bully_algorithm */
N_("The other nodes may have crashed, or have a leader of their own on the other side of a partition. So"
   " this side has no leader, and tries again later. Without the switch, even a single live node would "
   "lead.")
/* Translators: become-candidate of the listing bully_algorithm */
N_("The node becomes a candidate. It will lead unless a higher node answers. It knows no leader now.")
/* Translators: ask-higher of the listing bully_algorithm */
N_("ELECTION goes to every node with a higher id, alive or not. No node can see which others are alive, "
   "it can only ask. It need not ask lower nodes, because they cannot win.")
/* Translators: lead-at-once of the listing bully_algorithm */
N_("It has only just asked. If a higher node is alive, its OK comes too late, and two nodes lead until "
   "the higher one announces itself. The short listing that is often copied ignores every OK, too.")
/* Translators: highest-counts of the listing bully_algorithm */
N_("There is no higher node to ask. But other nodes may be out of reach, so it counts first.")
/* Translators: highest of the listing bully_algorithm */
N_("There is no higher node to ask, so it wins at once. This is about the configured nodes, not the live"
   " ones. So this line can never replace a dead highest node: see check_answer.")
/* Translators: already-running of the listing bully_algorithm */
N_("One election at a time is enough. Without this line every ELECTION starts another election, which "
   "asks all higher nodes again. With n nodes that makes 2ⁿ⁻¹ − 1 ELECTION messages instead of n(n−1)/2.")
/* Translators: announce-again of the listing bully_algorithm */
N_("A leader that gets an ELECTION stays the leader, and says so again. If it became a candidate, the "
   "system would lose its leader without a reason.")
/* Translators: leader-silent of the listing bully_algorithm */
N_("No heartbeat arrived in time, so the node takes the leader for dead and starts an election. It only "
   "guesses: a slow leader or a cut link looks exactly the same.")
/* Translators: no-answer-counts of the listing bully_algorithm */
N_("No higher node answered in time: it is dead, or it is on the other side of a partition. Which of "
   "them is the case depends on how many others are within reach, so it counts.")
/* Translators: no-answer of the listing bully_algorithm */
N_("No higher node answered in time, so this node leads. In this way a dead highest node is replaced. It"
   " works only if every answer comes within the answer timeout. If one takes longer, two nodes lead.")
/* Translators: no-victory of the listing bully_algorithm */
N_("A higher node answered, but no winner announced itself. It may have crashed, or the message was "
   "lost. Without this timeout the node would wait for ever.")
/* Translators: late-ok of the listing bully_algorithm */
N_("Only the first OK of an election matters. All later ones change nothing.")
/* Translators: stand-down of the listing bully_algorithm */
N_("A higher node is alive, so this node cannot win. It waits for the winner to announce itself.")
/* Translators: keep-leader of the listing bully_algorithm */
N_("Its leader has sent heartbeats until a moment ago. If it is dead, its silence will soon be noticed "
   "here too; if only the other node does not hear it, it is better kept.")
/* Translators: be-counted of the listing bully_algorithm */
N_("OK tells a higher node: you can reach me. A node that says so no longer leads, and waits for a "
   "VICTORY. So a new leader finds no other leader among the nodes that it has counted.")
/* Translators: answer-ok of the listing bully_algorithm */
N_("OK tells the lower node: I am alive, leave the election to me.")
/* Translators: late-election of the listing bully_algorithm */
N_("The node has just got a VICTORY. The other node sent this ELECTION before it could get one, too. So "
   "an answer is enough. Without this line late messages start election after election.")
/* Translators: follow-any of the listing bully_algorithm */
N_("The node believes every VICTORY, even that of a lower node. So the highest live node may end up as a"
   " follower.")
/* Translators: follow of the listing bully_algorithm */
N_("The node believes the sender. The bully algorithm does not number its elections, so a VICTORY that "
   "arrives late can depose a newer leader.")
/* Translators: lower-claim of the listing bully_algorithm */
N_("A lower node must not lead while this one is alive. A new election puts this node in charge. That "
   "gave the algorithm its name.")
/* Translators: still-electing of the listing bully_algorithm */
N_("Only a VICTORY ends an election. A heartbeat may have been sent before the election began, by a "
   "leader that has died since.")
/* Translators: hear-leader of the listing bully_algorithm */
N_("The leader is alive. The timer starts anew, each time with a slightly different length, so that not "
   "all nodes notice a silence in the same instant.")
/* Translators: lower-leader of the listing bully_algorithm */
N_("A lower node believes that it leads. The heartbeats of the higher leader will depose it.")
/* Translators: boot-counts of the listing bully_algorithm */
N_("The highest node is up, so nobody above could object. But it leads only if it can reach a majority.")
/* Translators: boot-announce of the listing bully_algorithm */
N_("All nodes start at once. The highest node is up, so it leads and need not ask.")
/* Translators: boot-wait of the listing bully_algorithm */
N_("All other nodes wait. If no leader announces itself in time, an election starts.")
/* Translators: recover-waits of the listing bully_algorithm */
N_("The node follows the first leader that it hears. That avoids the ping-pong effect. But now a lower "
   "node may lead a higher one, so the highest node no longer always leads.")
/* Translators: recover of the listing bully_algorithm */
N_("A node that comes back knows no leader, and it may be the highest. So it starts an election. If it "
   "wins, it replaces a healthy leader. That is the ping-pong effect.")
/* Translators: settled of the listing bully_algorithm */
N_("Every message that was sent before the VICTORY has arrived by now. From here on, an ELECTION means "
   "that a node needs a new election.")
/* Translators: class of the listing kraft_election */
N_("A Kafka controller. All controllers run this same program, and elect one of them.")
/* Translators: init of the listing kraft_election */
N_("A new node knows the ids of all other nodes, and how to reach them.")
/* Translators: own-id of the listing kraft_election */
N_("Its own number. It does not rank the nodes.")
/* Translators: peers of the listing kraft_election */
N_("The numbers of all other nodes, whether they are up or not. More than half of all have to agree.")
/* Translators: network of the listing kraft_election */
N_("What carries its messages and runs its timers.")
/* Translators: first-epoch of the listing kraft_election */
N_("The epoch numbers the elections, like Raft’s term. It only grows.")
/* Translators: first-vote of the listing kraft_election */
N_("The node that has its vote in this epoch.")
/* Translators: first-log of the listing kraft_election */
N_("What it has fetched. For an election only the epochs of the entries count, so nothing else is kept "
   "here.")
/* Translators: first-led of the listing kraft_election */
N_("Whether it has led this epoch. A leader that comes back may not lead the same epoch again.")
/* Translators: init-forgets of the listing kraft_election */
N_("The rest begins as it does after a crash.")
/* Translators: forget of the listing kraft_election */
N_("Called when the node starts, when it comes back from a crash, and when its role changes.")
/* Translators: first-state of the listing kraft_election */
N_("All nodes begin as followers.")
/* Translators: first-leader of the listing kraft_election */
N_("It knows of no leader.")
/* Translators: first-fetched of the listing kraft_election */
N_("Whether its leader has answered it, and whether that leader has resigned.")
/* Translators: first-votes of the listing kraft_election */
N_("The nodes that would vote for it, and those that would not.")
/* Translators: first-fetching of the listing kraft_election */
N_("The nodes that fetch from this leader, counted for two purposes.")
/* Translators: first-match of the listing kraft_election */
N_("How much of the log the others have.")
/* Translators: first-committed of the listing kraft_election */
N_("Where the leader’s own entries begin, and how much a majority has.")
/* Translators: boot-def of the listing kraft_election */
N_("Called when the whole system starts.")
/* Translators: recover-def of the listing kraft_election */
N_("Called when the node comes back from a crash.")
/* Translators: recover-waits of the listing kraft_election */
N_("There may be a leader already, so it waits for one.")
/* Translators: check-leader of the listing kraft_election */
N_("Called when the election timer runs out. Each time its length is drawn anew.")
/* Translators: if-pre-candidate of the listing kraft_election */
N_("Did it only ask whether it would win?")
/* Translators: pre-vote-times-out of the listing kraft_election */
N_("Too few nodes have answered.")
/* Translators: if-candidate of the listing kraft_election */
N_("Was it waiting for votes?")
/* Translators: else-no-leader of the listing kraft_election */
N_("It was waiting for a leader.")
/* Translators: check-fetch of the listing kraft_election */
N_("Called when the fetch timer runs out. All nodes wait equally long, so several often notice at once.")
/* Translators: campaign of the listing kraft_election */
N_("Called when a person asks this node to start an election.")
/* Translators: if-leader of the listing kraft_election */
N_("Does it lead already?")
/* Translators: still-leading of the listing kraft_election */
N_("Then there is nothing to win.")
/* Translators: else-campaign of the listing kraft_election */
N_("It does not lead.")
/* Translators: call-ask-pre-votes of the listing kraft_election */
N_("It asks first.")
/* Translators: ask-pre-votes-def of the listing kraft_election */
N_("Asks the others, and starts nothing yet.")
/* Translators: send-pre-votes of the listing kraft_election */
N_("The question is the same as in an election, but the answers bind nobody.")
/* Translators: start-election-def of the listing kraft_election */
N_("Called when a majority would vote for this node.")
/* Translators: become-candidate of the listing kraft_election */
N_("From here on it collects votes.")
/* Translators: vote-for-itself of the listing kraft_election */
N_("This is its one vote in this epoch.")
/* Translators: send-votes of the listing kraft_election */
N_("Now the votes count.")
/* Translators: ask-votes of the listing kraft_election */
N_("Asks all other nodes.")
/* Translators: own-vote of the listing kraft_election */
N_("The first vote is its own.")
/* Translators: start-election-timer of the listing kraft_election */
N_("It does not wait for ever.")
/* Translators: for-votes of the listing kraft_election */
N_("All other nodes are asked.")
/* Translators: send-vote of the listing kraft_election */
N_("The request tells how new the candidate’s log is.")
/* Translators: if-alone of the listing kraft_election */
N_("A system of one node needs no votes but its own.")
/* Translators: alone-wins of the listing kraft_election */
N_("Its own vote is a majority of one.")
/* Translators: win of the listing kraft_election */
N_("Called when a system of one node has asked itself.")
/* Translators: if-would-win of the listing kraft_election */
N_("Was it only the question?")
/* Translators: alone-starts of the listing kraft_election */
N_("Then it may begin.")
/* Translators: else-alone-leads of the listing kraft_election */
N_("It was the election.")
/* Translators: alone-leads of the listing kraft_election */
N_("It leads itself.")
/* Translators: give-up of the listing kraft_election */
N_("Called when this node would not win.")
/* Translators: if-had-leader of the listing kraft_election */
N_("Did it have a leader?")
/* Translators: back-to-leader of the listing kraft_election */
N_("It tries once more to fetch from it.")
/* Translators: else-waits-again of the listing kraft_election */
N_("It did not.")
/* Translators: waits-again of the listing kraft_election */
N_("It waits for a time that is drawn anew.")
/* Translators: become-leader-def of the listing kraft_election */
N_("Called when a majority has voted for this node.")
/* Translators: has-led of the listing kraft_election */
N_("This survives a crash.")
/* Translators: append-first of the listing kraft_election */
N_("A new leader first writes an entry of its own epoch.")
/* Translators: first-entry of the listing kraft_election */
N_("Only entries from here on are its own, and only they can become safe by counting.")
/* Translators: call-announce of the listing kraft_election */
N_("The others cannot fetch before they know from whom.")
/* Translators: if-has-peers of the listing kraft_election */
N_("Does anybody have to fetch from it?")
/* Translators: start-quorum-timer of the listing kraft_election */
N_("One and a half fetch timeouts.")
/* Translators: commit-alone-leader of the listing kraft_election */
N_("If there is only one node, its entry is safe at once.")
/* Translators: announce-def of the listing kraft_election */
N_("Called after winning, and twice in each fetch timeout.")
/* Translators: if-not-fetching of the listing kraft_election */
N_("Has this node not fetched lately?")
/* Translators: send-begin of the listing kraft_election */
N_("It may have just come back from a crash.")
/* Translators: count-fetching-anew of the listing kraft_election */
N_("From now on it counts anew.")
/* Translators: next-announce of the listing kraft_election */
N_("Then it looks again.")
/* Translators: check-quorum of the listing kraft_election */
N_("Called when the quorum timer runs out. Each time a majority has fetched, it starts anew.")
/* Translators: receive-message of the listing kraft_election */
N_("Called for every message that arrives. The epoch tells how old it is.")
/* Translators: if-higher-epoch of the listing kraft_election */
N_("Is there a newer epoch than this node knows?")
/* Translators: higher-epoch-waits of the listing kraft_election */
N_("It does not know yet whether the new epoch has a leader.")
/* Translators: if-vote of the listing kraft_election */
N_("A candidate asks for a vote, or whether it would get one.")
/* Translators: call-receive-vote of the listing kraft_election */
N_("See receive_vote.")
/* Translators: if-vote-reply of the listing kraft_election */
N_("Another node has voted for this one, or has refused.")
/* Translators: call-receive-vote-reply of the listing kraft_election */
N_("See receive_vote_reply.")
/* Translators: if-old-epoch of the listing kraft_election */
N_("Is the message from an epoch that is over?")
/* Translators: if-wants-answer of the listing kraft_election */
N_("Does its sender believe in the old epoch?")
/* Translators: if-begin of the listing kraft_election */
N_("Another node says that it leads.")
/* Translators: call-receive-begin of the listing kraft_election */
N_("See receive_begin.")
/* Translators: if-fetch of the listing kraft_election */
N_("A follower asks what is new.")
/* Translators: call-receive-fetch of the listing kraft_election */
N_("See receive_fetch.")
/* Translators: if-fetch-reply of the listing kraft_election */
N_("The leader has answered.")
/* Translators: call-receive-fetch-reply of the listing kraft_election */
N_("See receive_fetch_reply.")
/* Translators: receive-vote of the listing kraft_election */
N_("Called when a node asks for a vote, or whether it would get one. last tells how new its log is.")
/* Translators: not-granted of the listing kraft_election */
N_("The answer is no, unless nothing speaks against the candidate.")
/* Translators: knows-leader of the listing kraft_election */
N_("Whoever knows the leader of the epoch, or has led it, has made its choice.")
/* Translators: has-voted of the listing kraft_election */
N_("So has a node that has voted for another one.")
/* Translators: if-old-candidate of the listing kraft_election */
N_("Is the election over?")
/* Translators: if-has-fetched of the listing kraft_election */
N_("Has its own leader answered it, or does it lead?")
/* Translators: if-already-voted of the listing kraft_election */
N_("Is its vote in this epoch given?")
/* Translators: if-stale-log of the listing kraft_election */
N_("Is the candidate’s log older than its own? First the last epoch is compared, then the length.")
/* Translators: if-only-asked of the listing kraft_election */
N_("Is it only the question?")
/* Translators: else-grant of the listing kraft_election */
N_("Nothing speaks against the candidate.")
/* Translators: write-vote of the listing kraft_election */
N_("The vote is on disk before the answer is sent.")
/* Translators: granted of the listing kraft_election */
N_("The answer is yes.")
/* Translators: send-vote-reply of the listing kraft_election */
N_("Both answers carry the node’s epoch.")
/* Translators: send-granted of the listing kraft_election */
N_("It also tells which question it answers.")
/* Translators: receive-vote-reply of the listing kraft_election */
N_("Called when another node answers a request for a vote, or a pre-vote.")
/* Translators: asked of the listing kraft_election */
N_("What this node must still be.")
/* Translators: if-late-vote of the listing kraft_election */
N_("Is the question no longer open?")
/* Translators: if-not-granted of the listing kraft_election */
N_("Was the vote refused?")
/* Translators: who-is-left of the listing kraft_election */
N_("Those that have not refused.")
/* Translators: if-no-chance of the listing kraft_election */
N_("Can it no longer win?")
/* Translators: call-give-up of the listing kraft_election */
N_("A candidate waits until its time is up. A node that only asked goes back at once.")
/* Translators: return-refused of the listing kraft_election */
N_("Nothing is won.")
/* Translators: if-majority of the listing kraft_election */
N_("Do more than half of all nodes say yes?")
/* Translators: else-majority of the listing kraft_election */
N_("These are votes.")
/* Translators: receive-begin of the listing kraft_election */
N_("Called when the leader of this epoch makes itself known.")
/* Translators: if-news of the listing kraft_election */
N_("Is it news that this node leads?")
/* Translators: follow-def of the listing kraft_election */
N_("Called when the node has found its leader.")
/* Translators: become-follower of the listing kraft_election */
N_("Whatever it was: it follows now.")
/* Translators: start-fetch-timer of the listing kraft_election */
N_("From now on this leader is watched.")
/* Translators: call-fetch of the listing kraft_election */
N_("The leader learns at once that it is known here.")
/* Translators: fetch-def of the listing kraft_election */
N_("Called again and again while the node follows.")
/* Translators: whom-to-ask of the listing kraft_election */
N_("Nobody else is asked.")
/* Translators: next-fetch of the listing kraft_election */
N_("In Kafka the leader keeps the question for so long if nothing is new.")
/* Translators: receive-fetch of the listing kraft_election */
N_("Called when a follower asks what comes after its last entry.")
/* Translators: if-not-leader of the listing kraft_election */
N_("Has it resigned?")
/* Translators: not-leader of the listing kraft_election */
N_("The other node will notice that nobody answers.")
/* Translators: add-active of the listing kraft_election */
N_("It is up, and within reach.")
/* Translators: if-quorum of the listing kraft_election */
N_("Has a majority fetched, with the leader itself?")
/* Translators: quorum of the listing kraft_election */
N_("It counts anew.")
/* Translators: quorum-goes-on of the listing kraft_election */
N_("It may lead on.")
/* Translators: if-same-epoch of the listing kraft_election */
N_("Does the follower have an entry of this epoch? Then it has all before it, too.")
/* Translators: note-match of the listing kraft_election */
N_("So much of the log this follower has.")
/* Translators: send-fetch-reply of the listing kraft_election */
N_("Really only what is new is sent.")
/* Translators: call-commit of the listing kraft_election */
N_("With it there may be a majority that has it.")
/* Translators: receive-fetch-reply of the listing kraft_election */
N_("Called when a leader answers.")
/* Translators: if-other-leader of the listing kraft_election */
N_("Has it given this leader up?")
/* Translators: return-other-leader of the listing kraft_election */
N_("It will be told who leads.")
/* Translators: fetch-timer-anew of the listing kraft_election */
N_("The leader is alive.")
/* Translators: if-other-log of the listing kraft_election */
N_("Does the log end with another epoch, or is the leader’s longer?")
/* Translators: fetch-on of the listing kraft_election */
N_("So the leader learns at once how much this node has.")
/* Translators: write-def of the listing kraft_election */
N_("Called when a client’s write has come to the leader.")
/* Translators: for-waiting of the listing kraft_election */
N_("All that fetch are waiting for something new.")
/* Translators: answer-waiting of the listing kraft_election */
N_("They get it at once.")
/* Translators: commit-alone of the listing kraft_election */
N_("A system of one node needs nobody else.")
/* Translators: commit-def of the listing kraft_election */
N_("Called when a node has the first entries of the log, up to this length.")
/* Translators: who-has-it of the listing kraft_election */
N_("All nodes that have as much as that.")
/* Translators: if-committed of the listing kraft_election */
N_("Is it news, are entries of its own among them, and does a majority have them?")
/* Translators: if-majority-has-it of the listing kraft_election */
N_("The leader itself is one of them.")
/* Translators: tell-clients of the listing kraft_election */
N_("The clients learn that these entries are accepted.")
/* Translators: enter of the listing kraft_election */
N_("Called when a new epoch begins for this node.")
/* Translators: new-epoch of the listing kraft_election */
N_("It is on disk before anything is sent.")
/* Translators: new-vote of the listing kraft_election */
N_("It has not voted in the new epoch.")
/* Translators: has-not-led of the listing kraft_election */
N_("Nor has it led it.")
/* Translators: become of the listing kraft_election */
N_("Called when the node’s role changes, or its leader.")
/* Translators: all-timers of the listing kraft_election */
N_("Each role has timers of its own.")
/* Translators: stop-all-timers of the listing kraft_election */
N_("What the old role waited for no longer matters.")
/* Translators: become-forgets of the listing kraft_election */
N_("Nor does what it counted.")
/* Translators: new-state of the listing kraft_election */
N_("FOLLOWER, PRE-CANDIDATE, CANDIDATE or LEADER. Kafka says Prospective for the second one.")
/* Translators: new-leader of the listing kraft_election */
N_("The node that it follows, or nobody yet.")
/* Translators: wait-for-leader of the listing kraft_election */
N_("Called when the node has no leader. Kafka says that it is unattached.")
/* Translators: unattached of the listing kraft_election */
N_("It follows nobody.")
/* Translators: wait-timer of the listing kraft_election */
N_("If none is found in time, it asks for votes itself.")
/* Translators: is-majority of the listing kraft_election */
N_("Called with a number of nodes.")
/* Translators: more-than-half of the listing kraft_election */
N_("Half of all nodes would not be enough, because the other half could elect another leader.")
/* Translators: last of the listing kraft_election */
N_("What logs are compared by.")
/* Translators: epoch-and-length of the listing kraft_election */
N_("The epoch of the last entry, and how many there are. Python compares the first ones first.")
/* Translators: network-send of the listing kraft_election */
N_("Every message carries the epoch of its sender.")
/* Translators: start-timer of the listing kraft_election */
N_("Starts one of this node’s timers, or starts it anew.")
/* Translators: network-start-timer of the listing kraft_election */
N_("When the time has passed, the method for this timer is called, unless the timer was stopped.")
/* Translators: higher-epoch of the listing kraft_election */
N_("Then its own is over, whatever it was. Even a question for pre-votes can tell it so.")
/* Translators: fetch of the listing kraft_election */
N_("The follower asks, and the leader answers. Each learns from it that the other one is alive.")
/* Translators: commit of the listing kraft_election */
N_("An entry that a majority has cannot get lost: no later leader wins without it.")
/* Translators: announce of the listing kraft_election */
N_("A node that fetches knows who leads. Only the others have to be told.")
/* Translators: become-leader of the listing kraft_election */
N_("Any two majorities share a node, and that node votes only once. So no other node can win the same "
   "epoch.")
/* Translators: start-election of the listing kraft_election */
N_("Each election begins a new epoch.")
/* Translators: ask-pre-votes of the listing kraft_election */
N_("It stays in its epoch. So a node that cannot win does not depose a healthy leader. Kafka has done "
   "this since version 4.0.")
/* Translators: no-chance of the listing kraft_election */
N_("Its epoch has not changed, so nobody has noticed anything.")
/* Translators: old-candidate of the listing kraft_election */
N_("The answer carries the newer epoch, and the candidate joins it.")
/* Translators: has-fetched of the listing kraft_election */
N_("The leader was well a moment ago. Perhaps it is only the other node that does not reach it.")
/* Translators: already-voted of the listing kraft_election */
N_("If it voted twice, two nodes could win the same epoch.")
/* Translators: stale-log of the listing kraft_election */
N_("A leader must have everything that a majority has, because the others will copy its log.")
/* Translators: grant-pre-vote of the listing kraft_election */
N_("The node has not voted, and may say the same to others.")
/* Translators: grant-vote of the listing kraft_election */
N_("The candidate gets the time to win.")
/* Translators: late-vote of the listing kraft_election */
N_("An old answer says nothing about this election.")
/* Translators: refused of the listing kraft_election */
N_("Others may still say yes.")
/* Translators: count-vote of the listing kraft_election */
N_("Votes are noted by name, so a message that arrives twice counts once.")
/* Translators: pre-majority of the listing kraft_election */
N_("It would win, so an election is worth a new epoch.")
/* Translators: majority of the listing kraft_election */
N_("More than half of all configured nodes, whoever of them is up.")
/* Translators: follow of the listing kraft_election */
N_("An epoch has one leader only, so there is nothing to doubt.")
/* Translators: answer-fetch of the listing kraft_election */
N_("The follower knows its leader.")
/* Translators: hear-leader of the listing kraft_election */
N_("From now on it helps nobody to depose this leader, until it misses the leader itself.")
/* Translators: copy-log of the listing kraft_election */
N_("Entries that only an old leader had are thrown away.")
/* Translators: append-write of the listing kraft_election */
N_("It is not safe yet.")
/* Translators: fence of the listing kraft_election */
N_("A leader or a follower that was cut off learns in this way that its epoch is over.")
/* Translators: no-fetch of the listing kraft_election */
N_("Nobody sends heartbeats here. A leader that no longer answers is given up.")
/* Translators: no-leader of the listing kraft_election */
N_("No leader has said that it leads.")
/* Translators: no-majority of the listing kraft_election */
N_("It asks again, but does not start another epoch at once.")
/* Translators: resign of the listing kraft_election */
N_("It is cut off, and others may have elected a new leader already.")
/* Translators: boot of the listing kraft_election */
N_("There is no leader to fetch from yet.")
/* Translators: recover of the listing kraft_election */
N_("Epoch, vote and log are on its disk, and so is the leader of the epoch.")
/* Translators: first-stored-leader of the listing kraft_election */
N_("The leader that it has followed in this epoch. Kafka keeps it in the quorum-state file.")
/* Translators: if-stored-leader of the listing kraft_election */
N_("Did it follow a leader in this epoch?")
/* Translators: rejoin of the listing kraft_election */
N_("It fetches at once. If that leader is gone, the fetch timeout will tell.")
/* Translators: else-no-stored-leader of the listing kraft_election */
N_("It knew no leader, or was the leader itself.")
/* Translators: shutdown-def of the listing kraft_election */
N_("Called on a graceful shutdown. The node stops afterwards.")
/* Translators: if-leads of the listing kraft_election */
N_("Only a leader has something to announce.")
/* Translators: shut-down of the listing kraft_election */
N_("The followers need not wait for their fetch timeout.")
/* Translators: if-backs-off of the listing kraft_election */
N_("Has the leader resigned?")
/* Translators: no-successor of the listing kraft_election */
N_("No node of a better rank has won in time, so this one tries.")
/* Translators: else-no-fetch of the listing kraft_election */
N_("The leader has fallen silent.")
/* Translators: resign-waits of the listing kraft_election */
N_("It may not lead this epoch again.")
/* Translators: end-epoch of the listing kraft_election */
N_("Called when the leader resigns or is shut down.")
/* Translators: rank-successors of the listing kraft_election */
N_("Followers that have more of the log come first: they can get the most votes.")
/* Translators: for-successors of the listing kraft_election */
N_("All other nodes are told.")
/* Translators: send-end of the listing kraft_election */
N_("Kafka calls it EndQuorumEpoch, and repeats it until it is acknowledged. Here it is sent once.")
/* Translators: if-end of the listing kraft_election */
N_("The leader resigns.")
/* Translators: call-receive-end of the listing kraft_election */
N_("See receive_end.")
/* Translators: receive-end of the listing kraft_election */
N_("Called when the leader of this epoch resigns.")
/* Translators: if-no-leader of the listing kraft_election */
N_("Has it missed who led this epoch?")
/* Translators: learn-leader of the listing kraft_election */
N_("Now it knows.")
/* Translators: if-asks-already of the listing kraft_election */
N_("Is it asking for pre-votes already?")
/* Translators: asks-already of the listing kraft_election */
N_("Then it goes on with that.")
/* Translators: if-preferred of the listing kraft_election */
N_("Is it the preferred successor?")
/* Translators: succeed of the listing kraft_election */
N_("It does not wait at all.")
/* Translators: else-back-off of the listing kraft_election */
N_("Another node should try first.")
/* Translators: back-off of the listing kraft_election */
N_("It no longer defends the old leader, and grants pre-votes.")
/* Translators: start-backoff of the listing kraft_election */
N_("The backoff doubles with each rank, so that the successors do not split the vote.")
/* Translators: no-stored-leader of the listing kraft_election */
N_("It knows no leader of the new epoch.")
/* Translators: class of the listing lease_lock */
N_("A controller, like a scheduler of Kubernetes. Several of them run, and only the one that holds the "
   "lease works.")
/* Translators: init of the listing lease_lock */
N_("It needs to know only the server that keeps the lease, not the other controllers.")
/* Translators: own-id of the listing lease_lock */
N_("The name that it writes into the lease.")
/* Translators: server-id of the listing lease_lock */
N_("Node 1, which keeps the lease.")
/* Translators: init-forgets of the listing lease_lock */
N_("Nothing of what it knows is written down on its own disk.")
/* Translators: forget of the listing lease_lock */
N_("Called when it starts, and when it has to start anew.")
/* Translators: first-version of the listing lease_lock */
N_("Each change of the lease has the next version number. Only whoever knows the current one can change "
   "it.")
/* Translators: first-holder of the listing lease_lock */
N_("Who held the lease when this node looked last.")
/* Translators: first-expired of the listing lease_lock */
N_("Whether the lease has stayed the same for its whole duration.")
/* Translators: first-asked of the listing lease_lock */
N_("Without this, a node that comes back would take its own old name in the lease for itself.")
/* Translators: first-renewing of the listing lease_lock */
N_("Whether a renewal is under way.")
/* Translators: boot of the listing lease_lock */
N_("The lease may be free.")
/* Translators: recover-forgets of the listing lease_lock */
N_("It gets a new name each time it starts, so a lease that it held is somebody else’s now.")
/* Translators: recover of the listing lease_lock */
N_("It looks at the lease like any other node.")
/* Translators: look-def of the listing lease_lock */
N_("Called each time the retry timer runs out.")
/* Translators: if-leader of the listing lease_lock */
N_("Does it hold the lease?")
/* Translators: call-renew of the listing lease_lock */
N_("Then it has to renew it in time.")
/* Translators: else-look of the listing lease_lock */
N_("Otherwise it waits for its chance.")
/* Translators: next-look of the listing lease_lock */
N_("A leader renews every 2 s. The others look every 2 to 4.4 s, drawn by lot, so that they do not all "
   "ask at once.")
/* Translators: renew-def of the listing lease_lock */
N_("Called again and again while it leads.")
/* Translators: if-first-try of the listing lease_lock */
N_("Is this the first try since the last renewal?")
/* Translators: set-renewing of the listing lease_lock */
N_("The deadline is not moved by further tries.")
/* Translators: start-renewal-timer of the listing lease_lock */
N_("How long it may try before it has to stop leading.")
/* Translators: receive-message of the listing lease_lock */
N_("Called when the server answers. It always says what the lease is like now.")
/* Translators: is-mine of the listing lease_lock */
N_("Is this node the holder, under its present name?")
/* Translators: if-answer-lost of the listing lease_lock */
N_("Does it hold the lease, without having heard so?")
/* Translators: answer-lost of the listing lease_lock */
N_("It makes sure by a renewal.")
/* Translators: if-changed of the listing lease_lock */
N_("Has the lease changed since this node looked last?")
/* Translators: see-lease of the listing lease_lock */
N_("It remembers what it has seen.")
/* Translators: if-mine of the listing lease_lock */
N_("Did it make the change itself?")
/* Translators: call-hold of the listing lease_lock */
N_("It leads, or goes on leading.")
/* Translators: else-follow of the listing lease_lock */
N_("Another node changed it, and this node is a standby.")
/* Translators: call-follow of the listing lease_lock */
N_("It waits on.")
/* Translators: if-free of the listing lease_lock */
N_("Is the lease free? It is before its first holder, and after a release.")
/* Translators: if-expired of the listing lease_lock */
N_("Is the lease still as it was when its time ran out here?")
/* Translators: acquire-def of the listing lease_lock */
N_("Called when the lease is to be had.")
/* Translators: set-asked of the listing lease_lock */
N_("From now on its name in the lease means itself.")
/* Translators: send-acquire of the listing lease_lock */
N_("If two nodes ask, the version decides: the second one knows an old one.")
/* Translators: hold of the listing lease_lock */
N_("Called when the server has accepted a change.")
/* Translators: not-renewing of the listing lease_lock */
N_("This renewal is done.")
/* Translators: stop-renewal-timer of the listing lease_lock */
N_("The next renewal has a deadline of its own.")
/* Translators: if-leads-already of the listing lease_lock */
N_("Was it a renewal?")
/* Translators: own-leader of the listing lease_lock */
N_("It believes in itself.")
/* Translators: lead-not-expired of the listing lease_lock */
N_("The lease has just changed.")
/* Translators: lead-stops-lease-timer of the listing lease_lock */
N_("It does not wait for its own lease to run out.")
/* Translators: first-renewal of the listing lease_lock */
N_("From now on it renews.")
/* Translators: follow-def of the listing lease_lock */
N_("Called when another node has taken or renewed the lease.")
/* Translators: new-leader of the listing lease_lock */
N_("The holder leads.")
/* Translators: if-old-name of the listing lease_lock */
N_("Is it the name that this node had before it started anew?")
/* Translators: if-new-leader of the listing lease_lock */
N_("Is it another leader than before?")
/* Translators: else-same-leader of the listing lease_lock */
N_("It is the one that it knows.")
/* Translators: follow-leader of the listing lease_lock */
N_("It believes the lease.")
/* Translators: follow-not-expired of the listing lease_lock */
N_("The duration begins anew.")
/* Translators: start-lease-timer of the listing lease_lock */
N_("It counts from when it has seen the change, not from a time that the holder wrote down. So it does "
   "not matter if the clocks differ.")
/* Translators: check-lease of the listing lease_lock */
N_("Called when the lease has not changed for its whole duration.")
/* Translators: expire-leader of the listing lease_lock */
N_("Whoever held the lease no longer counts.")
/* Translators: check-renewal of the listing lease_lock */
N_("Called when the leader has tried for too long to renew the lease.")
/* Translators: ask of the listing lease_lock */
N_("Sends a request to the server.")
/* Translators: network-send of the listing lease_lock */
N_("It may get lost, and so may the answer.")
/* Translators: network-start-timer of the listing lease_lock */
N_("When the time has passed, the node’s check_… or send_… for this timer is called, unless the timer "
   "was stopped.")
/* Translators: server-class of the listing lease_lock */
N_("The API server. It decides nothing: it only keeps the lease, and lets nobody change it who has not "
   "seen it.")
/* Translators: server-init of the listing lease_lock */
N_("Here it is one node. In Kubernetes there can be several, with one etcd behind them.")
/* Translators: server-own-id of the listing lease_lock */
N_("Node 1.")
/* Translators: server-network of the listing lease_lock */
N_("By which it answers.")
/* Translators: server-version of the listing lease_lock */
N_("Without the version two nodes could take the lease at the same time.")
/* Translators: server-holder of the listing lease_lock */
N_("At first nobody holds it.")
/* Translators: server-receives of the listing lease_lock */
N_("Called for every request.")
/* Translators: not-granted of the listing lease_lock */
N_("Until it is.")
/* Translators: if-get of the listing lease_lock */
N_("Does the node only want to see the lease?")
/* Translators: if-conflict of the listing lease_lock */
N_("Does the request name an old version, while another node holds the lease?")
/* Translators: else-grant of the listing lease_lock */
N_("It knows what it changes.")
/* Translators: next-version of the listing lease_lock */
N_("All others now know an old version.")
/* Translators: write-holder of the listing lease_lock */
N_("Whoever asks becomes the holder, or stays it.")
/* Translators: answer-content of the listing lease_lock */
N_("Who holds the lease now, and whether this node was the one to change it.")
/* Translators: answer of the listing lease_lock */
N_("The answer is the lease as it is now.")
/* Translators: show of the listing lease_lock */
N_("Looking changes nothing.")
/* Translators: conflict of the listing lease_lock */
N_("This is the whole election: the first one wins, and all others have to look again.")
/* Translators: grant of the listing lease_lock */
N_("The server does not check whether the old lease has run out. It leaves that to those who ask.")
/* Translators: renew of the listing lease_lock */
N_("As long as the lease keeps changing, nobody else takes it.")
/* Translators: look of the listing lease_lock */
N_("It does not ask the leader whether it is alive. It looks whether the lease changes.")
/* Translators: renewed of the listing lease_lock */
N_("It may go on until the next deadline.")
/* Translators: lead of the listing lease_lock */
N_("Now it works, and all others only stand by.")
/* Translators: old-name of the listing lease_lock */
N_("A leader that crashes and is back at once has to wait like all others. To them the lease still looks"
   " held.")
/* Translators: follow of the listing lease_lock */
N_("This node stands by, and leaves the work to the leader.")
/* Translators: see-renewal of the listing lease_lock */
N_("The leader was alive a moment ago.")
/* Translators: acquire of the listing lease_lock */
N_("A free lease can be taken at once. The first request gets it.")
/* Translators: take-over of the listing lease_lock */
N_("It does not know what has become of the old leader. That one has to have noticed by itself that its "
   "time is over.")
/* Translators: expire of the listing lease_lock */
N_("15 s after the last change that it saw. A crash is noticed no sooner, whatever happens.")
/* Translators: give-up of the listing lease_lock */
N_("It stops after 10 s, before the others take the lease after 15 s. In Kubernetes the process exits "
   "and is restarted. The deadline counts from the first failed attempt, so a leader that wakes from a "
   "long pause leads for another 10 s.")
/* Translators: is-holder of the listing lease_lock */
N_("Called before a renewal or a release.")
/* Translators: leads-and-holds of the listing lease_lock */
N_("A leader that has seen another holder still leads, but must not overwrite that holder.")
/* Translators: see-free of the listing lease_lock */
N_("It remembers the version that it has to name.")
/* Translators: if-stands-by of the listing lease_lock */
N_("Is this node a standby?")
/* Translators: free-leader of the listing lease_lock */
N_("The previous holder no longer leads.")
/* Translators: if-lost of the listing lease_lock */
N_("Does this node still lead, although another node holds the lease?")
/* Translators: lost of the listing lease_lock */
N_("To client-go this is just a failed renewal, which it retries until the renew deadline. Until then "
   "there are two leaders.")
/* Translators: if-holder of the listing lease_lock */
N_("Only the holder has a lease to release.")
/* Translators: release of the listing lease_lock */
N_("The next standby that looks can take the lease, instead of waiting for it to expire.")
/* Translators: if-outdated of the listing lease_lock */
N_("Does the request name an old version for another reason?")
/* Translators: outdated of the listing lease_lock */
N_("An earlier request of the same node has changed the lease, or the lease was released.")
/* Translators: if-release of the listing lease_lock */
N_("Does the holder give the lease up?")
/* Translators: clear of the listing lease_lock */
N_("A release is an update like any other, and needs the current version.")
/* Translators: clear-holder of the listing lease_lock */
N_("Nobody holds the lease now.")
/* Translators: class of the listing raft_election */
N_("A node of the system: one program on one computer. All of them run the same code.")
/* Translators: own-id of the listing raft_election */
N_("Its own number. In Raft it decides nothing: no node ranks above another.")
/* Translators: first-term of the listing raft_election */
N_("The term numbers the elections. It only grows, and tells old messages from new ones. Term, vote and "
   "log are written to disk before anything is sent.")
/* Translators: first-vote of the listing raft_election */
N_("The node that has its vote in this term. If a crash erased this, it could vote twice in one term.")
/* Translators: first-log of the listing raft_election */
N_("What the leader has sent. For an election only the terms of the entries count, so nothing else is "
   "kept here.")
/* Translators: forget of the listing raft_election */
N_("Called when the node starts, and when it comes back from a crash.")
/* Translators: first-votes of the listing raft_election */
N_("The nodes that have voted for it in this term.")
/* Translators: first-answered of the listing raft_election */
N_("The nodes that have answered it in this term, with yes or no. Only the wrong way of counting needs "
   "this.")
/* Translators: first-successor of the listing raft_election */
N_("The node to which this leader is handing over.")
/* Translators: first-lease of the listing raft_election */
N_("Whether it has just heard a leader.")
/* Translators: if-voted of the listing raft_election */
N_("Had it voted before the crash?")
/* Translators: enough of the listing raft_election */
N_("Wrong on purpose. A node that does not answer is not counted at all.")
/* Translators: if-live-majority of the listing raft_election */
N_("Has more than half of the nodes that answered voted for it?")
/* Translators: return-live-majority of the listing raft_election */
N_("It leads already, as far as it knows.")
/* Translators: if-follower of the listing raft_election */
N_("Was it waiting for a leader, or for votes?")
/* Translators: else-not-elected of the listing raft_election */
N_("It is a candidate already, and has no majority.")
/* Translators: campaign of the listing raft_election */
N_("Called when the time is up, or when a person asks this node to start an election.")
/* Translators: still-leading of the listing raft_election */
N_("Then there is nothing to win. It says once more that it leads.")
/* Translators: call-start-election of the listing raft_election */
N_("A new election, in a new term.")
/* Translators: call-ask-pre-votes of the listing raft_election */
N_("With pre-vote it asks first, and starts a term only if it would win.")
/* Translators: pre-vote-ends-lease of the listing raft_election */
N_("It has given its leader up.")
/* Translators: own-pre-vote of the listing raft_election */
N_("It would vote for itself.")
/* Translators: pre-vote-timer of the listing raft_election */
N_("When this runs out, it asks again.")
/* Translators: become-pre-candidate of the listing raft_election */
N_("A pre-candidate keeps its term and its vote.")
/* Translators: send-pre-vote of the listing raft_election */
N_("The question is about the next term. Nobody enters that term by it.")
/* Translators: if-alone-pre-vote of the listing raft_election */
N_("A system of one node needs no answer.")
/* Translators: start-election-def of the listing raft_election */
N_("Starts an election. The successor that a leader has chosen says so in its requests.")
/* Translators: election-ends-lease of the listing raft_election */
N_("It has given its leader up, and no longer stands by it.")
/* Translators: vote-for-itself of the listing raft_election */
N_("This is its one vote in this term. It will refuse all other candidates.")
/* Translators: own-vote of the listing raft_election */
N_("The first vote is its own. Votes of earlier terms are forgotten.")
/* Translators: own-answer of the listing raft_election */
N_("Answers to earlier questions are forgotten.")
/* Translators: start-election-timer of the listing raft_election */
N_("If nobody wins before this runs out, it tries again. As the length is random, mostly one node is "
   "earlier than the rest.")
/* Translators: send-transfer of the listing raft_election */
N_("It also tells whether the leader itself wants this election.")
/* Translators: call-send-heartbeats of the listing raft_election */
N_("The other nodes learn at once that there is a leader, and start no other election.")
/* Translators: first-match of the listing raft_election */
N_("How much the others have of its log it learns from their answers.")
/* Translators: first-committed of the listing raft_election */
N_("It does not know yet what a majority has.")
/* Translators: first-active of the listing raft_election */
N_("From here on it writes down which nodes answer.")
/* Translators: start-quorum-timer of the listing raft_election */
N_("When this runs out, it counts them.")
/* Translators: send-heartbeats of the listing raft_election */
N_("Called after winning, and whenever the heartbeat timer runs out.")
/* Translators: send-heartbeat of the listing raft_election */
N_("One message for two purposes: it says that the leader lives, and it carries the log.")
/* Translators: next-heartbeat of the listing raft_election */
N_("The next one has to come well before the shortest election timeout is over.")
/* Translators: become-follower of the listing raft_election */
N_("Called when the node hears of a newer term or of the leader of its own.")
/* Translators: if-deposed of the listing raft_election */
N_("A leader had no election timer.")
/* Translators: deposed-waits of the listing raft_election */
N_("From now on it waits for another leader.")
/* Translators: follower-votes of the listing raft_election */
N_("It no longer needs the votes that it got.")
/* Translators: follower-successor of the listing raft_election */
N_("Only a leader can hand over.")
/* Translators: stop-transfer-timer of the listing raft_election */
N_("Only a leader waits for its successor.")
/* Translators: stop-quorum-timer of the listing raft_election */
N_("Only a leader counts answers.")
/* Translators: receive-message of the listing raft_election */
N_("Called for every message that arrives. The term tells how old it is.")
/* Translators: if-stands-by-leader of the listing raft_election */
N_("Does a candidate want to replace a leader that this node has just heard?")
/* Translators: if-higher-term of the listing raft_election */
N_("Is there a newer term than this node knows?")
/* Translators: if-higher-pre-vote of the listing raft_election */
N_("Is there a newer term? A pre-vote and the yes to it are about a term that nobody is in yet.")
/* Translators: call-adopt of the listing raft_election */
N_("Then its own is over, whatever it was.")
/* Translators: if-vote of the listing raft_election */
N_("A candidate asks for a vote.")
/* Translators: call-receive-append of the listing raft_election */
N_("See receive_append.")
/* Translators: if-append-reply of the listing raft_election */
N_("A follower has answered.")
/* Translators: call-receive-append-reply of the listing raft_election */
N_("See receive_append_reply.")
/* Translators: if-timeout-now of the listing raft_election */
N_("The leader wants this node to take over.")
/* Translators: call-receive-timeout-now of the listing raft_election */
N_("See receive_timeout_now.")
/* Translators: if-pre-vote of the listing raft_election */
N_("Another node asks whether it would win.")
/* Translators: call-receive-pre-vote of the listing raft_election */
N_("See receive_pre_vote.")
/* Translators: if-pre-vote-reply of the listing raft_election */
N_("Another node would vote for this one, or would not.")
/* Translators: call-receive-pre-vote-reply of the listing raft_election */
N_("See receive_vote_reply: such answers are counted like votes.")
/* Translators: is-pre-vote of the listing raft_election */
N_("Tells whether a message is about a term that has not begun.")
/* Translators: return-is-pre-vote of the listing raft_election */
N_("A refusal is different: it carries the term that the other one is in.")
/* Translators: adopt of the listing raft_election */
N_("Called when a message shows a newer term.")
/* Translators: adopt-vote of the listing raft_election */
N_("It has not voted in the new term.")
/* Translators: adopt-follows of the listing raft_election */
N_("It does not know yet whether the new term has a leader.")
/* Translators: receive-vote of the listing raft_election */
N_("Called when a candidate asks for a vote. last tells how new the candidate’s log is.")
/* Translators: if-already-voted of the listing raft_election */
N_("Has it voted for another candidate in this term? The same candidate may ask again, because a message"
   " can come twice.")
/* Translators: if-stale-log of the listing raft_election */
N_("Is the candidate’s log older than its own? First the last term is compared, then the length.")
/* Translators: if-voted-ever of the listing raft_election */
N_("Has it voted in this term? MongoDB refuses even the candidate that has its vote already.")
/* Translators: grant-waits of the listing raft_election */
N_("The candidate gets the time to win. Without this, its voters would start elections against it.")
/* Translators: if-refused of the listing raft_election */
N_("Did it refuse?")
/* Translators: refusal-waits of the listing raft_election */
N_("Wrong on purpose. A candidate that cannot win makes better ones wait.")
/* Translators: send-vote-reply of the listing raft_election */
N_("Both answers carry the node’s term. That of a refusal may be newer than the candidate’s.")
/* Translators: receive-vote-reply of the listing raft_election */
N_("Called when another node answers a request for a vote.")
/* Translators: asked of the listing raft_election */
N_("What this node must still be, and the term that the vote must be for.")
/* Translators: asked-ever of the listing raft_election */
N_("Wrong on purpose: any term will do. Votes from two terms together are no majority in either.")
/* Translators: if-pre-vote-answer of the listing raft_election */
N_("Is it the answer to a pre-vote?")
/* Translators: asked-pre-vote of the listing raft_election */
N_("Then a yes was about the next term. A refusal may name any term.")
/* Translators: add-answered of the listing raft_election */
N_("It counts as alive, whatever it said.")
/* Translators: if-count-pre-vote of the listing raft_election */
N_("Is it only a promise?")
/* Translators: if-pre-majority of the listing raft_election */
N_("Would more than half of all nodes vote for it?")
/* Translators: return-pre-vote of the listing raft_election */
N_("A promise is no vote.")
/* Translators: if-majority of the listing raft_election */
N_("Has more than half of all nodes voted for it?")
/* Translators: receive-append of the listing raft_election */
N_("Called when a leader sends its log.")
/* Translators: if-old-leader of the listing raft_election */
N_("Is it a leader of an older term, which was cut off or asleep?")
/* Translators: old-leader-content of the listing raft_election */
N_("The answer carries the newer term.")
/* Translators: return-old-leader of the listing raft_election */
N_("Its log is not taken over.")
/* Translators: start-priority-timer of the listing raft_election */
N_("The highest node waits for the longest election timeout, the next one for two of them, and so on.")
/* Translators: else-same-leader of the listing raft_election */
N_("It is the leader that this node follows already.")
/* Translators: start-lease of the listing raft_election */
N_("It stands by this leader for a while.")
/* Translators: start-lease-timer of the listing raft_election */
N_("As long as the shortest election timeout. Before that nobody can have missed this leader.")
/* Translators: if-other-log of the listing raft_election */
N_("Does the log end with another term, or is the leader’s longer? A shorter one of the same term is "
   "only an older message.")
/* Translators: send-append-reply of the listing raft_election */
N_("The leader learns that this node can be reached.")
/* Translators: append-reply-content of the listing raft_election */
N_("It also learns how long the log is here.")
/* Translators: receive-append-reply of the listing raft_election */
N_("Called when a follower answers. Whether it said no does not matter here: then its newer term has "
   "ended this leadership already.")
/* Translators: if-late-reply of the listing raft_election */
N_("Is the answer meant for this leader, in this term?")
/* Translators: add-active of the listing raft_election */
N_("It is counted when the quorum timer runs out.")
/* Translators: if-successor of the listing raft_election */
N_("Is it the node that shall take over, and does it have everything?")
/* Translators: if-handing-over of the listing raft_election */
N_("Is it about to give its leadership away?")
/* Translators: return-accept-alone of the listing raft_election */
N_("Nobody else hears of it.")
/* Translators: replicate of the listing raft_election */
N_("The others get it at once, and not only with the next heartbeat.")
/* Translators: transfer-def of the listing raft_election */
N_("Called when a person asks the leader to hand over, for example before maintenance.")
/* Translators: if-same-successor of the listing raft_election */
N_("Is this node the successor already?")
/* Translators: if-stay of the listing raft_election */
N_("Is it the leader itself that shall lead?")
/* Translators: stay-stops-timer of the listing raft_election */
N_("It no longer waits for a successor.")
/* Translators: return-stay of the listing raft_election */
N_("Nobody takes over.")
/* Translators: start-transfer-timer of the listing raft_election */
N_("If the successor has not won by then, this node goes on leading.")
/* Translators: send-successor of the listing raft_election */
N_("The successor needs the newest log. Otherwise the others would refuse it.")
/* Translators: check-transfer of the listing raft_election */
N_("Called when the transfer timer runs out.")
/* Translators: check-priority of the listing raft_election */
N_("Called when the priority timer runs out.")
/* Translators: priority-leader of the listing raft_election */
N_("The node that leads now.")
/* Translators: if-ranks-higher of the listing raft_election */
N_("Does a lower node lead?")
/* Translators: receive-timeout-now of the listing raft_election */
N_("Called when the leader wants this node to take over.")
/* Translators: if-late-timeout-now of the listing raft_election */
N_("Is this another term by now, or an election under way here?")
/* Translators: receive-pre-vote of the listing raft_election */
N_("Called when another node asks whether it would win.")
/* Translators: pre-vote-not-granted of the listing raft_election */
N_("The answer is no, unless nothing speaks against it.")
/* Translators: no-reason of the listing raft_election */
N_("With priorities it does not matter whether there is a leader.")
/* Translators: has-leader of the listing raft_election */
N_("Does this node lead, or has it just heard a leader?")
/* Translators: if-pre-vote-leader of the listing raft_election */
N_("Is there a leader that it stands by?")
/* Translators: if-pre-vote-term of the listing raft_election */
N_("Is the term that the other one wants to start no news here?")
/* Translators: if-pre-vote-log of the listing raft_election */
N_("Is its log older than the one here?")
/* Translators: else-grant-pre-vote of the listing raft_election */
N_("Nothing speaks against it.")
/* Translators: pre-vote-reply-term of the listing raft_election */
N_("A yes names the term that was asked about, a no the term that this node is in.")
/* Translators: send-pre-vote-reply of the listing raft_election */
N_("Nothing has changed here, whatever the answer is.")
/* Translators: stands-by-leader of the listing raft_election */
N_("Tells whether this node has no reason to depose its leader.")
/* Translators: return-stands-by-leader of the listing raft_election */
N_("It leads, or has just heard a leader, and that leader does not want to hand over.")
/* Translators: end-lease of the listing raft_election */
N_("Called when the node gives its leader up.")
/* Translators: no-lease of the listing raft_election */
N_("It stands by nobody.")
/* Translators: stop-lease-timer of the listing raft_election */
N_("There is nothing left to run out.")
/* Translators: check-lease of the listing raft_election */
N_("Called when the lease timer runs out.")
/* Translators: check-quorum of the listing raft_election */
N_("Called when the quorum timer runs out.")
/* Translators: if-quorum of the listing raft_election */
N_("Has more than half of all nodes answered?")
/* Translators: next-quorum-timer of the listing raft_election */
N_("It counts again after as long.")
/* Translators: else-no-quorum of the listing raft_election */
N_("It is cut off from the majority.")
/* Translators: is-majority of the listing raft_election */
N_("Called with the nodes that voted.")
/* Translators: more-than-half of the listing raft_election */
N_("Half of all nodes would not be enough, because the other half could elect another leader. A majority"
   " of the live nodes would not be enough either, because no node knows which others are only out of "
   "reach.")
/* Translators: term-and-length of the listing raft_election */
N_("The term of the last entry, and how many there are. Python compares the first ones first.")
/* Translators: message-term of the listing raft_election */
N_("Every message carries the term of its sender. That is how news of a newer term spreads.")
/* Translators: any-message-term of the listing raft_election */
N_("Every message carries the term of its sender, unless it is about the next one.")
/* Translators: drawn of the listing raft_election */
N_("Only how long it waits for a leader is drawn at random. That is what makes split votes rare.")
/* Translators: not-drawn of the listing raft_election */
N_("Wrong on purpose: nodes that began to wait at the same time become candidates at the same time, "
   "again and again.")
/* Translators: higher-term of the listing raft_election */
N_("A node that hears of a higher term joins it as a follower, and has not voted in it yet. In this way "
   "a leader that was cut off or paused learns that it leads no more.")
/* Translators: heartbeat of the listing raft_election */
N_("The leader sends its log to all other nodes again and again. As long as it comes in time, no node "
   "starts an election.")
/* Translators: commit of the listing raft_election */
N_("An entry that a majority has cannot get lost. A later leader needs the vote of a node that has the "
   "entry, and gets it only with the entry in its own log. Now the client hears that its write is "
   "accepted. Entries of earlier terms are safe only once an entry of this term follows them.")
/* Translators: become-leader of the listing raft_election */
N_("More than half of all configured nodes have voted for it in this term. Any two majorities share a "
   "node, and that node votes only once. So no other node can win the same term.")
/* Translators: append-noop of the listing raft_election */
N_("A new leader first writes an empty entry of its own term. Once a majority has this entry, only a "
   "node that has it can win the next election.")
/* Translators: start-election of the listing raft_election */
N_("Each election begins a new term. The node votes for itself, and writes term and vote to disk before "
   "it sends anything. It also draws a new timeout, so two nodes that start at once seldom do so twice.")
/* Translators: ask-votes of the listing raft_election */
N_("The request says how new the candidate’s log is. That takes two numbers, the length of the log and "
   "the term of its last entry.")
/* Translators: ask-pre-votes of the listing raft_election */
N_("With pre-vote a node asks first, and changes no term. So a node that comes back and cannot win does "
   "not depose a healthy leader.")
/* Translators: no-leader of the listing raft_election */
N_("A follower waits for a leader, or for a candidate that gets its vote. The time is random, so mostly "
   "one node is first, and has won before another one starts.")
/* Translators: live-majority of the listing raft_election */
N_("Wrong on purpose. A node that does not answer may only be out of reach. On the other side of a "
   "partition another node can count in the same way, and win the same term.")
/* Translators: no-majority of the listing raft_election */
N_("The votes were split, or too few nodes answered. It tries again in a new term.")
/* Translators: pre-vote-leader of the listing raft_election */
N_("A node with a working leader does not vote for anyone else.")
/* Translators: pre-vote-term of the listing raft_election */
N_("The other node wants to start a term that has begun already. The refusal names the newer term.")
/* Translators: pre-vote-log of the listing raft_election */
N_("A real vote needs the same. A node with an older log could not win.")
/* Translators: grant-pre-vote of the listing raft_election */
N_("This promises nothing. The node has not voted, keeps its timer, and may say the same to other nodes.")
/* Translators: stand-by-leader of the listing raft_election */
N_("With leader stickiness a node that leads, or has just heard its leader, does not even look at the "
   "term of a request. So a node that is heard, but hears nobody, cannot depose the leader.")
/* Translators: old-candidate of the listing raft_election */
N_("That election is over. The refusal names the newer term, so the candidate gives up.")
/* Translators: already-voted of the listing raft_election */
N_("A node has one vote in each term, and remembers it through a crash. So no term can have two "
   "majorities.")
/* Translators: stale-log of the listing raft_election */
N_("The log with the later last term is newer. If the terms are equal, the longer log is. So every later"
   " leader has all entries that a majority has. A refusal does not restart the timer, because a better "
   "candidate may have to start.")
/* Translators: grant-vote of the listing raft_election */
N_("The first candidate of the term with a log that is new enough gets the vote. The node writes that to"
   " disk before it answers. Then it waits another election timeout, to give the candidate time to win.")
/* Translators: late-vote of the listing raft_election */
N_("A vote counts in one term only. The election that it was for is over, won or lost.")
/* Translators: refused of the listing raft_election */
N_("A refusal is not a vote. The candidate wins only if a majority says yes.")
/* Translators: count-pre-vote of the listing raft_election */
N_("The node writes down who said yes, so it counts nobody twice.")
/* Translators: pre-majority of the listing raft_election */
N_("A majority would vote for it, so it starts the real election.")
/* Translators: majority of the listing raft_election */
N_("A majority is more than half of all configured nodes, alive or not. Of four nodes it takes three, "
   "and of five nodes, too.")
/* Translators: old-leader of the listing raft_election */
N_("The refusal names the newer term, and the old leader steps down.")
/* Translators: follow of the listing raft_election */
N_("Only the winner of a term sends entries in it. Another candidate of the same term has lost.")
/* Translators: hear-leader of the listing raft_election */
N_("The leader is alive. The election timer starts again, with a new random length.")
/* Translators: copy-log of the listing raft_election */
N_("The leader’s log is the right one. A majority never agreed on anything else that a follower has.")
/* Translators: no-writes of the listing raft_election */
N_("A new write would have to reach the successor first. The next leader will accept it.")
/* Translators: accept-alone of the listing raft_election */
N_("Wrong on purpose. A leader that was cut off or paused does not know of the new leader. It accepts "
   "writes that no other node will ever see. A resource that checks the term can refuse them.")
/* Translators: append-write of the listing raft_election */
N_("The leader’s log decides the order of all writes. This write is not accepted yet.")
/* Translators: late-reply of the listing raft_election */
N_("It was meant for the leader of another term.")
/* Translators: hear-follower of the listing raft_election */
N_("The answer tells the leader that it can reach this node, and how much of the log the node has.")
/* Translators: quorum of the listing raft_election */
N_("With check-quorum the leader counts the answers of each election timeout.")
/* Translators: no-quorum of the listing raft_election */
N_("A leader without a majority can decide nothing, and the other nodes may have a new leader. So it "
   "steps down by itself.")
/* Translators: same-successor of the listing raft_election */
N_("Asking again gives the successor no more time. Otherwise a node that nobody can reach could block "
   "all writes.")
/* Translators: stay of the listing raft_election */
N_("The leader is asked to keep its role. It stops handing over, and accepts writes again.")
/* Translators: transfer of the listing raft_election */
N_("A planned change needs no timeout. First the successor gets the whole log.")
/* Translators: hand-over of the listing raft_election */
N_("TIMEOUT-NOW lets the successor start an election at once. It mostly wins, because its log is "
   "complete and no other node is about to start.")
/* Translators: transfer-failed of the listing raft_election */
N_("The successor has not won within an election timeout. Perhaps it is down.")
/* Translators: timeout-now of the listing raft_election */
N_("The leader itself wants this election. So the node skips the pre-vote, and the other nodes do not "
   "defend their leader.")
/* Translators: late-timeout-now of the listing raft_election */
N_("The request comes too late. There is a newer term, or an election is under way.")
/* Translators: lease-ends of the listing raft_election */
N_("It has not heard its leader for the shortest election timeout. From now on it listens to candidates.")
/* Translators: take-over of the listing raft_election */
N_("In MongoDB each node has a priority. Here it is the number of the node. The leader is well, and "
   "gives way all the same.")
/* Translators: boot of the listing raft_election */
N_("All nodes start as followers and wait for a leader. The node whose timer runs out first starts an "
   "election.")
/* Translators: recover of the listing raft_election */
N_("Term, vote and log are on disk, and survive the crash. The node has forgotten the leader, so it "
   "waits as a follower.")
/* Translators: forget-vote of the listing raft_election */
N_("Wrong on purpose. A node that forgets its vote can vote twice in one term. Then the term can have "
   "two leaders.")
/* Translators: class of the listing ring_election */
N_("One node of the ring. All nodes run this same program; they differ only in their id.")
/* Translators: init of the listing ring_election */
N_("A node is given its own id, the ids behind it in the order of the ring, and a network by which it "
   "can send and set timers.")
/* Translators: my-id of the listing ring_election */
N_("All ids differ, and the highest node is to lead. The order of the ring changes the number of "
   "messages, but not the winner.")
/* Translators: successor of the listing ring_election */
N_("The one node to which this one sends. A ring of one is its own successor.")
/* Translators: first-election of the listing ring_election */
N_("Whether this node takes part in an election: None, RUNNING while its own id is on its way, LOST once"
   " a higher one has passed, WON while its announcement is on its way.")
/* Translators: behind of the listing ring_election */
N_("To repair the ring, a node has to know the nodes behind its successor, too.")
/* Translators: first-asked of the listing ring_election */
N_("By message, the node to which it went and that has not acknowledged it.")
/* Translators: first-late of the listing ring_election */
N_("What was under way already when the ACK timer last ran out.")
/* Translators: start-election-def of the listing ring_election */
N_("Called when the system starts, when this node recovers, and when the leader is silent or the "
   "election takes too long.")
/* Translators: if-running of the listing ring_election */
N_("Does this node take part in an election already?")
/* Translators: compete of the listing ring_election */
N_("Called when this node starts an election, or joins one that it could win.")
/* Translators: if-not-leader of the listing ring_election */
N_("A leader goes on leading until another node is elected.")
/* Translators: become-candidate of the listing ring_election */
N_("A candidate: its own id is on its way.")
/* Translators: running of the listing ring_election */
N_("From here on lower ids are taken off the ring.")
/* Translators: if-alone of the listing ring_election */
N_("Is it its own successor?")
/* Translators: call-alone of the listing ring_election */
N_("Its id has no way to go: it is back at once.")
/* Translators: else-send-id of the listing ring_election */
N_("All other nodes have to ask the ring.")
/* Translators: send-id of the listing ring_election */
N_("ELECTION carries the id of the node where it began.")
/* Translators: join of the listing ring_election */
N_("Called when this node begins to take part in an election, with its own id or by letting a higher one"
   " pass.")
/* Translators: set-election of the listing ring_election */
N_("Until ELECTED comes by.")
/* Translators: join-stops-leader of the listing ring_election */
N_("No need to watch for a leader during an election.")
/* Translators: start-election-timer of the listing ring_election */
N_("Long enough for three times round the ring: to the highest node, once round with its id, and once "
   "round with the announcement.")
/* Translators: receive-message of the listing ring_election */
N_("Called for every message that arrives. Most come from the predecessor; id says where they began.")
/* Translators: if-travels of the listing ring_election */
N_("Is it one of those that go round?")
/* Translators: if-election of the listing ring_election */
N_("Some node would like to lead.")
/* Translators: call-receive-election of the listing ring_election */
N_("See receive_election.")
/* Translators: if-elected of the listing ring_election */
N_("Some node leads.")
/* Translators: call-receive-elected of the listing ring_election */
N_("See receive_elected.")
/* Translators: if-heartbeat of the listing ring_election */
N_("Some node still leads.")
/* Translators: if-ack of the listing ring_election */
N_("The node to which a message was sent has it.")
/* Translators: call-receive-ack of the listing ring_election */
N_("See receive_ack.")
/* Translators: receive-election of the listing ring_election */
N_("The heart of the algorithm: compare the id with the own one.")
/* Translators: if-own-id of the listing ring_election */
N_("Is it this node’s own id?")
/* Translators: call-receive-own-id of the listing ring_election */
N_("It has been once round.")
/* Translators: if-takes-no-part of the listing ring_election */
N_("Does this node take no part in the election?")
/* Translators: if-higher of the listing ring_election */
N_("Is it higher than this node?")
/* Translators: call-give-way of the listing ring_election */
N_("A higher id passes.")
/* Translators: else-lower of the listing ring_election */
N_("It is lower.")
/* Translators: if-takes-part of the listing ring_election */
N_("It is lower. Does this node take part already?")
/* Translators: else-replace of the listing ring_election */
N_("It is lower, and this node has not joined in yet.")
/* Translators: give-way of the listing ring_election */
N_("Called when a higher id comes by.")
/* Translators: if-candidate of the listing ring_election */
N_("Did this node hope to win?")
/* Translators: lost of the listing ring_election */
N_("From here on this node can only wait for the announcement.")
/* Translators: receive-own-id of the listing ring_election */
N_("Called when the own id comes back.")
/* Translators: if-late of the listing ring_election */
N_("Is the election over here, or won already?")
/* Translators: be-alone of the listing ring_election */
N_("Called when there is no other node to send an id to.")
/* Translators: become-leader-def of the listing ring_election */
N_("Called when the own id has come back.")
/* Translators: won of the listing ring_election */
N_("The election ends here when the announcement is back. Until then lower ids come off the ring: where "
   "messages can overtake each other, some may still be under way, and would start the next election.")
/* Translators: call-told-nobody of the listing ring_election */
N_("There is nobody to tell.")
/* Translators: end-announcement of the listing ring_election */
N_("Called when the announcement has been round the ring.")
/* Translators: if-won of the listing ring_election */
N_("Was it the announcement of this election?")
/* Translators: announcement-ends-election of the listing ring_election */
N_("The election is over for the leader, too.")
/* Translators: receive-elected of the listing ring_election */
N_("Called when an announcement comes by.")
/* Translators: if-own-announcement of the listing ring_election */
N_("Is it this node’s own announcement?")
/* Translators: if-lower-claim of the listing ring_election */
N_("Has a lower node been elected?")
/* Translators: else-follow of the listing ring_election */
N_("The winner is higher.")
/* Translators: call-follow of the listing ring_election */
N_("This node believes it.")
/* Translators: pass-elected of the listing ring_election */
N_("The next one has to hear of it, too.")
/* Translators: follow-def of the listing ring_election */
N_("Called when a node says that it leads, and this one believes it.")
/* Translators: follow-starts-timer of the listing ring_election */
N_("From now on this leader is watched. The length is drawn at random, so that not all miss it at once.")
/* Translators: no-election of the listing ring_election */
N_("This node takes no part any more, and could join in the next one.")
/* Translators: stop-election-timer of the listing ring_election */
N_("There is a result.")
/* Translators: receive-heartbeat of the listing ring_election */
N_("Called when a heartbeat comes by.")
/* Translators: if-own-heartbeat of the listing ring_election */
N_("Is it this node’s own heartbeat?")
/* Translators: if-electing of the listing ring_election */
N_("Does this node take part in an election?")
/* Translators: else-higher-leader of the listing ring_election */
N_("The sender is higher than the leader that this node knew.")
/* Translators: follow-heartbeat of the listing ring_election */
N_("A heartbeat is as good as an announcement: this is how the two rings of a healed partition find one "
   "leader.")
/* Translators: else-other-leader of the listing ring_election */
N_("It comes from another node. If the highest node need not win, the last announcement counts. A "
   "heartbeat does not say whether it is older.")
/* Translators: pass-heartbeat of the listing ring_election */
N_("The next one has to hear it, too.")
/* Translators: check-leader of the listing ring_election */
N_("Called when no heartbeat has come by for the leader timeout. Each one starts that timer anew.")
/* Translators: check-election of the listing ring_election */
N_("Called when the ELECTION timer runs out: the announcement should have come by now.")
/* Translators: start-again of the listing ring_election */
N_("Its id is sent once more. Should the election still be under way, nothing is lost but messages.")
/* Translators: send-on of the listing ring_election */
N_("Sends a message to the successor. id is where it began; this node may only pass it on.")
/* Translators: if-asked of the listing ring_election */
N_("Is the same message under way already, not acknowledged?")
/* Translators: return-asked of the listing ring_election */
N_("One of them is enough.")
/* Translators: call-expect-ack of the listing ring_election */
N_("It is noted until the successor has acknowledged it.")
/* Translators: network-send of the listing ring_election */
N_("Sending never fails visibly. Whether the message arrives is another matter: in the paper it always "
   "does, and in order. If messages overtake each other, an election may take longer or be held twice, "
   "but the same node wins.")
/* Translators: expect-ack of the listing ring_election */
N_("Writes down which node has to acknowledge which message.")
/* Translators: if-first-asked of the listing ring_election */
N_("Was everything acknowledged until now?")
/* Translators: start-ack-timer of the listing ring_election */
N_("Long enough for a message and its acknowledgment.")
/* Translators: set-asked of the listing ring_election */
N_("This node has to acknowledge it.")
/* Translators: not-late of the listing ring_election */
N_("It has just been sent.")
/* Translators: receive-ack of the listing ring_election */
N_("Called when a node acknowledges a message.")
/* Translators: delete-asked of the listing ring_election */
N_("Nothing more is waited for.")
/* Translators: if-all-acknowledged of the listing ring_election */
N_("Was that the last one?")
/* Translators: stop-ack-timer of the listing ring_election */
N_("Nothing to wait for.")
/* Translators: check-acks of the listing ring_election */
N_("Called when the ACK timer runs out, with some messages not acknowledged.")
/* Translators: for-late of the listing ring_election */
N_("Whatever was sent before this timer started has had its whole time.")
/* Translators: all-late of the listing ring_election */
N_("Everything that is still waited for has to be acknowledged until the timer runs out again.")
/* Translators: if-still-asked of the listing ring_election */
N_("Is anything waited for?")
/* Translators: next-ack-timer of the listing ring_election */
N_("And so on, until everything is acknowledged.")
/* Translators: skip-def of the listing ring_election */
N_("Called when a node has not acknowledged a message in time.")
/* Translators: silent of the listing ring_election */
N_("The node that has not acknowledged it.")
/* Translators: if-origin-gone of the listing ring_election */
N_("Did the message begin at the very node that is silent now?")
/* Translators: origin-gone of the listing ring_election */
N_("An id comes off the ring at its own node. If that one is down, its predecessor has to do it, or the "
   "id would travel on and on.")
/* Translators: rest of the listing ring_election */
N_("The nodes behind it, up to this one.")
/* Translators: if-rest of the listing ring_election */
N_("Is there another node left before the ring is closed?")
/* Translators: ask-next of the listing ring_election */
N_("Now the next one has to acknowledge it.")
/* Translators: send-next of the listing ring_election */
N_("The ring is closed again, past the silent node.")
/* Translators: if-nobody-answers of the listing ring_election */
N_("Nobody is left. Is it this node’s own id that is to be sent?")
/* Translators: call-nobody of the listing ring_election */
N_("Then it has gone round a ring of one.")
/* Translators: told-nobody of the listing ring_election */
N_("There was nobody to tell.")
/* Translators: announce of the listing ring_election */
N_("ELECTED goes once round the ring: n messages. Only the winner knows that its id came back, so it has"
   " to tell the others.")
/* Translators: own-id of the listing ring_election */
N_("Every node that lets an id pass is lower. This id has passed all nodes, so its node is the highest. "
   "The node need not know how many others there are.")
/* Translators: late-id of the listing ring_election */
N_("The network may deliver a message twice. The second time it decides nothing any more.")
/* Translators: alone of the listing ring_election */
N_("In a ring of one, or in one where nobody else acknowledges anything, an id comes back at once.")
/* Translators: already-running of the listing ring_election */
N_("Its id, or a higher one, is on its way. A second one would only cost messages.")
/* Translators: start-election of the listing ring_election */
N_("The id begins its journey. The node knows only its successor, and knows no leader now.")
/* Translators: give-up of the listing ring_election */
N_("A higher id has come by, so its own cannot come back: that higher node will not let it pass.")
/* Translators: forward of the listing ring_election */
N_("A higher id goes on to the successor. Without this line no id would ever come back, and nobody would"
   " win.")
/* Translators: pass-on of the listing ring_election */
N_("With this switch on, only a node that starts an election is a candidate, as in the first form of the"
   " algorithm and in its TLA+ model. So the winner is the highest node that started, and not the "
   "highest of all.")
/* Translators: forward-lower of the listing ring_election */
N_("Wrong on purpose. Now every id comes back, and its node takes that for victory. If all nodes start, "
   "all win, and it takes n² messages instead of 2n − 1.")
/* Translators: swallow of the listing ring_election */
N_("A lower id cannot win, so it ends here. That is the whole idea of the algorithm. If all nodes start "
   "at once, it takes n(1 + 1/2 + … + 1/n) messages on average, far fewer than n².")
/* Translators: replace of the listing ring_election */
N_("A node joins in as soon as it hears of an election that it could win. So the highest node wins, "
   "whichever node started.")
/* Translators: follow of the listing ring_election */
N_("The announcement ends the election here, and goes on to the successor. Elections have no numbers, so"
   " the node cannot tell a late announcement from a new one.")
/* Translators: announced of the listing ring_election */
N_("It has been once round, and ends here: without this line it would go round for ever. From now on the"
   " leader joins in elections again.")
/* Translators: lower-claim of the listing ring_election */
N_("In a whole ring this cannot happen, because every id has to pass this node. Here the ring skipped "
   "it, or it lets every id pass. A new election puts that right.")
/* Translators: send-heartbeat of the listing ring_election */
N_("Not in the paper, which knows no crashes: a heartbeat goes round the ring, and only its absence "
   "tells the others that something is wrong.")
/* Translators: came-round of the listing ring_election */
N_("The heartbeat has been once round, and ends here.")
/* Translators: still-electing of the listing ring_election */
N_("An announcement ends an election, and nothing else: the heartbeat may be older than the election.")
/* Translators: hear-leader of the listing ring_election */
N_("The leader is alive, and so is every node between it and this one. The timer starts anew, each time "
   "with a slightly different length.")
/* Translators: other-leader of the listing ring_election */
N_("There can be only one leader, and this node knows another one. The heartbeat of that one goes round,"
   " too, and settles it.")
/* Translators: leader-silent of the listing ring_election */
N_("The leader has crashed, or a node between it and this one has. From here both look the same. If the "
   "ring is not repaired, the election cannot end until all nodes are back.")
/* Translators: no-result of the listing ring_election */
N_("An id was lost, or has reached a node that is down. Without this line a lost message would stop the "
   "ring for ever. The paper knows no lost messages.")
/* Translators: acknowledge of the listing ring_election */
N_("A node that is down acknowledges nothing. That is how its predecessor learns of it.")
/* Translators: acknowledged of the listing ring_election */
N_("The successor is up, and the message is on its way.")
/* Translators: skip of the listing ring_election */
N_("This repairs the ring for these messages only. The next ones go to the successor again, which may be"
   " back. If the node is only slow or cut off, a lower one wins.")
/* Translators: boot of the listing ring_election */
N_("When the system starts, all nodes start an election at once. The paper counts the messages of this "
   "case.")
/* Translators: recover of the listing ring_election */
N_("It may be the highest, and the others may have waited for the ring to be whole again. So it starts "
   "an election.")
