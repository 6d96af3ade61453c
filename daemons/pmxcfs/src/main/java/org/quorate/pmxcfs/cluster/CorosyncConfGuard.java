package org.quorate.pmxcfs.cluster;

import java.nio.file.Path;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.quorate.base.log.EventCode;
import org.quorate.base.log.EventData;
import org.quorate.base.log.Level;
import org.quorate.clusterfs.log.Domain;
import org.quorate.clusterfs.log.LogSink;
import org.quorate.pmxcfs.cluster.CorosyncConfVerdict.Stance;

/**
 * Keeps the local {@code corosync.conf} in line with the one in the tree (spec 60 §8.3), with two safeguards. A file
 * that corosync would reject on any node is installed on no node, and a file that costs the ring its quorum is rolled
 * back. The object is confined to one thread, which may block.
 */
public final class CorosyncConfGuard {
    /** The local corosync. */
    public interface Corosync {
        /** Returns its current state. */
        LocalCorosyncState state();

        /** Makes corosync reload its file on all nodes of the ring. The call does not wait for the reload. */
        void reload();

        /** Returns the outcome of the last {@link #reload}. */
        ReloadStatus lastReload();
    }

    /** The progress of a reload. */
    public enum ReloadStatus {
        /** The request has not been answered yet. */
        ASKED,
        /** The local corosync has reloaded, and its new state will follow. */
        DONE,
        /** The request was refused, or there is no connection. The reason has been logged. */
        FAILED
    }

    /** The node status, through which nodes exchange their verdicts on a file. */
    public interface Peers {
        /** Sets a key of this node. */
        void publish(String key, byte[] value);

        /** Returns the values that the other online nodes have for a key, by node name. */
        Map<String, byte[]> published(String key);
    }

    private final CorosyncConfFile file;
    private final CorosyncConfValidator check;
    private final Corosync corosync;
    private final Peers peers;
    private final LogSink log;
    private final MissedReloadDetector missedReload = new MissedReloadDetector();

    private @Nullable ConfigReloadSupervisor trial;
    /**
     * The trial that resumes if the current one ends by restoring the previous file, which was itself still on trial.
     */
    private @Nullable ConfigReloadSupervisor superseded;
    /** The tree's revision that this machine refuses to install; null if there is none. */
    private @Nullable CorosyncConfRevision blocked;

    /** This node's verdict on the tree's file; null if it has not seen one. */
    private @Nullable CorosyncConfVerdict own;

    /**
     * Creates the guard for the local file.
     *
     * @param nodeName the name by which corosync finds this node in the file
     */
    public CorosyncConfGuard(Path file, String nodeName, Corosync corosync, Peers peers, LogSink log) {
        this.file = new CorosyncConfFile(file, log);
        this.check = new CorosyncConfValidator(file, nodeName);
        this.corosync = corosync;
        this.peers = peers;
        this.log = log;
    }

    private void logRefusal(String text) {
        log.log(EventData.of(EventCode.CONF_REFUSED), Domain.DCDB, Level.CRIT, text);
    }

    private void log(Level level, String text) {
        log.log(Domain.DCDB, level, text);
    }

    private static String name(CorosyncConfRevision revision) {
        return "corosync.conf version " + revision.versionText();
    }

    /**
     * Handles a new revision of the tree's file.
     *
     * @param content empty if the tree has no such file
     * @param reload whether this node changed the file, and must therefore make the cluster reload
     * @param now milliseconds on a monotonic clock
     */
    public void follow(byte[] content, boolean reload, long now) {
        CorosyncConfRevision revision = new CorosyncConfRevision(content);
        ConfigReloadSupervisor running = trial;
        if (revision.isEmpty() || (running != null && running.candidate().isSameAs(revision))) {
            return;
        }
        if (revision.version() == 0) {
            logRefusal("unable to parse cluster config_version");
            return;
        }
        CorosyncConfRevision present = file.present();
        if (present.isSameAs(revision)) {
            CorosyncConfVerdict told = own;
            if (told == null || !told.isOf(revision) || told.stance() != Stance.KEPT) {
                publishVerdict(revision, Stance.WILLING, "");
            }
        } else if (revision.isOlderThan(present)) {
            logRefusal("local corosync.conf is newer");
        } else if (revision.version() == present.version() && check.strandsThisNode(revision, present)) {
            // Somebody has renumbered the node by hand, and could not write the tree for want of quorum.
            logRefusal(
                    name(revision) + " was not installed, because it gives this node an address that the machine lacks,"
                            + " and '" + file
                            + "' has the same version with another one: correct /etc/pve/corosync.conf and raise config_version");
        } else if (present.isEmpty() || mayBeInstalled(revision)) {
            judge(revision, present, reload, now);
        }
    }

    /**
     * Returns false if this machine has already rejected or rolled back this revision or a newer one. The check is
     * skipped on a machine without a local file, because its rollback belongs to a cluster that it has left.
     */
    private boolean mayBeInstalled(CorosyncConfRevision revision) {
        CorosyncConfRevision takenBack = file.takenBack();
        if (takenBack.isEmpty() || !(revision.isOlderThan(takenBack) || revision.isSameAs(takenBack))) {
            blocked = null;
            return true;
        }
        blocked = revision;
        logRefusal(name(revision) + " was not installed, because this node has rejected or rolled back version "
                + takenBack.versionText() + ": correct /etc/pve/corosync.conf and raise config_version");
        CorosyncConfVerdict told = own;
        if (told == null || !told.isOf(revision) || told.stance() != Stance.REFUSED) {
            publishVerdict(revision, Stance.WITHDRAWN, "it was rolled back earlier");
        }
        return false;
    }

    private void judge(CorosyncConfRevision revision, CorosyncConfRevision present, boolean reload, long now) {
        CorosyncConfValidator.ValidationResult validationResult = check.judge(revision, present);
        validationResult.remarks().forEach(remark -> log(Level.WARNING, name(revision) + ": " + remark));
        String refusal = validationResult.refusal();
        if (refusal != null) {
            logRefusal(name(revision) + " was not installed, and '" + file + "' is unchanged: " + refusal
                    + " (to fix: correct /etc/pve/corosync.conf and raise config_version)");
            // The refusal is recorded so that the file is not installed at this node's next start either, when it is
            // alone and whatever was missing here exists.
            if (present.isEmpty() || file.refuse(revision)) {
                publishVerdict(revision, Stance.REFUSED, refusal);
            }
            return;
        }
        SortedMap<String, String> objections = CorosyncConfVerdict.objections(others(), revision);
        if (!objections.isEmpty() && !present.isEmpty()) {
            logRefusal(name(revision) + " was not installed: " + text(objections)
                    + " (to fix: correct /etc/pve/corosync.conf and raise config_version)");
            if (file.refuse(revision)) {
                publishVerdict(revision, Stance.WITHDRAWN, text(objections));
            }
            return;
        }
        install(revision, present, validationResult.graceSeconds(), reload, now);
    }

    private void install(
            CorosyncConfRevision revision, CorosyncConfRevision present, int graceSeconds, boolean reload, long now) {
        ConfigReloadSupervisor running = trial;
        boolean proven = running == null || running.isReverted();
        if (!file.install(revision, present, proven)) {
            return;
        }
        boolean quorate = (corosync.state().quorate() || (running != null && running.wasQuorateBefore()))
                && mayBeRolledBack(revision);
        superseded = proven ? null : running;
        // Without an older file, corosync is not running with anything, and there is nothing to roll back to.
        trial = present.version() == 0
                ? null
                : new ConfigReloadSupervisor(
                        revision, present, reload, corosync.state().loads(), quorate, graceSeconds, now);
        publishVerdict(revision, Stance.WILLING, "");
    }

    /**
     * Returns whether the revision may be rolled back automatically. It may not if that would change the votes, because
     * a split brain could result. Nor may a step of a key rotation be undone, because other nodes may no longer have the old key.
     */
    private boolean mayBeRolledBack(CorosyncConfRevision revision) {
        CorosyncConfRevision lastGood = file.lastGood();
        if (!check.countVotesAlike(revision, lastGood)) {
            log(Level.NOTICE, name(revision) + " changes the votes, so it will not be rolled back automatically");
            return false;
        }
        if (!check.haveSameSecondaryKey(revision, lastGood)) {
            log(
                    Level.NOTICE,
                    name(revision) + " is a step of a key rotation, so it will not be rolled back automatically");
            return false;
        }
        return true;
    }

    /**
     * Installs a blocked revision if the other nodes run with it. It was rolled back on this node only, perhaps before
     * a restart.
     */
    private void takeWhatOthersKeep(long now) {
        CorosyncConfRevision revision = blocked;
        if (revision == null || !CorosyncConfVerdict.isKept(others(), revision)) {
            return;
        }
        blocked = null;
        CorosyncConfRevision present = file.present();
        CorosyncConfValidator.ValidationResult validationResult = check.judge(revision, present);
        if (validationResult.refusal() == null && !revision.isOlderThan(present)) {
            log(Level.WARNING, name(revision) + " is installed after all, because other nodes run with it");
            install(revision, present, validationResult.graceSeconds(), false, now);
            corosync.reload();
        }
    }

    private void publishVerdict(CorosyncConfRevision revision, Stance stance, String reason) {
        CorosyncConfVerdict configVerdict = CorosyncConfVerdict.of(revision, stance, reason);
        if (!configVerdict.equals(own)) {
            own = configVerdict;
            peers.publish(CorosyncConfVerdict.KEY, configVerdict.encode());
        }
    }

    private SortedMap<String, CorosyncConfVerdict> others() {
        SortedMap<String, CorosyncConfVerdict> opinions = new TreeMap<>();
        peers.published(CorosyncConfVerdict.KEY)
                .forEach((node, value) -> CorosyncConfVerdict.decode(value)
                        .ifPresent(configVerdict -> opinions.put(node, configVerdict)));
        return opinions;
    }

    private static String text(SortedMap<String, String> objections) {
        return objections.entrySet().stream()
                .map(each -> each.getKey() + " " + each.getValue())
                .collect(Collectors.joining("; "));
    }

    /**
     * Checks corosync's state and advances the current trial. It must be called several times a second, unless
     * the guard is at rest.
     *
     * @param now milliseconds on a monotonic clock
     */
    public void observe(long now) {
        LocalCorosyncState state = corosync.state();
        repeatMissedReload(state, now);
        ConfigReloadSupervisor running = trial;
        if (running != null) {
            SortedMap<String, CorosyncConfVerdict> others = others();
            ConfigReloadSupervisor.Action action =
                    running.observe(new ConfigReloadSupervisor.Observation(now, state, others));
            act(running, action, others, state);
            if (running.isOver()) {
                trial = action == ConfigReloadSupervisor.Action.WITHDRAW ? superseded : null;
                superseded = null;
            }
            return;
        }
        if (state.connected()) {
            takeWhatOthersKeep(now);
        }
        CorosyncConfVerdict told = own;
        if (told != null
                && told.stance() == Stance.WILLING
                && state.connected()
                && state.quorate()
                && state.configVersion() == told.version()) {
            CorosyncConfRevision present = file.present();
            if (told.isOf(present)) {
                publishVerdict(present, Stance.KEPT, "");
            } else {
                // The file was edited by hand, and this node has no verdict on that content.
                own = null;
            }
        }
    }

    /** Returns whether {@link #observe} has nothing to do until the next call of {@link #follow}. */
    public boolean isAtRest() {
        CorosyncConfVerdict told = own;
        return trial == null && blocked == null && (told == null || told.stance() != Stance.WILLING);
    }

    private void repeatMissedReload(LocalCorosyncState state, long now) {
        CorosyncConfVerdict told = own;
        // Reading the other nodes' verdicts takes the owner thread's lock, which an idle node should avoid.
        Map<String, CorosyncConfVerdict> others =
                told != null && MissedReloadDetector.isBehind(told, state) ? others() : Map.of();
        if (!missedReload.isDue(told, state, others, now)) {
            return;
        }
        CorosyncConfRevision present = file.present();
        // A file that was edited by hand in the meantime has not been validated.
        if (told != null && told.isOf(present)) {
            log(
                    Level.NOTICE,
                    "reloading %s: other nodes run with it, but this node still runs with version %s"
                            .formatted(name(present), Long.toUnsignedString(state.configVersion())));
            corosync.reload();
        }
    }

    /**
     * Returns whether the outcome for the last revision is known: corosync runs with it, or does not and the reason has
     * been logged.
     */
    public boolean isSettled() {
        ConfigReloadSupervisor running = trial;
        ReloadStatus reload = corosync.lastReload();
        return running == null
                || running.isNotRead()
                || (reload != ReloadStatus.ASKED && running.isLoaded(corosync.state()))
                || (reload == ReloadStatus.FAILED && running.hasReloaded());
    }

    private void act(
            ConfigReloadSupervisor running,
            ConfigReloadSupervisor.Action action,
            SortedMap<String, CorosyncConfVerdict> others,
            LocalCorosyncState state) {
        CorosyncConfRevision revision = running.candidate();
        switch (action) {
            case WAIT, LEAVE -> {}
            case RELOAD -> reload(running, others);
            case TAKE_OVER -> takeOverReload(running);
            case SAY_NOT_READ ->
                log(
                        Level.WARNING,
                        "corosync has reloaded, but runs with version %s instead of %s: check that it reads '%s'"
                                .formatted(Long.toUnsignedString(state.configVersion()), revision.versionText(), file));
            case WITHDRAW -> withdraw(running, others);
            case REVERT -> revert(running);
            case TAKE_AGAIN -> reinstall(revision, state);
            case KEEP -> keep(revision);
        }
    }

    /** Announces that the revision is kept, unless the tree has a newer one by now, whose verdict takes precedence. */
    private void keep(CorosyncConfRevision revision) {
        CorosyncConfVerdict told = own;
        if (told == null || told.isOf(revision)) {
            publishVerdict(revision, Stance.KEPT, "");
        }
    }

    private void reload(ConfigReloadSupervisor running, SortedMap<String, CorosyncConfVerdict> others) {
        if (!running.silent(others).isEmpty()) {
            log(
                    Level.WARNING,
                    name(running.candidate()) + " is being reloaded without confirmation from "
                            + String.join(", ", running.silent(others)));
        }
        corosync.reload();
    }

    /**
     * Reloads a change of the votes in place of its writer. A node that boots with the new file would otherwise join a ring with the old
     * quorum, and corosync counts its new votes against that (docs/reference/differences.md 43). Other changes can wait for the writer.
     */
    private void takeOverReload(ConfigReloadSupervisor running) {
        CorosyncConfRevision revision = running.candidate();
        if (file.present().isSameAs(revision) && !check.countVotesAlike(revision, running.before())) {
            log(
                    Level.NOTICE,
                    "reloading " + name(revision) + ": it changes the votes, and its writer has not reloaded");
            corosync.reload();
        }
    }

    private void withdraw(ConfigReloadSupervisor running, SortedMap<String, CorosyncConfVerdict> others) {
        CorosyncConfRevision revision = running.candidate();
        String why = text(CorosyncConfVerdict.objections(others, revision));
        if (file.rollBack(revision, running.before())) {
            logRefusal(name(revision) + " was rolled back before the reload, and version "
                    + file.present().versionText() + " is in '" + file + "' again: " + why
                    + " (to fix: correct /etc/pve/corosync.conf and raise config_version)");
            publishVerdict(revision, Stance.WITHDRAWN, why);
        }
    }

    private void revert(ConfigReloadSupervisor running) {
        CorosyncConfRevision revision = running.candidate();
        if (file.rollBack(revision, file.lastGood())) {
            logRefusal(
                    ("quorum was lost with %s and did not return within %d s: rolled back to version %s in '%s' and reloading"
                                    + " (to fix: correct /etc/pve/corosync.conf and raise config_version)")
                            .formatted(
                                    name(revision),
                                    running.graceSeconds(),
                                    file.present().versionText(),
                                    file));
            publishVerdict(revision, Stance.WITHDRAWN, "quorum was lost with it");
            corosync.reload();
        } else {
            trial = null;
        }
    }

    private void reinstall(CorosyncConfRevision revision, LocalCorosyncState state) {
        if (file.reinstall(revision)) {
            log.log(
                    EventData.of(EventCode.CONF_INSTALLED).withAmount(revision.version()),
                    Domain.DCDB,
                    Level.CRIT,
                    name(revision) + " was reinstalled in '" + file + "' and is being reloaded: "
                            + (state.quorate()
                                    ? "the other nodes run with it"
                                    : "the rollback did not restore quorum, so the file was not the cause, or only this node"
                                            + " rolled back"));
            publishVerdict(revision, Stance.WILLING, "");
            corosync.reload();
        }
    }
}
