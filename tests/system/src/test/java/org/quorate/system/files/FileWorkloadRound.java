package org.quorate.system.files;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.quorate.system.Deadline;
import org.quorate.system.NetworkCut;
import org.quorate.system.files.FilesHistory.HealthyPeriod;
import org.quorate.system.files.FilesHistory.Isolation;
import org.quorate.system.files.NodeFileWorkload.Mode;

/** One round of a test: all nodes work on the round's files while the test injects faults. */
final class FileWorkloadRound {
    private final FilesCluster cluster;
    private final RoundPaths paths;
    private final SplittableRandom random;
    private final List<NodeFileWorkload> workloads;
    private final List<Isolation> isolations = new ArrayList<>();
    private final List<HealthyPeriod> healthyPeriods = new ArrayList<>();
    private final List<String> events = new ArrayList<>();
    private int probes;

    FileWorkloadRound(FilesCluster cluster, RoundPaths paths, SplittableRandom random) {
        this.cluster = cluster;
        this.paths = paths;
        this.random = random;
        this.workloads = cluster.mounts().stream()
                .map(mount -> new NodeFileWorkload(mount, paths, random.split()))
                .toList();
    }

    /** Runs the workload during the faults, which must leave all processes running and the network intact. */
    FilesHistory run(Runnable faults) {
        workloads.forEach(NodeFileWorkload::start);
        try {
            faults.run();
        } finally {
            workloads.forEach(NodeFileWorkload::stop);
        }
        cluster.await("all calls to return", () -> workloads.stream().allMatch(NodeFileWorkload::hasEnded));
        cluster.awaitRecovery();
        List<RecordedFileCall> attempts = cluster.mounts().stream()
                .flatMap(mount -> mount.takeAttempts().stream())
                .toList();
        return new FilesHistory(attempts, isolations, healthyPeriods, cluster.trees(paths));
    }

    /** Returns what the test did, each line with its time. */
    List<String> events() {
        return events;
    }

    void note(String event) {
        events.add(RecordedFileCall.time(RecordedFileCall.now()) + " " + event);
    }

    SplittableRandom random() {
        return random;
    }

    /** Lets a random time pass; the bounds are in ms. */
    void pass(int least, int most) {
        Deadline.in(Duration.ofMillis(random.nextInt(least, most + 1))).elapse();
    }

    /** Picks this many nodes at random. */
    List<Integer> someNodes(int count) {
        List<Integer> nodes = new ArrayList<>(cluster.ids());
        while (nodes.size() > count) {
            nodes.remove(/* index */ random.nextInt(nodes.size()));
        }
        return nodes;
    }

    List<Integer> nodesBut(Collection<Integer> nodes) {
        return cluster.ids().stream().filter(id -> !nodes.contains(id)).toList();
    }

    void setMode(Collection<Integer> nodes, Mode mode) {
        nodes.forEach(id -> workloads.get(id - 1).setMode(mode));
    }

    /** Runs an action during which these nodes are certainly cut off from every quorum. */
    void whileIsolated(Collection<Integer> nodes, Runnable action) {
        long from = RecordedFileCall.now();
        action.run();
        isolations.add(new Isolation(Set.copyOf(nodes), from, RecordedFileCall.now()));
    }

    /**
     * Runs an action during which these nodes must keep making changes. If one is blocked at the end, this waits until
     * it continues or has been blocked for too long, so that the end of a short fault cannot hide a violation.
     */
    void whileHealthy(Collection<Integer> nodes, Runnable action) {
        long from = RecordedFileCall.now();
        action.run();
        long end = RecordedFileCall.now();
        boolean _ = Deadline.in(ProgressChecker.LONGEST_GAP.plusSeconds(1))
                .isMetBy(() -> nodes.stream().allMatch(id -> cluster.mount(id).hasChangedSince(end)));
        nodes.forEach(id -> healthyPeriods.add(new HealthyPeriod(id, from, RecordedFileCall.now())));
    }

    /** Has these nodes compete for a new lock, and write and append once; does not wait for the calls. */
    void probe(Collection<Integer> nodes) {
        probes++;
        nodes.forEach(id -> workloads.get(id - 1).probe("probe-" + probes));
    }

    /**
     * Cuts a minority off, and heals the cut. The load of both sides is random. Often the minority writes as fast as it can while the
     * majority writes little or nothing, because the minority then comes back with more changes.
     *
     * @param lasting returns when the cut is to end
     */
    void partition(List<Integer> minority, NetworkCut cut, Runnable lasting) {
        List<Integer> majority = nodesBut(minority);
        Mode minorityMode = pick(Mode.WRITE_BURST, Mode.WRITE_BURST, Mode.APPEND_BURST, Mode.STEADY, Mode.IDLE);
        Mode majorityMode = pick(Mode.IDLE, Mode.IDLE, Mode.STEADY);
        boolean majorityProbes = random.nextInt(5) > 0;
        // One of two halves that both reach qnetd may rightly keep quorum, so a half always loses qnetd, too.
        boolean fromQnetd = cluster.hasQdevice() && (minority.size() == majority.size() || random.nextBoolean());
        setMode(majority, majorityMode);
        setMode(minority, minorityMode);
        pass(80, 200);
        note("%s of %s%s begins; the minority is %s, the majority %s%s"
                .formatted(
                        cut,
                        minority,
                        fromQnetd ? " and qnetd" : "",
                        minorityMode,
                        majorityMode,
                        majorityProbes ? " and probes" : ""));
        minority.forEach(id -> cut.apply(cluster.ring().node(id), majority, fromQnetd));
        whileIsolated(minority, () -> {
            pass(0, 200);
            probe(majorityProbes ? cluster.ids() : minority);
            lasting.run();
        });
        // A burst would only cost CPU from now on. An idle majority stays idle until the trees have met.
        setMode(minority, Mode.STEADY);
        note("the cut ends");
        minority.forEach(id -> NetworkCut.heal(cluster.ring().node(id)));
        cluster.awaitMerge();
        note("all nodes are merged");
        setMode(majority, Mode.STEADY);
    }

    private Mode pick(Mode... modes) {
        return modes[random.nextInt(modes.length)];
    }
}
