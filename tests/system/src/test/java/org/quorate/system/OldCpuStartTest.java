package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.quorate.system.RequiredPrograms.requireProgram;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A JVM starts from each AOT cache of the package on an emulated kvm64 CPU. Machine code in a cache would crash it
 * there with SIGILL. In the soak tests, {@link OldCpuTest} runs a whole cluster in that way.
 */
class OldCpuStartTest extends InteropTest {
    /** For each cache, a command that uses it, and what that prints. */
    private static final Map<String, List<String>> COMMANDS = Map.of(
            "cli.aot", List.of("version", "uorate"),
            "tools.aot", List.of("quorumtool -h", "usage"),
            "daemon.aot", List.of("daemon -v", "Corosync Cluster Engine"),
            "pmxcfs.aot", List.of("pmxcfs --help", "Usage"));

    @Test
    void eachCacheStartsOnKvm64(@TempDir Path root) throws IOException {
        assumeTrue(System.getProperty("os.arch").equals("amd64"), "kvm64 is an x86 CPU");
        requireProgram("qemu-x86_64");
        ExternalCommand.of("dpkg-deb", "-x", MachinePool.debianPackage().toString(), root.toString())
                .output();
        Path java = root.resolve("usr/lib/quorate/runtime/bin/java");
        Path log = root.resolve("jvm.log");
        Files.move(java, java.resolveSibling("java.real"));
        Files.writeString(java, """
                #!/bin/sh
                # The launcher turns logging off, so this option goes behind its own.
                for word; do
                    shift
                    [ "$word" != -p ] || set -- "$@" -Xlog:os+cpu,aot:file=%s
                    set -- "$@" "$word"
                done
                exec qemu-x86_64 -cpu kvm64 /usr/lib/quorate/runtime/bin/java.real "$@"
                """.formatted(log));
        ExternalCommand.of("chmod", "+x", java.toString()).output();
        try (Stream<Path> files = Files.list(root.resolve("usr/lib/quorate/dist"))) {
            assertThat(files.map(file -> file.getFileName().toString()).filter(name -> name.endsWith(".aot")))
                    .containsExactlyInAnyOrderElementsOf(COMMANDS.keySet());
        }

        assertThat(COMMANDS).allSatisfy((cache, command) -> {
            ExternalCommand.Outcome outcome = ExternalCommand.of(
                            "../../packaging/mounted",
                            root.toString(),
                            "sh",
                            "-c",
                            "/usr/lib/quorate/quorate " + command.getFirst())
                    .run();
            assertThat(outcome.stdout() + outcome.stderr())
                    .contains(command.getLast())
                    .doesNotContain("SIGILL");
            // A JVM that rejects its cache runs without it and says nothing, which would hide the fault.
            assertThat(log)
                    .content()
                    .contains(cache, "Using AOT-linked classes: true")
                    .containsPattern("CPU: .* sse2")
                    .doesNotContainPattern("CPU: .* avx");
        });
    }
}
