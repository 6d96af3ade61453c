package org.quorate.system;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Debian with systemd in a container: an overlay of the image, in a network namespace. Machine 2 is {@code pvhp2}, as in the recorded runs. */
final class BootedMachine implements AutoCloseable {
    static final String PASSWORD = "pässword & more";

    private static final int COMMAND_SECONDS = 240;

    private final Path image;
    private final Path directory;
    private final Namespace namespace;
    private @Nullable Process container;
    private @Nullable ProcessHandle leader;

    BootedMachine(Path image, Path directory, Namespace namespace) {
        this.image = image;
        this.directory = directory;
        this.namespace = namespace;
    }

    String address(int link) {
        return namespace.address(link);
    }

    Namespace network() {
        return namespace;
    }

    /** Returns at once; {@link #awaitBoot} waits. The disk is as the last life has left it. */
    void powerOn() throws IOException {
        Files.createDirectories(directory);
        // The mounts are the container's alone, and go with it. Without control groups of its own, one machine's
        // systemd would take
        // another's processes for its services.
        String script = """
                mkdir -p upper work root
                mount -t overlay -o "lowerdir=$1,upperdir=upper,workdir=work" overlay root
                if [ ! -e upper/etc/hostname ]; then
                    echo "$3" >root/etc/hostname
                    printf '127.0.0.1 localhost\\n%s %s\\n' "$4" "$3" >root/etc/hosts
                    ssh-keygen -q -t rsa -b 2048 -N '' -f root/etc/ssh/ssh_host_rsa_key
                    # A key of 4096 bits takes seconds, so the package has to generate root's only on the first machine.
                    if [ "$3" != pvhp1 ]; then
                        mkdir -p -m 700 root/root/.ssh
                        ssh-keygen -q -t rsa -b 2048 -N '' -C "root@$3" -f root/root/.ssh/id_rsa
                    fi
                fi
                name=$2
                shift 4
                for group; do mkdir -p "$group"; echo $$ >"$group/cgroup.procs"; done
                exec systemd-nspawn -q -D root -b --register=no --keep-unit --network-namespace-path="/run/netns/$name" --machine="$name" \\
                    --bind=/dev/fuse --bind-ro="$PWD/../media:/media" --capability=all --resolv-conf=off --console=read-only
                """;
        List<String> words = new ArrayList<>(List.of(
                "setpriv",
                "--pdeathsig",
                "TERM",
                "unshare",
                "--mount",
                "sh",
                "-ec",
                script,
                "-",
                image.toString(),
                namespace.toString(),
                toString(),
                address(0)));
        controlGroups().forEach(group -> words.add(group.toString()));
        container = new ProcessBuilder(words)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("console").toFile())
                .start();
    }

    /** Below this process's own, in the hierarchies by which systemd knows its services. */
    private List<Path> controlGroups() throws IOException {
        Path unified = Path.of(
                Files.isDirectory(Path.of("/sys/fs/cgroup/unified")) ? "/sys/fs/cgroup/unified" : "/sys/fs/cgroup");
        return Files.readAllLines(Path.of("/proc/self/cgroup")).stream()
                .map(line -> line.split(":", 3))
                .filter(parts -> parts[1].isEmpty() || parts[1].equals("name=systemd"))
                .map(parts -> Path.of(
                        parts[1].isEmpty() ? unified.toString() : "/sys/fs/cgroup/systemd",
                        parts[2],
                        namespace.toString()))
                .toList();
    }

    void awaitBoot() {
        Process started = Objects.requireNonNull(container);
        Deadline.seconds(90)
                .await(
                        this + " to boot",
                        () -> {
                            leader = started.children()
                                    .filter(child ->
                                            child.info().command().orElse("").endsWith("/systemd"))
                                    .findFirst()
                                    .orElse(null);
                            return !started.isAlive()
                                    || (leader != null
                                            && run("systemctl is-system-running --wait")
                                                    .stdout()
                                                    .matches("(running|degraded)\n"));
                        },
                        this::console);
        if (!started.isAlive()) {
            throw new IllegalStateException(this + " does not boot: " + console());
        }
    }

    private String console() {
        return Command.of("tail", "-n", "30", directory.resolve("console").toString())
                .output();
    }

    void pullThePlug() {
        if (container != null) {
            container.children().forEach(ProcessHandle::destroyForcibly);
            container.onExit().orTimeout(60, TimeUnit.SECONDS).join();
        }
        container = null;
        leader = null;
    }

    boolean isOn() {
        return leader != null;
    }

    /** A line of root's shell. */
    Command.Outcome run(String line) {
        // Java would spoil what is not ASCII in an argument
        String encoded = Base64.getEncoder().encodeToString(line.getBytes(UTF_8));
        return Command.of(
                        "nsenter",
                        "-t",
                        Long.toString(
                                Objects.requireNonNull(leader, "it is off").pid()),
                        "-a",
                        "env",
                        "-i",
                        "--default-signal",
                        "HOME=/root",
                        "PATH=/usr/sbin:/usr/bin",
                        "DEBIAN_FRONTEND=noninteractive",
                        "bash",
                        "-c",
                        "eval \"$(echo " + encoded + " | base64 -d)\"")
                .run(COMMAND_SECONDS);
    }

    /** What it prints, if it succeeds. */
    String output(String line) {
        Command.Outcome outcome = run(line);
        if (!outcome.succeeded()) {
            throw new AssertionError(this + "# " + line + '\n' + outcome.stdout() + outcome.stderr() + "ended with "
                    + outcome.exit() + '\n' + journal());
        }
        return outcome.stdout();
    }

    /** Until the line succeeds. */
    void await(String line) {
        // Most lines start a JVM, and asking more often would take the CPU from what is waited for.
        Deadline.seconds(45)
                .await(
                        this + "# " + line,
                        () -> run(line + " || { sleep 0.7; false; }").succeeded(),
                        this::journal);
    }

    String journal() {
        return run("journalctl -q -n 40 -u corosync -u pve-cluster -u quorate-api")
                .stdout();
    }

    /** Switches it off, and wipes its disk. */
    @Override
    public void close() throws IOException {
        pullThePlug();
        for (Path group : controlGroups()) {
            Command.of("find", group.toString(), "-depth", "-type", "d", "-delete")
                    .run();
        }
        Command.of("rm", "-rf", "--one-file-system", directory.toString()).output();
    }

    @Override
    public String toString() {
        return "pvhp" + namespace.number();
    }
}
