package org.quorate.runtime.ipc;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.Arrays;
import java.util.List;
import org.quorate.posix.local.PeerCredentials;
import org.quorate.posix.process.Accounts;

/**
 * The groups by which the cluster file system changes its tree (spec 60 §4.1): whoever is in them can change every file on every node. So
 * they are for those who may write the files: root, and the user whose daemon this is. corosync lets everybody in who may connect.
 */
final class FileSystemGroups {
    private static final int ROOT = 0;
    private static final List<byte[]> NAMES =
            List.of("pve_dcdb_v1".getBytes(US_ASCII), "pve_kvstore_v1".getBytes(US_ASCII));

    private FileSystemGroups() {}

    /**
     * Whether a client may join the group.
     *
     * @param group a name without what pads it; the original's file system counts a NUL behind it
     */
    static boolean mayJoin(PeerCredentials client, byte[] group) {
        // a client without a socket is the application that the node is in, or one of a replay
        return client.equals(PeerCredentials.NOBODY)
                || client.uid() == ROOT
                || client.uid() == Accounts.effectiveUser()
                || NAMES.stream().noneMatch(name -> isNamed(group, name));
    }

    private static boolean isNamed(byte[] group, byte[] name) {
        return group.length >= name.length
                && Arrays.equals(group, 0, name.length, name, 0, name.length)
                && (group.length == name.length || group[name.length] == 0);
    }
}
