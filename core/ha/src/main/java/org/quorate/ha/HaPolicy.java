package org.quorate.ha;

/** Chooses between Quorate's behavior and Proxmox's. Each method names one difference in the code that both share (spec 75 §16). */
public enum HaPolicy {
    /** A free agent lock is the proof, which can run a service twice (spec 75 §16). Only replays and simulations use this. */
    PROXMOX,
    /** The node was guarded by a watchdog, or reported that nothing runs, or was confirmed to be off. Real nodes use this. */
    SAFE;

    /** Returns whether a free lock shows that its former holder has stopped, however the lock became free. */
    public boolean trustsLocks() {
        return this == PROXMOX;
    }

    /** Returns whether a service moves only in the partition with authority, and on a proof that it no longer runs. */
    public boolean demandsProof() {
        return this == SAFE;
    }

    /** Returns whether a master claims a term and numbers its statuses, so that nobody obeys a former master or an old status. */
    public boolean hasTerms() {
        return this == SAFE;
    }

    /** Returns whether a master without leases has its watchdog open in each round that can assign a service. */
    public boolean guardsEveryRound() {
        return this == SAFE;
    }

    /** Returns whether the master records who may have started each service. */
    public boolean tracksRunState() {
        return this == SAFE;
    }

    /** Returns whether a guest whose file has moved without a report is taken to be on the file's node. */
    public boolean followsGuestFile() {
        return this == SAFE;
    }

    /** Returns whether services are placed only on nodes whose LRM would start them. */
    public boolean checksHostFitness() {
        return this == SAFE;
    }

    /** Returns whether a failed read or query is logged and repeated, instead of failing the round or the service. */
    public boolean retriesFailedReads() {
        return this == SAFE;
    }

    /** Returns whether a shutdown, a disarming or a maintenance also ends if it meets a move, a reboot or a lost node. */
    public boolean completesTransitions() {
        return this == SAFE;
    }

    /** Returns whether a service whose move has failed runs again before the next attempt, and whether those attempts back off. */
    public boolean backsOffFailedMoves() {
        return this == SAFE;
    }

    /** Returns whether a master goes on with all else if it meets a state or a mode that it does not know. */
    public boolean toleratesUnknownStates() {
        return this == SAFE;
    }

    /** Returns whether a queued job is dropped as soon as its service is ignored or removed. */
    public boolean skipsRemovedServices() {
        return this == SAFE;
    }
}
