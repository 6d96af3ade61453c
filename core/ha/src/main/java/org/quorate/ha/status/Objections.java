package org.quorate.ha.status;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The content of {@code ha/objections}: what the preflight has last found out about the standbys.
 *
 * @param nodesByService the nodes on which a service's start is expected to fail
 * @param copies by service, what its standbys have of its data
 */
public record Objections(SortedMap<String, SortedSet<String>> nodesByService, SortedMap<String, List<Copy>> copies) {
    private static final Pattern COPY = Pattern.compile("(replica|local) (\\S+) (\\S+) (\\S+) (\\d{1,18}) ?(.*)");

    /**
     * What a standby has of the data of a service. It says nothing once the service has left {@code home}.
     *
     * @param isReplica whether a planned move brings the data along, as the migration of a guest does
     * @param takenSeconds when the oldest replica of the guest's disks was made, or 0
     * @param fault a clause that says why the service would start there on wrong data, or empty if it would not
     */
    public record Copy(boolean isReplica, String home, String node, long takenSeconds, String fault) {}

    /** Parses the lines. Any text is valid, because the master skips names that it does not know. */
    public static Objections parse(String text) {
        Objections parsed = new Objections(new TreeMap<>(), new TreeMap<>());
        for (String line : text.lines().toList()) {
            Matcher copy = COPY.matcher(line);
            if (copy.matches()) {
                parsed.copies
                        .computeIfAbsent(copy.group(2), _ -> new ArrayList<>())
                        .add(new Copy(
                                copy.group(1).equals("replica"),
                                copy.group(3),
                                copy.group(4),
                                Long.parseLong(copy.group(5)),
                                NotUnderstood.printable(copy.group(6))));
            } else {
                List<String> words = List.of(line.split(" ", -1));
                parsed.nodesByService.put(words.getFirst(), new TreeSet<>(words.subList(1, words.size())));
            }
        }
        return parsed;
    }

    /** Returns what is known of the node's copy of a service that is on {@code home}. */
    public Optional<Copy> copyOn(String node, String sid, String home) {
        return copies.getOrDefault(sid, List.of()).stream()
                .filter(copy -> copy.node.equals(node) && copy.home.equals(home) && !node.equals(home))
                .findFirst();
    }

    /** Returns whether any standby is known to have wrong data. */
    public boolean hasFaults() {
        return copies.values().stream().flatMap(List::stream).anyMatch(copy -> !copy.fault.isEmpty());
    }

    public String format() {
        StringBuilder text = new StringBuilder();
        nodesByService.forEach(
                (sid, nodes) -> text.append(nodes.isEmpty() ? "" : sid + ' ' + String.join(" ", nodes) + '\n'));
        copies.forEach((sid, all) -> all.forEach(copy -> text.append(String.join(
                                " ",
                                copy.isReplica ? "replica" : "local",
                                sid,
                                copy.home,
                                copy.node,
                                Long.toString(copy.takenSeconds),
                                copy.fault)
                        .strip())
                .append('\n')));
        return text.toString();
    }
}
