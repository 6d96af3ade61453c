package org.quorate.clusterfs.commit;

import org.quorate.clusterfs.tree.StoreException;

/** The file that holds a commit log. Data written by a call survives the end of the process. */
public interface CommitLogStorage {

    /** A storage that discards everything, for tests without a disk. */
    CommitLogStorage NONE = new CommitLogStorage() {
        @Override
        public byte[] read() {
            return new byte[0];
        }

        @Override
        public void replace(byte[] content) {
            // There is no file.
        }

        @Override
        public void append(byte[] record, boolean isDurable) {
            // There is no file.
        }
    };

    /** Returns the whole content, or an empty array if there is no file. */
    byte[] read() throws StoreException;

    /** Replaces the content atomically. The new content survives a power failure. */
    void replace(byte[] content) throws StoreException;

    /**
     * Shortens the file. The new content means the same as the present one, so a storage may put it in place later,
     * followed by the records that were appended in the meantime.
     */
    default void compact(byte[] content) throws StoreException {
        replace(content);
    }

    /**
     * Appends to the content that {@link #replace} wrote. After a failure the file may contain part of the record.
     *
     * @param isDurable whether the record must survive a power failure
     */
    void append(byte[] record, boolean isDurable) throws StoreException;
}
