package org.quorate.cli.ha;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.quorate.ha.ResourceOption;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.ValueSyntax;
import org.quorate.ha.config.PropertyValues;
import org.quorate.ha.config.Resource;
import org.quorate.ha.config.Section;
import org.quorate.ha.plan.Forecast;
import org.quorate.ha.status.FenceWait;
import org.quorate.ha.status.FencingReport;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.QuorumRelaxation;
import org.quorate.ha.status.ServiceEntry;
import org.quorate.management.ha.FencingAdvice;
import org.quorate.management.ha.HaRequest;
import org.quorate.management.ha.HaSnapshot;
import org.quorate.management.ha.HaStatusEntries;
import org.quorate.management.peer.ApiJson;

/** Writes the documents of {@code ha-manager --json}, which docs/reference/json.md describes. */
final class HaJson {
    private HaJson() {}

    private static ObjectNode document(String schema) {
        return ApiJson.object().put("schema", schema).put("version", 1);
    }

    static String status(HaSnapshot snapshot) {
        HaStatusEntries entries = new HaStatusEntries(snapshot);
        ManagerStatus status = snapshot.status();
        ObjectNode json = document("quorate.ha-status")
                .put("node", snapshot.members().localNode())
                .put("quorate", snapshot.members().isQuorate())
                .put("stale", snapshot.isStale())
                .putNull("master");
        entries.masterState()
                .ifPresent(state -> json.putObject("master")
                        .put("node", status.masterNode)
                        .put("state", state)
                        .put("timestamp", status.timestamp));
        FencingReport report = status.fencing;
        json.putObject("fencing")
                .put("state", entries.fencingState())
                .put("resource_mode", status.disarm == null ? null : status.disarm.mode())
                .put(
                        "watchdog_takeover",
                        report == null ? null : Boolean.valueOf(report.relaxation() == QuorumRelaxation.NONE));
        ArrayNode nodes = json.putArray("nodes");
        status.nodes.forEach((node, state) -> {
            FenceWait wait = report == null ? null : report.waiting().get(node);
            nodes.addObject()
                    .put("node", node)
                    .put("state", state.word())
                    .put("lrm", entries.lrmState(node).orElse(null))
                    .put(
                            "watchdog",
                            entries.lrmState(node).isEmpty() || snapshot.isLeased(node)
                                    ? null
                                    : entries.watchdogState(node))
                    .put("lease", entries.leaseState(node).orElse(null))
                    .put("fence_device", snapshot.nodesWithFenceDevice().contains(node))
                    .put("fence_wait", wait == null ? null : wait.word());
        });
        ArrayNode services = json.putArray("services");
        for (String sid : entries.serviceIds()) {
            services.addObject()
                    .put("sid", sid)
                    .put("node", entries.serviceNode(sid).orElse(null))
                    .put("state", entries.serviceState(sid))
                    .put(
                            "crm_state",
                            snapshot.entry(sid).map(ServiceEntry::stateWord).orElse(null))
                    .put(
                            "request_state",
                            snapshot.resource(sid)
                                    .map(resource -> resource.state().word())
                                    .orElse(null))
                    .set("failures", entries.failuresJson(sid));
        }
        FencingAdvice.warnings(snapshot).forEach(json.putArray("warnings")::add);
        entries.notices().forEach(json.withArrayProperty("warnings")::add);
        return json.toString();
    }

    /** Converts the answer of a request that lists resources, rules or groups, and fills in the defaults. */
    static String configuration(HaRequest request, JsonNode sections) {
        ObjectNode json = document("quorate.ha-config");
        ArrayNode list = json.putArray(
                switch (request) {
                    case LIST_RESOURCES -> "resources";
                    case LIST_RULES -> "rules";
                    default -> "groups";
                });
        for (JsonNode section : sections) {
            ObjectNode item = switch (request) {
                case LIST_RESOURCES -> resource(section);
                case LIST_RULES -> rule(section);
                default -> group(section);
            };
            list.add(item.put("comment", section.path("comment").textValue())
                    .put("digest", section.path("digest").asText()));
        }
        return json.toString();
    }

    /** Returns every declared property with the value in effect, and with null if it has none. */
    private static ObjectNode resource(JsonNode json) {
        String sid = json.path("sid").asText();
        SortedMap<String, String> given = new TreeMap<>();
        json.forEachEntry((key, value) -> given.put(key, value.asText()));
        Section section = new Section(ServiceIds.type(sid), ServiceIds.name(sid), given);
        ObjectNode resource = ApiJson.object().put("sid", sid);
        for (ResourceOption option : ResourceOption.values()) {
            String name = option.key().replace('-', '_');
            String value = section.value(option);
            switch (option.syntax()) {
                case ValueSyntax.Flag _ -> resource.put(name, value.equals("1"));
                case ValueSyntax.Count _, ValueSyntax.Range _ ->
                    resource.put(name, value.isEmpty() ? null : Integer.valueOf(value));
                case ValueSyntax.Text.PREREQUISITES, ValueSyntax.Text.NODE_NAMES ->
                    PropertyValues.list(value).forEach(resource.putArray(name)::add);
                case ValueSyntax.OneOf _, ValueSyntax.Text _ -> resource.put(name, value.isEmpty() ? null : value);
            }
        }
        Resource effective = Resource.of(section, null);
        return resource.put("state", effective.state().word())
                .put("ready_timeout", effective.options().readySeconds());
    }

    private static ObjectNode rule(JsonNode section) {
        ObjectNode rule = ApiJson.object()
                .put("rule", section.path("rule").asText())
                .put("type", section.path("type").asText())
                .put("enabled", !section.has("disable"))
                .put("affinity", section.path("affinity").textValue())
                .put("strict", section.path("strict").asInt() == 1);
        PropertyValues.list(section.path("resources").asText()).forEach(rule.putArray("resources")::add);
        section.at("/errors/resources").forEach(rule.putArray("conflicts")::add);
        return withNodes(rule, section);
    }

    private static ObjectNode group(JsonNode section) {
        return withNodes(
                ApiJson.object()
                        .put("group", section.path("group").asText())
                        .put("restricted", section.path("restricted").asInt() == 1)
                        .put("nofailback", section.path("nofailback").asInt() == 1),
                section);
    }

    private static ObjectNode withNodes(ObjectNode json, JsonNode section) {
        ArrayNode nodes = json.putArray("nodes");
        PropertyValues.priorities(section.path("nodes").asText())
                .forEach((node, priority) -> nodes.addObject().put("node", node).put("priority", priority));
        return json;
    }

    static String explanation(JsonNode explanation) {
        ObjectNode json = document("quorate.ha-explanation");
        explanation.forEachEntry(json::set);
        return json.toString();
    }

    static String options(JsonNode options) {
        String time = options.path("failover-time").asText();
        return document("quorate.ha-options")
                .put("failover_time", time.equals("off") ? null : Integer.valueOf(time))
                .put("lease_in_vms", options.path("lease-in-vms").asInt() == 1)
                .put("lease_port", options.path("lease-port").asInt())
                .put("guest_order", options.path("guest-order").asInt())
                .toString();
    }

    static String fenceDevices(JsonNode devices) {
        return document("quorate.ha-fence-devices").set("devices", devices).toString();
    }

    static String fenceTest(JsonNode result) {
        ObjectNode json = document("quorate.ha-fence-test");
        result.forEachEntry(json::set);
        return json.toString();
    }

    /** Reports a change. The forecast is null unless it was a dry run. */
    static String change(HaSubcommand verb, JsonNode result, @Nullable List<Forecast.Change> forecast) {
        ObjectNode json =
                document("quorate.ha-change").put("command", verb.words()).put("dry_run", forecast != null);
        result.path("comigrated-resources").forEach(json.putArray("comigrated")::add);
        result.path("blocking-resources").findValues("sid").forEach(json.putArray("blocking")::add);
        if (forecast == null) {
            return json.putNull("forecast").toString();
        }
        ArrayNode changes = json.putArray("forecast");
        forecast.forEach(change -> changes.addObject()
                .put("sid", change.sid())
                .put("from_node", orNull(change.fromNode()))
                .put("to_node", orNull(change.toNode()))
                .put("from_state", orNull(change.fromState()))
                .put("to_state", orNull(change.toState())));
        return json.toString();
    }

    private static @Nullable String orNull(String text) {
        return text.isEmpty() ? null : text;
    }
}
