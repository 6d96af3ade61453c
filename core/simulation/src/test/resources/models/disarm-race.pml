/*
 * Shows that no design can do as well as Proxmox's policy in both outcomes of its election, if a node dies, the operator disarms HA,
 * and the node returns. That justifies the exception in NoMoreHarmThanProxmox. DifferentialTest has both outcomes as scripts.
 *
 * If the dead node was Proxmox's master, the command waits for the manager lock, and the node's LRM can start the guest first. If it was
 * not, the command is obeyed at once: the node opens no watchdog, and the guest stays down. Quorate's run is the same in both cases, so
 * one design must meet both.
 *
 * The design is free here. It may protect the node, release it and start the guest at any step. A counterexample is a design that
 * succeeds. Each switch drops one demand, and must give one.
 */

#define DISARMED 1       /* Proxmox's policy has released all watchdogs, if its master has survived. */
#define LOCK_LIFETIME 12 /* Otherwise its successor takes the command now, just after the guest has started. */

byte now;
bool isBack, isProtected, isRunning;

/* Whether a stalled guard, at some moment, would have reset a node that Proxmox's policy leaves alone. */
bool isExposed;

#ifdef BREAK_PROTECT_FIRST
#define mayStart isBack
#else
#define mayStart isProtected
#endif

#ifdef SHOW_DEAD_MASTER
#define matchesSurvivingMaster true
#else
#define matchesSurvivingMaster (!isExposed)
#endif

#ifdef SHOW_SURVIVING_MASTER
#define matchesDeadMaster true
#else
#define matchesDeadMaster isRunning
#endif

active proctype cluster() {
    do
    :: now <= LOCK_LIFETIME -> now++
    :: now >= DISARMED && now < LOCK_LIFETIME -> isBack = true
    :: d_step { isBack -> isProtected = true; isExposed = true }
    :: isProtected = false
    :: mayStart -> isRunning = true
    :: isBack && now > LOCK_LIFETIME -> assert(!(matchesDeadMaster && matchesSurvivingMaster))
    od
}
