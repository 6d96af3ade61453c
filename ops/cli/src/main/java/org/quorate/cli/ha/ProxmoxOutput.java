package org.quorate.cli.ha;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Formats data as Proxmox's command line tools do: as a table, as JSON with sorted keys, or as YAML. No result ends with a newline. */
final class ProxmoxOutput {
    private static final String JSON_INDENT = "   ";

    private ProxmoxOutput() {}

    private static Stream<Map.Entry<String, JsonNode>> sorted(JsonNode object) {
        return object.propertyStream().sorted(Map.Entry.comparingByKey());
    }

    static String json(JsonNode data) {
        if (data.isObject()) {
            return sorted(data)
                    .map(member -> TextNode.valueOf(member.getKey()) + ":" + json(member.getValue()))
                    .collect(Collectors.joining(",", "{", "}"));
        }
        return data.isArray()
                ? data.valueStream().map(ProxmoxOutput::json).collect(Collectors.joining(",", "[", "]"))
                : data.toString();
    }

    static String prettyJson(JsonNode data) {
        return prettyJson(data, "\n");
    }

    private static String prettyJson(JsonNode data, String lineStart) {
        if (data.isEmpty()) {
            return data.toString();
        }
        String inner = lineStart + JSON_INDENT;
        return data.isObject()
                ? sorted(data)
                        .map(member -> TextNode.valueOf(member.getKey()) + " : " + prettyJson(member.getValue(), inner))
                        .collect(Collectors.joining(',' + inner, '{' + inner, lineStart + '}'))
                : data.valueStream()
                        .map(item -> prettyJson(item, inner))
                        .collect(Collectors.joining(',' + inner, '[' + inner, lineStart + ']'));
    }

    static String yaml(JsonNode data) {
        return data.isEmpty() ? "--- " + scalar(data) : "---\n" + yaml(data, "\n");
    }

    private static String yaml(JsonNode data, String lineStart) {
        if (data.isEmpty()) {
            return scalar(data);
        }
        if (data.isArray()) {
            return data.valueStream()
                    .map(item -> "- " + yaml(item, lineStart + "  "))
                    .collect(Collectors.joining(lineStart));
        }
        return sorted(data)
                .map(member -> {
                    JsonNode value = member.getValue();
                    String inner = value.isObject() ? lineStart + "  " : lineStart;
                    return member.getKey() + ':' + (value.isEmpty() ? " " : inner) + yaml(value, inner);
                })
                .collect(Collectors.joining(lineStart));
    }

    /** Quotes a text that a YAML reader would take for a number, a boolean or syntax. A JSON string is valid YAML. */
    private static String scalar(JsonNode value) {
        String text = value.asText();
        if (!value.isTextual() || text.chars().anyMatch(Character::isISOControl)) {
            return value.toString();
        }
        boolean isPlain = text.matches("[\\p{L}\\p{N}].*")
                && !text.matches("(?i)[0-9][0-9_.:e+-]*|0[xo].*|y|n|yes|no|on|off|true|false|null|.*(: | #).*|.*[: ]");
        return isPlain ? text : "'" + text.replace("'", "''") + "'";
    }

    /** Returns a table of objects that is sorted by its first column, or an empty string if there are none. */
    static String table(JsonNode objects, List<String> columns, boolean hasBorder, boolean hasHeader) {
        if (objects.isEmpty()) {
            return "";
        }
        List<List<String>> rows = new ArrayList<>(hasHeader ? List.of(columns) : List.of());
        objects.valueStream()
                .map(object -> columns.stream()
                        .map(column -> object.path(column).asText().replaceAll("\\p{Cc}", " "))
                        .toList())
                .sorted(Comparator.comparing(List::getFirst))
                .forEach(rows::add);
        int[] widths = IntStream.range(0, columns.size())
                .map(column -> rows.stream()
                        .mapToInt(row -> width(row.get(column)))
                        .max()
                        .orElse(0))
                .toArray();
        List<String> lines = new ArrayList<>();
        for (int row = 0; row < rows.size(); row++) {
            List<String> cells = padded(rows.get(row), widths);
            if (hasBorder) {
                lines.add(rule(row == 0 ? "┌─┬┐" : row == 1 && hasHeader ? "╞═╪╡" : "├─┼┤", widths));
                lines.add("│ " + String.join(" │ ", cells) + " │");
            } else {
                lines.add(String.join(" ", cells).stripTrailing());
            }
        }
        if (hasBorder) {
            lines.add(rule("└─┴┘", widths));
        }
        return String.join("\n", lines);
    }

    private static int width(String cell) {
        return cell.codePointCount(0, cell.length());
    }

    private static List<String> padded(List<String> cells, int[] widths) {
        return IntStream.range(0, widths.length)
                .mapToObj(column -> cells.get(column) + " ".repeat(widths[column] - width(cells.get(column))))
                .toList();
    }

    /** Returns a horizontal line from the characters for its left end, its stroke, a crossing and its right end. */
    private static String rule(String parts, int[] widths) {
        return IntStream.of(widths)
                .mapToObj(width -> parts.substring(1, 2).repeat(width + 2))
                .collect(Collectors.joining(parts.substring(2, 3), parts.substring(0, 1), parts.substring(3)));
    }
}
