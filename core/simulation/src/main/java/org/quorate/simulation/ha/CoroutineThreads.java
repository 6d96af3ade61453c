package org.quorate.simulation.ha;

/**
 * Supplies the threads on which simulated daemons block. The simulation lets exactly one of them run at a time, so a
 * run does not depend on how they are scheduled. Virtual threads are fastest, if the caller of the run is one too.
 */
public interface CoroutineThreads {
    /** For runs without HA, which need no threads. */
    CoroutineThreads NONE = new CoroutineThreads() {
        @Override
        public void start(Runnable body) {
            throw missing();
        }

        @Override
        public Turn newTurn() {
            throw missing();
        }

        private IllegalStateException missing() {
            return new IllegalStateException("a scenario with 'ha' needs a run that was given CoroutineThreads");
        }
    };

    /** Runs the body on a new thread. */
    void start(Runnable body);

    /** Returns a turn that has not been given yet. */
    Turn newTurn();

    /**
     * A semaphore.
     *
     * @param give releases one permit; what the caller did before is visible to the thread that takes it
     * @param take waits for a permit, without reacting to interrupts
     */
    record Turn(Runnable give, Runnable take) {}
}
