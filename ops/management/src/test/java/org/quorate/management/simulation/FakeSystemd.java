package org.quorate.management.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.quorate.config.reading.ConfigurationResult;
import org.quorate.host.StandardPaths;
import org.quorate.management.OperationException;
import org.quorate.management.join.StartupConfigFetcher;

/** The systemd of a simulated machine, with the dependencies and conditions of the packaged units. */
final class FakeSystemd {
    static final String DEVICE = "corosync-qdevice";
    static final String DEVICE_STORE = "/etc/corosync/qdevice/net/nssdb";

    private static final String DEVICE_ENABLED = "/etc/systemd/corosync-qdevice.enabled";

    /** What systemctl prints about units that are not simulated, by questions such as {@code is-active web.service}. */
    final Map<String, String> answers = new HashMap<>(Map.of("show *", ""));

    private final FakeNode node;
    private boolean isDeviceRunning;

    FakeSystemd(FakeNode node) {
        this.node = node;
    }

    boolean isDeviceRunning() {
        return isDeviceRunning;
    }

    /** Returns whether the command succeeds. */
    boolean systemctl(List<String> arguments) {
        List<String> units =
                arguments.stream().skip(1).filter(word -> !word.startsWith("-")).toList();
        switch (arguments.getFirst()) {
            case "start" -> {
                return startAll(units);
            }
            case "restart" -> {
                units.forEach(this::stop);
                return startAll(units);
            }
            case "stop" -> units.forEach(this::stop);
            case "enable" -> node.put(DEVICE_ENABLED, "");
            case "disable" -> {
                node.disk.remove(DEVICE_ENABLED);
                stop(DEVICE);
            }
            case "try-reload-or-restart" -> {
                assertThat(units).singleElement().isIn("sshd", "pveproxy");
                node.console(false).print("[" + units.getFirst() + " is reloaded]");
            }
            default -> throw new AssertionError("systemctl " + arguments + " is not simulated");
        }
        return true;
    }

    private boolean startAll(List<String> units) {
        if (units.contains("pve-cluster")) {
            node.pmxcfs.start();
        }
        if (units.contains(FakeHaManager.UNIT)) {
            node.ha.start();
        }
        // pve-cluster wants corosync, but does not fail with it.
        boolean hasCorosync = (!units.contains("pve-cluster") && !units.contains("corosync")) || startCorosync(true);
        return (hasCorosync || !units.contains("corosync")) && (!units.contains(DEVICE) || startDevice());
    }

    /** @param catchesUp whether {@code pvecm catchup} runs first, as the unit has it */
    boolean startCorosync(boolean catchesUp) {
        if (node.corosync != null
                || node.files.content(StandardPaths.COROSYNC_CONF).isEmpty()) {
            return true;
        }
        boolean wasMember = node.disk.containsKey(FakePmxcfs.CLUSTER_MARKER)
                || node.disk.containsKey("/var/lib/pve-cluster/removed");
        if (catchesUp && wasMember && isRemoved()) {
            return false;
        }
        if (!(node.environment.read(StandardPaths.COROSYNC_CONF) instanceof ConfigurationResult.Accepted accepted)) {
            return false;
        }
        node.corosync = new FakeCorosync(node, accepted);
        node.cluster.formRings();
        if (node.disk.containsKey(DEVICE_ENABLED)) {
            boolean _ = startDevice();
        }
        return true;
    }

    private boolean isRemoved() {
        try {
            StartupConfigFetcher fetcher =
                    new StartupConfigFetcher(new FakeProcess(node, FakeProcess.Role.UNIT).managedHost);
            fetcher.run(node.console(false));
            return fetcher.removal().isPresent();
        } catch (IOException e) {
            // The unit starts corosync after any exit status but that of a removed node.
            node.console(false).warn(OperationException.of(e).text());
            return false;
        }
    }

    private boolean startDevice() {
        if (node.confOnDisk().deviceVotes() == 0) {
            return true;
        }
        isDeviceRunning =
                node.corosync != null && node.corosync.hasDeviceConfigured() && node.disk.containsKey(DEVICE_STORE);
        node.cluster.formRings();
        return isDeviceRunning;
    }

    void stop(String unit) {
        switch (unit) {
            case "pve-cluster" -> node.pmxcfs.stop();
            case "corosync" -> {
                node.corosync = null;
                isDeviceRunning = false;
            }
            case FakeHaManager.UNIT -> node.ha.stop();
            case DEVICE -> isDeviceRunning = false;
            default -> throw new AssertionError("the unit " + unit + " is not simulated");
        }
        node.cluster.formRings();
    }
}
