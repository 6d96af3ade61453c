package org.quorate.cli.local;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.quorate.cli.command.CommandFailure;
import org.quorate.cli.localcluster.LocalClusterDaemon;
import org.quorate.cli.localcluster.LocalClusterDirectory;
import org.quorate.cli.localcluster.LocalPmxcfsProcess;
import org.quorate.cli.selection.LocalClusterOption;
import org.quorate.pmxcfs.control.FileSystemClient;
import org.quorate.pmxcfs.control.RefusedException;

/**
 * Starts pmxcfs on each node of a local cluster, and demonstrates replication by writing a file on the first node and
 * reading it on the last.
 */
final class SharedFilesDemo {
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(40);
    private static final String FILE = "hello.txt";

    private final LocalClusterOption local;
    private final LocalClusterDirectory localClusterDirectory;
    private final boolean wanted;

    SharedFilesDemo(LocalClusterOption local, LocalClusterDirectory directory, boolean wanted) {
        this.local = local;
        this.localClusterDirectory = directory;
        this.wanted = wanted;
    }

    /**
     * Starts pmxcfs and prints the demonstration. If a step is not possible on this machine, it prints why, and fails
     * only if the disk is full.
     *
     * @param withSteps whether to suggest commands that end the quorum; with HA, they would pause the sample
     */
    void show(boolean withSteps) throws CommandFailure, InterruptedException {
        if (!wanted) {
            return;
        }
        String obstacle = LocalPmxcfsProcess.obstacle();
        boolean mounted = obstacle.isEmpty();
        if (!mounted) {
            System.out.println("Shared files are not mounted: " + obstacle + ". Use 'quorate fs' to access them.");
        }
        List<ProcessHandle> started = new ArrayList<>();
        for (LocalClusterDaemon node : localClusterDirectory.nodes()) {
            started.add(local.startPmxcfs(node));
        }
        try {
            awaitReady(started);
            writeAndRead(mounted);
            System.out.print(withSteps ? stepsToTry(mounted) : "");
        } catch (IOException failed) {
            String message = "Shared files: " + failed.getMessage() + "; see "
                    + localClusterDirectory.nodes().getFirst().files().log();
            if (local.isDiskFull()) {
                throw new CommandFailure(message);
            }
            System.out.println(message);
        }
        System.out.println();
    }

    private void awaitReady(List<ProcessHandle> started) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + PATIENCE_NANOS;
        for (int i = 0; i < started.size(); i++) {
            LocalClusterDaemon node = localClusterDirectory.nodes().get(i);
            while (!node.files().isReady()) {
                if (!started.get(i).isAlive()) {
                    throw new IOException("pmxcfs of " + node.name() + " has exited");
                }
                pause(deadline, "pmxcfs of " + node.name() + " has not started");
            }
        }
    }

    private static void pause(long deadline, String late) throws IOException, InterruptedException {
        if (System.nanoTime() - deadline > 0) {
            throw new IOException(late + " after " + TimeUnit.NANOSECONDS.toSeconds(PATIENCE_NANOS) + " s");
        }
        TimeUnit.MILLISECONDS.sleep(50);
    }

    private void writeAndRead(boolean mounted) throws IOException, InterruptedException {
        LocalClusterDaemon first = localClusterDirectory.nodes().getFirst();
        LocalClusterDaemon last = localClusterDirectory.nodes().getLast();
        String content = "written on " + first.name() + " at "
                + LocalTime.now(ZoneId.systemDefault()).truncatedTo(ChronoUnit.SECONDS);
        long deadline = System.nanoTime() + PATIENCE_NANOS;
        while (!isWritten(first, content, mounted)) {
            pause(deadline, "nothing can be written on " + first.name());
        }
        while (!content.equals(read(last, mounted))) {
            pause(deadline, last.name() + " has not received the file from " + first.name());
        }
        System.out.println("Shared files (quorate pmxcfs):");
        if (mounted) {
            System.out.println(
                    "  $ echo \"" + content + "\" >" + first.files().mount().resolve(FILE));
            System.out.println("  $ cat " + last.files().mount().resolve(FILE));
        } else {
            System.out.println("  $ quorate fs put --node " + first.id() + local.option() + " " + FILE);
            System.out.println("  $ quorate fs cat --node " + last.id() + local.option() + " " + FILE);
        }
        System.out.println("  " + content);
    }

    /**
     * Returns commands that show the files becoming read-only without quorum. The first node stays up, so that the user
     * can try it there.
     */
    private String stepsToTry(boolean mounted) {
        int nodes = localClusterDirectory.nodes().size();
        if (nodes == 1) {
            return "";
        }
        LocalClusterDaemon first = localClusterDirectory.nodes().getFirst();
        List<LocalClusterDaemon> others = localClusterDirectory.nodes().subList(nodes / 2, nodes);
        String write = mounted
                ? "echo x >" + first.files().mount().resolve("try.txt")
                : "echo x | quorate fs put --node " + first.id() + local.option() + " try.txt";
        return """
                With fewer than %d of the %d nodes there is no quorum, and the files are read-only. To try it:
                  $ %s
                  $ %s    # is refused
                  $ %s    # after a few seconds, the write works
                """.formatted(nodes / 2 + 1, nodes, onEach("kill", others), write, onEach("start", others));
    }

    private String onEach(String command, List<LocalClusterDaemon> nodes) {
        return nodes.stream()
                .map(node -> "quorate " + command + " " + node.id() + local.option())
                .collect(Collectors.joining("; "));
    }

    private static boolean isWritten(LocalClusterDaemon node, String content, boolean mounted) {
        try {
            if (mounted) {
                Path _ = Files.writeString(node.files().mount().resolve(FILE), content + "\n");
            } else {
                try (FileSystemClient client = node.files().connect()) {
                    client.put(FILE, (content + "\n").getBytes(StandardCharsets.UTF_8));
                }
            }
            return true;
        } catch (IOException | RefusedException notYet) {
            return false;
        }
    }

    private static String read(LocalClusterDaemon node, boolean mounted) {
        try {
            if (mounted) {
                return Files.readString(node.files().mount().resolve(FILE)).strip();
            }
            try (FileSystemClient client = node.files().connect()) {
                return new String(client.read(FILE), StandardCharsets.UTF_8).strip();
            }
        } catch (IOException | RefusedException notYet) {
            return "";
        }
    }
}
