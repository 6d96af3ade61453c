package org.quorate.management.keys;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.quorate.host.Hmac;
import org.quorate.host.StandardPaths;
import org.quorate.management.OperationException;
import org.quorate.management.ParameterFormat;
import org.quorate.management.ParameterSchema;
import org.quorate.management.ValidatedParameters;
import org.quorate.management.conf.EditableCorosyncConf;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.spi.FileAccess;

/**
 * Does one node's part of {@code pvecm rotate authkey}. A node has two key files, {@code authkey} and {@code authkey.next}. This class
 * changes a file only in an {@link AuthkeyRotationPhase} in which no node sends with the key in it.
 */
public final class StagedAuthkey {
    /** The size of a new key, which is what {@code corosync-keygen} generates by default. */
    public static final int KEY_BYTES = 256;

    public static final String STAGE_PATH = "/quorate/authkey/stage";
    public static final String INSTALL_PATH = "/quorate/authkey/install";
    public static final ParameterSchema STAGE_PARAMETERS = ParameterSchema.NONE.required("key", hexadecimal(KEY_BYTES));
    public static final ParameterSchema INSTALL_PARAMETERS = ParameterSchema.NONE.required("sha256", hexadecimal(32));

    /** The file stays after a rotation, so that an earlier version of corosync.conf that names it can still be loaded. */
    public static final Path FILE = StandardPaths.NEXT_AUTHKEY;

    private static final String MODE = "r--------";

    private final FileAccess files;

    public StagedAuthkey(ManagedHost managedHost) {
        this.files = managedHost.files();
    }

    /** The error does not quote the value, because it may be a key. */
    private static ParameterFormat hexadecimal(int bytes) {
        return (_, value) -> value.matches("[0-9a-f]{" + 2 * bytes + "}")
                ? null
                : "value must be " + bytes + " bytes in hexadecimal";
    }

    /**
     * Checks that no rotation is unfinished. A joining node receives only {@code authkey}, so it could not start during one.
     *
     * @throws OperationException if corosync.conf names the staged key
     */
    public static void requireNoRotation(EditableCorosyncConf conf) throws OperationException {
        if (AuthkeyRotationPhase.of(conf) != AuthkeyRotationPhase.NONE) {
            throw new OperationException(
                    "a rotation of the authkey is not finished; run 'pvecm rotate authkey' on a member first");
        }
    }

    /**
     * Stores the new key in {@link #FILE}. Once corosync.conf names that file, the call only verifies that it contains this key.
     *
     * @throws OperationException if this node already uses another key from that file
     */
    public void stage(ValidatedParameters parameters) throws IOException {
        byte[] key = HexFormat.of().parseHex(parameters.text("key"));
        // A delayed request of an interrupted rotation must not write after the verification.
        synchronized (StagedAuthkey.class) {
            if (localPhase() == AuthkeyRotationPhase.NONE) {
                files.replace(FILE, key, MODE);
            } else if (!Arrays.equals(files.bytes(FILE), key)) {
                throw new OperationException("corosync.conf names " + FILE + ", which contains another key");
            }
        }
    }

    /**
     * Copies the staged key to {@code authkey}.
     *
     * @throws OperationException if this node does not use the staged key, or if that key has another checksum
     */
    public void install(ValidatedParameters parameters) throws IOException {
        byte[] key = files.bytes(FILE);
        if (localPhase() != AuthkeyRotationPhase.SENDING) {
            throw new OperationException(StandardPaths.COROSYNC_CONF + " does not select " + FILE);
        }
        if (!Hmac.areEqual(Secrets.sha256(key), parameters.text("sha256"))) {
            throw new OperationException(FILE + " contains another key");
        }
        files.replace(StandardPaths.AUTHKEY, key, MODE);
    }

    /** Returns the keys that this node accepts according to its corosync.conf, beginning with the one that it sends with. */
    public List<byte[]> acceptedKeys() throws IOException {
        byte[] authkey = files.bytes(StandardPaths.AUTHKEY);
        return switch (localPhase()) {
            case NONE -> List.of(authkey);
            case ACCEPTING -> List.of(authkey, files.bytes(FILE));
            case SENDING -> List.of(files.bytes(FILE), authkey);
        };
    }

    private AuthkeyRotationPhase localPhase() throws IOException {
        return files.exists(StandardPaths.COROSYNC_CONF)
                ? AuthkeyRotationPhase.of(EditableCorosyncConf.parse(
                        StandardPaths.COROSYNC_CONF.toString(), files.read(StandardPaths.COROSYNC_CONF)))
                : AuthkeyRotationPhase.NONE;
    }
}
