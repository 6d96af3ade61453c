package org.quorate.ha.daemons.guest;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.quorate.host.ProxmoxTaskLog;
import org.quorate.host.Subprocess;

/** Runs the script {@code proxmox.pl}, whose head lists its commands. Any thread may call it. */
public final class ProxmoxPerl {
    /** The directory below which Proxmox VE installs its modules. */
    public static final Path MODULES = Path.of("/usr/share/perl5");

    private static final Duration NOTIFY_TIME = Duration.ofSeconds(60);

    /** This is short, because the LRM may be waiting, and has a watchdog to update. */
    private static final Duration STATUS_TIME = Duration.ofSeconds(10);

    /** How long the last output is awaited. A guest that has inherited the pipe can keep it open forever. */
    private static final Duration DRAIN_TIME = Duration.ofSeconds(2);

    /** The end of a task's log has its errors, and the log of a long migration has megabytes. */
    private static final int MAX_LOG_BYTES = 64 << 10;

    private final Path modules;
    private final Path taskLogs;

    /** The script is read at once, because an upgrade may replace the jar. */
    private final String script;

    public ProxmoxPerl(Path modules) {
        this(modules, ProxmoxTaskLog.DIRECTORY);
    }

    ProxmoxPerl(Path modules, Path taskLogs) {
        this.modules = modules;
        this.taskLogs = taskLogs;
        try (InputStream in = Objects.requireNonNull(ProxmoxPerl.class.getResourceAsStream("proxmox.pl"))) {
            // Only ASCII is certain to survive as an argument in every locale, and only a comment has anything else.
            script = new String(in.readAllBytes(), UTF_8).replaceAll("\\P{ASCII}", "");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns whether Proxmox's notification system is installed. */
    public boolean canNotify() {
        return has("PVE/Notify.pm");
    }

    boolean has(String moduleFile) {
        return Files.exists(modules.resolve(moduleFile));
    }

    /** Returns QEMU's own status, such as {@code running}, by the id of the VM. A VM that does not answer is left out. */
    Map<String, String> qemuStatuses(Set<String> ids) throws IOException {
        if (ids.isEmpty()) {
            return Map.of();
        }
        List<String> arguments = new ArrayList<>(List.of("state"));
        arguments.addAll(ids);
        return query(arguments, "", STATUS_TIME)
                .lines()
                .map(line -> line.split(" ", 2))
                .filter(pair -> pair.length == 2 && ids.contains(pair[0]))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
    }

    /** Returns whether QEMU is sending the VM to another node, or has done so. */
    boolean isMigrationSource(String id) throws IOException {
        return !query(List.of("migration", id), "", STATUS_TIME)
                .matches("(none|failed|cancelled|completed) (?!postmigrate)\\S+");
    }

    /** QEMU's own status of a VM, and the number of reads, writes and flushes that its drives have completed. */
    record QemuActivity(String status, long operations) {}

    QemuActivity qemuActivity(String id) throws IOException {
        String[] words = query(List.of("activity", id), "", STATUS_TIME).split(" ", -1);
        if (words.length != 2 || !words[1].matches("[0-9]{1,18}")) {
            throw new IOException("QEMU has reported no statistics");
        }
        return new QemuActivity(words[0], Long.parseLong(words[1]));
    }

    /** Lets a paused VM continue, whatever lock it has. */
    void resume(String id) throws IOException {
        query(List.of("resume", id), "", STATUS_TIME);
    }

    /**
     * Hands Proxmox VE a notification with the template {@code fencing} (spec 75 §12), and waits for at most 60 s. Since 9.3, Proxmox VE
     * only queues it, so success does not mean that it was sent.
     *
     * @param templateData the variables of the template, as a JSON object
     */
    public void notifyOfFencing(String failedNode, String templateData) throws IOException {
        query(List.of("notify", failedNode), templateData, NOTIFY_TIME);
    }

    /** Runs a command, and returns what it prints. */
    private String query(List<String> arguments, String input, Duration limit) throws IOException {
        Subprocess.ProcessResult result;
        try {
            result = Subprocess.run(builder(arguments), input.getBytes(UTF_8), limit);
        } catch (Subprocess.TimedOutException e) {
            throw new IOException("Proxmox VE did not answer within " + limit.toSeconds() + " s", e);
        }
        if (result.status() != 0) {
            throw new IOException(result.errors());
        }
        return new String(result.output(), UTF_8).strip();
    }

    /** Runs a guest's task without a time limit, because a migration can take hours, and passes on each line of output. */
    void runTask(List<String> arguments, Consumer<String> progress) throws IOException {
        Process process = builder(arguments).redirectErrorStream(true).start();
        process.getOutputStream().close();
        AtomicReference<String> lastLine = new AtomicReference<>();
        Thread reader = Thread.ofPlatform().daemon().name("guest-task").start(() -> {
            try (BufferedReader output = process.inputReader(UTF_8)) {
                for (String line = output.readLine(); line != null; line = output.readLine()) {
                    lastLine.set(line);
                    progress.accept(line);
                }
            } catch (IOException e) {
                progress.accept("cannot read the output of the task: " + e.getMessage());
            }
        });
        try {
            int status = process.waitFor();
            reader.join(DRAIN_TIME);
            if (status != 0) {
                throw new IOException(
                        explain(Objects.requireNonNullElse(lastLine.get(), "Perl has exited with status " + status)));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the wait for the task was interrupted");
        }
    }

    /** Turns the line {@code UPID STATUS} into the cause from the task's log and the task's id. Any other error is its own cause. */
    private String explain(String error) {
        String[] words = error.split(" ", 2);
        return ProxmoxTaskLog.of(words[0])
                .map(task -> causeOf(task, words[words.length - 1]) + " (task " + task.upid() + ")")
                .orElse(error);
    }

    private String causeOf(ProxmoxTaskLog task, String status) {
        try (InputStream log = Files.newInputStream(task.file(taskLogs))) {
            log.skipNBytes(Math.max(0, Files.size(task.file(taskLogs)) - MAX_LOG_BYTES));
            return ProxmoxTaskLog.failureIn(new String(log.readNBytes(MAX_LOG_BYTES), UTF_8))
                    .orElse(status);
        } catch (IOException e) {
            return status + "; the task's log cannot be read";
        }
    }

    private ProcessBuilder builder(List<String> arguments) {
        List<String> words = new ArrayList<>(List.of("/usr/bin/perl", "-I", modules.toString(), "-e", script, "--"));
        words.addAll(arguments);
        ProcessBuilder builder = Subprocess.builder(words);
        // QEMU inherits the environment. The locale is the machine's, which systemd gives to every service.
        builder.environment().keySet().retainAll(Set.of("LANG"));
        builder.environment().put("PATH", "/sbin:/bin:/usr/sbin:/usr/bin");
        return builder;
    }
}
