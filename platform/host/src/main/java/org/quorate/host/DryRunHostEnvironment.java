package org.quorate.host;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.base.IpAddress;
import org.quorate.config.host.FileReadResult;
import org.quorate.config.host.SystemError;
import org.quorate.posix.Errno;

/**
 * This machine with a proposed {@code corosync.conf} that is not installed yet. Conditions that only a real start would
 * test, such as directories and log files, are assumed to be correct: they say nothing about the text, and a check must
 * not create files. Each name is resolved only once per instance.
 */
public final class DryRunHostEnvironment extends LocalHostEnvironment {
    /** The length of the shortest key that is allowed. */
    private static final int KEY_BYTES = 128;

    private final String path;
    private final byte[] content;

    /**
     * Creates the view.
     *
     * @param path the file that appears to have {@code content}
     * @param hostName the name of the node for which the text is checked
     */
    public DryRunHostEnvironment(String path, byte[] content, String hostName) {
        super(null, hostName);
        this.path = path;
        this.content = content;
    }

    @Override
    public FileReadResult read(String name) {
        if (name.equals(path)) {
            return new FileReadResult.Content(content);
        }
        try {
            return new FileReadResult.Content(Files.readAllBytes(Path.of(name)));
        } catch (NoSuchFileException | InvalidPathException e) {
            return new FileReadResult.NotOpened(SystemErrors.NOT_FOUND);
        } catch (AccessDeniedException e) {
            // The key cannot be checked without privileges. The daemon has them.
            return new FileReadResult.Content(new byte[KEY_BYTES]);
        } catch (IOException e) {
            return new FileReadResult.NotRead(new SystemError(Errno.EIO, String.valueOf(e.getMessage())));
        }
    }

    /** Leaves out unreadable files, for which {@link #read} would return a placeholder key. */
    @Override
    public List<String> listFiles(String directory) {
        return listFiles(directory, Files::isReadable);
    }

    @Override
    public @Nullable SystemError enterDirectory(String directory) {
        return null;
    }

    @Override
    public @Nullable SystemError openLogFile(String name) {
        return null;
    }

    /** Returns the numeric address, because an unresponsive name service would hold up the whole cluster. */
    @Override
    public String nameOf(IpAddress address) {
        return address.toString();
    }
}
