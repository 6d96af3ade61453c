package org.quorate.cli.localcluster;

import java.io.File;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;
import org.quorate.ha.HaException;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.lease.GuardedService;
import org.quorate.ha.spi.ResourceDriver;
import org.quorate.host.Subprocess;

/**
 * Runs every {@code systemd:} service of a local node as a sample: a shell loop that appends a line to a shared log each second. The
 * machine's systemd is never involved. The sample takes no lock, so the log would show a service that runs twice.
 */
final class SampleDriver implements ResourceDriver {
    private static final String NAME = "quorate-sample";
    private static final String SCRIPT = """
            while now=$(date +%T); do
                printf '%s %s runs on %s as process %s\\n' "$now" "$2" "${1##*/}" $$
                sleep 1
            done
            """;

    private final LocalClusterDaemon node;

    /** A real guard kills the manager, which could otherwise finish a start after the containment. */
    private boolean isContained;

    SampleDriver(LocalClusterDaemon node) {
        this.node = node;
    }

    /** Returns the processes of all samples on this node. */
    List<ProcessHandle> processes() {
        return LocalClusterDaemon.processesWith(NAME, node.directory().toString());
    }

    List<ProcessHandle> processesOf(String sid) {
        return processes().stream().filter(each -> isOf(each, sid)).toList();
    }

    @Override
    public boolean supports(String type) {
        return type.equals(ServiceIds.UNIT_TYPE);
    }

    @Override
    public Set<String> running(Collection<String> sids) {
        Set<String> running = new TreeSet<>();
        for (ProcessHandle process : processes()) {
            sids.stream().filter(sid -> isOf(process, sid)).forEach(running::add);
        }
        return running;
    }

    private static boolean isOf(ProcessHandle process, String sid) {
        return LocalClusterDaemon.hasText(process.pid(), "\0" + sid + "\0");
    }

    @Override
    public synchronized void start(String sid) {
        HaException.require(!isContained, "the guard has contained the services");
        try {
            Process sample = new ProcessBuilder(
                            "sh", "-c", SCRIPT, NAME, node.directory().toString(), sid)
                    .redirectInput(new File("/dev/null"))
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(
                            node.ha().sampleLog().toFile()))
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            // The kernel shows the new command line a moment later, and until then the service would not count as
            // running.
            while (sample.isAlive() && !isOf(sample.toHandle(), sid)) {
                LockSupport.parkNanos(1_000_000);
            }
        } catch (IOException failed) {
            throw new HaException("cannot start the sample process: " + failed.getMessage(), failed);
        }
    }

    @Override
    public void stop(String sid, OptionalInt timeoutSeconds) {
        try {
            LocalClusterDaemon.killAll(() -> processesOf(sid));
        } catch (IOException survives) {
            throw new HaException(String.valueOf(survives.getMessage()), survives);
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
            throw new HaException("interrupted while stopping " + sid, stop);
        }
    }

    /** Pauses the samples that may be paused, kills the others, and returns the ids of the former. */
    synchronized Set<String> contain(List<GuardedService> services) {
        isContained = true;
        List<String> pausable = new ArrayList<>();
        for (GuardedService service : services) {
            if (service.onIsolation().mayPause()) {
                signal("STOP", service.sid());
                pausable.add(service.sid());
            } else {
                stop(service.sid(), OptionalInt.empty());
            }
        }
        return running(pausable);
    }

    synchronized void resume(List<GuardedService> services) {
        services.forEach(service -> signal("CONT", service.sid()));
        isContained = false;
    }

    /** Java can only kill. The command fails for a child of the sample that has just exited. */
    private void signal(String name, String sid) {
        List<String> words = new ArrayList<>(List.of("sh", "-c", "kill -s " + name + " \"$@\"", "sh"));
        processesOf(sid).forEach(process -> words.add(Long.toString(process.pid())));
        try {
            var _ = Subprocess.run(Subprocess.builder(words), new byte[0], Duration.ofSeconds(10));
        } catch (IOException failed) {
            throw new HaException("cannot signal the sample process: " + failed.getMessage(), failed);
        }
    }

    @Override
    public void block(Set<String> unitSids) {
        // Nothing but this driver starts a sample.
    }
}
