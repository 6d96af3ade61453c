package org.quorate.diagnosis.history;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.LoggedEvent;
import org.quorate.diagnosis.fact.LoggedEvent.Kind;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.NodeQueryResult;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.probe.FactsJson;

/** Follows stored lines to the sentences of the timeline. The nodes are a, b and c. */
class TimelineSentencesTest {
    private final List<NodeQueryResult> nodes = new ArrayList<>();

    private void addNode(List<LoggedEvent> events) throws IOException {
        String name = Character.toString('a' + nodes.size());
        ObjectNode json = (ObjectNode) FactsJson.write(NodeFacts.unknown(name, 0, "made up"));
        json.set("events", FactsJson.MAPPER.valueToTree(events));
        nodes.add(new NodeQueryResult(nodes.size() + 1, name, FactsJson.read(json), "", "", 0));
    }

    private List<ClusterTimeline.Entry> entries() {
        return ClusterTimeline.of(
                new ClusterFacts(new RespondingNode(1, "a", NodeFacts.unknown("a", 0, "made up")), nodes, null));
    }

    private List<String> story() {
        return entries().stream().map(ClusterTimeline.Entry::text).toList();
    }

    /** Reads lines of the form "SECOND|CODE AND VALUES|LEVEL TEXT" as an event log. */
    private static List<CodedLogLine> stored(String lines) {
        return LogFileParser.history(lines.replaceAll("(?m)^(\\d+)\\|(.*)\\|(.*)$", "$1000 @$2\n$1000 $3"));
    }

    private static List<LoggedEvent> daemon(String lines) {
        return LogEventExtractor.ofCoded(stored(lines));
    }

    /** Makes journal lines of the form "SECOND TEXT". */
    private static String journal(String lines) {
        return lines.replaceAll("(?m)^(\\d+) ", "$1.000000 a program[7]: ");
    }

    @Test
    void theClientThatSetTheExpectedVotesIsNamedIfItsNodeAnswers() throws IOException {
        addNode(daemon("10|expected-votes-set node=2 amount=2 subject=5|notice x"));
        assertThat(story()).containsExactly("The expected votes were lowered from 5 to 2 by a client on node 2.");
        addNode(daemon("""
                10|expected-votes-set node=2 amount=2 subject=5|notice x
                10|expected-votes-client|notice root with pvecm
                20|expected-votes-client|notice anna with a request that changed nothing
                30|expected-votes-set amount=5 subject=2|notice x
                """));
        assertThat(story())
                .containsExactly(
                        "The expected votes were lowered from 5 to 2 by root with pvecm on b.",
                        "The expected votes rose from 2 to 5 on b.");
    }

    @Test
    void aReloadIsToldByItsOutcomeOnEachNode() throws IOException {
        String request = "10|reload-requested node=2|notice Config reload requested by node 2\n";
        addNode(daemon(request + "10|reload-applied|notice link 1 was added"));
        addNode(
                daemon(
                        request
                                + "10|reload-refused|notice Configuration is not valid: no\n10|message|error Configuration is not valid: no"));
        addNode(daemon(request + "10|message|error Configuration is not valid: no"));
        assertThat(story())
                .containsExactly(
                        "a reloaded corosync.conf at the request of b: link 1 was added.",
                        "b and c refused to reload corosync.conf: Configuration is not valid: no.");
    }

    @Test
    void aCrashLoopIsOneEntry() throws IOException {
        String loop = IntStream.range(10, 28)
                .mapToObj(i -> "%1$d|started|notice x\n%1$d|message|error no key\n%1$d|failed|error %2$s\n"
                        .formatted(2 * i, "Corosync Cluster Engine exiting with status 8 at main.c:1."))
                .collect(Collectors.joining());
        addNode(daemon(loop));
        assertThat(entries()).singleElement().satisfies(entry -> {
            assertThat(entry.text()).startsWith("corosync on a could not start: no key. This happened 18 times in 34");
            assertThat(entry.count()).isEqualTo(18);
            assertThat(entry.lastAtMs()).isEqualTo(54_000);
        });
    }

    @Test
    void foldingLeavesTheFinalState() throws IOException {
        addNode(daemon(IntStream.rangeClosed(1, 9)
                .mapToObj(i -> 10 * i + (i % 2 == 1 ? "|link-down" : "|link-up") + " node=2 link=0|info x\n")
                .collect(Collectors.joining())));
        assertThat(entries()).extracting(ClusterTimeline.Entry::count).containsExactly(4, 3, 1, 1);
        assertThat(story()).last().isEqualTo("Link 0 went down between a and node 2.");
    }

    @Test
    void anUnknownWarningIsQuotedAndIsRoutine() throws IOException {
        addNode(daemon("10|message|warning lorem {who} $1"));
        assertThat(story()).containsExactly("corosync on a reported a problem: \"lorem {who} $1\".");
        assertThat(entries()).noneMatch(ClusterTimeline.Entry::isSignificant);
    }

    @Test
    void theFileSystemAndTheDeviceAreInTheTimeline() throws IOException {
        addNode(Stream.concat(
                        ServiceEventExtractor.events(Kind.FILES, stored("""
                                10|changes-lost subject=/saved|warning x
                                20|store-failed|crit the disk is full
                                """)).stream(),
                        ServiceEventExtractor.events(Kind.DEVICE, stored("""
                                30|qnetd-lost subject=q:5403|notice Lost the connection to qnetd host. Connection reset
                                40|vote-withdrawn|notice x
                                """)).stream())
                .toList());
        assertThat(story())
                .containsExactly(
                        "The cluster's files replaced changes that only a had. They are saved in /saved, and 'quorate fs conflicts' lists them.",
                        "The cluster file system on a began to refuse changes, because it could not store them: the disk is full.",
                        "The QDevice on a lost the qnetd server q:5403: Connection reset.",
                        "a lost the QDevice's vote.");
    }

    @Test
    void theJournalsOfTheOriginalsAreRead() throws IOException {
        addNode(ServiceEventExtractor.events(Kind.FILES, ServiceLogParser.pmxcfs(journal("""
                10 [main] notice: resolved node name 'a' to '10.0.0.1' for default node IP address
                10 [database] crit: DB load failed
                10 [main] notice: exit proxmox configuration filesystem (-1)
                20 [quorum] crit: quorum_initialize failed: CS_ERR_LIBRARY (failed to connect to corosync)
                20 [quorum] crit: can't initialize service
                30 [dcdb] notice: leader is 2/911
                30 [dcdb] notice: update complete - trying to commit (got 3 inode updates)
                40 [dcdb] notice: wrote new corosync config '/etc/corosync/corosync.conf' (version = 4)
                50 [status] notice: node lost quorum
                """))));
        addNode(ServiceEventExtractor.events(Kind.DEVICE, ServiceLogParser.qdevice(journal("""
                60 Server didn't send echo reply message on time
                70 Dec 29 12:00:00 error   Connect timeout
                70 Connect timeout
                """))));
        assertThat(story())
                .containsExactly(
                        "The cluster file system on a could not start: DB load failed.",
                        "The cluster file system on a had no connection to corosync.",
                        "The cluster file system on a synchronized from b and received 3 entries.",
                        "The cluster file system on a installed version 4 of corosync.conf.",
                        "/etc/pve became read-only on a.",
                        "The QDevice on b lost its qnetd server: Server didn't send echo reply message on time.",
                        "The QDevice on b could not connect to its qnetd server: Connect timeout.");
    }

    @Test
    void recoveriesAreNotFoldedBetweenLossesThatAreListed() throws IOException {
        addNode(ServiceEventExtractor.events(
                Kind.DEVICE,
                stored(IntStream.rangeClosed(1, 7)
                        .mapToObj(i -> 10 * i + (i % 2 == 1 ? "|vote-cast" : "|vote-withdrawn") + "|notice x\n")
                        .collect(Collectors.joining()))));
        assertThat(story())
                .map(text -> text.split(" ", 3)[1])
                .containsExactly("gained", "lost", "gained", "lost", "gained", "lost", "gained");
    }

    @Test
    void aFlappingLinkIsFoldedOnBothSidesOfAnotherChange() throws IOException {
        addNode(daemon(IntStream.rangeClosed(1, 40)
                .mapToObj(i -> 10 * i + (i % 2 == 1 ? "|link-down" : "|link-up") + " node=2 link=0|info x\n")
                .collect(Collectors.joining())));
        addNode(daemon("205|reload-applied|notice link 1 was added"));
        assertThat(entries()).extracting(ClusterTimeline.Entry::count).containsExactly(9, 9, 1, 1, 1, 9, 9, 1, 1);
    }

    @Test
    void aNodeThatReusesAnIdDoesNotInheritItsPast() throws IOException {
        addNode(daemon("""
                10|link-down node=2 link=0|info x
                20|reload-applied|notice node 2 (old) was removed; totem.config_version changed from 2 to 3
                21|ring-formed left=2 subject=1.9|notice x
                40|reload-applied|notice node 2 (b) was added; totem.config_version changed from 3 to 4
                50|ring-formed joined=2 subject=1.d|notice x
                """));
        addNode(ServiceEventExtractor.events(Kind.FILES, stored("30|started|notice x")));
        addNode(daemon("60|reload-applied|notice node 2 (b) was added"));
        assertThat(story())
                .filteredOn(text -> !text.contains("reloaded"))
                .containsExactly(
                        "Link 0 went down between a and old.",
                        "a continued without old, which had left cleanly (ring 1.9).",
                        "The cluster file system on b started.",
                        "b joined a (ring 1.d).");
    }
}
