package org.quorate.services;

import org.quorate.config.error.ConfigurationError;

/** The result of {@link ServiceEngines#start}. */
public sealed interface ServiceStartResult {
    /** All services are loaded. */
    record Started() implements ServiceStartResult {}

    /**
     * A service could not be loaded, so the node has to exit without sending a leave message.
     *
     * @param service the loader name, for example {@code corosync_quorum}
     * @param error why the service rejects its configuration
     * @param exitStatus the exit status of the process, 20
     */
    record Failed(String service, ConfigurationError error, int exitStatus) implements ServiceStartResult {}
}
