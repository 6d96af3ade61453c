package org.quorate.management.keys;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.regex.Pattern;
import org.quorate.base.IpAddress;
import org.quorate.management.Refusal;
import org.quorate.management.conf.ClusterConf;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.Machine;

/**
 * A join token, which lets one node join for a limited time without root's password. {@code /etc/pve} stores only a
 * hash of the secret, as the name of a file. That file holds the expiry time and, once the token is in use, the name of
 * the node.
 *
 * @param host the address of a member
 * @param fingerprint the fingerprint of that member's certificate
 */
public record Invitation(String host, String fingerprint, String secret) {
    public static final Path DIRECTORY = EtcPve.PRIVATE.resolve("invitations");

    private static final String REALM = "@invitation";
    private static final String PREFIX = "quorate1.";

    /** Issues an invitation to join through this node. */
    public static Invitation issue(Machine machine, Duration life) throws IOException {
        ClusterConf _ = machine.etcPve().requireCluster();
        machine.etcPve().requireQuorum();
        if (machine.hasPveproxy()) {
            throw new Refusal("pveproxy serves port 8006 on this node and does not support invitations; use 'pvecm add "
                    + machine.address() + "'");
        }
        for (Path old : machine.files().filesBelow(DIRECTORY)) {
            if (!isOpen(machine, old.getFileName() + REALM)) {
                machine.files().deleteIfExists(old);
            }
        }
        Invitation invitation = new Invitation(
                machine.address().toString(),
                new Certificates(machine).fingerprint(machine.name()),
                Secrets.word(machine.random()));
        machine.etcPve()
                .write(
                        file(userOf(invitation.secret)),
                        Long.toString(machine.time().instant().plus(life).getEpochSecond()));
        return invitation;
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

    public static Invitation parse(String text) throws Refusal {
        // The token holds a 32-byte fingerprint, a 16-byte secret, and an address of 4 or 16 bytes.
        if (!text.matches(Pattern.quote(PREFIX) + "([\\w-]{70}|[\\w-]{86})")) {
            throw new Refusal(
                    "this invitation is invalid or incomplete; copy the whole join token that 'pvecm invite' prints");
        }
        byte[] bytes = Base64.getUrlDecoder().decode(text.substring(PREFIX.length()));
        return new Invitation(
                IpAddress.ofBytes(Arrays.copyOfRange(bytes, 48, bytes.length)).toString(),
                HexFormat.ofDelimiter(":").withUpperCase().formatHex(bytes, 0, 32),
                HexFormat.of().formatHex(bytes, 32, 48));
    }

    /** Returns the user name under which the holder of the secret logs in. */
    public static String userOf(String secret) {
        return Secrets.sha256(secret.getBytes(UTF_8)) + REALM;
    }

    public static boolean isUser(String user) {
        return user.matches("[0-9a-f]{64}" + REALM);
    }

    /** Returns whether the invitation exists and has not expired. */
    public static boolean isOpen(Machine machine, String user) throws IOException {
        String end = isUser(user) ? machine.files().text(file(user)).split(" ")[0] : "";
        return end.matches("[0-9]{1,18}") && machine.time().instant().getEpochSecond() < Long.parseLong(end);
    }

    /**
     * Binds the invitation to one node, which may retry with it. Does nothing if the user is not that of an invitation.
     */
    public static void claim(Machine machine, String user, String node) throws IOException {
        if (isUser(user)) {
            String[] words = machine.files().text(file(user)).split(" ");
            if (!isOpen(machine, user) || (words.length > 1 && !words[1].equals(node))) {
                throw new Refusal(
                        Refusal.Kind.FORBIDDEN,
                        "the invitation has expired, or another node has used it; run 'pvecm invite' again");
            }
            machine.etcPve().write(file(user), words[0] + ' ' + node);
        }
    }

    /** Deletes the invitation after the node has joined. */
    public static void spend(Machine machine, String user) throws IOException {
        if (isUser(user)) {
            machine.files().deleteIfExists(file(user));
        }
    }

    private static Path file(String user) {
        return DIRECTORY.resolve(user.replace(REALM, ""));
    }
}
