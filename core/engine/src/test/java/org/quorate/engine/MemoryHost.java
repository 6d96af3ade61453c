package org.quorate.engine;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.quorate.base.IpAddress;
import org.quorate.config.host.AccountLookupResult;
import org.quorate.config.host.FileReadResult;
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
    public FileReadResult read(String path) {
        byte[] content = files.get(path);
        return content == null ? new FileReadResult.NotOpened(NO_SUCH_FILE) : new FileReadResult.Content(content);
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
    public AccountLookupResult user(String name) {
        return new AccountLookupResult.Unknown();
    }

    @Override
    public AccountLookupResult group(String name) {
        return new AccountLookupResult.Unknown();
    }
}
