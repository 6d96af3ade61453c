package org.quorate.ha.status;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Converts lrm_status from and to its JSON (spec 75 §2.3). */
public final class LrmStatusJson {
    /** Version 3 of the file has this after the votes during an extension, unless they include a QDevice. It is ignored. */
    private static final String EXTENDED = "+0";

    private LrmStatusJson() {}

    /**
     * Reads the file. Unknown members at its top are kept.
     *
     * @throws HaException if it is malformed
     */
    public static LrmStatus parse(String text) {
        JsonNode root = Json.parse(text, "lrm_status");
        SortedMap<String, JobResult> results = new TreeMap<>();
        root.path("results")
                .forEachEntry((uid, result) -> results.put(
                        uid,
                        new JobResult(
                                result.path("sid").asText(),
                                result.path("state").asText(),
                                result.path("exit_code").asInt(JobResult.NOT_EXECUTED),
                                result.path("cause").asText())));
        SortedMap<String, GuestReport> guests = new TreeMap<>();
        root.at("/quorate/guests").forEachEntry((sid, guest) -> guests.put(sid, parseGuest(guest)));
        return new LrmStatus(
                Json.keyword(LrmState.class, root.path("state")).orElse(null),
                root.hasNonNull("mode")
                        ? Json.keyword(LrmMode.class, root.path("mode")).orElse(LrmMode.UNKNOWN)
                        : null,
                root.path("timestamp").asLong(),
                results,
                root.has("quorate") ? parseReport(root.path("quorate")) : null,
                parseFailures(root.at("/quorate/failures")),
                root.at("/quorate/features").asInt(),
                guests,
                Json.unknown(root, Set.of("state", "mode", "timestamp", "results", "quorate")));
    }

    private static GuestReport parseGuest(JsonNode json) {
        return new GuestReport(
                json.path("stale_lock").asText(), json.path("check").asText(), Json.numbers(json.path("hangs")));
    }

    private static void formatGuest(GuestReport guest, ObjectNode json) {
        Json.putUnlessEmpty(json, "stale_lock", guest.staleLock());
        Json.putUnlessEmpty(json, "check", guest.check());
        Json.putNumbers(json, "hangs", guest.hangs());
    }

    private static SortedMap<String, FailureReport> parseFailures(JsonNode json) {
        SortedMap<String, FailureReport> failures = new TreeMap<>();
        json.forEachEntry((sid, each) -> failures.put(
                sid,
                new FailureReport(
                        Math.max(0, each.path("count").asInt()),
                        each.path("reason").asText(),
                        each.path("given_up").asInt() != 0,
                        each.path("blocked").asInt() != 0)));
        return failures;
    }

    private static GuardReport parseReport(JsonNode json) {
        SortedMap<String, Boolean> probes = new TreeMap<>();
        json.path("probes").forEachEntry((uid, runs) -> probes.put(uid, runs.asInt(1) != 0));
        // A state of a later release must prove nothing, and this is the one state that proves nothing.
        GuardState state = Json.keyword(GuardState.class, json.path("guard")).orElse(GuardState.ARMED_WITHOUT_MAJORITY);
        return new GuardReport(
                state,
                json.path("watchdog").asInt() != 0,
                new TreeSet<>(Json.texts(json.path("running"))),
                probes,
                new StrayReport(json.path("check").asLong(), new TreeSet<>(Json.texts(json.path("strays")))),
                json.path("boot").asText(),
                json.path("lease").isObject() ? parseLease(json.path("lease")) : null,
                json.has("seen") ? parseObservation(json) : null);
    }

    private static NodeObservation parseObservation(JsonNode json) {
        SortedMap<Integer, Long> expired = new TreeMap<>();
        json.path("expired")
                .forEach(pair -> expired.put(pair.path(0).asInt(), pair.path(1).asLong()));
        return new NodeObservation(
                Json.version(json.path("seen")),
                expired,
                json.path("inventory_term").asLong(),
                new TreeSet<>(Json.texts(json.path("inventory"))),
                json.path("settled").asInt() != 0);
    }

    private static void formatObservation(NodeObservation observation, ObjectNode json) {
        Json.putVersion(json, "seen", observation.newest());
        observation
                .expired()
                .forEach((node, millis) ->
                        json.withArrayProperty("expired").addArray().add(node).add(millis));
        if (observation.inventoryTerm() != 0) {
            json.put("inventory_term", observation.inventoryTerm());
        }
        Json.putTexts(json, "inventory", observation.inventory());
        if (observation.isSettled()) {
            json.put("settled", 1);
        }
    }

    private static LeaseReport parseLease(JsonNode json) {
        SortedMap<String, String> storage = new TreeMap<>();
        json.path("frozen_on_shared").forEachEntry((sid, path) -> storage.put(sid, path.asText()));
        return new LeaseReport(
                json.path("votes").asText().replace(EXTENDED, ""),
                json.path("extended").asLong(),
                Math.clamp(json.path("extension").asLong(Integer.MAX_VALUE), 0, Integer.MAX_VALUE),
                json.path("detached").asInt() != 0,
                Json.keyword(LeaseObstacle.class, json.path("obstacle")).orElse(LeaseObstacle.UNKNOWN),
                new TreeSet<>(Json.texts(json.path("unreachable"))),
                storage,
                json.path("virtual").asInt() != 0,
                json.path("fence_device").asInt() != 0,
                json.path("id").asInt());
    }

    private static void formatLease(LeaseReport lease, ObjectNode json) {
        boolean needsSuffix = lease.extensionMillis() > 0 && !lease.votes().contains("+");
        json.put("votes", lease.votes() + (needsSuffix ? EXTENDED : ""))
                .put("extended", lease.extendedAt())
                .put("extension", lease.extensionMillis())
                .put("obstacle", lease.obstacle().word());
        if (lease.nodeId() != 0) {
            json.put("id", lease.nodeId());
        }
        if (lease.isDetached()) {
            json.put("detached", 1);
        }
        if (lease.isVirtual()) {
            json.put("virtual", 1);
        }
        if (lease.hasFenceDevice()) {
            json.put("fence_device", 1);
        }
        Json.putTexts(json, "unreachable", lease.unreachable());
        lease.pausableOnSharedStorage()
                .forEach((sid, path) ->
                        json.withObjectProperty("frozen_on_shared").put(sid, path));
    }

    /** Returns the content of the file, in one line. */
    public static String format(LrmStatus status) {
        ObjectNode root = Json.object();
        Json.putUnknown(root, status.unknownMembers());
        Json.putText(
                root, "state", status.state() == null ? null : status.state().word());
        Json.putText(root, "mode", status.mode() == null ? null : status.mode().word());
        root.put("timestamp", status.timestamp());
        ObjectNode results = root.putObject("results");
        status.results()
                .forEach((uid, result) -> Json.putUnlessEmpty(
                        results.putObject(uid)
                                .put("sid", result.sid())
                                .put("state", result.state())
                                .put("exit_code", result.exitCode()),
                        "cause",
                        result.cause()));
        GuardReport guard = status.guard();
        if (guard != null) {
            ObjectNode report = root.putObject("quorate")
                    .put("guard", guard.state().word())
                    .put("watchdog", guard.hasWatchdog() ? 1 : 0);
            Json.putTexts(report, "running", guard.running());
            report.put("check", guard.strays().check());
            Json.putTexts(report, "strays", guard.strays().sids());
            guard.probes()
                    .forEach((uid, runs) -> report.withObjectProperty("probes").put(uid, runs ? 1 : 0));
            Json.putUnlessEmpty(report, "boot", guard.boot());
            status.guests()
                    .forEach((sid, guest) -> formatGuest(
                            guest, report.withObjectProperty("guests").putObject(sid)));
            if (status.features() != 0) {
                report.put("features", status.features());
            }
            status.failures()
                    .forEach((sid, failure) -> report.withObjectProperty("failures")
                            .putObject(sid)
                            .put("count", failure.count())
                            .put("reason", failure.reason())
                            .put("given_up", failure.hasGivenUp() ? 1 : 0)
                            .put("blocked", failure.isBlocked() ? 1 : 0));
            if (guard.observation() != null) {
                formatObservation(guard.observation(), report);
            }
            if (guard.lease() != null) {
                formatLease(guard.lease(), report.putObject("lease"));
            }
        }
        return root.toString();
    }
}
