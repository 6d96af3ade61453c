package org.quorate.pmxcfs.owner;

/** Waits for a thread to end, so that the caller can then release the resources that it used. */
public final class UninterruptibleJoin {
    private UninterruptibleJoin() {}

    /** Joins the thread even if the caller is interrupted. The caller's interrupt status is preserved. */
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
