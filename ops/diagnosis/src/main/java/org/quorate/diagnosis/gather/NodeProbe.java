package org.quorate.diagnosis.gather;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.diagnosis.fact.Adapter;
import org.quorate.diagnosis.fact.Conf;
import org.quorate.diagnosis.fact.Disk;
import org.quorate.diagnosis.fact.Echo;
import org.quorate.diagnosis.fact.FilterRule;
import org.quorate.diagnosis.fact.Link;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.Program;
import org.quorate.diagnosis.fact.QuorumDevice;
import org.quorate.diagnosis.fact.Ring;
import org.quorate.diagnosis.fact.Settings;
import org.quorate.diagnosis.fact.Tree;
import org.quorate.diagnosis.fact.Unit;
import org.quorate.diagnosis.gather.Sources.Asked;
import org.quorate.diagnosis.history.CodedLine;
import org.quorate.diagnosis.history.LogReading;
import org.quorate.host.ProductVersion;

/**
 * Runs all probes of a node once. It has three stages, each of which starts the probes that need the results of the
 * previous stage.
 */
final class NodeProbe {
    private static final int MAX_EVENTS = 2000;
    private static final int LOG_LINES = 60;
    /** The time that is reserved for the third stage. */
    private static final int LAST_STAGE_MS = 350;
    /** The time that is reserved for the second stage, in case a name service hangs while corosync.conf is read. */
    private static final int SECOND_STAGE_MS = 700;

    /** The probes that depend on no other probe. */
    private record FirstStage(
            Asked<Optional<RingSource.Reading>> ring,
            Asked<Optional<CounterSource.Counters>> counters,
            Asked<Optional<List<Ring.Client>>> deafClients,
            Asked<Optional<ConfSource.Reading>> conf,
            Asked<Optional<Tree>> tree,
            Asked<List<Unit>> units,
            Asked<List<Adapter>> adapters,
            Asked<List<Program>> programs) {}

    /** What corosync.conf and the process list say, and the probes that need it. */
    private record SecondStage(
            Setup setup, Asked<List<Echo>> echoes, Asked<List<CodedLine>> journal, Asked<List<Disk>> disks) {}

    /** The state of the ring and its links, and the probes that look for the cause of a fault there. */
    private record ThirdStage(
            Optional<RingSource.Reading> ring,
            List<Echo> echoes,
            List<Adapter> adapters,
            Asked<List<FilterRule>> rules,
            Asked<List<Adapter>> adaptersWithShapers,
            Asked<Optional<QuorumDevice>> device) {}

    /**
     * The results of the first stage that later probes need.
     *
     * @param listedId the node's id according to corosync.conf; 0 if it is unknown
     */
    private record Setup(@Nullable Conf conf, long listedId, List<Program> programs) {
        Settings written() {
            return conf == null ? Settings.NONE : conf.settings();
        }

        List<Way> ways() throws IOException {
            return conf == null ? List.of() : Way.all(conf, listedId);
        }

        boolean runsEngine() {
            return programs.stream().anyMatch(each -> each.name().equals(Program.ENGINE));
        }

        boolean runsCorosync() {
            return programs.stream().anyMatch(each -> each.name().equals(Program.ENGINE) && !each.isQuorate());
        }
    }

    private final Site site;
    private final Sources sources;
    private final DiskSource diskSource;
    private final Budget whole;
    private final Budget early;
    private final boolean isMachine;

    NodeProbe(Site site, Sources sources, DiskSource diskSource, Budget whole) {
        this.site = site;
        this.sources = sources;
        this.diskSource = diskSource;
        this.whole = whole;
        this.early = whole.less(LAST_STAGE_MS);
        this.isMachine = site.practice() == null;
    }

    /** Runs the probes and returns within the budget. A probe that has not finished by then is listed as unknown. */
    NodeFacts run(ConfSource conf) {
        FirstStage first = startFirstStage(conf);
        SecondStage second = startSecondStage(first);
        return collect(first, second, startThirdStage(first, second));
    }

    private FirstStage startFirstStage(ConfSource conf) {
        return new FirstStage(
                sources.ask(NodeFacts.RING, () -> Engine.ask(site, early, cluster -> RingSource.read(cluster, early))),
                sources.ask(NodeFacts.COUNTERS, () -> Engine.ask(site, whole, CounterSource::counters)),
                sources.ask(NodeFacts.CLIENTS, () -> Engine.ask(site, whole, CounterSource::deafClients)),
                sources.ask(NodeFacts.CONF, conf::read),
                sources.ask(NodeFacts.TREE, () -> TreeSource.read(site, whole)),
                sources.askIf(isMachine, NodeFacts.UNITS, () -> UnitSource.read(whole), List.of()),
                sources.askIf(isMachine, "the interfaces", AdapterSource::read, List.of()),
                sources.ask(NodeFacts.PROGRAMS, () -> ProgramSource.read(site)));
    }

    private SecondStage startSecondStage(FirstStage first) {
        Optional<ConfSource.Reading> read = first.conf().or(Optional.empty(), early.less(SECOND_STAGE_MS));
        Setup setup = new Setup(
                read.map(ConfSource.Reading::conf).orElse(null),
                read.map(ConfSource.Reading::localId).orElse(0L),
                first.programs().or(List.of(), early));
        return new SecondStage(
                setup,
                sources.askIf(
                        isMachine && read.isPresent(),
                        "loss, latency and MTU",
                        () -> EchoSource.read(setup.ways(), early),
                        List.of()),
                // The systemd journal is slow, so it is read early. Quorate's own event log is read last, so that it
                // includes the events that led to the current ring.
                sources.askIf(setup.runsCorosync(), NodeFacts.HISTORY, () -> readLog(setup), List.of()),
                sources.ask(
                        "the disks",
                        () -> diskSource.read(
                                List.of(site.stateDirectory(setup.written()), site.filesDirectory()), whole)));
    }

    private ThirdStage startThirdStage(FirstStage first, SecondStage second) {
        Setup setup = second.setup();
        Optional<RingSource.Reading> running = first.ring().or(Optional.empty(), early);
        if (running.isEmpty() && setup.runsEngine()) {
            sources.note(NodeFacts.RING, "the process is running, but does not accept connections");
        }
        Ring ring = running.map(RingSource.Reading::ring).orElse(null);
        List<Echo> echoes = second.echoes().or(List.of(), early);
        List<Adapter> adapters = first.adapters().or(List.of(), early);
        boolean isBad = isMachine && hasBadLink(ring, echoes);
        return new ThirdStage(
                running,
                echoes,
                adapters,
                sources.askIf(isBad, "the firewall", () -> FilterSource.read(setup.ways(), whole), List.of()),
                sources.askIf(isBad, NodeFacts.QDISCS, () -> AdapterSource.withShapers(adapters, whole), adapters),
                sources.askIf(
                        setup.written().hasDevice(),
                        "the quorum device",
                        () -> Optional.of(DeviceSource.read(setup.written(), hasVote(ring), whole)),
                        Optional.empty()));
    }

    private NodeFacts collect(FirstStage first, SecondStage second, ThirdStage third) {
        Setup setup = second.setup();
        List<CodedLine> log = (setup.runsCorosync()
                        ? second.journal()
                        : sources.ask(NodeFacts.HISTORY, () -> readLog(setup)))
                .or(List.of(), whole);
        return new NodeFacts(
                third.ring().map(RingSource.Reading::localId).orElse(setup.listedId()),
                site.nodeName(),
                ProductVersion.current(),
                System.currentTimeMillis(),
                setup.conf(),
                third.ring()
                        .map(reading -> reading.with(
                                first.counters().or(Optional.empty(), whole).orElse(CounterSource.Counters.NONE),
                                first.deafClients().or(Optional.empty(), whole).orElse(List.of())))
                        .orElse(null),
                setup.programs(),
                first.units().or(List.of(), whole),
                third.adaptersWithShapers().or(third.adapters(), whole),
                third.echoes(),
                third.rules().or(List.of(), whole),
                second.disks().or(List.of(), whole),
                isMachine ? ProgramSource.machine() : null,
                first.tree().or(Optional.empty(), whole).orElse(null),
                third.device().or(Optional.empty(), whole).orElse(null),
                lastOf(LogReading.ofCoded(log), MAX_EVENTS),
                lastOf(log, LOG_LINES).stream().map(CodedLine::line).toList(),
                sources.takeUnknown());
    }

    private List<CodedLine> readLog(Setup setup) throws IOException {
        return LogSource.read(site, setup.written(), setup.runsCorosync(), whole);
    }

    private static boolean hasBadLink(@Nullable Ring ring, List<Echo> echoes) {
        return (ring != null
                        && (ring.members().size() < ring.settings().nodes().size()
                                || !ring.links().stream().allMatch(Link::connected)))
                || echoes.stream()
                        .anyMatch(echo -> echo.answered() < echo.sent() || echo.medianUs() + echo.spreadUs() > 2000);
    }

    private static boolean hasVote(@Nullable Ring ring) {
        return ring != null && ring.votes() != null && ring.votes().flags().contains("device_cast_vote");
    }

    private static <T> List<T> lastOf(List<T> all, int most) {
        return List.copyOf(all.subList(Math.max(0, all.size() - most), all.size()));
    }
}
