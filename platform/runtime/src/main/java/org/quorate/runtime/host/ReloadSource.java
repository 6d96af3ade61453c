package org.quorate.runtime.host;

import java.time.Duration;
import java.util.Optional;
import org.quorate.config.cmap.Cmap;
import org.quorate.config.host.HostEnvironment;
import org.quorate.config.reading.ConfigurationReload;
import org.quorate.config.reading.ReloadResult;
import org.quorate.config.reading.RunningConfiguration;

/**
 * Where a reload reads the configuration.
 *
 * @param file the path that was given at startup
 * @param host either {@code limiter}, or a wrapper of it that records the answers
 */
public record ReloadSource(String file, HostEnvironment host, TimeLimitedHostEnvironment limiter) {
    /** Reads and validates the files, or returns nothing if they have not arrived within the limit. */
    public Optional<ReloadResult> prepare(Cmap live, RunningConfiguration running, Duration limit) {
        return limiter.attempt(limit, () -> ConfigurationReload.prepare(file, host, live, running));
    }
}
