class Node:                                           #: class
    version, holder = 0, None  # as last seen         #: first-lease
    asked = expired = renewing = False                #: flags
    #+release-on-cancel releasing = False  #: first-releasing

    def poll(self):                                   #: def-poll
        #+release-on-cancel if self.releasing:  #: if-awaits-release
            #+release-on-cancel self.schedule_poll()  #: await-release
            #+release-on-cancel return  #: no-poll
        if self.holds_lease():                        #: if-holder
            self.renew(self.version)                  #: call-renew
        else:                                         #: else-look
            self.send(self.server(), "GET")           #: look
        if self.leads() and not self.renewing:        #: if-first-try
            self.renewing = True                      #: set-renewing
            self.after(RENEW_DEADLINE, self.give_up)  #: renewal-timer
        self.schedule_poll()                          #: next-poll

    def on_lease(self, sender, version, holder,       #: def-on-lease
                 granted):                            #: def-on-lease
        changed = version > self.version              #: changed
        current = version >= self.version             #: current
        mine = self.asked and holder == self.id       #: mine
        if changed and mine and not granted:          #: if-reply-lost -release-on-cancel
        #+release-on-cancel if self.releasing and current and mine:  #: if-still-mine
            #+release-on-cancel self.request("RELEASE", version)  #: release-late
        #+release-on-cancel elif self.releasing and current:  #: if-not-mine
            #+release-on-cancel self.cancel(self.give_up)  #: end-release
            #+release-on-cancel self.give_up()  #: call-give-up
        #+release-on-cancel elif changed and mine and not granted:  #: if-reply-lost
            self.renew(version)  # I missed a reply.  #: reply-lost
        elif current and holder is None:              #: if-free
            self.version = version                    #: see-free
            self.holder = None                        #: no-holder
            if not self.leads():                      #: if-stands-by
                self.leader = None                    #: free-leader
            self.acquire()  # The lease is free.      #: acquire
        elif changed:                                 #: if-changed
            self.version = version                    #: see-version
            self.holder = holder                      #: see-holder
            if mine:                                  #: if-mine
                self.lead()                           #: call-lead
            elif self.leads():                        #: if-lost
                pass  # I lead until my deadline.     #: lost
            else:                                     #: else-follow
                self.follow(holder)                   #: call-follow
        elif current and self.expired:                #: if-expired
            self.acquire()  # The lease has run out.  #: take-over

    def acquire(self):                                #: def-acquire
        self.asked = True                             #: set-asked
        self.request("ACQUIRE", self.version)         #: send-acquire

    def renew(self, version):                         #: def-renew
        self.request("RENEW", version)                #: renew

    def lead(self):                                   #: def-lead
        self.renewing = False                         #: not-renewing
        self.cancel(self.give_up)                     #: stop-renewal-timer
        if self.leads():                              #: if-leads-already
            return  # I have renewed the lease.       #: renewed
        self.leader, self.expired = self.id, False    #: lead
        self.cancel(self.expire)                      #: lead-stops-lease-timer
        self.schedule_poll()                          #: first-renewal

    def follow(self, holder):                         #: def-follow
        if holder == self.id:                         #: if-old-name
            self.leader = None  # I have restarted.   #: old-name
        elif holder != self.leader:                   #: if-new-leader
            self.leader = holder                      #: follow
        else:                                         #: else-same-leader
            pass  # The leader has renewed it.        #: see-renewal
        self.expired = False                          #: follow-not-expired
        self.after(LEASE_DURATION, self.expire)       #: lease-timer

    def expire(self):                                 #: def-expire
        self.leader, self.expired = None, True        #: expire

    def give_up(self):                                #: def-give-up
        #+release-on-cancel if not self.releasing:  #: if-first-deadline
            #+release-on-cancel self.releasing = True  #: begin-release
            #+release-on-cancel self.send(self.server(), "GET")  #: read-to-release
            #+release-on-cancel self.after(RENEW_DEADLINE, self.give_up)  #: release-timer
            #+release-on-cancel return  # I still lead.  #: still-leads
        #+release-on-cancel self.releasing = False  #: not-releasing
        self.leader = None  # I must stop leading.    #: give-up
        self.version, self.holder = 0, None           #: forget-lease
        self.asked = self.renewing = False            #: forget-identity

    def shutdown(self):                               #: def-shutdown
        if self.holds_lease():                        #: if-can-release
            self.request("RELEASE", self.version)     #: release -keeps-lease
            #+keeps-lease pass  # The lease has to expire.  #: keep-lease -release-on-cancel
            #+keeps-lease&release-on-cancel self.request("RELEASE", self.version)  #: release

    # The API server                                  #: section-server

    def on_get(self, sender):                         #: def-on-get
        self.reply(sender, granted=None)              #: show

    def on_acquire(self, sender, version):            #: def-on-acquire
        self.update(sender, version, sender)          #: update-acquire

    def on_renew(self, sender, version):              #: def-on-renew
        self.update(sender, version, sender)          #: update-renew

    def on_release(self, sender, version):            #: def-on-release
        self.update(sender, version, None)            #: update-release

    def update(self, sender, version, holder):        #: def-update
        disk = self.disk                              #: server-disk
        stale = version != disk.version               #: stale
        taken = disk.holder not in (None, sender)     #: taken
        if stale and taken:                           #: if-conflict
            pass  # Another node was faster.          #: conflict
        elif stale:                                   #: if-outdated
            pass  # The request is out of date.       #: outdated
        elif holder is None:                          #: if-release
            self.store(None)                          #: clear
        else:                                         #: else-grant
            self.store(holder)                        #: grant
        self.reply(sender, granted=not stale)         #: reply-update

    def store(self, holder):                          #: def-store
        self.disk.version += 1                        #: next-version
        self.disk.holder = self.leader = holder       #: write-holder

    def reply(self, to, granted):                     #: def-reply
        self.send(to, "LEASE", granted=granted,       #: answer
                  version=self.disk.version,          #: answer
                  holder=self.disk.holder)            #: answer

    # Housekeeping                                    #: section-housekeeping

    def start(self):                                  #: def-start
        if self.id == self.server():                  #: if-server
            disk = self.disk                          #: start-disk
            disk.version = disk.version or 0          #: first-version
            self.leader = disk.holder                 #: stored-holder
        self.start_election()                         #: boot

    def start_election(self):                         #: def-start-election
        if self.id != self.server():                  #: if-controller
            self.poll()                               #: call-poll

    def schedule_poll(self):                          #: def-schedule-poll
        if self.leads():                              #: if-polls-as-leader
            self.after(min(RETRY_PERIOD), self.poll)  #: leader-period
        else:                                         #: else-standby-period
            self.after(RETRY_PERIOD, self.poll)       #: standby-period

    def request(self, name, version):                 #: def-request
        self.send(self.server(), name,                #: send-request
                  version=version)                    #: send-request

    def holds_lease(self):                            #: def-holds-lease
        holds = self.holder == self.id                #: holds
        return holds and self.leads()                 #: leads-and-holds

    def leads(self):                                  #: def-leads
        return self.leader == self.id                 #: return-leads

    def server(self):                                 #: def-server
        return min(self.ring)                         #: return-server


BASED_ON = "lease"                                    #: based-on
#+release-on-cancel BASED_ON += " release-on-cancel"  #: based-on-option
#+keeps-lease BASED_ON += " keeps-lease"              #: based-on-option
NEEDS_TIMELY_ANSWERS = True                           #: timely-answers
STORES = 1  # the lowest id                           #: stores
RETRY_PERIOD = 2, 4.4  # time between polls           #: retry-period
LEASE_DURATION = 15  # wait for a renewal             #: lease-duration
RENEW_DEADLINE = 10  # time to renew the lease        #: renew-deadline
