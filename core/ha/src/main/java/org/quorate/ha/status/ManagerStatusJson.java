package org.quorate.ha.status;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.quorate.ha.HaException;
import org.quorate.ha.config.Resources;

/** Converts manager_status from and to its JSON (spec 75 §2.3). */
public final class ManagerStatusJson {
    private static final Set<String> MEMBERS = Set.of(
            "master_node",
            "timestamp",
            "imbalance",
            "node_status",
            "service_status",
            "node_request",
            "disarm",
            "quorate");
    private static final Set<String> ENTRY_MEMBERS =
            Set.of(("state node uid target timeout cmd migrate-options failed_nodes maintenance_node running"
                            + " quorate token failing cleanups restarts hangs failed_move hold")
                    .split(" "));

    private ManagerStatusJson() {}

    /**
     * Reads the file. Unknown members are kept, except within those that only Quorate writes.
     *
     * @throws HaException if it is malformed
     */
    public static ManagerStatus parse(String text) {
        JsonNode root = Json.parse(text, "manager_status");
        ManagerStatus status = new ManagerStatus();
        status.masterNode = Json.text(root, "master_node");
        status.timestamp = root.hasNonNull("timestamp")
                ? Long.valueOf(root.path("timestamp").asLong())
                : null;
        status.imbalance = root.hasNonNull("imbalance")
                ? Double.valueOf(root.path("imbalance").asDouble())
                : null;
        root.path("node_status").forEachEntry((node, state) -> parseNode(status, node, state));
        root.path("service_status").forEachEntry((sid, entry) -> status.services.put(sid, parseEntry(entry)));
        status.unknownMembers = Json.unknown(root, MEMBERS);
        root.path("node_request").forEachEntry((node, request) -> {
            status.maintenanceRequests.put(node, request.path("maintenance").asInt() != 0);
            status.unknownRequests.put(node, Json.unknown(request, Set.of("maintenance")));
        });
        JsonNode disarm = root.path("disarm");
        if (disarm.isObject()) {
            status.disarm = new Disarm(
                    disarm.path("mode").asText(),
                    disarm.path("state").asText().equals("disarmed"),
                    Json.unknown(disarm, Set.of("mode", "state")));
        }
        if (root.path("quorate").isObject()) {
            JsonNode own = root.path("quorate");
            status.fencing = parseReport(own);
            status.version = Json.version(own.path("version"));
            status.isRebuilding = own.path("rebuilding").asInt() != 0;
            status.fenceDevices.read(own);
            for (JsonNode each : own.path("not_understood")) {
                status.noteNotUnderstood(
                        each.path("time").asLong(),
                        each.path("text").asText(),
                        each.path("outcome").asText());
            }
            own.path("switching_off").forEachEntry((node, millis) -> status.switchingOff.put(node, millis.asLong()));
        }
        return status;
    }

    private static ServiceEntry parseEntry(JsonNode json) {
        Optional<ServiceState> state = Json.keyword(ServiceState.class, json.path("state"));
        ServiceEntry entry = new ServiceEntry(
                state.orElse(ServiceState.ERROR),
                json.path("node").asText(""),
                json.path("uid").asText(""));
        entry.unknownState = state.isPresent()
                ? null
                : NotUnderstood.printable(json.path("state").asText());
        entry.unknownMembers = Json.unknown(json, ENTRY_MEMBERS);
        entry.target = Json.text(json, "target");
        entry.timeout = Json.text(json, "timeout");
        JsonNode command = json.path("cmd");
        entry.command = Stream.concat(
                        command.valueStream().limit(2).map(JsonNode::asText),
                        command.valueStream().skip(2).map(JsonNode::toString))
                .toList();
        entry.migrateOptions = Json.options(json.path("migrate-options"));
        entry.failedNodes = Json.texts(json.path("failed_nodes"));
        entry.maintenanceNode = Json.text(json, "maintenance_node");
        entry.running = json.path("running").asInt() != 0;
        entry.runState = Json.keyword(RunState.class, json.path("quorate")).orElse(RunState.UNKNOWN);
        entry.token = json.path("token").asLong();
        entry.isFailing = json.path("failing").asInt() != 0;
        entry.cleanups = json.path("cleanups").asInt();
        entry.restarts = json.path("restarts").asInt();
        entry.hangs = Json.numbers(json.path("hangs"));
        entry.hold = NotUnderstood.printable(json.path("hold").asText());
        JsonNode move = json.path("failed_move");
        if (move.isObject()) {
            entry.failedMove = new FailedMove(
                    move.path("target").asText(),
                    Math.max(0, move.path("time").asLong()),
                    Math.max(0, move.path("count").asInt()),
                    move.path("cause").asText());
        }
        return entry;
    }

    private static FencingReport parseReport(JsonNode json) {
        SortedMap<String, FenceWait> waiting = new TreeMap<>();
        json.path("waiting")
                .forEachEntry((node, wait) ->
                        waiting.put(node, Json.keyword(FenceWait.class, wait).orElse(FenceWait.UNGUARDED)));
        return new FencingReport(
                Json.keyword(QuorumRelaxation.class, json.path("relaxation")).orElse(QuorumRelaxation.NONE),
                waiting,
                new TreeSet<>(Json.texts(json.path("unprobed"))),
                json.path("replaceable").asInt() != 0);
    }

    /** The master determines a node's state again in each round. If the file were refused instead, no LRM would get any order. */
    private static void parseNode(ManagerStatus status, String node, JsonNode word) {
        Optional<NodeState> state = Json.keyword(NodeState.class, word);
        status.nodes.put(node, state.orElse(NodeState.UNKNOWN));
        if (state.isEmpty()) {
            status.noteNotUnderstood(
                    Objects.requireNonNullElse(status.timestamp, 0L),
                    "the state '" + word.asText() + "' of node " + node,
                    "the node's presence decides");
        }
    }

    /** Returns the content of the file, in one line. What the services do not depend on is left out if the file would be too large with it. */
    public static String format(ManagerStatus status) {
        ObjectNode root = toJson(status);
        String text = root.toString();
        if (text.getBytes(UTF_8).length <= Resources.MAX_STATUS_BYTES) {
            return text;
        }
        root.path("service_status")
                .forEach(entry ->
                        ((ObjectNode) entry).retain(ENTRY_MEMBERS).remove(List.of("failed_move", "hangs", "hold")));
        if (root.path("quorate") instanceof ObjectNode own) {
            own.remove("not_understood");
        }
        return root.retain(MEMBERS).toString();
    }

    private static ObjectNode toJson(ManagerStatus status) {
        ObjectNode root = Json.object();
        Json.putUnknown(root, status.unknownMembers);
        Json.putText(root, "master_node", status.masterNode);
        if (status.timestamp != null) {
            root.put("timestamp", status.timestamp);
        }
        if (status.imbalance != null && Double.isFinite(status.imbalance)) {
            root.put("imbalance", BigDecimal.valueOf(status.imbalance).stripTrailingZeros());
        }
        ObjectNode nodes = root.putObject("node_status");
        status.nodes.forEach((node, state) -> nodes.put(node, state.word()));
        ObjectNode services = root.putObject("service_status");
        status.services.forEach((sid, entry) -> formatEntry(entry, services.putObject(sid)));
        status.maintenanceRequests.forEach((node, requested) -> {
            ObjectNode request = root.withObjectProperty("node_request").putObject(node);
            Json.putUnknown(request, status.unknownRequests.getOrDefault(node, Map.of()));
            if (requested) {
                request.put("maintenance", 1);
            }
        });
        if (status.disarm != null) {
            Json.putUnknown(
                    root.putObject("disarm").put("mode", status.disarm.mode()).put("state", status.disarm.state()),
                    status.disarm.unknownMembers());
        }
        if (status.fencing != null) {
            ObjectNode report = root.putObject("quorate")
                    .put("relaxation", status.fencing.relaxation().word());
            status.fencing
                    .waiting()
                    .forEach(
                            (node, wait) -> report.withObjectProperty("waiting").put(node, wait.word()));
            Json.putTexts(report, "unprobed", status.fencing.unprobed());
            if (status.fencing.isReplaceable()) {
                report.put("replaceable", 1);
            }
            if (!status.version.isNone()) {
                Json.putVersion(report, "version", status.version);
            }
            if (status.isRebuilding) {
                report.put("rebuilding", 1);
            }
            status.fenceDevices.write(report);
            status.notUnderstood.forEach(each -> report.withArrayProperty("not_understood")
                    .addObject()
                    .put("time", each.atSeconds())
                    .put("text", each.text())
                    .put("outcome", each.outcome()));
            status.switchingOff.forEach(
                    (node, millis) -> report.withObjectProperty("switching_off").put(node, millis));
        }
        return root;
    }

    private static void formatEntry(ServiceEntry entry, ObjectNode json) {
        json.put("state", entry.stateWord()).put("node", entry.node);
        Json.putUnknown(json, entry.unknownMembers);
        Json.putUnlessEmpty(json, "uid", entry.uid);
        Json.putText(json, "target", entry.target);
        Json.putText(json, "timeout", entry.timeout);
        Json.putTexts(json, "cmd", entry.command.stream().limit(2).toList());
        entry.command.stream()
                .skip(2)
                .forEach(each -> json.withArrayProperty("cmd").addRawValue(new RawValue(each)));
        if (!entry.migrateOptions.isEmpty()) {
            json.set("migrate-options", Json.object(entry.migrateOptions));
        }
        Json.putTexts(json, "failed_nodes", entry.failedNodes);
        Json.putText(json, "maintenance_node", entry.maintenanceNode);
        if (entry.running) {
            json.put("running", 1);
        }
        Json.putText(json, "quorate", entry.runState == RunState.UNKNOWN ? null : entry.runState.word());
        if (entry.token != 0) {
            json.put("token", entry.token);
        }
        if (entry.isFailing) {
            json.put("failing", 1);
        }
        if (entry.cleanups != 0) {
            json.put("cleanups", entry.cleanups);
        }
        if (entry.restarts != 0) {
            json.put("restarts", entry.restarts);
        }
        Json.putNumbers(json, "hangs", entry.hangs);
        Json.putUnlessEmpty(json, "hold", entry.hold);
        FailedMove move = entry.failedMove;
        if (move != null) {
            json.putObject("failed_move")
                    .put("target", move.target())
                    .put("time", move.atSeconds())
                    .put("count", move.count())
                    .put("cause", move.cause());
        }
    }
}
