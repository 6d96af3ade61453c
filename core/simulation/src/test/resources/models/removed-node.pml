/*
 * The proof of an expiry for a node that was removed from a cluster of four while it ran a service, as "A removed node" in
 * docs/internals/ha-leases.md describes it. The holder never learns the new votes, so one other guard is enough for its lease.
 *
 * A grant and the answers to the master's heartbeat each take one step here, and the holder runs nothing once its lease has ended.
 * lease.pml has the delays, the clocks and the watchdog that justify this. Each BREAK_ switch must lead to a counterexample.
 */

#define LEASE 2

#define countDown(timer) timer = (timer > 0 -> timer - 1 : 0)

byte lease = LEASE;
bool runsOnHolder = true;

byte grant[3] = LEASE;

/* Whether each guard still counts the holder as a member, and whether it has a record of the holder's grant. */
bool isMember[3] = true;
bool hasRecord[3] = true;

/* For how long the master has known that guard 2 has taken the new votes. */
bool hasSeenNewVotes;
byte sinceNewVotes;

#define reportsExpiry(guard) (hasRecord[guard] && grant[guard] == 0)

inline renew(guard) {
    grant[guard] = LEASE;
    lease = LEASE
}

inline takeNewVotes(guard) {
#ifdef BREAK_RECORD
    grant[guard] = 0;
#endif
    isMember[guard] = false
}

/* A guard that starts assumes the longest grant for each member. After a power loss, its node's files may list the holder again. */
inline restart(guard, listsHolder) {
    isMember[guard] = listsHolder;
    hasRecord[guard] = listsHolder;
    grant[guard] = LEASE
}

inline takeOver() {
    assert(!runsOnHolder);
#ifdef SHOW_TAKEOVER
    assert(isMember[0] || isMember[1] || isMember[2])
#endif
}

inline stepOf(guard) {
    if
    :: d_step { isMember[guard] -> renew(guard) }
    :: d_step { isMember[guard] -> takeNewVotes(guard) }
    :: d_step { restart(guard, true) }
    :: d_step { restart(guard, false) }
    fi
}

active proctype cluster() {
    do
    :: d_step {
        countDown(lease);
        countDown(grant[0]);
        countDown(grant[1]);
        countDown(grant[2]);
        runsOnHolder = runsOnHolder && lease > 0;
        sinceNewVotes = (hasSeenNewVotes && sinceNewVotes < LEASE -> sinceNewVotes + 1 : sinceNewVotes)
    }
    :: stepOf(0)
    :: stepOf(1)
    :: stepOf(2)
    :: d_step { !isMember[2] -> hasSeenNewVotes = true }
    :: d_step { reportsExpiry(0) && reportsExpiry(1) && reportsExpiry(2) -> takeOver() }

    /* Guards 0 and 1 are a majority of the new votes. */
#ifdef BREAK_OLD_VOTES
    :: d_step { reportsExpiry(0) && reportsExpiry(1) -> takeOver() }
#endif

    /* Guard 2 is silent, but it had taken the new votes a whole lease ago. */
#ifdef BREAK_SILENT_GUARD
    :: d_step { reportsExpiry(0) && reportsExpiry(1) && sinceNewVotes == LEASE -> takeOver() }
#endif
    od
}
