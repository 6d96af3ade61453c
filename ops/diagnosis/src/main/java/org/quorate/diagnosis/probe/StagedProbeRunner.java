package org.quorate.diagnosis.probe;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.diagnosis.fact.Acknowledgement;
import org.quorate.diagnosis.fact.ConfigFileFacts;
import org.quorate.diagnosis.fact.CorosyncSettings;
import org.quorate.diagnosis.fact.CpuAndMemoryFacts;
import org.quorate.diagnosis.fact.DiskFacts;
import org.quorate.diagnosis.fact.HaFacts;
import org.quorate.diagnosis.fact.HaLocalFacts;
import org.quorate.diagnosis.fact.IdentityFacts;
import org.quorate.diagnosis.fact.InterfaceFacts;
import org.quorate.diagnosis.fact.LinkFacts;
import org.quorate.diagnosis.fact.LoggedEvent;
import org.quorate.diagnosis.fact.NetworkFacts;
import org.quorate.diagnosis.fact.NetworkFacts.Traffic;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.NodeFactsBuilder;
import org.quorate.diagnosis.fact.PingResult;
import org.quorate.diagnosis.fact.PmxcfsFacts;
import org.quorate.diagnosis.fact.ProcessFacts;
import org.quorate.diagnosis.fact.QdeviceFacts;
import org.quorate.diagnosis.fact.QnetdFacts;
import org.quorate.diagnosis.fact.RingFacts;
import org.quorate.diagnosis.fact.RunQueueFacts;
import org.quorate.diagnosis.fact.ServiceFacts;
import org.quorate.diagnosis.fact.SystemdUnitFacts;
import org.quorate.diagnosis.fact.UnknownReason;
import org.quorate.diagnosis.history.CodedLogLine;
import org.quorate.diagnosis.history.InterruptedActions;
import org.quorate.diagnosis.history.LogEventExtractor;
import org.quorate.diagnosis.probe.ProbeExecutor.PendingProbe;
import org.quorate.ha.store.Members;
import org.quorate.host.ProductVersion;
import org.quorate.host.ProxmoxVersion;

/**
 * Runs all probes of a node once. It has three stages, each of which starts the probes that need the results of the
 * previous stage.
 */
final class StagedProbeRunner {
    private static final int MAX_EVENTS = 2000;
    private static final int LOG_LINES = 60;
    /** The time that is reserved for the third stage. */
    private static final int LAST_STAGE_MS = 350;
    /** The time that is reserved for the second stage, in case a name service hangs while corosync.conf is read. */
    private static final int SECOND_STAGE_MS = 700;

    /** The probes that depend on no other probe. */
    private record FirstStage(
            PendingProbe<Optional<RingProbe.Reading>> ring,
            PendingProbe<Optional<CorosyncStatisticsProbe.Counters>> counters,
            PendingProbe<Optional<List<RingFacts.Client>>> deafClients,
            PendingProbe<Optional<ConfigFileProbe.Reading>> conf,
            PendingProbe<Optional<PmxcfsProbe.Reading>> tree,
            PendingProbe<List<SystemdUnitProbe.Shown>> units,
            PendingProbe<List<InterfaceFacts>> adapters,
            PendingProbe<List<ProcessFacts>> programs,
            PendingProbe<List<Acknowledgement>> acknowledged,
            PendingProbe<List<RunQueueFacts.Program>> busiest,
            PendingProbe<Map<String, String>> packages) {}

    /** What corosync.conf and the process list say, and the probes that need it. */
    private record SecondStage(
            Setup setup,
            PendingProbe<List<PingResult>> echoes,
            PendingProbe<Optional<NetworkFacts>> network,
            PendingProbe<Optional<Traffic>> traffic,
            PendingProbe<Map<String, String>> unreachable,
            PendingProbe<Map<String, String>> stuckQueues,
            PendingProbe<List<CodedLogLine>> journal,
            PendingProbe<Optional<QdeviceFacts>> device,
            PendingProbe<Optional<QnetdFacts>> qnetd,
            PendingProbe<List<LoggedEvent>> filesEvents,
            PendingProbe<List<LoggedEvent>> deviceEvents,
            PendingProbe<List<DiskFacts>> disks,
            PendingProbe<Optional<ServiceFacts>> services,
            PendingProbe<Optional<IdentityFacts>> identity,
            PendingProbe<Optional<HaFilesProbe.Reading>> haFiles,
            PendingProbe<List<HaFacts.Event>> haEvents) {}

    /** The state of the ring and its links, and the probes that look for the cause of a fault there. */
    private record ThirdStage(
            Optional<RingProbe.Reading> ring,
            List<PingResult> echoes,
            List<InterfaceFacts> adapters,
            PendingProbe<FirewallProbe.Reading> rules,
            PendingProbe<List<InterfaceFacts>> adaptersWithShapers) {}

    /**
     * The results of the first stage that later probes need.
     *
     * @param listedId the node's id according to corosync.conf; 0 if it is unknown
     */
    private record Setup(@Nullable ConfigFileFacts conf, long listedId, List<ProcessFacts> programs) {
        CorosyncSettings written() {
            return conf == null ? CorosyncSettings.NONE : conf.settings();
        }

        List<NetworkPath> ways() throws IOException {
            return conf == null ? List.of() : NetworkPath.all(conf, listedId);
        }

        boolean runsEngine() {
            return programs.stream().anyMatch(each -> each.name().equals(ProcessFacts.ENGINE));
        }

        boolean runsCorosync() {
            return programs.stream().anyMatch(each -> each.name().equals(ProcessFacts.ENGINE) && !each.isQuorate());
        }
    }

    private final NodePaths nodePaths;
    private final ProbeExecutor probeExecutor;
    private final DiskProbe diskProbe;
    private final boolean isRoutine;
    private final ServiceProbe serviceProbe;
    private final ProbeDeadline whole;
    private final ProbeDeadline early;
    private final boolean isMachine;
    private final long lagAtStartMs = ProbeClock.SYSTEM.lagMs();
    private volatile @Nullable FirstStage startedFirst;
    private final CompletableFuture<SecondStage> startedSecond = new CompletableFuture<>();

    /** Whether all nodes and links were up at the first look. It is not complete while corosync has not answered. */
    private final CompletableFuture<Boolean> isRingSound = new CompletableFuture<>();

    StagedProbeRunner(
            NodePaths nodePaths,
            ProbeExecutor probeExecutor,
            DiskProbe diskProbe,
            boolean isRoutine,
            ServiceProbe serviceProbe,
            ProbeDeadline whole) {
        this.nodePaths = nodePaths;
        this.probeExecutor = probeExecutor;
        this.diskProbe = diskProbe;
        this.isRoutine = isRoutine;
        this.serviceProbe = serviceProbe;
        this.whole = whole;
        this.early = whole.less(LAST_STAGE_MS);
        this.isMachine = nodePaths.localNode() == null;
    }

    /** Runs the probes and returns within the budget. A probe that has not finished by then is listed as unknown. */
    NodeFacts run(ConfigFileProbe conf) {
        FirstStage first = startFirstStage(conf);
        startedFirst = first;
        SecondStage second = startSecondStage(first);
        startedSecond.complete(second);
        HaLocalProbes.Pending ha = new HaLocalProbes(
                        nodePaths.nodeName(),
                        () -> second.haFiles().peek(Optional.empty(), whole),
                        () -> second.haEvents().peek(List.of(), whole),
                        whole)
                .start(probeExecutor, isMachine, second.setup()::ways);
        return collect(first, second, startThirdStage(first, second), ha);
    }

    /** Waits for the HA files, which are read long before the run ends. Any thread may call it. */
    Optional<HaFilesProbe.Reading> awaitHaFiles() throws IOException {
        return whole.await(startedSecond).haFiles().await(whole);
    }

    /** Returns the main facts that are known by now, and lists all others as unknown. Any thread may call it. */
    NodeFacts soFar() {
        Map<String, UnknownReason> unknown = new TreeMap<>();
        NodeFacts.ALL_PARTS.forEach(part -> unknown.put(part, UnknownReason.STARVED));
        NodeFactsBuilder facts = NodeFacts.builder(nodePaths.nodeName(), System.currentTimeMillis())
                .version(ProductVersion.current());
        FirstStage first = startedFirst;
        if (first != null) {
            first.conf()
                    .takeIfDone(unknown)
                    .flatMap(read -> read)
                    .ifPresent(read -> facts.conf(read.conf()).nodeId(read.localId()));
            first.programs().takeIfDone(unknown).ifPresent(facts::programs);
            first.units().takeIfDone(unknown).map(SystemdUnitProbe::facts).ifPresent(facts::units);
            first.acknowledged().takeIfDone(unknown).ifPresent(facts::acknowledged);
            first.tree().takeIfDone(unknown).flatMap(read -> read).ifPresent(read -> facts.tree(read.facts()));
            first.ring().ifDone(Optional.empty()).ifPresent(read -> {
                facts.ring(read.ring()).nodeId(read.localId());
                unknown.remove(NodeFacts.RING);
            });
        }
        if (startedSecond.isDone()) {
            startedSecond.resultNow().haFiles().ifDone(Optional.empty()).ifPresent(read -> {
                facts.ha(new HaFacts(read.state(), read.watchdogProblem(), List.of(), read.devices(), null));
                unknown.remove(NodeFacts.HA_FILES);
            });
        }
        return facts.machine(machine(first == null ? List.of() : first.busiest().ifDone(List.of())))
                .unknown(unknown)
                .build();
    }

    private @Nullable CpuAndMemoryFacts machine(List<RunQueueFacts.Program> busiest) {
        return isMachine ? CpuProbe.machine(Math.max(0, ProbeClock.SYSTEM.lagMs() - lagAtStartMs), busiest) : null;
    }

    /** A probe that was skipped, or looked in the wrong place, because its input was late has not found "nothing". */
    private void noteDependentProbes() {
        probeExecutor.noteIfLate(
                NodeFacts.CONF, NodeFacts.PINGS, NodeFacts.ROUTES, NodeFacts.DEVICE, NodeFacts.HISTORY);
        probeExecutor.noteIfLate(NodeFacts.PROGRAMS, NodeFacts.HISTORY, NodeFacts.FILES_HISTORY);
        probeExecutor.noteIfLate(NodeFacts.UNITS, NodeFacts.SERVICES);
        probeExecutor.noteIfLate(NodeFacts.TREE, NodeFacts.HA_FILES);
    }

    private FirstStage startFirstStage(ConfigFileProbe conf) {
        return new FirstStage(
                probeExecutor.ask(NodeFacts.RING, this::readRing),
                probeExecutor.ask(
                        NodeFacts.COUNTERS,
                        () -> CorosyncQuery.ask(nodePaths, whole, CorosyncStatisticsProbe::counters)),
                probeExecutor.ask(
                        NodeFacts.CLIENTS,
                        () -> CorosyncQuery.ask(nodePaths, whole, CorosyncStatisticsProbe::stuckClients)),
                probeExecutor.ask(NodeFacts.CONF, conf::read),
                probeExecutor.ask(NodeFacts.TREE, () -> PmxcfsProbe.read(nodePaths, whole)),
                probeExecutor.askIf(isMachine, NodeFacts.UNITS, () -> SystemdUnitProbe.read(whole), List.of()),
                probeExecutor.askIf(isMachine, NodeFacts.INTERFACES, InterfaceProbe::read, List.of()),
                probeExecutor.ask(NodeFacts.PROGRAMS, () -> ProcessProbe.read(nodePaths)),
                probeExecutor.ask(NodeFacts.ACKNOWLEDGEMENTS, AcknowledgementFile.of(nodePaths)::read),
                probeExecutor.askIf(isMachine, "the busiest programs", CpuProbe::busiest, List.of()),
                probeExecutor.askIf(isMachine, NodeFacts.PVE_CLUSTER, ProxmoxVersion::ofFollowedPackages, Map.of()));
    }

    private Optional<RingProbe.Reading> readRing() throws IOException, InterruptedException {
        try {
            return CorosyncQuery.ask(
                    nodePaths,
                    early,
                    cluster ->
                            RingProbe.read(cluster, early, ring -> isRingSound.complete(!hasBadLink(ring, List.of()))));
        } finally {
            isRingSound.complete(false);
        }
    }

    /**
     * Captures the traffic of a ring that is not sound. It waits for corosync's answer, because that is slow on a busy ring, where a
     * capture takes the CPU time that the other probes need.
     */
    private Optional<Traffic> listen(Setup setup, BooleanSupplier mayBeFaulty)
            throws IOException, InterruptedException {
        return early.await(isRingSound) ? Optional.empty() : NetworkProbe.listen(setup.ways(), mayBeFaulty, whole);
    }

    private SecondStage startSecondStage(FirstStage first) {
        Optional<ConfigFileProbe.Reading> read = first.conf().or(Optional.empty(), early.less(SECOND_STAGE_MS));
        Setup setup = new Setup(
                read.map(ConfigFileProbe.Reading::conf).orElse(null),
                read.map(ConfigFileProbe.Reading::localId).orElse(0L),
                first.programs().or(List.of(), early));
        BooleanSupplier mayBeFaulty = () -> first.ring()
                .ifDone(Optional.empty())
                .map(reading -> hasBadLink(reading.ring(), List.of()))
                .orElse(true);
        return new SecondStage(
                setup,
                probeExecutor.askIf(
                        isMachine && read.isPresent(),
                        NodeFacts.PINGS,
                        () -> PingProbe.read(setup.ways(), early),
                        List.of()),
                probeExecutor.askIf(
                        isMachine && read.isPresent(),
                        NodeFacts.ROUTES,
                        () -> Optional.of(
                                NetworkProbe.read(setup.ways(), setup.written(), setup.programs(), mayBeFaulty, whole)),
                        Optional.empty()),
                probeExecutor.askIf(
                        isMachine && setup.runsEngine(),
                        "the cluster's packets",
                        () -> listen(setup, mayBeFaulty),
                        Optional.empty()),
                probeExecutor.askIf(
                        isMachine,
                        "the published addresses",
                        () -> NetworkProbe.unreachable(
                                first.tree()
                                        .await(whole)
                                        .map(PmxcfsProbe.Reading::members)
                                        .orElse(Members.NONE),
                                setup.ways(),
                                early),
                        Map.of()),
                probeExecutor.askIf(
                        isMachine && setup.runsEngine(),
                        "the transmit queues",
                        () -> TransmitQueueProbe.read(isRingSound, whole),
                        Map.of()),
                // The systemd journal is slow, so it is read early. Quorate's own event log is read last, so that it
                // includes the events that led to the current ring.
                probeExecutor.askIf(setup.runsCorosync(), NodeFacts.HISTORY, () -> readLog(setup), List.of()),
                probeExecutor.askIf(
                        isMachine && setup.written().hasDevice(),
                        NodeFacts.DEVICE,
                        () -> Optional.of(QdeviceProbe.read(setup.written(), whole)),
                        Optional.empty()),
                probeExecutor.askIf(
                        isMachine,
                        NodeFacts.QNETD,
                        () -> QnetdProbe.isSetUp()
                                ? Optional.of(QnetdProbe.read(read.isPresent(), whole))
                                : Optional.empty(),
                        Optional.empty()),
                probeExecutor.ask(
                        NodeFacts.FILES_HISTORY, () -> ServiceLogProbe.files(nodePaths, setup.programs(), whole)),
                probeExecutor.ask(
                        NodeFacts.DEVICE_HISTORY, () -> ServiceLogProbe.device(nodePaths, setup.written(), whole)),
                probeExecutor.ask(
                        NodeFacts.DISKS,
                        () -> diskProbe.read(
                                List.of(nodePaths.stateDirectory(setup.written()), nodePaths.filesDirectory()),
                                isRoutine,
                                whole)),
                probeExecutor.askIf(
                        isMachine,
                        NodeFacts.SERVICES,
                        () -> Optional.of(serviceProbe.read(
                                first.units().peek(List.of(), whole), nodePaths, setup.written(), whole.less(150))),
                        Optional.empty()),
                probeExecutor.askIf(
                        isMachine,
                        NodeFacts.IDENTITY,
                        () -> Optional.of(IdentityProbe.read(nodePaths, setup.written(), setup.listedId(), early)),
                        Optional.empty()),
                probeExecutor.ask(NodeFacts.HA_FILES, () -> readHaFiles(first)),
                probeExecutor.ask(NodeFacts.HA_HISTORY, () -> HaHistoryProbe.readWithActions(nodePaths.haDirectory())));
    }

    /** The HA files are read only after the mount has answered, so that a mount that hangs does not block a second process. */
    private Optional<HaFilesProbe.Reading> readHaFiles(FirstStage first) throws IOException {
        PmxcfsProbe.Reading tree = first.tree().peek(Optional.empty(), whole).orElse(null);
        return tree != null && tree.hasHaServices() ? HaFilesProbe.read(nodePaths, tree, whole) : Optional.empty();
    }

    private ThirdStage startThirdStage(FirstStage first, SecondStage second) {
        Setup setup = second.setup();
        Optional<RingProbe.Reading> running = first.ring().or(Optional.empty(), early);
        if (running.isEmpty() && setup.runsEngine()) {
            probeExecutor.note(NodeFacts.RING, UnknownReason.REFUSES_CLIENTS);
        }
        RingFacts ring = running.map(RingProbe.Reading::ring).orElse(null);
        List<PingResult> echoes = second.echoes().or(List.of(), early);
        List<InterfaceFacts> adapters = first.adapters().or(List.of(), early);
        boolean isBad = isMachine && hasBadLink(ring, echoes);
        return new ThirdStage(
                running,
                echoes,
                adapters,
                probeExecutor.askIf(
                        isBad,
                        NodeFacts.FIREWALL,
                        () -> FirewallProbe.read(
                                setup.ways(),
                                second.network().ifDone(Optional.empty()).orElse(NetworkFacts.NONE),
                                whole),
                        FirewallProbe.Reading.NONE),
                probeExecutor.askIf(
                        isBad, NodeFacts.QDISCS, () -> InterfaceProbe.withShapers(adapters, whole), adapters));
    }

    /** A machine that only runs qnetd keeps the database that the installation has created, but has no use for it. */
    private static boolean isSwitchedOff(PmxcfsFacts tree, List<SystemdUnitFacts> units) {
        return tree.state() == PmxcfsFacts.State.NOT_MOUNTED
                && units.stream()
                        .anyMatch(unit -> unit.name().equals(SystemdUnitFacts.FILES)
                                && !unit.enabled()
                                && unit.state().equals("inactive"));
    }

    private NodeFacts collect(FirstStage first, SecondStage second, ThirdStage third, HaLocalProbes.Pending ha) {
        Setup setup = second.setup();
        List<CodedLogLine> log = (setup.runsCorosync()
                        ? second.journal()
                        : probeExecutor.ask(NodeFacts.HISTORY, () -> readLog(setup)))
                .or(List.of(), whole);
        Optional<PmxcfsProbe.Reading> tree = first.tree().or(Optional.empty(), whole);
        FirewallProbe.Reading rules = third.rules().or(FirewallProbe.Reading.NONE, whole);
        List<SystemdUnitFacts> units = SystemdUnitProbe.facts(first.units().or(List.of(), whole));
        noteDependentProbes();
        long nowMs = System.currentTimeMillis();
        List<LoggedEvent> events = collectEvents(second, log);
        ServiceFacts services = second.services().or(Optional.empty(), whole).orElse(null);
        Map<String, String> packages = first.packages().or(Map.of(), whole);
        return NodeFacts.builder(nodePaths.nodeName(), nowMs)
                .nodeId(third.ring().map(RingProbe.Reading::localId).orElse(setup.listedId()))
                .version(ProductVersion.current())
                .conf(setup.conf())
                .ring(third.ring()
                        .map(reading -> reading.with(
                                first.counters()
                                        .or(Optional.empty(), whole)
                                        .orElse(CorosyncStatisticsProbe.Counters.NONE),
                                first.deafClients().or(Optional.empty(), whole).orElse(List.of())))
                        .orElse(null))
                .programs(setup.programs())
                .units(units)
                .adapters(collectAdapters(second, third))
                .echoes(third.echoes())
                .rules(rules.drops())
                .disks(second.disks().or(List.of(), whole))
                .machine(machine(first.busiest().peek(List.of(), whole)))
                .tree(tree.map(PmxcfsProbe.Reading::facts)
                        .filter(facts -> setup.conf() != null || !isSwitchedOff(facts, units))
                        .orElse(null))
                .device(second.device().or(Optional.empty(), whole).orElse(null))
                .events(events)
                .log(lastOf(log, LOG_LINES).stream().map(CodedLogLine::line).toList())
                .packages(packages.getOrDefault(ProxmoxVersion.PVE_CLUSTER, ""), NewerPackageProbe.among(packages))
                .ha(collectHa(
                        second,
                        InterruptedActions.join(second.haEvents().or(List.of(), whole), events, services, nowMs),
                        tree.filter(PmxcfsProbe.Reading::hasHaServices).isPresent(),
                        () -> ha.collect(first.units().peek(List.of(), whole), whole)))
                .network(collectNetwork(second, rules))
                .services(services)
                .identity(second.identity().or(Optional.empty(), whole).orElse(null))
                .qnetd(second.qnetd().or(Optional.empty(), whole).orElse(null))
                .acknowledged(first.acknowledged().or(List.of(), whole))
                .unknown(probeExecutor.takeUnknown())
                .build();
    }

    /** Returns the events of one daemon after the other, each oldest first. Sorting them would fail after the clock was set back. */
    private List<LoggedEvent> collectEvents(SecondStage second, List<CodedLogLine> log) {
        return Stream.of(
                        second.filesEvents().or(List.of(), whole),
                        second.deviceEvents().or(List.of(), whole),
                        lastOf(LogEventExtractor.ofCoded(log), MAX_EVENTS))
                .flatMap(List::stream)
                .toList();
    }

    private List<InterfaceFacts> collectAdapters(SecondStage second, ThirdStage third) {
        Map<String, String> stuck = second.stuckQueues().peek(Map.of(), whole);
        return third.adaptersWithShapers().or(third.adapters(), whole).stream()
                .map(each -> each.withStuckQueue(stuck.getOrDefault(each.name(), "")))
                .toList();
    }

    private @Nullable NetworkFacts collectNetwork(SecondStage second, FirewallProbe.Reading rules) {
        // The capture only adds evidence, so the node's state is not unknown without it.
        Traffic traffic = second.traffic().peek(Optional.empty(), whole).orElse(null);
        return second.network()
                .or(Optional.empty(), whole)
                .map(network -> NetworkProbe.complete(
                        network,
                        traffic,
                        rules.translations(),
                        second.unreachable().peek(Map.of(), whole)))
                .orElse(null);
    }

    private @Nullable HaFacts collectHa(
            SecondStage second, List<HaFacts.Event> events, boolean hasServices, Supplier<HaLocalFacts> local) {
        HaFilesProbe.Reading files =
                hasServices ? second.haFiles().or(Optional.empty(), whole).orElse(null) : null;
        if (files != null) {
            return new HaFacts(
                    files.state(), files.watchdogProblem(), events, files.devices(), isMachine ? local.get() : null);
        }
        return events.isEmpty() ? null : new HaFacts(null, "", events);
    }

    private List<CodedLogLine> readLog(Setup setup) throws IOException {
        return CorosyncLogProbe.read(nodePaths, setup.written(), setup.runsCorosync(), whole);
    }

    private static boolean hasBadLink(@Nullable RingFacts ring, List<PingResult> echoes) {
        return (ring != null
                        && (ring.members().size() < ring.settings().nodes().size()
                                || !ring.links().stream().allMatch(LinkFacts::connected)))
                || echoes.stream()
                        .anyMatch(pingResult -> pingResult.answered() < pingResult.sent()
                                || pingResult.medianUs() + pingResult.spreadUs() > 2000);
    }

    private static <T> List<T> lastOf(List<T> all, int most) {
        return List.copyOf(all.subList(Math.max(0, all.size() - most), all.size()));
    }
}
