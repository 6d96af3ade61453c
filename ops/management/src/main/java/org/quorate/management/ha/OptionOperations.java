package org.quorate.management.ha;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.quorate.ha.HaException;
import org.quorate.ha.config.ClusterOptions;
import org.quorate.ha.config.Section;
import org.quorate.ha.config.SectionFile;
import org.quorate.ha.config.SectionFormat;
import org.quorate.ha.lease.LeaseTimes;
import org.quorate.ha.status.GuardReport;
import org.quorate.management.OperatorConsole;
import org.quorate.management.ValidatedParameters;
import org.quorate.management.peer.ApiJson;

/** Reads and changes the options of the cluster. */
record OptionOperations(HaFiles files, OperatorConsole console) {
    /** The printed default is accepted too, so that a client can write back what it has read. */
    static boolean meansDefaultTime(String value) {
        return List.of("default", Integer.toString(LeaseTimes.DEFAULT_FAILOVER_SECONDS))
                .contains(value.strip());
    }

    /** Returns the settings with their defaults filled in. */
    ObjectNode read() {
        ClusterOptions options = files.store.readOptions();
        return ApiJson.object()
                .put("failover-time", options.usesLeases() ? Integer.toString(options.failoverSeconds()) : "off")
                .put("lease-in-vms", options.leasesInVirtualMachines() ? 1 : 0)
                .put("lease-port", options.port())
                .put("guest-order", options.guestOrderSeconds());
    }

    void set(ValidatedParameters parameters) {
        files.change("update HA options failed: ", () -> {
            SectionFile file = files.store.read(SectionFormat.OPTIONS);
            Section former = file.get(ClusterOptions.EMPTY.id()).orElse(ClusterOptions.EMPTY);
            Section updated = Sections.updated(former, parameters);
            if (updated.number("guest-order", 0) == 0) {
                updated = updated.without("guest-order");
            } else if (parameters.has("guest-order")) {
                files.requireQuorateManagers("the option 'guest-order'");
            }
            SectionFile changed = file.with(
                    meansDefaultTime(parameters.text("failover-time")) ? updated.without("failover-time") : updated);
            if (ClusterOptions.of(changed).port() != ClusterOptions.of(file).port()) {
                requireNoLeases(ClusterOptions.of(file));
            }
            files.store.write(changed);
            ClusterOptions options = ClusterOptions.of(changed);
            if (parameters.has("failover-time") && options.usesLeases() && !options.hasProxmoxTiming()) {
                console.warn(cost(options.failoverSeconds()));
            }
            if (parameters.has("failover-time")) {
                files.slowFailover(options).ifPresent(text -> console.warn("warning: " + text));
            }
        });
    }

    private String cost(int failoverSeconds) {
        Set<String> unfenced = new TreeSet<>(files.members.presence().keySet());
        unfenced.removeAll(files.store.readFenceTopologies().keySet());
        long patient = LeaseTimes.tolerance(LeaseTimes.DEFAULT_FAILOVER_SECONDS) / 1000;
        return "note: with a failover time of " + failoverSeconds + " s, a network outage of about "
                + LeaseTimes.tolerance(failoverSeconds) / 1000 + " s (default: " + patient
                + " s) interrupts the services of every node without a working fence device."
                + " They are paused, or killed if that is not safe.\nA node with a tested fence device still tolerates "
                + patient + " s if all nodes are cut off, but is powered off within " + failoverSeconds
                + " s if it is cut off from a majority, or once the ring has evicted it if that takes longer.\n"
                + (unfenced.isEmpty()
                        ? "Every node has a fence device."
                        : "Nodes without a fence device: " + String.join(", ", unfenced) + '.')
                + " To go back, run 'ha-manager options --failover-time default'.";
    }

    /** The guards do not change their port at the same moment, and one that is not heard loses its lease. */
    private void requireNoLeases(ClusterOptions options) {
        if (options.usesLeases()) {
            throw new HaException(
                    "the lease port can change only while leases are off; run 'ha-manager options --failover-time off' first");
        }
        files.members.presence().forEach((node, isPresent) -> {
            GuardReport guard = isPresent ? files.requiredLrmStatus(node).guard() : null;
            if (guard != null && guard.state().isLeased()) {
                throw new HaException(
                        "node '" + node + "' still has a lease; wait until 'ha-manager status' shows none");
            }
        });
    }
}
