package org.quorate.management.keys;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.regex.Pattern;
import org.quorate.base.wire.SurrogateEscape;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.spi.FileAccess;

/**
 * Notices that root's password or account has changed, so that older tickets are not renewed. Each node has its own password, but a ticket
 * can be renewed on any node, so the time of the last change is shared in {@code /etc/pve}.
 */
public final class RootPasswordChanges {
    /** The time of the last change on any node, in seconds since the epoch. */
    private static final Path SHARED = EtcPve.PRIVATE.resolve("root-password-changed");

    /** A hash of root's entry in the shadow file, and the time at which it was first seen. */
    private static final Path LOCAL = Path.of("/var/lib/quorate/root-password");

    private static final Path SHADOW = Path.of("/etc/shadow");
    private static final Pattern SECONDS = Pattern.compile("[0-9]{1,12}");

    /** Covers the difference between the clocks of the nodes, and the delay until all know of a change. */
    private static final int MARGIN_SECONDS = 5;

    private static final int USUAL_DELAY_SECONDS = 3;

    private final ManagedHost managedHost;
    private final FileAccess files;
    private byte[] lastShadow = {};
    private String lastHash = "";

    public RootPasswordChanges(ManagedHost managedHost) {
        this.managedHost = managedHost;
        this.files = managedHost.files();
    }

    /** Returns the time from which on tickets may be renewed, as far as this machine's account is concerned. It never reads /etc/pve. */
    public Instant renewableFromLocally() throws IOException {
        return renewableFrom(localChange());
    }

    /** Returns the time from which on tickets may be renewed, according to {@code /etc/pve}. */
    public Instant renewableFromInCluster() throws IOException {
        return renewableFrom(seconds(files.text(SHARED)));
    }

    private static Instant renewableFrom(long change) {
        return Instant.ofEpochSecond(change + MARGIN_SECONDS);
    }

    /** Tells the other nodes of a change on this one, as soon as there is quorum. */
    public void publish() throws IOException {
        long change = localChange();
        if (change > 0
                && change > seconds(files.text(SHARED))
                && managedHost.etcPve().isQuorate()) {
            // The other nodes have gone on renewing tickets until now, which the margin covers only for a short delay.
            long now = managedHost.time().instant().getEpochSecond();
            managedHost
                    .etcPve()
                    .write(SHARED, (now - change <= USUAL_DELAY_SECONDS ? change : Math.max(change, now)) + "\n");
        }
    }

    /** Returns the time of the last change, or 0 if none was ever seen. */
    private long localChange() throws IOException {
        synchronized (RootPasswordChanges.class) {
            String hash = hashOfEntry();
            if (hash.isEmpty()) {
                return 0;
            }
            String[] known = files.text(LOCAL).split(" ", 2);
            if (known[0].equals(hash) && known.length == 2) {
                return seconds(known[1]);
            }
            long change = known[0].isEmpty() ? 0 : managedHost.time().instant().getEpochSecond();
            files.createParents(LOCAL);
            files.replace(LOCAL, hash + ' ' + change + '\n', "rw-------");
            return change;
        }
    }

    /** Returns the hash of root's entry, which is empty if there is none. The agent polls, so an unchanged file is not parsed again. */
    private String hashOfEntry() throws IOException {
        byte[] shadow = files.bytes(SHADOW);
        if (!Arrays.equals(shadow, lastShadow)) {
            lastHash = SurrogateEscape.decode(shadow)
                    .lines()
                    .filter(line -> line.startsWith("root:"))
                    .findFirst()
                    .map(entry -> Secrets.sha256(entry.getBytes(SurrogateEscape.CHARSET)))
                    .orElse("");
            lastShadow = shadow;
        }
        return lastHash;
    }

    private static long seconds(String text) {
        return SECONDS.matcher(text.strip()).matches() ? Long.parseLong(text.strip()) : 0;
    }
}
