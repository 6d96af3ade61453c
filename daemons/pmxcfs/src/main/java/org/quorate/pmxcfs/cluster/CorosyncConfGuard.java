package org.quorate.pmxcfs.cluster;

import java.nio.file.Path;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.quorate.base.log.Level;
import org.quorate.clusterfs.log.Domain;
import org.quorate.clusterfs.log.LogSink;
import org.quorate.pmxcfs.cluster.Opinion.Stance;

/**
 * Keeps the local {@code corosync.conf} in line with the one in the tree (spec 60 §8.3), with two safeguards. A file
 * that corosync would reject on any node is installed on no node, and a file that costs the ring its quorum is rolled
 * back. The object is confined to one thread, which may block.
 */
public final class CorosyncConfGuard {
    /** The local corosync. */
    public interface Engine {
        /** Returns its current state. */
        EngineState state();

        /** Makes corosync reload its file on all nodes of the ring. The call does not wait for the reload. */
        void reload();

        /** Returns the outcome of the last {@link #reload}. */
        Reload lastReload();
    }

    /** The progress of a reload. */
    public enum Reload {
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
        void tell(String key, byte[] value);

        /** Returns the values that the other online nodes have for a key, by node name. */
        Map<String, byte[]> told(String key);
    }

    private final CorosyncConfFile file;
    private final ConfigurationCheck check;
    private final Engine engine;
    private final Peers peers;
    private final LogSink log;
    private final MissedReload missedReload = new MissedReload();

    private @Nullable ReloadTrial trial;
    /**
     * The trial that resumes if the current one ends by restoring the previous file, which was itself still on trial.
     */
    private @Nullable ReloadTrial superseded;
    /** The tree's revision that this machine refuses to install; null if there is none. */
    private @Nullable Candidate blocked;

    /** This node's verdict on the tree's file; null if it has not seen one. */
    private @Nullable Opinion own;

    /**
     * Creates the guard for the local file.
     *
     * @param nodeName the name by which corosync finds this node in the file
     */
    public CorosyncConfGuard(Path file, String nodeName, Engine engine, Peers peers, LogSink log) {
        this.file = new CorosyncConfFile(file, log);
        this.check = new ConfigurationCheck(file, nodeName);
        this.engine = engine;
        this.peers = peers;
        this.log = log;
    }

    private void log(Level level, String text) {
        log.log(Domain.DCDB, level, text);
    }

    private static String name(Candidate candidate) {
        return "corosync.conf version " + candidate.versionText();
    }

    /**
     * Handles a new revision of the tree's file.
     *
     * @param content empty if the tree has no such file
     * @param reload whether this node changed the file, and must therefore make the cluster reload
     * @param now milliseconds on a monotonic clock
     */
    public void follow(byte[] content, boolean reload, long now) {
        Candidate candidate = new Candidate(content);
        ReloadTrial running = trial;
        if (candidate.isEmpty() || (running != null && running.candidate().isSameAs(candidate))) {
            return;
        }
        if (candidate.version() == 0) {
            log(Level.CRIT, "unable to parse cluster config_version");
            return;
        }
        Candidate present = file.present();
        if (present.isSameAs(candidate)) {
            Opinion told = own;
            if (told == null || !told.isOf(candidate) || told.stance() != Stance.KEPT) {
                tell(candidate, Stance.WILLING, "");
            }
        } else if (candidate.isOlderThan(present)) {
            log(Level.CRIT, "local corosync.conf is newer");
        } else if (present.isEmpty() || mayBeTaken(candidate)) {
            judge(candidate, present, reload, now);
        }
    }

    /**
     * Returns false if this machine has already rejected or rolled back this revision or a newer one. The check is
     * skipped on a machine without a local file, because its rollback belongs to a cluster that it has left.
     */
    private boolean mayBeTaken(Candidate candidate) {
        Candidate takenBack = file.takenBack();
        if (takenBack.isEmpty() || !(candidate.isOlderThan(takenBack) || candidate.isSameAs(takenBack))) {
            blocked = null;
            return true;
        }
        blocked = candidate;
        log(
                Level.CRIT,
                name(candidate) + " was not installed, because this node has rejected or rolled back version "
                        + takenBack.versionText() + ": correct /etc/pve/corosync.conf and raise config_version");
        Opinion told = own;
        if (told == null || !told.isOf(candidate) || told.stance() != Stance.REFUSED) {
            tell(candidate, Stance.WITHDRAWN, "it was rolled back earlier");
        }
        return false;
    }

    private void judge(Candidate candidate, Candidate present, boolean reload, long now) {
        ConfigurationCheck.Judgement judgement = check.judge(candidate, present);
        judgement.remarks().forEach(remark -> log(Level.WARNING, name(candidate) + ": " + remark));
        String refusal = judgement.refusal();
        if (refusal != null) {
            log(
                    Level.CRIT,
                    name(candidate) + " was not installed, and '" + file + "' is unchanged: " + refusal
                            + " (to fix: correct /etc/pve/corosync.conf and raise config_version)");
            // The refusal is recorded so that the file is not installed at this node's next start either, when it is
            // alone and whatever was missing here exists.
            if (present.isEmpty() || file.refuse(candidate)) {
                tell(candidate, Stance.REFUSED, refusal);
            }
            return;
        }
        SortedMap<String, String> objections = Opinion.objections(others(), candidate);
        if (!objections.isEmpty() && !present.isEmpty()) {
            log(
                    Level.CRIT,
                    name(candidate) + " was not installed: " + text(objections)
                            + " (to fix: correct /etc/pve/corosync.conf and raise config_version)");
            if (file.refuse(candidate)) {
                tell(candidate, Stance.WITHDRAWN, text(objections));
            }
            return;
        }
        take(candidate, present, judgement.graceSeconds(), reload, now);
    }

    private void take(Candidate candidate, Candidate present, int graceSeconds, boolean reload, long now) {
        ReloadTrial running = trial;
        boolean proven = running == null || running.isReverted();
        if (!file.take(candidate, present, proven)) {
            return;
        }
        boolean quorate = (engine.state().quorate() || (running != null && running.wasQuorateBefore()))
                && mayBeTakenBack(candidate);
        superseded = proven ? null : running;
        // Without an older file, corosync is not running with anything, and there is nothing to roll back to.
        trial = present.version() == 0
                ? null
                : new ReloadTrial(candidate, present, reload, engine.state().loads(), quorate, graceSeconds, now);
        tell(candidate, Stance.WILLING, "");
    }

    /**
     * Returns whether the revision may be rolled back automatically. It may not if that would change the votes, because
     * a split brain could result.
     */
    private boolean mayBeTakenBack(Candidate candidate) {
        boolean same = check.countVotesAlike(candidate, file.lastGood());
        if (!same) {
            log(Level.NOTICE, name(candidate) + " changes the votes, so it will not be rolled back automatically");
        }
        return same;
    }

    /**
     * Installs a blocked revision if the other nodes run with it. It was rolled back on this node only, perhaps before
     * a restart.
     */
    private void takeWhatOthersKeep(long now) {
        Candidate candidate = blocked;
        if (candidate == null || !Opinion.isKept(others(), candidate)) {
            return;
        }
        blocked = null;
        Candidate present = file.present();
        ConfigurationCheck.Judgement judgement = check.judge(candidate, present);
        if (judgement.refusal() == null && !candidate.isOlderThan(present)) {
            log(Level.WARNING, name(candidate) + " is installed after all, because other nodes run with it");
            take(candidate, present, judgement.graceSeconds(), false, now);
            engine.reload();
        }
    }

    private void tell(Candidate candidate, Stance stance, String reason) {
        Opinion opinion = Opinion.of(candidate, stance, reason);
        if (!opinion.equals(own)) {
            own = opinion;
            peers.tell(Opinion.KEY, opinion.encode());
        }
    }

    private SortedMap<String, Opinion> others() {
        SortedMap<String, Opinion> opinions = new TreeMap<>();
        peers.told(Opinion.KEY)
                .forEach((node, value) -> Opinion.decode(value).ifPresent(opinion -> opinions.put(node, opinion)));
        return opinions;
    }

    private static String text(SortedMap<String, String> objections) {
        return objections.entrySet().stream()
                .map(each -> each.getKey() + " " + each.getValue())
                .collect(Collectors.joining("; "));
    }

    /**
     * Checks corosync's state and advances the current trial. It must be called several times a second.
     *
     * @param now milliseconds on a monotonic clock
     */
    public void observe(long now) {
        EngineState state = engine.state();
        repeatMissedReload(state, now);
        ReloadTrial running = trial;
        if (running != null) {
            SortedMap<String, Opinion> others = others();
            ReloadTrial.Step step = running.observe(new ReloadTrial.Sight(now, state, others));
            act(running, step, others, state);
            if (running.isOver()) {
                trial = step == ReloadTrial.Step.WITHDRAW ? superseded : null;
                superseded = null;
            }
            return;
        }
        if (state.connected()) {
            takeWhatOthersKeep(now);
        }
        Opinion told = own;
        if (told != null
                && told.stance() == Stance.WILLING
                && state.connected()
                && state.quorate()
                && state.configVersion() == told.version()) {
            Candidate present = file.present();
            if (told.isOf(present)) {
                tell(present, Stance.KEPT, "");
            } else {
                // The file was edited by hand, and this node has no verdict on that content.
                own = null;
            }
        }
    }

    private void repeatMissedReload(EngineState state, long now) {
        Opinion told = own;
        // Reading the other nodes' verdicts takes the owner thread's lock, which an idle node should avoid.
        Map<String, Opinion> others = told != null && MissedReload.isBehind(told, state) ? others() : Map.of();
        if (!missedReload.isDue(told, state, others, now)) {
            return;
        }
        Candidate present = file.present();
        // A file that was edited by hand in the meantime has not been validated.
        if (told != null && told.isOf(present)) {
            log(
                    Level.NOTICE,
                    "reloading %s: other nodes run with it, but this node still runs with version %s"
                            .formatted(name(present), Long.toUnsignedString(state.configVersion())));
            engine.reload();
        }
    }

    /**
     * Returns whether the outcome for the last revision is known: corosync runs with it, or does not and the reason has
     * been logged.
     */
    public boolean isSettled() {
        ReloadTrial running = trial;
        Reload reload = engine.lastReload();
        return running == null
                || running.isNotRead()
                || (reload != Reload.ASKED && running.isLoaded(engine.state()))
                || (reload == Reload.FAILED && running.hasReloaded());
    }

    private void act(ReloadTrial running, ReloadTrial.Step step, SortedMap<String, Opinion> others, EngineState state) {
        Candidate candidate = running.candidate();
        switch (step) {
            case WAIT, LEAVE -> {}
            case RELOAD -> reload(running, others);
            case SAY_NOT_READ ->
                log(
                        Level.WARNING,
                        "corosync has reloaded, but runs with version %s instead of %s: check that it reads '%s'"
                                .formatted(
                                        Long.toUnsignedString(state.configVersion()), candidate.versionText(), file));
            case WITHDRAW -> withdraw(running, others);
            case REVERT -> revert(running);
            case TAKE_AGAIN -> takeAgain(candidate, state);
            case KEEP -> keep(candidate);
        }
    }

    /** Announces that the revision is kept, unless the tree has a newer one by now, whose verdict takes precedence. */
    private void keep(Candidate candidate) {
        Opinion told = own;
        if (told == null || told.isOf(candidate)) {
            tell(candidate, Stance.KEPT, "");
        }
    }

    private void reload(ReloadTrial running, SortedMap<String, Opinion> others) {
        if (!running.silent(others).isEmpty()) {
            log(
                    Level.WARNING,
                    name(running.candidate()) + " is being reloaded without confirmation from "
                            + String.join(", ", running.silent(others)));
        }
        engine.reload();
    }

    private void withdraw(ReloadTrial running, SortedMap<String, Opinion> others) {
        Candidate candidate = running.candidate();
        String why = text(Opinion.objections(others, candidate));
        if (file.takeBack(candidate, running.before())) {
            log(
                    Level.CRIT,
                    name(candidate) + " was rolled back before the reload, and version "
                            + file.present().versionText() + " is in '" + file + "' again: " + why
                            + " (to fix: correct /etc/pve/corosync.conf and raise config_version)");
            tell(candidate, Stance.WITHDRAWN, why);
        }
    }

    private void revert(ReloadTrial running) {
        Candidate candidate = running.candidate();
        if (file.takeBack(candidate, file.lastGood())) {
            log(
                    Level.CRIT,
                    ("quorum was lost with %s and did not return within %d s: rolled back to version %s in '%s' and reloading"
                                    + " (to fix: correct /etc/pve/corosync.conf and raise config_version)")
                            .formatted(
                                    name(candidate),
                                    running.graceSeconds(),
                                    file.present().versionText(),
                                    file));
            tell(candidate, Stance.WITHDRAWN, "quorum was lost with it");
            engine.reload();
        } else {
            trial = null;
        }
    }

    private void takeAgain(Candidate candidate, EngineState state) {
        if (file.takeAgain(candidate)) {
            log(
                    Level.CRIT,
                    name(candidate) + " was reinstalled in '" + file + "' and is being reloaded: "
                            + (state.quorate()
                                    ? "the other nodes run with it"
                                    : "the rollback did not restore quorum, so the file was not the cause, or only this node"
                                            + " rolled back"));
            tell(candidate, Stance.WILLING, "");
            engine.reload();
        }
    }
}
