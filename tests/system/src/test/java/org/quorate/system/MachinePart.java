package org.quorate.system;

/** Something that runs on a machine and ends with it. */
interface MachinePart {
    /** The machine has booted, or the part is started again after an orderly stop; the parts before it in the list run. */
    void start();

    /** Power off. */
    void kill();

    /** As its service's stop does; the parts behind it in the list are stopped already. */
    void stop();

    /** The machine hangs. */
    void pause();

    void resume();

    /**
     * Whether it works for its users.
     *
     * @param nodes in the ring that it should know of
     */
    boolean works(int nodes);

    /** For the reader of a failed test. */
    String log();
}
