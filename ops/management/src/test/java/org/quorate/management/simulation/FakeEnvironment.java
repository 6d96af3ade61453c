package org.quorate.management.simulation;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.quorate.base.IpAddress;
import org.quorate.config.host.AccountLookupResult;
import org.quorate.config.host.FileReadResult;
import org.quorate.config.host.HostEnvironment;
import org.quorate.config.host.SystemError;
import org.quorate.config.reading.ConfigurationReader;
import org.quorate.config.reading.ConfigurationResult;
import org.quorate.host.StandardPaths;
import org.quorate.management.spi.CorosyncConfReader;

/** Lets the real configuration reader see a simulated machine. */
final class FakeEnvironment implements HostEnvironment, CorosyncConfReader {
    private static final String DRAFT = "/run/pve-cluster/draft.conf";
    private static final Map<List<Object>, ConfigurationResult> CACHE = new ConcurrentHashMap<>();

    private final FakeNode node;
    private String draft = "";

    FakeEnvironment(FakeNode node) {
        this.node = node;
    }

    @Override
    public ConfigurationResult read(Path file) {
        return read(node.files.content(file).getBytes(ISO_8859_1));
    }

    /** The result is shared, so its map must be copied before it is changed. */
    @Override
    public ConfigurationResult read(byte[] content) {
        draft = new String(content, ISO_8859_1);
        return CACHE.computeIfAbsent(
                List.of(
                        draft,
                        node.hostName,
                        node.addresses,
                        node.files.content(StandardPaths.AUTHKEY),
                        node.files.content(StandardPaths.NEXT_AUTHKEY)),
                _ -> ConfigurationReader.read(DRAFT, this));
    }

    @Override
    public FileReadResult read(String path) {
        String content = path.equals(DRAFT) ? draft : node.files.content(Path.of(path));
        return content.isEmpty()
                ? new FileReadResult.NotOpened(new SystemError(2, "No such file or directory"))
                : new FileReadResult.Content(content.getBytes(ISO_8859_1));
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
        return node.hostName;
    }

    @Override
    public List<IpAddress> interfaceAddresses() {
        return node.addresses;
    }

    @Override
    public List<IpAddress> resolve(String name) {
        return node.cluster.resolve(name);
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
