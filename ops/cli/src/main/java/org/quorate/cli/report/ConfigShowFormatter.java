package org.quorate.cli.report;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Locale;
import org.quorate.config.key.EffectiveValue;
import org.quorate.tools.output.JsonOutput;

/** Formats the output of {@code quorate config show}. */
public final class ConfigShowFormatter {
    private ConfigShowFormatter() {}

    public static String table(List<EffectiveValue> values) {
        int keys =
                values.stream().mapToInt(value -> value.path().length()).max().orElse(1);
        int reloads = values.stream()
                .mapToInt(value -> value.key().reload().words().length())
                .max()
                .orElse(1);
        String row = "%-" + keys + "s  %-22s  %-" + reloads + "s  %s\n";
        StringBuilder text = new StringBuilder(row.formatted("key", "value", "reload", "from"));
        for (EffectiveValue value : values) {
            text.append(row.formatted(
                    value.path(),
                    shown(value),
                    value.key().reload().words(),
                    origin(value) + (value.rule().isEmpty() ? "" : ": " + value.rule())));
        }
        return text.toString();
    }

    private static String shown(EffectiveValue value) {
        String text = value.text();
        if (text == null) {
            return value.key().isSecret() ? "(secret)" : "-";
        }
        return (text.replaceAll("\\p{Cc}", "?") + ' ' + value.key().unitText()).strip();
    }

    private static String origin(EffectiveValue value) {
        return value.origin().name().toLowerCase(Locale.ROOT);
    }

    /** Formats one {@code quorate.config} document. */
    public static String json(String file, List<EffectiveValue> values) {
        ObjectNode json = JsonOutput.begin("quorate.config").put("file", file);
        ArrayNode keys = json.putArray("keys");
        for (EffectiveValue value : values) {
            keys.addObject()
                    .put("key", value.path())
                    .put("type", value.key().type().word())
                    .put("value", value.text())
                    .put(
                            "unit",
                            value.key().unitText().isEmpty()
                                    ? null
                                    : value.key().unitText())
                    .put("from", origin(value))
                    .put("rule", value.rule().isEmpty() ? null : value.rule())
                    .put("reload", value.key().reload().jsonValue());
        }
        return json.toString();
    }
}
