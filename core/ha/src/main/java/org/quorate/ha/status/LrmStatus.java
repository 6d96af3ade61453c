package org.quorate.ha.status;

import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.quorate.ha.StatusVersion;

/**
 * The content of a node's lrm_status. A member that the file lacks is null.
 *
 * @param timestamp the time of the write, in seconds since 1970
 * @param results by the uid of the instruction
 * @param guard null if Proxmox's LRM wrote the file
 * @param failures by the id of the host service
 * @param featureLevel the {@link #FEATURE_LEVEL} of the writer, or 0 if it has none
 * @param guests by the id of the guest; most have no entry
 * @param unknownMembers the members that are not known, as JSON
 */
public record LrmStatus(
        @Nullable LrmState state,
        @Nullable LrmMode mode,
        long timestamp,
        SortedMap<String, JobResult> results,
        @Nullable GuardReport guard,
        SortedMap<String, FailureReport> failures,
        int featureLevel,
        SortedMap<String, GuestReport> guests,
        Map<String, String> unknownMembers) {
    /**
     * The level of this release. 1 stands for version 4 of the HA files, 2 for version 5, 3 for the checks and the order of guests, and 4
     * for the options of migrations.
     */
    public static final int FEATURE_LEVEL = 4;

    /** Stands for a file that does not exist. */
    public static final LrmStatus MISSING = new LrmStatus(null, LrmMode.UNKNOWN, 0, Collections.emptySortedMap(), null);

    /** Creates a status that says nothing about guests. */
    public LrmStatus(
            @Nullable LrmState state,
            @Nullable LrmMode mode,
            long timestamp,
            SortedMap<String, JobResult> results,
            @Nullable GuardReport guard,
            SortedMap<String, FailureReport> failures,
            int featureLevel) {
        this(state, mode, timestamp, results, guard, failures, featureLevel, Collections.emptySortedMap(), Map.of());
    }

    /** Creates a status without failures. */
    public LrmStatus(
            @Nullable LrmState state,
            @Nullable LrmMode mode,
            long timestamp,
            SortedMap<String, JobResult> results,
            @Nullable GuardReport guard) {
        this(state, mode, timestamp, results, guard, Collections.emptySortedMap(), guard == null ? 0 : FEATURE_LEVEL);
    }

    /** Returns whether the node's manager knows {@code restart}, {@code cleanup}, failure counts and negative node affinity. */
    public boolean knowsVersion4() {
        return featureLevel >= 1;
    }

    /** Returns whether the node's manager can read the secrets of resources from their private files. */
    public boolean knowsVersion5() {
        return featureLevel >= 2;
    }

    public boolean knowsGuestChecks() {
        return featureLevel >= 3;
    }

    public boolean knowsGuestOrder() {
        return featureLevel >= 3;
    }

    public boolean knowsMigrationOptions() {
        return featureLevel >= 4;
    }

    /** Returns whether the node leaves the fence race of {@code two_node} once maintenance has emptied it. Release 1.0.0 does not. */
    public boolean sparesPeerInMaintenance() {
        return featureLevel >= 3;
    }

    /** Returns the mode, which is {@code active} if the file has none. */
    public LrmMode effectiveMode() {
        return mode == null ? LrmMode.ACTIVE : mode;
    }

    public GuestReport guest(String sid) {
        return guests.getOrDefault(sid, GuestReport.NONE);
    }

    public Optional<NodeObservation> observation() {
        return Optional.ofNullable(guard).map(GuardReport::observation);
    }

    /** Returns the newest version of manager_status that the writer had heard of. */
    public StatusVersion newestSeen() {
        return observation().map(NodeObservation::newest).orElse(StatusVersion.NONE);
    }

    /** Returns the services that ran at the LRM's last look. */
    public Set<String> startedServices() {
        return results.values().stream()
                .filter(result ->
                        result.exitCode() == JobResult.SUCCESS && result.state().equals(ServiceState.STARTED.word()))
                .map(JobResult::sid)
                .collect(Collectors.toSet());
    }
}
