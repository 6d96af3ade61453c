package org.quorate.management.firewall;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.management.OperationException;
import org.quorate.management.OperatorConsole;
import org.quorate.management.linux.LinuxManagedHost;

/** One of this machine's packet filters, controlled through its command-line tools. */
public record PacketFilter(FirewallDialect dialect) {
    /**
     * Returns the packet filters that contain Quorate's table or chain. A filter that cannot be queried causes only a
     * warning, so that the others remain usable.
     */
    public static List<PacketFilter> inUse(OperatorConsole operator) throws IOException {
        List<PacketFilter> found = new ArrayList<>();
        for (FirewallDialect dialect : FirewallDialect.ALL) {
            PacketFilter filter = new PacketFilter(dialect);
            try {
                if (filter.isInstalled() && filter.loaded().isPresent()) {
                    found.add(filter);
                }
            } catch (OperationException failed) {
                operator.warn(
                        "cannot determine whether " + dialect.name() + " contains Quorate's rules: " + failed.text());
            }
        }
        return found;
    }

    private boolean isInstalled() {
        String program = dialect.listings().getFirst().getFirst();
        return Stream.of(Objects.requireNonNullElse(System.getenv("PATH"), "").split(":", -1))
                .anyMatch(directory -> Files.isExecutable(Path.of(directory, program)));
    }

    public Optional<LoadedFirewallRules> loaded() throws IOException {
        if (!isInstalled()) {
            throw new OperationException(dialect.listings().getFirst().getFirst()
                    + " is not in the PATH: install the package " + dialect.name() + ", or choose another --format");
        }
        List<String> listings = new ArrayList<>();
        for (List<String> command : dialect.listings()) {
            listings.add(new String(
                    LinuxManagedHost.INSTANCE.programs().output(new byte[0], command.toArray(String[]::new)), UTF_8));
        }
        return dialect.read(listings);
    }

    public void remove() throws IOException {
        run(dialect.removal());
    }

    void run(String script) throws IOException {
        byte[] _ = LinuxManagedHost.INSTANCE
                .programs()
                .output(script.getBytes(UTF_8), dialect.interpreter().toArray(String[]::new));
    }
}
