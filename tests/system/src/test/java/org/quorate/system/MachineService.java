package org.quorate.system;

/** A service that runs on a test machine, and stops or fails together with it. */
interface MachineService {
    /** Starts the service after a boot or a clean stop. The services before it in the list are already running. */
    void start();

    /** Kills the service. The kernel still closes its connections. */
    void kill();

    /** Stops the service cleanly. The services after it in the list have already been stopped. */
    void stop();

    /** Suspends the service, as if the machine hung. */
    void pause();

    void resume();

    /**
     * Returns whether the service works for its users.
     *
     * @param nodes the number of nodes that it should see in the ring
     */
    boolean works(int nodes);

    /** Returns the log, for the message of a failed test. */
    String log();
}
