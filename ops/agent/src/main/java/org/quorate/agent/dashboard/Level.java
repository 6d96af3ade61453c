package org.quorate.agent.dashboard;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;
import org.quorate.diagnosis.finding.Severity;

/** How something is marked on the page. */
enum Level {
    OK,
    /** Neither good nor bad. */
    NOTE,
    UNKNOWN,
    WARNING,
    FAILURE;

    static Level of(Severity severity) {
        return switch (severity) {
            case FAILURE -> FAILURE;
            case WARNING -> WARNING;
            case NOTE -> NOTE;
        };
    }

    @JsonValue
    String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
