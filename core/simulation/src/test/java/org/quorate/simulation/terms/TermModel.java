package org.quorate.simulation.terms;

import static org.quorate.simulation.terms.Cluster.each;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.commit.LastTerm.Standing;
import org.quorate.clusterfs.replication.TermEvent;

/**
 * The steps and the properties of the model of terms and the stale-files rule (docs/internals/verification.md#the-model-of-terms).
 *
 * <p>The model follows a single change, which a group may commit at any time. That is enough, because further changes could
 * only make the rule wait more often. The change is lost if a group can write although none of its members has it.
 */
final class TermModel {
    /**
     * A step from one state to the next.
     *
     * @param nodes the nodes for the {@code %s} in the text
     */
    record Step(String text, int nodes, World result) {
        @Override
        public String toString() {
            return text.formatted(Cluster.letters(nodes));
        }
    }

    private final World world;
    private final Cluster cluster;
    private final Set<LossCause> included;
    private final boolean wantsFaults;
    private final List<Step> steps = new ArrayList<>();

    private TermModel(World world, Set<LossCause> included, boolean wantsFaults) {
        this.wantsFaults = wantsFaults;
        this.world = world;
        this.cluster = world.cluster;
        this.included = included;
    }

    /** Returns either the faults or the other steps that can follow a state. A step that brings about a documented cause of a loss is left out, unless that cause is included. */
    static List<Step> stepsFrom(World world, Set<LossCause> included, boolean wantsFaults) {
        TermModel model = new TermModel(world, included, wantsFaults);
        if (!(world.isWritten && isSafeOnAllDisks(world))) {
            model.addAll();
        }
        return model.steps;
    }

    private static boolean isSafeOnAllDisks(World world) {
        return world.those(
                        world.cluster.all, each -> each.lateDisk == null ? !each.hasChange : !each.isChangeOnLateDisk)
                == 0;
    }

    private void step(String text, int nodes, boolean isFault, Consumer<World> effect) {
        if (isFault == wantsFaults) {
            World next = world.copy();
            effect.accept(next);
            next.normalize();
            if (included.containsAll(next.causes)) {
                steps.add(new Step(text, nodes, next));
            }
        }
    }

    private void repair(String text, int nodes, Consumer<World> effect) {
        step(text, nodes, false, effect);
    }

    private void fault(String text, int nodes, Consumer<World> effect) {
        step(text, nodes, true, effect);
    }

    private void addAll() {
        for (int ring = 1; ring <= cluster.all; ring++) {
            if (isRing(world, ring)) {
                addStepsInRing(ring);
            } else {
                addNewRing(ring);
            }
        }
        for (int node : each(cluster.all)) {
            if (world.machines[node].ring != 0) {
                addStepsOfNode(node);
            }
        }
        if (world.witness().exists()) {
            addStepsOfWitness();
        }
        if (world.isHealthy()) {
            fault(
                    "%s lose power together",
                    cluster.all, next -> {
                        for (int node : each(cluster.all)) {
                            next.fail(node, false, false);
                        }
                        next.isAfterBlackout = true;
                    });
        }
    }

    private void addStepsOfWitness() {
        fault("qnetd loses its disk", 0, next -> next.witness().loseDisk());
        if (world.isWitnessFailing) {
            repair("qnetd's disk works again", 0, next -> next.witness().repairDisk(false));
            repair(
                    "qnetd restarts, and its disk works again",
                    0,
                    next -> next.witness().repairDisk(true));
        } else {
            fault("qnetd's disk fails", 0, next -> next.isWitnessFailing = true);
        }
    }

    private static boolean isRing(World world, int nodes) {
        return world.first(nodes).ring == nodes && world.first(nodes).isInIntactRing();
    }

    /** A ring that leaves out a running peer is a partition. If that peer forms no ring of its own, its corosync is paused. */
    private void addNewRing(int ring) {
        boolean isPartition = world.those(ring, machine -> (machine.peers & ~ring) != 0) != 0;
        if (cluster.isMajority(ring) || (cluster.isHalf(ring) && mayGetVote(ring))) {
            step("%s form a quorate ring", ring, isPartition, next -> next.formRing(ring, true));
        }
        // Nobody would notice a ring that has neither quorum nor pmxcfs.
        if (!cluster.isMajority(ring) && world.groupOf(ring) != 0) {
            step("%s form a ring without quorum", ring, isPartition, next -> next.formRing(ring, false));
        }
    }

    /** qnetd votes for one partition at a time. With {@code two_node}, each node votes for itself. */
    private boolean mayGetVote(int ring) {
        return cluster == Cluster.TWO_NODE
                || world.those(
                                cluster.all & ~ring,
                                each -> each.isQuorate && each.isInIntactRing() && (each.ring & ring) == 0)
                        == 0;
    }

    private void addStepsOfNode(int node) {
        Machine machine = world.machines[node];
        int self = 1 << node;
        fault("%s fails", self, next -> next.fail(node, false, false));
        if (machine.lateDisk == null) {
            if (machine.runsPmxcfs) {
                fault("the disk of %s falls behind", self, next -> next.hangDisk(node));
            }
        } else {
            repair("the disk of %s catches up", self, next -> next.syncDisk(node));
            fault("%s loses power, and its last records", self, next -> next.fail(node, true, false));
            if (machine.hasChange && !machine.isChangeOnLateDisk) {
                fault("%s loses power, and the change", self, next -> next.fail(node, false, true));
                fault("%s loses power, its last records and the change", self, next -> next.fail(node, true, true));
            }
        }
        if (machine.runsPmxcfs) {
            fault("pmxcfs on %s stops cleanly", self, next -> next.stopPmxcfs(node));
            fault("pmxcfs on %s is evicted", self, next -> next.evictPmxcfs(node));
            fault("pmxcfs on %s is killed", self, next -> next.endPmxcfs(node));
        } else if (machine.isInIntactRing()) {
            repair("pmxcfs on %s starts", self, next -> next.startPmxcfs(node));
        }
        if (machine.knows.isInFailover()) {
            repair("the QDevice's failover window ends on %s", self, next -> next.endFailover(node));
        }
        if (machine.isInIntactRing() && cluster.isHalf(machine.ring)) {
            if (!machine.isQuorate && mayGetVote(machine.ring)) {
                repair("%s gets quorum", self, next -> next.setQuorum(node, true));
            } else if (machine.isQuorate && cluster.hasDevice()) {
                fault("%s loses the QDevice's vote", self, next -> next.setQuorum(node, false));
            }
        }
    }

    private void addStepsInRing(int ring) {
        int group = world.groupOf(ring);
        boolean isQuorate = world.those(group, machine -> machine.isQuorate) != 0;
        if (group == 0) {
            return;
        }
        if (!isQuorate && included.contains(LossCause.LOWERED_VOTES)) {
            fault("an operator lowers the expected votes of %s", ring, next -> next.lowerVotes(ring));
        }
        if (isQuorate && included.contains(LossCause.MIXED_GROUP)) {
            fault(
                    "%s are in a group with another release for a while",
                    group, next -> next.excuse(group, new TermEvent.Mixed(), LossCause.MIXED_GROUP));
        }
        if (world.mayWrite(group)) {
            if (!world.isWritten) {
                repair("%s commit the change", group, next -> next.write(group));
            }
            addStepsInTerm(group);
            return;
        }
        if (isQuorate && world.witness().judges(group) && addStepsWithWitness(group)) {
            return;
        }
        if (isQuorate && awaited(world, group) == 0) {
            addTerms(group, "", _ -> {});
            return;
        }
        repair("%s exchange their files, and wait", group, next -> next.exchangeTrees(group));
        if (isQuorate && included.contains(LossCause.OVERRIDE)) {
            fault(
                    "an operator ends the wait of %s",
                    group, next -> next.excuse(group, new TermEvent.Overridden(), LossCause.OVERRIDE));
        }
    }

    private void addStepsInTerm(int group) {
        if (world.witness().hasUnnotedClaim(group)) {
            repair(
                    "%s notes that qnetd has stored its term",
                    group, next -> next.witness().noteClaim(group));
        }
        if (!world.witness().exists() || group != cluster.all) {
            return;
        }
        if (!world.witness().isAgreed() && world.those(group, each -> each.lateDisk != null) == 0) {
            repair("%s poll the witness, and begin a term", group, next -> next.beginTerm(group, group, true, group));
        }
        for (int node : each(world.those(group, each -> each.lateDisk != null && each.hasCommitted))) {
            if (world.first(group & ~(1 << node)).lateDisk == null
                    && world.witness().canHoldBack(world.machines[node])) {
                repair(
                        "fsync succeeds without the disk of %s",
                        1 << node, next -> next.witness().holdBack(next.machines[node]));
            }
        }
    }

    /** Adds the ways in which a node that is alone can begin a term or be refused, and returns whether there is one. */
    private boolean addStepsWithWitness(int group) {
        WitnessModel witness = world.witness();
        if (witness.passesAlone(group) && (witness.mayBypass(group) || !witness.isBound(group))) {
            fault(
                    "%s begins a term, and does not reach qnetd",
                    group, next -> {
                        next.witness().bypass(group);
                        next.beginTerm(group, group, true, group);
                    });
        }
        if (witness.refuses(group)) {
            repair("qnetd refuses %s", group, next -> next.witness().refuse(group));
            return witness.passesAlone(group);
        }
        if (awaited(world, group) != 0) {
            return false;
        }
        fault(
                "%s tells qnetd of a term, and does not begin it",
                group, next -> next.witness().claim(group));
        addTerms(group, "qnetd is told, and ", next -> next.witness().claim(group));
        return true;
    }

    private static int awaited(World world, int group) {
        return world.first(group).isForced ? 0 : world.decide(group).awaited();
    }

    private void addTerms(int group, String prefix, Consumer<World> first) {
        repair(prefix + "%s begin a term", group, first.andThen(next -> next.beginTerm(group, group, true, group)));
        for (int each = 0; each <= group; each++) {
            int some = each;
            if ((some & ~group) != 0) {
                continue;
            }
            if (some != 0) {
                fault(
                        prefix + "%s promise a term, and see no state",
                        some,
                        first.andThen(next -> next.beginTerm(group, some, false, 0)));
            }
            if (some != group) {
                fault(
                        prefix + "all promise a term, but only %s get its tree",
                        some,
                        first.andThen(next -> next.beginTerm(group, group, true, some)));
            }
            if (some != group && Integer.bitCount(some) > 1) {
                fault(
                        "only %s promise a term and see their states",
                        some, next -> next.beginTerm(group, some, true, 0));
            }
        }
    }

    /** Returns the loss or the needless wait in this state, or null if there is neither. */
    static @Nullable String violation(World world) {
        for (int ring = 1; ring <= world.cluster.all; ring++) {
            int group = isRing(world, ring) ? world.groupOf(ring) : 0;
            if (world.those(group, machine -> machine.isQuorate) == 0) {
                continue;
            }
            if (world.mayWrite(group)) {
                if (world.isWritten && world.those(group, machine -> machine.hasChange) == 0) {
                    return "The change is lost, because " + Cluster.letters(group) + " may write without it";
                }
            } else if (awaited(world, group) != 0) {
                String reason = reasonNotToWait(world, ring, group);
                if (reason != null) {
                    return "The wait of %s for %s is needless, because %s"
                            .formatted(Cluster.letters(group), Cluster.letters(awaited(world, group)), reason);
                }
            }
        }
        return null;
    }

    private static @Nullable String reasonNotToWait(World world, int ring, int group) {
        if (group == world.cluster.all) {
            return "all nodes are present";
        }
        if (world.those(group, each -> each.isUnbroken && (group == ring || !each.knows.isInFailover())) != 0) {
            return "a member has been quorate without a break";
        }
        if (world.those(group, machine -> machine.wasLastRunning) != 0) {
            return "a member was the last node running";
        }
        if (world.isAfterBlackout
                && world.witness().isAgreed()
                && world.first(group).knows.last().standing() != Standing.LEFT_VOTE_BEHIND) {
            return "both nodes lost power together, and the witness has kept its record";
        }
        return world.isAfterBlackout && world.cluster.isMajority(group)
                ? "a majority has booted after all nodes lost power together"
                : null;
    }
}
