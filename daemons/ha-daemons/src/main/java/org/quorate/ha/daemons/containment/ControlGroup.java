package org.quorate.ha.daemons.containment;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.quorate.host.systemd.CgroupHierarchy;

/** A cgroup of version 2, with those below it. One that does not exist counts as empty. */
record ControlGroup(Path directory) {
    /** systemd thaws the cgroup of a unit before it stops the unit, so frozen processes are kept one level below. */
    private static final String PARKED = "quorate-frozen";

    private static final Duration FREEZE_TIME = Duration.ofMillis(300);

    /**
     * Returns the cgroup with this path.
     *
     * @throws IOException if the machine has only cgroups of version 1, or if the path names the root
     */
    static ControlGroup of(String path) throws IOException {
        return CgroupHierarchy.find(Path.of("/"))
                .filter(_ -> path.length() > 1)
                .map(top -> new ControlGroup(Path.of(top.toString(), path)))
                .orElseThrow(() -> new IOException("'" + path + "' is not a cgroup of version 2"));
    }

    boolean isPopulated() throws IOException {
        return read("cgroup.events").contains("populated 1");
    }

    boolean isFrozen() throws IOException {
        return !read("cgroup.events").contains("frozen 0");
    }

    /** This reads the order and not its effect, which lapses while a frozen process exits or a new one enters. */
    boolean isToBeFrozen() throws IOException {
        return read("cgroup.freeze").contains("1");
    }

    /** Once this has returned, no process executes another instruction of its own, although a system call may still be under way. */
    void freeze() throws IOException {
        write("cgroup.freeze", "1");
    }

    /** Returns false if a process of these cgroups stays in the kernel for longer than a moment. */
    static boolean awaitFrozen(List<ControlGroup> groups) throws IOException {
        long began = System.nanoTime();
        for (ControlGroup group : groups) {
            while (!group.isFrozen()) {
                if (System.nanoTime() - began > FREEZE_TIME.toNanos()) {
                    return false;
                }
                LockSupport.parkNanos(Duration.ofMillis(5).toNanos());
            }
        }
        return true;
    }

    /** Moves the processes of a frozen cgroup to where only {@link #thaw} thaws them. */
    void park() throws IOException {
        if (!isPopulated()) {
            thaw();
            return;
        }
        ControlGroup parked = new ControlGroup(Files.createDirectories(directory.resolve(PARKED)));
        for (ControlGroup child : children()) {
            child.freeze();
        }
        moveProcessesTo(parked);
    }

    void thaw() throws IOException {
        ControlGroup parked = new ControlGroup(directory.resolve(PARKED));
        parked.moveProcessesTo(this);
        for (ControlGroup child : children()) {
            child.write("cgroup.freeze", "0");
        }
        write("cgroup.freeze", "0");
        if (!parked.isPopulated()) {
            Files.deleteIfExists(parked.directory);
        }
    }

    /** Sends SIGKILL to all processes, also to frozen ones and to those that are being forked. */
    void kill() throws IOException {
        if (Files.exists(directory) && !Files.exists(directory.resolve("cgroup.kill"))) {
            throw new IOException("killing a cgroup needs Linux 5.14");
        }
        write("cgroup.kill", "1");
    }

    void removeIfEmpty() throws IOException {
        for (ControlGroup each : isPopulated() ? List.<ControlGroup>of() : tree().reversed()) {
            Files.deleteIfExists(each.directory);
        }
    }

    private void moveProcessesTo(ControlGroup target) throws IOException {
        for (String pid : read("cgroup.procs")) {
            try {
                target.write("cgroup.procs", pid);
            } catch (IOException e) {
                if (read("cgroup.procs").contains(pid)) {
                    throw e;
                }
            }
        }
    }

    /** Returns this cgroup and all below it. */
    List<ControlGroup> tree() throws IOException {
        List<ControlGroup> all = new ArrayList<>(Files.exists(directory) ? List.of(this) : List.of());
        for (ControlGroup child : children()) {
            all.addAll(child.tree());
        }
        return all;
    }

    List<String> pids() throws IOException {
        List<String> pids = new ArrayList<>();
        for (ControlGroup each : tree()) {
            pids.addAll(each.read("cgroup.procs"));
        }
        return pids;
    }

    List<ControlGroup> children() throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.filter(Files::isDirectory).map(ControlGroup::new).toList();
        } catch (NoSuchFileException removed) {
            return List.of();
        } catch (UncheckedIOException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** The kernel answers with ENODEV if systemd has removed the cgroup since the file was opened. */
    private List<String> read(String name) throws IOException {
        try {
            return Files.readAllLines(directory.resolve(name));
        } catch (IOException e) {
            if (Files.exists(directory)) {
                throw e;
            }
            return List.of();
        }
    }

    private void write(String name, String value) throws IOException {
        try {
            Files.writeString(directory.resolve(name), value, StandardOpenOption.WRITE);
        } catch (IOException e) {
            if (Files.exists(directory)) {
                throw e;
            }
        }
    }
}
