package org.quorate.diagnosis.fact;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The state of one node, as that node sees it. It contains no secrets.
 *
 * @param nodeId the unsigned id that the node believes it has; 0 if it cannot determine it
 * @param version the Quorate version that collected these facts
 * @param takenMs the time of collection by the node's clock, in ms since the epoch
 * @param conf {@code null} if there is no corosync.conf or it could not be read
 * @param ring {@code null} if corosync does not answer; if it is running nevertheless, {@code unknown} contains
 *     {@link #RING}
 * @param programs those of {@link ProcessFacts#ENGINE} and {@link ProcessFacts#FILES} that are running
 * @param units the cluster's systemd units; empty without systemd
 * @param rules the suspect firewall rules, collected only while a link is down or loses packets
 * @param tree {@code null} on a node without pmxcfs, or if its state is unknown
 * @param device {@code null} without a QDevice
 * @param events the logged events, oldest first
 * @param log the last lines of corosync's log, oldest first
 * @param pveCluster the version of Proxmox's package pve-cluster; empty if it is not installed
 * @param newerPackages the packages of Proxmox VE that are newer than the node's release of Quorate
 * @param ha {@code null} on a node without HA services and HA events, and from a release without the HA manager
 * @param network {@code null} for a local cluster, and in an old report archive; the same holds for {@code services} and
 *     {@code identity}
 * @param qnetd {@code null} on a machine that is no qnetd server
 * @param preflight {@code null} without HA services or quorum, and in an old report archive
 * @param acknowledged the warnings that were acknowledged on this node
 * @param unknown what could not be determined, with the reason. The keys must not change: nodes of other
 *     releases match them, and they are the values of a metric label.
 */
public record NodeFacts(
        long nodeId,
        String host,
        String version,
        long takenMs,
        @Nullable ConfigFileFacts conf,
        @Nullable RingFacts ring,
        List<ProcessFacts> programs,
        List<SystemdUnitFacts> units,
        List<InterfaceFacts> adapters,
        List<PingResult> echoes,
        List<SuspectFirewallRule> rules,
        List<DiskFacts> disks,
        @Nullable CpuAndMemoryFacts machine,
        @Nullable PmxcfsFacts tree,
        @Nullable QdeviceFacts device,
        List<LoggedEvent> events,
        List<CollectedLogLine> log,
        String pveCluster,
        List<NewerPackage> newerPackages,
        @Nullable HaFacts ha,
        @Nullable NetworkFacts network,
        @Nullable ServiceFacts services,
        @Nullable IdentityFacts identity,
        @Nullable QnetdFacts qnetd,
        @Nullable PreflightFacts preflight,
        List<Acknowledgement> acknowledged,
        Map<String, UnknownReason> unknown) {
    public static final String RING = "the engine's state";
    public static final String COUNTERS = "the engine's counters";
    public static final String CLIENTS = "the engine's clients";
    public static final String QDISCS = "the queues";
    public static final String CONF = "corosync.conf";
    public static final String PROGRAMS = "processes";
    public static final String HISTORY = "the history";
    public static final String UNITS = "the services";
    public static final String TREE = "the cluster file system";
    public static final String DEVICE = "the quorum device";
    public static final String SERVICES = "the details of the services";
    public static final String QNETD = "qnetd";
    public static final String HA_FILES = "the HA files";
    public static final String FILES_HISTORY = "the events of the cluster file system";
    public static final String DEVICE_HISTORY = "the events of the QDevice";
    public static final String PREFLIGHT = "the HA preflight";
    public static final String HA_HISTORY = "the HA events";
    public static final String HA_UNITS = "the units of the HA services";
    public static final String HA_SERVICES = "the HA services";
    public static final String HA_STORAGE = "the storage of the HA services";
    public static final String INTERFACES = "the interfaces";
    public static final String PINGS = "loss, latency and MTU";
    public static final String ROUTES = "the routes";
    public static final String FIREWALL = "the firewall";
    public static final String DISKS = "the disks";
    public static final String IDENTITY = "the host name";
    public static final String ACKNOWLEDGEMENTS = "the acknowledgements";
    public static final String PVE_CLUSTER = "the version of pve-cluster";

    /** The keys of {@link #unknown} for a node about which nothing is known. */
    public static final List<String> ALL_PARTS = List.of(
            RING,
            COUNTERS,
            CLIENTS,
            QDISCS,
            CONF,
            PROGRAMS,
            HISTORY,
            UNITS,
            TREE,
            DEVICE,
            SERVICES,
            QNETD,
            HA_FILES,
            FILES_HISTORY,
            DEVICE_HISTORY,
            HA_HISTORY,
            HA_UNITS,
            HA_SERVICES,
            HA_STORAGE,
            INTERFACES,
            PINGS,
            ROUTES,
            FIREWALL,
            DISKS,
            IDENTITY,
            ACKNOWLEDGEMENTS,
            PVE_CLUSTER);

    /** Returns a builder for the facts of this host, collected at this time in ms since the epoch. */
    public static NodeFactsBuilder builder(String host, long takenMs) {
        return new NodeFactsBuilder(host, takenMs);
    }

    /** Returns the facts of a node about which nothing could be determined. */
    public static NodeFacts unknown(String host, long nowMs, String reason) {
        return builder(host, nowMs)
                .unknown(new TreeMap<>(
                        ALL_PARTS.stream().collect(Collectors.toMap(part -> part, _ -> UnknownReason.of(reason)))))
                .build();
    }

    /** Returns whether the probe of this part timed out although it got its share of CPU time. */
    public boolean hasTimedOut(String part) {
        return UnknownReason.TIMED_OUT.equals(unknown.get(part));
    }

    /** Returns these facts with the result of a preflight. */
    public NodeFacts withPreflight(PreflightFacts result) {
        return with(result, unknown);
    }

    /** Returns these facts with the reason why the preflight has no result. */
    public NodeFacts withUnknownPreflight(String reason) {
        Map<String, UnknownReason> missing = new TreeMap<>(unknown);
        missing.put(PREFLIGHT, UnknownReason.of(reason));
        return with(null, missing);
    }

    private NodeFacts with(@Nullable PreflightFacts preflight, Map<String, UnknownReason> unknown) {
        return new NodeFacts(
                nodeId,
                host,
                version,
                takenMs,
                conf,
                ring,
                programs,
                units,
                adapters,
                echoes,
                rules,
                disks,
                machine,
                tree,
                device,
                events,
                log,
                pveCluster,
                newerPackages,
                ha,
                network,
                services,
                identity,
                qnetd,
                preflight,
                acknowledged,
                unknown);
    }

    /** Returns the running configuration or, if corosync is not running, the one that it would start with. */
    public CorosyncSettings settings() {
        return ring != null ? ring.settings() : written();
    }

    /** Returns the settings in corosync.conf; they are empty if there is no such file. */
    public CorosyncSettings written() {
        return conf != null ? conf.settings() : CorosyncSettings.NONE;
    }

    public Optional<ProcessFacts> program(String name) {
        return programs.stream().filter(each -> each.name().equals(name)).findFirst();
    }

    /**
     * Returns the systemd unit with this name.
     *
     * @param name the name without {@code .service}
     */
    public Optional<SystemdUnitFacts> unit(String name) {
        return units.stream().filter(each -> each.name().equals(name)).findFirst();
    }

    /** Returns whether the node has this unit. Also returns true if systemd did not answer. */
    public boolean mayHaveUnit(String name) {
        return unit(name).isPresent() || unknown.containsKey(UNITS);
    }

    /** Returns the links to other nodes; the list is empty if corosync does not answer. */
    public List<LinkFacts> links() {
        return ring == null ? List.of() : ring.links();
    }

    public Optional<LinkFacts> link(long node, int link) {
        return links().stream()
                .filter(each -> each.node() == node && each.link() == link)
                .findFirst();
    }

    public Optional<PingResult> echo(long node, int link) {
        return echoes.stream()
                .filter(each -> each.node() == node && each.link() == link)
                .findFirst();
    }

    /** Returns a node's numeric address on a link, as this node sees it, or an empty string if it is unknown. */
    public String addressOf(long node, int link) {
        String running = "";
        for (LinkFacts each : links()) {
            if (each.link() == link && (each.node() == node || node == nodeId)) {
                running = each.node() == node ? each.remote() : each.local();
                break;
            }
        }
        if (!running.isEmpty()) {
            return running;
        }
        String listed =
                settings().node(node).map(each -> each.addresses().get(link)).orElse("");
        return conf == null ? listed : conf.resolved().getOrDefault(listed, listed);
    }

    /** Returns the interface that has this node's address on a link. */
    public Optional<InterfaceFacts> adapter(int link) {
        String own = addressOf(nodeId, link);
        return adapters.stream()
                .filter(each -> each.addresses().containsKey(own))
                .findFirst();
    }

    /** Returns whether the local corosync.conf is that of another cluster, and only /etc/pve lists this machine. */
    public boolean hasForeignConf() {
        String name = "totem.cluster_name";
        return tree != null
                && !tree.changing()
                && !written().nodes().isEmpty()
                && !written().text(name).equals(tree.settings().text(name))
                && written().nodes().stream().noneMatch(node -> node.name().equals(host))
                && tree.settings().nodes().stream().anyMatch(node -> node.name().equals(host));
    }

    /** Returns whether the machine has no corosync.conf, no running corosync, and no cluster in its /etc/pve, which it may lack. */
    public boolean hasNoCluster() {
        return conf == null
                && ring == null
                && !unknown.containsKey(CONF)
                && (tree == null
                        ? !unknown.containsKey(TREE)
                        : tree.isAnswering()
                                && tree.settings().nodes().isEmpty()
                                && !tree.changing()
                                && !tree.hasJoinJournal());
    }

    public boolean isOverloaded() {
        return machine != null && machine.isOverloaded();
    }

    /**
     * Returns {@link #takenMs} without the delay by an overload. Measure the age of a heartbeat against this time,
     * because the heartbeat may have been read before that delay.
     */
    public long undelayedMs() {
        return takenMs
                - (machine == null || machine.runQueue() == null
                        ? 0
                        : machine.runQueue().delayedMs());
    }

    public boolean castsQdeviceVote() {
        return ring != null && ring.votes() != null && ring.votes().flags().contains("device_cast_vote");
    }

    /** Returns whether this machine is a qnetd and no cluster node. */
    public boolean isOnlyQnetd() {
        return qnetd != null && conf == null && ring == null && !unknown.containsKey(CONF);
    }

    /**
     * Returns the machine's qnetd, unless it is an idle one on a cluster node. Debian's package starts one wherever it is
     * installed.
     */
    public @Nullable QnetdFacts usedQnetd() {
        return qnetd != null
                        && (isOnlyQnetd()
                                || qnetd.clusterCount() > 0
                                || (!qnetd.absent().isEmpty()
                                        && unit(QnetdFacts.UNIT)
                                                .filter(SystemdUnitFacts::enabled)
                                                .isPresent()))
                ? qnetd
                : null;
    }

    public boolean isQuorate() {
        return ring != null && ring.quorate();
    }

    /** Returns whether /etc/pve is mounted and has quorum, so that its files are current. */
    public boolean isTreeWritable() {
        return tree != null && tree.state() == PmxcfsFacts.State.WRITABLE;
    }

    /** Returns whether /etc/pve follows the cluster. It looks writable also in local mode, and after a full disk has put it out of the group. */
    public boolean hasCurrentFiles() {
        return tree != null
                && isTreeWritable()
                && !(tree.isLocal() && !tree.settings().nodes().isEmpty())
                && (tree.replication() == null || !tree.replication().mode().matches("LEAVE|.*ERROR"));
    }

    /** Returns whether this node's /etc/pve is current, and marks the node with this name as off on purpose. */
    public boolean marksOff(String name) {
        return isTreeWritable()
                && tree != null
                && tree.view() != null
                && tree.view().markedOff().contains(name);
    }

    /** Returns this node's copy of the HA state, if HA services are configured and /etc/pve can be read. */
    public Optional<HaClusterState> haState() {
        return Optional.ofNullable(ha).map(HaFacts::state);
    }

    /** Returns the events of this node's HA daemons, oldest first. */
    public List<HaFacts.Event> haEvents() {
        return ha == null ? List.of() : ha.events();
    }

    /** Returns what the node shows of the HA services and daemons, which is empty if it has not said. */
    public HaLocalFacts haLocal() {
        return Optional.ofNullable(ha).map(HaFacts::local).orElse(HaLocalFacts.NONE);
    }

    /** Returns the units that run the HA managers on this node: those of Proxmox VE if it has them, and otherwise Quorate's. */
    public List<SystemdUnitFacts> haUnits() {
        List<SystemdUnitFacts> proxmox = units.stream()
                .filter(each -> SystemdUnitFacts.PROXMOX_HA.contains(each.name()) && !each.masked())
                .toList();
        List<SystemdUnitFacts> own = unit(SystemdUnitFacts.HA).stream().toList();
        return proxmox.isEmpty() || own.stream().anyMatch(SystemdUnitFacts::isActive) ? own : proxmox;
    }

    /** Returns the last new ring that lacked another node which the ring before it had, unless that node has joined again. */
    public Optional<LoggedEvent> lastDeparture(long node) {
        return events.stream()
                .filter(event -> event.left().contains(node) || event.joined().contains(node))
                .reduce((_, later) -> later)
                .filter(event -> !event.joined().contains(node));
    }

    /** Returns the events of one kind that are more recent than {@code within}. */
    public List<LoggedEvent> recent(LoggedEvent.Kind kind, Duration within) {
        return events.stream()
                .filter(each -> each.kind() == kind && takenMs - each.atMs() < within.toMillis())
                .toList();
    }

    /** Returns whether a running pmxcfs is missing from its group, as it is after an eviction. */
    public boolean isPmxcfsOutOfGroup() {
        return ring != null
                && program(ProcessFacts.FILES).isPresent()
                && !ring.groups().getOrDefault(RingFacts.TREE_GROUP, List.of()).contains(nodeId);
    }

    /** Returns whether a disk hung at about this time, by the node's clock. The end of a hang can be logged 11 s late. */
    public boolean hadHangingDisk(long atMs) {
        return events.stream()
                .anyMatch(event -> event.isDiskHang()
                        && atMs >= event.atMs() - event.amount() - 11_000
                        && atMs <= event.atMs() + 1000);
    }
}
