package org.quorate.pmxcfs.control;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.quorate.base.wire.SurrogateEscape;
import org.quorate.clusterfs.journal.PathHistory;
import org.quorate.clusterfs.message.EntryUpdateCodec;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.host.FsControlFrame;

/** The client of a running file system's control socket. It is confined to one thread. */
public final class FileSystemClient implements AutoCloseable {
    private final SocketChannel channel;
    private final DataInputStream in;
    private final DataOutputStream out;

    private FileSystemClient(SocketChannel channel) {
        this.channel = channel;
        this.in = new DataInputStream(new BufferedInputStream(Channels.newInputStream(channel)));
        this.out = new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(channel)));
    }

    /**
     * Connects to the socket.
     *
     * @throws IOException if no process is listening there
     */
    public static FileSystemClient connect(Path socket) throws IOException {
        SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX);
        try {
            channel.connect(UnixDomainSocketAddress.of(socket));
            return new FileSystemClient(channel);
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    private byte[] ask(FsControlFrame request) throws IOException, RefusedException {
        request.write(out);
        return answer().data();
    }

    private FsControlFrame answer() throws IOException, RefusedException {
        FsControlFrame answer = FsControlFrame.read(in, FsControlFrame.LARGEST_ANSWER);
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
        FsControlFrame.request(FsControlRequestHandler.SNAPSHOT).write(out);
        FsControlFrame first = answer();
        List<Entry> entries = new ArrayList<>();
        try {
            int count = Integer.parseInt(String.join("", first.texts()));
            for (int i = 0; i < count; i++) {
                entries.add(EntryUpdateCodec.decode(answer().data()).orThrow());
            }
        } catch (IllegalArgumentException malformed) {
            throw new IOException("malformed response: " + malformed.getMessage(), malformed);
        }
        return new TreeSnapshot(TreeReport.parse(new String(first.data(), UTF_8)), entries);
    }

    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException e) {
            // No data is lost if closing fails.
        }
    }
}
