package org.quorate.management.keys;

import java.util.Arrays;
import org.quorate.config.key.TotemKeys;
import org.quorate.host.StandardPaths;
import org.quorate.management.OperationException;
import org.quorate.management.conf.EditableCorosyncConf;

/**
 * The phase of a key rotation, as corosync.conf records it. Nodes in two successive phases accept each other's packets, so it does not
 * matter in which order they reload or restart.
 */
public enum AuthkeyRotationPhase {
    /** No rotation is under way. The nodes use only {@code authkey}. */
    NONE("", ""),
    /** The nodes send with the old key, and also accept the new key in {@code authkey.next}. */
    ACCEPTING("", StandardPaths.NEXT_AUTHKEY.toString()),
    /** The nodes send with the new key, and also accept {@code authkey}. In this phase, that file is overwritten with the new key. */
    SENDING(StandardPaths.NEXT_AUTHKEY.toString(), StandardPaths.AUTHKEY.toString());

    private static final String KEYFILE = TotemKeys.KEYFILE.name();
    private static final String SECONDARY_KEYFILE = TotemKeys.SECONDARY_KEYFILE.name();

    private final String keyFile;
    private final String secondaryKeyFile;

    AuthkeyRotationPhase(String keyFile, String secondaryKeyFile) {
        this.keyFile = keyFile;
        this.secondaryKeyFile = secondaryKeyFile;
    }

    /** Returns the phase of a corosync.conf. A file that names other key files is in no rotation. */
    public static AuthkeyRotationPhase of(EditableCorosyncConf conf) {
        if (conf.totem(KEYFILE, "").equals(SENDING.keyFile)) {
            return SENDING;
        }
        return conf.totem(SECONDARY_KEYFILE, "").equals(ACCEPTING.secondaryKeyFile) ? ACCEPTING : NONE;
    }

    /** Returns whether the operator has configured a key of their own, which a rotation would overwrite or ignore. */
    public static boolean hasCustomKey(EditableCorosyncConf conf) {
        AuthkeyRotationPhase phase = of(conf);
        String standard = StandardPaths.AUTHKEY.toString();
        return !conf.totem("key", "").isEmpty()
                || (phase != SENDING && !conf.totem(KEYFILE, standard).equals(standard))
                || !conf.totem(SECONDARY_KEYFILE, phase.secondaryKeyFile).equals(phase.secondaryKeyFile);
    }

    /** Returns whether two files differ in nothing but their phase and their version. */
    public static boolean differOnlyInPhase(EditableCorosyncConf one, EditableCorosyncConf other)
            throws OperationException {
        return of(one) != of(other)
                && !hasCustomKey(one)
                && !hasCustomKey(other)
                && Arrays.equals(withoutPhase(one), withoutPhase(other));
    }

    private static byte[] withoutPhase(EditableCorosyncConf conf) throws OperationException {
        EditableCorosyncConf copy = EditableCorosyncConf.parse(StandardPaths.COROSYNC_CONF.toString(), conf.toBytes());
        NONE.applyTo(copy);
        copy.setVersion(1);
        return copy.toBytes();
    }

    public void applyTo(EditableCorosyncConf conf) throws OperationException {
        conf.setTotem(KEYFILE, keyFile);
        conf.setTotem(SECONDARY_KEYFILE, secondaryKeyFile);
    }
}
