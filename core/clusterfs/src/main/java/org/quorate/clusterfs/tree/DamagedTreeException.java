package org.quorate.clusterfs.tree;

/** Stored entries do not make a tree. The message is the original's log line for it, where it has one (spec 60 §3.4). */
public final class DamagedTreeException extends Exception {
    private static final long serialVersionUID = 1L;

    /** Where nobody knows what is lost: only what loses nothing, wherever the tree may still be. */
    public static final String REMEDY =
            "keep the file, whatever you do. If other nodes of the cluster run, move it and the folder 'changes' elsewhere and"
                    + " start: the tree comes from them. If not, restore a backup by 'quorate fs restore', which keeps what is"
                    + " there";

    private final String remedy;

    DamagedTreeException(String reason, String remedy) {
        super(reason);
        this.remedy = remedy;
    }

    /** What somebody who has this data base can do. */
    public String remedy() {
        return remedy;
    }
}
