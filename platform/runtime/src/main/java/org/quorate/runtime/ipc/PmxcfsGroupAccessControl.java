package org.quorate.runtime.ipc;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.Arrays;
import java.util.List;
import org.quorate.posix.local.PeerCredentials;
import org.quorate.posix.process.UnixAccounts;

/**
 * Restricts access to the groups through which the cluster file system replicates its changes (spec 60 §4.1). A member
 * of these groups can change every file on every node. They are therefore limited to those who may write the files:
 * root, and the user who runs this daemon. corosync admits every client that may connect.
 */
final class PmxcfsGroupAccessControl {
    private static final int ROOT = 0;
    private static final List<byte[]> NAMES =
            List.of("pve_dcdb_v1".getBytes(US_ASCII), "pve_kvstore_v1".getBytes(US_ASCII));

    private PmxcfsGroupAccessControl() {}

    /**
     * Returns whether a client may join the group.
     *
     * @param group the name without padding; pmxcfs includes a trailing NUL in it
     */
    static boolean mayJoin(PeerCredentials client, byte[] group) {
        // A client without a socket is either the application that embeds the node, or a replayed client.
        return client.equals(PeerCredentials.NOBODY)
                || client.uid() == ROOT
                || client.uid() == UnixAccounts.effectiveUser()
                || NAMES.stream().noneMatch(name -> isNamed(group, name));
    }

    private static boolean isNamed(byte[] group, byte[] name) {
        return group.length >= name.length
                && Arrays.equals(group, 0, name.length, name, 0, name.length)
                && (group.length == name.length || group[name.length] == 0);
    }
}
