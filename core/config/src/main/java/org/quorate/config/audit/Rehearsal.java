package org.quorate.config.audit;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.config.error.ConfigurationError;
import org.quorate.config.reading.ConfigurationNotice;
import org.quorate.config.reading.ConfigurationResult;

/** The rest of a start, behind the reading: what the daemon and its services make of a configuration. */
@FunctionalInterface
public interface Rehearsal {
    /** For who needs a configuration's values, and starts nothing with it. */
    Rehearsal NONE = _ -> new Outcome(null, List.of());

    /** @param refusal why the start would fail; {@code null} if the node would run */
    record Outcome(@Nullable ConfigurationError refusal, List<ConfigurationNotice> warnings) {}

    /** @param accepted its map may be changed */
    Outcome of(ConfigurationResult.Accepted accepted);
}
