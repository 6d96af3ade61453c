package org.quorate.management.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.host.BootId;

/**
 * The unit in which a simulated machine runs the jobs of a rolling operation. It checks the invariants: a node acts
 * only while all others are in and idle, only without HA services, and runs no job twice.
 */
final class FakeRollingJobs {
    private static final Duration PHASE = Duration.ofSeconds(10);

    /** The jobs that have begun, such as {@code command-0}. */
    final List<String> begun = new ArrayList<>();

    final Set<String> failing = new HashSet<>();
    final Map<String, Integer> mainPids = new HashMap<>();

    /** The units that systemd stops together with a unit. */
    final Map<String, String> dependents = new HashMap<>();

    /** The scripts of {@code --check} that succeed. */
    final Set<String> passingChecks = new HashSet<>();

    boolean isStartingGuests;

    /** What happens when the node goes down for a reboot. */
    Runnable atShutdown = () -> {};

    Duration commandTime = PHASE;
    Duration bootTime = PHASE;

    private final FakeNode node;
    private String running = "";

    FakeRollingJobs(FakeNode node) {
        this.node = node;
    }

    boolean isRunning() {
        return !running.isEmpty();
    }

    void kill() {
        running = "";
    }

    boolean check(String script) {
        return passingChecks.contains(script);
    }

    /** Answers {@code systemctl show}. */
    String properties(String option, List<String> units) {
        return option.equals("--property=Job")
                ? isStartingGuests ? "117\n" : "\n"
                : units.stream().map(unit -> dependents.getOrDefault(unit, "")).collect(Collectors.joining("\n"));
    }

    void launch(String script) {
        String directory = script.substring(0, script.lastIndexOf('/'));
        String name = directory.substring(directory.lastIndexOf('/') + 1);
        assertThat(node.cluster.nodes)
                .as("all nodes are in and idle")
                .filteredOn(each -> each.isOn || !node.cluster.offOnPurpose.contains(each.label))
                .allMatch(each -> each.pmxcfs.isWritable() && !each.jobs.isRunning());
        assertThat(FakeHaMaster.status(node).services.values())
                .as("all services run, and only a restart happens under them")
                .allMatch(entry -> entry.running && (!entry.node.equals(node.label) || name.startsWith("restart")));
        assertThat(node.disk.keySet()).contains(script).doesNotContain(directory + "/started");
        begun.add(name);
        running = directory;
        node.put(directory + "/started", node.files.content(BootId.FILE));
        node.put(directory + "/output", "output of " + name);
        if (failing.contains(name) || name.matches("(before|after).*")) {
            later(PHASE, () -> exit(failing.contains(name) ? 3 : 0));
        } else if (name.startsWith("reboot")) {
            later(PHASE, this::reboot);
        } else {
            later(commandTime, this::restartDaemons);
        }
    }

    private void later(Duration delay, Runnable action) {
        String job = running;
        node.cluster.after(delay, () -> {
            if (running.equals(job)) {
                action.run();
            }
        });
    }

    private void exit(int status) {
        node.put(running + "/status", status + "\n");
        running = "";
    }

    private void reboot() {
        Runnable rejoined = node.cluster.checker.onPlannedLeave(node);
        atShutdown.run();
        node.cluster.ceph.onShutdown(node, bootTime);
        node.switchOff();
        node.put(FakeHaManager.BOOT_ID, node.files.content(BootId.FILE) + "-rebooted");
        node.cluster.after(bootTime, () -> {
            node.boot(false);
            rejoined.run();
        });
    }

    private void restartDaemons() {
        Runnable rejoined = node.cluster.checker.onPlannedLeave(node);
        node.service().die();
        node.units.stop("pve-cluster");
        node.units.stop("corosync");
        later(PHASE, () -> {
            node.pmxcfs.start();
            assertThat(node.units.startCorosync(false)).isTrue();
            rejoined.run();
            exit(0);
        });
    }
}
