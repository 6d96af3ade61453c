package org.quorate.management.keys;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.spec.X509EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.base.wire.SurrogateEscape;
import org.quorate.host.Hmac;
import org.quorate.management.OperationException;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.spi.FileAccess;
import org.quorate.management.x509.KeyPairSource;
import org.quorate.management.x509.PrivateKeys;

/**
 * Issues and verifies login tickets, which every node of the cluster accepts for two hours, and the CSRF tokens that write requests need
 * (spec 70 §5). A ticket has an RSA signature, as those of pveproxy do.
 */
public final class LoginTickets {
    public static final String ROOT = "root@pam";

    private static final Duration LIFE = Duration.ofHours(2);
    /** How far another node's clock may be ahead. */
    private static final Duration SKEW = Duration.ofMinutes(5);

    private static final Pattern FORM = Pattern.compile(
            "(?<claim>PVE:(?<user>[^:]+):(?<time>[0-9A-F]{8,12}))::(?<signature>[A-Za-z0-9+/=]{64,1400})");
    private static final Pattern PORTABLE_CSRF = Pattern.compile("([0-9A-F]{8,12}):.+");

    /** The first is the default of the Perl library that pveproxy signs with. The second is accepted in case that default changes. */
    private static final List<String> SIGNATURES = List.of("SHA1withRSA", "SHA256withRSA");

    /** What a genuine ticket says. */
    public record Login(String user, Instant issued) {}

    /**
     * The files of {@code /etc/pve} that tickets depend on. Each is empty if it is missing.
     *
     * @param signing the ticket key
     * @param previous the public key that Proxmox VE has replaced in its daily rotation
     * @param rotated the time of that rotation
     * @param csrf the secret of Proxmox's CSRF tokens
     */
    public record Keys(String signing, String previous, Instant rotated, String csrf) {
        /** Returns keys with no more than a ticket key. */
        public static Keys of(String signing) {
            return new Keys(signing, "", Instant.EPOCH, "");
        }

        public static Keys ofCluster(FileAccess files) throws IOException {
            String previous = files.text(ClusterCertificates.PREVIOUS_TICKET_KEY);
            return new Keys(
                    SurrogateEscape.decode(files.read(ClusterCertificates.TICKET_KEY)),
                    previous,
                    previous.isEmpty()
                            ? Instant.EPOCH
                            : files.status(ClusterCertificates.TICKET_KEY)
                                    .mtime()
                                    .toInstant(),
                    files.text(ClusterCertificates.WWW_KEY));
        }
    }

    private final Keys keys;
    private final byte[] secret;
    private final InstantSource clock;
    private @Nullable KeyPair pair;

    public LoginTickets(Keys keys, InstantSource clock) {
        this.keys = keys;
        this.secret = keys.signing.getBytes(SurrogateEscape.CHARSET);
        this.clock = clock;
    }

    /** Returns an instance that uses the cluster's current keys. */
    public static LoginTickets ofCluster(ManagedHost managedHost) throws IOException {
        return new LoginTickets(Keys.ofCluster(managedHost.files()), managedHost.time());
    }

    public Keys keys() {
        return keys;
    }

    /**
     * Issues a ticket.
     *
     * @param time now, or less than five minutes ahead
     */
    public String issue(String user, Instant time) throws OperationException {
        String claim = "PVE:%s:%08X".formatted(user, time.getEpochSecond());
        try {
            Signature signature = Signature.getInstance(SIGNATURES.getFirst());
            signature.initSign(rsa().getPrivate());
            signature.update(claim.getBytes(UTF_8));
            return claim + "::" + Base64.getEncoder().encodeToString(signature.sign());
        } catch (GeneralSecurityException e) {
            throw new OperationException(
                    "cannot sign a ticket with " + ClusterCertificates.TICKET_KEY + ": " + e.getMessage());
        }
    }

    /** Root must be able to log in on a broken node. So without a usable ticket key, this instance signs with a key of its own. */
    private synchronized KeyPair rsa() {
        if (pair == null) {
            pair = PrivateKeys.readPair(secret)
                    .filter(key -> key.getPublic().getAlgorithm().equals("RSA"))
                    .orElseGet(() -> KeyPairSource.of(new SecureRandom()).generate(KeyPairSource.Type.RSA_2048));
        }
        return pair;
    }

    /** Returns the user of a ticket, if the ticket is genuine and has not expired. */
    public Optional<String> user(String ticket) {
        return verify(ticket).map(Login::user);
    }

    /** Returns what a ticket says, if it is genuine and has not expired. */
    public Optional<Login> verify(String ticket) {
        Matcher parts = FORM.matcher(ticket);
        if (!parts.matches()) {
            return Optional.empty();
        }
        Instant issued = Instant.ofEpochSecond(Long.parseLong(parts.group("time"), 16));
        boolean isGenuine = publicKeys(issued).stream()
                .anyMatch(key -> isSigned(parts.group("claim"), parts.group("signature"), key));
        return isGenuine && isCurrent(issued) ? Optional.of(new Login(parts.group("user"), issued)) : Optional.empty();
    }

    private boolean isCurrent(Instant issued) {
        Instant now = clock.instant();
        return !issued.isAfter(now.plus(SKEW)) && issued.plus(LIFE).isAfter(now);
    }

    /** The previous key counts only for tickets from before its replacement, so that it is useless two hours later. */
    private List<PublicKey> publicKeys(Instant issued) {
        Optional<PublicKey> previous =
                issued.isAfter(keys.rotated.plus(SKEW)) ? Optional.empty() : publicKey(keys.previous);
        return Stream.concat(Stream.of(rsa().getPublic()), previous.stream()).toList();
    }

    private static Optional<PublicKey> publicKey(String pem) {
        try {
            byte[] der = Base64.getMimeDecoder().decode(pem.replaceAll("-----[A-Z ]+-----", ""));
            return Optional.of(KeyFactory.getInstance("RSA").generatePublic(new X509EncodedKeySpec(der)));
        } catch (GeneralSecurityException | IllegalArgumentException missingOrDamaged) {
            return Optional.empty();
        }
    }

    private static boolean isSigned(String claim, String base64, PublicKey key) {
        try {
            byte[] bytes = Base64.getDecoder().decode(base64);
            for (String algorithm : SIGNATURES) {
                Signature signature = Signature.getInstance(algorithm);
                signature.initVerify(key);
                signature.update(claim.getBytes(UTF_8));
                if (signature.verify(bytes)) {
                    return true;
                }
            }
            return false;
        } catch (GeneralSecurityException | IllegalArgumentException malformed) {
            return false;
        }
    }

    /**
     * Returns a CSRF token for a genuine ticket. A page from another site cannot know it, although the browser would send the ticket with
     * that page's requests.
     */
    public String csrfToken(String ticket) throws OperationException {
        Matcher parts = FORM.matcher(ticket);
        return parts.matches() && !keys.csrf.isEmpty()
                ? portableCsrfToken(parts.group("time"), parts.group("user"))
                : Secrets.proof(secret, "csrf", ticket);
    }

    /** Returns whether a CSRF token belongs to a genuine ticket, or is a current one of the same user. */
    public boolean isCsrfToken(String token, String ticket, String user) throws OperationException {
        Matcher portable = PORTABLE_CSRF.matcher(token);
        return (portable.matches() && !keys.csrf.isEmpty())
                ? Hmac.areEqual(token, portableCsrfToken(portable.group(1), user))
                        && isCurrent(Instant.ofEpochSecond(Long.parseLong(portable.group(1), 16)))
                : Hmac.areEqual(token, Secrets.proof(secret, "csrf", ticket));
    }

    private String portableCsrfToken(String time, String user) {
        Base64.Encoder base64 = Base64.getEncoder().withoutPadding();
        byte[] key = base64.encode(Hmac.of(keys.csrf.getBytes(SurrogateEscape.CHARSET), new byte[0]));
        return time + ':' + base64.encodeToString(Hmac.of(key, (time + ':' + user).getBytes(UTF_8)));
    }
}
