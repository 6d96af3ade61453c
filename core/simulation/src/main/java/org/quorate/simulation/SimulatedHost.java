package org.quorate.simulation;

import static java.util.Objects.requireNonNull;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.quorate.base.IpAddress;
import org.quorate.config.host.AccountLookupResult;
import org.quorate.config.host.FileReadResult;
import org.quorate.config.host.HostEnvironment;
import org.quorate.config.host.SystemError;

/**
 * The environment in which a simulated node reads its configuration: corosync.conf and the authkey in memory, the
 * machine's addresses, and a table of host names.
 */
final class SimulatedHost implements HostEnvironment {
    private static final SystemError MISSING = new SystemError(2, "No such file or directory");

    private final Map<String, byte[]> files = new HashMap<>();
    private final String hostName;
    private final List<IpAddress> addresses;
    private final Map<String, IpAddress> names;

    /**
     * Creates a host.
     *
     * @param names the host names that can be resolved
     */
    SimulatedHost(Map<String, byte[]> files, String hostName, List<IpAddress> addresses, Map<String, IpAddress> names) {
        this.names = names;
        this.files.putAll(files);
        this.hostName = hostName;
        this.addresses = List.copyOf(addresses);
    }

    /**
     * Replaces the authkey file, wherever the configuration puts it, and enables encryption if the configuration says
     * {@code none}.
     */
    void changeKey(byte[] key) {
        files.replaceAll((path, content) -> path.equals(SimulatedClusterBuilder.PATH) ? encrypted(content) : key);
    }

    /** Replaces the configuration file, which the node reads when it starts or reloads. */
    void writeConfiguration(String text) {
        files.put(SimulatedClusterBuilder.PATH, text.getBytes(StandardCharsets.UTF_8));
    }

    String configuration() {
        return new String(requireNonNull(files.get(SimulatedClusterBuilder.PATH)), StandardCharsets.UTF_8);
    }

    void writeFile(String path, byte[] content) {
        files.put(path, content);
    }

    private static byte[] encrypted(byte[] configuration) {
        return new String(configuration, StandardCharsets.UTF_8)
                .replace("crypto_cipher: none", "crypto_cipher: aes256")
                .replace("crypto_hash: none", "crypto_hash: sha256")
                .getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public FileReadResult read(String path) {
        byte[] content = files.get(path);
        return content == null ? new FileReadResult.NotOpened(MISSING) : new FileReadResult.Content(content);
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
        return addresses;
    }

    @Override
    public List<IpAddress> resolve(String name) {
        IpAddress address = names.get(name);
        return address == null ? List.of() : List.of(address);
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
