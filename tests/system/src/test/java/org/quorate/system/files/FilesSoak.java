package org.quorate.system.files;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.quorate.system.ClusterNode;
import org.quorate.system.CorosyncTestNode;
import org.quorate.system.Deadline;
import org.quorate.system.NetworkCut;
import org.quorate.system.files.NodeFileWorkload.Mode;

/**
 * Injects random faults in sequence. Every kind of fault occurs once before any occurs again.
 *
 * <p>A fault may hit nodes that are still synchronizing after the previous one. The cluster recovers fully only before
 * a daemon is killed or a node falls sick. Every node must have a disk of its own.
 */
final class FilesSoak {
    private static final int FAULTS_IN_A_ROUND = 3;

    /** This is longer than the 5 s after which a node that is appending loses the append lock. */
    private static final int APPENDER_STALL_MILLIS = 8000;

    enum Fault {
        /** pmxcfs gets SIGKILL and is restarted later. */
        KILL_PMXCFS,
        /** The daemon gets SIGKILL and is restarted later. */
        KILL_NODE,
        /** A majority of the daemons gets SIGKILL. No node may write until they are back. */
        KILL_MAJORITY,
        /** The daemon gets SIGSTOP. */
        STOP_DAEMON,
        /** Only pmxcfs gets SIGSTOP. */
        STOP_PMXCFS,
        /** Only pmxcfs gets SIGSTOP, for 8 s, while all nodes append. */
        STOP_APPENDER,
        /** Every node loses 5 to 30 % of its datagrams. */
        PACKET_LOSS,
        DROP,
        REJECT,
        CANNOT_SEND,
        CANNOT_RECEIVE,
        /** A disk completes no request. */
        HANG_DISK,
        /** A disk takes 500 ms for each request. */
        SLOW_DISK,
        /** A disk hangs, and pmxcfs is killed on another node. */
        HANG_DISK_AND_KILL,
        /** A disk is slow, and pmxcfs is killed on another node. */
        SLOW_DISK_AND_KILL,
        /** pmxcfs gets SIGSTOP, and is killed on another node. */
        STOP_PMXCFS_AND_KILL,
        /** Every pmxcfs is killed in turn, and the one with the oldest files is restarted first. */
        RESTART_OLDEST_FIRST;

        /** Returns the faults for which a short run has time. */
        static Set<Fault> single() {
            return EnumSet.range(KILL_PMXCFS, SLOW_DISK);
        }
    }

    private final FilesCluster cluster;
    private final Set<Fault> faults;
    private final List<Fault> deck = new ArrayList<>();
    private final Map<Fault, Integer> counts = new EnumMap<>(Fault.class);

    FilesSoak(FilesCluster cluster, Set<Fault> faults) {
        this.cluster = cluster;
        this.faults = faults;
    }

    /** Runs until the time is over and every kind of fault has occurred; returns how often each fault occurred. */
    String run(CheckedRounds rounds, Duration length) {
        Deadline end = Deadline.in(length);
        while (!isDone(end)) {
            rounds.run(round -> {
                for (int i = 0; i < FAULTS_IN_A_ROUND && !isDone(end); i++) {
                    round.pass(100, 800);
                    inject(round, draw(round));
                }
                round.pass(100, 500);
            });
        }
        return counts.toString();
    }

    private boolean isDone(Deadline end) {
        return end.passed() && counts.size() == faults.size();
    }

    private Fault draw(FileWorkloadRound round) {
        if (deck.isEmpty()) {
            deck.addAll(faults);
            Collections.shuffle(deck, round.random());
        }
        counts.merge(deck.getLast(), 1, Integer::sum);
        return deck.removeLast();
    }

    private void inject(FileWorkloadRound round, Fault fault) {
        int id = round.someNodes(1).getFirst();
        round.note(fault + " is next; if it needs a single node, that is node " + id);
        Runnable lasting = () -> round.pass(200, 3500);
        List<Integer> next = List.of(id % cluster.ids().size() + 1);
        switch (fault) {
            case KILL_PMXCFS -> {
                burst(round, List.of(id), Mode.WRITE_BURST, cluster.mount(id)::kill);
                lasting.run();
                cluster.mount(id).start();
            }
            case KILL_NODE -> killNodes(round, List.of(id), lasting);
            case KILL_MAJORITY -> killNodes(round, round.someNodes(cluster.ids().size() / 2 + 1), lasting);
            case STOP_DAEMON -> {
                ClusterNode node = cluster.ring().node(id);
                burst(round, List.of(id), Mode.WRITE_BURST, node::pause);
                round.probe(cluster.ids());
                lasting.run();
                node.resume();
                cluster.awaitMerge();
            }
            case STOP_PMXCFS -> sicken(round, id, Sickness.STOPPED_PMXCFS, List.of(), lasting);
            case HANG_DISK -> sicken(round, id, Sickness.HANGING_DISK, List.of(), lasting);
            case SLOW_DISK -> sicken(round, id, Sickness.SLOW_DISK, List.of(), lasting);
            case STOP_PMXCFS_AND_KILL -> sicken(round, id, Sickness.STOPPED_PMXCFS, next, lasting);
            case HANG_DISK_AND_KILL -> sicken(round, id, Sickness.HANGING_DISK, next, lasting);
            case SLOW_DISK_AND_KILL -> sicken(round, id, Sickness.SLOW_DISK, next, lasting);
            case RESTART_OLDEST_FIRST -> restartOldestFirst(round);
            case STOP_APPENDER -> {
                burst(round, cluster.ids(), Mode.APPEND_BURST, cluster.mount(id).process()::pause);
                round.pass(APPENDER_STALL_MILLIS, APPENDER_STALL_MILLIS);
                burst(round, cluster.ids(), Mode.APPEND_BURST, () -> {
                    cluster.mount(id).process().resume();
                    round.pass(300, 300);
                });
            }
            case PACKET_LOSS -> {
                cluster.ring().faults().losePercent(round.random().nextInt(5, 31));
                lasting.run();
                cluster.ring().faults().heal();
                cluster.awaitMerge();
            }
            case DROP -> partition(round, NetworkCut.DROP, lasting);
            case REJECT -> partition(round, NetworkCut.REJECT, lasting);
            case CANNOT_SEND -> partition(round, NetworkCut.CANNOT_SEND, lasting);
            case CANNOT_RECEIVE -> partition(round, NetworkCut.CANNOT_RECEIVE, lasting);
        }
        round.note(fault + " is over");
    }

    private void sicken(FileWorkloadRound round, int id, Sickness sickness, List<Integer> killed, Runnable lasting) {
        cluster.awaitRecovery();
        // corosync does not evict a sick pmxcfs, so the others may have to wait for it.
        List<Integer> mustProgress = cluster.ring().node(id) instanceof CorosyncTestNode
                ? List.of()
                : round.nodesBut(killed).stream().filter(other -> other != id).toList();
        sickness.during(
                cluster,
                id,
                () -> round.whileHealthy(mustProgress, () -> {
                    round.probe(cluster.ids());
                    lasting.run();
                    for (int other : killed) {
                        cluster.mount(other).kill();
                        lasting.run();
                    }
                }));
        killed.forEach(other -> cluster.mount(other).start());
    }

    private void restartOldestFirst(FileWorkloadRound round) {
        List<RecordedMount> mounts = new ArrayList<>(cluster.mounts());
        Collections.shuffle(mounts, round.random());
        for (RecordedMount mount : mounts) {
            mount.kill();
            round.pass(0, 800);
        }
        for (RecordedMount mount : mounts) {
            mount.start();
            round.pass(0, 800);
        }
    }

    private void partition(FileWorkloadRound round, NetworkCut cut, Runnable lasting) {
        int largestMinority = (cluster.ids().size() - 1) / 2;
        round.partition(round.someNodes(round.random().nextInt(1, largestMinority + 1)), cut, lasting);
    }

    /** Runs an action in the middle of a burst, so that it hits calls in progress. */
    private static void burst(FileWorkloadRound round, List<Integer> nodes, Mode mode, Runnable action) {
        round.setMode(nodes, mode);
        round.pass(50, 200);
        action.run();
        round.setMode(nodes, Mode.STEADY);
    }

    private void killNodes(FileWorkloadRound round, List<Integer> ids, Runnable lasting) {
        // The manual allows a loss if a daemon ends before a restarted pmxcfs has recorded its own kill.
        cluster.awaitRecovery();
        // The private /run of a real corosync ends with its process, so the pmxcfs that shares it is restarted, too.
        List<Integer> real = ids.stream()
                .filter(id -> cluster.ring().node(id) instanceof CorosyncTestNode)
                .toList();
        burst(round, ids, Mode.WRITE_BURST, () -> {
            for (int id : ids) {
                cluster.ring().node(id).kill();
                if (real.contains(id)) {
                    cluster.mount(id).kill();
                }
            }
        });
        round.note("nodes " + ids + " are killed");
        round.whileIsolated(2 * ids.size() > cluster.ids().size() ? cluster.ids() : ids, () -> {
            round.probe(cluster.ids());
            lasting.run();
        });
        ids.forEach(id -> cluster.ring().node(id).start());
        for (int id : ids) {
            cluster.ring().node(id).awaitTakesClients();
            if (real.contains(id)) {
                cluster.mount(id).start();
            }
        }
        cluster.awaitMerge();
    }
}
