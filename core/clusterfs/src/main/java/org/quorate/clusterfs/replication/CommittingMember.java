package org.quorate.clusterfs.replication;

import java.util.Set;
import java.util.function.Consumer;
import org.quorate.base.RingId;
import org.quorate.clusterfs.commit.BackgroundSync;
import org.quorate.clusterfs.commit.CommitLog;
import org.quorate.clusterfs.log.LogSink;
import org.quorate.clusterfs.message.CpgProcessId;
import org.quorate.clusterfs.message.PmxcfsGroup;
import org.quorate.clusterfs.tree.ConflictArchive;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.clusterfs.tree.Result;

/**
 * A member of the DCDB group that applies a change only when it is committed, if all other members do the same. It
 * takes the inputs that only the commit protocol has; all others go to its {@link #replicator}.
 */
public final class CommittingMember {
    private final GroupReplicator replicator;
    private final CommitLogDeliveryPolicy policy;

    /**
     * Creates a member that has not joined its group yet.
     *
     * @param archive saves this node's tree if it loses a merge
     */
    public CommittingMember(
            CpgProcessId self,
            TreeReplication files,
            CommitLog commits,
            ConflictArchive archive,
            BackgroundSync disk,
            CpgGroupConnection connection,
            LogSink log,
            ReplicationSettings settings) {
        this.replicator = new GroupReplicator(
                PmxcfsGroup.DCDB,
                self,
                files,
                connection,
                log,
                settings,
                machine -> new CommitLogDeliveryPolicy(machine, files, commits, archive, disk));
        this.policy = (CommitLogDeliveryPolicy) replicator.policy();
    }

    public GroupReplicator replicator() {
        return replicator;
    }

    /** Returns whether a change would be sent at once, and no delivered change is waiting to be applied before it. */
    public boolean isSettled() {
        return replicator.isMember() && policy.isSettled();
    }

    /** Reports a new connection to corosync, before the group is joined through it. */
    public void connected(long daemonInstance) {
        policy.connected(daemonInstance);
    }

    /** Reports the end of the connection to corosync, whose last announcement was quorum for this ring. */
    public void lostIn(RingId ring, Set<Integer> nodes) {
        policy.lostIn(ring, nodes);
    }

    /** Answers the caller when the changes that this node has applied are on enough disks. */
    public void sync(boolean isQuorate, ClockReading time, Consumer<Result> caller) {
        replicator.setTime(time);
        policy.fsync().sync(isQuorate && policy.newerFilesOn().isEmpty(), caller);
        if (replicator.isMember()) {
            policy.wake();
        }
    }

    /** Runs the timeouts of {@link #sync}, also outside of the group. It is called after each tick of the replicator. */
    public void tick(long answerWithin) {
        policy.fsync().tick(answerWithin);
    }

    /** Ends the wait for nodes that may have newer files, and returns whether there was one. */
    public boolean acceptStaleFiles() {
        return replicator.isMember() && policy.staleFiles().override();
    }

    /** See {@link CommitLogDeliveryPolicy#markQuorumForced}. */
    public boolean markQuorumForced() {
        return replicator.isMember() && policy.markQuorumForced();
    }

    /** Records on disk that the process ends, and tells the others. No input may follow. */
    public void stop() {
        // At a shutdown corosync ends first, and the process keeps trying to join. A goodbye would record that the node
        // went on voting, and it would wait for its peers at its next boot.
        if (replicator.isAdmitted()) {
            policy.sayGoodbye();
        }
        policy.disconnected();
        policy.fsync().answerAll(Errno.EBUSY);
        replicator.end();
    }
}
