package org.quorate.host;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The kernel modules of this machine.
 *
 * @param timeout how long each program may take
 */
record LinuxKernelModules(Duration timeout) implements KernelModules {
    private static final String MODPROBE = "/sbin/modprobe";

    @Override
    public boolean isLoadable(String module) {
        return query(MODPROBE, "--dry-run", "--quiet", "--", module).isPresent();
    }

    @Override
    public void load(String module) throws IOException {
        run(MODPROBE, "--", module);
    }

    @Override
    public String configuredOptions(String module) {
        return query(MODPROBE, "--show-depends", "--", module).orElse("");
    }

    /** The journal lags behind the kernel's buffer, but keeps what that has overwritten. */
    @Override
    public String messages(String module) {
        String prefix = module + ": ";
        return query("dmesg")
                .filter(log -> log.contains(prefix))
                .or(() -> query("journalctl", "--dmesg", "--quiet", "--output=cat", "--grep=^" + prefix))
                .orElse("")
                .lines()
                .filter(line -> line.contains(prefix))
                .collect(Collectors.joining("\n"));
    }

    /** Returns nothing if the program fails. A minimal system lacks some of them, and each caller has another source. */
    private Optional<String> query(String... words) {
        try {
            return Optional.of(run(words));
        } catch (IOException unavailable) {
            return Optional.empty();
        }
    }

    private String run(String... words) throws IOException {
        Subprocess.ProcessResult result = Subprocess.run(Subprocess.builder(List.of(words)), new byte[0], timeout);
        if (result.status() != 0) {
            throw new IOException(result.errors());
        }
        return new String(result.output(), ISO_8859_1);
    }
}
