package org.quorate.diagnosis.fact;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Builds {@link NodeFacts}, which documents the components. One that is not set is empty, 0 or {@code null}. */
public final class NodeFactsBuilder {
    private final String host;
    private final long takenMs;
    private long nodeId;
    private String version = "";
    private @Nullable ConfigFileFacts conf;
    private @Nullable RingFacts ring;
    private List<ProcessFacts> programs = List.of();
    private List<SystemdUnitFacts> units = List.of();
    private List<InterfaceFacts> adapters = List.of();
    private List<PingResult> echoes = List.of();
    private List<SuspectFirewallRule> rules = List.of();
    private List<DiskFacts> disks = List.of();
    private @Nullable CpuAndMemoryFacts machine;
    private @Nullable PmxcfsFacts tree;
    private @Nullable QdeviceFacts device;
    private List<LoggedEvent> events = List.of();
    private List<CollectedLogLine> log = List.of();
    private String pveCluster = "";
    private List<NewerPackage> newerPackages = List.of();
    private @Nullable HaFacts ha;
    private @Nullable NetworkFacts network;
    private @Nullable ServiceFacts services;
    private @Nullable IdentityFacts identity;
    private @Nullable QnetdFacts qnetd;
    private @Nullable PreflightFacts preflight;
    private List<Acknowledgement> acknowledged = List.of();
    private Map<String, UnknownReason> unknown = Map.of();

    NodeFactsBuilder(String host, long takenMs) {
        this.host = host;
        this.takenMs = takenMs;
    }

    public NodeFactsBuilder nodeId(long nodeId) {
        this.nodeId = nodeId;
        return this;
    }

    public NodeFactsBuilder version(String version) {
        this.version = version;
        return this;
    }

    public NodeFactsBuilder conf(@Nullable ConfigFileFacts conf) {
        this.conf = conf;
        return this;
    }

    public NodeFactsBuilder ring(@Nullable RingFacts ring) {
        this.ring = ring;
        return this;
    }

    public NodeFactsBuilder programs(List<ProcessFacts> programs) {
        this.programs = programs;
        return this;
    }

    public NodeFactsBuilder units(List<SystemdUnitFacts> units) {
        this.units = units;
        return this;
    }

    public NodeFactsBuilder adapters(List<InterfaceFacts> adapters) {
        this.adapters = adapters;
        return this;
    }

    public NodeFactsBuilder echoes(List<PingResult> echoes) {
        this.echoes = echoes;
        return this;
    }

    public NodeFactsBuilder rules(List<SuspectFirewallRule> rules) {
        this.rules = rules;
        return this;
    }

    public NodeFactsBuilder disks(List<DiskFacts> disks) {
        this.disks = disks;
        return this;
    }

    public NodeFactsBuilder machine(@Nullable CpuAndMemoryFacts machine) {
        this.machine = machine;
        return this;
    }

    public NodeFactsBuilder tree(@Nullable PmxcfsFacts tree) {
        this.tree = tree;
        return this;
    }

    public NodeFactsBuilder device(@Nullable QdeviceFacts device) {
        this.device = device;
        return this;
    }

    public NodeFactsBuilder events(List<LoggedEvent> events) {
        this.events = events;
        return this;
    }

    public NodeFactsBuilder log(List<CollectedLogLine> log) {
        this.log = log;
        return this;
    }

    public NodeFactsBuilder packages(String pveCluster, List<NewerPackage> newerPackages) {
        this.newerPackages = newerPackages;
        this.pveCluster = pveCluster;
        return this;
    }

    public NodeFactsBuilder ha(@Nullable HaFacts ha) {
        this.ha = ha;
        return this;
    }

    public NodeFactsBuilder network(@Nullable NetworkFacts network) {
        this.network = network;
        return this;
    }

    public NodeFactsBuilder services(@Nullable ServiceFacts services) {
        this.services = services;
        return this;
    }

    public NodeFactsBuilder identity(@Nullable IdentityFacts identity) {
        this.identity = identity;
        return this;
    }

    public NodeFactsBuilder preflight(@Nullable PreflightFacts preflight) {
        this.preflight = preflight;
        return this;
    }

    public NodeFactsBuilder qnetd(@Nullable QnetdFacts qnetd) {
        this.qnetd = qnetd;
        return this;
    }

    public NodeFactsBuilder acknowledged(List<Acknowledgement> acknowledged) {
        this.acknowledged = acknowledged;
        return this;
    }

    public NodeFactsBuilder unknown(Map<String, UnknownReason> unknown) {
        this.unknown = unknown;
        return this;
    }

    public NodeFacts build() {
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
}
