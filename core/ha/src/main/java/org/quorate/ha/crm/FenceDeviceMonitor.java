package org.quorate.ha.crm;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.quorate.ha.HaException;
import org.quorate.ha.HaTimes;
import org.quorate.ha.config.FenceDevice;
import org.quorate.ha.config.FenceTopology;
import org.quorate.ha.config.FenceTopology.Level;
import org.quorate.ha.fencing.LeaseMode;
import org.quorate.ha.spi.HaEnvironment;
import org.quorate.ha.spi.HaEvent;
import org.quorate.ha.spi.Machine.PowerOutcome;
import org.quorate.ha.status.FenceDeviceState;
import org.quorate.ha.status.FenceDeviceStates;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.NodeState;
import org.quorate.ha.status.QuorumRelaxation;

/**
 * Asks the fence devices for the power of their nodes. A device is used and believed only after it has reported its running node as on. One
 * that points at an unused outlet always says "off", and would release services that still run.
 */
final class FenceDeviceMonitor {
    static final long RETEST_MILLIS = 600_000;
    static final long RETRY_MILLIS = 60_000;
    private static final int MAX_CONCURRENT_TESTS = 4;

    /**
     * A query for the power.
     *
     * @param isTest whether the node was running when it began
     */
    private record Query(FenceLevelAction call, boolean isTest) {}

    /** The timestamp of a node's lrm_status, and the time, at which a test has answered "off". */
    private record Suspicion(long lrmTimestamp, long sinceMillis) {}

    private final HaEnvironment env;
    private final ManagerStatus status;
    private final FenceDeviceStates states;
    private final LeaseMode leases;
    private final Map<Level, Query> pending = new LinkedHashMap<>();
    private final Map<Level, Query> ended = new LinkedHashMap<>();
    private final Map<FenceDevice, Suspicion> suspects = new LinkedHashMap<>();
    private Map<String, FenceTopology> topologies = Map.of();

    FenceDeviceMonitor(HaEnvironment env, ManagerStatus status, LeaseMode leases) {
        this.env = env;
        this.status = status;
        this.states = status.fenceDevices;
        this.leases = leases;
    }

    /** Returns whether a query has ended since the last round. */
    boolean hasNews() {
        return pending.values().stream().anyMatch(query -> query.call().hasEnded());
    }

    FenceTopology topologyOf(String node) {
        return topologies.getOrDefault(node, FenceTopology.NONE);
    }

    /** Returns the levels that may be used for the node, with those first that have passed their last test. */
    List<Level> trustedLevels(String node) {
        return states.levels(topologyOf(node), FenceDeviceState::isTrusted).stream()
                .sorted(Comparator.comparing(level -> !isWorking(level)))
                .toList();
    }

    boolean hasWorkingLevel(String node) {
        return states.hasLevel(topologyOf(node), FenceDeviceState::isWorking);
    }

    private boolean isWorking(Level level) {
        return level.devices().stream().allMatch(device -> states.of(device).isWorking());
    }

    private boolean isRunning(String node) {
        return env.view().isPresent(node) || leases.isHeard(node);
    }

    /**
     * Returns the timestamp of the node's lrm_status, if a trusted level has reported it as off and it has not been back since. A node that
     * has written since the query has been switched on again, and may run services behind a cut.
     */
    OptionalLong offSince(String node) {
        return trustedLevels(node).stream()
                .map(ended::get)
                .filter(query ->
                        query != null && !query.isTest() && query.call().isOff() && !isRunning(node))
                .mapToLong(query -> query.call().lrmTimestamp())
                .filter(timestamp -> timestamp == env.store().readLrmTimestamp(node))
                .findFirst();
    }

    /** Collects the answers, and begins the queries that are due. */
    void round() {
        topologies = env.store().readFenceTopologies();
        List<Level> levels = topologies.values().stream()
                .flatMap(topology -> topology.levels().stream())
                .sorted(Comparator.comparingLong(this::lastBegan))
                .toList();
        List<FenceDevice> devices = devices();
        states.retain(devices);
        suspects.keySet().retainAll(devices);
        pending.keySet().retainAll(levels);
        ended.keySet().retainAll(levels);
        for (Level level : levels) {
            try {
                if (!refuseDuplicates(level)) {
                    advance(level);
                }
            } catch (HaException failure) {
                env.log()
                        .warn("unable to ask the fence device of node '" + level.node() + "' - "
                                + failure.getMessage());
            }
        }
    }

    /** Records the result of a {@link MasterDeviceTester}. Returns false if the CRM command is of another kind. */
    boolean accept(String command) {
        for (FenceDevice device : devices()) {
            // A late result must not restore the trust that the master has withdrawn meanwhile.
            // Only a master that reads the result itself knows that its node was running.
            MasterDeviceTester.resultIn(command, device)
                    .filter(state -> !state.isTrusted() || MasterDeviceTester.isNeededIn(states.of(device)))
                    .filter(state -> state.isWorking() || device.node().equals(env.node()))
                    .ifPresent(state -> change(device, state, ""));
        }
        return MasterDeviceTester.isResult(command);
    }

    private List<FenceDevice> devices() {
        return topologies.values().stream()
                .flatMap(topology -> topology.devices().stream())
                .toList();
    }

    /** The longest wait comes first, so that devices that time out cannot keep the others from their tests. */
    private long lastBegan(Level level) {
        Query last = ended.get(level);
        return last == null ? Long.MIN_VALUE : last.call().beganAtMillis();
    }

    /**
     * A section that was copied for a second node passes its test, but would switch off the first node, and release the services of the
     * second. Nothing shows which copy is right, unless one is left over from a former member.
     */
    private boolean refuseDuplicates(Level level) {
        List<FenceDevice> copies = level.devices().stream()
                .filter(device -> env.view().members().keySet().stream()
                        .anyMatch(node -> topologyOf(node).duplicateOf(device).isPresent()))
                .toList();
        if (copies.isEmpty()) {
            return false;
        }
        copies.forEach(device -> change(device, FenceDeviceState.DUPLICATE, ""));
        pending.remove(level);
        ended.remove(level);
        return true;
    }

    private void advance(Level level) {
        if (!level.missing().isEmpty()) {
            level.devices()
                    .forEach(device -> change(device, FenceDeviceState.INCOMPLETE, String.join(", ", level.missing())));
            return;
        }
        Query query = pending.get(level);
        if (query != null && query.call().hasEnded()) {
            pending.remove(level);
            ended.put(level, query);
            level.devices().forEach(device -> judge(device, query));
        }
        level.devices().forEach(this::settleSuspicion);
        if (!pending.containsKey(level) && isDue(level)) {
            pending.put(
                    level,
                    new Query(FenceLevelAction.begin(env, level, env.machine()::queryPower), isRunning(level.node())));
        }
    }

    private boolean isDue(Level level) {
        String node = level.node();
        Query last = ended.get(level);
        boolean isTest = isRunning(node);
        long age = last == null || last.isTest() != isTest
                ? Long.MAX_VALUE
                : env.clock().monotonicMillis() - last.call().beganAtMillis();
        if (isTest) {
            return pending.size() < MAX_CONCURRENT_TESTS && age >= (isWorking(level) ? RETEST_MILLIS : RETRY_MILLIS);
        }
        return trustedLevels(node).contains(level)
                && age >= HaTimes.IDLE_ROUND
                && (status.activeServicesOf(node) > 0
                        || status.stateOf(node) == NodeState.FENCE
                        || (isPeerInMaintenance(node) && offSince(node).isEmpty()));
    }

    /** Returns whether the node is in maintenance, in a cluster with two_node. */
    boolean isPeerInMaintenance(String node) {
        return status.stateOf(node) == NodeState.MAINTENANCE
                && env.view().votes().relaxation() == QuorumRelaxation.TWO_NODE;
    }

    private void judge(FenceDevice device, Query query) {
        PowerOutcome outcome = query.call().outcomeOf(device);
        FenceDeviceState before = states.of(device);
        if (outcome.isUnsuitable()) {
            change(device, FenceDeviceState.UNSUITABLE, outcome.failure());
        } else if (query.isTest() && outcome.equals(PowerOutcome.ON)) {
            suspects.remove(device);
            change(device, FenceDeviceState.TESTED, "");
        } else if (query.isTest() && isRunning(device.node())) {
            if (outcome.equals(PowerOutcome.OFF)) {
                suspects.putIfAbsent(
                        device,
                        new Suspicion(
                                env.store().readLrmTimestamp(device.node()),
                                env.clock().monotonicMillis()));
            } else if (before != FenceDeviceState.TESTED_BY_PEER
                    || !device.node().equals(env.node())) {
                change(device, before.withoutAnswer(), outcome.failure());
            }
        }
    }

    /** A node that has just lost its power stays a member for some seconds. Its device is wrong only if the node outlives the answer. */
    private void settleSuspicion(FenceDevice device) {
        Suspicion suspicion = suspects.get(device);
        if (suspicion == null) {
            return;
        }
        if (device.node().equals(env.node())
                || suspicion.lrmTimestamp() != env.store().readLrmTimestamp(device.node())
                || env.clock().monotonicMillis() - suspicion.sinceMillis() >= RETRY_MILLIS) {
            suspects.remove(device);
            change(device, FenceDeviceState.REPORTS_OFF, "");
        } else if (!isRunning(device.node())) {
            suspects.remove(device);
        }
    }

    private void change(FenceDevice device, FenceDeviceState state, String detail) {
        if (states.of(device) == state) {
            return;
        }
        states.put(device, state);
        String text = "the " + device + ' ' + state.description() + (detail.isEmpty() ? "" : " - " + detail);
        if (state.isWorking()) {
            env.log().info(text);
        } else {
            env.log().warn(text);
            env.event(HaEvent.Kind.FENCE_DEVICE_FAILED, "", device.node(), text);
        }
    }
}
