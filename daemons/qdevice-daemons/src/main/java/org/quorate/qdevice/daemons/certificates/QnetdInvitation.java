package org.quorate.qdevice.daemons.certificates;

import java.io.IOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.qdevice.device.ServerAddress;

/**
 * What lets one cluster get its certificate from a server, once.
 *
 * @param authority SHA-256 of the authority's public key, by which the cluster knows the server
 */
public record QnetdInvitation(String cluster, ServerAddress server, String authority, String secret) {
    /** Of a cluster that can be invited. Without a blank it cannot be the server's. */
    public static final String NAME = "[A-Za-z0-9][A-Za-z0-9._-]{0,63}";

    public static final String HOST = "[A-Za-z0-9:][A-Za-z0-9.:-]{0,252}";

    public static QnetdInvitation parse(String word) throws IOException {
        Matcher parts = Pattern.compile(
                        "qnetd1/(" + NAME + ")/(" + HOST + ")/([0-9]{1,5})/([0-9a-f]{64})/([0-9a-f]{40})")
                .matcher(word.strip());
        if (!parts.matches() || Integer.parseInt(parts.group(3)) > 65535) {
            throw new IOException("that is not the whole word that 'quorate qnetd invite' prints");
        }
        return new QnetdInvitation(
                parts.group(1),
                new ServerAddress(parts.group(2), Integer.parseInt(parts.group(3))),
                parts.group(4),
                parts.group(5));
    }

    public String word() {
        return String.join("/", "qnetd1", cluster, server.host(), Integer.toString(server.port()), authority, secret);
    }
}
