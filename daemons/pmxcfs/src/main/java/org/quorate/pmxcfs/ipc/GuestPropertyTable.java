package org.quorate.pmxcfs.ipc;

import java.util.ArrayList;
import java.util.List;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Guest;
import org.quorate.clusterfs.tree.Tree;

/** Holds one list of properties for all guests. After a change of the tree, it searches only the configurations that have changed. */
final class GuestPropertyTable {
    /**
     * Every write or rename gives a file a new version, a directory with files cannot be renamed, and a state exchange gives every guest a
     * new version. A row is therefore valid while its guest and the version at its inode are the same.
     */
    private record Row(Guest guest, long inode, long version, String text) {
        boolean isValidFor(Guest current, Tree tree) {
            Entry file = tree.byInode(inode);
            return file != null && file.version() == version && guest.equals(current);
        }
    }

    private final GuestPropertyFinder finder;

    /** The rows in ascending order of VMID. */
    private List<Row> rows = List.of();

    private byte[] answer = {};
    private long modifications;

    GuestPropertyTable(List<String> names) {
        this.finder = new GuestPropertyFinder(names);
    }

    /** Returns the answer for the tree as it is now. The array must not be modified. */
    byte[] answer(Tree tree) {
        if (answer.length == 0 || modifications != tree.modifications()) {
            modifications = tree.modifications();
            rows = currentRows(tree);
            answer = GuestPropertyFinder.answer(rows.stream().map(Row::text).toList());
        }
        return answer;
    }

    private List<Row> currentRows(Tree tree) {
        List<Row> current = new ArrayList<>(rows.size());
        int old = 0;
        for (Guest guest : tree.guests().guests()) {
            while (old < rows.size() && rows.get(old).guest().vmid() < guest.vmid()) {
                old++;
            }
            if (old < rows.size() && rows.get(old).isValidFor(guest, tree)) {
                current.add(rows.get(old));
                continue;
            }
            Entry file = tree.fileOf(guest);
            if (file != null) {
                current.add(
                        new Row(guest, file.inode(), file.version(), finder.describe(guest.vmid(), file.content())));
            }
        }
        return current;
    }
}
