package org.quorate.simulation.scenario;

import java.util.List;
import java.util.stream.Collectors;
import org.quorate.base.StatusCode;
import org.quorate.simulation.MalformedPacketKind;
import org.quorate.simulation.PathFaults;
import org.quorate.simulation.SimulatedCluster;
import org.quorate.simulation.SimulatedDisk;
import org.quorate.simulation.SimulatedNode;
import org.quorate.simulation.device.QdeviceSimulation;
import org.quorate.simulation.files.DiskLatency;
import org.quorate.simulation.files.SimulatedFileSystem;
import org.quorate.simulation.ha.HaSimulation;

/**
 * One event that a scenario applies to the cluster. An action that does not apply, such as killing a node that is not
 * running, does nothing. A script therefore stays valid when some of its lines are removed.
 */
public sealed interface ScenarioAction {
    void apply(ScenarioRun run);

    /** Returns the action in script syntax, which the parser reads back as an equal action. */
    String text();

    // ---- the network

    /** Changes the faults of some network paths. */
    sealed interface PathAction extends ScenarioAction {
        NetworkPathSelector paths();

        PathFaults change(PathFaults faults);

        /** Returns the part of the script line that precedes the paths. */
        String what();

        @Override
        default void apply(ScenarioRun run) {
            run.cluster().setFaults(paths().selection(), this::change);
        }

        @Override
        default String text() {
            return what() + paths().text();
        }
    }

    /**
     * Partitions the network, so that only nodes of the same group reach each other. A node in no group is isolated.
     */
    record Partition(List<List<Integer>> groups) implements ScenarioAction {
        public Partition {
            groups = groups.stream().map(List::copyOf).toList();
        }

        @Override
        public void apply(ScenarioRun run) {
            run.cluster().partition(groups);
        }

        @Override
        public String text() {
            return "partition "
                    + groups.stream()
                            .map(group -> group.stream().map(String::valueOf).collect(Collectors.joining(",")))
                            .collect(Collectors.joining(" | "));
        }
    }

    /** Reconnects all cut paths. Other faults remain. */
    record Heal() implements ScenarioAction {
        @Override
        public void apply(ScenarioRun run) {
            run.cluster().heal();
        }

        @Override
        public String text() {
            return "heal";
        }
    }

    /** Cuts some paths, or reconnects them. */
    record Cut(boolean cut, NetworkPathSelector paths) implements PathAction {
        @Override
        public PathFaults change(PathFaults faults) {
            return faults.withCut(cut);
        }

        @Override
        public String what() {
            return cut ? "cut" : "join";
        }
    }

    /** Removes all faults from some paths, except for cuts. */
    record ClearPathFaults(NetworkPathSelector paths) implements PathAction {
        @Override
        public PathFaults change(PathFaults faults) {
            return PathFaults.NONE.withCut(faults.cut());
        }

        @Override
        public String what() {
            return "calm";
        }
    }

    /** Drops individual datagrams at random. */
    record Loss(double probability, NetworkPathSelector paths) implements PathAction {
        @Override
        public PathFaults change(PathFaults faults) {
            return faults.withLoss(probability);
        }

        @Override
        public String what() {
            return "loss " + ScenarioValueFormatter.percent(probability);
        }
    }

    /** Drops datagrams in bursts of up to the given length. */
    record Bursts(double probability, int datagrams, NetworkPathSelector paths) implements PathAction {
        @Override
        public PathFaults change(PathFaults faults) {
            return faults.withBursts(probability, datagrams);
        }

        @Override
        public String what() {
            return "bursts " + ScenarioValueFormatter.percent(probability) + " of " + datagrams;
        }
    }

    /** Delays datagrams by the given time, plus or minus the jitter. */
    record Latency(long nanos, long jitterNanos, NetworkPathSelector paths) implements PathAction {
        @Override
        public PathFaults change(PathFaults faults) {
            return faults.withDelay(Math.max(0, nanos - jitterNanos), 2 * jitterNanos);
        }

        @Override
        public String what() {
            return "latency " + ScenarioValueFormatter.duration(nanos)
                    + (jitterNanos == 0 ? "" : "±" + ScenarioValueFormatter.duration(jitterNanos));
        }
    }

    /** Duplicates datagrams. */
    record Duplication(double probability, NetworkPathSelector paths) implements PathAction {
        @Override
        public PathFaults change(PathFaults faults) {
            return faults.withDuplication(probability);
        }

        @Override
        public String what() {
            return "duplicate " + ScenarioValueFormatter.percent(probability);
        }
    }

    /** Holds back individual datagrams, so that they arrive out of order. */
    record Reordering(double probability, long nanos, NetworkPathSelector paths) implements PathAction {
        @Override
        public PathFaults change(PathFaults faults) {
            return faults.withReordering(probability, nanos);
        }

        @Override
        public String what() {
            return "reorder " + ScenarioValueFormatter.percent(probability) + " by "
                    + ScenarioValueFormatter.duration(nanos);
        }
    }

    /** Flips bits in datagrams. */
    record Corruption(double probability, NetworkPathSelector paths) implements PathAction {
        @Override
        public PathFaults change(PathFaults faults) {
            return faults.withCorruption(probability);
        }

        @Override
        public String what() {
            return "corrupt " + ScenarioValueFormatter.percent(probability);
        }
    }

    /** Sets the size of the largest IP packet that a link's network carries, in bytes. */
    record Mtu(int bytes, int link) implements ScenarioAction {
        @Override
        public void apply(ScenarioRun run) {
            run.cluster().setMtu(link, bytes);
        }

        @Override
        public String text() {
            return "mtu " + bytes + " on link " + link;
        }
    }

    // ---- the machines

    /** The actions on a node that need no argument other than its id. */
    enum NodeVerb {
        /** The machine loses power. */
        KILL,
        /**
         * The process dies. Its machine keeps running, sends the exit notice, and answers datagrams for the process
         * with "port unreachable".
         */
        CRASH,
        /** The process dies as with {@link #CRASH}, but the exit watcher dies too, so no notice is sent. */
        KILLALL,
        /** The exit notice of the node's last dead process is sent now, either late or as a replay. */
        ANNOUNCE,
        /** The process starts with the state that is on the disk. */
        START,
        /** The process shuts down cleanly. */
        LEAVE,
        /** The process is not scheduled. */
        PAUSE,
        RESUME,
        /** The machine's addresses are removed, so it can neither send nor receive. */
        IFDOWN,
        IFUP;

        String word() {
            return ScenarioKeywords.of(this);
        }
    }

    /** Applies an action to a machine or its process. */
    record NodeAction(NodeVerb verb, int nodeId) implements ScenarioAction {
        @Override
        public void apply(ScenarioRun run) {
            SimulatedNode node = run.cluster().node(nodeId);
            switch (verb) {
                case KILL -> {
                    run.powerOff(nodeId);
                    if (node.isRunning()) {
                        node.crash();
                    }
                }
                case CRASH -> {
                    if (node.isRunning()) {
                        node.crashProcess();
                    }
                }
                case KILLALL -> {
                    if (node.isRunning()) {
                        node.crashProcessAndWatcher();
                    }
                }
                case ANNOUNCE -> node.sendLastExitNotice();
                case START -> {
                    if (run.ha().isPresent()) {
                        run.ha().get().machine(nodeId).start();
                    } else if (!node.isRunning()) {
                        node.start();
                    }
                }
                case LEAVE -> node.shutDown();
                case PAUSE -> {
                    if (node.isRunning()) {
                        node.pause();
                    }
                }
                case IFDOWN -> node.setAddressed(false);
                case IFUP -> node.setAddressed(true);
                case RESUME -> {
                    if (node.isPaused()) {
                        node.resume();
                    }
                }
            }
        }

        @Override
        public String text() {
            return verb.word() + " " + nodeId;
        }
    }

    /** Makes a node's firewall reject incoming datagrams for the given time, and optionally outgoing ones. */
    record Reject(int nodeId, long nanos, boolean outgoing) implements ScenarioAction {
        @Override
        public void apply(ScenarioRun run) {
            run.cluster().node(nodeId).reject(nanos, outgoing);
        }

        @Override
        public String text() {
            return "reject " + nodeId + " for " + ScenarioValueFormatter.duration(nanos)
                    + (outgoing ? " both ways" : "");
        }
    }

    /** Makes each input occupy the node's CPU for the given time. */
    record SlowCpu(int nodeId, long nanosPerInput) implements ScenarioAction {
        @Override
        public void apply(ScenarioRun run) {
            run.cluster().node(nodeId).slowCpu(nanosPerInput);
        }

        @Override
        public String text() {
            return "slow " + nodeId + " by " + ScenarioValueFormatter.duration(nanosPerInput);
        }
    }

    /** Makes a node's clock gain the given number of µs per second. A negative number makes it slow. */
    record ClockDrift(int nodeId, int ppm) implements ScenarioAction {
        @Override
        public void apply(ScenarioRun run) {
            run.cluster().node(nodeId).driftClock(ppm);
        }

        @Override
        public String text() {
            return "drift " + nodeId + " by " + ppm + "ppm";
        }
    }

    /** The immediate changes to a node's state directory. */
    enum DiskVerb {
        /** The files are deleted. */
        LOST,
        /** A backup is taken. */
        BACKUP,
        /** The backup is restored. */
        RESTORED
    }

    /** Changes a node's state directory immediately. The change takes effect when the node is started again. */
    record DiskChange(int nodeId, DiskVerb verb) implements ScenarioAction {
        @Override
        public void apply(ScenarioRun run) {
            SimulatedNode node = run.cluster().node(nodeId);
            if (verb == DiskVerb.BACKUP) {
                node.snapshotDisk();
            } else if (!node.isRunning()) {
                // A running process would not notice the change, and would overwrite it with its own state.
                if (verb == DiskVerb.LOST) {
                    node.loseDisk();
                } else {
                    node.restoreDisk();
                }
            }
        }

        @Override
        public String text() {
            return "disk " + nodeId + " " + ScenarioKeywords.of(verb);
        }
    }

    /** Makes the writes of a node's state fail from now on, or work again. */
    record DiskFault(int nodeId, SimulatedDisk.Fault fault) implements ScenarioAction {
        @Override
        public void apply(ScenarioRun run) {
            run.cluster().node(nodeId).disk().setFault(fault);
        }

        @Override
        public String text() {
            return "disk " + nodeId + " " + (fault == SimulatedDisk.Fault.NONE ? "sound" : ScenarioKeywords.of(fault));
        }
    }

    // ---- hostile and stale peers

    /** Captures all datagrams for the given time, as an eavesdropper could. */
    record Capture(long nanos) implements ScenarioAction {
        @Override
        public void apply(ScenarioRun run) {
            run.cluster().capture(nanos);
        }

        @Override
        public String text() {
            return "capture for " + ScenarioValueFormatter.duration(nanos);
        }
    }

    /** Sends the captured datagrams again, with their original timing. */
    record Replay() implements ScenarioAction {
        @Override
        public void apply(ScenarioRun run) {
            run.cluster().replay();
        }

        @Override
        public String text() {
            return "replay";
        }
    }

    /**
     * Replaces a stopped node with an impostor that has the authkey and sends malformed packets, until the node is
     * started.
     */
    record Impersonate(int nodeId, MalformedPacketKind lie) implements ScenarioAction {
        @Override
        public void apply(ScenarioRun run) {
            run.cluster().impersonate(nodeId, lie);
        }

        @Override
        public String text() {
            return "impostor " + nodeId + " sends false " + ScenarioKeywords.of(lie);
        }
    }

    // ---- clients and operators

    /** The actions of a test client. */
    enum ClientVerb {
        JOINS,
        LEAVES,
        DIES
    }

    /** Makes a cpg client of a node join its group or leave it, or kills the client's process. */
    record ClientAction(int nodeId, int client, ClientVerb verb) implements ScenarioAction {
        @Override
        public void apply(ScenarioRun run) {
            SimulatedNode node = run.cluster().node(nodeId);
            if (!node.isRunning() || node.isPaused()) {
                return;
            }
            switch (verb) {
                case JOINS -> run.history().join(node, client);
                case LEAVES -> run.history().leave(node, client);
                case DIES -> run.history().die(node, client);
            }
        }

        @Override
        public String text() {
            return "client " + client + " of " + nodeId + " " + ScenarioKeywords.of(verb);
        }
    }

    /** The actions on a node's file system. */
    enum FilesVerb {
        /** Its process gets SIGKILL. */
        KILLED,
        /** Its process exits cleanly. */
        STOPPED,
        STARTED,
        /** Its process gets SIGSTOP. */
        PAUSED,
        RESUMED,
        /** Every write to its disk fails. */
        FAILING,
        /** Each sync of its disk takes 500 ms. */
        SLOW,
        /** No sync of its disk completes. */
        HANGING,
        /** Neither a sync nor a plain write completes. */
        FROZEN,
        SOUND,
        /** The operator runs {@code quorate fs accept-stale}. */
        ACCEPT_STALE,
        /** The operator does so whenever the file system waits. */
        NEVER_WAITS,
        /** Its process is restarted as one without a commit log, like pmxcfs, which makes its group a mixed one. */
        DOWNGRADED,
        /** Its process is restarted as one with a commit log. */
        UPGRADED
    }

    /** Applies an action to the cluster file system of a node, or to its process. */
    record FileSystemAction(int nodeId, FilesVerb verb) implements ScenarioAction {
        @Override
        public void apply(ScenarioRun run) {
            SimulatedFileSystem files = run.files(nodeId);
            if (files == null) {
                return;
            }
            switch (verb) {
                case KILLED -> files.kill();
                case STOPPED -> files.stop();
                case STARTED -> files.start();
                case PAUSED -> files.pause();
                case RESUMED -> files.resume();
                case FAILING -> files.store().setFailing(true);
                case SLOW -> files.disk().setMode(DiskLatency.Mode.SLOW);
                case HANGING -> files.disk().setMode(DiskLatency.Mode.HANGING);
                case FROZEN -> files.disk().setMode(DiskLatency.Mode.FROZEN);
                case SOUND -> files.repairDisk();
                case ACCEPT_STALE -> files.acceptStaleFiles();
                case NEVER_WAITS -> files.neverWait();
                case DOWNGRADED -> files.restart(false);
                case UPGRADED -> files.restart(true);
            }
        }

        @Override
        public String text() {
            return "files " + nodeId + " " + ScenarioKeywords.of(verb);
        }
    }

    /** An action on a QDevice or a qnetd server; see {@link QdeviceScenarioActions}. */
    non-sealed interface QdeviceAction extends ScenarioAction {
        void applyTo(QdeviceSimulation devices);

        @Override
        default void apply(ScenarioRun run) {
            run.devices().ifPresent(this::applyTo);
        }
    }

    /** An action on the HA stack; see {@link HaScenarioActions}. */
    non-sealed interface HaAction extends ScenarioAction {
        void applyTo(HaSimulation ha);

        /** Returns the nodes that the action names. */
        default List<Integer> nodeIds() {
            return List.of();
        }

        @Override
        default void apply(ScenarioRun run) {
            run.ha().ifPresent(this::applyTo);
        }
    }

    /** Sets the expected votes manually, as {@code corosync-quorumtool -e} does. */
    record ExpectedVotes(int votes, int nodeId) implements ScenarioAction {
        @Override
        public void apply(ScenarioRun run) {
            run.onOperator(nodeId);
            run.cluster().node(nodeId).input(running -> {
                StatusCode status =
                        running.setExpectedVotes(run.cluster().node(nodeId).clockNanos(), votes);
                run.note(
                        nodeId,
                        "expected votes manually set to " + votes
                                + (status == StatusCode.OK ? "" : ": refused, " + status));
            });
        }

        @Override
        public String text() {
            return "expect " + votes + " on " + nodeId;
        }
    }

    /**
     * Gives all machines a new authkey, enables encryption if it was off, and then asks one node to make all nodes
     * reload.
     */
    record Rekey(int nodeId) implements ScenarioAction {
        @Override
        public void apply(ScenarioRun run) {
            run.cluster().changeKeys();
            run.cluster().node(nodeId).reload();
        }

        @Override
        public String text() {
            return "rekey on " + nodeId;
        }
    }

    /** Changes how much the clients send from now on. */
    record ChangeTraffic(TrafficProfile traffic) implements ScenarioAction {
        @Override
        public void apply(ScenarioRun run) {
            run.changeTraffic(traffic);
        }

        @Override
        public String text() {
            return "traffic " + ScenarioKeywords.of(traffic);
        }
    }

    /** Asserts a condition. The run fails if it does not hold. */
    record Check(ScenarioAssertion condition) implements ScenarioAction {
        @Override
        public void apply(ScenarioRun run) {
            run.demand(condition);
        }

        @Override
        public String text() {
            return "check " + condition.text();
        }
    }

    /** Removes all faults and starts all nodes. From then on, the cluster must form one ring within a bounded time. */
    record Repair() implements ScenarioAction {
        @Override
        public void apply(ScenarioRun run) {
            SimulatedCluster cluster = run.cluster();
            cluster.setFaults(SimulatedCluster.PathSelection.ALL, faults -> PathFaults.NONE);
            run.restoreMtus();
            run.ha().ifPresent(HaSimulation::repair);
            for (SimulatedNode node : cluster.nodes()) {
                node.slowCpu(0);
                node.driftClock(0);
                node.setAddressed(true);
                node.reject(0, false);
                node.disk().setFault(SimulatedDisk.Fault.NONE);
                if (node.isPaused()) {
                    node.resume();
                }
                if (!node.isRunning() && run.ha().isEmpty()) {
                    node.start();
                }
            }
            run.repairFiles();
            run.devices().ifPresent(QdeviceSimulation::repair);
            run.repaired();
        }

        @Override
        public String text() {
            return "repair";
        }
    }
}
