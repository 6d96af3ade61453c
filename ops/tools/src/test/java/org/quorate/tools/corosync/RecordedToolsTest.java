package org.quorate.tools.corosync;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.base.StatusCode;
import org.quorate.client.oneshot.CpgGroupEntry;
import org.quorate.daemon.control.ClusterAccessException;
import org.quorate.tools.libqb.LibqbClusterAccess;

/**
 * Compares the tools with what corosync's tools printed in the same cluster state. It checks standard output, standard
 * error and the exit status of every recorded call, in the order of the recording.
 */
final class RecordedToolsTest {
    private static final Pattern DATE = Pattern.compile("(?m)^Date: +(.*)$");
    private static final DateTimeFormatter CTIME = DateTimeFormatter.ofPattern("EEE MMM d HH:mm:ss yyyy", Locale.ROOT);

    /**
     * The calls that need a daemon or files and are left to the module interop: tracking, settings from a file,
     * clearing statistics, and dumps of a whole daemon.
     */
    private static final Set<String> OUT_OF_SCOPE = Set.of(
            "cmap-all",
            "cmap-all-b",
            "cmap-stats",
            "cmap-stats-after-clear",
            "cmap-stats-set-clear",
            "cmap-stats-T",
            "cmap-C-all",
            "cmap-t-q",
            "cmap-s-bin",
            "cmap-p",
            "cmap-p-dump",
            "cmap-p-bad",
            "cmap-p-bad-dump",
            "set-token",
            "set-token-bad",
            "set-token-str",
            "get-rt",
            "get-rt2",
            "get-rt3",
            "get-rt4",
            "del-token",
            "cmap-members",
            "cmap-members-node3",
            "q-m");

    private static final LibqbClusterAccess.Connector NO_DAEMON = budget -> {
        throw new ClusterAccessException(StatusCode.LIBRARY, "no daemon");
    };

    /** The result of one run of a tool. */
    private record Outcome(String stdout, String stderr, int exit) {}

    @ParameterizedTest
    @CsvSource({
        "tools-3node-good, 60",
        "tools-3node-degraded-link, 7",
        "tools-3node-one-isolated, 9",
        "tools-3node-rejoined, 3",
        "tools-2of3-lost-quorum, 2",
        "tools-no-daemon, 13",
        "tools-1node-extra, 15",
    })
    void printWhatTheOriginalsPrinted(String file, int least) throws IOException {
        Map<Integer, FakeThreeNodeCluster> clusters = new HashMap<>();
        List<String> compared = new ArrayList<>();
        for (JsonNode recorded : recording(file)) {
            String name = recorded.get("name").asText();
            String program = recorded.get("cmd").get(0).asText();
            if (OUT_OF_SCOPE.contains(name) || !isOurs(program)) {
                continue;
            }
            int node = recorded.get("node").asInt();
            if (name.equals("cmap-g-bin")) {
                cluster(clusters, file, name, node).storeBinary("test.bin", new byte[] {1, 0x7F, '\\', 'a', 'b', '\n'});
            }
            FakeThreeNodeCluster cluster = file.equals("tools-no-daemon") ? null : cluster(clusters, file, name, node);
            Outcome expected = new Outcome(
                    recorded.get("stdout").asText(),
                    // The debug lines come from libqb.
                    recorded.get("stderr").asText().replaceAll("\\[debug].*\n", ""),
                    recorded.get("exit").asInt());
            assertThat(run(name, program, arguments(recorded), cluster, time(expected.stdout())))
                    .as("%s %s %s", file, name, recorded.get("cmd"))
                    .isEqualTo(expected);
            compared.add(name);
        }
        assertThat(compared).hasSizeGreaterThanOrEqualTo(least);
    }

    private static List<CpgGroupEntry> groups(String name, boolean namesOnly) {
        List<String> first = List.of("10.20.0.1", "10.20.1.1");
        List<String> second = List.of("10.20.0.2", "10.20.1.2");
        List<CpgGroupEntry> all = List.of(
                new CpgGroupEntry("pve_dcdb_v1\0", 7204, 2, second),
                new CpgGroupEntry("a\\b\1\n\177zé", 7199, 1, first),
                new CpgGroupEntry("pve_dcdb_v1", 7199, 1, first),
                new CpgGroupEntry("pve_kvstore_v1", 7199, 1, first),
                new CpgGroupEntry("pve_kvstore_v1", 7204, 2, second));
        return name.startsWith("cpg-groups") ? all.subList(0, namesOnly ? 4 : 5) : List.of();
    }

    private static boolean isOurs(String program) {
        return switch (program) {
            case "corosync-quorumtool",
                    "corosync-cfgtool",
                    "corosync-cmapctl",
                    "corosync-cpgtool",
                    "corosync-notifyd" -> true;
            default -> false;
        };
    }

    private static List<String> arguments(JsonNode recorded) {
        List<String> words = new ArrayList<>();
        recorded.get("cmd").forEach(word -> words.add(word.asText()));
        return words.subList(1, words.size());
    }

    private static FakeThreeNodeCluster cluster(
            Map<Integer, FakeThreeNodeCluster> clusters, String file, String name, int node) {
        return clusters.computeIfAbsent(name.startsWith("noq") ? -node : node, any -> switch (file) {
            case "tools-3node-degraded-link" ->
                new FakeThreeNodeCluster(
                        node, Set.of(1, 2, 3), node == 3 ? Set.of("1/1", "2/1") : Set.of("3/1"), 9, true);
            case "tools-3node-one-isolated" ->
                node == 3
                        ? new FakeThreeNodeCluster(3, Set.of(3), Set.of("1/0", "1/1", "2/0", "2/1"), 0xd, true)
                        : new FakeThreeNodeCluster(node, Set.of(1, 2), Set.of("3/0", "3/1"), 0xd, true);
            case "tools-3node-rejoined" -> new FakeThreeNodeCluster(node, Set.of(1, 2, 3), Set.of(), 0x11, true);
            case "tools-2of3-lost-quorum" ->
                new FakeThreeNodeCluster(1, Set.of(1), Set.of("2/0", "2/1", "3/0", "3/1"), 0x3e, true);
            case "tools-1node-extra" ->
                new FakeThreeNodeCluster(1, Set.of(1), Set.of("2/0", "2/1", "3/0", "3/1"), 5, !name.startsWith("noq"));
            default -> new FakeThreeNodeCluster(node, Set.of(1, 2, 3), Set.of(), 9, true);
        });
    }

    private static ZonedDateTime time(String stdout) {
        Matcher date = DATE.matcher(stdout);
        return date.find()
                ? LocalDateTime.parse(date.group(1).replaceAll(" +", " "), CTIME)
                        .atZone(ZoneOffset.UTC)
                : ZonedDateTime.of(2026, 1, 2, 3, 4, 5, 0, ZoneOffset.UTC);
    }

    private static Outcome run(
            String name,
            String program,
            List<String> arguments,
            @Nullable FakeThreeNodeCluster cluster,
            ZonedDateTime now) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        ToolEnvironment environment = new ToolEnvironment(
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8),
                budget -> {
                    if (cluster == null) {
                        throw new ClusterAccessException(StatusCode.LIBRARY, "no daemon");
                    }
                    return cluster;
                },
                () -> now,
                address -> address);
        int exit = switch (program) {
            case "corosync-quorumtool" -> new QuorumTool(environment).run(arguments);
            case "corosync-cfgtool" -> new CfgTool(environment).run(arguments);
            case "corosync-cpgtool" ->
                (cluster == null
                                ? CpgTool.of(environment, NO_DAEMON)
                                : new CpgTool(environment, namesOnly -> groups(name, namesOnly)))
                        .run(arguments);
            case "corosync-notifyd" -> new Notifyd(environment, NO_DAEMON).run(arguments);
            default -> new CmapCtl(environment, NO_DAEMON).run(arguments);
        };
        return new Outcome(out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8), exit);
    }

    private static JsonNode recording(String file) throws IOException {
        try (InputStream text = RecordedToolsTest.class.getResourceAsStream("/vectors/" + file + ".json")) {
            return new ObjectMapper().readTree(text);
        }
    }
}
