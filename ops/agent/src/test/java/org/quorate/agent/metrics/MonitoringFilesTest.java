package org.quorate.agent.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the alert rules and the Grafana dashboard that the package ships. */
class MonitoringFilesTest {
    private static final Path FILES = Path.of("../../packaging/files/usr/share/quorate/monitoring");
    private static final Path RULES = FILES.resolve("alerts.yml");
    private static final Path DASHBOARD = FILES.resolve("grafana.json");
    private static final String LINK = "{link=\"1\",peer=\"pve2\",peer_id=\"2\"}";
    private static final String GROWING = "0+1x30";

    @TempDir
    Path directory;

    private final AlertRuleCases trials = new AlertRuleCases(RULES);
    private final Map<String, String> well = new ExampleNodeFacts().samples();
    private final Set<String> tried = new HashSet<>();

    private static List<String> found(String regex, Path file) throws IOException {
        return Pattern.compile(regex)
                .matcher(Files.readString(file))
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    @Test
    void everyMetricThatTheyNameExists() throws IOException {
        List<String> names = Stream.of(PrometheusMetric.values())
                .map(PrometheusMetric::sampleName)
                .toList();
        for (Path file : List.of(RULES, DASHBOARD)) {
            assertThat(found("\\b((?:quorate|ha_cluster)_\\w+)", file))
                    .isNotEmpty()
                    .isSubsetOf(names);
        }
    }

    @Test
    void theRulesAndTheDashboardsQueriesParse() throws IOException, InterruptedException {
        ObjectNode queries = new ObjectMapper().createObjectNode();
        ArrayNode rules =
                queries.putArray("groups").addObject().put("name", "dashboard").putArray("rules");
        for (String query : new ObjectMapper().readTree(DASHBOARD.toFile()).findValuesAsText("expr")) {
            rules.addObject()
                    .put("record", "query" + rules.size())
                    .put("expr", query.replace("$__rate_interval", "1m"));
        }
        assertThat(rules).hasSizeGreaterThan(10);
        Path file = Files.writeString(directory.resolve("queries.yml"), queries.toString());
        Promtool.accepts("", "check", "rules", "--lint-fatal", RULES.toString(), file.toString());
    }

    @Test
    void theManualHasEveryAlert() throws IOException {
        assertThat(found("\\| `(Quorate\\w+)` \\|", Path.of("../../docs/reference/metrics.md")))
                .isEqualTo(found("alert: (\\w+)", RULES));
    }

    /**
     * Adds a case in which the alert must fire.
     *
     * @param changes the series that differ from a healthy node, each followed by its values
     */
    private void fires(String alert, String... changes) {
        Map<String, String> series = new HashMap<>(well);
        for (int i = 0; i < changes.length; i += 2) {
            assertThat(series.put(changes[i], changes[i + 1])).as(changes[i]).isNotNull();
        }
        trials.add(alert, series, alert);
        tried.add(alert);
    }

    @Test
    void eachTroubleFiresItsAlertAndNoOther() throws IOException, InterruptedException {
        // Drop the series that no rule uses, because promtool's run time grows with their number.
        List<String> named = found("\\b(quorate_\\w+)", RULES);
        well.keySet().removeIf(series -> !named.contains(series.replaceFirst("\\{.*", "")));
        well.put("up", "1");
        well.put("quorate_link_pings_sent_total" + LINK, "0+60x30");
        well.put("quorate_link_pongs_received_total" + LINK, "0+60x30");
        // The clock of promtool begins in 1970.
        well.put("quorate_ha_last_reset_timestamp_seconds", "-86400");
        trials.add("well", well);
        fires("QuorateNodeUnreachable", "up", "0");
        fires("QuorateScrapeWithoutToken", "quorate_exporter_details_hidden", "1");
        fires("QuorateEngineDown", "quorate_engine_up", "0");
        fires(
                "QuorateNoQuorum",
                "quorate_has_quorum",
                "0",
                "quorate_filesystem_state{state=\"writable\"}",
                "0",
                "quorate_filesystem_state{state=\"read_only\"}",
                "1");
        fires("QuorateNoVoteToSpare", "quorate_votes{type=\"present\"}", "3");
        fires(
                "QuoratePeerMissing",
                "quorate_peer_member{peer=\"pve2\",peer_id=\"2\"}",
                "0",
                "quorate_link_up" + LINK,
                "0",
                "quorate_link_pongs_received_total" + LINK,
                "0");
        Map<String, String> besideOffNode = new HashMap<>(well);
        besideOffNode.put("quorate_peer_member{peer=\"pve9\",peer_id=\"9\"}", "0");
        besideOffNode.put("quorate_peer_off{peer=\"pve9\",peer_id=\"9\"}", "1");
        trials.add("beside a node that is off", besideOffNode);
        String info = well.keySet().stream()
                .filter(series -> series.startsWith("quorate_node_info"))
                .findFirst()
                .orElseThrow();
        trials.add("off", Map.of("up", "0", info.replace("pve1", "pve9"), "1"));
        fires("QuorateMembershipUnstable", "quorate_rings_formed_total", GROWING);
        fires("QuorateDeviceNotVoting", "quorate_device_voting", "0");
        fires("QuorateDeviceCertificateEnds", "quorate_device_certificate_expiry_timestamp_seconds", "86400");
        fires("QuorateLinkDown", "quorate_link_up" + LINK, "0");
        fires("QuorateLinkFlapping", "quorate_link_downs_total" + LINK, GROWING);
        fires("QuorateLinkLossy", "quorate_link_pongs_received_total" + LINK, "0+54x30");
        fires("QuorateLinkSlow", "quorate_link_latency_seconds" + LINK, "0.02");
        fires("QuorateTokenLate", "quorate_token_warnings_total", GROWING);
        fires(
                "QuorateRetransmitting",
                "quorate_retransmissions_total",
                "0+100x30",
                "quorate_messages_received_total",
                "0+1000x30");
        fires("QuoratePacketsRejected", "quorate_packets_rejected_total{reason=\"authentication\"}", GROWING);
        fires("QuorateEngineStalled", "quorate_engine_stalls_total", GROWING);
        fires("QuorateSwapped", "quorate_process_swapped_bytes{process=\"corosync\"}", "50000000");
        fires("QuorateConfigRefused", "quorate_config_valid", "0");
        fires("QuorateConfigDiffers", "quorate_config_version{place=\"tree\"}", "4");
        fires(
                "QuorateFilesystemNotWritable",
                "quorate_filesystem_state{state=\"writable\"}",
                "0",
                "quorate_filesystem_state{state=\"silent\"}",
                "1");
        fires("QuorateGroupIncomplete", "quorate_group_members{group=\"pve_dcdb_v1\"}", "2");
        fires("QuorateDiskFull", "quorate_disk_free_bytes{directory=\"/var/lib/corosync\"}", "1000000");
        fires("QuorateDiskReadOnly", "quorate_disk_read_only{directory=\"/var/lib/corosync\"}", "1");
        fires(
                "QuorateHaServiceNotAsRequested",
                "quorate_ha_service_as_requested{service=\"systemd:web.service\"}",
                "0");
        fires("QuorateHaServiceError", "quorate_ha_services{state=\"error\"}", "1");
        fires("QuorateHaWaitingForProof", "quorate_ha_waiting_for_proof{owner=\"pve2\"}", "1");
        fires("QuorateHaNoMaster", "quorate_ha_master_alive", "0");
        fires("QuorateHaLrmDown", "quorate_ha_lrm_alive", "0");
        fires("QuorateHaNoWatchdogTakeover", "quorate_ha_watchdog_takeover", "0");
        fires(
                "QuorateHaDisarmed",
                "quorate_ha_disarmed",
                "1",
                "quorate_ha_service_as_requested{service=\"systemd:web.service\"}",
                "0");
        fires("QuorateHaWatchdogReset", "quorate_ha_last_reset_timestamp_seconds", "1200");
        assertThat(tried).containsExactlyInAnyOrderElementsOf(found("alert: (\\w+)", RULES));
        trials.run(directory);
    }
}
