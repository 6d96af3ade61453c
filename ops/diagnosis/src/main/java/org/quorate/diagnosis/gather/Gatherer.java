package org.quorate.diagnosis.gather;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.quorate.diagnosis.fact.Adapter;
import org.quorate.diagnosis.fact.Conf;
import org.quorate.diagnosis.fact.Echo;
import org.quorate.diagnosis.fact.FilterRule;
import org.quorate.diagnosis.fact.Link;
import org.quorate.diagnosis.fact.LogLine;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.Program;
import org.quorate.diagnosis.fact.QuorumDevice;
import org.quorate.diagnosis.fact.Ring;
import org.quorate.diagnosis.fact.Settings;
import org.quorate.diagnosis.fact.Unit;
import org.quorate.diagnosis.history.LogReading;

/** Finds out the facts of one node. Any thread may ask; those that ask together share the work. */
public final class Gatherer {
    /** What a node needs at most, so that the doctor has its answer in time. */
    public static final Duration USUAL_BUDGET = Duration.ofMillis(2200);

    private static final int MAX_EVENTS = 2000;
    private static final int LOG_LINES = 60;
    private static final Duration FRESH = Duration.ofSeconds(1);
    /** For the filter, the queues and the device's server, which are looked at when the rest is known. */
    private static final int SECOND_LOOK_MS = 350;

    private final Site site;
    private final Sources sources = new Sources();
    private final DiskSource diskSource = new DiskSource();
    private @Nullable NodeFacts last;
    private Budget lastIsFresh = Budget.of(Duration.ZERO);

    public Gatherer(Site site) {
        this.site = site;
    }

    /** How long ago this process was started. */
    public static long processAgeMs() {
        return ProgramSource.program("", ProcessHandle.current().pid())
                .map(Program::ageMs)
                .orElse(0L);
    }

    public Site site() {
        return site;
    }

    /** What has not answered within the budget is unknown. */
    public synchronized NodeFacts gather(Duration budget) {
        if (last == null || lastIsFresh.isOver()) {
            last = gather(Budget.of(budget));
            lastIsFresh = Budget.of(FRESH);
        }
        return last;
    }

    private NodeFacts gather(Budget whole) {
        Budget first = whole.less(SECOND_LOOK_MS);
        boolean isMachine = site.practice() == null;
        var askedRing =
                sources.ask(NodeFacts.RING, () -> Engine.ask(site, first, cluster -> RingSource.read(cluster, first)));
        var askedCounters =
                sources.ask("the engine's counters", () -> Engine.ask(site, whole, CounterSource::counters));
        var askedClients =
                sources.ask("the engine's clients", () -> Engine.ask(site, whole, CounterSource::deafClients));
        var askedConf = sources.ask(NodeFacts.CONF, () -> ConfSource.read(site));
        var askedTree = sources.ask(NodeFacts.TREE, () -> TreeSource.read(site, whole));
        var askedUnits = sources.ask(NodeFacts.UNITS, () -> isMachine ? UnitSource.read(whole) : List.<Unit>of());
        var askedAdapters = sources.ask("the interfaces", () -> isMachine ? AdapterSource.read() : List.<Adapter>of());
        var askedPrograms = sources.ask(NodeFacts.PROGRAMS, () -> ProgramSource.read(site));

        // a name service that hangs is not to take the time of all the rest
        Optional<ConfSource.Reading> read = askedConf.or(Optional.empty(), first.less(700));
        Conf conf = read.map(ConfSource.Reading::conf).orElse(null);
        Settings written = conf == null ? Settings.NONE : conf.settings();
        long listedId = read.map(ConfSource.Reading::localId).orElse(0L);
        List<Program> programs = askedPrograms.or(List.of(), first);
        boolean isOriginal =
                programs.stream().anyMatch(each -> each.name().equals(Program.ENGINE) && !each.isQuorate());
        Callable<List<Way>> ways = () -> isMachine && conf != null ? Way.all(conf, listedId) : List.of();
        var askedEchoes = sources.ask("loss, latency and MTU", () -> EchoSource.read(ways.call(), first));
        Callable<List<LogLine>> history = () -> LogSource.read(site, written, isOriginal, whole);
        // the journal takes long; else it is read after the ring, so that it has what led to that
        var askedJournal = sources.ask(NodeFacts.HISTORY, isOriginal ? history : List::<LogLine>of);
        var askedDisks = sources.ask(
                "the disks",
                () -> diskSource.read(List.of(site.stateDirectory(written), site.filesDirectory()), whole));

        Optional<RingSource.Reading> running = askedRing.or(Optional.empty(), first);
        if (running.isEmpty() && programs.stream().anyMatch(each -> each.name().equals(Program.ENGINE))) {
            sources.note(NodeFacts.RING, "its process runs, and takes no client");
        }
        Ring ring = running.map(RingSource.Reading::ring).orElse(null);
        List<Echo> echoes = askedEchoes.or(List.of(), first);
        List<Adapter> plain = askedAdapters.or(List.of(), first);
        boolean isBad = isMachine && hasBadLink(ring, echoes);
        var askedRules = sources.ask(
                "the firewall", () -> isBad ? FilterSource.read(ways.call(), whole) : List.<FilterRule>of());
        var askedShapers = sources.ask("the queues", () -> isBad ? AdapterSource.withShapers(plain, whole) : plain);
        var askedDevice = sources.ask(
                "the quorum device",
                () -> written.hasDevice()
                        ? Optional.of(DeviceSource.read(written, hasVote(ring), whole))
                        : Optional.<QuorumDevice>empty());

        List<LogLine> journal = askedJournal.or(List.of(), whole);
        List<LogLine> log =
                isOriginal ? journal : sources.ask(NodeFacts.HISTORY, history).or(List.of(), whole);
        return new NodeFacts(
                running.map(RingSource.Reading::localId).orElse(listedId),
                site.practice() != null
                        ? site.practice().name()
                        : new ReadOnlyMachine(null, null).hostName().split("\\.")[0],
                Optional.ofNullable(Gatherer.class.getModule().getDescriptor())
                        .flatMap(module -> module.rawVersion())
                        .orElse("unknown"),
                System.currentTimeMillis(),
                conf,
                running.map(reading -> reading.with(
                                askedCounters.or(Optional.empty(), whole).orElse(CounterSource.Counters.NONE),
                                askedClients.or(Optional.empty(), whole).orElse(List.of())))
                        .orElse(null),
                programs,
                askedUnits.or(List.of(), whole),
                askedShapers.or(plain, whole),
                echoes,
                askedRules.or(List.of(), whole),
                askedDisks.or(List.of(), whole),
                isMachine ? ProgramSource.machine() : null,
                askedTree.or(Optional.empty(), whole).orElse(null),
                askedDevice.or(Optional.empty(), whole).orElse(null),
                lastOf(LogReading.events(log), MAX_EVENTS),
                lastOf(log, LOG_LINES),
                sources.takeUnknown());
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
