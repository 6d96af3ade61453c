package org.quorate.clusterfs.tree;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;

/**
 * The content of the file {@code cluster-id}, by which other systems recognize a cluster or a standalone node (spec 60 §2.8).
 *
 * @param text 20 characters of {@code a-z2-7}
 */
public record ClusterId(String text) {
    public static final TreePath PATH = TreePath.of("cluster-id");

    /** The version of a new tree after the import of {@code corosync.conf} and the generation of the ID. */
    static final long FIRST_VERSION = 5;

    private static final String ALPHABET = "abcdefghijklmnopqrstuvwxyz234567";
    private static final int LENGTH = 20;
    private static final Pattern FILE = Pattern.compile("[a-z2-7]{20}\n?");

    public static ClusterId random(LongSupplier random) {
        StringBuilder text = new StringBuilder();
        while (text.length() < LENGTH) {
            text.append(ALPHABET.charAt(Math.floorMod(random.getAsLong(), ALPHABET.length())));
        }
        return new ClusterId(text.toString());
    }

    /** Returns the ID in the content of the file, or empty if that is invalid. */
    public static Optional<ClusterId> parse(byte[] content) {
        String text = new String(content, ISO_8859_1);
        return FILE.matcher(text).matches() ? Optional.of(new ClusterId(text.strip())) : Optional.empty();
    }

    /** Returns the ID of a tree, or empty if its file is missing or invalid. */
    public static Optional<ClusterId> of(Tree tree) {
        return Optional.ofNullable(tree.find(PATH)).flatMap(file -> parse(file.content()));
    }

    /** Returns whether a tree has never had anything but the imported {@code corosync.conf} and, perhaps, a generated ID. */
    public static boolean isOnlyChangeOf(Tree tree) {
        return Long.compareUnsigned(tree.root().version(), FIRST_VERSION) <= 0
                && tree.list(tree.root()).stream()
                        .allMatch(entry -> entry.name().toString().matches("corosync\\.conf|cluster-id"));
    }

    /** Returns the operations that give a tree this ID. */
    public List<Operation> operationsFor(Tree tree) {
        Operation write = new Operation.Write(PATH, 0, (text + '\n').getBytes(ISO_8859_1), true);
        return tree.find(PATH) == null ? List.of(new Operation.Create(PATH), write) : List.of(write);
    }

    /** Writes this ID into a tree that is not replicated now, and returns whether the tree has it afterwards. */
    public boolean writeTo(Tree tree, Stamp stamp) {
        return operationsFor(tree).stream()
                .allMatch(each -> tree.applyLocally(each, stamp).isOk());
    }
}
