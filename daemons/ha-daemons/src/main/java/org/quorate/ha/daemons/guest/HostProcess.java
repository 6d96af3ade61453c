package org.quorate.ha.daemons.guest;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.quorate.host.ProcStat;

/**
 * A live process that is not part of a guest.
 *
 * @param group the id of its process group
 * @param startTicks its start time, which tells it from a later process with the same id
 * @param isPrivileged whether it has the user of this daemon; any other user could give a process the name of a task
 * @param command the beginning of its command line, without an interpreter and without the program's directory
 */
record HostProcess(
        long pid, long parent, long group, long session, long startTicks, boolean isPrivileged, String command) {
    /** The guard has a small heap, and a command line can have megabytes. */
    private static final int MAX_COMMAND_BYTES = 512;

    private static final Pattern IN_GUEST =
            Pattern.compile("^0::/(qemu\\.slice|lxc|lxc\\.monitor)/", Pattern.MULTILINE);
    private static final Pattern PREFIX = Pattern.compile("^((\\S*/)?(perl|bash|sh) (-\\S+ )*)?(\\S*/)?");

    /** Returns the program and its first argument. The other arguments may have secrets, which must not get into a log. */
    String name() {
        return command.replaceFirst("(?s)^(\\S+ \\S+).*", "$1");
    }

    static List<HostProcess> list(Path proc) throws IOException {
        Object ownUser = Files.getAttribute(proc.resolve("self"), "unix:uid");
        List<HostProcess> all = new ArrayList<>();
        try (DirectoryStream<Path> directories = Files.newDirectoryStream(proc, "[1-9]*")) {
            for (Path directory : directories) {
                try {
                    read(directory, ownUser).ifPresent(all::add);
                } catch (IOException e) {
                    if (Files.exists(directory.resolve("stat"))) {
                        throw e;
                    }
                }
            }
        }
        return all;
    }

    private static Optional<HostProcess> read(Path directory, Object ownUser) throws IOException {
        ProcStat stat = ProcStat.read(directory).orElse(null);
        if (stat == null
                || (stat.hasExited() && stat.threadCount() <= 1)
                || stat.isKernelThread()
                || IN_GUEST.matcher(Files.readString(directory.resolve("cgroup"), ISO_8859_1))
                        .find()) {
            return Optional.empty();
        }
        try (InputStream in = Files.newInputStream(directory.resolve("cmdline"))) {
            String line = new String(in.readNBytes(MAX_COMMAND_BYTES), ISO_8859_1)
                    .replace('\0', ' ')
                    .strip();
            return Optional.of(new HostProcess(
                    Long.parseLong(String.valueOf(directory.getFileName())),
                    stat.parentPid(),
                    stat.processGroup(),
                    stat.session(),
                    stat.startTicks(),
                    Files.getAttribute(directory, "unix:uid").equals(ownUser),
                    PREFIX.matcher(line).replaceFirst("")));
        }
    }
}
