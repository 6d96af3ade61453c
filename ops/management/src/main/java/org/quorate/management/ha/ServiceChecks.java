package org.quorate.management.ha;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.base.IpAddress;
import org.quorate.base.wire.SurrogateEscape;
import org.quorate.ha.HaException;
import org.quorate.ha.ResourceOption;
import org.quorate.ha.ResourceType;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.config.PropertyValues;
import org.quorate.ha.config.RequestedState;
import org.quorate.ha.config.Resource;
import org.quorate.ha.config.Section;
import org.quorate.ha.config.SectionFormat;
import org.quorate.ha.status.ServiceEntry;
import org.quorate.ha.status.ServiceState;
import org.quorate.management.OperationException;
import org.quorate.management.OperatorConsole;
import org.quorate.management.ValidatedParameters;
import org.quorate.management.conf.EditableCorosyncConf;
import org.quorate.management.conf.NodelistEntry;

/** Checks the types and the properties of a resource that only Quorate has. Each method throws {@link HaException} to refuse. */
record ServiceChecks(HaFiles files, HaHost host) {
    private static final Path OCF_AGENTS = Path.of("/usr/lib/ocf/resource.d");
    private static final String COROSYNC_CONF = "corosync.conf";

    /** Checks the id of a new {@code ip} or {@code ocf} resource. */
    void checkNew(String sid, ValidatedParameters parameters, OperatorConsole console) {
        SectionFormat.refuseId(ServiceIds.type(sid), ServiceIds.name(sid)).ifPresent(problem -> {
            throw new HaException(problem);
        });
        if (ServiceIds.isAddress(sid)) {
            requireNoNodeAddress(IpAddress.of(ServiceIds.name(sid)));
        }
        if (ServiceIds.type(sid).equals(ServiceIds.OCF_TYPE) && !parameters.has("agent")) {
            throw new HaException("an ocf resource needs --agent PROVIDER:NAME, such as heartbeat:Filesystem");
        }
        files.requireQuorateManagers("resources of the type " + ServiceIds.type(sid));
        // On a named interface, a floating address may well be the only one of its subnet.
        if (ServiceIds.isAddress(sid) && !parameters.has("interface")) {
            files.members.presence().forEach((node, isPresent) -> {
                if (isPresent) {
                    requireDispensable(IpAddress.of(ServiceIds.name(sid)), node, console);
                }
            });
        }
    }

    void checkProperties(String sid, ValidatedParameters parameters) {
        List<String> given =
                HaParameters.SERVICE_OPTIONS.stream().filter(parameters::has).toList();
        for (String key : given) {
            try {
                requireApplicable(sid, key);
                String _ = PropertyValues.check(
                        ServiceIds.type(sid), key, parameters.text(key).strip());
            } catch (HaException e) {
                throw new HaException("invalid parameter '" + key + "': " + e.getMessage(), e);
            }
        }
        if (parameters.has("agent")) {
            Path agent = OCF_AGENTS.resolve(parameters.text("agent").strip().replace(':', '/'));
            if (!host.agents().isExecutable(agent)) {
                throw new HaException(
                        "invalid parameter 'agent': " + agent
                                + " is not an executable file on this node; install it, or the package resource-agents, on all nodes");
            }
        }
        if (!given.isEmpty()) {
            files.requireQuorateManagers("the property '" + given.getFirst() + "'");
        }
        new PauseStorageCheck(files, host).check(sid, parameters);
    }

    private static void requireApplicable(String sid, String key) {
        List<String> types =
                ResourceType.words(type -> type.has(ResourceOption.find(key).orElseThrow()));
        HaException.require(
                types.contains(ServiceIds.type(sid)),
                "only resources of the type " + String.join(" or ", types) + " have it");
    }

    /** The driver finds what it has started by these properties, so it could neither stop nor contain that after a change. */
    void requireStoppedToRedefine(String sid, Section former, Section changed) {
        Optional<String> key = Stream.of("agent", "interface", "params")
                .filter(each -> !former.get(each).equals(changed.get(each)))
                .findFirst();
        if (key.isEmpty()) {
            return;
        }
        ServiceEntry entry = files.store.readManagerStatus().services.get(sid);
        if (entry != null
                && (entry.state != ServiceState.STOPPED
                        || Resource.of(former, null).state() == RequestedState.STARTED)) {
            throw new HaException("cannot change '" + key.get() + "' while '" + sid + "' may run; run 'ha-manager set "
                    + sid + " --state stopped' and wait until it has stopped");
        }
    }

    /** The guard takes a floating address away from an isolated node, which must not cut the node's own links. */
    private void requireNoNodeAddress(IpAddress address) {
        for (NodelistEntry node : ringNodes()) {
            node.addresses().values().forEach(text -> requireOther(address, text, "a ring address", node.name()));
        }
        ClusterMembers.file(host.files())
                .addresses()
                .forEach((name, text) -> requireOther(address, text, "the address", name));
    }

    /** A stop would cut the node off from the subnet, and the next start there would find no interface for the address. */
    private void requireDispensable(IpAddress address, String node, OperatorConsole console) {
        try {
            HaException.require(
                    !host.addresses().isOnlyInSubnet(node, address),
                    address + " is the only address of node '" + node + "' in its subnet, and HA would take it away;"
                            + " use an address that no machine has, or pass --interface if it is meant to float");
        } catch (IOException e) {
            console.warn("Make sure that " + address + " does not belong to " + node + ", which could not be asked: "
                    + e.getMessage());
        }
    }

    /**
     * Refuses an address unless the nodes show that no machine has it. A node that took the address of the gateway or of a storage server
     * would get its traffic. One outside the interface's subnets may belong to a machine behind a router, which no probe reaches.
     *
     * @param device the interface, or empty for the one whose subnet has the address
     */
    void requireUnused(IpAddress address, String device) {
        String action = "use the address " + address + ", because ";
        boolean isProbed = false;
        for (Map.Entry<String, Boolean> member : files.members.presence().entrySet()) {
            String node = member.getKey();
            if (!member.getValue()) {
                throw HaFiles.onlyRootCan(action + "the absent node '" + node + "' may have it");
            }
            AddressReports.Owners report;
            try {
                report = host.addresses().ownersOf(node, address);
            } catch (IOException e) {
                throw HaFiles.onlyRootCan(action + "node '" + node + "' cannot find out who has it: " + e.getMessage());
            }
            if (!report.owners().isEmpty()) {
                throw HaFiles.onlyRootCan(action + report.owners().getFirst() + " has it");
            }
            if (report.others().contains(device)) {
                throw HaFiles.onlyRootCan(action + "it is in no subnet of " + device + " on node '" + node
                        + "', and may belong to a machine elsewhere");
            }
            isProbed |= device.isEmpty()
                    ? !report.probed().isEmpty()
                    : report.probed().contains(device);
        }
        if (!isProbed) {
            throw HaFiles.onlyRootCan(action + "it is in no subnet of " + (device.isEmpty() ? "the nodes" : device)
                    + ", and may belong to a machine elsewhere");
        }
    }

    private static void requireOther(IpAddress address, String text, String role, String node) {
        if (address.equals(IpAddress.parseLikeLibc(text))) {
            throw new HaException(
                    address + " is " + role + " of node '" + node + "'; use an address that no machine has");
        }
    }

    private List<NodelistEntry> ringNodes() {
        Optional<String> text = host.files().read(COROSYNC_CONF);
        try {
            return text.isEmpty()
                    ? List.of()
                    : EditableCorosyncConf.parse("/etc/pve/" + COROSYNC_CONF, SurrogateEscape.encode(text.get()))
                            .nodes();
        } catch (OperationException e) {
            throw new UncheckedIOException(e);
        }
    }
}
