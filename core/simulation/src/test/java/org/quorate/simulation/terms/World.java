package org.quorate.simulation.terms;

import static org.quorate.simulation.terms.Cluster.each;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;
import org.quorate.clusterfs.commit.LastTerm;
import org.quorate.clusterfs.commit.LastTerm.Standing;
import org.quorate.clusterfs.replication.TermEvent;
import org.quorate.clusterfs.replication.TermState;

/** A state of the model, with the effects of the steps. {@link TermModel} says when each step can happen. */
final class World {
    /** The corosync process that an open record names. When corosync ends, the record is closed as the next start would close it. */
    private static final long DAEMON = 1;

    final Cluster cluster;
    final Knowledge.Pool pool;
    final Machine[] machines;

    /** Whether the one change that the model follows has been committed. */
    boolean isWritten;

    /** Whether a healthy cluster has lost power all at once, and nobody has promised a term since. */
    boolean isAfterBlackout;

    boolean isWitnessFailing;

    /** The documented causes of a loss that the last step has brought about. They are no part of the state. */
    final Set<LossCause> causes = EnumSet.noneOf(LossCause.class);

    World(Cluster cluster, Knowledge.Pool pool, Machine[] machines) {
        this.cluster = cluster;
        this.pool = pool;
        this.machines = machines;
    }

    /** Returns the state from which the search of a cluster begins. */
    static World initial(Cluster cluster) {
        Knowledge.Pool pool = new Knowledge.Pool(cluster);
        World world = new World(cluster, pool, new Machine[cluster.size]);
        for (int node : each(cluster.all)) {
            world.machines[node] = new Machine(pool.of(TermState.of(LastTerm.NONE)));
        }
        world.formRing(cluster.all, true);
        for (int node : each(cluster.all)) {
            world.startPmxcfs(node);
        }
        world.beginTerm(cluster.all, cluster.all, true, cluster.all);
        if (cluster == Cluster.THREE_NODES_WITH_ONE_MEMBER) {
            world.stopPmxcfs(1);
            world.stopPmxcfs(2);
            world.beginTerm(1, 1, true, 1);
        }
        world.normalize();
        return world;
    }

    World copy() {
        World copy = new World(cluster, pool, new Machine[cluster.size]);
        for (int node : each(cluster.all)) {
            copy.machines[node] = machines[node].copy();
        }
        copy.isWritten = isWritten;
        copy.isAfterBlackout = isAfterBlackout;
        copy.isWitnessFailing = isWitnessFailing;
        return copy;
    }

    WitnessModel witness() {
        return new WitnessModel(this);
    }

    /** Returns those of the nodes that meet a condition. */
    int those(int nodes, Predicate<Machine> condition) {
        int found = 0;
        for (int node : each(nodes)) {
            found |= condition.test(machines[node]) ? 1 << node : 0;
        }
        return found;
    }

    Machine first(int nodes) {
        return machines[Integer.numberOfTrailingZeros(nodes)];
    }

    int groupOf(int ring) {
        return those(ring, machine -> machine.runsPmxcfs);
    }

    /** Returns whether all nodes are in one term, which is on all disks. */
    boolean isHealthy() {
        return machines[0].peers == cluster.all
                && groupOf(cluster.all) == cluster.all
                && mayWrite(cluster.all)
                && those(cluster.all, machine -> machine.lateDisk != null) == 0;
    }

    // ---- corosync

    /** Puts these nodes into a new ring, and boots those that are off. The rest of their old rings notices nothing yet. */
    void formRing(int ring, boolean isQuorate) {
        int base = highestNumber();
        for (int node : each(cluster.all & ~ring)) {
            machines[node].peers &= ~ring;
        }
        for (int node : each(ring)) {
            Machine machine = machines[node];
            int stayed = machine.peers & ring;
            if (stayed != ring && stayed != machine.ring && !cluster.isMajority(stayed)) {
                // The documented break: one node leaves, another joins, and those that stay are no majority.
                machine.isUnbroken = false;
            }
            if (machine.knows.last().witness().id() != 0 && (machine.knows.members & ring & ~stayed) != 0) {
                machine.isUnbroken = false;
            }
            machine.joined |= machine.runsPmxcfs ? ring & ~stayed : 0;
            machine.joinedOffDisk |= machine.runsPmxcfs && machine.lateDisk == null ? 0 : ring & ~stayed;
            machine.ring = ring;
            machine.peers = ring;
            machine.isForced = false;
            machine.ringBase = base;
            setQuorum(node, isQuorate);
        }
    }

    private record Verdict(int ring, int joined, boolean isQuorate) {}

    /** Tells a node whether its ring has quorum. */
    void setQuorum(int node, boolean isQuorate) {
        Machine machine = machines[node];
        machine.isQuorate = isQuorate;
        // With two_node, both nodes have quorum alone.
        if (cluster == Cluster.TWO_NODE
                && those(cluster.all, each -> each.isQuorate && cluster.isHalf(each.ring)) == cluster.all) {
            causes.add(LossCause.TWO_NODE);
        }
        if (!machine.runsPmxcfs) {
            return;
        }
        if (isQuorate && (cluster.isHalf(machine.ring) || machine.knows.isInFailover())) {
            noteCastingVote(machine);
        }
        Verdict verdict = new Verdict(machine.ring, machine.joined, isQuorate);
        machine.knows = machine.knows.after(
                verdict,
                () -> isQuorate
                        ? new TermEvent.Quorate(cluster.layout(verdict.ring(), verdict.joined()))
                        : new TermEvent.QuorumLost(
                                cluster.layout(verdict.ring(), 0),
                                Cluster.set(verdict.ring()),
                                cluster.hasDevice() ? Knowledge.NOW : TermState.NO_FAILOVER));
        if (isQuorate) {
            machine.joined = 0;
        } else {
            machine.isUnbroken &= cluster.size == 2 && cluster.hasDevice();
        }
    }

    void noteCastingVote(Machine machine) {
        for (int node : each(groupOf(machine.ring))) {
            Knowledge knows = machines[node].knows;
            boolean sawNoBreak = knows.last().isOpen() || knows.isInFailover();
            boolean isHidden = !witness().exists() || machines[node].isUnwitnessed;
            if (sawNoBreak && isHidden && (machines[node].writersElsewhere & ~machine.ring) != 0) {
                causes.add(LossCause.MOVED_VOTE);
            } else if (cluster == Cluster.TWO_NODE && knows.last().standing() == Standing.LEFT_WITH_VOTE) {
                causes.add(LossCause.TWO_NODE);
            }
        }
    }

    void endFailover(int node) {
        Machine machine = machines[node];
        machine.knows = machine.knows.afterFailover();
        machine.isUnbroken = false;
    }

    void lowerVotes(int ring) {
        for (int node : each(ring)) {
            machines[node].isForced = true;
            causes.add(LossCause.LOWERED_VOTES);
            setQuorum(node, true);
        }
    }

    /** Ends corosync and pmxcfs. A power loss also erases what has not reached a late disk: the record, the change, or both. */
    void fail(int node, boolean losesRecord, boolean losesChange) {
        Machine machine = machines[node];
        boolean isRecordLate = losesRecord || !machine.runsPmxcfs;
        endPmxcfs(node);
        Knowledge disk = machine.lateDisk;
        if (losesRecord && disk != null) {
            if (machine.hasLentVote && disk.number != machine.knows.number) {
                machine.unrecorded = LossCause.UNRECORDED_DEPARTURE;
            }
            if (!cluster.isMajority(disk.members) && disk.number != machine.knows.number) {
                causes.add(LossCause.FORGOTTEN_JOIN);
            }
            if (!disk.last().isOpen() && disk.number != machine.knows.number) {
                // The disk shows nothing of this membership, and so none of its voters.
                machine.unrecordedVoters |= machine.ring & ~machine.knows.members;
            }
            machine.knows = disk;
            machine.isTermOfMajority = machine.isTermOnLateDiskOfMajority;
            machine.wasLastRunning = false;
        }
        if (losesChange) {
            machine.hasChange = false;
            if (machine.hasCommitted) {
                causes.add(LossCause.UNSYNCED_CHANGE);
            }
            machine.wasLastRunning = false;
        }
        if (machine.knows.last().isOpen()) {
            machine.unrecordedVoters |= isRecordLate ? machine.ring & machine.joinedOffDisk : 0;
            if (machine.hasLentVote && isRecordLate) {
                machine.unrecorded = LossCause.UNRECORDED_DEPARTURE;
            }
        }
        machine.knows = machine.knows.after(new TermEvent.Connected(DAEMON + 1));
        syncDisk(node);
        machine.ring = 0;
        machine.peers = 0;
        machine.isQuorate = false;
        machine.isForced = false;
        for (Machine other : machines) {
            other.peers &= ~(1 << node);
        }
    }

    // ---- disks

    void hangDisk(int node) {
        machines[node].lateDisk = machines[node].knows.stored();
        machines[node].isChangeOnLateDisk = machines[node].hasChange;
        machines[node].isTermOnLateDiskOfMajority = machines[node].isTermOfMajority;
    }

    void syncDisk(int node) {
        machines[node].lateDisk = null;
        machines[node].isChangeOnLateDisk = false;
        machines[node].isTermOnLateDiskOfMajority = false;
    }

    // ---- pmxcfs

    void startPmxcfs(int node) {
        Machine machine = machines[node];
        machine.runsPmxcfs = true;
        machine.knows = machine.knows.after(new TermEvent.Connected(DAEMON));
        setQuorum(node, machine.isQuorate);
    }

    void stopPmxcfs(int node) {
        Machine machine = machines[node];
        evictPmxcfs(node);
        syncDisk(node);
        for (int member : each(machine.isInIntactRing() ? groupOf(machine.ring) : 0)) {
            machines[member].knows = machines[member].knows.after(new TermEvent.Goodbye(node));
        }
    }

    void evictPmxcfs(int node) {
        machines[node].knows = machines[node].knows.after(new TermEvent.Left());
        endPmxcfs(node);
    }

    void endPmxcfs(int node) {
        Machine machine = machines[node];
        machine.knows = machine.knows.stored();
        machine.runsPmxcfs = false;
        machine.hasAdopted = false;
        machine.isUnbroken = false;
        machine.isOfferOpen = false;
        machine.joined = 0;
    }

    /** Has all members of a group see an event that is a documented cause of a loss. */
    void excuse(int group, TermEvent event, LossCause cause) {
        for (int node : each(group)) {
            machines[node].knows = machines[node].knows.after(event);
            causes.add(cause);
            machines[node].hasAdopted = false;
        }
    }

    // ---- terms

    int version(int group) {
        return those(group, machine -> machine.hasChange) == 0 ? 0 : 1;
    }

    Knowledge.Decision decide(int group) {
        List<Knowledge> announcements = new ArrayList<>();
        for (int node : each(group)) {
            Knowledge announcement = machines[node].knows.announcement(machines[node].ring, group);
            announcements.add(
                    witness().vouchesFor(group)
                                    && !announcement.last().isOpen()
                                    && announcement.last().standing() != Standing.EXEMPT
                            ? announcement.vouched()
                            : announcement);
        }
        return pool.decide(group, announcements, version(group));
    }

    /** Runs an exchange that begins no term. The members still get the best tree. */
    void exchangeTrees(int group) {
        boolean hasChange = version(group) == 1;
        for (int node : each(group)) {
            hearFrom(node, group);
            machines[node].hasChange = hasChange;
        }
    }

    private void hearFrom(int node, int group) {
        machines[node].hasAdopted = false;
        for (int sender : each(group)) {
            machines[node].knows = machines[node].knows.after(new TermEvent.Alive(sender));
        }
    }

    private record State(int sender, int ring) {}

    private record Promise(
            int number,
            int group,
            int version,
            int ring,
            int former,
            int reports,
            int ofMinority,
            boolean wasOfMajority,
            long witness,
            boolean isQuorate) {}

    /**
     * Runs an exchange that has passed the rule. It may be interrupted before all members have promised, before the states of
     * those that have are delivered, or before all have the tree.
     */
    void beginTerm(int group, int promising, boolean areStatesDelivered, int adopting) {
        Knowledge.Decision decision = decide(group);
        int ring = first(group).ring;
        int version = version(group);
        int number = nextNumber(group);
        long witness = witness().agree(group);
        for (int node : each(group)) {
            if (machines[node].unrecorded != null) {
                for (int member : each(promising)) {
                    machines[member].unrecorded = machines[node].unrecorded;
                }
            }
        }
        int ofMinority = those(group, machine -> !machine.isTermOfMajority);
        int[] reports = new int[cluster.size];
        for (int node : each(promising)) {
            reports[node] = reportsTo(node, group);
        }
        for (int node : each(promising)) {
            Machine machine = machines[node];
            hearFrom(node, group);
            Promise promise = new Promise(
                    number,
                    group,
                    version,
                    ring,
                    decision.formerMembers(),
                    reports[node],
                    ofMinority,
                    machine.isTermOfMajority,
                    witness,
                    machine.isQuorate);
            machine.knows = machine.knows.after(promise, () -> event(promise));
            for (int sender : each(areStatesDelivered && Integer.bitCount(group) > 1 ? promising : 0)) {
                machine.knows = machine.knows.after(
                        new State(sender, ring), () -> new TermEvent.PromiseSeen(sender, cluster.layout(ring, 0)));
            }
        }
        for (int node : each(adopting)) {
            Machine machine = machines[node];
            machine.knows = machine.knows.after(new TermEvent.Adopted(version, witness));
            machine.isOfferOpen &= group != cluster.all;
            machine.hasChange = version == 1;
            machine.hasAdopted = true;
            if (machine.lateDisk == null && cluster.isMajority(group)) {
                machine.unrecordedVoters = 0;
            }
            machine.isTermOfMajority = cluster.isMajority(group);
        }
        for (int node : each(cluster.all)) {
            Machine machine = machines[node];
            machine.wasLastRunning = ring == 1 << node && adopting == ring && machine.isQuorate;
            if ((adopting >> node & 1) != 0) {
                machine.isUnbroken = machine.isQuorate;
            } else if ((promising >> node & 1) != 0) {
                machine.isUnbroken &= machine.knows.last().standing() == Standing.CURRENT;
            }
        }
        // The process notes a stored term in the same step in which it opens that term.
        if (adopting == group && first(group).isQuorate && witness().hasUnnotedClaim(group)) {
            witness().noteClaim(group);
        }
        isAfterBlackout = false;
        noteMissed(group);
    }

    int nextNumber(int group) {
        int number = first(group).isForced ? 0 : first(group).ringBase;
        for (int node : each(group)) {
            number = Math.max(number, machines[node].knows.number);
        }
        return number + 1;
    }

    /** Returns the voters that the disks of the members who have just left show, in four bits for each node. */
    private int reportsTo(int node, int group) {
        Machine machine = machines[node];
        int reports = 0;
        for (int gone : each(machine.knows.members & ~group)) {
            Knowledge disk = machines[gone].onDisk();
            if (disk.number == machine.knows.number) {
                int voters = (disk.voters & ~disk.members & machine.ring) | (disk.members & group);
                reports |= voters << (4 * gone);
            }
        }
        return reports;
    }

    private TermEvent event(Promise promise) {
        Map<Integer, Set<Integer>> reports = new HashMap<>();
        for (int node : each(cluster.all)) {
            reports.put(node, Cluster.set((promise.reports() >> (4 * node)) & 15));
        }
        return new TermEvent.Promised(
                promise.number(),
                Cluster.set(promise.group()),
                promise.version(),
                cluster.layout(promise.ring(), 0),
                DAEMON,
                Cluster.set(promise.former()),
                reports,
                Cluster.set(promise.ofMinority()),
                promise.wasOfMajority(),
                promise.witness(),
                promise.isQuorate());
    }

    /** Returns whether the group in an intact ring would commit a change now. */
    boolean mayWrite(int group) {
        int number = first(group).knows.number;
        return group
                == those(
                        group,
                        machine -> machine.hasAdopted
                                && machine.isQuorate
                                && machine.knows.number == number
                                && machine.knows.last().isOpen());
    }

    void write(int group) {
        isWritten = true;
        for (int node : each(group)) {
            machines[node].hasChange = true;
            machines[node].hasCommitted = true;
        }
        noteMissed(group);
    }

    /** Records that a group goes on without the other nodes. */
    private void noteMissed(int group) {
        int ring = first(group).ring;
        for (int node : each(cluster.all & ~group)) {
            Machine machine = machines[node];
            if ((ring >> node & 1) != 0) {
                machine.hasLentVote = true;
            } else if (cluster.size % 2 == 0) {
                machine.writersElsewhere |= group;
            }
            if ((machine.unrecordedVoters & ring & ~group) != 0) {
                machine.unrecorded = LossCause.UNRECORDED_VOTER;
            }
        }
    }

    /** Raises the cause for which a group may write without the change, if one of its members has an incomplete record. */
    private void noteUnrecorded() {
        for (Machine machine : machines) {
            if (isWritten && machine.unrecorded != null && machine.runsPmxcfs && machine.isInIntactRing()) {
                int group = groupOf(machine.ring);
                if (version(group) == 0 && mayWrite(group)) {
                    causes.add(machine.unrecorded);
                }
            }
        }
    }

    // ---- bookkeeping

    private static Knowledge renumbered(Knowledge knows, IntUnaryOperator next) {
        return knows.renumbered(next.applyAsInt(knows.number))
                .with(new LastTerm.Witness(
                        knows.last().witness().id(),
                        next.applyAsInt(knows.sharedTerm()),
                        knows.last().witness().isPeerHeldBack()));
    }

    private int highestNumber() {
        return 31 - Integer.numberOfLeadingZeros(numbersInUse());
    }

    private int numbersInUse() {
        int used = 1;
        for (Machine machine : machines) {
            used |= 1 << machine.knows.number | 1 << machine.onDisk().number | 1 << machine.ringBase;
            used |= 1 << machine.knows.sharedTerm()
                    | 1 << machine.onDisk().sharedTerm()
                    | 1 << machine.missed
                    | 1 << machine.missedOnDisk;
        }
        return used;
    }

    /** Forgets what no later step can observe, so that more states are equal. Of the term numbers, only the order matters. */
    void normalize() {
        noteUnrecorded();
        witness().normalize();
        for (Machine machine : machines) {
            if (!machine.isInIntactRing() || !(machine.isQuorate || cluster.isHalf(machine.ring))) {
                machine.ringBase = 0;
            }
            machine.hasAdopted &= !machine.isInIntactRing() || machine.knows.members == groupOf(machine.ring);
            if (!machine.onDisk().last().isOpen() && machine.lateDisk == null) {
                machine.hasLentVote = false;
            }
            if (machine.lateDisk == null
                    && (machine.runsPmxcfs || !machine.knows.last().isOpen())) {
                machine.joinedOffDisk = 0;
            }
        }
        if (isHealthy()) {
            for (Machine machine : machines) {
                machine.unrecorded = null;
                machine.unrecordedVoters = 0;
                machine.writersElsewhere = 0;
                machine.hasLentVote = false;
                machine.isUnwitnessed = false;
            }
        }
        int used = numbersInUse();
        IntUnaryOperator next = number -> Integer.bitCount(used & (1 << number) - 1);
        for (Machine machine : machines) {
            Knowledge disk = machine.lateDisk;
            machine.knows = renumbered(machine.knows, next);
            machine.lateDisk = disk == null ? null : renumbered(disk, next);
            machine.missed = next.applyAsInt(machine.missed);
            machine.missedOnDisk = next.applyAsInt(machine.missedOnDisk);
            machine.ringBase = next.applyAsInt(machine.ringBase);
        }
    }
}
