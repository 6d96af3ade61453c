package org.quorate.management.ha;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.config.RequestedState;
import org.quorate.ha.config.Resource;
import org.quorate.ha.placement.StandbyData;
import org.quorate.ha.status.Disarm;
import org.quorate.ha.status.FailedMove;
import org.quorate.ha.status.FailureReport;
import org.quorate.ha.status.FencingReport;
import org.quorate.ha.status.GuestReport;
import org.quorate.ha.status.LrmMode;
import org.quorate.ha.status.LrmState;
import org.quorate.ha.status.LrmStatus;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.ServiceEntry;
import org.quorate.ha.status.ServiceState;
import org.quorate.management.peer.ApiJson;

/** Computes the entries of {@code /cluster/ha/status/current}, and the states that they show (spec 75 §14.2). */
public record HaStatusEntries(HaSnapshot snapshot) {
    static final long MAX_AGE_SECONDS = 30;
    private static final long MAX_DRIFT_SECONDS = 2;
    private static final String ACTIVE = "active";
    private static final String UNKNOWN = "unknown";
    private static final DateTimeFormatter CTIME =
            DateTimeFormatter.ofPattern("EEE MMM ppd HH:mm:ss yyyy", Locale.ENGLISH);

    /** Returns the entries of the quorum, the master, fencing, the LRMs and the services. */
    public ArrayNode all() {
        String local = snapshot.members().localNode();
        boolean isQuorate = snapshot.members().isQuorate();
        ArrayNode entries = ApiJson.MAPPER.createArrayNode();
        String quorum =
                snapshot.isStale() ? "unknown - /etc/pve on node '" + local + "' is stale, ask another node!" : "OK";
        entries.add(entry("quorum", "quorum", local, isQuorate ? quorum : "No quorum on node '" + local + "'!")
                .put("quorate", isQuorate ? 1 : 0));
        masterEntry().ifPresent(entries::add);
        entries.add(fencingEntry());
        snapshot.lrms().keySet().forEach(node -> entries.add(lrmEntry(node)));
        serviceIds().forEach(sid -> entries.add(serviceEntry(sid)));
        return entries;
    }

    private static ObjectNode entry(String id, String type, @Nullable String node, String status) {
        return ApiJson.object()
                .put("id", id)
                .put("type", type)
                .put("node", node)
                .put("status", status);
    }

    String time(long timestamp) {
        // A damaged file can have any number.
        return CTIME.format(Instant.ofEpochSecond(Math.clamp(timestamp, 0, 1L << 37))
                .atZone(snapshot.now().getZone()));
    }

    private String freshness(long age) {
        if (snapshot.isStale()) {
            return UNKNOWN;
        }
        return age > MAX_AGE_SECONDS
                ? "old timestamp - dead?"
                : age < -MAX_DRIFT_SECONDS ? "detected time drift!" : ACTIVE;
    }

    /** Returns the master's state, such as {@code active} or {@code idle}, or nothing if no master has ever run. */
    public Optional<String> masterState() {
        if (snapshot.status().timestamp == null || snapshot.status().masterNode == null) {
            return Optional.empty();
        }
        String state = freshness(snapshot.masterAge());
        boolean isIdle = !state.equals(ACTIVE)
                && snapshot.members().isQuorate()
                && snapshot.resources().bySid().isEmpty();
        return Optional.of(isIdle ? "idle" : state);
    }

    /** Returns whether a master has written its status within the last 30 s. */
    public boolean isMasterActive() {
        return masterState().filter(ACTIVE::equals).isPresent();
    }

    private Optional<ObjectNode> masterEntry() {
        ManagerStatus status = snapshot.status();
        long timestamp = Objects.requireNonNullElse(status.timestamp, 0L);
        String disarm = status.disarm == null ? "" : " - " + disarmText(status.disarm);
        String imbalance = status.imbalance == null
                ? ""
                : String.format(Locale.ROOT, " (load imbalance: %.1f%%)", 100 * status.imbalance);
        String scheduler =
                snapshot.scheduler().equals("basic") ? "" : " - " + snapshot.scheduler() + " load CRS" + imbalance;
        return masterState()
                .map(state -> status.masterNode + " (" + state + ", " + time(timestamp) + ')' + disarm + scheduler)
                .map(text -> entry("master", "master", status.masterNode, text).put("timestamp", timestamp));
    }

    private static String disarmText(Disarm disarm) {
        return disarm.state() + ", resource mode: " + disarm.mode();
    }

    /** Returns {@code armed}, {@code standby}, {@code disarming} or {@code disarmed}. */
    public String fencingState() {
        Disarm disarm = snapshot.status().disarm;
        return disarm != null ? disarm.state() : isMasterActive() ? "armed" : "standby";
    }

    private ObjectNode fencingEntry() {
        Disarm disarm = snapshot.status().disarm;
        FencingReport report = snapshot.status().fencing;
        String watchdog = switch (fencingState()) {
            case "standby" -> "standby";
            case "disarmed" -> "released";
            default -> report != null && report.isReplaceable() ? "not needed" : ACTIVE;
        };
        String text = (disarm == null ? fencingState() : disarmText(disarm)) + " (CRM watchdog " + watchdog + ')';
        ObjectNode entry = entry(
                        "fencing",
                        "fencing",
                        Objects.requireNonNullElse(
                                snapshot.status().masterNode, snapshot.members().localNode()),
                        snapshot.isStale() ? UNKNOWN : text)
                .put("armed-state", fencingState());
        if (disarm != null) {
            entry.put("resource_mode", disarm.mode());
        }
        List<String> warnings = FencingAdvice.warnings(snapshot);
        if (!warnings.isEmpty()) {
            warnings.forEach(entry.putArray("warnings")::add);
        }
        return entry;
    }

    /** Returns the state of a node's LRM, such as {@code active} or {@code idle}, or nothing if its status could not be read. */
    public Optional<String> lrmState(String node) {
        LrmStatus lrm = snapshot.lrm(node);
        if (lrm.timestamp() == 0) {
            return Optional.empty();
        }
        String freshness = freshness(snapshot.lrmAge(node));
        LrmMode mode = lrm.effectiveMode();
        if (mode == LrmMode.MAINTENANCE
                || mode == LrmMode.DISARM
                || (mode != LrmMode.ACTIVE && freshness.equals(ACTIVE))) {
            return Optional.of(mode.word() + " mode");
        }
        if (!freshness.equals(ACTIVE)) {
            return Optional.of(freshness);
        }
        if (lrm.state() == LrmState.WAIT_FOR_AGENT_LOCK && snapshot.status().activeServicesOf(node) == 0) {
            return Optional.of("idle");
        }
        return Optional.of(lrm.state() == null ? UNKNOWN : lrm.state().word());
    }

    /** Returns {@code active}, or {@code unknown} if the node's status is old, or nothing if the node does not use a lease. */
    public Optional<String> leaseState(String node) {
        return snapshot.isLeased(node)
                ? Optional.of(freshness(snapshot.lrmAge(node)).equals(ACTIVE) ? ACTIVE : UNKNOWN)
                : Optional.empty();
    }

    /** Returns {@code active}, {@code released}, {@code standby} or {@code unknown} for a node that does not use a lease. */
    public String watchdogState(String node) {
        LrmStatus lrm = snapshot.lrm(node);
        boolean isWorking = lrm.state() == LrmState.ACTIVE || lrm.state() == LrmState.MAINTENANCE;
        if (isWorking && freshness(snapshot.lrmAge(node)).equals(ACTIVE)) {
            return ACTIVE;
        }
        return snapshot.isStale() ? UNKNOWN : lrm.mode() == LrmMode.DISARM ? "released" : "standby";
    }

    private ObjectNode lrmEntry(String node) {
        long timestamp = snapshot.lrm(node).timestamp();
        String protection =
                leaseState(node).map(state -> "lease " + state).orElseGet(() -> "watchdog " + watchdogState(node));
        return lrmState(node)
                .map(state -> node + " (" + state + ", " + protection + ", " + time(timestamp) + ')')
                .map(text -> entry("lrm:" + node, "lrm", node, text).put("timestamp", timestamp))
                .orElseGet(() -> entry("lrm:" + node, "lrm", node, node + " (unable to read lrm status)"))
                .put("maintenance-requested", snapshot.status().isMaintenanceRequested(node) ? 1 : 0)
                .put("maintenance-request-queued", snapshot.maintenanceQueued().contains(node) ? 1 : 0);
    }

    /** Returns the services that the master knows, and then those that are only configured. */
    public List<String> serviceIds() {
        return Stream.concat(
                        snapshot.status().services.keySet().stream(), snapshot.resources().bySid().keySet().stream())
                .distinct()
                .toList();
    }

    /** Returns the node of a service. There is none for a deleted guest, and for a unit that the master has not placed. */
    public Optional<String> serviceNode(String sid) {
        return snapshot.entry(sid)
                .map(entry -> entry.node)
                .or(() -> snapshot.resource(sid).map(Resource::home));
    }

    /** Returns the state that results from the master's state and the requested one, such as {@code starting}. */
    public String serviceState(String sid) {
        Disarm disarm = snapshot.status().disarm;
        Resource resource = snapshot.resource(sid).orElse(null);
        ServiceEntry entry = snapshot.entry(sid).orElse(null);
        if (entry != null && disarm != null && disarm.ignoresServices()) {
            return "ignore";
        }
        if (resource == null) {
            return "deleting";
        }
        if (!resource.isManaged()) {
            return "ignored";
        }
        if (resource.home() == null && !ServiceIds.isHostService(sid)) {
            return "not found";
        }
        if (entry == null) {
            return "queued";
        }
        boolean isWanted = resource.state() == RequestedState.STARTED;
        return switch (entry.state) {
            case STOPPED -> isWanted ? "starting" : resource.state().word();
            case STARTED -> entry.isFailing ? "error" : !entry.running ? "starting" : isWanted ? "started" : "stopping";
            case ERROR -> resource.state() == RequestedState.DISABLED ? "clearing error flag" : entry.stateWord();
            default -> entry.state.word();
        };
    }

    /** Returns by node the failures of a host service that have not expired. Those of an absent node never would, so they are left out. */
    public SortedMap<String, FailureReport> failures(String sid) {
        SortedMap<String, FailureReport> failures = new TreeMap<>();
        snapshot.lrms().forEach((node, lrm) -> {
            FailureReport report = lrm.failures().get(sid);
            if (report != null
                    && report.count() > 0
                    && snapshot.members().presence().getOrDefault(node, false)) {
                failures.put(node, report);
            }
        });
        return failures;
    }

    public ArrayNode failuresJson(String sid) {
        ArrayNode json = ApiJson.MAPPER.createArrayNode();
        failures(sid)
                .forEach((node, report) -> json.addObject()
                        .put("node", node)
                        .put("count", report.count())
                        .put("reason", report.reason()));
        return json;
    }

    /** Returns a text such as {@code 2 failures on node1}. */
    static String failureCount(String node, FailureReport report) {
        return report.count() + (report.count() == 1 ? " failure on " : " failures on ") + node;
    }

    /** Returns a sentence for each service with failures. They are not in the service's own line, which programs parse. */
    public List<String> failureWarnings() {
        return snapshot.status().services.keySet().stream()
                .filter(sid -> !failures(sid).isEmpty())
                .map(sid -> failures(sid).entrySet().stream()
                        .map(each -> failureCount(each.getKey(), each.getValue()))
                        .collect(Collectors.joining(", ", sid + " has had ", ".")))
                .toList();
    }

    /** Returns the sentences about the holds, failed moves, hangs and stale locks of all services. */
    public List<String> notices() {
        return snapshot.status().services.keySet().stream()
                .flatMap(sid -> notices(sid).stream())
                .toList();
    }

    List<String> notices(String sid) {
        List<String> notices = new ArrayList<>();
        snapshot.entry(sid).ifPresent(entry -> {
            if (!entry.hold.isEmpty()) {
                notices.add(
                        entry.state == ServiceState.RECOVERY
                                ? StandbyData.explainHold(sid, entry.node, entry.hold)
                                : sid + " stays on " + entry.node + ", because " + entry.hold + '.');
            }
            FailedMove move = entry.failedMove;
            if (move != null && move.isShown(sid, snapshot.now().toEpochSecond())) {
                notices.add(sid + " stays on " + entry.node + ", because " + move.describe()
                        + (move.cause().isEmpty() ? "; see 'journalctl -u quorate-ha' on " + entry.node : "") + '.');
            }
            GuestReport guest = FencingAdvice.isReporting(snapshot, entry.node)
                    ? snapshot.lrm(entry.node).guest(sid)
                    : GuestReport.NONE;
            if (!entry.hangs.isEmpty()) {
                notices.add(sid + " has hung, and was restarted "
                        + (entry.hangs.size() == 1 ? "once" : entry.hangs.size() + " times") + " in the past hour.");
            }
            if (!guest.check().isEmpty()) {
                notices.add(sid + " seems to hang: " + guest.check() + '.');
            }
            String lock = guest.staleLock();
            if (!lock.isEmpty()) {
                notices.add(sid + " has the lock '" + lock
                        + "', which no task holds, so its backups and migrations fail. Run '"
                        + GuestReport.unlockCommand(sid) + "' on " + entry.node + '.');
            }
        });
        return notices;
    }

    private ObjectNode serviceEntry(String sid) {
        String state = serviceState(sid);
        ObjectNode json = entry(
                        "service:" + sid,
                        "service",
                        serviceNode(sid).orElse(null),
                        sid + " (" + serviceNode(sid).orElse("---") + ", " + state + ')')
                .put("sid", sid)
                .put("state", state);
        if (!failures(sid).isEmpty()) {
            json.set("failures", failuresJson(sid));
        }
        snapshot.entry(sid).ifPresent(entry -> json.put("crm_state", entry.stateWord()));
        snapshot.resource(sid)
                .ifPresent(
                        resource -> json.put("request_state", resource.state().word())
                                .put("max_restart", resource.maxRestart())
                                .put("max_relocate", resource.maxRelocate())
                                .put("failback", resource.failback() ? 1 : 0));
        snapshot.resource(sid).map(Resource::group).ifPresent(group -> json.put("group", group));
        Optional.ofNullable(snapshot.comments().get(sid)).ifPresent(comment -> json.put("comment", comment));
        return json;
    }
}
