package org.quorate.diagnosis.probe;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.host.Subprocess;

/** The answers to several queries of {@code ip}, which one process has run. */
final class IpBatch {
    private static final Pattern FAILED = Pattern.compile("Command failed -:(\\d{1,6})");

    private final Map<String, String> outputs = new HashMap<>();
    private final Map<String, String> errors = new HashMap<>();

    /** Assigns the output to the queries. Each prints one line of JSON, or else an error that ends with its line number. */
    IpBatch(List<String> queries, String output, String errorOutput) throws IOException {
        String reason = "";
        for (String line : errorOutput.lines().toList()) {
            Matcher failed = FAILED.matcher(line);
            if (failed.matches()) {
                errors.put(queries.get(Integer.parseInt(failed.group(1)) - 1), reason);
            } else {
                reason = line;
            }
        }
        Iterator<String> lines = output.lines().filter(line -> !line.isBlank()).iterator();
        for (String query : queries) {
            if (!errors.containsKey(query)) {
                if (!lines.hasNext()) {
                    throw new IOException(
                            "ip did not answer '" + query + "'" + (reason.isEmpty() ? "" : ": " + reason));
                }
                outputs.put(query, lines.next());
            }
        }
    }

    /**
     * Runs the queries.
     *
     * @param family {@code -4} or {@code -6}
     */
    static IpBatch run(String family, List<String> queries, ProbeDeadline deadline) throws IOException {
        List<String> distinct = queries.stream().distinct().toList();
        Subprocess.ProcessResult result = ProbeSubprocess.run(
                deadline,
                (String.join("\n", distinct) + '\n').getBytes(UTF_8),
                "ip",
                family,
                "-json",
                "-details",
                "-statistics",
                "-force",
                "-batch",
                "-");
        return new IpBatch(distinct, new String(result.output(), UTF_8), result.errors());
    }

    /** Returns the entries that a query has listed. They are parsed one by one, because a host can have thousands. */
    List<JsonNode> entries(String query, Predicate<JsonNode> isWanted) throws IOException {
        List<JsonNode> wanted = new ArrayList<>();
        try (MappingIterator<JsonNode> entries =
                FactsJson.MAPPER.readerFor(JsonNode.class).readValues(outputs.getOrDefault(query, "[]"))) {
            while (entries.hasNextValue()) {
                JsonNode entry = entries.nextValue();
                if (isWanted.test(entry)) {
                    wanted.add(entry);
                }
            }
        }
        return wanted;
    }

    /** Returns the error of a query, or an empty string. */
    String error(String query) {
        return errors.getOrDefault(query, "");
    }
}
