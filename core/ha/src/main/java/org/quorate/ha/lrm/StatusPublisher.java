package org.quorate.ha.lrm;

import static org.quorate.ha.HaException.require;

import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import org.quorate.ha.HaTimes;
import org.quorate.ha.fencing.PartitionAuthority;
import org.quorate.ha.fencing.StatusReader;
import org.quorate.ha.spi.HaEnvironment;
import org.quorate.ha.spi.VoteStatus;
import org.quorate.ha.status.GuardReport;
import org.quorate.ha.status.GuardState;
import org.quorate.ha.status.LrmStatus;
import org.quorate.ha.status.ManagerStatus;

/**
 * Writes lrm_status, and tracks which of its promises a master may read. While the file says {@code released}, nothing runs but what it
 * lists. {@link LockProtection} and {@link LeaseProtection} keep the other promises. Methods that use the files throw {@link HaException}
 * if they fail.
 */
final class StatusPublisher {
    private final HaEnvironment env;
    private final PartitionAuthority authority;
    private final LocalServices services;
    private final GuardClient lease;
    private final StatusReader statuses;
    private final Function<GuardReport, LrmStatus> status;
    private final long startedAtMillis;

    /** What the next write reports. */
    private GuardState intended = GuardState.RELEASED;

    /** What a master is certain to read. It is {@code RELEASED} whenever a write of that may have arrived. */
    private GuardState published = GuardState.RELEASED;

    private boolean promisedReset;
    private boolean hasWritten;
    private boolean hasLastWriteSucceeded;

    StatusPublisher(
            HaEnvironment env,
            PartitionAuthority authority,
            LocalServices services,
            GuardClient lease,
            StatusReader statuses,
            Function<GuardReport, LrmStatus> status) {
        this.statuses = statuses;
        this.env = env;
        this.authority = authority;
        this.services = services;
        this.lease = lease;
        this.status = status;
        startedAtMillis = env.clock().monotonicMillis();
    }

    GuardState intended() {
        return intended;
    }

    GuardState published() {
        return published;
    }

    boolean isPublished() {
        return published == intended;
    }

    boolean hasWritten() {
        return hasWritten;
    }

    /** Returns whether the last write has published this promise, which the next one would repeat. */
    boolean hasLastWritten(GuardState state) {
        return hasLastWriteSucceeded && published == state && isPublished();
    }

    /** Returns whether a master may still read {@code armed}, and take the node for reset after the bound. */
    boolean hasPromisedReset() {
        return promisedReset;
    }

    /** Sets what the next write promises. The caller must keep that promise already. */
    void intend(GuardState state) {
        intended = state;
    }

    /** Ends the promise without a write, after which no job relies on it. */
    void retract() {
        intended = GuardState.RELEASED;
        published = GuardState.RELEASED;
    }

    void write() {
        hasLastWriteSucceeded = false;
        // The guard has kept the promise of the previous LRM. If the first write said "released", no master could
        // recover the services of a node that fails during its upgrade.
        if (!hasWritten && lease.protectsServices()) {
            // The guard has kept the promise of the previous LRM.
            intended = lease.leasedState();
        }
        GuardState state = intended;

        // A write that fails may have arrived all the same. Until it has succeeded, the master may read either promise,
        // so no job relies on one, and a promised reset counts as made.
        if (state != published) {
            published = GuardState.RELEASED;
        }
        promisedReset |= state == GuardState.ARMED;
        SortedSet<String> running = state == GuardState.RELEASED ? services.mayRun() : new TreeSet<>();
        GuardReport report = new GuardReport(
                state,
                state.isArmed() || env.watchdog().isAvailable(),
                running,
                services.probes(),
                services.strays(),
                env.machine().bootId(),
                lease.report(),
                lease.observation());
        require(
                hasWritten || running.isEmpty() || !isResetPending(),
                "the previous LRM died with its watchdog open, so the node is about to be reset");
        env.store().writeLrmStatus(env.node(), status.apply(report));
        hasWritten = true;
        hasLastWriteSucceeded = true;
        // A write in a minority with lowered votes never reaches the master of the majority. If it counted, the LRM
        // would close its watchdog while that master still reads "armed", and recovers the running services.
        boolean changes = state != published || (promisedReset && state != GuardState.ARMED);
        if (changes && authority.isHeld(env.view().votes())) {
            published = state;
            promisedReset = state == GuardState.ARMED;
        }
    }

    /**
     * The previous LRM died with its watchdog open, so the node is about to be reset. If this one replaced "armed" by "released", the
     * master would have no proof after the reset, and the services would stay down.
     */
    private boolean isResetPending() {
        if (env.clock().monotonicMillis() - startedAtMillis > HaTimes.RESET_BOUND) {
            return false;
        }
        GuardReport former = env.store().readLrmStatus(env.node()).guard();
        return former != null && former.state() == GuardState.ARMED;
    }

    /** Writes lrm_status, and returns a binding status that shows that no fence request was written before. */
    ManagerStatus barrier() {
        StatusReader.Reading reading = writeAndRead();
        require(reading.isBinding(), "manager_status is out of date");
        return reading.status();
    }

    /**
     * Does the same with any status. That is enough to keep a lease that has not been interrupted: an old file can hide a fence request,
     * but the master still sees the write.
     */
    StatusReader.Reading writeAndRead() {
        write();
        StatusReader.Reading current = requireNoFenceRequest();
        requireAuthority();
        require(isPublished(), "the partition lost its majority while the status was being written");
        return current;
    }

    /** Reads the status. A request in an outdated one does not count, because the master may have ended it long ago. */
    StatusReader.Reading requireNoFenceRequest() {
        StatusReader.Reading current = statuses.read();
        require(
                !current.isBinding() || !current.status().requestsFencingOf(env.node()),
                "the master has asked to fence the node");
        return current;
    }

    /**
     * Returns the votes, if this partition may renew the published promise. An operator has lowered the expected votes on a node that is
     * cut off. If that node went on renewing, it would still run the services that the real majority recovers. A promise that allows no
     * takeover, as with {@code two_node}, needs no majority.
     */
    VoteStatus requireAuthority() {
        VoteStatus votes = env.view().votes();
        boolean needsNoMajority =
                (published == GuardState.ARMED_WITHOUT_MAJORITY || published == GuardState.LEASED_WITHOUT_RESET)
                        && votes.relaxation().isConfigured();
        require(
                needsNoMajority || authority.isHeld(votes),
                "the partition has no majority of the configured votes; if the absent nodes are off, run 'ha-manager confirm-off' for each");
        return votes;
    }

    /**
     * Throws if services run, and a master may never learn that they have lost their protection. An absent node could later get the
     * QDevice's vote. It would read the old promise in its own files, and start the services that still run here.
     */
    void requireLastingRelease() {
        require(
                !authority.canLoseDeviceVote() || services.mayRun().isEmpty(),
                "an absent node could get the QDevice's vote; bring it back, or power it off and run 'ha-manager confirm-off'");
    }

    @Override
    public String toString() {
        return "intended " + intended.word() + ", published " + published.word();
    }
}
