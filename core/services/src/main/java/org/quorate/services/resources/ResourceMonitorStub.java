package org.quorate.services.resources;

import org.quorate.base.log.Level;
import org.quorate.base.log.Log;
import org.quorate.base.log.LogSubsystem;
import org.quorate.config.cmap.Cmap;
import org.quorate.config.cmap.CmapValue;

/**
 * Publishes the cmap keys for the machine's memory and load (spec 30 §8.1), where corosync's tools expect them. Nothing
 * is measured. The state is that of a resource without a limit, which corosync does not measure either. A configured
 * limit is ignored with a warning.
 */
public final class ResourceMonitorStub {
    private static final long POLL_PERIOD_MS = 3000;

    private final Cmap cmap;
    private final Log log;

    public ResourceMonitorStub(Cmap cmap, Log log) {
        this.cmap = cmap;
        this.log = log;
    }

    /** Publishes both resources. */
    public void start() {
        publish("memory_used", CmapValue.i32(0));
        publish("load_15min", CmapValue.ofDouble(0));
    }

    private void publish(String name, CmapValue unmeasured) {
        String prefix = "resources.system." + name + ".";
        cmap.set(prefix + "current", unmeasured);
        cmap.set(prefix + "last_updated", CmapValue.u64(0));
        cmap.set(prefix + "state", CmapValue.string("stopped"));
        // corosync reads this key as a string, which the configuration file never produces, and so always uses its
        // default.
        cmap.set(prefix + "poll_period", CmapValue.u64(POLL_PERIOD_MS));
        if (cmap.getString(prefix + "max") != null) {
            log.log(
                    LogSubsystem.MON,
                    Level.WARNING,
                    "%smax is configured, but this version does not measure %s: remove the setting",
                    prefix,
                    name);
        }
    }
}
