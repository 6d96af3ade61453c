package org.quorate.ha.status;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.ha.HaException;
import org.quorate.ha.ResourceType;
import org.quorate.ha.ServiceIds;

/**
 * A line of crm_commands that moves a service (spec 75 §4.1).
 *
 * @param task {@code migrate} or {@code relocate}
 * @param options the further parameters of Proxmox's migration. Only {@code migrate} has any.
 */
public record MoveCommand(String task, String sid, String node, Map<String, String> options) {
    public static final String CONNTRACK = "with-conntrack-state";
    public static final String SKIP_CONFIG_CHECK = "skip-config-check";

    private static final Pattern PLAIN = Pattern.compile("(migrate|relocate)\\s+(\\S+)\\s+(\\S+)");
    private static final List<String> MEMBERS = List.of("task", "sid", "node");

    public MoveCommand(String task, String sid, String node) {
        this(task, sid, node, Map.of());
    }

    /** Parses either form. A member of the JSON form that has no known meaning becomes an option, so that it is reported like one. */
    public static Optional<MoveCommand> parse(String line) {
        if (!line.startsWith("{")) {
            Matcher plain = PLAIN.matcher(line);
            return plain.matches()
                    ? Optional.of(new MoveCommand(plain.group(1), plain.group(2), plain.group(3)))
                    : Optional.empty();
        }
        ObjectNode json;
        try {
            json = Json.parse(line, "the command");
        } catch (HaException _) {
            return Optional.empty();
        }
        List<String> words =
                MEMBERS.stream().map(name -> json.path(name).asText("")).toList();
        if (!words.getFirst().equals("migrate") || !words.stream().allMatch(word -> word.matches("\\S+"))) {
            return Optional.empty();
        }
        JsonNode options = json.remove(MEMBERS).path("options");
        if (options.isObject() || options.isNull()) {
            json.remove("options");
            options.forEachEntry(json::set);
        }
        return Optional.of(new MoveCommand("migrate", words.get(1), words.get(2), Json.options(json)));
    }

    /** Returns whether the migration of this service has the option, and whether that can have the value. */
    public static boolean isKnownOption(String sid, String name, String value) {
        boolean isVm = ServiceIds.type(sid).equals(ResourceType.VM.word());
        return value.matches("[01]")
                && (name.equals(CONNTRACK) ? isVm : name.equals(SKIP_CONFIG_CHECK) && !ServiceIds.isHostService(sid));
    }

    /** Returns the line for crm_commands. It is JSON only if there are options, because older masters do not know that form. */
    public String line() {
        if (options.isEmpty()) {
            return describe();
        }
        ObjectNode json = Json.object().put("node", node);
        json.set("options", Json.object(options));
        return json.put("sid", sid).put("task", task).toString();
    }

    /** Returns the command as the log has it. */
    public String describe() {
        return task + " " + sid + " " + node + (options.isEmpty() ? "" : " " + formatOptions(options));
    }

    /** Returns the options as a JSON object with sorted members. */
    public static String formatOptions(Map<String, String> options) {
        return Json.object(options).toString();
    }
}
