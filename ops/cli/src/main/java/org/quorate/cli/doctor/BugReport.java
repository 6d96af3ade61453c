package org.quorate.cli.doctor;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.diagnosis.DiagnosisJson;
import org.quorate.diagnosis.Doctor;
import org.quorate.diagnosis.DoctorReport;
import org.quorate.diagnosis.DoctorReportFormatter;
import org.quorate.diagnosis.archive.JournalExcerpts;
import org.quorate.diagnosis.archive.RedactedCorosyncConf;
import org.quorate.diagnosis.archive.ReportArchive;
import org.quorate.diagnosis.archive.ReportArchiveReader;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.SecretRedactor;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.history.ClusterTimeline;
import org.quorate.diagnosis.probe.FactsJson;
import org.quorate.host.ProductVersion;

/** Assembles the members of the archive of {@code quorate report}. Whatever cannot be read is left out, and listed as missing. */
final class BugReport {
    private static final int MAX_CONF_BYTES = 1 << 20;

    private final ClusterFacts collected;
    private final Path conf;
    private final JournalExcerpts journals;
    private final Map<String, String> members = new LinkedHashMap<>();
    private final List<String> missing = new ArrayList<>();

    BugReport(ClusterFacts collected, Path conf, JournalExcerpts journals) {
        this.collected = collected;
        this.conf = conf;
        this.journals = journals;
    }

    /** Returns what {@link #write} could not put into the archive, and why. */
    List<String> missing() {
        return missing.stream().map(TextFormatting::printable).toList();
    }

    void write(Path file) throws IOException {
        SecretRedactor redactor = new SecretRedactor(addConf());
        JsonNode original = FactsJson.MAPPER.valueToTree(collected);
        JsonNode json = redactor.redact(original);
        // Everything else is derived from the redacted facts, so that it has no secrets either, and a replay gives the
        // same.
        ClusterFacts facts = ReportArchiveReader.facts(json);
        addDiagnosis(facts);
        add("history.txt", () -> new DoctorReportFormatter(false).story(ClusterTimeline.of(facts), facts.nowMs()));
        add(
                "history.json",
                () -> DiagnosisJson.history(
                                ClusterTimeline.of(facts),
                                List.copyOf(ClusterTimeline.missing(facts).keySet()))
                        + "\n");
        members.put("versions.txt", versions(facts));
        journals.byUnit()
                .forEach((unit, text) -> members.put(
                        "journal/" + unit + ".log", lines(redactor.redact(text).lines())));
        missing.addAll(journals.missing());
        members.put("README.txt", readme(facts));
        ReportArchive.write(file, json, members);
    }

    private String readme(ClusterFacts facts) {
        return """
            Quorate report of %s, written at %s

            Replay it on any machine:
              quorate doctor --from FILE
              quorate history --from FILE

            Members
              manifest.json   the version of the archive's format
              facts.json      what the doctor saw on each node that answered
              doctor.txt      the doctor's report; doctor.json has it as JSON
              history.txt     the events of all nodes; history.json has them as JSON
              versions.txt    the versions of Quorate, Java and Linux
              corosync.conf   this node's file
              journal/        up to %d lines of each of the cluster's units on this node

            It contains the names of the cluster, its hosts, interfaces, HA services and users, IP and MAC addresses,
            routes, firewall rules, paths, fingerprints of keys and certificates, and log lines.

            It does not contain the authkey, private keys, the files of /etc/pve, the configuration of fence devices,
            or the journals of other nodes. In corosync.conf, the key, the command lines of heuristics, comments and
            the values of unknown keys read "(hidden)". So does whatever looks like a password, token or key in a log line.
            A secret that a script has logged without a telling name or form cannot be recognized, so look through
            journal/ before you publish the archive.

            Missing
            %s""".formatted(
                TextFormatting.printable(facts.own().name()),
                ReplayOption.time(facts),
                JournalExcerpts.MAX_LINES,
                missing.isEmpty() ? "  nothing\n" : lines(missing.stream().map(what -> "  " + what)));
    }

    /** Adds corosync.conf, and returns the secrets that it has. */
    private List<String> addConf() {
        try (InputStream in = Files.newInputStream(conf)) {
            RedactedCorosyncConf redacted = RedactedCorosyncConf.of(new String(in.readNBytes(MAX_CONF_BYTES), UTF_8));
            members.put("corosync.conf", redacted.text());
            return redacted.secrets();
        } catch (NoSuchFileException none) {
            missing.add(conf + ": it does not exist");
        } catch (AccessDeniedException denied) {
            missing.add(conf + ": it is readable only by root");
        } catch (IOException unreadable) {
            missing.add(conf + ": " + unreadable.getMessage());
        }
        return List.of();
    }

    private void addDiagnosis(ClusterFacts facts) {
        add("doctor.txt", () -> new DoctorReportFormatter(false).of(facts, Doctor.examine(facts, false), false));
        add("doctor.json", () -> {
            DoctorReport report = Doctor.examine(facts, false);
            missing.addAll(report.unknown());
            return DiagnosisJson.report(report) + "\n";
        });
    }

    /** The bug that is being reported may be in the code that derives a member, and the facts are then needed most. */
    private void add(String name, Supplier<String> text) {
        try {
            members.put(name, text.get());
        } catch (RuntimeException bug) {
            missing.add(name + ": " + bug);
        }
    }

    private static String versions(ClusterFacts facts) {
        return lines(Stream.concat(
                Stream.of(
                        "written by " + ProductVersion.withName(),
                        "Java " + Runtime.version(),
                        "Linux " + System.getProperty("os.version") + ' ' + System.getProperty("os.arch")),
                facts.nodes().stream().map(BugReport::versionsOf)));
    }

    private static String versionsOf(RespondingNode node) {
        NodeFacts facts = node.facts();
        return node.name() + ": Quorate " + facts.version()
                + (facts.pveCluster().isEmpty() ? "" : ", pve-cluster " + facts.pveCluster());
    }

    /** The members are read in terminals, so they must not contain escape sequences. */
    private static String lines(Stream<String> lines) {
        return lines.map(line -> TextFormatting.printable(line.replace('\t', ' ')) + '\n')
                .collect(Collectors.joining());
    }
}
