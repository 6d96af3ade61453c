package org.quorate.diagnosis.probe;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.diagnosis.fact.HaLocalFacts.Impediment;
import org.quorate.diagnosis.requirement.FileSystemSpace;
import org.quorate.host.Mount;

/** Finds the full file systems on which the main process of an HA service works or has files open. */
final class HaStorageProbe {
    private static final int MAX_FILES = 64;

    private HaStorageProbe() {}

    static List<Impediment> read(List<HaUnitProbe.Family> families, ProbeDeadline deadline) throws IOException {
        List<Mount> mounts = Mount.seenBy(Path.of("/proc/self"));
        Map<String, List<String>> users = new TreeMap<>();
        for (HaUnitProbe.Family family : families) {
            mountsOf(family.mainPid(), mounts)
                    .forEach(point ->
                            users.computeIfAbsent(point, _ -> new ArrayList<>()).add(family.service()));
        }
        List<String> stuck = new ArrayList<>();
        List<Impediment> full = new ArrayList<>();
        for (Map.Entry<String, List<String>> mount : users.entrySet()) {
            if (ProbeSubprocess.isStuckOn(mount.getKey())) {
                stuck.add(mount.getKey());
            } else if (isFull(mount.getKey(), deadline)) {
                mount.getValue()
                        .forEach(service -> full.add(new Impediment(service, Impediment.DISK_FULL, mount.getKey())));
            }
        }
        if (full.isEmpty() && !stuck.isEmpty()) {
            throw new IOException("no answer from " + String.join(", ", stuck));
        }
        return full;
    }

    /** Reading these links touches no file system. A daemon's working directory is the root if it needs none. */
    private static Stream<String> mountsOf(long pid, List<Mount> mounts) {
        Path process = Path.of("/proc/" + pid);
        Stream<Path> files = ProcAndSysFiles.names(process.resolve("fd")).stream()
                .limit(MAX_FILES)
                .map(fd -> process.resolve("fd", fd));
        return Stream.concat(Stream.of(process.resolve("cwd")), files)
                .map(ProcAndSysFiles::target)
                .filter(path -> path.matches("/(?!dev/|proc/|sys/|etc/pve\\b|memfd:).+"))
                .flatMap(path -> Mount.containing(path, mounts).stream())
                .filter(mount -> !mount.isReadOnly())
                .map(Mount::point)
                .distinct();
    }

    /** A child process asks, because shared storage can hang. Most services cannot use the blocks reserved for root. */
    private static boolean isFull(String point, ProbeDeadline deadline) throws IOException {

        // Only the children of a program that has timed out are remembered as stuck.
        String script = FileSystemSpace.COMMAND + "\"$0\"; exit $?";
        return FileSystemSpace.isFull(ProbeSubprocess.output(deadline, "sh", "-c", script, point), false);
    }
}
