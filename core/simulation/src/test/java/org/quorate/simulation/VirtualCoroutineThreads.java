package org.quorate.simulation;

import java.util.concurrent.Semaphore;
import org.quorate.simulation.ha.CoroutineThreads;

/** Runs the daemons of a simulated HA stack on virtual threads. */
public final class VirtualCoroutineThreads implements CoroutineThreads {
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
