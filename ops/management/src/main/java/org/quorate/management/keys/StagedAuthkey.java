package org.quorate.management.keys;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import org.quorate.host.StandardPaths;
import org.quorate.management.OperationException;
import org.quorate.management.ParameterFormat;
import org.quorate.management.ParameterSchema;
import org.quorate.management.ValidatedParameters;
import org.quorate.management.conf.EditableCorosyncConf;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.spi.FileAccess;

/**
 * Does one node's part of {@code pvecm rotate authkey}. A node has two key files, {@code authkey} and {@code authkey.next}, and
 * corosync.conf selects one of them. This class changes a file only while the node's corosync.conf selects the other one, so it never changes
 * the key that a restart or a reload would use.
 */
public final class StagedAuthkey {
    /** The size of a new key, which is what {@code corosync-keygen} generates by default. */
    public static final int KEY_BYTES = 256;

    public static final String STAGE_PATH = "/quorate/authkey/stage";
    public static final String INSTALL_PATH = "/quorate/authkey/install";
    public static final ParameterSchema STAGE_PARAMETERS = ParameterSchema.NONE.required("key", hexadecimal(KEY_BYTES));
    public static final ParameterSchema INSTALL_PARAMETERS = ParameterSchema.NONE.required("sha256", hexadecimal(32));

    /** The file stays after a rotation, because pmxcfs may roll back to a version of corosync.conf that names it. */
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

    /** Returns whether a corosync.conf selects the staged key, which it does only in the middle of a rotation. */
    public static boolean isSelectedBy(EditableCorosyncConf conf) {
        return conf.totem("keyfile", "").equals(FILE.toString());
    }

    /**
     * Checks that no rotation is unfinished. A joining node receives only {@code authkey}, so it could not start during one.
     *
     * @throws OperationException if corosync.conf selects the staged key
     */
    public static void requireNoRotation(EditableCorosyncConf conf) throws OperationException {
        if (isSelectedBy(conf)) {
            throw new OperationException(
                    "a rotation of the authkey is not finished; run 'pvecm rotate authkey' on a member first");
        }
    }

    /**
     * Stores the new key in {@link #FILE}.
     *
     * @throws OperationException if this node already uses another key from that file
     */
    public void stage(ValidatedParameters parameters) throws IOException {
        byte[] key = HexFormat.of().parseHex(parameters.text("key"));
        if (!isSelectedBy(localConf())) {
            files.replace(FILE, key, MODE);
        } else if (!Arrays.equals(files.bytes(FILE), key)) {
            throw new OperationException("corosync.conf selects " + FILE + ", which contains another key");
        }
    }

    /**
     * Copies the staged key to {@code authkey}.
     *
     * @throws OperationException if this node does not use the staged key, or if that key has another checksum
     */
    public void install(ValidatedParameters parameters) throws IOException {
        byte[] key = files.bytes(FILE);
        if (!isSelectedBy(localConf())) {
            throw new OperationException(StandardPaths.COROSYNC_CONF + " does not select " + FILE);
        }
        if (!Secrets.areEqual(Secrets.sha256(key), parameters.text("sha256"))) {
            throw new OperationException(FILE + " contains another key");
        }
        files.replace(StandardPaths.AUTHKEY, key, MODE);
    }

    private EditableCorosyncConf localConf() throws IOException {
        return EditableCorosyncConf.parse(
                StandardPaths.COROSYNC_CONF.toString(), files.read(StandardPaths.COROSYNC_CONF));
    }
}
