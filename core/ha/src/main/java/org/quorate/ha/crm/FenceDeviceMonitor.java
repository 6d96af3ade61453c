package org.quorate.ha.crm;

import static java.util.Objects.requireNonNull;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.quorate.ha.HaException;
import org.quorate.ha.HaTimes;
import org.quorate.ha.config.FenceDevice;
import org.quorate.ha.fencing.LeaseMode;
import org.quorate.ha.spi.HaEnvironment;
import org.quorate.ha.spi.Machine;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.NodeState;

/**
 * Asks the fence devices for the power of their nodes. A device is tested once it has reported its running node as on. Only then is it
 * believed, or used, in place of a lease.
 */
final class FenceDeviceMonitor {
    private static final long RETEST_MILLIS = 600_000;
    private static final long RETRY_MILLIS = 60_000;
    private static final int MAX_CONCURRENT_TESTS = 4;

    /**
     * A call of an agent.
     *
     * @param isTest whether the node was present when it began
     * @param lrmTimestamp that of the node's lrm_status then; another one shows that the node has been back
     */
    private record Query(
            String fingerprint,
            boolean isTest,
            long lrmTimestamp,
            long beganAtMillis,
            Supplier<Optional<Machine.PowerOutcome>> outcome) {}

    private final HaEnvironment env;
    private final ManagerStatus status;
    private final LeaseMode leases;
    private final Map<String, Query> pending = new HashMap<>();
    private final Map<String, Query> ended = new HashMap<>();

    FenceDeviceMonitor(HaEnvironment env, ManagerStatus status, LeaseMode leases) {
        this.env = env;
        this.status = status;
        this.leases = leases;
    }

    /** Returns whether an agent has ended since the last round. */
    boolean hasNews() {
        return pending.values().stream().anyMatch(query -> query.outcome().get().isPresent());
    }

    boolean isTested(String node) {
        return status.testedDevices.containsKey(node);
    }

    /** Returns the timestamp of the node's lrm_status, if its tested device has reported it as off and it has not been back since. */
    OptionalLong offSince(String node) {
        Query query = ended.get(node);
        if (query == null || query.isTest()) {
            return OptionalLong.empty();
        }
        boolean isOff = query.fingerprint().equals(status.testedDevices.get(node))
                && query.outcome().get().equals(Optional.of(Machine.PowerOutcome.OFF))
                && !env.view().isPresent(node)
                && !leases.isHeard(node)
                && query.lrmTimestamp() == env.store().readLrmTimestamp(node);
        return isOff ? OptionalLong.of(query.lrmTimestamp()) : OptionalLong.empty();
    }

    /** Collects the answers, and begins the queries that are due. */
    void round() {
        Map<String, FenceDevice> devices = env.store().readFenceDevices();
        List.copyOf(pending.keySet()).forEach(this::collect);
        status.testedDevices.entrySet().removeIf(tested -> {
            FenceDevice device = devices.get(tested.getKey());
            return device == null || !device.fingerprint().equals(tested.getValue());
        });
        devices.forEach((node, device) -> {
            if (!pending.containsKey(node) && isDue(node, device)) {
                begin(node, device);
            }
        });
    }

    private void begin(String node, FenceDevice device) {
        try {
            pending.put(
                    node,
                    new Query(
                            device.fingerprint(),
                            env.view().isPresent(node),
                            env.store().readLrmTimestamp(node),
                            env.clock().monotonicMillis(),
                            env.machine().queryPower(device)));
        } catch (HaException failure) {
            env.log().warn("unable to ask the fence device of node '" + node + "' - " + failure.getMessage());
        }
    }

    private boolean isDue(String node, FenceDevice device) {
        Query last = ended.get(node);
        boolean isTest = env.view().isPresent(node);
        long age =
                last == null || last.isTest() != isTest || !last.fingerprint().equals(device.fingerprint())
                        ? Long.MAX_VALUE
                        : env.clock().monotonicMillis() - last.beganAtMillis();
        if (isTest) {
            return pending.size() < MAX_CONCURRENT_TESTS && age >= (isTested(node) ? RETEST_MILLIS : RETRY_MILLIS);
        }
        return isTested(node)
                && age >= HaTimes.IDLE_ROUND
                && !leases.isHeard(node)
                && (status.activeServicesOf(node) > 0 || status.stateOf(node) == NodeState.FENCE);
    }

    private void collect(String node) {
        Query query = requireNonNull(pending.get(node));
        Machine.PowerOutcome outcome = query.outcome().get().orElse(null);
        if (outcome == null) {
            return;
        }
        pending.remove(node);
        ended.put(node, query);
        if (!query.isTest() || !env.view().isPresent(node)) {
            return;
        }
        if (outcome.equals(Machine.PowerOutcome.ON)) {
            status.testedDevices.put(node, query.fingerprint());
        } else {
            status.testedDevices.remove(node);
            env.log()
                    .warn("the fence device of node '" + node + "' has failed its test - "
                            + (outcome.failure().isEmpty() ? "it reports the running node as off" : outcome.failure()));
        }
    }
}
