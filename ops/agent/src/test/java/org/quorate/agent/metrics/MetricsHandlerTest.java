package org.quorate.agent.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.agent.FakeExchange;
import org.quorate.agent.http.Router;
import org.quorate.agent.http.Visibility;
import org.quorate.diagnosis.fact.LoggedEvent;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.UnknownReason;

class MetricsHandlerTest {
    private static final String LINK = "{link=\"1\",peer=\"pve2\",peer_id=\"2\"}";

    private final ExampleNodeFacts node = new ExampleNodeFacts();

    private record Reply(int status, String type, String text) {}

    private static Reply ask(Supplier<NodeFacts> facts, String method, String accept) throws IOException {
        FakeExchange exchange =
                new FakeExchange(method + ' ' + MetricsHandler.PATH, "", "127.0.0.1").with("Accept", accept);
        new Router(new MetricsHandler(facts).routes(_ -> Visibility.EVERYTHING)).handle(exchange);
        return new Reply(exchange.status(), exchange.responseHeader("Content-Type"), exchange.responseText());
    }

    @Test
    void theAcceptHeaderChoosesTheFormat() throws IOException {
        Reply plain = ask(node::facts, "GET", "*/*");
        assertThat(plain.type()).startsWith("text/plain; version=0.0.4");
        assertThat(plain.text())
                .contains("# TYPE quorate_retransmissions_total counter\nquorate_retransmissions_total 2\n")
                .doesNotContain("# EOF");
        Reply open = ask(
                node::facts, "GET", "application/openmetrics-text;version=1.0.0;q=0.75,text/plain;version=0.0.4;q=0.5");
        assertThat(open.type()).startsWith("application/openmetrics-text; version=1.0.0");
        assertThat(open.text())
                .contains("# TYPE quorate_retransmissions counter\nquorate_retransmissions_total 2\n")
                .endsWith("\n# EOF\n");
        assertThat(Stream.of(
                                "",
                                ";",
                                "application/openmetrics-text; q=0",
                                "application/openmetrics-text;q=0.5, text/plain")
                        .map(ScrapeFormat::accepted))
                .containsOnly(ScrapeFormat.PROMETHEUS);
    }

    @Test
    void otherMethodsAndFailuresGetALine() throws IOException {
        assertThat(ask(node::facts, "HEAD", "*/*"))
                .extracting(Reply::status, Reply::text)
                .containsExactly(200, "");
        assertThat(ask(node::facts, "DELETE", "*/*").status()).isEqualTo(405);
        Supplier<NodeFacts> failing = () -> {
            throw new UncheckedIOException(new IOException("Too many open files"));
        };
        assertThat(ask(failing, "GET", "*/*"))
                .extracting(Reply::status, Reply::text)
                .containsExactly(500, "Too many open files\n");
    }

    @Test
    void promtoolAcceptsEveryMetricAndAnyName() throws IOException, InterruptedException {
        node.clusterName = "a\"b\\c\nd";
        node.unknown = Map.of(NodeFacts.PROGRAMS, UnknownReason.of("no /proc"));
        String text = node.text();
        assertThat(PrometheusMetric.values())
                .allSatisfy(metric -> assertThat(text).contains("# TYPE " + metric.sampleName() + ' '));
        assertThat(text).contains("cluster=\"a\\\"b\\\\c\\nd\"");
        Promtool.accepts(text, "check", "metrics");
    }

    @Test
    void unitsAreSecondsAndBytes() {
        assertThat(node.samples())
                .containsEntry("quorate_token_timeout_seconds", "3.65")
                .containsEntry("quorate_token_rotation_seconds", "0.002")
                .containsEntry("quorate_link_latency_seconds" + LINK, "0.00025")
                .containsEntry("quorate_process_cpu_seconds_total{process=\"corosync\"}", "1.234")
                .containsEntry("quorate_process_resident_bytes{process=\"corosync\"}", "92160000");
    }

    @Test
    void whatIsUnknownIsAbsent() {
        node.linksDown = Set.of(1);
        node.isQuorate = false;
        node.events = List.of();
        node.counters.remove("stats.srp.mtt_rx_token");
        assertThat(node.samples())
                .containsEntry("quorate_link_up" + LINK, "0")
                .containsEntry("quorate_link_echo_loss_ratio" + LINK, "1")
                .doesNotContainKeys(
                        "quorate_link_latency_seconds" + LINK,
                        "quorate_link_mtu_bytes" + LINK,
                        "quorate_link_echo_seconds" + LINK);
        assertThat(node.text()).doesNotContain("rejected", "membership_changes", "token_rotation");
        node.runs = false;
        assertThat(node.text())
                .contains("\nquorate_engine_up 0\n")
                .doesNotContain("quorum_votes", "has_quorum", "quorate_members", "link_up");
    }

    @Test
    void rejectedPacketsOfQuorateBeginAtZero() {
        node.counters.put("stats.knet.rejected.authentication", 7L);
        assertThat(node.samples())
                .containsEntry("quorate_packets_rejected_total{reason=\"authentication\"}", "7")
                .containsEntry("quorate_packets_rejected_total{reason=\"clear_text\"}", "0");
    }

    @Test
    void anEventCountsOnceAndForGood() {
        MetricsHandler handler = new MetricsHandler(node::facts);
        Function<List<LoggedEvent>, Map<String, String>> scrape = events -> {
            node.events = events;
            return ExampleNodeFacts.samples(handler.scrape().text(ScrapeFormat.PROMETHEUS));
        };
        String joins = "quorate_membership_changes_total{cause=\"join\"}";
        LoggedEvent old = ExampleNodeFacts.event(-1, LoggedEvent.Kind.RING, "join");
        LoggedEvent first = ExampleNodeFacts.event(5000, LoggedEvent.Kind.RING, "join");
        LoggedEvent clockSetBack = ExampleNodeFacts.event(2000, LoggedEvent.Kind.RING, "join");
        assertThat(scrape.apply(List.of(old))).containsEntry(joins, "0");
        assertThat(scrape.apply(List.of(old, first))).containsEntry(joins, "1");
        assertThat(scrape.apply(List.of())).containsEntry(joins, "1");
        assertThat(scrape.apply(
                        List.of(first, clockSetBack, ExampleNodeFacts.event(3000, LoggedEvent.Kind.STALLED, ""))))
                .containsEntry(joins, "2")
                .containsEntry("quorate_engine_stalled_seconds_total", "1.5");
        List<LoggedEvent> flood = LongStream.range(6000, 9000)
                .mapToObj(at -> ExampleNodeFacts.event(at, LoggedEvent.Kind.RING, "join"))
                .toList();
        assertThat(scrape.apply(flood)).containsEntry(joins, "3002");
        assertThat(scrape.apply(flood)).containsEntry(joins, "3002");
    }

    @Test
    void theManualHasEveryMetric() throws IOException {
        assertThat(Files.readAllLines(Path.of("../../docs/reference/metrics.md")).stream()
                        .filter(line -> line.matches("\\| `(ha_cluster|quorate)_.*")))
                .containsExactlyInAnyOrderElementsOf(Stream.of(PrometheusMetric.values())
                        .map(metric -> "| `%s` | %s | %s |"
                                .formatted(metric.sampleName(), String.join(", ", metric.labels()), metric.help()))
                        .toList());
    }
}
