package org.quorate.management.rolling;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.quorate.host.BootId;
import org.quorate.host.Subprocess;
import org.quorate.management.OperationException;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.rolling.state.RollingState;
import org.quorate.management.rolling.state.RollingStep;
import org.quorate.management.spi.FileAccess;

/**
 * The hook, command, restart or reboot of one step on this node. It runs in a transient unit, because it may restart
 * the process that starts it, and nothing here ever stops it. Its script records its start and its exit status on the
 * local disk, so a job runs at most once, however often it is launched.
 */
public final class RollingJob {
    public static final String UNIT = "quorate-rolling.service";
    static final Path JOBS = Path.of("/var/lib/quorate/rolling/jobs");

    private static final Path SCHEDULED_SHUTDOWN = Path.of("/run/systemd/shutdown/scheduled");
    private static final String OUTPUT_BYTES = "2000";

    /** The HA manager stops first, so that no watchdog depends on the time that the restart takes. */
    private static final String RESTART = """
            set -e
            if [ -x /usr/lib/quorate/bin/restart-daemons ]; then
                /usr/lib/quorate/bin/restart-daemons
                exec systemctl restart quorate-api
            fi
            if systemctl --quiet is-active quorate-ha; then
                trap 'systemctl start quorate-ha' EXIT
                systemctl stop quorate-ha
            fi
            [ ! -S /run/quorate/guard/socket ] || systemctl reload watchdog-mux
            systemctl restart quorate-api pve-cluster corosync
            """;

    /** systemctl returns before the shutdown begins, and the node must count as busy in between. */
    private static final String REBOOT = "systemctl reboot && exec sleep infinity";

    private final ManagedHost host;
    private final FileAccess files;
    private final RollingState state;
    private final Path directory;

    RollingJob(ManagedHost host, RollingState state) {
        this.host = host;
        this.files = host.files();
        this.state = state;
        directory = JOBS.resolve(
                state.id(),
                state.step().name().toLowerCase(Locale.ROOT)
                        + '-'
                        + state.position().attempt());
    }

    /** Returns whether a job of any operation runs on this machine, or its shutdown is scheduled or under way. */
    static boolean isAnyRunning(ManagedHost host) throws IOException {
        return isActive(host, UNIT)
                || host.files().exists(SCHEDULED_SHUTDOWN)
                || systemdState(host, "systemctl", "is-system-running").equals("stopping");
    }

    static boolean isActive(ManagedHost host, String unit) throws IOException {
        return !List.of("inactive", "failed").contains(systemdState(host, "systemctl", "is-active", unit));
    }

    /** The exit status does not distinguish a state from an error. */
    private static String systemdState(ManagedHost host, String... words) throws IOException {
        Subprocess.ProcessResult result = host.programs().run(new byte[0], List.of(words));
        String answer = new String(result.output(), UTF_8).strip();
        if (answer.isEmpty() || answer.equals("unknown")) {
            throw new OperationException("'" + String.join(" ", words) + "' has failed: " + result.errors());
        }
        return answer;
    }

    /** Returns when this node began to prepare its first job of the operation, in seconds since the epoch, or 0. */
    static long firstStartSeconds(ManagedHost host, RollingState state) throws IOException {
        long first = Long.MAX_VALUE;
        for (Path file : host.files().filesBelow(JOBS.resolve(state.id()))) {
            first = Math.min(
                    first, host.files().status(file).mtime().toInstant().getEpochSecond());
        }
        return first == Long.MAX_VALUE ? 0 : first;
    }

    boolean hasStarted() throws IOException {
        return files.exists(directory.resolve("started"));
    }

    boolean hasSucceeded() throws IOException {
        return state.step() == RollingStep.REBOOT
                ? hasRebootedSinceStart()
                : exitStatus().equals("0");
    }

    private boolean hasRebootedSinceStart() throws IOException {
        String then = files.text(directory.resolve("started"));
        return !then.isEmpty() && !then.equals(new String(files.read(BootId.FILE), UTF_8));
    }

    /** Returns the exit status, or an empty string if none was recorded. */
    String exitStatus() throws IOException {
        return files.text(directory.resolve("status")).strip();
    }

    Path outputFile() {
        return directory.resolve("output");
    }

    String endOfOutput() throws IOException {
        return files.exists(outputFile())
                ? new String(
                        host.programs()
                                .output(
                                        new byte[0],
                                        "tail",
                                        "-c",
                                        OUTPUT_BYTES,
                                        outputFile().toString()),
                        UTF_8)
                : "";
    }

    /** Writes the script, and deletes the jobs of earlier operations. */
    void prepare() throws IOException {
        files.createPrivateDirectories(directory);
        for (Path operation : files.list(JOBS)) {
            if (!directory.startsWith(operation)) {
                files.deleteTree(operation);
            }
        }
        files.replace(directory.resolve("script"), script(state), "rw-------");
    }

    static String script(RollingState state) {
        List<String> words = switch (state.step()) {
            case BEFORE -> List.of("sh", "-c", state.plan().before());
            case COMMAND -> state.plan().command();
            case RESTART -> List.of("sh", "-c", RESTART);
            case REBOOT -> List.of("sh", "-c", REBOOT);
            case AFTER -> List.of("sh", "-c", state.plan().after());
            case CHECK, DRAIN, VERIFY, RETURN -> throw new IllegalArgumentException(state.step() + " has no job");
        };
        return """
            cd "${0%%/*}" && set -C || exit
            cat /proc/sys/kernel/random/boot_id >started && sync started . || exit
            export HOME=/root DEBIAN_FRONTEND=noninteractive QUORATE_NODE=%s
            (cd / && exec %s) </dev/null >output 2>&1
            echo $? >status
            sync status output .
            """.formatted(quoted(List.of(state.node())), quoted(words));
    }

    /** Returns the words as a shell command. */
    public static String quoted(List<String> words) {
        return words.stream()
                .map(word -> word.matches("[\\w./:=+-]+") ? word : "'" + word.replace("'", "'\\''") + "'")
                .collect(Collectors.joining(" "));
    }

    void launch() throws IOException {
        host.programs()
                .must(
                        "systemd-run",
                        "--quiet",
                        "--collect",
                        "--unit=" + UNIT,
                        "--description=A step of 'quorate rolling'",
                        // During an upgrade of libc, needrestart would otherwise restart the unit, and with it dpkg.
                        "--property=RefuseManualStop=yes",
                        "--property=OOMPolicy=continue",
                        // What a hook starts, such as the helper of a mount, must outlive it.
                        "--property=KillMode=process",
                        "--property=IgnoreSIGPIPE=no",
                        "/bin/sh",
                        directory.resolve("script").toString());
    }
}
