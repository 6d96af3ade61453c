package org.quorate.config;

import java.util.OptionalInt;
import org.quorate.config.cmap.Cmap;
import org.quorate.config.key.ConfigKeyValues;
import org.quorate.config.key.ProcessConfigKeys;

/**
 * The {@code system} section (spec 50 §4.5). None of its values changes at run time.
 *
 * @param ipcType {@code native}, {@code shm} or {@code socket}
 * @param schedRr whether to request real-time scheduling
 * @param priority {@code max}, {@code min} or an integer; it is not validated here, and is only used without real-time
 *     scheduling
 * @param moveToRootCgroup {@code yes}, {@code no} or {@code auto}
 * @param allowKnetHandleFallback whether to continue without the privileges that knet requests
 * @param stateDirectory the directory in which ring ids are stored
 */
public record SystemConfiguration(
        String ipcType,
        boolean schedRr,
        String priority,
        String moveToRootCgroup,
        boolean allowKnetHandleFallback,
        String stateDirectory) {

    private static final int HIGHEST_PRIORITY = -20;
    private static final int LOWEST_PRIORITY = 19;

    /** Reads the {@code system.*} keys, which the parser has already checked. */
    public static SystemConfiguration of(Cmap map) {
        ConfigKeyValues values = ConfigKeyValues.of(map);
        return new SystemConfiguration(
                values.text(ProcessConfigKeys.QB_IPC_TYPE),
                values.isOn(ProcessConfigKeys.SCHED_RR),
                values.text(ProcessConfigKeys.PRIORITY),
                values.text(ProcessConfigKeys.MOVE_TO_ROOT_CGROUP),
                values.isOn(ProcessConfigKeys.ALLOW_KNET_HANDLE_FALLBACK),
                values.text(ProcessConfigKeys.STATE_DIR));
    }

    /**
     * Returns the nice value of {@link #priority()}, within -20..19, or an empty result if the text is not a valid
     * priority. The daemon rejects an invalid one with exit status 8 and {@code Priority value <s> is invalid}, but
     * only when it needs the value.
     */
    public OptionalInt niceValue() {
        switch (priority) {
            case "max" -> {
                return OptionalInt.of(HIGHEST_PRIORITY);
            }
            case "min" -> {
                return OptionalInt.of(LOWEST_PRIORITY);
            }
            default -> {
                try {
                    int nice = Integer.parseInt(priority);
                    return OptionalInt.of(Math.clamp(nice, HIGHEST_PRIORITY, LOWEST_PRIORITY));
                } catch (NumberFormatException _) {
                    return OptionalInt.empty();
                }
            }
        }
    }
}
