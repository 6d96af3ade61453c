package org.quorate.ha.crm;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.quorate.ha.HaException;
import org.quorate.ha.Keyword;
import org.quorate.ha.config.FenceDevice;
import org.quorate.ha.config.FenceTopology;
import org.quorate.ha.spi.HaEnvironment;
import org.quorate.ha.spi.Machine.PowerOutcome;
import org.quorate.ha.status.FenceDeviceState;
import org.quorate.ha.status.ManagerStatus;

/**
 * Tests those of the master's own fence devices that the master cannot reach, which is usual for a BMC that shares a network port with its
 * machine. Otherwise nobody could fence that master. The first other node does this, and reports with a CRM command.
 */
final class MasterDeviceTester {
    private static final String COMMAND = "fence-device-state ";

    private static final List<FenceDeviceState> NOT_REACHED_BY_MASTER =
            List.of(FenceDeviceState.FAILED, FenceDeviceState.UNREACHABLE, FenceDeviceState.TESTED_BY_PEER);

    /**
     * The last test of a device.
     *
     * @param outcome null once it has been reported
     */
    private record Test(long beganAtMillis, @Nullable Supplier<Optional<PowerOutcome>> outcome) {}

    private final HaEnvironment env;
    private final Map<FenceDevice, Test> tests = new HashMap<>();

    MasterDeviceTester(HaEnvironment env) {
        this.env = env;
    }

    /** Returns whether a device of the master that has this state is tested by a peer. */
    static boolean isNeededIn(FenceDeviceState state) {
        return NOT_REACHED_BY_MASTER.contains(state);
    }

    static boolean isResult(String command) {
        return command.startsWith(COMMAND);
    }

    /** Returns the state that a CRM command reports for the present configuration of this device. */
    static Optional<FenceDeviceState> resultIn(String command, FenceDevice device) {
        return command.startsWith(prefix(device))
                ? Keyword.find(
                        FenceDeviceState.class, command.substring(prefix(device).length()))
                : Optional.empty();
    }

    private static String prefix(FenceDevice device) {
        return COMMAND + device.id() + ' ' + device.fingerprint() + ' ';
    }

    /** Does the work of one round in which this CRM is not the master. */
    void round() {
        try {
            Map<String, FenceTopology> topologies = env.store().readFenceTopologies();
            if (topologies.isEmpty()) {
                return;
            }
            ManagerStatus status = env.store().readManagerStatus();
            String master = status.masterNode;
            List<FenceDevice> devices = master == null || !isFirstPeerOf(master)
                    ? List.of()
                    : topologies.getOrDefault(master, FenceTopology.NONE).devices().stream()
                            .filter(device -> isNeededIn(status.fenceDevices.of(device)))
                            .toList();
            tests.keySet().retainAll(devices);
            devices.forEach(device -> advance(device, status.fenceDevices.of(device)));
        } catch (HaException failure) {
            env.log().warn("unable to test the fence devices of the master - " + failure.getMessage());
        }
    }

    private boolean isFirstPeerOf(String master) {
        return env.view().isPresent(master)
                && env.view().members().keySet().stream()
                        .filter(node -> !node.equals(master) && env.view().isPresent(node))
                        .findFirst()
                        .equals(Optional.of(env.node()));
    }

    private void advance(FenceDevice device, FenceDeviceState state) {
        Test test = tests.get(device);
        long now = env.clock().monotonicMillis();
        long interval = state.isWorking() ? FenceDeviceMonitor.RETEST_MILLIS : FenceDeviceMonitor.RETRY_MILLIS;
        if (test == null || (test.outcome() == null && now - test.beganAtMillis() >= interval)) {
            tests.put(device, new Test(now, env.machine().queryPower(device)));
        } else if (test.outcome() != null) {
            test.outcome().get().ifPresent(outcome -> {
                tests.put(device, new Test(test.beganAtMillis(), null));
                report(device, state, outcome);
            });
        }
    }

    private void report(FenceDevice device, FenceDeviceState before, PowerOutcome outcome) {
        FenceDeviceState after = outcome.equals(PowerOutcome.ON)
                ? FenceDeviceState.TESTED_BY_PEER
                : outcome.equals(PowerOutcome.OFF) ? FenceDeviceState.REPORTS_OFF : before.withoutAnswer();
        if (after != before) {
            env.store().queueCommand(prefix(device) + after.word());
        }
    }
}
