package org.quorate.management.rolling;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.management.OperationException;
import org.quorate.management.OperatorConsole;
import org.quorate.management.change.OffMarks;
import org.quorate.management.conf.EditableCorosyncConf;
import org.quorate.management.conf.NodelistEntry;
import org.quorate.management.host.ClusterWideLock;
import org.quorate.management.host.CorosyncConfTransaction;
import org.quorate.management.host.LocalOperationLock;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.rolling.state.RollingDetails;
import org.quorate.management.rolling.state.RollingFile;
import org.quorate.management.rolling.state.RollingPlan;
import org.quorate.management.rolling.state.RollingState;
import org.quorate.management.rolling.state.RollingState.Status;
import org.quorate.management.spi.ClusterInspector;
import org.quorate.management.spi.FileAccess;

/** Starts, pauses, resumes and aborts a rolling operation. The {@link RollingRunner} of each node does the work. */
public final class RollingOperation {
    /** What a resumed operation does about a job that has not succeeded. */
    public enum Resumption {
        /** Repeats a job that has failed, and refuses one whose outcome is unknown. */
        DEFAULT,
        RETRY,
        SKIP
    }

    /**
     * A plan that has passed the checks.
     *
     * @param forecasts for each node, what would happen to its HA services
     * @param remarks sentences about anything else that the operation waits for or changes
     */
    public record Preview(
            RollingPlan plan,
            RollingDetails details,
            Map<String, String> forecasts,
            List<Interruption> interruptions,
            List<String> remarks) {}

    @FunctionalInterface
    private interface Edit {
        RollingState apply(RollingState state) throws OperationException;
    }

    private final ManagedHost host;
    private final OperatorConsole console;
    private final RollingFile file;

    public RollingOperation(ManagedHost host, OperatorConsole console) {
        this.host = host;
        this.console = console;
        this.file = new RollingFile(host);
    }

    /** Chooses the nodes, and throws unless each of them could take its turn now. It changes nothing. */
    public Preview preview(RollingPlan request, RollingDetails details, ClusterInspector inspector) throws IOException {
        EditableCorosyncConf _ = host.etcPve().requireCluster();
        host.etcPve().requireWritable();
        RollingFile.requireNone(host);
        Optional<String> drained = leftInMaintenance();
        // This node comes last, so that the operator's terminal shows the progress for as long as possible.
        Comparator<String> order = Comparator.comparing((String node) -> !drained.equals(Optional.of(node)))
                .thenComparing(host.name()::equals);
        RollingPlan plan = request.nodes().isEmpty()
                ? request.withNodes(new OffMarks(host)
                        .expectedNodes().stream()
                                .map(NodelistEntry::name)
                                .sorted(order)
                                .toList())
                : request;
        if (drained.isPresent() && !inheritsMaintenance(plan)) {
            String advice = "the aborted operation has left node '" + drained.get()
                    + "' in HA maintenance; name it first in --nodes, or run 'ha-manager crm-command node-maintenance disable "
                    + drained.get() + "'";
            if (plan.nodes().contains(drained.get())) {
                throw new OperationException(advice);
            }
            console.warn(advice);
        }
        RollingChecks.requireNoUnfinishedChange(host);
        boolean inherits = inheritsMaintenance(plan);
        Map<String, String> forecasts =
                new RollingChecks(host, inspector, plan, details).forecasts(plan.nodes(), inherits);
        TurnEffects effects = new TurnEffects(host, plan, details);
        List<Interruption> interruptions = new ArrayList<>();
        for (String node : plan.nodes()) {
            interruptions.addAll(effects.interruptions(
                    node, inherits && node.equals(plan.nodes().getFirst())));
        }
        return new Preview(
                plan,
                details.announcing(interruptions.stream().map(Interruption::key).toList()),
                forecasts,
                interruptions,
                effects.remarks());
    }

    private Optional<String> leftInMaintenance() throws IOException {
        return file.read().flatMap(RollingState::leftInMaintenance);
    }

    /** A node that is drained already takes the first turn, so that it can take the services of the others again. */
    private boolean inheritsMaintenance(RollingPlan plan) throws IOException {
        return leftInMaintenance().equals(Optional.of(plan.nodes().getFirst()));
    }

    /** Starts the operation, and returns at once. */
    public RollingState start(Preview preview) throws IOException {
        RollingState state;
        try (FileAccess.Lock _ = LocalOperationLock.take(host, console);
                CorosyncConfTransaction _ = CorosyncConfTransaction.begin(host, console);
                ClusterWideLock lock = file.lock(console)) {
            RollingFile.requireNone(host);
            RollingChecks.requireNoUnfinishedChange(host);
            state = RollingState.begin(
                            host.random().nextLong(),
                            preview.plan,
                            preview.details,
                            host.time().millis())
                    .owningMaintenance(inheritsMaintenance(preview.plan));
            Optional<RollingState> former = file.read();
            if (former.isPresent() && state.position().ownsMaintenance()) {
                state = state.with(state.details()
                        .withLeftAway(state.node(), former.get().details().leftAwayFrom(state.node())));
            }
            former.map(ended -> ended.details().turn().noout())
                    .filter(osds -> !osds.isEmpty())
                    .ifPresent(osds ->
                            console.warn("the last operation could not clear Ceph's noout; run 'ceph osd rm-noout "
                                    + String.join(" ", osds) + "'"));
            file.begin(state, former.map(RollingState::revision).orElse(0L), lock);
        }
        return announced(state);
    }

    /** Keeps further steps from beginning. A job or a move that is under way goes on. */
    public RollingState pause() throws IOException {
        String reason = "the operator has paused it on node '" + host.name() + "'";
        return change(state -> state.status() == Status.RUNNING ? state.with(Status.PAUSED, reason) : state);
    }

    public RollingState resume(Resumption resumption) throws IOException {
        return change(state -> {
            long now = host.time().millis();
            RollingDetails.Turn turn = state.details().turn();
            if (resumption == Resumption.SKIP && state.awaitsGuests()) {
                // Ceph is still awaited, because the next node may be unable to ask it.
                return state.with(new RollingDetails.Turn(List.of(), turn.cephDaemons(), turn.noout()))
                        .resumed(now);
            }
            boolean isJobOver = state.status() == Status.JOB_FAILED || state.status() == Status.JOB_LOST;
            if (resumption != Resumption.DEFAULT && !isJobOver) {
                throw new OperationException(
                        "--retry and --skip apply only to a job that has failed or was interrupted; see 'quorate rolling status'");
            }
            if (resumption == Resumption.DEFAULT && state.status() == Status.JOB_LOST) {
                throw new OperationException("the outcome of the step on node '" + state.node()
                        + "' is unknown; check the node, and then pass --retry or --skip");
            }
            return state.status() == Status.RUNNING
                    ? state
                    : resumption == Resumption.SKIP ? state.advanced(now) : state.resumed(now);
        });
    }

    /**
     * Ends the operation. A running job goes on, and the current node stays in maintenance, because it is not verified.
     * The runners clear {@code noout}, and end a maintenance in which a move fails.
     *
     * @return nothing if the file was unreadable, and has been removed
     */
    public Optional<RollingState> abort() throws IOException {
        String text = host.files().text(RollingFile.PATH);
        String details = host.files().text(RollingFile.DETAILS);
        try {
            Optional<RollingState> _ = RollingState.parse(text, details);
        } catch (OperationException unreadable) {
            try (FileAccess.Lock _ = LocalOperationLock.take(host, console);
                    ClusterWideLock _ = file.lock(console)) {
                host.files().delete(RollingFile.PATH);
                host.files().deleteIfExists(RollingFile.DETAILS);
            }
            host.etcPve().sync();
            return Optional.empty();
        }
        return Optional.of(change(state -> state.with(Status.ABORTED, "")));
    }

    private RollingState change(Edit edit) throws IOException {
        RollingState next;
        try (FileAccess.Lock _ = LocalOperationLock.take(host, console);
                ClusterWideLock lock = file.lock(console)) {
            RollingState state = file.read()
                    .filter(found -> !found.status().hasEnded())
                    .orElseThrow(() -> new OperationException("no rolling operation is running or paused"));
            next = edit.apply(state);
            file.write(state, next, state.revision(), lock);
        }
        return announced(next);
    }

    private RollingState announced(RollingState state) throws IOException {
        host.logToCluster(state.summary(), console);
        host.etcPve().sync();
        return state;
    }
}
