package org.quorate.management.join;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import java.util.stream.Collectors;
import org.quorate.management.OperationException;
import org.quorate.management.OperatorConsole;
import org.quorate.management.peer.ApiJson;

/** The results of the checks before a join. Each row has a suggested fix if it needs one. */
final class JoinCheckReport {
    private static final String FAILED = "FAILED";

    private final ArrayNode rows = ApiJson.MAPPER.createArrayNode();

    void ok(String subject, String finding) {
        add("ok", subject, finding, "");
    }

    /** Adds a warning, which does not stop the join. */
    void note(String subject, String finding, String remedy) {
        add("note", subject, finding, remedy);
    }

    void fail(String subject, String finding, String remedy) {
        add(FAILED, subject, finding, remedy);
    }

    void check(boolean isOk, String subject, String finding, String remedy) {
        add(isOk ? "ok" : FAILED, subject, finding, isOk ? "" : remedy);
    }

    private void add(String verdict, String subject, String finding, String remedy) {
        rows.addObject()
                .put("verdict", verdict)
                .put("subject", subject)
                .put("finding", finding)
                .put("remedy", remedy);
    }

    ArrayNode toJson() {
        return rows;
    }

    void addAll(JsonNode others) {
        others.forEach(rows::add);
    }

    boolean hasFailed() {
        return rows.findValuesAsText("verdict").contains(FAILED);
    }

    /** Prints all rows, and aborts the join if a check has failed. */
    void report(OperatorConsole operator) throws OperationException {
        for (JsonNode row : rows) {
            operator.print("  %-7s %-20s %s"
                    .formatted(
                            row.path("verdict").asText(),
                            row.path("subject").asText(),
                            row.path("finding").asText()));
            if (!row.path("remedy").asText().isEmpty()) {
                operator.print(" ".repeat(31) + "-> " + row.path("remedy").asText());
            }
        }
        if (hasFailed()) {
            throw new OperationException("Check if node may join a cluster failed!"
                    + rows.valueStream()
                            .filter(row -> row.path("verdict").asText().equals(FAILED))
                            .map(row -> "\n* " + row.path("subject").asText() + ": "
                                    + row.path("finding").asText())
                            .collect(Collectors.joining()));
        }
    }
}
