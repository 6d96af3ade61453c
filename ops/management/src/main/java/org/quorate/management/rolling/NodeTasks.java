package org.quorate.management.rolling;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.quorate.host.ProcStat;
import org.quorate.host.ProxmoxTaskLog;
import org.quorate.management.spi.FileAccess;

/** Reads what the tasks of Proxmox VE on this node do, and why they have failed. */
record NodeTasks(FileAccess files) {
    /** The types of the tasks that migrate and that start a guest. */
    static final String MIGRATIONS = "qmigrate|vzmigrate";

    static final String STARTS = "qmstart|vzstart";

    private static final String CONSOLE = "(vnc|spice|term)(proxy|shell)";

    /**
     * Returns the running tasks, such as {@code vzdump 100}, except consoles. A reboot would kill any of them, and one that ends while
     * {@code /etc/pve} is away leaves its guest locked.
     */
    List<String> running() throws IOException {
        List<String> tasks = new ArrayList<>();
        for (String line :
                files.text(ProxmoxTaskLog.DIRECTORY.resolve("active")).lines().toList()) {
            ProxmoxTaskLog task = ProxmoxTaskLog.of(line.split(" ", 2)[0]).orElse(null);
            if (task != null && !task.type().matches(CONSOLE) && isAlive(task)) {
                tasks.add((task.type() + ' ' + task.subject()).strip());
            }
        }
        return tasks;
    }

    /** The list keeps a task that has ended or was killed, and another process may have its id by now. */
    private boolean isAlive(ProxmoxTaskLog task) throws IOException {
        String[] upid = task.upid().split(":");
        String text = files.text(Path.of("/proc", new BigInteger(upid[2], 16).toString(), "stat"));
        if (text.isEmpty()) {
            return false;
        }
        ProcStat stat = new ProcStat(text);
        return !stat.hasExited() && BigInteger.valueOf(stat.startTicks()).equals(new BigInteger(upid[3], 16));
    }

    /**
     * Returns the cause and the id of the latest failed task of these types for each guest that has one, by service id.
     *
     * @param types {@link #MIGRATIONS} or {@link #STARTS}
     * @param sinceSeconds older tasks are left out; in seconds since the epoch
     */
    Map<String, String> failures(String types, long sinceSeconds) throws IOException {
        Map<String, String> failures = new TreeMap<>();
        for (ProxmoxTaskLog task : since(sinceSeconds, types)) {
            String sid = (task.type().startsWith("qm") ? "vm:" : "ct:") + task.subject();
            ProxmoxTaskLog.failureIn(files.text(task.file(ProxmoxTaskLog.DIRECTORY)))
                    .ifPresent(cause -> failures.put(sid, cause + " (task " + task.upid() + ')'));
        }
        return failures;
    }

    private List<ProxmoxTaskLog> since(long seconds, String types) throws IOException {
        List<ProxmoxTaskLog> tasks = new ArrayList<>();
        for (int digit = 0; digit < 16; digit++) {
            Path directory = ProxmoxTaskLog.DIRECTORY.resolve("%X".formatted(digit));
            for (Path file : files.isDirectory(directory) ? files.list(directory) : List.<Path>of()) {
                ProxmoxTaskLog.of(String.valueOf(file.getFileName()))
                        .filter(task ->
                                task.startSeconds() >= seconds && task.type().matches(types))
                        .ifPresent(tasks::add);
            }
        }
        tasks.sort(Comparator.comparingLong(ProxmoxTaskLog::startSeconds));
        return tasks;
    }
}
