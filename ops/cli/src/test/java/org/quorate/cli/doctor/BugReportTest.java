package org.quorate.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.diagnosis.archive.JournalExcerpts;
import org.quorate.diagnosis.archive.ReportArchiveReader;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.probe.FactsJson;

class BugReportTest {
    private static final Path RECORDING =
            Path.of("../diagnosis/src/test/resources/drills/quorate/03-firewall-port.zip");

    @TempDir
    private Path directory;

    @Test
    void plantedSecretsAreInNoMember() throws IOException {
        Path conf = Files.writeString(directory.resolve("corosync.conf"), """
                totem {
                  # root's login is PLANTED
                  token: 3000
                  key: typed PLANTED words
                  kye: PLANTED
                  key PLANTED
                  cluster_name: lab key: PLANTED
                }
                heuristics {
                  exec_ping: /usr/bin/check PLANTED
                """);
        JsonNode facts =
                FactsJson.MAPPER.valueToTree(ReportArchiveReader.read(RECORDING).facts());
        for (JsonNode node : facts.findValues("facts")) {
            ((ObjectNode) node)
                    .withArray("log")
                    .addObject()
                    .put("level", "error")
                    .put("text", "bad: typed PLANTED words");
            ((ObjectNode) node).withObject("unknown").put("the HA files", "fence_ipmilan password=PLANTED failed");
            ((ObjectNode) node.at("/conf/settings/values")).put("quorum.device.net.key", "PLANTED");
        }
        JournalExcerpts journals = new JournalExcerpts(
                Map.of("corosync-qdevice", "running /usr/bin/check PLANTED\nfence_apc -p PLANTED\n\u001b[2Jstopped\n"),
                List.of());

        Map<String, String> members = members(ReportArchiveReader.facts(facts), conf, journals);

        assertThat(members)
                .containsOnlyKeys(
                        "manifest.json",
                        "facts.json",
                        "README.txt",
                        "doctor.txt",
                        "doctor.json",
                        "history.txt",
                        "history.json",
                        "versions.txt",
                        "corosync.conf",
                        "journal/corosync-qdevice.log");
        assertThat(members).allSatisfy((name, text) -> assertThat(text).as(name).doesNotContain("PLANTED", "\u001b"));
        assertThat(members.get("corosync.conf"))
                .contains("  token: 3000\n  key: (hidden)\n")
                .hasLineCount(10);
        assertThat(members.get("journal/corosync-qdevice.log")).contains("running (hidden)", "stopped");
        assertThat(members.get("doctor.txt")).contains("QR-LINK-003");
    }

    @Test
    void factsWithoutSecretsStayAsTheyAreAndTheReadmeSaysWhatIsMissing() throws IOException {
        ClusterFacts facts = ReportArchiveReader.read(RECORDING).facts();

        Map<String, String> members = members(facts, directory.resolve("none.conf"), JournalExcerpts.none("no access"));

        assertThat(ReportArchiveReader.read(directory.resolve("report.zip")).facts())
                .isEqualTo(facts);
        assertThat(members.get("README.txt")).contains("none.conf: it does not exist", "the journals: no access");
    }

    private Map<String, String> members(ClusterFacts facts, Path conf, JournalExcerpts journals) throws IOException {
        Path file = directory.resolve("report.zip");
        new BugReport(facts, conf, journals).write(file);
        Map<String, String> members = new TreeMap<>();
        try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(file))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                members.put(entry.getName(), new String(zip.readAllBytes(), StandardCharsets.UTF_8));
            }
        }
        return members;
    }
}
