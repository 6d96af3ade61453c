package org.quorate.management.spi;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.quorate.ha.config.FenceDevice;

/** The resource agents and fence agents of a machine, and what its services have open. */
public interface HaAgents {
    boolean isExecutable(Path program);

    /** Asks a fence device whether its node has power, and throws if the device does not say. */
    boolean isOn(FenceDevice device) throws IOException;

    /** Describes shared storage that the service has open on this machine. */
    Optional<String> sharedStorageOf(String sid) throws IOException;
}
