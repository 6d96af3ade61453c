package org.quorate.clusterfs.tree;

import java.util.Arrays;
import java.util.Optional;

/**
 * Tracks the content that a file should have after an append was delivered at an outdated offset. That content results
 * from the group's order with the appended data at the end of the file. Changes delivered later are applied to it as
 * they are to the file.
 */
public final class AppendCorrector {
    private final TreePath path;
    private final boolean fits;
    private Entry file;
    /** Whether another file may have taken the path since. That file's content is then the intended one. */
    private boolean isReplaced;

    /**
     * Starts tracking with an append.
     *
     * @param before the file at the moment when the append was delivered
     */
    public AppendCorrector(TreePath path, Entry before, byte[] appended) {
        this.path = path;
        Operation.Write write = Operation.Write.atEnd(path, before, appended);
        this.fits = !FileContentWriter.exceedsLimit(write);
        this.file = fits ? FileContentWriter.write(before, write) : before;
    }

    /** Returns whether the appended data fits into the file. If not, the intended content is the previous one. */
    public boolean fits() {
        return fits;
    }

    /**
     * Observes a delivered change before it is applied to the tree.
     *
     * @param isCorrection whether the change is one that {@link #correction} returned
     */
    public void delivering(Operation operation, boolean isCorrection, Tree tree) {
        Entry now = isReplaced ? tree.find(path) : null;
        if (now != null && !now.isDirectory()) {
            file = now;
            isReplaced = false;
        }
        if (isCorrection) {
            return;
        }
        switch (operation) {
            case Operation.Write write
            when write.path().equals(path) -> {
                if (!FileContentWriter.exceedsLimit(write)) {
                    file = FileContentWriter.write(file, write);
                }
            }
            case Operation.Rename rename when rename.to().equals(path) -> isReplaced = true;
            case Operation.Rename rename when rename.path().equals(path) -> isReplaced = true;
            case Operation.Delete delete when delete.path().equals(path) -> isReplaced = true;
            case Operation.Create create when create.path().equals(path) -> isReplaced = true;
            default -> {}
        }
    }

    /** Returns the write that gives the file the intended content, or empty if it already has it. */
    public Optional<Operation.Write> correction(Entry actual) {
        byte[] is = actual.content();
        byte[] wanted = file.content();
        int from = Arrays.mismatch(is, wanted);
        return from < 0
                ? Optional.empty()
                : Optional.of(new Operation.Write(path, from, Arrays.copyOfRange(wanted, from, wanted.length), true));
    }
}
