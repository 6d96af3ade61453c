package org.quorate.clusterfs.tree;

import java.util.Arrays;
import java.util.Optional;

/**
 * What a file has to hold after an append that was delivered when its end was elsewhere: the group's order with the append at the end.
 * What is delivered later becomes of it what becomes of the file.
 */
public final class IntendedContent {
    private final TreePath path;
    private final boolean fits;
    private Entry file;
    /** Whether another file may have the path since, whose content is then what is wanted. */
    private boolean isReplaced;

    /**
     * Begins with an append.
     *
     * @param before the file when it was delivered
     */
    public IntendedContent(TreePath path, Entry before, byte[] appended) {
        this.path = path;
        Operation.Write write = Operation.Write.atEnd(path, before, appended);
        this.fits = !FileContent.exceedsLimit(write);
        this.file = fits ? FileContent.write(before, write) : before;
    }

    /** Whether the file has room for what was appended; if not, it stays as it was before. */
    public boolean fits() {
        return fits;
    }

    /**
     * A change is delivered, which the tree has not taken yet.
     *
     * @param isCorrection whether it is what {@link #correction} gave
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
                if (!FileContent.exceedsLimit(write)) {
                    file = FileContent.write(file, write);
                }
            }
            case Operation.Rename rename when rename.to().equals(path) -> isReplaced = true;
            case Operation.Rename rename when rename.path().equals(path) -> isReplaced = true;
            case Operation.Delete delete when delete.path().equals(path) -> isReplaced = true;
            case Operation.Create create when create.path().equals(path) -> isReplaced = true;
            default -> {}
        }
    }

    /** What to write so that the file holds it; empty if it does. */
    public Optional<Operation.Write> correction(Entry actual) {
        byte[] is = actual.content();
        byte[] wanted = file.content();
        int from = Arrays.mismatch(is, wanted);
        return from < 0
                ? Optional.empty()
                : Optional.of(new Operation.Write(path, from, Arrays.copyOfRange(wanted, from, wanted.length), true));
    }
}
