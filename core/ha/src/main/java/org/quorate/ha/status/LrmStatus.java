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
 * @param features {@link #FEATURES} from this release, less from the previous one, and 0 from Proxmox's LRM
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
        int features,
        SortedMap<String, GuestReport> guests,
        Map<String, String> unknownMembers) {
    /** Release 1.1.1 writes 3, and takes a lower number for a manager that cannot read private secrets. */
    public static final int FEATURES = 4;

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
            int features) {
        this(state, mode, timestamp, results, guard, failures, features, Collections.emptySortedMap(), Map.of());
    }

    /** Creates a status without failures. */
    public LrmStatus(
            @Nullable LrmState state,
            @Nullable LrmMode mode,
            long timestamp,
            SortedMap<String, JobResult> results,
            @Nullable GuardReport guard) {
        this(state, mode, timestamp, results, guard, Collections.emptySortedMap(), guard == null ? 0 : FEATURES);
    }

    /** Returns whether Quorate's LRM wrote the file. */
    public boolean isByQuorate() {
        return guard != null;
    }

    public boolean knowsMigrationOptions() {
        return features >= FEATURES;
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
