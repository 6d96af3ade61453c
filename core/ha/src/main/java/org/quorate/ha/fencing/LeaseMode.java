package org.quorate.ha.fencing;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.quorate.ha.HaException;
import org.quorate.ha.config.ClusterOptions;
import org.quorate.ha.lease.GuardRequest;
import org.quorate.ha.lease.GuardStatus;
import org.quorate.ha.lease.LeaseTimes;
import org.quorate.ha.lease.Roster;
import org.quorate.ha.spi.GuardLink;
import org.quorate.ha.spi.HaEnvironment;
import org.quorate.ha.status.GuardReport;
import org.quorate.ha.status.LeaseObstacle;
import org.quorate.ha.status.LeaseReport;

/** What one daemon knows about leases: whether the cluster uses them, and what the guard of its node has last said. */
public final class LeaseMode {
    /** The last extension of a node's lease that was seen, and a time on the guard's clock by which all of them have ended. */
    private record Extension(long extendedAt, long end) {}

    private final HaEnvironment env;
    private final Map<String, Optional<LeaseReport>> reports = new HashMap<>();
    private final Map<String, Extension> extensions = new HashMap<>();
    private ClusterOptions options = ClusterOptions.DEFAULTS;
    private @Nullable Roster roster;
    private @Nullable GuardStatus guard;
    private boolean isMixed = true;

    public LeaseMode(HaEnvironment env) {
        this.env = env;
    }

    /** Returns whether this daemon can have anything to do with leases. */
    public boolean isPossible() {
        return env.policy().demandsProof() && !env.guard().equals(GuardLink.NONE);
    }

    /** Reads the files and asks the guard. The daemon calls this at the start of each round. What cannot be read stays as it was. */
    public void update() {
        if (!isPossible()) {
            return;
        }
        Set<String> nodes = env.view().members().keySet();
        boolean isComplete = !nodes.isEmpty();
        try {
            options = env.store().readOptions();
            roster = env.view().roster().orElse(null);
        } catch (HaException unmounted) {
            // The round reports a file system that does not answer.
            isComplete = false;
        }
        reports.keySet().retainAll(nodes);
        for (String node : nodes) {
            isComplete &= readReport(node);
        }
        isMixed = nodes.isEmpty() || !nodes.stream().allMatch(this::hasGuard);
        Optional<GuardStatus> after = send(new GuardRequest.Query());
        if (isComplete && after.isPresent()) {
            noteExtensions(after.get().now());
        } else {
            extensions.clear();
        }
    }

    private boolean readReport(String node) {
        try {
            reports.put(
                    node,
                    Optional.ofNullable(env.store().readLrmStatus(node).guard()).map(GuardReport::lease));
            return true;
        } catch (HaException damaged) {
            // The master reports this.
            return false;
        }
    }

    private void noteExtensions(long now) {
        extensions.keySet().retainAll(reports.keySet());
        reports.forEach((node, report) -> report.ifPresent(lease -> {
            Extension last = extensions.get(node);
            if (last == null || last.extendedAt() != lease.extendedAt()) {
                extensions.put(
                        node, new Extension(lease.extendedAt(), now + LeaseTimes.withDrift(lease.extensionMillis())));
            }
        }));
    }

    /** Sends a request to the guard, and remembers the answer. */
    public Optional<GuardStatus> send(GuardRequest request) {
        Optional<GuardStatus> answer = env.guard().send(request);
        guard = answer.orElse(null);
        return answer;
    }

    /** Returns the guard's answer to the last request, or nothing if there was none. */
    public Optional<GuardStatus> guard() {
        return Optional.ofNullable(guard);
    }

    public ClusterOptions options() {
        return options;
    }

    public Optional<Roster> roster() {
        return Optional.ofNullable(roster);
    }

    /** Returns whether the node has announced a guard. */
    public boolean hasGuard(String node) {
        return reports.getOrDefault(node, Optional.empty()).isPresent();
    }

    /** Returns why no node of the cluster may use a lease. */
    public LeaseObstacle obstacle() {
        if (!options.usesLeases()) {
            return LeaseObstacle.OFF;
        }
        return isMixed ? LeaseObstacle.MIXED : roster == null ? LeaseObstacle.QUORUM_OPTIONS : LeaseObstacle.NONE;
    }

    public boolean isOn() {
        return obstacle() == LeaseObstacle.NONE;
    }

    public OptionalInt idOf(String node) {
        return roster().flatMap(all -> all.find(node))
                .map(member -> OptionalInt.of(member.id()))
                .orElse(OptionalInt.empty());
    }

    /** Returns whether the node's guard answers this node's. */
    public boolean isHeard(String node) {
        return isAmong(node, GuardStatus::heard);
    }

    /** Returns whether the node's guard keeps renewing its lease with this node's. */
    public boolean isRenewing(String node) {
        return isAmong(node, GuardStatus::renewing);
    }

    private boolean isAmong(String node, Function<GuardStatus, Set<Integer>> nodes) {
        OptionalInt id = idOf(node);
        return guard != null && id.isPresent() && nodes.apply(guard).contains(id.getAsInt());
    }

    /**
     * Returns whether the node is proven to have been without any lease at some moment from {@code since} on. The files must have been
     * read after that time.
     *
     * @param votes the votes by which the node counts its lease
     */
    public boolean hasExpired(String node, String votes, long since) {
        OptionalInt id = idOf(node);
        if (guard == null || roster == null || id.isEmpty() || !guard.votes().equals(votes)) {
            return false;
        }
        Extension extension = extensions.get(node);
        long extendedUntil = roster.deviceVotes() == 0 ? 0 : extension == null ? Long.MAX_VALUE : extension.end();
        return roster.votes().equals(votes)
                && guard.expiredAt().getOrDefault(id.getAsInt(), -1L) > Math.max(since, extendedUntil);
    }
}
