package org.quorate.cli.simulate;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.quorate.simulation.ha.CoroutineThreads;

/** Runs the daemons of a simulated HA stack on virtual threads. */
final class VirtualCoroutineThreads implements CoroutineThreads {
    /**
     * Runs a simulation on a virtual thread too, from which control passes to a daemon without the kernel's scheduler. What the
     * simulation throws is thrown here.
     */
    static <T> T drive(Supplier<T> simulation) {
        try {
            return CompletableFuture.supplyAsync(simulation, Thread::startVirtualThread)
                    .join();
        } catch (CompletionException failed) {
            if (failed.getCause() instanceof Error error) {
                throw error;
            }
            throw failed.getCause() instanceof RuntimeException cause ? cause : failed;
        }
    }

    @Override
    public void start(Runnable body) {
        Thread.startVirtualThread(body);
    }

    @Override
    public Turn newTurn() {
        Semaphore permits = new Semaphore(0);
        return new Turn(permits::release, permits::acquireUninterruptibly);
    }
}
