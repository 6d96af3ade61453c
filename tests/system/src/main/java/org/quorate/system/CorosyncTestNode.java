package org.quorate.system;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A test node that runs corosync, the reference implementation. It has a private /dev/shm and /run, so that several can
 * run on one machine.
 */
public final class CorosyncTestNode extends ClusterNode {
    private static final String PRIVATE_MOUNTS =
            "mount -t tmpfs shm /dev/shm && mount -t tmpfs run /run && exec corosync -f -c \"$0\"";

    CorosyncTestNode(int id, TestNetworkNamespace namespace, Path directory) {
        super(id, namespace, directory);
    }

    @Override
    List<String> daemonCommand() {
        return namespace().inside(List.of("unshare", "-m", "sh", "-c", PRIVATE_MOUNTS, config().toString()));
    }

    @Override
    List<String> asLocalClient(List<String> words) {
        List<String> all = new ArrayList<>(List.of("nsenter", "-t", Long.toString(pid()), "-m", "-n"));
        all.addAll(words);
        return all;
    }

    /** Runs one of corosync's tools against this node, and returns its standard output whatever the exit status. */
    String tool(String... words) {
        return run(words).stdout();
    }

    /** Returns the output of {@code corosync-quorumtool -s}. */
    public String quorumStatus() {
        return tool("corosync-quorumtool", "-s");
    }

    /** Returns the output of {@code corosync-cfgtool -n}. */
    public String knownNodes() {
        return tool("corosync-cfgtool", "-n");
    }

    /** Returns the output of {@code corosync-cfgtool -s}. */
    public String linkStatus() {
        return tool("corosync-cfgtool", "-s");
    }

    /** Returns the stats map as corosync-cmapctl prints it, one key per line. */
    public String statistics() {
        return tool("corosync-cmapctl", "-m", "stats");
    }

    @Override
    public long statistic(String key) {
        for (String line : statistics().lines().toList()) {
            if (line.startsWith(key + " (")) {
                return Long.parseUnsignedLong(line.substring(line.lastIndexOf('=') + 2));
            }
        }
        return -1;
    }

    @Override
    public boolean isQuorate() {
        // A tool that fails must not count as a node without quorum.
        ExternalCommand.Outcome status = run("corosync-quorumtool", "-s");
        return status.stdout()
                .lines()
                .filter(line -> line.startsWith("Quorate:"))
                .findFirst()
                .orElseThrow(() -> new AssertionError(this + " did not report its quorum: " + status))
                .endsWith("Yes");
    }

    @Override
    public void shutDown() {
        tool("corosync-cfgtool", "-H");
        awaitEnd();
    }

    @Override
    public CpgClient openCpg(String traceName) {
        return openLibcpg(traceName);
    }
}
