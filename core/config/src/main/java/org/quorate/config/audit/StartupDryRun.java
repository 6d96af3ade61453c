package org.quorate.config.audit;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.config.error.ConfigurationError;
import org.quorate.config.reading.ConfigurationNotice;
import org.quorate.config.reading.ConfigurationResult;

/**
 * A dry run of the startup steps that follow reading the file. It shows how the daemon and its services react to a
 * configuration.
 */
@FunctionalInterface
public interface StartupDryRun {
    /** Skips the dry run. It is for callers that only need the values of a configuration and start nothing with it. */
    StartupDryRun NONE = _ -> new Outcome(null, List.of());

    /**
     * The result of a dry run.
     *
     * @param refusal why the start would fail, or {@code null} if the node would run
     */
    record Outcome(@Nullable ConfigurationError refusal, List<ConfigurationNotice> warnings) {}

    /**
     * Performs the dry run.
     *
     * @param accepted the configuration; its map may be modified
     */
    Outcome of(ConfigurationResult.Accepted accepted);
}
