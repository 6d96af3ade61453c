package org.quorate.simulation.terms;

import java.util.List;
import java.util.function.UnaryOperator;
import org.quorate.base.WitnessRecord;
import org.quorate.clusterfs.commit.LastTerm;
import org.quorate.clusterfs.commit.WitnessRule;
import org.quorate.clusterfs.replication.TermEvent;

/** The witness in a state of the model. {@link WitnessRule} judges its record, and this class supplies the surroundings. */
record WitnessModel(World world) {
    /** The ID of the present record. Each lost record gets the next one, because no node can meet it again. */
    static final long ID = 1;

    boolean exists() {
        return world.cluster == Cluster.TWO_NODES_WITH_WITNESS;
    }

    /** Returns whether this group is one node that consults the witness before it begins a term. */
    boolean judges(int group) {
        return exists() && Integer.bitCount(group) == 1 && !world.first(group).isForced;
    }

    private Machine peerOf(int group) {
        return world.first(world.cluster.all & ~group);
    }

    private WitnessRecord recordFor(int group) {
        return new WitnessRecord(ID, 1, world.first(group).missed, peerOf(group).missed, !world.isWitnessFailing);
    }

    private LastTerm announcement(int group) {
        return world.first(group)
                .knows
                .announcement(world.first(group).ring, group)
                .last();
    }

    boolean vouchesFor(int group) {
        return judges(group) && WitnessRule.vouchesFor(announcement(group), world.version(group), recordFor(group));
    }

    boolean refuses(int group) {
        return WitnessRule.refuses(announcement(group), recordFor(group));
    }

    /** Returns whether the node may go on with its peer's vote while qnetd is out of reach. */
    boolean mayBypass(int group) {
        return world.first(group).ring == world.cluster.all && !WitnessRule.needsRecord(announcement(group));
    }

    /** Returns whether a node that is alone in its term has yet to note that the witness has stored that term. */
    boolean hasUnnotedClaim(int group) {
        Machine machine = world.first(group);
        return judges(group)
                && !world.isWitnessFailing
                && peerOf(group).missedOnDisk == machine.knows.number
                && !machine.knows.last().witness().isPeerHeldBack();
    }

    void noteClaim(int group) {
        Machine machine = world.first(group);
        machine.knows = machine.knows.after(new TermEvent.PeerHeldBack());
    }

    /** Returns whether the node waits for an answer, and does not go on if qnetd is out of reach. */
    boolean isBound(int group) {
        return world.first(group).knows.last().witness().id() != 0 || world.first(group).isOfferOpen;
    }

    /** Returns whether the stale-files rule alone lets the node go on. */
    boolean passesAlone(int group) {
        Machine machine = world.first(group);
        return world.pool
                        .decide(group, List.of(machine.knows.announcement(machine.ring, group)), world.version(group))
                        .awaited()
                == 0;
    }

    void refuse(int group) {
        Machine machine = world.first(group);
        // Without the record, the node cannot know that it was the last one, unless it has noted that qnetd held its
        // peer back.
        machine.wasLastRunning &= !WitnessRule.needsRecord(announcement(group));
        machine.knows = machine.knows.after(new TermEvent.Outdated(Cluster.set(world.cluster.all)));
    }

    /** Records that the peer misses the term that this node is about to begin. The peer then has a reason to wait. */
    void claim(int group) {
        Machine peer = peerOf(group);
        peer.missed = world.nextNumber(group);
        peer.missedOnDisk = world.isWitnessFailing ? peer.missedOnDisk : peer.missed;
        peer.isUnbroken = false;
        peer.wasLastRunning = false;
        world.isAfterBlackout = false;
        peer.isUnwitnessed |= peer.knows.last().witness().id() == 0;
    }

    /** Lets a node go on without telling the witness. */
    void bypass(int group) {
        Machine peer = peerOf(group);
        peer.isUnwitnessed = true;
        // The peer lent its vote, and its disk does not show that pmxcfs has left.
        if (world.first(group).ring == world.cluster.all
                && peer.onDisk().last().standing() != LastTerm.Standing.LEFT_VOTE_BEHIND) {
            world.causes.add(LossCause.UNRECORDED_DEPARTURE);
        }
    }

    /** Returns the witness on which the hellos of a group agree. */
    long agree(int group) {
        if (group != world.cluster.all) {
            return exists() ? announcement(group).witness().id() : 0;
        }
        long id = exists() && !world.isWitnessFailing ? ID : 0;
        for (Machine machine : world.machines) {
            machine.isOfferOpen |= id != 0;
        }
        return id;
    }

    /** Returns whether both nodes trust the record, and neither is held back. */
    boolean isAgreed() {
        return exists()
                && !world.isWitnessFailing
                && world.those(
                                world.cluster.all,
                                each -> each.onDisk().last().witness().id() != ID
                                        || each.missed >= each.onDisk().sharedTerm())
                        == 0;
    }

    /** Returns whether fsync would succeed without this node's late disk, once the witness knows. */
    boolean canHoldBack(Machine late) {
        return exists()
                && !world.isWitnessFailing
                && late.onDisk().last().witness().id()
                        == late.knows.last().witness().id()
                && world.cluster.isMajority(late.onDisk().members);
    }

    /** Lets fsync succeed. From now on, the loss of the change on that disk excuses nothing. */
    void holdBack(Machine late) {
        late.missed = late.knows.number;
        late.missedOnDisk = late.missed;
        late.hasCommitted = false;
    }

    void loseDisk() {
        world.isWitnessFailing = false;
        for (Machine machine : world.machines) {
            machine.isUnwitnessed |= machine.missed > machine.onDisk().sharedTerm();
            machine.missed = 0;
            machine.missedOnDisk = 0;
            if (machine.isQuorate && world.cluster.isHalf(machine.ring)) {
                world.noteCastingVote(machine);
            }
            change(
                    machine,
                    witness -> new LastTerm.Witness(
                            witness.id() == 0 ? 0 : ID + 1, witness.sharedTerm(), witness.isPeerHeldBack()));
        }
    }

    /** Ends the failure of the disk. qnetd has been running all the time, or has only what was on the disk. */
    void repairDisk(boolean hasRestarted) {
        world.isWitnessFailing = false;
        for (Machine machine : world.machines) {
            if (hasRestarted && machine.missed != machine.missedOnDisk) {
                world.causes.add(LossCause.UNWITNESSED_TERM);
                machine.missed = machine.missedOnDisk;
            }
            machine.missedOnDisk = machine.missed;
        }
    }

    /** Forgets what no later step can observe. */
    void normalize() {
        for (Machine machine : world.machines) {
            if (!exists()) {
                change(machine, _ -> LastTerm.Witness.NONE);
            } else if (Math.max(machine.missed, machine.missedOnDisk)
                    < machine.onDisk().sharedTerm()) {
                machine.missed = 0;
                machine.missedOnDisk = 0;
            }
        }
    }

    private static void change(Machine machine, UnaryOperator<LastTerm.Witness> how) {
        Knowledge disk = machine.lateDisk;
        machine.knows = machine.knows.with(how.apply(machine.knows.last().witness()));
        machine.lateDisk = disk == null ? null : disk.with(how.apply(disk.last().witness()));
    }
}
