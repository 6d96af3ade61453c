package org.quorate.config.audit;

import java.util.List;
import org.quorate.config.key.TotemKeys;

/**
 * Reports errors in the daemon's logging and priority settings and in the files that it needs on its machine, and
 * corrects them in the draft.
 */
final class ProcessConfigErrorAdvisor {
    private static final String LEVELS = "emerg, alert, crit, err, warning, notice, info or debug";

    private ProcessConfigErrorAdvisor() {}

    static void keyFile(AutoCorrectedConfiguration draft, String path, String what) {
        String secondary = TotemKeys.SECONDARY_KEYFILE.path();
        String key = path.equals(draft.text(secondary)) ? secondary : TotemKeys.KEYFILE.path();
        draft.machineError(
                draft.has(key) ? key : "",
                what,
                "Copy the cluster's key from another node; for a new cluster, create one with 'quorate keygen'");
        draft.machine().assumePath(path);
    }

    static void stateDirectory(AutoCorrectedConfiguration draft, String path, String what) {
        draft.machineError(
                draft.has("system.state_dir") ? "system.state_dir" : "",
                what,
                "Create that directory, or set system.state_dir to another one");
        draft.machine().assumePath(path);
    }

    static void logFile(AutoCorrectedConfiguration draft, String path, String what) {
        draft.keysWith("logging\\.(.*\\.)?logfile", path)
                .forEach(key -> draft.machineError(key, what, "Create its directory, or choose another file"));
        draft.machine().assumePath(path);
    }

    static void subsystems(AutoCorrectedConfiguration draft, String what) {
        List<String> keys = draft.keys("logging.logger_subsys.");
        draft.error(keys.getLast(), what, "Use only subsystems that exist, such as TOTEM, KNET or QUORUM");
        keys.forEach(draft.map()::delete);
    }

    static void unknownWord(AutoCorrectedConfiguration draft, String key) {
        String name = key.substring(key.lastIndexOf('.') + 1);
        draft.reject(key, "'" + draft.text(key) + "' is not a valid value of " + name, "Write " + words(name));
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
