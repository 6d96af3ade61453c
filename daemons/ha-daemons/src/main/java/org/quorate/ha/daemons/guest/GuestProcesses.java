package org.quorate.ha.daemons.guest;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.host.LxcContainers;
import org.quorate.host.ProcStat;

/** Finds the guests that have a process on this node, without starting Perl (spec 75 §11.2). */
final class GuestProcesses {
    /** The guests of this machine. */
    static final GuestProcesses LOCAL =
            new GuestProcesses(Path.of("/proc"), Path.of("/run/qemu-server"), Path.of("/var/log/pve/tasks/active"));

    /**
     * The process of a VM.
     *
     * @param isIncoming whether it was started as the target of a migration
     */
    record Qemu(long pid, boolean isIncoming) {}

    private final Path proc;
    private final Path pidFiles;
    private final Path activeTasks;

    GuestProcesses(Path proc, Path pidFiles, Path activeTasks) {
        this.proc = proc;
        this.pidFiles = pidFiles;
        this.activeTasks = activeTasks;
    }

    GuestTasks tasks() throws IOException {
        return new GuestTasks(HostProcess.list(proc), readIfPresent(activeTasks));
    }

    /** Returns whether a task in Proxmox's list still runs, and may work on the guest. Unlike {@link #tasks}, this reads few files. */
    boolean hasListedTask(String id) throws IOException {
        for (GuestTasks.Listed listed : GuestTasks.listed(readIfPresent(activeTasks))) {
            if (listed.task().mayHold(id, "")
                    && ProcStat.read(proc.resolve(Long.toString(listed.pid())))
                            .filter(stat -> stat.startTicks() == listed.startTicks() && !stat.hasExited())
                            .isPresent()) {
                return true;
            }
        }
        return false;
    }

    /** Returns the process that the VM's pid file names, if it has this file as its own pid file. */
    Optional<Qemu> qemu(String id) throws IOException {
        Path pidFile = pidFiles.resolve(id + ".pid");
        String pid = readIfPresent(pidFile).strip();
        if (!pid.matches("[1-9][0-9]{0,9}")) {
            return Optional.empty();
        }
        Path process = proc.resolve(pid);
        List<String> words;
        try {
            words = List.of(readIfPresent(process.resolve("cmdline")).split("\0", -1));
        } catch (IOException e) {
            if (Files.exists(process)) {
                throw e;
            }
            return Optional.empty();
        }
        // Proxmox VE names the directory through the link /var/run. A zombie has no command line.
        boolean isOwn = List.of(pidFile.toString(), "/var" + pidFile).stream()
                .anyMatch(path -> Collections.indexOfSubList(words, List.of("-pidfile", path)) >= 0
                        || Collections.indexOfSubList(words, List.of("--pidfile", path)) >= 0);
        return isOwn ? Optional.of(new Qemu(Long.parseLong(pid), words.contains("-incoming"))) : Optional.empty();
    }

    /** Returns the socket on which QEMU offers the channel to the VM's guest agent. */
    Path agentSocket(String id) {
        return pidFiles.resolve(id + ".qga");
    }

    /** Returns the ids of all running containers. */
    Set<String> containers() throws IOException {
        return LxcContainers.running();
    }

    private static String readIfPresent(Path file) throws IOException {
        try {
            return Files.readString(file, ISO_8859_1);
        } catch (NoSuchFileException absent) {
            return "";
        }
    }
}
