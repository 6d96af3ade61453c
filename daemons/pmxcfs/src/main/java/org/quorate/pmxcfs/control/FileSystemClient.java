package org.quorate.pmxcfs.control;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.quorate.base.wire.SurrogateEscape;
import org.quorate.clusterfs.journal.PathHistory;
import org.quorate.clusterfs.message.EntryUpdateCodec;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.host.FsControlClient;
import org.quorate.host.FsControlFrame;

/** The client of a running file system's control socket. It is confined to one thread. */
public final class FileSystemClient implements AutoCloseable {
    private final FsControlClient connection;

    private FileSystemClient(FsControlClient connection) {
        this.connection = connection;
    }

    /**
     * Connects to the socket.
     *
     * @throws IOException if no process is listening there
     */
    public static FileSystemClient connect(Path socket) throws IOException {
        return new FileSystemClient(new FsControlClient(socket, FsControlFrame.LARGEST_ANSWER));
    }

    private byte[] ask(FsControlFrame request) throws IOException, RefusedException {
        return accepted(connection.ask(request)).data();
    }

    private static FsControlFrame accepted(FsControlFrame answer) throws RefusedException {
        if (answer.number() != 0) {
            throw new RefusedException(answer.number(), answer.word());
        }
        return answer;
    }

    /** Lists the entries of a directory; for a file, the file itself. */
    public List<Listing.Line> list(String path) throws IOException, RefusedException {
        return Listing.decode(ask(FsControlFrame.request("list", path)));
    }

    /** Lists everything below a directory, each directory before its entries. */
    public List<Listing.Line> tree(String path) throws IOException, RefusedException {
        return Listing.decode(ask(FsControlFrame.request("tree", path)));
    }

    /** Returns a file's content. */
    public byte[] read(String path) throws IOException, RefusedException {
        return ask(FsControlFrame.request("read", path));
    }

    /** Creates or replaces a file atomically. */
    public void put(String path, byte[] content) throws IOException, RefusedException {
        if (content.length > FsControlFrame.LARGEST_REQUEST) {
            throw new RefusedException(Errno.EFBIG.number(), "'%s': larger than 1 MiB".formatted(path));
        }
        byte[] _ = ask(FsControlFrame.request(content, "put", path));
    }

    /** Creates a directory. Below {@code priv/lock}, that takes a lock. */
    public void makeDirectory(String path) throws IOException, RefusedException {
        byte[] _ = ask(FsControlFrame.request("mkdir", path));
    }

    /** Removes a file or an empty directory. */
    public void remove(String path) throws IOException, RefusedException {
        byte[] _ = ask(FsControlFrame.request("remove", path));
    }

    /** Moves a file or an empty directory. */
    public void rename(String from, String to) throws IOException, RefusedException {
        byte[] _ = ask(FsControlFrame.request("rename", from, to));
    }

    /** Sets the modification time, in seconds since 1970. The value 0 requests the removal of an expired lock. */
    public void setTime(String path, long seconds) throws IOException, RefusedException {
        byte[] _ = ask(FsControlFrame.request("time", path, Long.toString(seconds)));
    }

    /**
     * Returns the newest entries of the cluster log as JSON.
     *
     * @param user only this user's entries are shown; all entries if empty
     */
    public String log(int most, String user) throws IOException, RefusedException {
        return SurrogateEscape.decode(ask(FsControlFrame.request("log", Integer.toString(most), user)));
    }

    /** Returns the retained versions of a path, oldest first. */
    public List<PathHistory.Version> history(String path) throws IOException, RefusedException {
        return FileVersionsCodec.decode(ask(FsControlFrame.request("history", path)));
    }

    /**
     * Returns a file's content at a version of the tree.
     *
     * @throws RefusedException if the file did not exist or its content is no longer kept; the message says which
     */
    public byte[] content(String path, long version) throws IOException, RefusedException {
        return ask(FsControlFrame.request("content", path, Long.toUnsignedString(version)));
    }

    /** Returns the content of {@code .members}. */
    public String members() throws IOException, RefusedException {
        return SurrogateEscape.decode(ask(FsControlFrame.request("members")));
    }

    /**
     * Returns the absolute path of the process's config.db.
     *
     * @throws RefusedException with ENOSYS if the process is of a release that does not report it
     */
    public Path database() throws IOException, RefusedException {
        return Path.of(new String(ask(FsControlFrame.request("database")), UTF_8));
    }

    /** Returns the tree's version, size and checksum. The server reads the whole tree for it. */
    public TreeReport state() throws IOException, RefusedException {
        return TreeReport.parse(new String(ask(FsControlFrame.request("state")), UTF_8));
    }

    /** Returns a consistent snapshot of the whole tree. */
    public TreeSnapshot snapshot() throws IOException, RefusedException {
        FsControlFrame first = accepted(connection.ask(FsControlFrame.request(FsControlRequestHandler.SNAPSHOT)));
        List<Entry> entries = new ArrayList<>();
        try {
            int count = Integer.parseInt(String.join("", first.texts()));
            for (int i = 0; i < count; i++) {
                entries.add(EntryUpdateCodec.decode(accepted(connection.next()).data())
                        .orThrow());
            }
        } catch (IllegalArgumentException malformed) {
            throw new IOException("malformed response: " + malformed.getMessage(), malformed);
        }
        return new TreeSnapshot(TreeReport.parse(new String(first.data(), UTF_8)), entries);
    }

    @Override
    public void close() {
        try {
            connection.close();
        } catch (IOException e) {
            // No data is lost if closing fails.
        }
    }
}
