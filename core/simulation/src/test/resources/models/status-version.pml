/*
 * The versions of manager_status, for two nodes with a QDevice and one service. The vote can move to the node with the older files,
 * either node's files can win when the ring forms again, an old status can be copied back, and a node can reboot.
 *
 * There is no clock. Grants and extensions end at any step, a node without either runs nothing (lease.pml), and a wait can end once the
 * leases that it outlasts have ended. Each BREAK_ switch removes one rule, and each SHOW_ switch asks for a state that must be
 * reachable. All of them must lead to a counterexample.
 */

#define WRITES 3 /* In each term. A version is term * WRITES + counter. */

#define BOTH 2
#define NOBODY 2

#define max(a, b) ((a) > (b) -> (a) : (b))
#define peer(n) (1 - (n))
#define isQuorate(n) (ring == BOTH || ring == (n))
#define hasLease(n) (isGranted[n] || isExtended[n])

mtype = { STARTED, MOVING, FENCE, REBUILDING, RUNS_IT, RUNS_NOTHING };

typedef Status {
    byte version;
    mtype state = STARTED;
    bit owner
}

/* The node that has the vote, or BOTH. */
byte ring = BOTH;
Status file[2], backup;

/* The guards. */
byte newest[2];
bool isGranted[2], isExtended[2], runs[2];

/* PartitionAuthority of the node that has the vote. */
bool isWaiting;

/* RejoinGate. It notes a peer in every round, even without a binding status, and awaits that peer's check for strays. */
bool awaitsPeer[2];

/* The master works from memory. What it knows of a node is an answer to its present request, or a proof. */
byte master = NOBODY;
Status memory;
bool hasOwnTerm, hasMissedExtension;
mtype known[2];

inline copy(to, from) {
    to.version = from.version;
    to.state = from.state;
    to.owner = from.owner
}

inline store(status) {
    if
    :: ring == BOTH -> copy(file[0], status); copy(file[1], status)
    :: else -> copy(file[ring], status)
    fi
}

inline forgetAnswers() {
    known[0] = 0;
    known[1] = 0;
    hasMissedExtension = false
}

inline depose(n) {
    if
    :: master == n ->
        master = NOBODY;
        hasOwnTerm = false;
        memory.version = 0;
        memory.state = STARTED;
        memory.owner = 0;
        forgetAnswers()
    :: else
    fi
}

inline write(nextVersion, nextState) {
    memory.version = nextVersion;
    memory.state = nextState;
    store(memory);
    newest[master] = max(newest[master], memory.version);
    forgetAnswers()
}

inline read(n) {
    newest[n] = max(newest[n], file[n].version)
}

inline hear(n) {
    newest[n] = max(newest[n], newest[peer(n)])
}

/* A member is taken over, or is no longer awaited, only if its LRM has been silent. That LRM then awaits its peer again. */
inline noteGap(n) {
    awaitsPeer[n] = awaitsPeer[n] || ring == BOTH
}

inline regainQuorum(n) {
    depose(0);
    depose(1);
    ring = n;
    isWaiting = true;
    awaitsPeer[0] = false;
    awaitsPeer[1] = false
}

/* StatusReader. */
#ifdef BREAK_OUTDATED
#define isOutdated(n) false
#else
#define isOutdated(n) (file[n].version < newest[n])
#endif
#define isBinding(n) (!isOutdated(n) && file[n].state != REBUILDING)
#define isTold(n, order) (isBinding(n) && file[n].state == order && file[n].owner == n)

/* PartitionAuthority.isUpToDate. The version that a holder tells is not enough, because its clock may have chosen a lower term. */
#if defined(BREAK_WAIT)
#define hasOutlasted(n) (!isGranted[n])
#elif defined(BREAK_HOLDER)
#define hasOutlasted(n) (!isExtended[n] && (!isGranted[n] || newest[n] <= newest[peer(n)]))
#else
#define hasOutlasted(n) (!hasLease(n))
#endif

#ifdef BREAK_GATE
#define mayStart(n) (!isWaiting)
#else
#define mayStart(n) (!isWaiting && !awaitsPeer[n])
#endif

/* Master.advanceVersion. */
#ifdef BREAK_REBUILD
#define needsRebuild false
#else
#define needsRebuild (memory.version < newest[master])
#endif

#define mayWrite (hasOwnTerm && !needsRebuild && !isWaiting && memory.version % WRITES < WRITES - 1)

/* A master begins a term without having heard its peer, because it waits for that only for a short time. */
#define mayBegin(term) (master != NOBODY && (!hasOwnTerm || needsRebuild) && !isWaiting && term * WRITES > newest[master])

inline begin(term) {
    hasOwnTerm = true;
    memory.state = (needsRebuild -> REBUILDING : memory.state);
    write(term * WRITES, memory.state)
}

/* LeaseMode.hasExpired. The master reads the extensions again once its guard has proved the expiry. */
#if defined(BREAK_EXTENSION)
#define hasExpired(n) (!isGranted[n])
#elif defined(BREAK_FRESH_REPORTS)
#define hasExpired(n) (!isGranted[n] && (!isExtended[n] || hasMissedExtension))
#else
#define hasExpired(n) (!hasLease(n))
#endif

#define isAsked(n) (hasOwnTerm && !known[n] && (memory.state == REBUILDING || (memory.state != STARTED && memory.owner == n)))

#ifdef BREAK_ALL_ANSWERS
#define hasAnswers known[master]
#else
#define hasAnswers (known[0] && known[1])
#endif

/* A master that has not written for as long as a gate waits for a silent node has been replaced. */
#define isStored (master == NOBODY || (memory.version == file[master].version && memory.owner == file[master].owner))

active [2] proctype node() {
#define self _pid
#define other peer(_pid)
    do
    /* The ring splits, the vote moves here, or the ring forms again and this node's files win. */
    :: d_step {
        ring == BOTH ->
        ring = self;
        depose(other);
        awaitsPeer[other] = false;
#ifdef BREAK_EVERY_ROUND
        if
        :: awaitsPeer[self] && !isBinding(self) -> read(self); awaitsPeer[self] = false
        :: else
        fi
#endif
    }
    :: d_step { ring == other -> regainQuorum(self) }
    :: d_step {
        ring != BOTH ->
#ifdef BREAK_GAP
        /* Only an LRM that has just started awaits its peer. */
        awaitsPeer[peer(ring)] = newest[peer(ring)] == 0;
#else
        awaitsPeer[peer(ring)] = true;
#endif
        awaitsPeer[ring] = awaitsPeer[ring] || isWaiting;
        ring = BOTH;
        copy(file[other], file[self]);
        depose(other);
        isWaiting = false
    }
    :: d_step { ring == self && isWaiting && hasOutlasted(other) -> isWaiting = false }

    /* The node reboots, and its guard forgets the version. */
    :: d_step {
        ring != BOTH ->
        newest[self] = 0;
        runs[self] = false;
        isGranted[self] = false;
        isExtended[self] = false;
        if
        :: ring == self -> regainQuorum(self)
        :: else
        fi
    }

    /* Heartbeats get through or not, whatever the ring does. Both a request and its reply carry a version. */
    :: d_step { newest[self] < newest[other] -> hear(self) }
    :: d_step { hear(other); hear(self); isGranted[self] = true }
    :: d_step { isGranted[self] -> isGranted[self] = false; runs[self] = runs[self] && hasLease(self) }
    :: d_step { isExtended[self] -> isExtended[self] = false; runs[self] = runs[self] && hasLease(self) }

    /* LeaseProtection.extend. A status that is not binding can hide a fence request, and keeps only a running lease alive. */
    :: d_step {
        isQuorate(self) && (isBinding(self) -> !isTold(self, FENCE) : runs[self]) ->
        read(self);
#ifdef BREAK_FRESH_REPORTS
        hasMissedExtension = hasMissedExtension || (isAsked(self) && memory.state == FENCE);
#endif
        isExtended[self] = true
    }

    /* The LRM starts the service, stops it for a move, or answers a rebuild. */
    :: d_step { isQuorate(self) && newest[self] < file[self].version -> read(self) }
    :: d_step {
        isQuorate(self) && isTold(self, STARTED) && mayStart(self) && hasLease(self) ->
        read(self);
        runs[self] = true;
        assert(!runs[other])
    }
    :: d_step {
        isQuorate(self) && isAsked(self) && file[self].version == memory.version && !isOutdated(self) && memory.state != FENCE ->
        read(self);
        runs[self] = runs[self] && memory.state == REBUILDING;
        known[self] = (runs[self] -> RUNS_IT : RUNS_NOTHING)
    }

    /* The LRM checks for strays and stops them. The peer's gate opens for that, or for the end of this node's lease. */
    :: d_step {
        ring == BOTH && awaitsPeer[other] && isBinding(self) && isBinding(other) ->
        read(self);
        read(other);
        runs[self] = runs[self] && file[self].owner == self;
        awaitsPeer[other] = false
    }
    :: d_step {
        awaitsPeer[other] && isBinding(other) && !hasLease(self) && isStored ->
        read(other);
        awaitsPeer[other] = false;
        if
        :: isBinding(self) -> noteGap(self)
        :: else
        fi
    }

    /* The CRM becomes the master. A master proves that this node has been without a lease since its request. */
    :: d_step { isQuorate(self) -> depose(0); depose(1); master = self; read(self); copy(memory, file[self]) }
    :: d_step { isAsked(self) && memory.state != MOVING && hasExpired(self) -> noteGap(self); known[self] = RUNS_NOTHING }
    od
}

active proctype cluster() {
    do
    /* The first status comes back. */
    :: d_step { store(backup) }

    /* A new master begins a term, and so does a rebuild. Its clock may choose any term above those that it has heard of. */
    :: d_step { mayBegin(1) -> begin(1) }
    :: d_step { mayBegin(2) -> begin(2) }
    :: d_step { mayWrite && memory.state == STARTED -> write(memory.version + 1, MOVING) }
    :: d_step { mayWrite && memory.state != REBUILDING -> write(memory.version + 1, FENCE) }

    /* The master withdraws its fence request, or gives the service to the other node. */
    :: d_step { mayWrite && memory.state == FENCE -> write(memory.version + 1, STARTED) }
    :: d_step {
        mayWrite && memory.state != REBUILDING && known[memory.owner] ->
        memory.owner = peer(memory.owner);
        write(memory.version + 1, STARTED)
    }

    /* StatusRebuild. */
    :: d_step {
        mayWrite && memory.state == REBUILDING && hasAnswers ->
#ifdef SHOW_REBUILD
        assert(known[peer(memory.owner)] != RUNS_IT);
#endif
#ifndef BREAK_INVENTORY
        memory.owner = (known[peer(memory.owner)] == RUNS_IT -> peer(memory.owner) : memory.owner);
#endif
        write(memory.version + 1, STARTED)
    }
    od
}
