package org.quorate.management.ha;

import com.fasterxml.jackson.databind.node.ObjectNode;
import org.quorate.ha.HaException;
import org.quorate.ha.config.ClusterOptions;
import org.quorate.ha.config.Section;
import org.quorate.ha.config.SectionFile;
import org.quorate.ha.config.SectionFormat;
import org.quorate.ha.status.GuardReport;
import org.quorate.management.ValidatedParameters;
import org.quorate.management.peer.ApiJson;

/** Reads and changes the settings of leases. */
record OptionOperations(HaFiles files) {
    /** Returns the settings with their defaults filled in. */
    ObjectNode read() {
        ClusterOptions options = files.store.readOptions();
        return ApiJson.object()
                .put("failover-time", options.usesLeases() ? Integer.toString(options.failoverSeconds()) : "off")
                .put("lease-in-vms", options.leasesInVirtualMachines() ? 1 : 0)
                .put("lease-port", options.port());
    }

    void set(ValidatedParameters parameters) {
        files.change("update HA options failed: ", () -> {
            SectionFile file = files.store.read(SectionFormat.OPTIONS);
            Section former = file.get(ClusterOptions.EMPTY.id()).orElse(ClusterOptions.EMPTY);
            SectionFile changed = file.with(Sections.updated(former, parameters));
            if (ClusterOptions.of(changed).port() != ClusterOptions.of(file).port()) {
                requireNoLeases(ClusterOptions.of(file));
            }
            files.store.write(changed);
        });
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
