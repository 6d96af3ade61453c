package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.base.StatusCode;
import org.quorate.base.log.EventCode;
import org.quorate.base.log.EventData;
import org.quorate.base.log.Level;
import org.quorate.base.log.LogEvent;
import org.quorate.base.log.LogSubsystem;
import org.quorate.daemon.log.EventHistoryFile;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.CollectedLogLine;
import org.quorate.diagnosis.fact.LoggedEvent;
import org.quorate.diagnosis.fact.LoggedEvent.Kind;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.NodeQueryResult;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.history.ClusterTimeline;
import org.quorate.diagnosis.history.CodedLogLine;
import org.quorate.diagnosis.history.LogEventExtractor;
import org.quorate.diagnosis.history.LogFileParser;
import org.quorate.diagnosis.probe.FactsJson;
import org.quorate.simulation.SimulatedCluster;
import org.quorate.simulation.SimulatedNode;
import org.quorate.simulation.scenario.Scenario;
import org.quorate.simulation.scenario.ScenarioParser;
import org.quorate.simulation.scenario.ScenarioRun;
import org.quorate.simulation.scenario.ScenarioStep;
import org.quorate.simulation.scenario.ScenarioSyntaxException;

/**
 * Follows the log lines of a simulated cluster through the event log to the timeline, which must not depend on their
 * wording.
 */
final class EventWordingTest {
    private static final long BEGIN_MS = 1_800_000_000_000L;
    private static final long SECOND_NANOS = 1_000_000_000;
    private static final List<Logged> LOG = new ArrayList<>();

    private record Logged(int nodeId, long atMs, LogEvent event) {}

    @BeforeAll
    static void simulate() throws ScenarioSyntaxException {
        run(0, """
                nodes 3
                links 2
                crypto aes256 sha256
                traffic none
                at 40s cut between 1 and 2 on link 1
                at 50s heal
                at 55s crash 3
                at 60s start 3
                at 70s partition 1,2 | 3
                at 85s heal
                at 95s leave 3
                at 100s start 3
                at 110s corrupt 50% from 2 to 1 on link 1
                at 115s calm
                at 120s rekey on 2
                duration 140s
                """);
        run(200_000, """
                nodes 3
                totem token: 10000
                totem silence_timeout: 2000
                traffic none
                at 15s kill 3
                duration 30s
                """);

        // No script stalls or kills a daemon, and the checkers of a scenario would report its exit.
        SimulatedCluster cluster =
                ScenarioParser.parse("nodes 3").setup().plan().build(1, recorder(300_000));
        cluster.startAll();
        cluster.runFor(10_000);
        SimulatedNode one = cluster.node(1);
        one.input(node -> node.onSchedulingGap(one.clockNanos(), BEGIN_MS, 4 * SECOND_NANOS, SECOND_NANOS));
        one.input(node -> assertThat(node.kill(one.clockNanos(), 3, "a test")).isEqualTo(StatusCode.OK));
        cluster.runFor(1000);
    }

    private static void run(long offsetMs, String script) throws ScenarioSyntaxException {
        Scenario scenario = ScenarioParser.parse(script);
        new ScenarioRun(scenario, scenario.setup().plan()::build, recorder(offsetMs)).run();
    }

    private static ScenarioRun.StepListener recorder(long offsetMs) {
        return new ScenarioRun.StepListener() {
            @Override
            public boolean isLogEnabled(LogSubsystem subsystem, Level level) {
                return EventHistoryFile.mayWant(subsystem, level);
            }

            @Override
            public void onLog(SimulatedNode node, LogEvent event) {
                LOG.add(new Logged(
                        node.nodeId(), BEGIN_MS + offsetMs + node.cluster().nowNanos() / 1_000_000, event));
            }

            @Override
            public void onCluster(SimulatedCluster started) {}

            @Override
            public void onStep(ScenarioStep step) {}

            @Override
            public void onNote(int nodeId, String text) {}
        };
    }

    /** Replaces each letter and digit by the next one, which leaves no word or number intact and keeps different texts different. */
    private static String nonsense(String text) {
        StringBuilder shifted = new StringBuilder();
        text.chars().forEach(c -> shifted.append((char) (Character.isLetterOrDigit(c) ? c + 1 : c)));
        return shifted.toString();
    }

    private static ClusterFacts throughHistory(Path directory, UnaryOperator<String> wording) throws IOException {
        List<NodeQueryResult> answers = new ArrayList<>();
        for (int id = 1; id <= 3; id++) {
            Path state = Files.createTempDirectory(directory, "state");
            EventHistoryFile history = new EventHistoryFile(state);
            for (Logged each : LOG) {
                if (each.nodeId() == id) {
                    history.offer(
                            each.atMs(),
                            each.event().withText(wording.apply(each.event().text())));
                }
            }
            List<LoggedEvent> events =
                    LogEventExtractor.ofCoded(LogFileParser.history(Files.readString(state.resolve("history"))));
            ObjectNode json = (ObjectNode) FactsJson.write(NodeFacts.unknown("node" + id, BEGIN_MS, "simulated"));
            json.set("events", FactsJson.MAPPER.valueToTree(events));
            answers.add(new NodeQueryResult(id, "node" + id, FactsJson.read(json), "", "", 0));
        }
        return new ClusterFacts(
                new RespondingNode(1, "node1", NodeFacts.unknown("node1", BEGIN_MS, "simulated")), answers, null);
    }

    private static List<LoggedEvent> events(ClusterFacts facts) {
        return facts.nodes().stream()
                .flatMap(node -> node.facts().events().stream())
                .toList();
    }

    /** The text of these kinds is a ring id or an address; that of the others quotes the line. */
    private static LoggedEvent withQuotationReworded(LoggedEvent event) {
        String text = Set.of(Kind.RING, Kind.REJECTED).contains(event.kind()) ? event.text() : nonsense(event.text());
        return new LoggedEvent(
                event.atMs(),
                event.kind(),
                event.node(),
                event.link(),
                event.amount(),
                event.joined(),
                event.left(),
                event.cause(),
                text);
    }

    @Test
    void nonsenseInPlaceOfEveryTextGivesTheSameEventsAndStory(@TempDir Path directory) throws IOException {
        ClusterFacts original = throughHistory(directory, text -> text);
        ClusterFacts reworded = throughHistory(directory, EventWordingTest::nonsense);

        // The daemon logs the three missing kinds itself; DaemonTest and TokenRotationSamplerTest check their codes.
        assertThat(events(reworded))
                .extracting(LoggedEvent::kind)
                .containsAll(EnumSet.range(Kind.RING, Kind.TOKEN_LATE))
                .contains(Kind.REJECTED, Kind.PROBLEM);
        assertThat(events(reworded))
                .extracting(LoggedEvent::cause)
                .contains("join", "leave", "gone", "silent", "token-timeout", "failure");
        assertThat(events(reworded))
                .isEqualTo(events(original).stream()
                        .map(EventWordingTest::withQuotationReworded)
                        .toList());

        assertThat(withoutProblems(reworded)).isNotEmpty().isEqualTo(withoutProblems(original));
    }

    /** Only the sentence for a problem is chosen by its text. */
    private static List<ClusterTimeline.Entry> withoutProblems(ClusterFacts facts) {
        return ClusterTimeline.of(facts).stream()
                .filter(entry -> !entry.text().startsWith("corosync on "))
                .toList();
    }

    /** If this fails after a line was reworded, adapt its pattern in {@code ProblemSentences}. */
    @Test
    void theWarningsOfCommonFaultsHaveSentencesOfTheirOwn(@TempDir Path directory) throws IOException {
        assertThat(ClusterTimeline.of(throughHistory(directory, text -> text)))
                .extracting(ClusterTimeline.Entry::text)
                .anyMatch(text -> text.contains("has a different authkey"))
                .noneMatch(text -> text.contains("reported a problem"));
    }

    /** A mixed cluster of corosync and Quorate has a consistent timeline only if both ways of reading a line agree. */
    @Test
    void theDataOfALineIsWhatParsingItsTextGives() {
        Set<EventCode> compared = EnumSet.noneOf(EventCode.class);
        for (Logged each : LOG) {
            CollectedLogLine line = new CollectedLogLine(
                    each.atMs(), each.event().level().word(), each.event().text());
            CodedLogLine parsed = CodedLogLine.parse(line);
            EventData data = each.event().data();
            if (parsed.data().code() == data.code()) {
                compared.add(data.code());
                assertThat(LogEventExtractor.ofCoded(List.of(new CodedLogLine(line, data))))
                        .isEqualTo(LogEventExtractor.ofCoded(List.of(parsed)));
            }
        }
        assertThat(compared)
                .contains(
                        EventCode.RING_FORMED,
                        EventCode.LEAVE_MISSED,
                        EventCode.TOKEN_TIMED_OUT,
                        EventCode.TOKEN_LATE,
                        EventCode.QUORATE,
                        EventCode.NOT_QUORATE,
                        EventCode.LINK_UP,
                        EventCode.LINK_DOWN,
                        EventCode.NO_ACTIVE_LINKS,
                        EventCode.MTU_CHANGED,
                        EventCode.PACKET_UNDECRYPTABLE,
                        EventCode.STALLED,
                        EventCode.KILLED,
                        EventCode.RELOAD_REQUESTED);
    }
}
