package org.quorate.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;

/**
 * A package of Proxmox VE whose behavior Quorate implements, as a line of the table {@code followed-versions}.
 *
 * @param version the newest version that this release follows
 * @param watch what an operator should watch under a newer version, as a clause that begins with "that"
 */
public record FollowedPackage(String name, String version, String watch) {
    public static final List<FollowedPackage> ALL = read();

    private static List<FollowedPackage> read() {
        try (InputStream table =
                Objects.requireNonNull(FollowedPackage.class.getResourceAsStream("followed-versions"))) {
            return new String(table.readAllBytes(), UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(line -> line.split(" +", 3))
                    .map(words -> new FollowedPackage(words[0], words[1], words[2]))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A later revision counts too, because Proxmox ships its own patches as revisions. The empty version is older than any other. */
    public boolean isOlderThan(String installed) {
        return DebianVersion.compare(version, installed) < 0;
    }
}
