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
 * Lets one node join for a while, without root's password. The tree has only a hash of the secret, as the name of a file with the end of its time
 * and, once it is in use, the node.
 *
 * @param host a member
 * @param fingerprint of its certificate
 */
public record Invitation(String host, String fingerprint, String secret) {
    public static final Path DIRECTORY = EtcPve.PRIVATE.resolve("invitations");

    private static final String REALM = "@invitation";
    private static final String PREFIX = "quorate1.";

    /** From this node. */
    public static Invitation issue(Machine machine, Duration life) throws IOException {
        ClusterConf _ = machine.etcPve().requireCluster();
        machine.etcPve().requireQuorum();
        if (machine.hasPveproxy()) {
            throw new Refusal("port 8006 is pveproxy's here, which knows no invitations; use 'pvecm add "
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

    /** One word that a shell leaves alone. */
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
        // 32 and 16 bytes, then an address of 4 or 16
        if (!text.matches(Pattern.quote(PREFIX) + "([\\w-]{70}|[\\w-]{86})")) {
            throw new Refusal(
                    "this is no invitation, or only a part of one; copy the whole word that 'pvecm invite' prints");
        }
        byte[] bytes = Base64.getUrlDecoder().decode(text.substring(PREFIX.length()));
        return new Invitation(
                IpAddress.ofBytes(Arrays.copyOfRange(bytes, 48, bytes.length)).toString(),
                HexFormat.ofDelimiter(":").withUpperCase().formatHex(bytes, 0, 32),
                HexFormat.of().formatHex(bytes, 32, 48));
    }

    /** The name under which who knows the secret logs in. */
    public static String userOf(String secret) {
        return Secrets.sha256(secret.getBytes(UTF_8)) + REALM;
    }

    public static boolean isUser(String user) {
        return user.matches("[0-9a-f]{64}" + REALM);
    }

    /** Whether it is there and has not expired. */
    public static boolean isOpen(Machine machine, String user) throws IOException {
        String end = isUser(user) ? machine.files().text(file(user)).split(" ")[0] : "";
        return end.matches("[0-9]{1,18}") && machine.time().instant().getEpochSecond() < Long.parseLong(end);
    }

    /** From now on it is good for this node alone, which may try again. Nothing for other users. */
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

    /** The node has joined. */
    public static void spend(Machine machine, String user) throws IOException {
        if (isUser(user)) {
            machine.files().deleteIfExists(file(user));
        }
    }

    private static Path file(String user) {
        return DIRECTORY.resolve(user.replace(REALM, ""));
    }
}
