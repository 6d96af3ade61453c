package org.quorate.ha;

/** Decides what counts as proof that a lost node no longer runs its services. */
public enum HaPolicy {
    /** A free agent lock is the proof, which can run a service twice (spec 75 §16). Only replays and simulations use this. */
    PROXMOX,
    /** The node was guarded by a watchdog, or reported that nothing runs, or was confirmed to be off. Real nodes use this. */
    SAFE
}
