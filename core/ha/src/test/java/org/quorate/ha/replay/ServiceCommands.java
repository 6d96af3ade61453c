package org.quorate.ha.replay;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.ha.HaException;
import org.quorate.ha.status.MoveCommand;

/** Carries out the simulator's commands that begin with {@code service} (spec 75 §8.4). */
final class ServiceCommands {
    private ServiceCommands() {}

    static void execute(Hardware hardware, String sid, String action, List<String> arguments) {
        switch (action) {
            case "started", "stopped", "disabled", "ignored" ->
                hardware.service(sid).put("state", action);
            case "stop" -> hardware.commands.add("stop " + sid + " " + argument(arguments, 0, "0"));
            case "migrate", "relocate" ->
                hardware.commands.add(new MoveCommand(
                                action,
                                sid,
                                argument(arguments, 0, null),
                                action.equals("migrate") ? options(argument(arguments, 1, "")) : Map.of())
                        .line());
            case "manual-migrate" -> hardware.service(sid).put("node", argument(arguments, 0, null));
            case "lock" -> hardware.service(sid).put("lock", argument(arguments, 0, "backup"));
            case "unlock" ->
                hardware.unlock(
                        sid, argument(arguments, 0, hardware.service(sid).getOrDefault("lock", "")));
            case "add" -> {
                String node = argument(arguments, 0, null);
                hardware.services.put(
                        sid, new TreeMap<>(Map.of("node", node, "state", argument(arguments, 1, "started"))));
                if (!argument(arguments, 2, "0").equals("0")) {
                    hardware.machine(node).running.add(sid);
                }
            }
            case "delete" -> {
                hardware.services.remove(sid);
                hardware.figuresOf(sid).keySet().removeAll(Set.of("maxcpu", "maxmem"));
            }
            case "set-static-stats", "set-dynamic-stats" -> {
                for (int i = 0; i < arguments.size(); i += 2) {
                    double unit = arguments.get(i).endsWith("mem") ? 1 << 20 : 1;
                    hardware.figuresOf(sid)
                            .put(arguments.get(i), unit * Double.parseDouble(argument(arguments, i + 1, null)));
                }
            }
            default -> throw new HaException("unknown service action '" + action + "'");
        }
    }

    /** Parses options of the form {@code NAME=VALUE,NAME=VALUE}. */
    private static Map<String, String> options(String text) {
        Map<String, String> options = new TreeMap<>();
        Stream.of(text.split(","))
                .filter(option -> !option.isEmpty())
                .map(option -> List.of(option.split("=", 2)))
                .forEach(pair -> options.put(pair.getFirst(), argument(pair, 1, null)));
        return options;
    }

    static String argument(List<String> words, int index, @Nullable String absent) {
        if (index < words.size()) {
            return words.get(index);
        }
        return Optional.ofNullable(absent).orElseThrow(() -> new HaException("the command lacks an argument"));
    }
}
