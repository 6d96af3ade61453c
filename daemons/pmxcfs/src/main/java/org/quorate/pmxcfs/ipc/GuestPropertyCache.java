package org.quorate.pmxcfs.ipc;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import org.quorate.clusterfs.tree.Tree;

/** Keeps the properties of all guests for the latest lists of names. It belongs to the thread that holds the tree's lock. */
final class GuestPropertyCache {
    /** Proxmox's daemons ask for only a few different lists of names. */
    private static final int MOST_TABLES = 4;

    /** A longer answer is built again for each request. This is enough for the usual properties of 25,000 guests. */
    private static final int MOST_BYTES = 4 << 20;

    private final SequencedMap<List<String>, GuestPropertyTable> tables = new LinkedHashMap<>();

    /** Returns the properties of all guests. The array must not be modified. */
    byte[] ofAll(Tree tree, List<String> names) {
        GuestPropertyTable known = tables.remove(names);
        GuestPropertyTable table = known == null ? new GuestPropertyTable(names) : known;
        byte[] answer = table.answer(tree);
        if (answer.length <= MOST_BYTES) {
            tables.putLast(names, table);
        }
        if (tables.size() > MOST_TABLES) {
            tables.pollFirstEntry();
        }
        return answer;
    }
}
