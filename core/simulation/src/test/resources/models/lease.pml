/*
 * Points 1 to 5 of the argument in docs/internals/ha-leases.md, for three nodes: the holder of a service, the master's node, and a
 * peer. The holder and either of the others are a blocking set, and the two others are a majority.
 *
 * Time passes in ticks, and any number of steps happens between two ticks. No step is ever forced but the watchdog's, so every process
 * can be paused and every message delayed for any time. All timers count down, which keeps the states finite although time never ends.
 * Each BREAK_ switch removes one rule, and must lead to a counterexample.
 */

#define WATCHDOG 1      /* The longest time from a feed to the reset. */
#define SHORT_LEASE 4
#define MAX_LEASE 5
#define MAX_ROUND_TRIP 2 /* The master ignores a later answer. */

#ifdef BREAK_THREE_TIMEOUTS
#define RESET (2 * WATCHDOG)
#else
#define RESET (3 * WATCHDOG)
#endif

/* The holder's clock may miss one tick within each lease. A grant ends one tick after its last moment. */
#ifdef BREAK_DRIFT
#define withDrift(length) ((length) + 1)
#else
#define withDrift(length) ((length) + 2)
#endif

#define MASTER 0
#define PEER 1

#define countDown(timer) timer = (timer > 0 -> timer - 1 : 0)
/* A timer drops to 0 as soon as its value no longer matters, which merges states that behave alike. */
#define countDownTo(timer, least) timer = (timer > least -> timer - 1 : 0)
#define countUp(timer, most) timer = (timer < most -> timer + 1 : most)
#define max(a, b) ((a) > (b) -> (a) : (b))

mtype = { IDLE, RUNNING, CONTAINING, NONE, REQUEST, REPLY, HAS_LEASE, PASSED_BARRIER };

/* The holder. The first three timers run on its own clock. */
byte lease, asked, containBy;
byte untilDrift;
byte watchdog = WATCHDOG;
mtype phase = IDLE;
mtype lrm = NONE;
bool isKilled, isAboutToFeed, isUninterrupted, runsOnHolder;

/* What is left of the lease under which paused services have run. The guard may resume them until it ends. */
byte resumable;

/* The holder's heartbeat to each grantor, and then its reply. A new heartbeat replaces the old one, which is then lost. */
mtype heartbeat[2] = NONE;
byte length[2], until[2];

/* The grantors. */
byte grant[2];
byte expiredFor;

/* The master, with its heartbeat to the peer. */
bool isFenceRequested, isAsking, runsOnMaster;
byte roundTrip;

inline drop(grantor) {
    heartbeat[grantor] = NONE;
    length[grantor] = 0;
    until[grantor] = 0
}

inline tickOfOthers() {
    watchdog--;
    if
    :: grant[PEER] == 0 -> countUp(expiredFor, MAX_ROUND_TRIP)
    :: else
    fi;
    countDown(grant[MASTER]);
    countDown(grant[PEER]);
    if
    :: isAsking -> countUp(roundTrip, MAX_ROUND_TRIP + 1)
    :: else
    fi
}

inline tickOfHolder() {
    countDown(untilDrift);
    countDownTo(lease, RESET + 1);
    countDownTo(asked, SHORT_LEASE + 1);
#ifndef BREAK_RESUMPTION
    countDown(resumable);
#endif
    countDownTo(containBy, RESET);
    countDownTo(until[MASTER], RESET + 1);
    countDownTo(until[PEER], RESET + 1);
    if
    :: lease == 0 ->
        isUninterrupted = false;
        if
        :: phase == RUNNING -> phase = CONTAINING; containBy = RESET; resumable = RESET
        :: else
        fi
    :: else
    fi
}

inline send(grantor, wanted) {
#ifdef BREAK_ASKED_UNTIL
    asked = wanted;
#else
    asked = max(asked, wanted);
#endif
    heartbeat[grantor] = REQUEST;
    length[grantor] = asked;
    until[grantor] = asked
}

/* The holder drops what it gives back before it tells anybody, and takes no reply to an earlier request. */
inline shorten(most) {
    asked = 0;
#ifndef BREAK_DROP_FIRST
    lease = (lease > most -> most : lease);
#endif
#ifndef BREAK_LATE_REPLY
    until[MASTER] = 0;
    until[PEER] = 0;
#endif
    isUninterrupted = isUninterrupted && lease > 0
}

inline accept(grantor) {
    lease = max(lease, until[grantor]);
    resumable = (resumable > 0 -> max(resumable, lease) : 0);
    drop(grantor)
}

/* A request replaces what was granted or assumed before. */
inline grantRequest(grantor) {
    if
    :: grantor == PEER -> expiredFor = 0
    :: else
    fi;
    grant[grantor] = (length[grantor] == 0 -> 0 : withDrift(length[grantor]));
    heartbeat[grantor] = REPLY;
    length[grantor] = 0
}

inline runServices() {
    phase = RUNNING;
    lrm = NONE;
    isUninterrupted = false;
    resumable = 0;
    runsOnHolder = true;
    assert(!runsOnMaster)
}

inline stopServices() {
    runsOnHolder = false;
    phase = IDLE;
    containBy = 0;
    lrm = NONE;
    isUninterrupted = false
}

#define isAwake (!isKilled && !isAboutToFeed)

#ifdef BREAK_GIVE_BACK
#define mayGiveBack (phase == IDLE)
#else
#define mayGiveBack (phase == IDLE && resumable == 0)
#endif

#ifdef BREAK_REQUEST_FIRST
#define mayAsk true
#else
#define mayAsk isFenceRequested
#endif

#ifdef BREAK_ROUND_TRIP
#define coversRoundTrip true
#else
#define coversRoundTrip (expiredFor >= roundTrip)
#endif

active proctype cluster() {
    do
    /* Time. */
    :: d_step { watchdog > 0 -> tickOfOthers(); tickOfHolder() }
    :: d_step { watchdog > 0 && untilDrift == 0 -> tickOfOthers(); untilDrift = MAX_LEASE + 1 }

    /* Point 1: the holder asks, the others grant. */
    :: d_step { isAwake && phase != CONTAINING -> send(MASTER, SHORT_LEASE) }
    :: d_step { isAwake && phase != CONTAINING -> send(MASTER, MAX_LEASE) }
    :: d_step { isAwake && phase != CONTAINING -> send(PEER, SHORT_LEASE) }
    :: d_step { isAwake && phase != CONTAINING -> send(PEER, MAX_LEASE) }
    :: d_step { heartbeat[MASTER] == REQUEST -> grantRequest(MASTER) }
    :: d_step { heartbeat[PEER] == REQUEST -> grantRequest(PEER) }
    :: d_step { isAwake && heartbeat[MASTER] == REPLY -> accept(MASTER) }
    :: d_step { isAwake && heartbeat[PEER] == REPLY -> accept(PEER) }

    /* The holder shortens its lease, or gives it back once it has no services. */
    :: d_step { isAwake && phase == RUNNING && asked > SHORT_LEASE -> shorten(SHORT_LEASE) }
    :: d_step { isAwake && mayGiveBack -> shorten(0); send(MASTER, 0) }
    :: d_step { isAwake && mayGiveBack -> shorten(0); send(PEER, 0) }

    /* Point 2: the guard decides to feed, and feeds. Its containment may never end. Killing it closes the device, which is a feed. */
    :: d_step { phase == IDLE -> watchdog = WATCHDOG }
    :: d_step { isAwake && (phase == RUNNING || containBy >= RESET) -> isAboutToFeed = true }
    :: d_step { isAboutToFeed -> isAboutToFeed = false; watchdog = WATCHDOG }
    :: d_step { phase != IDLE && !isKilled -> isKilled = true; isAboutToFeed = false; watchdog = WATCHDOG }
    :: d_step { isAwake && phase == CONTAINING -> stopServices() }

    /* The guard resumes the services by itself if the lease is renewed before its end. The LRM may stop or discard them. */
    :: d_step { isAwake && phase == IDLE && resumable > 0 && lease > RESET -> runServices() }
    :: d_step { isAwake && phase != CONTAINING -> stopServices(); resumable = 0 }

    /* The holder is reset or loses its power. The new guard ignores the replies to the old one. */
    :: d_step {
        stopServices();
        isKilled = false;
        isAboutToFeed = false;
        watchdog = WATCHDOG;
        lease = 0;
        resumable = 0;
        asked = 0;
        until[MASTER] = 0;
        until[PEER] = 0
    }

    /* Point 3: the LRM sees a lease, passes the barrier, and has the guard run the service. */
    :: d_step { isAwake && phase == IDLE && lease > RESET -> lrm = HAS_LEASE; isUninterrupted = true }
#ifdef BREAK_BARRIER
    :: d_step { lrm == HAS_LEASE && !runsOnMaster -> lrm = PASSED_BARRIER }
#else
    :: d_step { lrm == HAS_LEASE && !isFenceRequested -> lrm = PASSED_BARRIER }
#endif
    :: d_step {
#ifdef BREAK_CONTINUITY
        isAwake && lrm == PASSED_BARRIER && lease > RESET ->
#else
        isAwake && lrm == PASSED_BARRIER && isUninterrupted ->
#endif
        runServices()
    }

    /*
     * Point 4: the master writes its request, finds its own grant expired, and asks the peer. The reply arrives at once, since a delay
     * could only void it or put off the takeover.
     */
    :: isFenceRequested = true
    :: d_step { mayAsk && grant[MASTER] == 0 -> isAsking = true; roundTrip = 0 }
    :: d_step {
        isAsking && isFenceRequested && grant[PEER] == 0 && coversRoundTrip ->
        assert(!runsOnHolder);
#ifdef SHOW_TAKEOVER
        assert(false);
#endif
        runsOnMaster = true
    }

    /* Point 5: the peer restarts. A request that is under way quotes the old process, and is refused. */
    :: d_step {
#ifdef BREAK_ASSUMPTION
        grant[PEER] = 0;
#else
        grant[PEER] = withDrift(MAX_LEASE);
#endif
        expiredFor = 0;
        if
        :: heartbeat[PEER] == REQUEST -> drop(PEER)
        :: else
        fi
    }
    od
}
