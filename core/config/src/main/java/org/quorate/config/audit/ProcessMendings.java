package org.quorate.config.audit;

import java.util.List;
import org.quorate.config.cmap.Cmap;
import org.quorate.config.cmap.CmapValue;
import org.quorate.config.host.HostEnvironment;
import org.quorate.config.logging.LoggingConfiguration;
import org.quorate.config.logging.LoggingException;
import org.quorate.config.logging.LoggingReader;

/** Refusals about the daemon's log and priority, and about the files that it needs on its machine. */
final class ProcessMendings {
    private static final String LEVELS = "emerg, alert, crit, err, warning, notice, info or debug";

    static final List<Mending> ALL = List.of(
            Mending.of(
                    "Could (?:not open|not read) (.*): [^:]*$|Could only read .* bits from (.*)\\.$",
                    (draft, found) -> {
                        draft.machineError(
                                draft.has("totem.keyfile") ? "totem.keyfile" : "",
                                found.group(),
                                "Copy the cluster's key from another node; for a new cluster 'quorate keygen' makes one");
                        draft.machine().assumePath(found.group(1) != null ? found.group(1) : found.group(2));
                    }),
            Mending.of("Cannot chdir to state directory (.*)\\. .*", (draft, found) -> {
                draft.machineError(
                        draft.has("system.state_dir") ? "system.state_dir" : "",
                        found.group(),
                        "Make that directory, or name another by system.state_dir");
                draft.machine().assumePath(found.group(1));
            }),
            Mending.of("Can't open logfile '(.*)' for reason: .*\\)", (draft, found) -> {
                draft.keysWith("logging\\.(.*\\.)?logfile", found.group(1))
                        .forEach(key ->
                                draft.machineError(key, found.group(), "Make its directory, or name another file"));
                draft.machine().assumePath(found.group(1));
            }),
            Mending.of("unknown value for \\w+|unknown \\w+ \\w+ specified", (draft, _) -> unknownWords(draft)),
            Mending.of("unable to create new logging subsystem", (draft, found) -> {
                List<String> keys = draft.keys("logging.logger_subsys.");
                draft.error(
                        keys.getLast(),
                        found.group(),
                        "Name only subsystems that there are, such as TOTEM, KNET or QUORUM");
                keys.forEach(draft.map()::delete);
            }),
            Mending.rejecting(
                    "Priority value .* is invalid", "system.priority", "Write max, min or a number from -20 to 19"));

    private ProcessMendings() {}

    /** The reader does not say in which section; so it gets each key alone. */
    private static void unknownWords(Draft draft) {
        for (String key : draft.keys("logging.")) {
            String name = key.substring(key.lastIndexOf('.') + 1);
            Cmap alone = new Cmap();
            alone.set(key, CmapValue.string(draft.text(key)));
            if (!name.equals("logfile") && !name.equals("subsys") && isRefused(alone, draft.machine())) {
                draft.reject(key, "'" + draft.text(key) + "' is no value of " + name, "Write " + words(name));
            }
        }
    }

    private static boolean isRefused(Cmap logging, HostEnvironment machine) {
        try {
            LoggingConfiguration _ = LoggingReader.read(logging, machine);
            return false;
        } catch (LoggingException refused) {
            return refused.reason().startsWith("unknown");
        }
    }

    private static String words(String name) {
        return switch (name) {
            case "syslog_facility" -> "daemon, user, or local0 to local7";
            case "syslog_level", "syslog_priority", "logfile_priority" -> LEVELS;
            case "timestamp" -> "on, off or hires";
            case "debug" -> "on, off or trace";
            default -> name.startsWith("to_") ? "yes or no" : "on or off";
        };
    }
}
