package org.quorate.simulation.lease;

import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.quorate.ha.lease.GuardRequest;
import org.quorate.ha.lease.GuardStatus;
import org.quorate.ha.lease.GuardedService;
import org.quorate.ha.lease.LeaseTimes;

/** One process of an LRM that does what point 3 of the argument demands, and no more. It stops nothing when it is to be fenced. */
final class Lrm {
    /** The steps before which the process can be paused. */
    enum Step {
        ROUND,
        EXTEND,
        BARRIER,
        RUN,
        START
    }

    private static final long EXTEND_AFTER_MILLIS = 2_000;

    private final Node node;
    private final Timeline time;
    private boolean isAlive = true;
    private boolean isToBeFenced;
    private boolean isToRelease;
    private Store.@Nullable Extension extension;

    Lrm(Node node) {
        this.node = node;
        time = node.cluster.time;
    }

    void start() {
        after(time.between(0, 500), () -> step(Step.ROUND, this::round));
    }

    void kill() {
        isAlive = false;
    }

    /** Makes the next round stop the services and end the lease. The round after it starts them again. */
    void release() {
        isToRelease = true;
    }

    private void after(double millis, Runnable action) {
        time.after(millis, () -> {
            if (isAlive) {
                action.run();
            }
        });
    }

    private void step(Step step, Runnable action) {
        if (node.cluster.isLrmPaused(node, step)) {
            after(500, () -> step(step, action));
        } else {
            action.run();
        }
    }

    /** A request without an answer ends the round. */
    private void ask(GuardRequest request, Consumer<GuardStatus> then) {
        node.guard.askOrElse(request, status -> after(0.1, () -> then.accept(status)), this::nextRound);
    }

    private void nextRound() {
        after(time.between(500, 2_000), () -> step(Step.ROUND, this::round));
    }

    private Store.View barrier() {
        Store.View view = node.cluster.store.barrier(node.id, extension == null ? Store.Extension.NONE : extension);
        isToBeFenced = view.isToBeFenced();
        return view;
    }

    private void round() {
        ask(new GuardRequest.Configure(node.config(), false), status -> {
            if (extension == null || status.extendedUntil() <= status.now()) {
                long left = status.extendedUntil() - status.now();
                extension = left > 0 ? new Store.Extension(status.now(), left) : Store.Extension.NONE;
            }
            if (isToRelease || (status.isContained() && time.chance(0.3))) {
                isToRelease = false;
                release(status);
            } else if (isToBeFenced) {
                Store.View _ = barrier();
                nextRound();
            } else {
                ask(new GuardRequest.Acquire(), this::extend);
            }
        });
    }

    /** The guard may resume contained services before the request arrives. */
    private void release(GuardStatus guard) {
        if (guard.isContained()) {
            after(time.between(0, 3_000), () -> ask(new GuardRequest.Discard(), _ -> nextRound()));
        } else {
            node.cluster.services.stopAll(node.id);
            ask(new GuardRequest.Release(List.of()), _ -> nextRound());
        }
    }

    private void extend(GuardStatus guard) {
        long until = guard.now() + LeaseTimes.extension(guard.leaseMillis(), node.cluster.roster);
        boolean mayExtend = node.cluster.roster.deviceVotes() > 0 || node.mayExtend;
        if (!mayExtend || guard.grantedUntil() >= guard.now() + guard.leaseMillis() - EXTEND_AFTER_MILLIS) {
            check(guard);
            return;
        }
        extension = new Store.Extension(guard.now(), Math.max(until, guard.extendedUntil()) - guard.now());
        if (barrier().isToBeFenced()) {
            nextRound();
        } else {
            step(Step.EXTEND, () -> ask(new GuardRequest.Extend(until), this::check));
        }
    }

    private void check(GuardStatus guard) {
        if (!guard.hasLease()) {
            nextRound();
            return;
        }
        step(Step.BARRIER, () -> {
            Store.View view = barrier();
            if (view.isToBeFenced()) {
                nextRound();
            } else {
                step(Step.RUN, () -> runWithAnyLease(view, guard.now()));
            }
        });
    }

    /** The argument lets an LRM ask for a lease at any time, so one that has been paused gets a new lease for its old view. */
    private void runWithAnyLease(Store.View view, long since) {
        if (node.clock() - since < 5_000) {
            run(view, since);
        } else {
            ask(new GuardRequest.Acquire(), _ -> after(2_000, () -> run(view, since)));
        }
    }

    private void run(Store.View view, long since) {
        List<GuardedService> services = view.services().stream()
                .map(each -> new GuardedService(each.sid(), each.token(), node.cluster.onIsolation(), 0, true))
                .toList();
        ask(
                new GuardRequest.Run(services, since),
                status -> step(Step.START, () -> {
                    if (status.isAccepted()) {
                        services.forEach(each -> node.cluster.services.start(each.sid(), node.id));
                    }
                    reportProgress(view);
                }));
    }

    private void reportProgress(Store.View view) {

        List<String> expected = view.services().stream().map(Store.Entry::sid).toList();
        ask(new GuardRequest.Progress(true, expected, List.of()), _ -> nextRound());
    }
}
