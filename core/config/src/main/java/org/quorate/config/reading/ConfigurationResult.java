package org.quorate.config.reading;

import java.util.List;
import org.quorate.config.cmap.Cmap;
import org.quorate.config.error.ConfigurationError;
import org.quorate.config.logging.LoggingConfiguration;

/** The result of reading a configuration at startup. */
public sealed interface ConfigurationResult {
    /**
     * Returns the log lines in the order in which they arose. If the configuration is rejected, they precede the error.
     */
    List<ConfigurationNotice> notices();

    /**
     * The configuration can be used.
     *
     * @param map the new configuration map: all configured keys, {@code nodelist.local_node_pos},
     *     {@code totem.interface.N.bindnetaddr} and {@code runtime.config.totem.*}
     */
    record Accepted(RunningConfiguration configuration, Cmap map, List<ConfigurationNotice> notices)
            implements ConfigurationResult {
        public Accepted {
            notices = List.copyOf(notices);
        }
    }

    /**
     * The configuration cannot be used.
     *
     * @param logging the settings with which to log the error; the defaults for stages before
     *     {@link ConfigReadStage#STATE_DIRECTORY}
     */
    record Refused(
            ConfigReadStage stage,
            ConfigurationError error,
            LoggingConfiguration logging,
            List<ConfigurationNotice> notices)
            implements ConfigurationResult {
        public Refused {
            notices = List.copyOf(notices);
        }

        /** Returns the complete error line. */
        public String text() {
            return error.text();
        }
    }
}
