package org.quorate.ha.store;

import java.util.Optional;
import java.util.Set;
import org.quorate.ha.HaException;
import org.quorate.ha.spi.ClusterFileSystem;

/**
 * Keeps a former master from writing manager_status, without any assumption about time. A master writes a draft, then checks its term,
 * and then renames the draft. A successor writes its term, and then deletes all drafts. The file system orders all changes, so a draft
 * that has passed the check is either renamed before the successor reads the status, or deleted.
 */
final class MasterTerm {
    private static final String TERM = "ha/master_term";

    private final ClusterFileSystem files;
    private String node = "";

    /** The content of the file as this daemon has written it, or empty if it has never claimed a term. */
    private String claimed = "";

    MasterTerm(ClusterFileSystem files) {
        this.files = files;
    }

    private static String draftOf(String node) {
        return PveStore.MANAGER_STATUS + ".draft." + node;
    }

    void claim(String ownNode, String id, Set<String> nodes) {
        node = ownNode;
        claimed = node + " " + id + "\n";
        files.write(TERM, claimed);
        // A lookup could be answered from the kernel's cache, but a read cannot.
        nodes.stream()
                .map(MasterTerm::draftOf)
                .filter(draft -> files.read(draft).isPresent())
                .forEach(files::delete);
    }

    boolean isHeld() {
        return files.read(TERM).orElse("").equals(claimed);
    }

    Optional<String> holder() {
        return files.read(TERM).map(text -> text.split(" ", 2)[0]);
    }

    /** Writes manager_status. A master without a term, as in a forecast, writes it directly. */
    void write(String status) {
        if (claimed.isEmpty()) {
            files.write(PveStore.MANAGER_STATUS, status);
            return;
        }
        files.write(draftOf(node), status);
        if (!isHeld()) {
            files.delete(draftOf(node));
            throw new HaException("another node has become the master");
        }
        files.rename(draftOf(node), PveStore.MANAGER_STATUS);
    }
}
