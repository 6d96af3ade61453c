package org.quorate.management.spi;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.quorate.ha.config.FenceDevice;

/** The resource agents and fence agents of a machine, and what its services have open. */
public interface HaAgents {
    boolean isExecutable(Path program);

    /** Returns why a fence agent cannot prove that a node is off, and throws if it cannot be asked. */
    default Optional<String> objectionTo(Path fenceAgent) throws IOException {
        return Optional.empty();
    }

    /** Asks a fence device whether its node has power, and throws if the device does not say. */
    boolean isOn(FenceDevice device) throws IOException;

    /** Describes shared storage that the service has open on this machine. */
    Optional<String> sharedStorageOf(String sid) throws IOException;
}
