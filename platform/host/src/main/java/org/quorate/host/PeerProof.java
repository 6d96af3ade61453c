package org.quorate.host;

import java.net.InetAddress;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SSLKeyException;
import javax.net.ssl.SSLSession;

/**
 * The proofs by which the two ends of one TLS connection show that they share a secret of root.
 *
 * <p>A certificate cannot do that, because www-data reads the TLS keys in {@code /etc/pve}. While quorate-api is stopped, www-data can listen
 * on its port with the node's own certificate. It can also take a free port, and pass each request on to the real service. So each proof
 * covers the channel binding of RFC 9266, which differs between any two connections. A proof that www-data obtains on one connection is
 * therefore worthless on every other.
 */
public final class PeerProof {
    /** The request for the server's proofs. It is not below {@link ApiClient#PREFIX}, where pveproxy would delay its refusal by 3 s. */
    public static final String PATH = "/peer";

    /** The request header with the {@link Kind} of key that the server is to prove. */
    public static final String KIND_HEADER = "Quorate-Key";

    /** The response header with the server's name, percent-encoded. */
    public static final String NAME_HEADER = "Quorate-Node";

    /** The response header with a proof for each key of that kind, separated by spaces. */
    public static final String SERVER_HEADER = "Quorate-Server-Proof";

    /** The response header with the {@link #address} at which the server has accepted the connection. */
    public static final String ADDRESS_HEADER = "Quorate-Address";

    /** The request header with the client's proof for a key of the kind in {@link #KIND_HEADER}. */
    public static final String CLIENT_HEADER = "Quorate-Client-Proof";

    /** corosync refuses a shorter authkey. */
    private static final int MIN_AUTHKEY_BYTES = 128;

    /** corosync uses no more of an authkey. */
    public static final int MAX_AUTHKEY_BYTES = 4096;

    /** The secrets that can be proven. All are random, so that nobody can guess one from a proof. */
    public enum Kind {
        /** corosync's authkey, which is available without {@code /etc/pve}. */
        AUTHKEY,
        /** The key that signs logins, {@code /etc/pve/priv/authkey.key}. */
        TICKET_KEY,
        /** The key of the alert targets. */
        ALERTS,
        /** The key that is derived from a join token. */
        JOIN_TOKEN;

        /** Returns the value for {@link #KIND_HEADER}. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        public static Optional<Kind> ofWord(String word) {
            return Stream.of(values()).filter(kind -> kind.word().equals(word)).findFirst();
        }

        /** Returns whether these bytes may serve as a key. Anybody could prove a missing or empty file. */
        public boolean accepts(byte[] key) {
            return key.length >= (this == AUTHKEY ? MIN_AUTHKEY_BYTES : 1);
        }
    }

    private PeerProof() {}

    /** Returns the channel binding of a connection. Versions of TLS before 1.3 have none that a man in the middle cannot reproduce. */
    public static Optional<String> channelBinding(SSLSession session) throws SSLKeyException {
        return session instanceof ExtendedSSLSession extended
                        && session.getProtocol().equals("TLSv1.3")
                ? Optional.of(HexFormat.of()
                        .formatHex(extended.exportKeyingMaterialData("EXPORTER-Channel-Binding", new byte[0], 32)))
                : Optional.empty();
    }

    /** Returns the value for {@link #ADDRESS_HEADER}. */
    public static String address(InetAddress address) {
        return HexFormat.of().formatHex(address.getAddress());
    }

    /**
     * Returns the server's proof. It covers the server's name and address, because a relay on one node could otherwise forward the whole
     * TCP connection to another node, which would then answer in its place.
     */
    public static String ofServer(byte[] key, String channelBinding, String address, String name) {
        return Hmac.proof(key, "peer server 1", channelBinding + ' ' + address + ' ' + name);
    }

    public static String ofClient(byte[] key, String channelBinding) {
        return Hmac.proof(key, "peer client 1", channelBinding);
    }
}
