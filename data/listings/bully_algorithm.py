class Node:                                           #: class
    electing = candidate = settled = False            #: flags

    def start_election(self):                         #: def-start-election
        if self.electing:                             #: if-electing -restart-while-running
            return  # One election is enough.         #: already-running -restart-while-running
        higher_nodes = [p for p in self.peers         #: if-higher
                        if p > self.id]               #: if-higher
        if self.leader == self.id:                    #: if-leader
            self.announce()                           #: announce-again
        elif not higher_nodes:                        #: if-highest
            self.become_leader()                      #: highest -needs-majority
            #+needs-majority self.count_nodes()       #: highest-counts
        else:                                         #: else-ask
            self.set_leader(None)                     #: forget-leader
            self.electing = self.candidate = True     #: become-candidate
            for peer in higher_nodes:                 #: for-higher
                self.send(peer, "ELECTION")           #: ask-higher
            self.after(ANSWER_TIMEOUT, self.no_ok)    #: wait-for-ok -no-wait-for-ok
            #+no-wait-for-ok self.become_leader()  # Bug: no wait.  #: lead-at-once

    def on_election(self, sender):                    #: def-on-election
        #+needs-majority if sender > self.id:         #: if-count
            #+needs-majority self.be_counted(sender)  #: call-be-counted
            #+needs-majority return                   #: return-counted
        self.send(sender, "OK")  # I am higher.       #: answer-ok
        if self.settled:                              #: if-settled -late-election-restarts -restart-while-running
            return  # An election has just ended.     #: late-election -late-election-restarts -restart-while-running
        self.start_election()                         #: take-over

    def on_ok(self, sender):                          #: def-on-ok
        #+needs-majority if sender < self.id:         #: if-counted
            #+needs-majority self.count(sender)       #: count-ok
            #+needs-majority return                   #: return-count-ok
        if not self.candidate:                        #: if-not-candidate
            return  # One OK is enough.               #: late-ok
        self.candidate = False  # I stand down.       #: stand-down
        self.cancel(self.no_ok)                       #: cancel-no-ok
        #+needs-majority self.cancel(self.check_majority)  #: cancel-count
        self.after(VICTORY_TIMEOUT, self.no_victory)  #: wait-for-victory -wait-forever

    def no_ok(self):                                  #: def-no-ok
        self.become_leader()  # Nobody objects.       #: no-answer -needs-majority
        #+needs-majority self.count_nodes()           #: no-answer-counts

    def become_leader(self):                          #: def-become-leader
        self.set_leader(self.id)                      #: become-leader
        self.announce()                               #: call-announce
        self.schedule_heartbeat()                     #: first-heartbeat

    def on_victory(self, sender):                     #: def-on-victory
        if sender < self.id:                          #: if-lower-claim -believes-any-victory
            self.start_election()  # I bully it.      #: lower-claim -believes-any-victory
        else:                                         #: else-victory -believes-any-victory
            self.follow(sender)                       #: believe-victory -believes-any-victory
        #+believes-any-victory self.follow(sender)  # Bug: even if lower.  #: believe-any

    def no_victory(self):                             #: def-no-victory -wait-forever
        self.electing = False  # I try again.         #: no-victory -wait-forever
        self.start_election()                         #: start-again -wait-forever

    def announce(self):                               #: def-announce
        for peer in self.peers:                       #: announce
            if peer < self.id:                        #: if-lower
                self.send(peer, "VICTORY")            #: send-victory
        self.settle()                                 #: announce-settles

    def follow(self, leader):                         #: def-follow
        self.set_leader(leader)                       #: follow -believes-any-victory -recovered-does-not-bully
        #+believes-any-victory|recovered-does-not-bully self.set_leader(leader)  #: follow-any
        self.watch_leader()                           #: follow-watches
        #+needs-majority self.send(leader, "HEARTBEAT", reply=True)  #: answer-new-leader
        self.settle()                                 #: follow-settles

    #+needs-majority # Majority                       #: section-majority

    #+needs-majority def __init__(self):              #: def-init
        #+needs-majority self.reached = {self.id}     #: first-reached

    #+needs-majority def count_nodes(self):           #: def-count-nodes
        #+needs-majority self.set_leader(None)        #: count-forgets-leader
        #+needs-majority self.electing = self.candidate = True  #: count-candidate
        #+needs-majority self.reached = {self.id}     #: count-afresh
        #+needs-majority for peer in self.peers:      #: count
            #+needs-majority if peer < self.id:       #: if-count-lower
                #+needs-majority self.send(peer, "ELECTION")  #: send-count
        #+needs-majority self.after(ANSWER_TIMEOUT,   #: wait-for-count
                   #+needs-majority self.check_majority)  #: wait-for-count

    #+needs-majority def be_counted(self, sender):    #: def-be-counted
        #+needs-majority leader = self.leader         #: counted-leader
        #+needs-majority if leader is not None and sender < leader:  #: if-keep-leader
            #+needs-majority return  # My leader is higher.  #: keep-leader
        #+needs-majority self.send(sender, "OK")      #: be-counted
        #+needs-majority self.set_leader(None)        #: counted-forgets-leader
        #+needs-majority self.electing = True         #: counted-waits
        #+needs-majority self.after(VICTORY_TIMEOUT, self.no_victory)  #: counted-timeout -wait-forever

    #+needs-majority def count(self, node):           #: def-count
        #+needs-majority self.reached.add(node)       #: count-node

    #+needs-majority def check_majority(self):        #: def-check-majority
        #+needs-majority if self.has_majority():      #: if-majority
            #+needs-majority self.become_leader()     #: majority
        #+needs-majority else:                        #: else-no-majority
            #+needs-majority self.step_back()         #: no-majority

    #+needs-majority def has_majority(self):          #: def-has-majority
        #+needs-majority half = (len(self.peers) + 1) / 2  #: half
        #+needs-majority return len(self.reached) > half  #: more-than-half

    #+needs-majority def step_back(self):             #: def-step-back
        #+needs-majority self.set_leader(None)        #: step-back-leader
        #+needs-majority self.watch_leader()          #: step-back-waits

    # Failure detector                                #: section-detector

    def heartbeat(self):                              #: def-heartbeat
        #+needs-majority if not self.has_majority():  #: if-lost-majority
            #+needs-majority self.step_back()         #: lost-majority
            #+needs-majority return                   #: return-lost-majority
        #+needs-majority self.reached = {self.id}     #: recount
        self.broadcast("HEARTBEAT")                   #: send-heartbeat
        self.schedule_heartbeat()                     #: next-heartbeat

    def schedule_heartbeat(self):                     #: def-schedule-heartbeat
        self.after(HEARTBEAT, self.heartbeat,         #: heartbeat-timer
                   routine=True)                      #: heartbeat-timer

    def on_heartbeat(self, sender):                   #: def-on-heartbeat -needs-majority
    #+needs-majority def on_heartbeat(self, sender, reply=False):  #: def-on-heartbeat-or-reply
        leader = self.leader                          #: known-leader
        #+needs-majority if reply:                    #: if-reply
            #+needs-majority self.count(sender)       #: count-reply
            #+needs-majority return                   #: return-reply
        if self.electing:                             #: if-still-electing
            return  # Only a VICTORY ends it.         #: still-electing
        if sender == leader:                          #: if-my-leader
            self.watch_leader()                       #: hear-leader
            #+needs-majority self.send(sender, "HEARTBEAT",  #: answer-heartbeat
                      #+needs-majority reply=True)    #: answer-heartbeat
        elif leader is not None and sender < leader:  #: if-lower-leader -believes-any-victory
            return  # My leader is higher.            #: lower-leader -believes-any-victory
        else:                                         #: else-heartbeat
            self.on_victory(sender)                   #: heartbeat-as-victory -recovered-does-not-bully
            #+recovered-does-not-bully self.follow(sender)  #: follow-heartbeat

    def watch_leader(self):                           #: def-watch-leader
        self.after(LEADER_TIMEOUT, self.no_leader,    #: leader-timer
                   routine=True)                      #: leader-timer

    def no_leader(self):                              #: def-no-leader
        self.start_election()  # I hear no leader.    #: leader-silent

    # Housekeeping                                    #: section-housekeeping

    def start(self):                                  #: def-start
        if all(p < self.id for p in self.peers):      #: boot-if-highest
            self.become_leader()                      #: boot-announce -needs-majority
            #+needs-majority self.count_nodes()       #: boot-counts
        else:                                         #: boot-else
            self.watch_leader()                       #: boot-wait

    def recover(self):                                #: def-recover
        self.start_election()                         #: recover -recovered-does-not-bully
        #+recovered-does-not-bully self.watch_leader()  #: recover-waits

    def set_leader(self, leader):                     #: def-set-leader
        self.leader = leader                          #: set-leader
        self.electing = self.candidate = False        #: end-election
        self.cancel(self.no_ok)                       #: end-wait-for-ok
        self.cancel(self.no_victory)                  #: end-wait-for-victory -wait-forever
        #+needs-majority self.cancel(self.check_majority)  #: end-count
        self.cancel(self.no_leader)                   #: end-watch
        self.cancel(self.heartbeat)                   #: end-heartbeats

    def settle(self):                                 #: def-settle
        self.settled = True                           #: settle-flag
        self.after(ANSWER_TIMEOUT, self.unsettle)     #: settle-timer

    def unsettle(self):                               #: def-unsettle
        self.settled = False                          #: settled


BASED_ON = "bully"                                    #: based-on
#+restart-while-running BASED_ON += " restart-while-running"  #: based-on-option
#+late-election-restarts BASED_ON += " late-election-restarts"  #: based-on-option
#+wait-forever BASED_ON += " wait-forever"            #: based-on-option
#+no-wait-for-ok BASED_ON += " no-wait-for-ok"        #: based-on-option
#+recovered-does-not-bully BASED_ON += " recovered-does-not-bully"  #: based-on-option
#+believes-any-victory BASED_ON += " believes-any-victory"  #: based-on-option
#+needs-majority BASED_ON += " needs-majority"        #: based-on-option
HEARTBEAT = 0.2  # time between heartbeats            #: heartbeat-interval
LEADER_TIMEOUT = 0.5, 0.7  # wait for a heartbeat     #: leader-timeout
ANSWER_TIMEOUT = 0.15  # wait for an OK               #: answer-timeout
VICTORY_TIMEOUT = 0.4  # wait for a VICTORY           #: victory-timeout
