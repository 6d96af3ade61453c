package org.quorate.clusterfs.tree;

/**
 * Thrown if the stored entries do not form a valid tree. The message is pmxcfs's log line for the defect, where it has
 * one (spec 60 §3.4).
 */
public final class DamagedTreeException extends Exception {
    private static final long serialVersionUID = 1L;

    /** The advice for when it is unknown what is lost. It suggests only steps that destroy no copy of the data. */
    public static final String REMEDY =
            "do not delete the file. If other nodes of the cluster are running, move the file and the directory 'changes'"
                    + " elsewhere and start again: this node then copies the data from them. Otherwise restore a backup with"
                    + " 'quorate fs restore', which saves the current files first";

    private final String remedy;

    DamagedTreeException(String reason, String remedy) {
        super(reason);
        this.remedy = remedy;
    }

    /** Returns advice on what the operator can do about this database. */
    public String remedy() {
        return remedy;
    }
}
