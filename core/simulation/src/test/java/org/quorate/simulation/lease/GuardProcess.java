package org.quorate.simulation.lease;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.quorate.ha.lease.Guard;
import org.quorate.ha.lease.GuardHandover;
import org.quorate.ha.lease.GuardRequest;
import org.quorate.ha.lease.GuardStatus;
import org.quorate.ha.lease.GuardedService;
import org.quorate.ha.lease.Heartbeat;
import org.quorate.ha.lease.WatchdogTimeouts;

/** The thread around a real {@link Guard}. It can be paused between its decision to feed the watchdog and the feed. */
final class GuardProcess implements Guard.Host {
    /** A guard feeds for about this long after it has begun to contain. */
    private static final double HEAD_START_MILLIS = 985;

    private final Node node;
    private final Timeline time;
    private final Guard guard;
    private final Queue<Runnable> inputs = new ArrayDeque<>();

    /** The times until which the next feeds are held up. No pause outlasts the watchdog, since that would be a mere power loss. */
    private final Queue<Double> pauses = new ArrayDeque<>();

    private final Queue<Runnable> hangUps = new ArrayDeque<>();
    private boolean hasStarted;
    private boolean isPaused = true;
    private boolean isAlive = true;
    private boolean isDoomed;
    private long wakeAt = -1;
    private double reliedUntil;
    private double grantToVictim = Double.POSITIVE_INFINITY;

    GuardProcess(Node node) {
        this.node = node;
        time = node.cluster.time;
        WatchdogTimeouts timeouts = node.watchdog.timeouts();
        guard = new Guard(this, timeouts, node.cluster.newProcessId(), node.clock());
    }

    void start(Optional<GuardHandover> handover) {
        hasStarted = true;
        GuardStatus _ = guard.handle(new GuardRequest.Configure(node.config(), false), node.clock());
        handover.ifPresent(state -> guard.inherit(state, node.clock()));
        if (handover.isEmpty()) {
            node.watchdog.feed(node.watchdog.timeouts().present());
        }
        noteGrant();
        resume();
    }

    void receive(Heartbeat heartbeat) {
        submit(() -> {
            guard.receive(heartbeat, node.clock());
            if (heartbeat instanceof Heartbeat.Request && heartbeat.from() == node.cluster.victim().id) {
                noteGrant();
            }
        });
    }

    private GuardStatus status() {
        return guard.handle(new GuardRequest.Query(), node.clock());
    }

    /** Returns the true time until which the victim's guard counts on the other guards. */
    double reliedUntil() {
        return isAlive ? reliedUntil : 0;
    }

    /** Returns the true time before which this guard reports no expiry of the victim's lease. */
    double grantToVictim() {
        return grantToVictim;
    }

    private void noteGrant() {
        Long end = status().peers().grantEnds().get(node.cluster.victim().id);
        if (end != null) {
            grantToVictim = node.trueTime(end + 1);
            node.cluster.checkGrants();
        }
    }

    /** An inherited lease counts as granted even if it rests on the file system, but then it is no longer than the extension. */
    private void noteLease() {
        GuardStatus status = status();
        reliedUntil = status.grantedUntil() > status.extendedUntil() ? node.trueTime(status.grantedUntil()) : 0;
        node.cluster.checkGrants();
    }

    /** Calls {@code hangUp} instead of the client if the process ends first. */
    void askOrElse(GuardRequest request, Consumer<GuardStatus> client, Runnable hangUp) {
        if (!isAlive || !hasStarted) {
            hangUp.run();
            return;
        }
        hangUps.add(hangUp);
        submit(() -> {
            hangUps.remove();
            client.accept(guard.handle(request, node.clock()));
        });
    }

    private void submit(Runnable input) {
        if (isAlive) {
            inputs.add(input);
            work();
        }
    }

    private void resume() {
        isPaused = false;
        submit(() -> {});
    }

    private void work() {
        while (isAlive && !isPaused && !inputs.isEmpty()) {
            inputs.remove().run();
            if (isAlive) {
                tick();
            }
        }
    }

    private void tick() {
        long next = guard.tick(node.clock());
        if (next != wakeAt) {
            wakeAt = next;
            time.at(node.trueTime(next), () -> submit(() -> {}));
        }
        OptionalInt due = guard.dueFeed(node.clock());
        if (node.equals(node.cluster.victim())) {
            noteLease();
        }
        if (due.isEmpty()) {
            return;
        }
        Double pause = pauses.poll();
        if (pause == null) {
            feed(due.getAsInt());
            return;
        }
        isPaused = true;
        time.at(Math.min(pause, node.watchdog.lastMoment()), () -> {
            if (isAlive) {
                feed(due.getAsInt());
                resume();
            }
        });
    }

    private void feed(int seconds) {
        boolean isChanged = seconds != node.watchdog.timeouts().present();
        node.watchdog.feed(seconds);
        if (isChanged) {
            guard.timeoutSet(seconds, node.clock());
        }
        if (isDoomed) {
            killIfNotFedAgain();
        }
    }

    private void killIfNotFedAgain() {
        double last = node.watchdog.lastMoment();
        // A pause that ends at the same moment is scheduled later, and must come first.
        time.at(last + 0.005, () -> {
            if (node.watchdog.lastMoment() <= last) {
                kill();
            }
        });
    }

    void pause(double millis) {
        node.allowReset();
        pauses.add(time.now() + millis);
    }

    /** Linux takes the closing of the device for a feed. No new guard opens it before the reset. */
    void kill() {
        if (isAlive) {
            time.note("the guard of node " + node.id + " is killed");
            vanish();
            node.allowReset();
            node.watchdog.feed(node.watchdog.timeouts().present());
        }
    }

    void vanish() {
        isAlive = false;
        hangUps.forEach(Runnable::run);
        hangUps.clear();
    }

    /** Returns the end of the lease as an ended process knew it, unless it had not started yet. */
    OptionalLong leaseEnd() {
        GuardStatus status = status();
        return hasStarted
                ? OptionalLong.of(Math.max(status.grantedUntil(), status.extendedUntil()))
                : OptionalLong.empty();
    }

    /** Stops the guard in order, and starts one that knows nothing. */
    void restart() {
        submit(() -> {
            if (guard.retire(node.clock())) {
                node.watchdog.disarm();
                replace(Optional.empty(), true);
            } else {
                time.after(100, this::restart);
            }
        });
    }

    void upgrade(int attempts, boolean mayBeSlow) {
        submit(() -> {
            Optional<GuardHandover> handover = guard.handOver(node.clock());
            if (handover.isPresent()) {
                replace(handover, mayBeSlow);
            } else if (attempts > 0) {
                time.after(100, () -> upgrade(attempts - 1, mayBeSlow));
            } else {
                guard.cancelHandover();
            }
        });
    }

    private void replace(Optional<GuardHandover> handover, boolean mayBeSlow) {
        vanish();
        // The placeholder is never started. A reboot meanwhile ends it, and with it the replacement.
        GuardProcess placeholder = new GuardProcess(node);
        node.guard = placeholder;
        boolean isSlow = mayBeSlow && time.chance(0.1);
        if (isSlow) {
            node.allowReset();
        }
        time.after(time.between(50, isSlow ? 12_000 : 800), () -> {
            if (placeholder.isAlive) {
                time.note("node " + node.id + " has a new guard, which inherits " + handover);
                node.guard = new GuardProcess(node);
                node.guard.start(handover);
            }
        });
    }

    @Override
    public void send(int to, Heartbeat heartbeat) {
        node.cluster.network.send(to, heartbeat);
    }

    @Override
    public void contain(List<GuardedService> services) {
        node.containments++;
        if (node.containment != Node.Containment.QUICK) {
            node.allowReset();
        }
        switch (node.containment) {
            case QUICK -> finishContainment(services, time.between(1, 1_500));
            case SLOW -> finishContainment(services, time.between(1_500, 12_000));
            case HANGS -> time.note("the containment hangs");
            case WORST -> {
                isDoomed = true;
                pauses.clear();
                pauses.add(time.now() + (time.chance(0.8) ? HEAD_START_MILLIS : time.between(0, 4_000)));
                pauses.add(Double.POSITIVE_INFINITY);
                killIfNotFedAgain();
            }
        }
    }

    /** The manager survives until the last moment, and may still start services. */
    private void finishContainment(List<GuardedService> services, double millis) {
        time.after(
                millis,
                () -> submit(() -> {
                    node.restartLrm(time.between(100, 2_000));
                    services.forEach(each -> node.cluster.services.stop(each.sid(), node.id));
                    guard.workDone(services.stream()
                            .filter(each -> each.onIsolation().mayPause())
                            .map(GuardedService::sid)
                            .collect(Collectors.toSet()));
                }));
    }

    @Override
    public void kill(List<GuardedService> services) {
        time.after(time.between(1, 300), () -> submit(() -> guard.workDone(Set.of())));
    }

    @Override
    public void resume(List<GuardedService> services) {
        services.forEach(each -> node.cluster.services.start(each.sid(), node.id));
    }

    @Override
    public void inspect(List<GuardedService> services) {
        if (services.stream().allMatch(each -> node.cluster.services.runs(each.sid()))) {
            time.after(time.between(1, 300), () -> submit(() -> guard.servicesRun(node.clock())));
        }
    }

    @Override
    public void report(Guard.Event event, String text) {
        time.note("node " + node.id + ": " + event);
    }
}
