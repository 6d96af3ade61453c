package org.quorate.management.keys;

import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.management.OperationException;
import org.quorate.management.host.ManagedHost;

/**
 * Issues and verifies login tickets, which every node of the cluster accepts for two hours, and the CSRF tokens that
 * write requests need (spec 70 §5).
 */
public final class LoginTickets {
    public static final String ROOT = "root@pam";

    private static final Duration LIFE = Duration.ofHours(2);
    /** How far another node's clock may be ahead. */
    private static final Duration SKEW = Duration.ofMinutes(5);

    private static final Pattern FORM = Pattern.compile("(PVE:([^:]+):([0-9A-F]{8,12}))::([0-9a-f]{64})");

    private final byte[] key;
    private final InstantSource clock;

    public LoginTickets(byte[] key, InstantSource clock) {
        this.key = key.clone();
        this.clock = clock;
    }

    /** Returns an instance that uses the cluster's current ticket key. */
    public static LoginTickets ofCluster(ManagedHost managedHost) throws IOException {
        return new LoginTickets(managedHost.files().read(ClusterCertificates.TICKET_KEY), managedHost.time());
    }

    public String issue(String user) throws OperationException {
        String claim = "PVE:%s:%08X".formatted(user, clock.instant().getEpochSecond());
        return claim + "::" + Secrets.proof(key, "ticket", claim);
    }

    /** Returns the user of a ticket, if the ticket is genuine and has not expired. */
    public Optional<String> user(String ticket) throws OperationException {
        Matcher parts = FORM.matcher(ticket);
        if (!parts.matches() || !Secrets.areEqual(parts.group(4), Secrets.proof(key, "ticket", parts.group(1)))) {
            return Optional.empty();
        }
        long age = clock.instant().getEpochSecond() - Long.parseLong(parts.group(3), 16);
        return age >= -SKEW.toSeconds() && age < LIFE.toSeconds() ? Optional.of(parts.group(2)) : Optional.empty();
    }

    /**
     * Returns the CSRF token of a ticket. A page from another site cannot know it, although the browser would send the
     * ticket with that page's requests.
     */
    public String csrfToken(String ticket) throws OperationException {
        return Secrets.proof(key, "csrf", ticket);
    }
}
