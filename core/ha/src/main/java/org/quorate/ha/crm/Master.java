package org.quorate.ha.crm;

import static java.util.Objects.requireNonNull;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.quorate.ha.HaException;
import org.quorate.ha.HaTimes;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.config.Groups;
import org.quorate.ha.config.HaSettings;
import org.quorate.ha.config.RequestedState;
import org.quorate.ha.config.Resource;
import org.quorate.ha.config.Resources;
import org.quorate.ha.config.Rule;
import org.quorate.ha.config.SectionFile;
import org.quorate.ha.fencing.LeaseMode;
import org.quorate.ha.fencing.LockWatch;
import org.quorate.ha.fencing.PartitionAuthority;
import org.quorate.ha.fencing.StatusReader;
import org.quorate.ha.fencing.TakeoverJudge;
import org.quorate.ha.placement.Balancer;
import org.quorate.ha.placement.CompiledRules;
import org.quorate.ha.placement.NodeSelector;
import org.quorate.ha.placement.Usage;
import org.quorate.ha.spi.HaEnvironment;
import org.quorate.ha.spi.VoteStatus;
import org.quorate.ha.status.Disarm;
import org.quorate.ha.status.FenceWait;
import org.quorate.ha.status.FencingReport;
import org.quorate.ha.status.GuardReport;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.NodeState;
import org.quorate.ha.status.QuorumRelaxation;
import org.quorate.ha.status.RunState;
import org.quorate.ha.status.ServiceEntry;
import org.quorate.ha.status.ServiceState;

/** The work of the CRM that holds the manager lock (spec 75 §4). It works from memory, and overwrites manager_status in each round. */
final class Master {
    /** This is a little less than a round, so that jitter skips no regular one. */
    private static final long BALANCE_INTERVAL_MILLIS = HaTimes.ROUND - 1000;

    private final HaEnvironment env;
    private final PartitionAuthority authority;
    private final ManagerStatus status;
    private final NodeStates nodes;
    private final LrmReports reports;
    private final ReportWatch watch;
    private final GroupMigration groupMigration;
    private final TakeoverJudge judge;
    private final PowerFencing power;
    private final Fencing fencing;
    private final LeaseMode leases;
    private final Balancer balancer;
    private final FenceDeviceMonitor devices;
    private @Nullable StatusRebuild rebuild;

    /** Whether the version of the status has a term that this master has begun. */
    private boolean hasOwnTerm;

    private String scheduler;
    private CompiledRules rules = CompiledRules.of(List.of(), Set.of());
    private Set<String> namedByDamagedRules = Set.of();
    private String compiledDigests = "";
    private SortedSet<String> unprobed = new TreeSet<>();
    private QuorumRelaxation relaxation = QuorumRelaxation.NONE;
    private boolean fullyDisarmed;
    private boolean wantsToMoveGuests;
    private boolean isBusy;
    private long balanceDueAt = Long.MIN_VALUE;

    /** Whether a successor may have read that this master can be replaced at once. */
    private boolean isReplaceable;

    Master(
            HaEnvironment env,
            LockWatch locks,
            PartitionAuthority authority,
            LeaseMode leases,
            StatusReader.Reading inherited) {
        this.leases = leases;
        this.env = env;
        this.authority = authority;
        status = inherited.status();
        // A status without a version comes from Proxmox's master. It is current, and must not start a rebuild.
        if (!inherited.isOutdated() && env.policy().hasTerms()) {
            status.version = leases.newest();
        }
        // Until this master's first write, others read its predecessor's word, and may replace it without waiting.
        isReplaceable = status.isMasterReplaceable() && leases.isPossible();
        status.fencing = null;
        status.unknownRequests.forEach((node, requests) -> requests.keySet()
                .forEach(name -> status.noteNotUnderstood(
                        env.clock().epochSeconds(),
                        "the request '" + name + "' for node " + node,
                        "it has no effect")));
        reports = new LrmReports(env);
        watch = new ReportWatch(env, status, reports);
        devices = new FenceDeviceMonitor(env, status, leases);
        nodes = new NodeStates(
                env,
                status,
                leases,
                reports,
                authority,
                node -> isConfirmedOff(node) || devices.offSince(node).isPresent());
        groupMigration = new GroupMigration(env, status);
        judge = new TakeoverJudge(env, locks, authority, leases);
        power = new PowerFencing(env, authority, leases, status, devices);
        fencing = new Fencing(env, status, judge, power);
        balancer = new Balancer(env.log());
        scheduler = env.settings().scheduler();
        if (!scheduler.equals("basic")) {
            env.log().info("using scheduler mode '" + scheduler + "'");
        }
    }

    /** Returns whether the next round needs a watchdog. With leases, only the recovery of a guest does. */
    boolean needsWatchdog() {
        return !leases.isOn() || wantsToMoveGuests;
    }

    /** Returns whether the last round has changed something, or waits for something that comes soon. */
    boolean isBusy() {
        return isBusy;
    }

    /** Returns whether a round would now recover a service. */
    boolean canRecover() {
        return wantsToMoveGuests || fencing.hasNewProof() || devices.hasNews();
    }

    /** Returns whether a round would now take the next step for a host service. */
    boolean hasNews() {
        return watch.hasNews();
    }

    ManagerStatus status() {
        return status;
    }

    boolean isFullyDisarmed() {
        return fullyDisarmed;
    }

    /**
     * Does one round.
     *
     * @param renewedAtMillis when the last renewal of the manager lock began
     * @param isGuarded whether the master has a watchdog. Without one and without leases, the commands are left for a later round.
     * @throws HaException if the round fails; what it has changed in memory stays
     */
    void round(long renewedAtMillis, boolean isGuarded) {
        wantsToMoveGuests = false;
        power.beginRound();
        if (env.policy().demandsProof()) {
            devices.round();
        }
        if (env.policy().hasTerms()) {
            advanceVersion();
        }
        SortedMap<String, Boolean> members = env.view().members();
        boolean membersChanged = !members.keySet().equals(status.nodes.keySet());
        reports.read(
                env.policy().checksHostFitness()
                        ? union(status.nodes.keySet(), members.keySet())
                        : status.nodes.keySet());
        reports.excludeHosts(power.runningAgents().keySet());
        nodes.update(members);
        NodeState own = status.stateOf(env.node());
        // Under the safe policy a node can wait in the state fence without being reset, and may be the only one left to
        // end that.
        if (own != NodeState.ONLINE
                && own != NodeState.MAINTENANCE
                && !(own == NodeState.FENCE && env.policy().demandsProof())) {
            env.log().info("master seems offline");
            return;
        }
        Round round = prepare(membersChanged);
        // The term does not stop a rename. A master that is paused just before one could move the file of a guest that
        // its successor has already started elsewhere. So it first needs a watchdog, and a written status that makes
        // successors wait for it.
        round.mayMoveGuests = isGuarded && !isReplaceable;
        if (rebuild != null) {
            advanceRebuild(round, rebuild);
        } else if (!manage(round, renewedAtMillis, isGuarded)) {
            return;
        }
        wantsToMoveGuests = round.wantsToMoveGuests;
        watch.noteHandled(round.configured);
        isBusy = round.hasChanged || !unprobed.isEmpty() || fencing.waiting().containsValue(FenceWait.POWER);
        write(renewedAtMillis);
    }

    /**
     * Gives the next write its version, and begins a rebuild if a node has seen a newer one. A master that may have old files without
     * knowing it keeps their version, because a new one would make them look current.
     */
    private void advanceVersion() {
        boolean needsRebuild = status.version.isOlderThan(leases.newest()) || (status.isRebuilding && rebuild == null);
        if (!mayAdvanceVersion()) {
            // Another partition may begin a term meanwhile. If this master later went on counting in its old term, its
            // statuses would seem outdated.
            hasOwnTerm = false;
            HaException.require(
                    !needsRebuild, "manager_status is out of date, and this partition may not rebuild it yet");
            return;
        }
        // The status may put services on nodes that have long handed them on. Starting them there would run them twice.
        if (needsRebuild) {
            boolean mayBeOld = !hasOwnTerm || status.version.isOlderThan(leases.newest());
            env.log()
                    .warn((mayBeOld ? "manager_status is older than what a node has seen" : "a guest's file has moved")
                            + ", asking all nodes which services they run");
            status.isRebuilding = true;
            rebuild = new StatusRebuild(env, authority, leases, mayBeOld);
        }
        status.version = hasOwnTerm && !needsRebuild
                ? status.version.next()
                : status.version.max(leases.newest()).nextTerm(env.clock().epochSeconds());
        hasOwnTerm = true;
        leases.noteWriting(status.version);
    }

    private boolean mayAdvanceVersion() {
        try {
            VoteStatus votes = env.view().votes();
            return (hasOwnTerm || authority.hasHeardOthers()) && authority.isHeld(votes) && authority.isUpToDate(votes);
        } catch (HaException failure) {
            env.log().warn("unable to read the votes - " + failure.getMessage());
            return false;
        }
    }

    private void advanceRebuild(Round round, StatusRebuild present) {
        fencing.reset(round);
        unprobed = present.advance(round);
        if (!status.isRebuilding) {
            rebuild = null;
        }
    }

    /** Carries out the commands and moves the services on. Returns false if the status is not to be written. */
    private boolean manage(Round round, long renewedAtMillis, boolean isGuarded) {
        noteUnprotectedServices(round);
        power.collectLateCalls();
        status.imbalance = Balancer.imbalance(round.selector.usage());
        status.notUnderstood = status.notUnderstood.stream()
                .filter(each -> !each.hasExpired(env.clock().epochSeconds()))
                .toList();
        CrmCommands commands = new CrmCommands(round);
        // A command can arm HA and so assign services. Without a watchdog or a lease, it waits for the round that has
        // opened one.
        if (isGuarded || leases.isOn()) {
            for (String command : takeCommands()) {
                if (!devices.accept(command)) {
                    commands.execute(command);
                }
            }
        }
        Disarm disarm = status.disarm;
        if (disarm == null) {
            balance(round, commands);
            unprobed = UnitAdoption.adopt(round, this::isConfirmedOff);
            settle(round, status.services.keySet(), renewedAtMillis);
        } else if (disarm.ignoresServices() || disarm.mode().equals("freeze")) {
            Disarming disarming = new Disarming(round);
            // A service that is frozen in the middle of a recovery or a move would be left on a node that may not be
            // its own.
            SortedSet<String> deferring = disarming.deferringServices();
            disarming.suspend(disarm, deferring);
            if (deferring.isEmpty()) {
                fullyDisarmed = disarming.complete(disarm);
            } else {
                settle(round, deferring, renewedAtMillis);
            }
        } else {
            env.log().error("unknown disarm-mode '" + disarm.mode() + "', ignoring");
            round.noteNotUnderstood(
                    "the disarm mode '" + disarm.mode() + "'", "no service is managed until HA is armed");
            return env.policy().toleratesUnknownStates();
        }
        return true;
    }

    /** The hold duration is a number of regular rounds, so early rounds must not count. */
    private void balance(Round round, CrmCommands commands) {
        long now = env.clock().monotonicMillis();
        if (now < balanceDueAt && env.policy().demandsProof()) {
            return;
        }
        balanceDueAt = now + BALANCE_INTERVAL_MILLIS;
        balancer.balance(
                        round.selector,
                        round.settings,
                        sid -> round.resource(sid).autoRebalance()
                                && !namedByDamagedRules.contains(sid)
                                && !round.isHeldBack(sid))
                .ifPresent(commands::requestMove);
    }

    /**
     * Records the services that a silent node has left running without protection. If a backup later brings back an lrm_status that says
     * "armed" or "leased", that node cannot correct it, and the master would recover services that still run.
     */
    private void noteUnprotectedServices(Round round) {
        status.services.forEach((sid, entry) -> {
            GuardReport guard = reports.of(entry.node).guard();
            boolean isSilent = !env.view().isPresent(entry.node) || reports.silenceOf(entry.node) > 3 * HaTimes.ROUND;
            if (entry.state == ServiceState.FREEZE
                    && isSilent
                    && guard != null
                    && guard.running().contains(sid)) {
                round.setRunState(entry, RunState.UNKNOWN);
            }
        });
    }

    private static SortedSet<String> union(Set<String> some, Set<String> others) {
        SortedSet<String> all = new TreeSet<>(some);
        all.addAll(others);
        return all;
    }

    private Round prepare(boolean membersChanged) {
        HaSettings settings = env.settings();
        if (!settings.scheduler().equals(scheduler)) {
            env.log().info("switching scheduler mode from '" + scheduler + "' to '" + settings.scheduler() + "'");
            scheduler = settings.scheduler();
        }
        groupMigration.round();
        Resources configured = env.store().readResources();
        Groups groups = env.store().readGroups();
        SortedMap<String, Resource> resources = new TreeMap<>(configured.bySid());
        if (status.disarm == null || rebuild != null) {
            updateEntries(resources);
        }
        Usage usage = new Usage(status, scheduler, () -> env.view().loadFigures(scheduler), env.log());
        resources.replaceAll((_, resource) -> groups.apply(resource));
        SectionFile rulesFile = env.store().readRules();
        String digests = rulesFile.digest() + groups.file().digest() + configured.digest();
        if (membersChanged || !digests.equals(compiledDigests)) {
            rules = CompiledRules.of(
                    configured
                            .order()
                            .withImpliedRules(Rule.enabledIn(groups.impliedRules(rulesFile, resources.values()))),
                    status.nodes.keySet());
            namedByDamagedRules = rulesFile.wordsOfDamage();
            rules.dropped()
                    .forEach((rule, reasons) -> reasons.forEach(
                            reason -> env.log().info("Drop rule '" + rule + "', because " + reason + ".")));
            compiledDigests = digests;
        }
        return new Round(
                env,
                authority,
                nodes,
                reports,
                settings,
                resources,
                configured,
                leases,
                new NodeSelector(
                        status, rules, usage, (sid, node) -> !configured.isPinned(sid) && reports.canHost(sid, node)));
    }

    private void updateEntries(SortedMap<String, Resource> resources) {
        resources.forEach((sid, resource) -> {
            if (resource.isManaged() && !resource.isHeld() && !status.services.containsKey(sid)) {
                add(sid, resource);
            }
        });
        for (String sid : List.copyOf(status.services.keySet())) {
            Resource resource = resources.get(sid);
            if (resource == null || !resource.isManaged()) {
                env.log()
                        .info("removing stale service '" + sid + "' ("
                                + (resource == null ? "no config" : "ignored state requested") + ")");
                status.services.remove(sid);
                if (resource == null && !ServiceIds.isHostService(sid)) {
                    env.store().dropCheck(sid);
                }
            }
        }
    }

    private void add(String sid, Resource resource) {
        String home = resource.home();
        if (ServiceIds.isHostService(sid)) {
            env.log().info("adding new service '" + sid + "', asking all nodes whether they run it");
            // No file ties a unit to a node, so it may already run on any of them.
            ServiceEntry entry = new ServiceEntry(ServiceState.REQUEST_START, env.node(), Round.newUid(env));
            entry.runState = RunState.PROBING;
            status.services.put(sid, entry);
        } else if (home != null) {
            env.log().info("adding new service '" + sid + "' on node '" + home + "'");
            ServiceState state =
                    resource.state() == RequestedState.STARTED ? ServiceState.REQUEST_START : ServiceState.REQUEST_STOP;
            status.services.put(sid, new ServiceEntry(state, home, Round.newUid(env)));
        }
    }

    private List<String> takeCommands() {
        try {
            return env.store().takeCommands();
        } catch (HaException failure) {
            if (!env.policy().retriesFailedReads()) {
                throw failure;
            }
            // A node that died with the lock of the commands must not delay its own recovery.
            env.log().warn("unable to take the CRM commands, trying again in the next round - " + failure.getMessage());
            return List.of();
        }
    }

    private boolean isConfirmedOff(String node) {
        try {
            return env.policy().demandsProof() && !env.view().isPresent(node) && authority.isConfirmedOff(node);
        } catch (HaException failure) {
            env.log()
                    .warn("unable to read whether node '" + node + "' is confirmed to be off - "
                            + failure.getMessage());
            return false;
        }
    }

    /** Makes passes over these services until nothing changes any more. */
    private void settle(Round round, Set<String> sids, long renewedAtMillis) {
        fullyDisarmed = false;
        if (status.disarm == null) {
            fenceUnmanagedOfNodesThatAreOff(round);
        }
        boolean changed = true;
        while (changed) {
            changed = false;
            for (String sid : sids) {
                changed |= ServiceSteps.step(round, sid, requireNonNull(status.services.get(sid)));
            }
            changed |= fencing.pass(round, renewedAtMillis);
        }
    }

    /**
     * A node that went down for a reboot may never return. Its services wait in the state {@code freeze} without a limit, unless the
     * operator confirms that it is off.
     */
    private void fenceUnmanagedOfNodesThatAreOff(Round round) {
        Map<String, Boolean> off = new HashMap<>();
        status.services.forEach((sid, entry) -> {
            if (entry.state == ServiceState.FREEZE && off.computeIfAbsent(entry.node, this::isConfirmedOff)) {
                round.change(sid, entry, ServiceState.FENCE);
            }
        });
    }

    private void write(long renewedAtMillis) {
        status.masterNode = env.node();
        status.timestamp = env.clock().epochSeconds();
        if (env.policy().demandsProof()) {
            env.store().keepLastGood(status.version.term());
            updateRelaxation();
            status.fencing = new FencingReport(relaxation, fencing.waiting(), unprobed, !needsWatchdog());
            status.switchingOff.clear();
            status.switchingOff.putAll(power.runningAgents());
            // This master was paused, and has no proof that it still holds the lock. Its status could undo a
            // successor's recoveries.
            if (env.clock().monotonicMillis() - renewedAtMillis > HaTimes.CLIENT_TIMEOUT) {
                throw new HaException("the round took so long that another node may be master by now");
            }
        }
        // A write that reports a failure may still have taken effect. Until one succeeds, the master assumes that
        // successors do not wait for it, and moves no guest.
        isReplaceable |= status.isMasterReplaceable();
        env.store().writeManagerStatus(status);
        isReplaceable = status.isMasterReplaceable();
        if (env.policy().demandsProof()) {
            leases.noteSeen(status.version);
            judge.statusWritten(status);
        }
        if (rebuild != null) {
            rebuild.statusWritten();
        }
        power.statusWritten();
    }

    private void updateRelaxation() {
        try {
            QuorumRelaxation present = env.view().votes().relaxation();
            if (present != relaxation && present != QuorumRelaxation.NONE) {
                env.log().warn("there is no takeover by watchdog, because " + present.reason());
            }
            relaxation = present;
        } catch (HaException failure) {
            env.log().warn("unable to read the votes - " + failure.getMessage());
        }
    }
}
