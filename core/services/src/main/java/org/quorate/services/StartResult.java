package org.quorate.services;

import org.quorate.config.error.ConfigurationError;

/** How {@link Services#start} ended. */
public sealed interface StartResult {
    /** All services are loaded. */
    record Started() implements StartResult {}

    /**
     * A service could not be loaded; the node has to end, without a leave.
     *
     * @param service loader name, for example {@code corosync_quorum}
     * @param error why the service refuses its configuration
     * @param exitStatus of the process: 20
     */
    record Failed(String service, ConfigurationError error, int exitStatus) implements StartResult {}
}
