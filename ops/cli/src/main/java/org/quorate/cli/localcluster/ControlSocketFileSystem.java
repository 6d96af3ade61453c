package org.quorate.cli.localcluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import org.quorate.base.wire.SurrogateEscape;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.ha.HaException;
import org.quorate.ha.spi.ClusterFileSystem;
import org.quorate.pmxcfs.control.FileSystemClient;
import org.quorate.pmxcfs.control.Listing;
import org.quorate.pmxcfs.control.RefusedException;

/**
 * Reaches the cluster file system through the control socket of pmxcfs, which works without a mount. Each call has its own connection, so
 * any thread may call, and a restart of pmxcfs needs no handling.
 */
final class ControlSocketFileSystem implements ClusterFileSystem {
    private interface Request<T> {
        T send(FileSystemClient client) throws IOException, RefusedException;
    }

    private interface Change {
        void send(FileSystemClient client) throws IOException, RefusedException;
    }

    private final Path socket;

    ControlSocketFileSystem(Path socket) {
        this.socket = socket;
    }

    @Override
    public Optional<String> read(String path) {
        return ask(client -> SurrogateEscape.decode(client.read(path)), Errno.ENOENT);
    }

    @Override
    public void write(String path, String content) {
        change(client -> client.put(path, SurrogateEscape.encode(content)));
    }

    @Override
    public void rename(String from, String to) {
        change(client -> client.rename(from, to));
    }

    @Override
    public void delete(String path) {
        change(client -> client.remove(path), Errno.ENOENT);
    }

    @Override
    public boolean createDirectory(String path) {
        return change(client -> client.makeDirectory(path), Errno.EEXIST);
    }

    @Override
    public OptionalLong modificationTime(String path) {
        // The listing of a directory has its entries but not the directory itself.
        String parent = path.substring(0, Math.max(0, path.lastIndexOf('/')));
        return ask(client -> client.list(parent), Errno.ENOENT).stream()
                .flatMap(lines -> lines.stream().filter(line -> line.path().equals(path)))
                .mapToLong(Listing.Line::mtime)
                .findFirst();
    }

    @Override
    public void setModificationTime(String path, long seconds) {
        change(client -> client.setTime(path, seconds));
    }

    private boolean change(Change change, Errno... expected) {
        Request<Boolean> request = client -> {
            change.send(client);
            return true;
        };
        return ask(request, expected).isPresent();
    }

    /** Returns the answer, or nothing if the request is refused with one of the expected errors. */
    private <T> Optional<T> ask(Request<T> request, Errno... expected) {
        try (FileSystemClient client = FileSystemClient.connect(socket)) {
            return Optional.of(request.send(client));
        } catch (RefusedException refused) {
            for (Errno errno : expected) {
                if (errno.number() == refused.errno()) {
                    return Optional.empty();
                }
            }
            throw new HaException(String.valueOf(refused.getMessage()), refused);
        } catch (IOException failed) {
            throw new HaException("pmxcfs does not answer at " + socket + ": " + failed.getMessage(), failed);
        }
    }
}
