package org.quorate.simulation.lease;

import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.quorate.ha.lease.GuardRequest;
import org.quorate.ha.lease.GuardStatus;
import org.quorate.ha.lease.GuardedService;

/** One process of an LRM that does what point 3 of the argument demands, and no more. It stops nothing when it is to be fenced. */
final class Lrm {
    /** The steps before which the process can be paused. */
    enum Step {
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
    private Store.@Nullable Extension extension;

    Lrm(Node node) {
        this.node = node;
        time = node.cluster.time;
    }

    void start() {
        after(time.between(0, 500), this::round);
    }

    void kill() {
        isAlive = false;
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
        after(time.between(500, 2_000), this::round);
    }

    private Store.View barrier() {
        Store.View view = node.cluster.store.barrier(node.id, extension == null ? Store.Extension.NONE : extension);
        isToBeFenced = view.isToBeFenced();
        return view;
    }

    private void round() {
        ask(new GuardRequest.Configure(node.config(), false), status -> {
            if (extension == null) {
                extension = new Store.Extension(status.now(), Math.max(0, status.extendedUntil() - status.now()));
            }
            if (isToBeFenced) {
                Store.View _ = barrier();
                nextRound();
            } else {
                ask(new GuardRequest.Acquire(), this::extend);
            }
        });
    }

    private void extend(GuardStatus guard) {
        long until = guard.now() + guard.leaseMillis();
        if (node.cluster.roster.deviceVotes() == 0 || guard.grantedUntil() >= until - EXTEND_AFTER_MILLIS) {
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
                    nextRound();
                }));
    }
}
