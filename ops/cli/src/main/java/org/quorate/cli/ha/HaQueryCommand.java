package org.quorate.cli.ha;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.management.OperationException;
import org.quorate.management.ValidatedParameters;
import org.quorate.management.ha.FencingAdvice;
import org.quorate.management.ha.HaOperations;
import org.quorate.management.ha.HaRequest;
import org.quorate.management.ha.HaSnapshot;
import org.quorate.management.ha.HaStatusEntries;

/** Produces the output of the {@code ha-manager} commands that change nothing. */
record HaQueryCommand(HaOperations operations) {
    /** These members of an answer are not properties of the section. */
    private static final Set<String> NOT_PROPERTIES = Set.of("type", "digest", "errors");

    String output(HaSubcommand verb, HaSubcommand.Call call) throws OperationException {
        ValidatedParameters presentation = call.presentation();
        if (verb == HaSubcommand.STATUS) {
            return status(presentation);
        }
        JsonNode data = operations.run(call.request(), call.parameters());
        if (presentation.isOn("json")) {
            return switch (verb) {
                case EXPLAIN -> HaJson.explanation(data);
                case OPTIONS -> HaJson.options(data);
                case FENCE_DEVICE_LIST -> HaJson.fenceDevices(data);
                case FENCE_TEST -> HaJson.fenceTest(data);
                default -> HaJson.configuration(verb.request(), data);
            };
        }
        return switch (verb) {
            case CONFIG -> sections(data, "sid", "");
            case GROUPCONFIG -> {
                if (data.isEmpty()) {
                    throw new OperationException(HaOperations.NO_GROUPS);
                }
                yield sections(data, "group", "group: ");
            }
            case EXPLAIN -> explanation(data);
            case OPTIONS ->
                data.propertyStream()
                        .map(option -> option.getKey() + ' ' + option.getValue().asText())
                        .collect(Collectors.joining("\n"));
            case FENCE_DEVICE_LIST ->
                data.valueStream().map(HaQueryCommand::fenceDevice).collect(Collectors.joining("\n"));
            case FENCE_TEST ->
                data.path("devices")
                        .valueStream()
                        .map(device -> "The fence device %sof %s (%s) answers: the power is %s."
                                .formatted(
                                        device.hasNonNull("name")
                                                ? device.path("name").asText() + ' '
                                                : "",
                                        data.path("node").asText(),
                                        device.path("agent").asText(),
                                        device.path("power").asText()))
                        .collect(Collectors.joining("\n"));
            default -> rules(data, verb == HaSubcommand.RULES_CONFIG, presentation);
        };
    }

    private String status(ValidatedParameters presentation) throws OperationException {
        HaSnapshot snapshot = operations.snapshot();
        if (presentation.isOn("json")) {
            return HaJson.status(snapshot);
        }
        StringBuilder text = new StringBuilder();
        HaStatusEntries entries = new HaStatusEntries(snapshot);
        for (JsonNode entry : entries.all()) {
            text.append(entry.path("type").asText())
                    .append(' ')
                    .append(entry.path("status").asText())
                    .append('\n');
        }
        Stream.of(FencingAdvice.warnings(snapshot), entries.failureWarnings(), entries.notices())
                .flatMap(List::stream)
                .forEach(warning -> text.append("warning ").append(warning).append('\n'));
        if (presentation.isOn("verbose")) {
            text.append("full cluster state:\n")
                    .append(ProxmoxOutput.prettyJson(operations.run(HaRequest.STATUS_FILES, Map.of())));
        }
        return text.toString();
    }

    private static String sections(JsonNode sections, String idName, String prefix) {
        StringBuilder text = new StringBuilder();
        sections.valueStream()
                .sorted(Comparator.comparing(section -> section.path(idName).asText()))
                .forEach(section -> {
                    text.append(prefix).append(section.path(idName).asText()).append('\n');
                    section.propertyStream()
                            .filter(member ->
                                    !member.getKey().equals(idName) && !NOT_PROPERTIES.contains(member.getKey()))
                            .sorted(Map.Entry.comparingByKey())
                            .forEach(member -> text.append('\t')
                                    .append(member.getKey())
                                    .append(' ')
                                    .append(member.getValue().asText())
                                    .append('\n'));
                    text.append('\n');
                });
        return text.toString();
    }

    private static String fenceDevice(JsonNode device) {
        String parameters = device.path("params")
                .propertyStream()
                .map(each -> each.getKey() + '=' + quoted(each.getValue().asText()))
                .collect(Collectors.joining(" "));
        String partners =
                device.path("with").valueStream().map(JsonNode::asText).collect(Collectors.joining(","));
        return device.path("node").asText()
                + (device.hasNonNull("name") ? "\n\tname " + device.path("name").asText() : "") + "\n\tagent "
                + device.path("agent").asText() + '\n'
                + (device.hasNonNull("delay")
                        ? "\tdelay " + device.path("delay").asInt() + '\n'
                        : "")
                + (parameters.isEmpty() ? "" : "\tparams " + parameters + '\n')
                + (partners.isEmpty() ? "" : "\twith " + partners + '\n');
    }

    private static String quoted(String value) {
        String quote = value.contains("'") ? "\"" : "'";
        return value.contains(" ") ? quote + value + quote : value;
    }

    private static String rules(JsonNode rules, boolean isDetailed, ValidatedParameters presentation) {
        for (JsonNode each : rules) {
            if (isDetailed && each instanceof ObjectNode rule) {
                rule.put("enabled", rule.has("disable") ? 0 : 1)
                        .put("state", rule.has("errors") ? "ignored (conflicts)" : "in use");
            }
        }
        if (presentation.isOn("quiet")) {
            return "";
        }
        return switch (presentation.text("output-format")) {
            case "json" -> ProxmoxOutput.json(rules);
            case "json-pretty" -> ProxmoxOutput.prettyJson(rules);
            case "yaml" -> ProxmoxOutput.yaml(rules);
            default ->
                ProxmoxOutput.table(
                        rules,
                        isDetailed
                                ? List.of("enabled", "state", "rule", "type", "resources", "comment")
                                : List.of("rule"),
                        !presentation.isOn("noborder"),
                        !presentation.isOn("noheader"));
        };
    }

    private static String explanation(JsonNode explanation) {
        StringBuilder text = new StringBuilder(explanation.path("summary").asText()).append('\n');
        explanation
                .path("reasons")
                .forEach(reason -> text.append("  ").append(reason.asText()).append('\n'));
        JsonNode nodes = explanation.path("nodes");
        int width = nodes.valueStream()
                .mapToInt(node -> node.path("node").asText().length())
                .max()
                .orElse(0);
        text.append(nodes.isEmpty() ? "" : "\nNodes:\n");
        for (JsonNode node : nodes) {
            String name = node.path("node").asText();
            text.append("  ")
                    .append(name)
                    .append(" ".repeat(width - name.length() + 2))
                    .append(node.path("reason").asText())
                    .append('\n');
        }
        return text.toString();
    }
}
