package org.quorate.simulation.ha;

import java.util.ArrayList;
import java.util.List;
import org.quorate.base.log.Level;
import org.quorate.ha.watchdog.WatchdogMultiplexer;

/** One process of the real watchdog multiplexer, from opening the device until it is killed. */
final class SimulatedMultiplexer {
    private final HaSimulation all;
    private final HaMachine machine;
    private final SimulatedWatchdogDevice device;
    private final WatchdogMultiplexer logic;

    /** What is waiting in the sockets while the process is paused. */
    private final List<Runnable> unread = new ArrayList<>();

    private boolean isPaused;
    private boolean wasAboutToFeed;
    private boolean isOver;
    private int clients;

    SimulatedMultiplexer(HaSimulation all, HaMachine machine, SimulatedWatchdogDevice device) {
        this.all = all;
        this.machine = machine;
        this.device = device;
        logic = new WatchdogMultiplexer((level, message) -> {
            if (level == Level.ERROR) {
                all.note(machine.nodeId(), "watchdog-mux: " + message);
            }
        });
        tick();
    }

    private void tick() {
        if (isOver) {
            return;
        }
        if (!isPaused && logic.mayFeed(machine.monotonicMillis())) {
            device.feed();
        }
        all.schedule(HaSimulation.SECOND, this::tick);
    }

    /** Accepts a client, and returns the number of its connection. */
    int connect(int pid) {
        int client = ++clients;
        handle(() -> logic.connect(client, pid, machine.monotonicMillis()));
        return client;
    }

    void send(int client, byte[] bytes) {
        handle(() -> logic.receive(client, bytes, bytes.length, machine.monotonicMillis()));
    }

    void disconnect(int client) {
        handle(() -> logic.disconnect(client));
    }

    private void handle(Runnable input) {
        if (isPaused) {
            unread.add(input);
        } else if (!isOver) {
            input.run();
        }
    }

    /** Pauses the process at the worst point, which is between its decision to feed the device and the feeding. */
    void pause() {
        if (!isPaused && !isOver) {
            isPaused = true;
            wasAboutToFeed = logic.mayFeed(machine.monotonicMillis());
        }
    }

    void resume() {
        if (isPaused && !isOver) {
            isPaused = false;
            if (wasAboutToFeed) {
                device.feed();
            }
            unread.forEach(Runnable::run);
            unread.clear();
        }
    }

    /** Ends the process. Linux takes the closing of the device for one more feed. */
    void kill() {
        if (!isOver) {
            isOver = true;
            device.feed();
        }
    }

    boolean isOver() {
        return isOver;
    }

    boolean isWorking() {
        return !isOver && !isPaused;
    }

    /** Returns whether the process has left the marker that keeps a successor from starting (spec 75 §10.2). */
    boolean hasLeftMarker() {
        return logic.isActive();
    }
}
