package org.quorate.pmxcfs.ipc;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import org.quorate.clusterfs.tree.Guest;
import org.quorate.clusterfs.tree.Tree;

/** Keeps the answers about the properties of all guests until the tree changes. It belongs to the thread that holds the tree's lock. */
final class GuestPropertyCache {
    /** Proxmox's daemons ask for only a few different lists of names. */
    private static final int MOST_ANSWERS = 4;

    /** A longer answer does not fit into the buffer of Proxmox's clients. */
    private static final int MOST_BYTES = 1 << 20;

    private final SequencedMap<List<String>, byte[]> answers = new LinkedHashMap<>();
    private long modifications;

    /** Returns the properties of all guests. The array must not be modified. */
    byte[] ofAll(Tree tree, List<String> names) {
        if (modifications != tree.modifications()) {
            modifications = tree.modifications();
            answers.clear();
        }
        byte[] answer = answers.get(names);
        if (answer == null) {
            GuestPropertyFinder properties = new GuestPropertyFinder(names);
            for (Guest guest : tree.guests().guests()) {
                properties.add(guest.vmid(), tree.configurationOf(guest));
            }
            answer = properties.text();
            if (answer.length <= MOST_BYTES) {
                answers.put(names, answer);
            }
            if (answers.size() > MOST_ANSWERS) {
                answers.pollFirstEntry();
            }
        }
        return answer;
    }
}
