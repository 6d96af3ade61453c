package org.quorate.config.reading;

import java.util.List;
import java.util.NavigableSet;
import java.util.SortedMap;
import org.quorate.base.StatusCode;
import org.quorate.config.cmap.Cmap;
import org.quorate.config.cmap.CmapValue;
import org.quorate.config.error.ConfigurationError;

/** The result of preparing a reload. Nothing has changed yet. */
public sealed interface ReloadResult {
    /** Returns the log lines. If the reload is rejected, the last one gives the reason. */
    List<ConfigurationNotice> notices();

    /** Returns the value for {@code config.reload_status}, which is also the answer to the tool. */
    StatusCode status();

    /**
     * The new configuration can be applied.
     *
     * @param configuration the new settings for the layers
     * @param removed the keys to remove from the running map
     * @param changed the keys that are added or get a different value
     * @param refusedKeys the keys whose change is ignored until a restart; each has a notice
     */
    record Ready(
            RunningConfiguration configuration,
            NavigableSet<String> removed,
            SortedMap<String, CmapValue> changed,
            List<String> refusedKeys,
            List<ConfigurationNotice> notices)
            implements ReloadResult {
        public Ready {
            refusedKeys = List.copyOf(refusedKeys);
            notices = List.copyOf(notices);
        }

        @Override
        public StatusCode status() {
            return StatusCode.OK;
        }

        /** Changes the running map, which notifies its trackers of each key. */
        public void apply(Cmap live) {
            removed.forEach(live::delete);
            changed.forEach(live::set);
        }
    }

    /**
     * The new configuration is rejected, and the running one stays in effect.
     *
     * @param error the reason, for the node that requested the reload
     */
    record Refused(ConfigurationError error, List<ConfigurationNotice> notices) implements ReloadResult {
        public Refused {
            notices = List.copyOf(notices);
        }

        /** Returns the complete error line. */
        public String text() {
            return error.text();
        }

        @Override
        public StatusCode status() {
            return StatusCode.INVALID_PARAM;
        }
    }
}
