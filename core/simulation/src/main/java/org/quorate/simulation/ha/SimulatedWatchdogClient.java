package org.quorate.simulation.ha;

import org.jspecify.annotations.Nullable;
import org.quorate.ha.HaException;
import org.quorate.ha.spi.Watchdog;
import org.quorate.ha.watchdog.WatchdogProtocol;

/** One daemon's socket to the watchdog-mux of its machine. */
final class SimulatedWatchdogClient implements Watchdog {
    /** Is told when the daemon opens its watchdog, or closes it cleanly. */
    @FunctionalInterface
    interface Listener {
        void onChange(boolean isOpen);
    }

    private final HaMachine machine;
    private final SimulatedThreads threads;
    private final int pid;
    private final Listener listener;
    private @Nullable SimulatedGuardProcess peer;
    private int connection;

    SimulatedWatchdogClient(HaMachine machine, SimulatedThreads threads, int pid, Listener listener) {
        this.machine = machine;
        this.threads = threads;
        this.pid = pid;
        this.listener = listener;
    }

    @Override
    public boolean isAvailable() {
        threads.current().enter(CallKind.CALL);
        SimulatedGuardProcess guardProcess = machine.guardProcess();
        return guardProcess != null;
    }

    @Override
    public void open() {
        threads.current().enter(CallKind.WATCHDOG);
        if (peer != null) {
            throw new IllegalStateException("node " + machine.nodeId() + " opens a watchdog that is open");
        }
        SimulatedGuardProcess guardProcess = machine.guardProcess();
        if (guardProcess == null) {
            throw new HaException("unable to open watchdog socket - Connection refused");
        }
        connection = guardProcess.connect(pid);
        peer = guardProcess;
        listener.onChange(true);
    }

    @Override
    public void update(long sinceMillis) {
        send(WatchdogProtocol.update(sinceMillis));
    }

    @Override
    public void close() {
        try {
            send(WatchdogProtocol.close());
            listener.onChange(false);
        } finally {
            drop();
        }
    }

    private void send(byte[] bytes) {
        threads.current().enter(CallKind.WATCHDOG);
        if (peer == null || peer.isOver()) {
            throw new HaException("Broken pipe");
        }
        peer.send(connection, bytes);
    }

    /** Closes the socket, as the end of the process does. */
    void drop() {
        if (peer != null) {
            peer.disconnect(connection);
            peer = null;
        }
    }
}
