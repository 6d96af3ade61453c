package org.quorate.pmxcfs.ipc;

import org.jspecify.annotations.Nullable;
import org.quorate.posix.local.PeerCredentials;

/** The access level of a client (spec 60 §7). */
enum Pve2AccessLevel {
    /** Full access, for root. */
    FULL,
    /** Read access to everything that is not private, for the group that owns the files. */
    READ_ONLY;

    /**
     * Returns the access level for a client's credentials.
     *
     * @param group the group of all files in the tree
     * @return null if the client has no access
     */
    static @Nullable Pve2AccessLevel of(PeerCredentials client, int group) {
        if (client.uid() == 0 && client.gid() == 0) {
            return FULL;
        }
        return client.gid() == group ? READ_ONLY : null;
    }
}
