package org.quorate.simulation;

import org.quorate.config.host.HostEnvironment;
import org.quorate.config.reading.ConfigurationReader;
import org.quorate.config.reading.ConfigurationResult;

/** Reads the configuration of one simulated machine. It is read again at every start, as on a real machine. */
final class SimulatedConfigLoader {
    private SimulatedConfigLoader() {}

    /**
     * Reads and validates the machine's corosync.conf.
     *
     * @throws IllegalArgumentException if the configuration is rejected
     */
    static ConfigurationResult.Accepted on(HostEnvironment machine) {
        return switch (ConfigurationReader.read(SimulatedClusterBuilder.PATH, machine)) {
            case ConfigurationResult.Accepted accepted -> accepted;
            case ConfigurationResult.Refused refused ->
                throw new IllegalArgumentException("the simulated configuration is invalid: " + refused.text());
        };
    }
}
