package org.quorate.diagnosis.probe;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.quorate.base.IpAddress;
import org.quorate.config.host.AccountLookupResult;
import org.quorate.config.host.FileReadResult;
import org.quorate.config.host.HostEnvironment;
import org.quorate.config.host.SystemError;
import org.quorate.host.LocalHostEnvironment;
import org.quorate.host.StandardPaths;

/**
 * A host environment for reading a configuration without side effects: it creates no log file, and resolves each name
 * only once.
 */
public final class ReadOnlyHostEnvironment implements HostEnvironment {
    private final LocalHostEnvironment machine;
    private final Map<String, byte[]> given;
    private final Map<String, List<IpAddress>> resolved = new HashMap<>();

    /** The parameters are those of {@link LocalHostEnvironment}. */
    public ReadOnlyHostEnvironment(@Nullable String stateDirectory, @Nullable String localName) {
        this(new LocalHostEnvironment(stateDirectory, localName), Map.of());
    }

    private ReadOnlyHostEnvironment(LocalHostEnvironment machine, Map<String, byte[]> given) {
        this.machine = machine;
        this.given = given;
    }

    /** Returns an environment in which the file at {@code path} has this content. */
    static ReadOnlyHostEnvironment with(String path, byte[] content) {
        return new ReadOnlyHostEnvironment(new LocalHostEnvironment(null, null), Map.of(path, content));
    }

    @Override
    public FileReadResult read(String path) {
        byte[] content = given.get(path);
        return content == null ? machine.read(path) : new FileReadResult.Content(content);
    }

    @Override
    public List<String> listFiles(String directory) {
        return machine.listFiles(directory);
    }

    @Override
    public @Nullable SystemError enterDirectory(String directory) {
        // systemd creates the default state directory at each start.
        return directory.equals(StandardPaths.COROSYNC_STATE.toString()) ? null : machine.enterDirectory(directory);
    }

    @Override
    public @Nullable SystemError openLogFile(String path) {
        return null;
    }

    @Override
    public String hostName() {
        return machine.hostName();
    }

    @Override
    public List<IpAddress> interfaceAddresses() {
        return machine.interfaceAddresses();
    }

    @Override
    public List<IpAddress> resolve(String name) {
        return resolved.computeIfAbsent(name, machine::resolve);
    }

    @Override
    public String nameOf(IpAddress address) {
        return machine.nameOf(address);
    }

    @Override
    public AccountLookupResult user(String name) {
        return machine.user(name);
    }

    @Override
    public AccountLookupResult group(String name) {
        return machine.group(name);
    }
}
