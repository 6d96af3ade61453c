package org.quorate.management.rolling;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.quorate.ha.ServiceIds;
import org.quorate.management.change.OffMarks;
import org.quorate.management.conf.NodelistEntry;
import org.quorate.management.ha.HaDrain;
import org.quorate.management.host.GuestConfig;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.rolling.state.RollingDetails;
import org.quorate.management.rolling.state.RollingFile;
import org.quorate.management.rolling.state.RollingPlan;
import org.quorate.management.rolling.state.RollingState;
import org.quorate.management.rolling.state.RollingState.Status;

/** Works out what a node's turn would do to services, guests and tasks now. The plan shows this, and each turn compares it again. */
record TurnEffects(ManagedHost host, RollingPlan plan, RollingDetails details) {
    /**
     * Returns false if the daemons can be restarted under the node's services. The restart stops the HA manager first, as an upgrade
     * of the package does, so the master leaves the services alone, and no watchdog is armed for them.
     */
    boolean movesServices(String node, NodeActivity activity, HaDrain ha) {
        return !plan.onlyRestarts()
                || details.drains()
                // The hooks are promised a node without services.
                || !(plan.before() + plan.after()).isEmpty()
                || ha.activeOn(node).stream()
                        .flatMap(sid -> ServiceIds.unitOf(sid).stream())
                        .anyMatch(activity.dependents()::contains);
    }

    /**
     * Returns everything that the turn would stop.
     *
     * @param endsMaintenance whether the turn also ends the maintenance that an aborted operation has left
     */
    List<Interruption> interruptions(String node, boolean endsMaintenance) throws IOException {
        NodeActivity activity = NodeActivity.of(host, node);
        List<Interruption> all = new ArrayList<>();
        HaDrain ha = HaDrain.read(host).orElse(null);
        if (ha != null) {
            boolean drains = movesServices(node, activity, ha);
            List<String> leaving = drains ? ha.activeOn(node) : List.of();
            for (String sid : leaving) {
                addMove(
                        all,
                        sid,
                        "to leave " + node
                                + (ha.returns(sid)
                                        ? ", and again to return"
                                        : ", and again in the turn of each later node that has it"));
            }
            // The turn also recalls what an aborted operation has moved away.
            if (endsMaintenance) {
                new RollingFile(host)
                        .read()
                        .ifPresent(state -> ha.leaveWhereTheyAre(state.details().leftAwayFrom(node)));
                ha.displacedFrom(node).stream()
                        .filter(sid -> ha.returns(sid) && !leaving.contains(sid))
                        .forEach(sid -> addMove(all, sid, "to return to " + node));
            }
        }
        if (plan.stopsGuests()) {
            for (String sid : HaDrain.unmanaged(host, activity.guests())) {
                boolean restarts = GuestConfig.find(host.files(), node, sid)
                        .filter(GuestConfig::startsAtBoot)
                        .isPresent();
                all.add(new Interruption(
                        sid + (restarts ? " restarts on " : " stops on ") + node,
                        sid + " is shut down by the reboot of " + node
                                + (restarts ? ", and starts again" : ", and stays off, because it lacks onboot")));
            }
        }
        return all;
    }

    private static void addMove(List<Interruption> all, String sid, String purpose) {
        if (!ServiceIds.migratesLive(sid)) {
            all.add(new Interruption(sid, sid + " is stopped and started " + purpose));
        }
    }

    /** Waits for Proxmox's tasks, and pauses before an interruption that the plan did not list. A resume then accepts it. */
    Optional<RollingState> heldBack(RollingState state, StepWatch watch) throws IOException {
        List<String> awaited = workUnderWay(List.of(state.node()));
        if (!awaited.isEmpty()) {
            return Optional.of(watch.waiting(state, awaited));
        }
        List<Interruption> unlisted = interruptions(state.node(), false).stream()
                .filter(interruption -> !state.details().isAnnounced(interruption.key()))
                .toList();
        return unlisted.isEmpty()
                ? Optional.empty()
                : Optional.of(state.with(state.details()
                                .announcing(
                                        unlisted.stream().map(Interruption::key).toList()))
                        .with(
                                Status.PAUSED,
                                "the plan did not list these interruptions, which a resume accepts:\n"
                                        + unlisted.stream()
                                                .map(Interruption::text)
                                                .collect(Collectors.joining("\n"))));
    }

    /** Returns a sentence for each task on these nodes, for each migration anywhere, and for each move that has just failed. */
    List<String> workUnderWay(List<String> nodes) throws IOException {
        List<String> work = new ArrayList<>();
        for (NodelistEntry node : new OffMarks(host).expectedNodes()) {
            NodeActivity.of(host, node).tasks().stream()
                    // The source's task does not say which node is the target.
                    .filter(task -> nodes.contains(node.name()) || task.matches('(' + NodeTasks.MIGRATIONS + ") .*"))
                    .forEach(task -> work.add("waiting for the task " + task + " on node '" + node.name() + "'"));
        }
        // Such a report would be taken for the failure of the next move.
        HaDrain.read(host).stream()
                .flatMap(ha -> ha.failedMoves().keySet().stream())
                .forEach(sid -> work.add("waiting for the HA manager to settle the failed move of " + sid));
        return work;
    }

    /** Returns the sentences of the plan that concern neither a move nor an interruption. */
    List<String> remarks() throws IOException {
        List<String> remarks = new ArrayList<>();
        Optional<HaDrain> ha = HaDrain.read(host);
        new OffMarks(host).offNodes().forEach(node -> remarks.add(node.name() + " is off on purpose, and is skipped."));
        boolean keepsServices = false;
        for (String node : plan.nodes()) {
            NodeActivity activity = NodeActivity.of(host, node);
            keepsServices |= ha.filter(each -> !each.activeOn(node).isEmpty() && !movesServices(node, activity, each))
                    .isPresent();
            if (!activity.tasks().isEmpty()) {
                remarks.add(node + " first waits for its tasks: " + String.join(", ", activity.tasks()) + '.');
            }
            if (!plan.onlyRestarts()
                    && activity.asksCeph()
                    && activity.replicas().contains(ReplicatedStorage.CEPH)) {
                remarks.add(node + " sets noout on its OSDs, and its turn ends when Ceph has recovered.");
            }
        }
        if (keepsServices) {
            remarks.add("Services that keep running are not recovered if their node fails during its restart.");
        }
        if (ha.filter(HaDrain::rebalances).isPresent()) {
            remarks.add("Automatic rebalancing is on, so the HA master may move further services.");
        }
        return remarks;
    }
}
