package org.quorate.agent.dashboard;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;
import org.quorate.diagnosis.finding.Severity;

/** The status with which the page marks an item. */
enum StatusLevel {
    OK,
    /** The item is neither good nor bad. */
    NOTE,
    UNKNOWN,
    WARNING,
    FAILURE;

    static StatusLevel of(Severity severity) {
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
