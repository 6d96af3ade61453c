package org.quorate.diagnosis.probe;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.diagnosis.fact.SystemdUnitFacts;

/** Reads what the services and systemd have written to the journal during this boot. */
final class UnitJournalProbe {
    private static final int LINES = 150;

    /** The journal cannot always tell the unit of a process that has exited at once, so these are also found by name. */
    private static final Map<String, String> IDENTIFIERS =
            Map.of(SystemdUnitFacts.FILES, "pmxcfs", SystemdUnitFacts.ENGINE, "corosync");

    private UnitJournalProbe() {}

    /** Returns the last entries of one unit. */
    static UnitLog read(String unit, ProbeDeadline deadline) throws IOException {
        List<String> matches = new ArrayList<>(JournalMatches.about(unit));
        if (IDENTIFIERS.containsKey(unit)) {
            matches.addAll(List.of("+", "_UID=0", "SYSLOG_IDENTIFIER=" + IDENTIFIERS.get(unit)));
        }
        return new UnitLog(
                query(matches, deadline).stream().map(UnitJournalProbe::entry).toList());
    }

    /** Returns the last entries of the units with these full names, as one log. */
    static WorkloadLog readWorkload(List<String> units, ProbeDeadline deadline) throws IOException {
        List<String> matches = new ArrayList<>();
        units.forEach(unit -> matches.add("_SYSTEMD_UNIT=" + unit));
        matches.addAll(List.of("+", "_UID=0"));
        units.forEach(unit -> matches.add("UNIT=" + unit));
        return new WorkloadLog(
                query(matches, deadline).stream().map(UnitJournalProbe::entry).toList());
    }

    /** Returns the recent warnings and errors of several units, oldest first. */
    static List<UnitLog.Entry> readWarnings(List<String> units, ProbeDeadline deadline) throws IOException {
        List<String> matches = new ArrayList<>(List.of("--priority=warning"));
        matches.addAll(JournalMatches.loggedBy(units));
        // With --since, journalctl would print the first lines after that time instead of the last ones.
        return query(matches, deadline).stream()
                .map(UnitJournalProbe::entry)
                .filter(entry -> entry.ageMs() < UnitLog.RECENT.toMillis())
                .toList();
    }

    /** Returns the recent errors of several units, with a single process. */
    static Map<String, UnitLog> readErrors(List<String> units, ProbeDeadline deadline) throws IOException {
        List<String> matches =
                new ArrayList<>(List.of("--priority=err", "--since=-" + UnitLog.RECENT.toSeconds() + 's'));
        matches.addAll(JournalMatches.loggedBy(units));
        return query(matches, deadline).stream()
                .collect(Collectors.groupingBy(
                        json -> json.path("_SYSTEMD_UNIT").asText().replace(".service", ""),
                        Collectors.collectingAndThen(
                                Collectors.mapping(UnitJournalProbe::entry, Collectors.toList()), UnitLog::new)));
    }

    private static List<JsonNode> query(List<String> matches, ProbeDeadline deadline) throws IOException {
        Stream<String> options = Stream.of(
                "--quiet",
                "--boot",
                "--lines=" + LINES,
                "--output=json",
                "--output-fields=MESSAGE,PRIORITY,UNIT,_SYSTEMD_UNIT,_TRANSPORT");
        String output = ProbeSubprocess.output(
                deadline, "journalctl", Stream.concat(options, matches.stream()).toArray(String[]::new));
        List<JsonNode> entries = new ArrayList<>();
        for (String line : output.lines().toList()) {
            entries.add(FactsJson.MAPPER.readTree(line));
        }
        entries.sort(Comparator.comparingLong(
                json -> json.path("__MONOTONIC_TIMESTAMP").asLong()));
        return entries;
    }

    private static UnitLog.Entry entry(JsonNode json) {
        return new UnitLog.Entry(
                (System.nanoTime() / 1000 - json.path("__MONOTONIC_TIMESTAMP").asLong()) / 1000,
                json.path("PRIORITY").asInt(6),
                json.has("UNIT"),
                json.path("_TRANSPORT").asText().equals("stdout"),
                json.path("MESSAGE").asText(""));
    }
}
