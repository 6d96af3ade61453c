package org.quorate.diagnosis.transport;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;
import org.quorate.diagnosis.fact.CorosyncSettings;
import org.quorate.host.Hmac;
import org.quorate.host.PeerProof;
import org.quorate.host.Sha256;
import org.quorate.host.StandardPaths;

/**
 * Proves with the cluster's authkey that a response comes from a node. The proof covers the challenge of the query, so it cannot be
 * replayed, and the address that was asked, so an impostor cannot pass on the response of another node. This is for the nodes of release 1.0,
 * which know no {@link PeerProof}.
 */
public final class FactsProof {
    /** The request header with a random text. */
    public static final String CHALLENGE_HEADER = "Quorate-Challenge";

    /** The response header with the proof. */
    public static final String PROOF_HEADER = "Quorate-Proof";

    private FactsProof() {}

    /**
     * Returns the proof, or nothing if this process cannot read an authkey. A key that is written in corosync.conf is not used, because a
     * typed key could be guessed from a proof.
     *
     * @param body the parts of the response body
     */
    public static Optional<String> of(CorosyncSettings settings, String challenge, InetAddress server, byte[]... body) {
        byte[] key = key(settings);
        if (!PeerProof.Kind.AUTHKEY.accepts(key)) {
            return Optional.empty();
        }
        return Optional.of(Hmac.proof(
                key,
                "facts",
                HexFormat.of().formatHex(server.getAddress()) + ' ' + Sha256.hex(body) + ' ' + challenge));
    }

    /** Returns the authkey, or no bytes if this process cannot read it. */
    static byte[] key(CorosyncSettings settings) {
        String named = settings.text("totem.keyfile");
        Path file = named.isEmpty() ? StandardPaths.AUTHKEY : Path.of(named);
        if (!Files.isRegularFile(file)) {
            return new byte[0];
        }
        try (InputStream key = Files.newInputStream(file)) {
            return key.readNBytes(PeerProof.MAX_AUTHKEY_BYTES);
        } catch (IOException onlyForRoot) {
            return new byte[0];
        }
    }
}
