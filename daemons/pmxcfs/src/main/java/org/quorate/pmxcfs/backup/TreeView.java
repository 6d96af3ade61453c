package org.quorate.pmxcfs.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.quorate.clusterfs.journal.PathHistory;
import org.quorate.pmxcfs.control.FileSystemClient;
import org.quorate.pmxcfs.control.Listing;
import org.quorate.pmxcfs.control.RefusedException;
import org.quorate.pmxcfs.control.TreeReport;
import org.quorate.pmxcfs.control.TreeSnapshot;

/** Read access to the tree of a running file system or of a database file. */
public interface TreeView extends AutoCloseable {
    /** Lists the entries of a directory; for a file, the file itself. */
    List<Listing.Line> list(String path) throws IOException, RefusedException;

    /** Lists everything below a directory, each directory before its entries. */
    List<Listing.Line> tree(String path) throws IOException, RefusedException;

    /** Returns a file's content. */
    byte[] read(String path) throws IOException, RefusedException;

    /** Returns the retained versions of a path, oldest first. */
    List<PathHistory.Version> history(String path) throws IOException, RefusedException;

    /**
     * Returns a file's content at a version of the tree.
     *
     * @param version unsigned
     * @throws RefusedException if the file did not exist or its content is no longer kept; the message says which
     */
    byte[] content(String path, long version) throws IOException, RefusedException;

    /** Returns the tree's version, size and checksum. */
    TreeReport report() throws IOException, RefusedException;

    /** Returns a consistent snapshot of the whole tree. */
    TreeSnapshot snapshot() throws IOException, RefusedException;

    /** Returns whether this is the tree of a running file system. */
    boolean isRunning();

    @Override
    void close() throws IOException;

    /**
     * Returns the tree of a database file, after the same checks as at startup.
     *
     * @throws RefusedException if it is damaged; the message gives the reason and the fix
     */
    static TreeView stored(Path database) throws IOException, RefusedException {
        return DatabaseTreeView.read(database);
    }

    /** Returns the tree of a running file system. */
    static TreeView of(FileSystemClient client) {
        return new TreeView() {
            @Override
            public List<Listing.Line> list(String path) throws IOException, RefusedException {
                return client.list(path);
            }

            @Override
            public List<Listing.Line> tree(String path) throws IOException, RefusedException {
                return client.tree(path);
            }

            @Override
            public byte[] read(String path) throws IOException, RefusedException {
                return client.read(path);
            }

            @Override
            public List<PathHistory.Version> history(String path) throws IOException, RefusedException {
                return client.history(path);
            }

            @Override
            public byte[] content(String path, long version) throws IOException, RefusedException {
                return client.content(path, version);
            }

            @Override
            public TreeReport report() throws IOException, RefusedException {
                return client.state();
            }

            @Override
            public TreeSnapshot snapshot() throws IOException, RefusedException {
                return client.snapshot();
            }

            @Override
            public boolean isRunning() {
                return true;
            }

            @Override
            public void close() {
                client.close();
            }
        };
    }
}
