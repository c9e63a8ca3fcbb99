class Node:  # competes for the lease                                           #: class
    def __init__(self, node_id, server_id, network):                            #: init
        self.id = node_id                                                       #: own-id
        self.server_id = server_id                                              #: server-id
        self.network = network                                                  #: network
        self.forget()                                                           #: init-forgets

    def forget(self):  # it starts anew, under another name                     #: forget
        self.state = 'FOLLOWER'                                                 #: first-state
        self.current_leader = None                                              #: first-leader
        self.version = 0  # of the lease, as last seen                          #: first-version
        self.holder = None                                                      #: first-holder
        self.expired = False  # it has not changed for too long                 #: first-expired
        self.asked = False  # for the lease, under this name                    #: first-asked
        self.renewing = False                                                   #: first-renewing

    def boot(self):                                                             #: boot-def
        self.look()                                                             #: boot

    def recover(self):                                                          #: recover-def
        self.forget()                                                           #: recover-forgets
        self.look()                                                             #: recover

    def look(self):  # again and again                                          #: look-def
        if self.is_holder():                                                    #: if-leader
            self.renew(self.version)                                            #: call-renew
        else:                                                                   #: else-look
            self.ask("GET")                                                     #: look
        if self.state == 'LEADER' and not self.renewing:                        #: if-first-try
            self.renewing = True                                                #: set-renewing
            self.start_timer('renewal')                                         #: start-renewal-timer
        self.start_timer('retry')                                               #: next-look

    def is_holder(self):                                                        #: is-holder
        return self.state == 'LEADER' and self.holder == self.id                #: leads-and-holds

    def renew(self, version):                                                   #: renew-def
        self.ask("RENEW", version)                                              #: renew

    def receive_message(self, type, sender_id, version, holder, granted):       #: receive-message
        is_mine = self.asked and holder == self.id                              #: is-mine
        if version > self.version and is_mine and not granted:                  #: if-answer-lost
            self.renew(version)                                                 #: answer-lost
        elif version >= self.version and holder is None:                        #: if-free
            self.version, self.holder = version, None                           #: see-free
            if self.state != 'LEADER':                                          #: if-stands-by
                self.current_leader = None                                      #: free-leader
            self.acquire()  # nobody holds it                                   #: acquire
        elif version > self.version:                                            #: if-changed
            self.version, self.holder = version, holder                         #: see-lease
            if is_mine:                                                         #: if-mine
                self.hold()                                                     #: call-hold
            elif self.state == 'LEADER':                                        #: if-lost
                pass  # it leads until its renew deadline                       #: lost
            else:                                                               #: else-follow
                self.follow()                                                   #: call-follow
        elif version == self.version and self.expired:                          #: if-expired
            self.acquire()  # nobody has renewed it                             #: take-over

    def acquire(self):                                                          #: acquire-def
        self.asked = True                                                       #: set-asked
        self.ask("ACQUIRE", self.version)                                       #: send-acquire

    def hold(self):  # the server has written down my name                      #: hold
        self.renewing = False                                                   #: not-renewing
        self.stop_timer('renewal')                                              #: stop-renewal-timer
        if self.state == 'LEADER':                                              #: if-leads-already
            return                                                              #: renewed
        self.state = 'LEADER'                                                   #: lead
        self.current_leader = self.id                                           #: own-leader
        self.expired = False                                                    #: lead-not-expired
        self.stop_timer('lease')                                                #: lead-stops-lease-timer
        self.start_timer('retry')                                               #: first-renewal

    def follow(self):  # another node has changed the lease                     #: follow-def
        leader = self.holder                                                    #: new-leader
        if self.holder == self.id:                                              #: if-old-name
            leader = None  # not me: I had another name                         #: old-name
        elif self.holder != self.current_leader:                                #: if-new-leader
            pass  # a new leader                                                #: follow
        else:                                                                   #: else-same-leader
            pass  # still the same                                              #: see-renewal
        self.current_leader = leader                                            #: follow-leader
        self.expired = False                                                    #: follow-not-expired
        self.start_timer('lease')  # by my own clock                            #: start-lease-timer

    def check_lease(self):  # nobody has renewed it                             #: check-lease
        self.expired = True                                                     #: expire
        self.current_leader = None                                              #: expire-leader

    def check_renewal(self):  # no renewal has succeeded                        #: check-renewal
        self.forget()  # it stops leading                                       #: give-up

    def shutdown(self):  # SIGTERM                                              #: shutdown-def
        if self.is_holder():                                                    #: if-holder
            self.ask("RELEASE", self.version)                                   #: release

    def ask(self, type, version=0):                                             #: ask
        self.network.send(self.id, self.server_id, type, version)               #: network-send

    def start_timer(self, name):                                                #: start-timer
        self.network.start_timer(self.id, name)                                 #: network-start-timer

    def stop_timer(self, name):                                                 #: stop-timer
        self.network.stop_timer(self.id, name)                                  #: network-stop-timer

class Server:  # keeps the lease, and never leads                               #: server-class
    def __init__(self, node_id, network):                                       #: server-init
        self.id = node_id                                                       #: server-own-id
        self.network = network                                                  #: server-network
        self.version = 0  # these two survive a crash                           #: server-version
        self.holder = None                                                      #: server-holder

    def receive_message(self, type, sender_id, version):                        #: server-receives
        granted = False                                                         #: not-granted
        if type == "GET":                                                       #: if-get
            pass  # it only looks                                               #: show
        elif version != self.version and self.holder not in (None, sender_id):  #: if-conflict
            pass  # another node holds it                                       #: conflict
        elif version != self.version:                                           #: if-outdated
            pass  # the lease has changed since                                 #: outdated
        elif type == "RELEASE":                                                 #: if-release
            granted = True                                                      #: clear
            self.version, self.holder = self.version + 1, None                  #: clear-holder
        else:                                                                   #: else-grant
            granted = True                                                      #: grant
            self.version += 1                                                   #: next-version
            self.holder = sender_id                                             #: write-holder
        answer = {'holder': self.holder, 'granted': granted}                    #: answer-content
        self.network.send(self.id, sender_id, "LEASE", self.version, **answer)  #: answer
