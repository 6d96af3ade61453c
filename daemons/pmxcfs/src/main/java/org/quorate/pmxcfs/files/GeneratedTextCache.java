package org.quorate.pmxcfs.files;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import org.quorate.base.wire.SurrogateEscape;
import org.quorate.clusterfs.status.NodeStatus;
import org.quorate.clusterfs.tree.Tree;

/**
 * Keeps {@code .version}, {@code .members} and {@code .vmlist} until what they show changes. Every daemon of Proxmox asks for them every
 * few seconds. The cache belongs to the owner thread, and its arrays must not be modified.
 */
public final class GeneratedTextCache {
    private final Tree tree;
    private final NodeStatus status;

    private byte[] versions = {};
    private long treeOfVersions;
    private long statusOfVersions;

    private byte[] guests = {};
    private int versionOfGuests;

    private byte[] members = {};
    private long statusOfMembers;
    private boolean wasQuorate;

    public GeneratedTextCache(Tree tree, NodeStatus status) {
        this.tree = tree;
        this.status = status;
    }

    /** Returns the content of {@code .version}. */
    public byte[] versions() {
        if (versions.length == 0
                || treeOfVersions != tree.modifications()
                || statusOfVersions != status.modifications()) {
            versions = SurrogateEscape.encode(status.versionText(tree));
            treeOfVersions = tree.modifications();
            statusOfVersions = status.modifications();
        }
        return versions;
    }

    /** Returns the content of {@code .members}, whose version is a part of {@code .version}. */
    public byte[] members(boolean quorate) {
        if (members.length == 0 || statusOfMembers != status.modifications() || wasQuorate != quorate) {
            members = SurrogateEscape.encode(status.membersText(quorate));
            statusOfMembers = status.modifications();
            wasQuorate = quorate;
        }
        return members;
    }

    /** Returns the content of {@code .vmlist}. */
    public byte[] guests() {
        if (guests.length == 0 || versionOfGuests != tree.guests().version()) {
            // The name of a guest's node is ASCII, so the text needs no search for escaped bytes.
            guests = NodeStatus.guestsText(tree.guests()).getBytes(ISO_8859_1);
            versionOfGuests = tree.guests().version();
        }
        return guests;
    }
}
