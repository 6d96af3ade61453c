package org.quorate.management.api;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.quorate.management.peer.ApiJson;

/**
 * Parses the lines of {@code .rrd} (spec 70 §3.6). It keeps the columns that the API reports, under the names that the
 * API uses.
 */
final class RrdStatistics {
    /** The column names of a node's record. A dash marks a column that the API does not report. */
    private static final List<String> NODE = columns("uptime level - - maxcpu cpu - maxmem mem - - maxdisk disk");

    private static final List<String> GUEST = columns(
            "uptime name status template - maxcpu cpu maxmem mem maxdisk disk netin netout diskread diskwrite memhost");
    private static final List<String> STORAGE = columns("- maxdisk disk");
    private static final Set<String> TEXTS = Set.of("level", "name", "status");
    private static final Pattern WHOLE = Pattern.compile("[0-9]{1,18}");
    private static final Pattern FRACTION = Pattern.compile("[0-9]{1,20}(\\.[0-9]+)?([eE][-+]?[0-9]{1,2})?");

    private final SortedMap<String, ObjectNode> nodes;
    private final SortedMap<String, ObjectNode> guests;
    private final SortedMap<String, ObjectNode> storages;

    RrdStatistics(String rrd) {
        nodes = records(rrd, NODE, "pve2-node/", "pve-node-9.0/");
        guests = records(rrd, GUEST, "pve2.3-vm/", "pve-vm-9.0/");
        storages = records(rrd, STORAGE, "pve2-storage/", "pve-storage-9.0/");
        storages.keySet().removeIf(id -> !id.contains("/"));
    }

    /** Returns the statistics of each node by name. */
    SortedMap<String, ObjectNode> nodes() {
        return nodes;
    }

    /** Returns the statistics of each guest by VM id. */
    SortedMap<String, ObjectNode> guests() {
        return guests;
    }

    /** Returns the statistics of each storage by {@code NODE/STORAGE}. */
    SortedMap<String, ObjectNode> storages() {
        return storages;
    }

    private static List<String> columns(String names) {
        return List.of(names.split(" "));
    }

    /**
     * Parses the records whose keys start with one of the prefixes.
     *
     * @param prefixes the key prefixes; a later one takes precedence over an earlier one
     */
    private static SortedMap<String, ObjectNode> records(String rrd, List<String> columns, String... prefixes) {
        SortedMap<String, ObjectNode> records = new TreeMap<>();
        for (String prefix : prefixes) {
            rrd.lines()
                    .filter(line -> line.startsWith(prefix))
                    .map(line -> List.of(line.substring(prefix.length()).split(":", -1)))
                    .forEach(parts -> records.put(parts.getFirst(), figures(columns, parts.subList(1, parts.size()))));
        }
        return records;
    }

    /**
     * Converts the values of one record. Any node can publish any text, so a non-numeric value in a numeric column is
     * treated as undefined, like {@code U}.
     */
    private static ObjectNode figures(List<String> columns, List<String> values) {
        ObjectNode figures = ApiJson.object();
        for (int i = 0; i < Math.min(columns.size(), values.size()); i++) {
            String column = columns.get(i);
            String value = values.get(i);
            if (column.equals("-") || value.equals("U") || value.isEmpty()) {
                continue;
            }
            if (TEXTS.contains(column)) {
                figures.put(column, value);
            } else if (WHOLE.matcher(value).matches()) {
                figures.put(column, Long.parseLong(value));
            } else if (FRACTION.matcher(value).matches()) {
                figures.put(column, Double.parseDouble(value));
            }
        }
        return figures;
    }
}
