package org.quorate.management.ha;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.quorate.ha.HaException;
import org.quorate.ha.config.ClusterOptions;
import org.quorate.ha.config.HaSettings;
import org.quorate.ha.config.Rule;
import org.quorate.ha.config.SectionFile;
import org.quorate.ha.config.SectionFormat;
import org.quorate.ha.config.StartOrder;
import org.quorate.ha.lease.Roster;
import org.quorate.ha.placement.CompiledRules;
import org.quorate.ha.placement.RuleChecks;
import org.quorate.ha.placement.StandbyData;
import org.quorate.ha.status.GuardReport;
import org.quorate.ha.status.LrmStatus;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.Objections;
import org.quorate.ha.status.OffConfirmation;
import org.quorate.ha.status.ServiceEntry;
import org.quorate.ha.status.ServiceState;
import org.quorate.ha.store.ConfigurationReader;
import org.quorate.ha.store.PveStore;
import org.quorate.management.OperationException;
import org.quorate.management.OperatorConsole;
import org.quorate.management.ValidatedParameters;
import org.quorate.management.host.StaleFiles;
import org.quorate.management.peer.ApiJson;

/** The files of the HA manager as one operation sees them, with the checks that several operations share. */
final class HaFiles {
    final PveStore store;
    final ClusterMembers members;

    /** Whether the caller is root. Any other sees no secrets, and chooses nothing that root runs. */
    final boolean isRoot;

    private final HaHost host;
    private final OperatorConsole console;

    private HaFiles(HaHost host, OperatorConsole console, boolean isRoot) {
        this.isRoot = isRoot;
        this.host = host;
        this.console = console;
        this.members = ClusterMembers.read(host.files());
        this.store = new PveStore(host.files(), members::guestHomes, host.clock(), console::warn);
    }

    /** Runs a query on the present files, and turns its failure into a message for the operator. */
    static <T> T query(HaHost host, OperatorConsole console, Function<HaFiles, T> work) throws OperationException {
        return query(host, console, true, work);
    }

    static <T> T query(HaHost host, OperatorConsole console, boolean isRoot, Function<HaFiles, T> work)
            throws OperationException {
        try {
            return work.apply(new HaFiles(host, console, isRoot));
        } catch (HaException e) {
            if (e.getCause() instanceof OperationException refusal
                    && refusal.kind() == OperationException.Kind.FORBIDDEN) {
                throw refusal;
            }
            throw new OperationException(codeOf(e), String.valueOf(e.getMessage()));
        } catch (UncheckedIOException e) {
            throw OperationException.of(e);
        }
    }

    /** Returns the failure that {@link #query} reports as a lack of permission. */
    static HaException onlyRootCan(String action) {
        return new HaException(action, HaOperations.onlyRootCan(action));
    }

    private static OperationException.Code codeOf(Throwable failure) {
        return switch (failure.getCause()) {
            case OperationException coded -> coded.code();
            case HaException wrapped -> codeOf(wrapped);
            case null, default -> OperationException.Code.OTHER;
        };
    }

    static void use(HaHost host, OperatorConsole console, Consumer<HaFiles> work) throws OperationException {
        HaFiles _ = query(host, console, files -> {
            work.accept(files);
            return files;
        });
    }

    HaAssignments assignments() {
        return new HaAssignments(store.readResources(), store.readManagerStatus());
    }

    boolean isLocked(String lock) {
        return host.files().modificationTime("priv/lock/" + lock).isPresent();
    }

    String bootId() {
        return host.bootId().get();
    }

    /** Returns whether the node was confirmed to be off, and a member that would have seen it return has run ever since. */
    boolean isConfirmedOff(String node) {
        return isConfirmedOff(node, requiredLrmStatus(node));
    }

    private boolean isConfirmedOff(String node, LrmStatus lrm) {
        OffConfirmation confirmation = store.readConfirmations().get(node);
        return confirmation != null
                && !members.presence().getOrDefault(node, false)
                && confirmation.lrmTimestamp() == lrm.timestamp()
                && confirmation.observers().entrySet().stream()
                        .anyMatch(boot -> isStillUp(boot.getKey(), boot.getValue()));
    }

    private boolean isStillUp(String node, String boot) {
        if (node.equals(members.localNode())) {
            return boot.equals(bootId());
        }
        GuardReport guard =
                members.presence().getOrDefault(node, false) ? lrmStatus(node).guard() : null;
        return guard != null && guard.boot().equals(boot);
    }

    /** Returns the parameter {@code sid}, in which a bare number stands for the guest that has it. */
    String sid(ValidatedParameters parameters) {
        String sid = parameters.text("sid");
        return sid.contains(":")
                ? sid
                : members.guest(sid)
                        .orElseThrow(() ->
                                new HaException("unable to detect SID from VMID - VM/CT " + sid + " does not exist"));
    }

    /** Does the work under the lock {@code domain-ha}, and puts {@code failure} before the message of an error. */
    void change(String failure, Runnable work) {
        try {
            if (!members.isQuorate()) {
                throw new HaException("cfs-lock 'domain-ha' error: no quorum!");
            }
            store.locked(work);
        } catch (HaException e) {
            throw new HaException(failure + e.getMessage(), e);
        }
    }

    /** Requires that the manager that last ran on each node is Quorate's, because any of them can become master. */
    void requireQuorateManagers(String what) {
        for (String node : members.presence().keySet()) {
            LrmStatus lrm = requiredLrmStatus(node);
            HaException.require(
                    lrm.equals(LrmStatus.MISSING) || lrm.isByQuorate(),
                    "the HA manager that last ran on node '" + node + "' is that of Proxmox VE, and does not know "
                            + what + "; switch that node to Quorate's manager first");
        }
    }

    boolean hasGroups() {
        return !store.readGroups().file().sections().isEmpty();
    }

    /** Refuses a command for a service that could not be started again, because its section or one of its group is damaged. */
    void requireNotPinned(String sid) {
        if (store.readResources().isPinned(sid)) {
            store.read(SectionFormat.ofService(sid)).requireIntact();
        }
    }

    void requireNotInError(String sid) {
        ServiceEntry entry = store.readManagerStatus().services.get(sid);
        if (entry != null && entry.state == ServiceState.ERROR) {
            String message = "service '" + sid + "' in error state, must be disabled and fixed first";
            throw new HaException(
                    message, new OperationException(OperationException.Code.HA_SERVICE_IN_ERROR, message));
        }
    }

    /** Requires that no absent node can get the QDevice's vote, and then recover one of these services because it takes it for protected. */
    void requireReleasable(Predicate<String> isReleased) {
        List<String> absent = members.presence().keySet().stream()
                .filter(node -> !members.presence().getOrDefault(node, false))
                .toList();
        if (absent.isEmpty()
                || !members.isQuorate()
                || !needsDeviceVote(absent)
                || assignments().mayRun().stream().noneMatch(isReleased)) {
            return;
        }
        for (String node : absent) {
            HaException.require(
                    isConfirmedOff(node),
                    "node '" + node
                            + "' would miss this change, and could start services a second time if it gets the QDevice's vote; bring it back, or power it off and run 'ha-manager confirm-off "
                            + node + "'");
        }
    }

    private boolean needsDeviceVote(List<String> absent) {
        List<Integer> ids = absent.stream()
                .flatMap(
                        node -> ClusterMembers.idOf(host.files(), node).stream().boxed())
                .toList();
        return Optional.ofNullable(requiredLrmStatus(members.localNode()).guard())
                .map(GuardReport::lease)
                .flatMap(lease -> Roster.ofVotes(lease.votes()))
                .filter(roster -> roster.needsDeviceWithout(ids))
                .isPresent();
    }

    /** Returns the rules of the file, and those that groups imply. */
    SectionFile effectiveRules() {
        return store.readGroups()
                .impliedRules(store.readRules(), store.readResources().bySid().values());
    }

    /**
     * Returns the nodes against which rules are checked. Proxmox counts those that a master has seen, and so refuses every
     * negative rule until a master has run. A cluster with units has no Proxmox master, and need not wait for that.
     */
    private Set<String> ruleNodes() {
        Set<String> seen = store.readManagerStatus().nodes.keySet();
        return seen.isEmpty() && !store.read(SectionFormat.UNITS).sections().isEmpty()
                ? members.presence().keySet()
                : seen;
    }

    CompiledRules compiledRules() {
        return CompiledRules.of(
                store.readResources().order().withImpliedRules(Rule.enabledIn(effectiveRules())), ruleNodes());
    }

    StandbyData standbyData(ManagerStatus status) {
        // Proxmox's master ignores the objections.
        return new StandbyData(
                status,
                compiledRules(),
                status.fencing == null ? Objections.parse("") : store.readObjections(),
                store.readResources()::isWanted);
    }

    /** Returns the reasons against each rule that the master would drop, including those that the start order implies. */
    SortedMap<String, List<String>> ruleFindings(SectionFile rules, StartOrder order) {
        return RuleChecks.findings(order.withImpliedRules(Rule.enabledIn(rules)), ruleNodes());
    }

    /** Returns a node's status, or {@link LrmStatus#MISSING} if there is none, for a check that a damaged file must not pass. */
    LrmStatus requiredLrmStatus(String node) {
        try {
            return store.readLrmStatus(node);
        } catch (HaException e) {
            throw new HaException(unreadable(node) + ": " + e.getMessage(), e);
        }
    }

    HaSnapshot snapshot() {
        Set<String> maintenanceQueued = members.presence().keySet().stream()
                .filter(node -> store.isQueued(CommandOperations.maintenanceCommand(node, true)))
                .collect(Collectors.toSet());
        ManagerStatus status = store.readManagerStatus();
        SortedMap<String, LrmStatus> lrms = new TreeMap<>();
        shownNodes(status).forEach(node -> lrms.put(node, lrmStatus(node)));
        Map<String, String> comments = new TreeMap<>();
        for (SectionFormat format : List.of(SectionFormat.RESOURCES, SectionFormat.UNITS)) {
            store.read(format)
                    .sections()
                    .forEach(section ->
                            section.get("comment").ifPresent(text -> comments.put(format.key(section), text)));
        }
        return new HaSnapshot(
                members,
                host.time().instant().atZone(host.zone()),
                status,
                lrms,
                store.readResources(),
                comments,
                settings().scheduler(),
                store.readFenceTopologies().keySet(),
                store.readOptions().port(),
                lrms.keySet().stream()
                        .filter(node -> isConfirmedOff(node, lrms.getOrDefault(node, LrmStatus.MISSING)))
                        .collect(Collectors.toSet()),
                maintenanceQueued,
                new ConfigurationReader(path -> host.files().read(path).orElse(""), _ -> {}).problems(),
                members.isQuorate() ? StaleFiles.notice(host.pmxcfs()) : Optional.empty(),
                slowFailover(store.readOptions()),
                host.pmxcfs().freshness());
    }

    Optional<String> slowFailover(ClusterOptions options) {
        return FailoverAdvice.warning(host.files(), options);
    }

    /** The master remembers a renamed or removed node for an hour. That is of interest only while it has services. */
    private List<String> shownNodes(ManagerStatus status) {
        return status.nodes.keySet().stream()
                .filter(node -> members.presence().containsKey(node)
                        || !status.servicesOn(node).isEmpty())
                .toList();
    }

    /** One node's damaged file must not hide the state of the others. */
    LrmStatus lrmStatus(String node) {
        try {
            LrmStatus status = store.readLrmStatus(node);
            if (status.equals(LrmStatus.MISSING) && members.presence().containsKey(node)) {
                console.warn(unreadable(node));
            }
            return status;
        } catch (HaException e) {
            console.warn(unreadable(node) + ": " + e.getMessage());
            return LrmStatus.MISSING;
        }
    }

    private static String unreadable(String node) {
        return "unable to read file '/etc/pve/" + PveStore.lrmStatusPath(node) + "'";
    }

    HaSettings settings() {
        try {
            return store.readSettings();
        } catch (HaException e) {
            console.warn("unable to read file '/etc/pve/datacenter.cfg': " + e.getMessage());
            return HaSettings.DEFAULTS;
        }
    }

    /** Returns the status files with all their members, including those that this release does not know. */
    ObjectNode statusFiles() {
        Set<String> nodes = store.readManagerStatus().nodes.keySet();
        ObjectNode master = ClusterMembers.json(host.files(), PveStore.MANAGER_STATUS) instanceof ObjectNode file
                ? file
                : ApiJson.object();
        master.putIfAbsent("node_status", ApiJson.object());
        ObjectNode all = ApiJson.object().set("manager_status", master);
        all.putObject("quorum").put("node", members.localNode()).put("quorate", members.isQuorate() ? "1" : "0");
        for (String node : nodes) {
            JsonNode lrm = ClusterMembers.json(host.files(), PveStore.lrmStatusPath(node));
            if (!lrm.isObject() && members.presence().containsKey(node)) {
                console.warn(unreadable(node));
            }
            all.withObjectProperty("lrm_status")
                    .set(node, lrm.isObject() ? lrm : ApiJson.object().put("mode", "unknown"));
        }
        return all;
    }
}
