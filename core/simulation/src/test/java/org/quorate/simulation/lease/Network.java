package org.quorate.simulation.lease;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.quorate.ha.lease.Heartbeat;

/** Carries heartbeats. Each direction between two nodes fails on its own. */
final class Network {
    private record Sent(int to, Heartbeat heartbeat) {}

    private final Timeline time;
    private final BiConsumer<Integer, Heartbeat> receiver;
    private final boolean[][] isCut;
    private final double[][] delays;
    private final List<Sent> archive = new ArrayList<>();
    private double noise;
    private double echoUntil;

    Network(Timeline time, int nodes, BiConsumer<Integer, Heartbeat> receiver) {
        this.time = time;
        this.receiver = receiver;
        isCut = new boolean[nodes + 1][nodes + 1];
        delays = new double[nodes + 1][nodes + 1];
    }

    void send(int to, Heartbeat heartbeat) {
        Sent sent = new Sent(to, heartbeat);
        archive.add(sent);
        if (isCut[heartbeat.from()][to] || time.chance(noise)) {
            return;
        }
        deliver(sent, delays[heartbeat.from()][to] + time.between(0.05, 2));
        if (time.chance(noise)) {
            deliver(sent, time.between(0, 5_000));
        }
        if (time.now() < echoUntil) {
            deliver(sent, time.between(0, 2_000));
        }
    }

    /** For this long, each heartbeat comes a second time, after later ones but mostly while it is still fresh. */
    void echo(double millis) {
        echoUntil = time.now() + millis;
    }

    /** Cuts or restores all links of the node. */
    void setIsolated(int node, boolean cut) {
        for (int other = 0; other < isCut.length; other++) {
            isCut[node][other] = cut;
            isCut[other][node] = cut;
        }
    }

    private void deliver(Sent sent, double delay) {
        time.after(delay, () -> receiver.accept(sent.to(), sent.heartbeat()));
    }

    /** Delivers heartbeats of any age again, also those that were lost, and across links that are cut. */
    void replay(int count) {
        for (int i = 0; i < count && !archive.isEmpty(); i++) {
            deliver(time.oneOf(archive), time.between(0, 500));
        }
    }

    /** Delivers the heartbeats of the first second again, of which some ask for no lease at all. */
    void replayOldest() {
        archive.stream().limit(40).forEach(sent -> deliver(sent, time.between(0, 5)));
    }

    /** Sets the probability with which a heartbeat is lost, and with which it is duplicated. */
    void setNoise(double probability) {
        noise = probability;
    }

    void setCut(int from, int to, boolean cut) {
        isCut[from][to] = cut;
    }

    void setDelay(int from, int to, double millis) {
        delays[from][to] = millis;
    }

    void heal() {
        noise = 0;
        for (int from = 0; from < isCut.length; from++) {
            isCut[from] = new boolean[isCut.length];
            delays[from] = new double[isCut.length];
        }
    }
}
