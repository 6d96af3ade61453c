package org.quorate.engine;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.quorate.base.IpAddress;
import org.quorate.config.host.Account;
import org.quorate.config.host.FileRead;
import org.quorate.config.host.HostEnvironment;
import org.quorate.config.host.SystemError;

/** A machine whose files are in memory. Every directory exists on it, and it knows no names and no accounts. */
public final class MemoryHost implements HostEnvironment {
    private static final SystemError NO_SUCH_FILE = new SystemError(2, "No such file or directory");

    private final String hostName;
    private final List<IpAddress> interfaces;
    private final Map<String, byte[]> files = new HashMap<>();

    public MemoryHost(String hostName, List<IpAddress> interfaces) {
        this.hostName = hostName;
        this.interfaces = List.copyOf(interfaces);
    }

    /** Adds or replaces a file. */
    public void addFile(String path, byte[] content) {
        files.put(path, content.clone());
    }

    @Override
    public FileRead read(String path) {
        byte[] content = files.get(path);
        return content == null ? new FileRead.NotOpened(NO_SUCH_FILE) : new FileRead.Content(content);
    }

    @Override
    public List<String> listFiles(String directory) {
        return List.of();
    }

    @Override
    public @Nullable SystemError enterDirectory(String directory) {
        return null;
    }

    @Override
    public @Nullable SystemError openLogFile(String path) {
        return null;
    }

    @Override
    public String hostName() {
        return hostName;
    }

    @Override
    public List<IpAddress> interfaceAddresses() {
        return interfaces;
    }

    @Override
    public List<IpAddress> resolve(String name) {
        return List.of();
    }

    @Override
    public String nameOf(IpAddress address) {
        return address.toString();
    }

    @Override
    public Account user(String name) {
        return new Account.Unknown();
    }

    @Override
    public Account group(String name) {
        return new Account.Unknown();
    }
}
