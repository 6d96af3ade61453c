package org.quorate.ha.replay;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.ha.HaException;
import org.quorate.ha.HaPolicy;

/** Replays cases that were recorded with Proxmox's simulator. This is the program behind {@code ./check --cases ha FOLDER}. */
public final class HaCases {
    private static final int EXIT_DIFFERENT = 1;
    private static final int EXIT_NO_CASES = 65;
    private static final int SHOWN_LINES = 3;

    private HaCases() {}

    public static void main(String[] arguments) throws IOException {
        System.exit(replayAll(Path.of(arguments[0]), System.out));
    }

    static int replayAll(Path folder, PrintStream out) throws IOException {
        List<Path> cases = casesIn(folder);
        if (cases.isEmpty()) {
            out.println("No sub-folder of " + folder + " has a file named cmdlist.");
            return EXIT_NO_CASES;
        }
        int passed = 0;
        for (Path each : cases) {
            List<String> differences = differences(each);
            out.println((differences.isEmpty() ? "ok       " : "DIFFERS  ") + each.getFileName());
            differences.forEach(line -> out.println("    " + line));
            passed += differences.isEmpty() ? 1 : 0;
        }
        out.println(passed + " of " + cases.size() + " cases passed.");
        return passed == cases.size() ? 0 : EXIT_DIFFERENT;
    }

    static List<Path> casesIn(Path folder) throws IOException {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.filter(entry -> Files.isRegularFile(entry.resolve("cmdlist")))
                    .sorted()
                    .toList();
        }
    }

    /** Replays one case, and returns the lines that describe how it differs from its recording. */
    static List<String> differences(Path folder) {
        List<String> differences = new ArrayList<>();
        try {
            Hardware hardware = new Hardware(folder);
            new Simulator(hardware, HaPolicy.PROXMOX).run(Hardware.json(folder, "cmdlist"));
            compareLogs(Hardware.text(folder, "log.expect"), hardware.log.toString(), differences);
            compareEnd(folder, "manager_status", hardware.managerStatus, differences);
            hardware.machines
                    .keySet()
                    .forEach(node -> compareEnd(
                            folder, "lrm_status_" + node, hardware.lrmStatus.getOrDefault(node, ""), differences));
            ObjectNode locks = Hardware.JSON.createObjectNode();
            hardware.locks.forEach((name, lock) ->
                    locks.putObject(name).put("node", lock.node()).put("time", lock.time()));
            compareEnd(folder, "cluster_locks", locks.toString(), differences);
        } catch (HaException failure) {
            differences.add(String.valueOf(failure.getMessage()));
        }
        return differences;
    }

    private static void compareLogs(String expectedLog, String actualLog, List<String> differences) {
        String[] expected = expectedLog.split("\n", -1);
        String[] actual = actualLog.split("\n", -1);
        int first = Arrays.mismatch(expected, actual);
        if (first >= 0) {
            differences.add("log.expect differs from line " + (first + 1) + " on:");
            Stream.of(expected).skip(first).limit(SHOWN_LINES).forEach(line -> differences.add("- " + line));
            Stream.of(actual).skip(first).limit(SHOWN_LINES).forEach(line -> differences.add("+ " + line));
        }
    }

    private static void compareEnd(Path folder, String name, String actualText, List<String> differences) {
        String file = "final_" + name + ".json";
        if (Files.exists(folder.resolve(file))) {
            JsonNode recorded = Hardware.json(folder, file);
            JsonNode written = Hardware.parse(actualText, name);
            if (!recorded.has("imbalance") && written instanceof ObjectNode status) {
                // pve-ha-manager 5.2.0 did not write this member.
                status.remove("imbalance");
            }
            String expected = canonical(recorded);
            String actual = canonical(written);
            if (!expected.equals(actual)) {
                differences.addAll(List.of(file + " differs:", "- " + expected, "+ " + actual));
            }
        }
    }

    /** Leaves out what varies between runs: uids, the order of members, and whether a number is a string (spec 75 §9). */
    static String canonical(JsonNode json) {
        if (!json.isObject()) {
            return json.isArray()
                    ? json.valueStream().map(HaCases::canonical).toList().toString()
                    : json.asText();
        }
        SortedMap<String, String> members = new TreeMap<>();
        json.forEachEntry((name, value) -> members.put(
                name,
                name.equals("results")
                        ? value.valueStream()
                                .map(HaCases::canonical)
                                .sorted()
                                .distinct()
                                .toList()
                                .toString()
                        : canonical(value)));
        members.remove("uid");
        return members.toString();
    }
}
