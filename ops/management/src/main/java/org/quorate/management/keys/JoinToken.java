package org.quorate.management.keys;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.quorate.base.IpAddress;
import org.quorate.host.Hmac;
import org.quorate.management.OperationException;
import org.quorate.management.conf.NodeAdditionPlanner;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.ManagedHost;

/**
 * A join token, which lets one node join for a limited time without root's password. {@code /etc/pve} stores only a
 * key that is derived from the secret, and a file that is named by the secret's hash. That file holds the expiry time
 * and, once the token is in use, the name of the node.
 *
 * @param host the address of a member
 * @param fingerprint the fingerprint of that member's certificate
 */
public record JoinToken(String host, String fingerprint, String secret) {
    public static final Path DIRECTORY = EtcPve.PRIVATE.resolve("invitations");

    /** Has the {@link #proofKey} of each token, in a file of the same name. */
    public static final Path KEYS = EtcPve.PRIVATE.resolve("invitation-keys");

    private static final String REALM = "@invitation";
    private static final String PREFIX = "quorate1.";

    /** The last digits of each secret. Without them, release 1.1.1 would send the token as a password. The other 104 bits are random. */
    private static final String PROVABLE = "000001";

    /** Issues a token for joining through this node. */
    public static JoinToken issue(ManagedHost managedHost, Duration life) throws IOException {
        StagedAuthkey.requireNoRotation(managedHost.etcPve().requireCluster());
        if (!managedHost.etcPve().isQuorate()
                && NodeAdditionPlanner.canReplaceWithoutQuorum(
                        managedHost.etcPve().conf())) {
            throw new OperationException(
                    "cluster not ready - no quorum?\nTo replace the other node, run 'pvecm replace "
                            + managedHost.address()
                            + "' on the new machine. That needs root's password, but no join token.");
        }
        managedHost.etcPve().requireWritable();
        for (Path directory : List.of(DIRECTORY, KEYS)) {
            for (Path old : managedHost.files().filesBelow(directory)) {
                if (!isOpen(managedHost, old.getFileName() + REALM)) {
                    managedHost.files().deleteIfExists(old);
                }
            }
        }
        JoinToken joinToken = new JoinToken(
                managedHost.address().toString(),
                new ClusterCertificates(managedHost).fingerprint(managedHost.name()),
                Secrets.randomToken(managedHost.random()).substring(PROVABLE.length()) + PROVABLE);
        managedHost
                .etcPve()
                .write(
                        file(userOf(joinToken.secret)),
                        Long.toString(managedHost.time().instant().plus(life).getEpochSecond()));
        managedHost.etcPve().write(keyFile(userOf(joinToken.secret)), joinToken.proofKey());
        return joinToken;
    }

    /** Returns the key that both ends prove. The user name would not do, because it appears in logs. */
    public String proofKey() {
        return Hmac.proof(secret.getBytes(UTF_8), "join token", "");
    }

    /** Returns the join token as one word that needs no shell quoting. */
    public String text() {
        byte[] address = IpAddress.of(host).toBytes();
        byte[] fixed = HexFormat.of().parseHex(fingerprint.replace(":", "") + secret);
        return PREFIX
                + Base64.getUrlEncoder()
                        .withoutPadding()
                        .encodeToString(ByteBuffer.allocate(fixed.length + address.length)
                                .put(fixed)
                                .put(address)
                                .array());
    }

    public static JoinToken parse(String text) throws OperationException {
        // The token holds a 32-byte fingerprint, a 16-byte secret, and an address of 4 or 16 bytes.
        if (!text.matches(Pattern.quote(PREFIX) + "([\\w-]{70}|[\\w-]{86})")) {
            throw new OperationException(
                    "this join token is invalid or incomplete; copy the whole token that 'pvecm invite' prints");
        }
        byte[] bytes = Base64.getUrlDecoder().decode(text.substring(PREFIX.length()));
        return new JoinToken(
                IpAddress.ofBytes(Arrays.copyOfRange(bytes, 48, bytes.length)).toString(),
                HexFormat.ofDelimiter(":").withUpperCase().formatHex(bytes, 0, 32),
                HexFormat.of().formatHex(bytes, 32, 48));
    }

    /** Returns the user name of the holder of the secret. */
    public static String userOf(String secret) {
        return Secrets.sha256(secret.getBytes(UTF_8)) + REALM;
    }

    public static boolean isUser(String user) {
        return user.matches("[0-9a-f]{64}" + REALM);
    }

    /** Returns whether the join token exists and has not expired. */
    public static boolean isOpen(ManagedHost managedHost, String user) throws IOException {
        String end = isUser(user) ? managedHost.files().text(file(user)).split(" ")[0] : "";
        return end.matches("[0-9]{1,18}") && managedHost.time().instant().getEpochSecond() < Long.parseLong(end);
    }

    public static boolean isAnyOpen(ManagedHost managedHost) throws IOException {
        for (Path file : managedHost.files().filesBelow(DIRECTORY)) {
            if (isOpen(managedHost, file.getFileName() + REALM)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the users of the open join tokens that can be proven, by their {@link #proofKey}. */
    public static Map<String, String> usersByKey(ManagedHost managedHost) throws IOException {
        Map<String, String> users = new HashMap<>();
        for (Path file : managedHost.files().filesBelow(KEYS)) {
            String user = file.getFileName() + REALM;
            if (isOpen(managedHost, user)) {
                users.put(managedHost.files().text(keyFile(user)), user);
            }
        }
        return users;
    }

    /**
     * Binds the join token to one node, which may retry with it. Does nothing if the user is not that of a join token.
     */
    public static void claim(ManagedHost managedHost, String user, String node) throws IOException {
        if (isUser(user)) {
            String[] words = managedHost.files().text(file(user)).split(" ");
            if (!isOpen(managedHost, user) || (words.length > 1 && !words[1].equals(node))) {
                throw new OperationException(
                        OperationException.Kind.FORBIDDEN,
                        "the join token has expired, or another node has used it; run 'pvecm invite' again");
            }
            managedHost.etcPve().write(file(user), words[0] + ' ' + node);
        }
    }

    /** Deletes the join token after the node has joined. */
    public static void spend(ManagedHost managedHost, String user) throws IOException {
        if (isUser(user)) {
            managedHost.files().deleteIfExists(keyFile(user));
            managedHost.files().deleteIfExists(file(user));
        }
    }

    private static Path file(String user) {
        return DIRECTORY.resolve(user.replace(REALM, ""));
    }

    private static Path keyFile(String user) {
        return KEYS.resolve(user.replace(REALM, ""));
    }
}
