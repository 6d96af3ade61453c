package org.quorate.management.keys;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import org.quorate.host.StandardPaths;
import org.quorate.management.Given;
import org.quorate.management.Refusal;
import org.quorate.management.Signature;
import org.quorate.management.ValueFormat;
import org.quorate.management.conf.ClusterConf;
import org.quorate.management.host.Machine;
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
    public static final Signature STAGE_PARAMETERS = Signature.NONE.required("key", hexadecimal(KEY_BYTES));
    public static final Signature INSTALL_PARAMETERS = Signature.NONE.required("sha256", hexadecimal(32));

    /** The file stays after a rotation, because pmxcfs may roll back to a version of corosync.conf that names it. */
    public static final Path FILE = StandardPaths.NEXT_AUTHKEY;

    private static final String MODE = "r--------";

    private final FileAccess files;

    public StagedAuthkey(Machine machine) {
        this.files = machine.files();
    }

    /** The error does not quote the value, because it may be a key. */
    private static ValueFormat hexadecimal(int bytes) {
        return (_, value) -> value.matches("[0-9a-f]{" + 2 * bytes + "}")
                ? null
                : "value must be " + bytes + " bytes in hexadecimal";
    }

    /** Returns whether a corosync.conf selects the staged key, which it does only in the middle of a rotation. */
    public static boolean isSelectedBy(ClusterConf conf) {
        return conf.totem("keyfile", "").equals(FILE.toString());
    }

    /**
     * Checks that no rotation is unfinished. A joining node receives only {@code authkey}, so it could not start during one.
     *
     * @throws Refusal if corosync.conf selects the staged key
     */
    public static void requireNoRotation(ClusterConf conf) throws Refusal {
        if (isSelectedBy(conf)) {
            throw new Refusal(
                    "a rotation of the authkey is not finished; run 'pvecm rotate authkey' on a member first");
        }
    }

    /**
     * Stores the new key in {@link #FILE}.
     *
     * @throws Refusal if this node already uses another key from that file
     */
    public void stage(Given given) throws IOException {
        byte[] key = HexFormat.of().parseHex(given.text("key"));
        if (!isSelectedBy(localConf())) {
            files.replace(FILE, key, MODE);
        } else if (!Arrays.equals(files.bytes(FILE), key)) {
            throw new Refusal("corosync.conf selects " + FILE + ", which contains another key");
        }
    }

    /**
     * Copies the staged key to {@code authkey}.
     *
     * @throws Refusal if this node does not use the staged key, or if that key has another checksum
     */
    public void install(Given given) throws IOException {
        byte[] key = files.bytes(FILE);
        if (!isSelectedBy(localConf())) {
            throw new Refusal(StandardPaths.COROSYNC_CONF + " does not select " + FILE);
        }
        if (!Secrets.areEqual(Secrets.sha256(key), given.text("sha256"))) {
            throw new Refusal(FILE + " contains another key");
        }
        files.replace(StandardPaths.AUTHKEY, key, MODE);
    }

    private ClusterConf localConf() throws IOException {
        return ClusterConf.parse(StandardPaths.COROSYNC_CONF.toString(), files.read(StandardPaths.COROSYNC_CONF));
    }
}
