package org.quorate.management.firewall;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.quorate.ha.config.ClusterOptions;
import org.quorate.ha.config.ResourceSecrets;
import org.quorate.ha.config.SectionFormat;

/** Finds the UDP port on which the guards of the HA manager exchange their heartbeats. */
public final class LeasePort {
    private LeasePort() {}

    /**
     * Returns the port that the HA options below this mount name, or the default if there are none.
     *
     * @throws IOException if the options cannot be read, or have an invalid line
     */
    public static FirewallPort read(Path mount) throws IOException {
        Path file = mount.resolve(SectionFormat.OPTIONS.path());
        String text;
        try {
            text = Files.readString(file, StandardCharsets.ISO_8859_1);
        } catch (NoSuchFileException unset) {
            return FirewallPort.udp(ClusterOptions.DEFAULT_PORT);
        }
        List<String> warnings = new ArrayList<>();
        ClusterOptions options =
                ClusterOptions.of(SectionFormat.OPTIONS.parse(ResourceSecrets.withoutReferences(text), warnings::add));
        if (!warnings.isEmpty()) {
            throw new IOException(warnings.getFirst().strip());
        }
        return FirewallPort.udp(options.port());
    }
}
