package org.quorate.pmxcfs.cluster;

import java.util.List;
import java.util.Map;

/**
 * Supervises a new {@code corosync.conf} from its installation until it is known whether the ring works with it. The
 * nodes are polled, corosync reloads, and quorum is watched. If quorum is lost and does not return, the previous file
 * is restored. If that does not help either, the new file was not the cause and is reinstalled. This class only
 * decides: it receives observations and returns the action to take.
 */
final class ConfigReloadSupervisor {
    /**
     * The minimum wait before a reload. pmxcfs nodes publish no verdict, and should have written their files by then
     * (spec 60 §8.3).
     */
    private static final long FIRST_MILLIS = 1_000;

    /** The longest wait for the verdict of a node that publishes verdicts. */
    private static final long PATIENCE_MILLIS = 5_000;

    /** The time by which the node that made the change has decided whether to reload. */
    private static final long DECIDED_MILLIS = 15_000;

    /** The time for which quorum is watched. A later loss of quorum has other causes. */
    private static final long WATCH_MILLIS = 60_000;

    private static final long NEVER = Long.MIN_VALUE;

    /** The action to take. */
    enum Action {
        /** Do nothing for now. */
        WAIT,
        /** Make the cluster reload. */
        RELOAD,
        /** No member has loaded the file, so its writer has failed. The ring is quorate and nobody objects, so any member may reload. */
        TAKE_OVER,
        /** Log once, for a waiting caller, that corosync has reloaded but runs with another file. */
        SAY_NOT_READ,
        /**
         * Restore the previous file, because a node rejects the new one and corosync has not read it. This ends the
         * trial.
         */
        WITHDRAW,
        /** Restore the previous file and make the local corosync reload, because quorum is lost. */
        REVERT,
        /** Reinstall the new file and make corosync reload. This ends the trial. */
        TAKE_AGAIN,
        /** Keep the file, because the ring works with it. This ends the trial. */
        KEEP,
        /** Change nothing, because the file's effect cannot be determined. This ends the trial. */
        LEAVE
    }

    /**
     * One observation.
     *
     * @param now milliseconds on a monotonic clock
     * @param others the verdicts of the other nodes in the status group, by name; pmxcfs nodes publish none
     */
    record Observation(long now, LocalCorosyncState engine, Map<String, CorosyncConfVerdict> others) {}

    private enum Phase {
        ASKING,
        WATCHING,
        REVERTED,
        OVER
    }

    private final CorosyncConfRevision corosyncConfRevision;
    private final CorosyncConfRevision before;
    private final boolean reloads;
    private final int loadsBefore;
    private final boolean quorateBefore;
    private final long graceMillis;

    private Phase phase = Phase.ASKING;
    private long since;
    private long lostSince = NEVER;
    /** The value of {@link LocalCorosyncState#loads} when the reload was requested; negative before that. */
    private int loadsAtReload = -1;

    private boolean notRead;

    /**
     * Starts a trial.
     *
     * @param before the previous local file
     * @param reloads whether this node makes the cluster reload
     * @param loadsBefore {@link LocalCorosyncState#loads} when the file was installed
     * @param quorateBefore whether the ring was quorate; if not, quorum cannot be lost
     * @param graceSeconds the time that a ring may take to form again
     */
    ConfigReloadSupervisor(
            CorosyncConfRevision revision,
            CorosyncConfRevision before,
            boolean reloads,
            int loadsBefore,
            boolean quorateBefore,
            int graceSeconds,
            long now) {
        this.corosyncConfRevision = revision;
        this.before = before;
        this.reloads = reloads;
        this.loadsBefore = loadsBefore;
        this.quorateBefore = quorateBefore;
        this.graceMillis = graceSeconds * 1000L;
        this.since = now;
    }

    CorosyncConfRevision candidate() {
        return corosyncConfRevision;
    }

    /** Returns the previous local file, which corosync runs with unless it has reloaded. */
    CorosyncConfRevision before() {
        return before;
    }

    boolean wasQuorateBefore() {
        return quorateBefore;
    }

    long graceSeconds() {
        return graceMillis / 1000;
    }

    boolean isOver() {
        return phase == Phase.OVER;
    }

    /** Returns whether the previous file has been restored. */
    boolean isReverted() {
        return phase == Phase.REVERTED;
    }

    /** Returns whether the time for the cluster's reload has come. */
    boolean hasReloaded() {
        return phase != Phase.ASKING;
    }

    /** Returns whether corosync has reloaded for this file but runs with another one. */
    boolean isNotRead() {
        return notRead;
    }

    /** Returns the nodes that publish verdicts but have none on this file yet. */
    List<String> silent(Map<String, CorosyncConfVerdict> others) {
        return others.entrySet().stream()
                .filter(each -> !each.getValue().isOf(corosyncConfRevision))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    /** Returns the action to take now. It must be called at least about once a second. */
    Action observe(Observation seen) {
        return switch (phase) {
            case ASKING -> asking(seen);
            case WATCHING -> watching(seen);
            case REVERTED -> reverted(seen);
            case OVER -> Action.WAIT;
        };
    }

    private Action over(Action last) {
        phase = Phase.OVER;
        return last;
    }

    private void enter(Phase next, long now) {
        phase = next;
        since = now;
    }

    /**
     * Returns whether corosync runs with the new file. A file with the same version as the previous one counts as
     * loaded only if corosync has read its file since, because no node reloads a file that came from a leader's tree
     * when this node joined.
     */
    boolean isLoaded(LocalCorosyncState engine) {
        boolean changesVersion = corosyncConfRevision.version() != before.version();
        return engine.configVersion() == corosyncConfRevision.version()
                && (changesVersion || engine.loads() != loadsBefore);
    }

    private Action asking(Observation seen) {
        if (isLoaded(seen.engine())) {
            enter(Phase.WATCHING, seen.now());
            return watching(seen);
        }
        if (!CorosyncConfVerdict.objections(seen.others(), corosyncConfRevision).isEmpty()) {
            return over(Action.WITHDRAW);
        }
        long waited = seen.now() - since;
        if (reloads) {
            boolean all = waited >= FIRST_MILLIS && silent(seen.others()).isEmpty();
            if (all || waited >= PATIENCE_MILLIS) {
                enter(Phase.WATCHING, seen.now());
                loadsAtReload = seen.engine().loads();
                return Action.RELOAD;
            }
        } else if (waited >= DECIDED_MILLIS) {
            enter(Phase.WATCHING, seen.now());
            if (isOrphaned(seen)) {
                return Action.TAKE_OVER;
            }
        }
        return Action.WAIT;
    }

    /** A minority must not load the file, because it could give them quorum while the majority has never seen it. */
    private boolean isOrphaned(Observation seen) {
        LocalCorosyncState engine = seen.engine();
        return engine.connected()
                && engine.quorate()
                && Long.compareUnsigned(engine.ringVersion(), corosyncConfRevision.version()) < 0;
    }

    private Action watching(Observation seen) {
        if (!quorateBefore) {
            return over(Action.LEAVE);
        }
        boolean watchedEnough = seen.now() - since >= WATCH_MILLIS;
        LocalCorosyncState engine = seen.engine();
        if (!notRead && hasReadAnother(engine)) {
            notRead = true;
            return Action.SAY_NOT_READ;
        }
        if (!engine.connected() || engine.quorate()) {
            // A corosync that was down needs time to find the other nodes.
            lostSince = NEVER;
            if (watchedEnough) {
                return over(engine.connected() && isLoaded(engine) ? Action.KEEP : Action.LEAVE);
            }
            return Action.WAIT;
        }
        if (isLostForGood(seen.now()) && isLoaded(engine)) {
            enter(Phase.REVERTED, seen.now());
            lostSince = seen.now();
            return Action.REVERT;
        }
        return watchedEnough && !isLoaded(engine) ? over(Action.LEAVE) : Action.WAIT;
    }

    private boolean hasReadAnother(LocalCorosyncState engine) {
        return engine.connected()
                && loadsAtReload >= 0
                && engine.loads() != loadsAtReload
                && engine.configVersion() != corosyncConfRevision.version();
    }

    private Action reverted(Observation seen) {
        LocalCorosyncState engine = seen.engine();
        if (engine.connected() && !engine.quorate()) {
            return isLostForGood(seen.now()) ? over(Action.TAKE_AGAIN) : Action.WAIT;
        }
        lostSince = NEVER;
        if (engine.connected() && CorosyncConfVerdict.isKept(seen.others(), corosyncConfRevision)) {
            return over(Action.TAKE_AGAIN);
        }
        // By then the other nodes know whether they keep the file.
        return seen.now() - since >= WATCH_MILLIS + graceMillis ? over(Action.LEAVE) : Action.WAIT;
    }

    private boolean isLostForGood(long now) {
        if (lostSince == NEVER) {
            lostSince = now;
        }
        return now - lostSince >= graceMillis;
    }
}
