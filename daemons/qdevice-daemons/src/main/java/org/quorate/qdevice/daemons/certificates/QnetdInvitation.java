package org.quorate.qdevice.daemons.certificates;

import java.io.IOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.qdevice.device.QnetdAddress;

/**
 * A single-use token with which one cluster obtains its certificate from a qnetd.
 *
 * @param authority the SHA-256 of the CA's public key, by which the cluster authenticates the server
 */
public record QnetdInvitation(String cluster, QnetdAddress server, String authority, String secret) {
    /**
     * The pattern for the name of a cluster that can be invited. It allows no spaces, so it cannot match the server's
     * name.
     */
    public static final String NAME = "[A-Za-z0-9][A-Za-z0-9._-]{0,63}";

    public static final String HOST = "[A-Za-z0-9:][A-Za-z0-9.:-]{0,252}";

    public static QnetdInvitation parse(String word) throws IOException {
        Matcher parts = Pattern.compile(
                        "qnetd1/(" + NAME + ")/(" + HOST + ")/([0-9]{1,5})/([0-9a-f]{64})/([0-9a-f]{40})")
                .matcher(word.strip());
        if (!parts.matches() || Integer.parseInt(parts.group(3)) > 65535) {
            throw new IOException(
                    "the token is incomplete or malformed; copy the whole token that 'quorate qnetd invite' prints");
        }
        return new QnetdInvitation(
                parts.group(1),
                new QnetdAddress(parts.group(2), Integer.parseInt(parts.group(3))),
                parts.group(4),
                parts.group(5));
    }

    public String word() {
        return String.join("/", "qnetd1", cluster, server.host(), Integer.toString(server.port()), authority, secret);
    }
}
