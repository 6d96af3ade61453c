/*
 * What the guards of three nodes remember. The holder runs the service and has left the ring. The files of the other two have gone back to a
 * status that gives the service to its former owner, and both of them can reboot. At first, only its neighbor knows of the newer status.
 *
 * As in status-version.pml, there is no clock, and each switch must lead to a counterexample.
 */

#define FORMER_OWNER 0
#define NEIGHBOR 1

/* The holder runs the service until its lease is interrupted. A grant is old if its grantor has booted since. */
bool runs = true, isExtended = true, isGranted[2], isGrantOld[2];

/* ManagerWatch. */
bool knowsNewer[2] = { false, true };
bool remembers[2] = true;

/* PartitionAuthority of the former owner, which loses quorum whenever one of the two nodes reboots. */
bool isWaiting = true;

#define hasLease (isExtended || isGranted[0] || isGranted[1])
#define hasOutlastedBoot(n) (!isExtended && !isGrantOld[n])

/* LeaseMode.remembersVersions. */
#if defined(BREAK_MEMORY)
#define isRemembered true
#elif defined(BREAK_BLOCKING_SET)
#define isRemembered (remembers[0] || remembers[1])
#else
#define isRemembered (remembers[0] && remembers[1])
#endif

inline hear(n) {
    knowsNewer[n] = knowsNewer[n] || knowsNewer[1 - n]
}

active [2] proctype guard() {
#define self _pid
    do
    /* The node reboots. */
    :: d_step { knowsNewer[self] = false; remembers[self] = false; isGrantOld[self] = isGranted[self]; isWaiting = true }

    /* The guard hears its neighbor, hears all nodes, or has run for longer than any lease. */
    :: d_step { hear(self) }
    :: d_step { knowsNewer[self] = true; remembers[self] = true }
    :: d_step { hasOutlastedBoot(self) -> remembers[self] = true }

    /* It grants a request of the holder, even if its own requests get no reply. */
    :: d_step {
#ifndef BREAK_MUTUAL_NEWS
        knowsNewer[self] = true;
#endif
        isGranted[self] = true;
        isGrantOld[self] = false
    }
    :: d_step { isGranted[self] = false; isGrantOld[self] = false; runs = runs && hasLease }
    :: d_step { isExtended = false; runs = runs && hasLease }
    od
}

active proctype lrm() {
    do
    :: d_step { isRemembered -> hear(FORMER_OWNER); isWaiting = false }

    /* The wait runs out. The other two could keep a lease alive, so one of them must be heard, by its guard or by its lrm_status. */
    :: d_step {
        hasOutlastedBoot(FORMER_OWNER) && hasOutlastedBoot(NEIGHBOR) ->
#ifndef BREAK_HEARING
        hear(FORMER_OWNER);
#endif
        isWaiting = false
    }

    /* The LRM starts the service by the old status. */
    :: d_step {
        !isWaiting && !knowsNewer[FORMER_OWNER] ->
#ifdef SHOW_START
        assert(false);
#endif
        assert(!runs)
    }
    od
}
