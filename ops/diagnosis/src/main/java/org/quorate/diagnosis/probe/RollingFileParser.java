package org.quorate.diagnosis.probe;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.quorate.diagnosis.fact.RollingFacts;

/** Summarizes {@code priv/rolling.json}, which the module {@code management} writes. */
final class RollingFileParser {
    private static final RollingFacts UNREADABLE =
            new RollingFacts("operation", true, "", "", 0, 0, "its state file is damaged, or has an unknown format", 0);

    private RollingFileParser() {}

    /** Returns null if the text is empty, or the operation has ended. */
    static @Nullable RollingFacts parse(String text) {
        try {
            return text.isEmpty() ? null : summarize(FactsJson.MAPPER.readTree(text));
        } catch (JsonProcessingException damaged) {
            return UNREADABLE;
        }
    }

    private static @Nullable RollingFacts summarize(JsonNode json) {
        String status = json.path("status").asText();
        if (json.path("format").asInt() != 1 || status.isEmpty()) {
            return UNREADABLE;
        }
        if (List.of("DONE", "ABORTED").contains(status)) {
            return null;
        }
        JsonNode plan = json.path("plan");
        JsonNode position = json.path("position");
        int turn = position.path("turn").asInt();
        return new RollingFacts(
                !plan.path("command").isEmpty() ? "run" : plan.path("reboots").asBoolean() ? "reboot" : "restart",
                !status.equals("RUNNING"),
                plan.path("nodes").path(turn).asText(),
                position.path("step").asText().toLowerCase(Locale.ROOT),
                turn + 1,
                plan.path("nodes").size(),
                json.path("reason").asText(),
                position.path("since_ms").asLong()
                        + 1000 * plan.path("timeout_seconds").asLong());
    }
}
