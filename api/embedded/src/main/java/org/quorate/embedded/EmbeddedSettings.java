package org.quorate.embedded;

import java.nio.file.Path;
import java.util.Optional;

/**
 * The settings of an embedded node that go beyond its corosync.conf.
 *
 * @param configuration the path of corosync.conf, which must have a nodelist; its {@code totem.keyfile} is read in the
 *     same way as by the daemon
 * @param stateDirectory the directory that stores the ring ID, without which a restarted node could disrupt a ring;
 *     each node needs its own. If empty, {@code system.state_dir} from the file is used
 * @param localName the {@code name} of this node in the nodelist. If empty, the node is identified by this machine's
 *     name and addresses, as in the daemon
 */
public record EmbeddedSettings(Path configuration, Optional<Path> stateDirectory, Optional<String> localName) {
    /** Returns settings that take everything from the given file. */
    public static EmbeddedSettings of(Path configuration) {
        return new EmbeddedSettings(configuration, Optional.empty(), Optional.empty());
    }

    /** Returns a copy with the given state directory, which is created at startup if it does not exist. */
    public EmbeddedSettings withStateDirectory(Path directory) {
        return new EmbeddedSettings(configuration, Optional.of(directory), localName);
    }

    /** Returns a copy that runs as the nodelist entry with the given name. */
    public EmbeddedSettings withLocalName(String name) {
        return new EmbeddedSettings(configuration, stateDirectory, Optional.of(name));
    }
}
