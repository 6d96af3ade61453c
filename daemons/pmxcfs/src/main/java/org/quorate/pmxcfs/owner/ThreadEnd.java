package org.quorate.pmxcfs.owner;

/** The end of a thread that others have to see before they give back what it uses. */
public final class ThreadEnd {
    private ThreadEnd() {}

    /** Waits for it, however often the caller is interrupted; the caller stays interrupted then. */
    public static void await(Thread thread) {
        boolean interrupted = false;
        while (thread.isAlive()) {
            try {
                thread.join();
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
