package org.quorate.ha.daemons.guest;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds the guests that have a process on this node, without starting Perl (spec 75 §11.2). */
public final class GuestProcesses {
    /** The guests of this machine. */
    public static final GuestProcesses LOCAL = new GuestProcesses(Path.of("/proc"), Path.of("/run/qemu-server"));

    private static final Pattern CONTAINER_SOCKET =
            Pattern.compile(" @/var/lib/lxc/(\\d+)/command@*$", Pattern.MULTILINE);

    private final Path proc;
    private final Path pidFiles;

    GuestProcesses(Path proc, Path pidFiles) {
        this.proc = proc;
        this.pidFiles = pidFiles;
    }

    /** Returns whether the VM's pid file names a process that has this file as its own pid file. */
    public boolean hasQemu(String id) throws IOException {
        Path pidFile = pidFiles.resolve(id + ".pid");
        String pid = readIfPresent(pidFile).strip();
        if (!pid.matches("[1-9][0-9]{0,9}")) {
            return false;
        }
        Path process = proc.resolve(pid);
        List<String> words;
        try {
            words = List.of(readIfPresent(process.resolve("cmdline")).split("\0", -1));
        } catch (IOException e) {
            if (Files.exists(process)) {
                throw e;
            }
            return false;
        }
        // Proxmox VE names the directory through the link /var/run. A zombie has no command line.
        return List.of(pidFile.toString(), "/var" + pidFile).stream()
                .anyMatch(path -> Collections.indexOfSubList(words, List.of("-pidfile", path)) >= 0
                        || Collections.indexOfSubList(words, List.of("--pidfile", path)) >= 0);
    }

    /** Returns the ids of all running containers. */
    public Set<String> containers() throws IOException {
        return CONTAINER_SOCKET
                .matcher(Files.readString(proc.resolve("net/unix"), ISO_8859_1))
                .results()
                .map(match -> match.group(1))
                .collect(Collectors.toSet());
    }

    private static String readIfPresent(Path file) throws IOException {
        try {
            return Files.readString(file, ISO_8859_1);
        } catch (NoSuchFileException absent) {
            return "";
        }
    }
}
