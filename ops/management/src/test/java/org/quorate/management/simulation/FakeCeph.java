package org.quorate.management.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.quorate.host.Subprocess;
import org.quorate.management.peer.ApiJson;

/**
 * A Ceph cluster with one OSD and one monitor on each node, which can spare one of them. It checks the invariants: an OSD goes down
 * only with {@code noout}, and only while all data has all its copies.
 */
final class FakeCeph {
    /** The OSDs, such as {@code osd.0}, that are down, that are marked out, and that have the flag. */
    final Set<String> down = new TreeSet<>();

    final Set<String> out = new TreeSet<>();
    final Set<String> noout = new TreeSet<>();
    Duration recoveryTime = Duration.ofMinutes(5);

    /** The type of daemon that Ceph cannot spare even while it is healthy, or empty. */
    String indispensable = "";

    /** The answer to {@code fs dump}. */
    final ObjectNode fsmap = ApiJson.object();

    boolean isFileSystemDegraded;

    private final FakeCluster cluster;
    private boolean isInstalled;
    private Instant recoveredAt = Instant.MIN;

    FakeCeph(FakeCluster cluster) {
        this.cluster = cluster;
    }

    void install() {
        isInstalled = true;
        for (FakeNode node : cluster.nodes) {
            node.put("/usr/bin/ceph", "");
            node.put("/etc/ceph/ceph.client.admin.keyring", "");
            node.put("/proc/net/unix", socket(osdOf(node)) + socket("mon." + node.label));
        }
    }

    static String socket(String daemon) {
        return "0: 2 0 1 1 7 /var/run/ceph/ceph-" + daemon + ".asok\n";
    }

    private String osdOf(FakeNode node) {
        return "osd." + cluster.nodes.indexOf(node);
    }

    boolean isDegraded() {
        return !out.containsAll(down) || cluster.now().isBefore(recoveredAt);
    }

    void onShutdown(FakeNode node, Duration downtime) {
        if (isInstalled) {
            assertThat(isDegraded()).as("Ceph is degraded").isFalse();
            assertThat(noout).contains(osdOf(node));
            down.add(osdOf(node));
            cluster.after(downtime.plusSeconds(30), () -> {
                down.remove(osdOf(node));
                recoveredAt = cluster.now().plus(recoveryTime);
            });
        }
    }

    Subprocess.ProcessResult run(List<String> words) {
        List<String> arguments = words.subList(2, words.size());
        ObjectNode json = words.getFirst().equals("fs") ? fsmap.deepCopy() : ApiJson.object();
        switch (words.get(1)) {
            case "--format" -> {
                cluster.nodes.forEach(
                        node -> json.withArrayProperty("quorum_names").add(node.label));
                json.putObject("mgrmap").put("available", true);
                json.withObject("/health/checks").putObject(isFileSystemDegraded ? "FS_DEGRADED" : "OSD_FLAGS");
                json.putObject("pgmap")
                        .putArray("pgs_by_state")
                        .addObject()
                        .put("state_name", isDegraded() ? "active+undersized+degraded" : "active+clean+scrubbing");
            }
            case "dump" ->
                cluster.nodes.forEach(node -> json.withArrayProperty("osds")
                        .addObject()
                        .put("osd", cluster.nodes.indexOf(node))
                        .put("up", down.contains(osdOf(node)) ? 0 : 1)
                        .put("in", out.contains(osdOf(node)) ? 0 : 1)
                        .putArray("state")
                        .add(noout.contains(osdOf(node)) ? "noout" : "exists"));
            case "ok-to-stop" -> {
                if (words.getFirst().equals(indispensable)) {
                    return new Subprocess.ProcessResult(16, new byte[0], "Error EBUSY: unsafe to stop");
                }
            }
            case "add-noout" -> noout.addAll(arguments);
            case "rm-noout" -> arguments.forEach(noout::remove);
            default -> throw new AssertionError(words + " is not simulated");
        }
        return FakeProgramRunner.exit(0, json.toString());
    }
}
