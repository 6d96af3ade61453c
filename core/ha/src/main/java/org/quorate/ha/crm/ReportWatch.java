package org.quorate.ha.crm;

import java.util.Set;
import java.util.TreeSet;
import org.quorate.ha.HaException;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.config.Resources;
import org.quorate.ha.config.SectionFormat;
import org.quorate.ha.spi.HaEnvironment;
import org.quorate.ha.status.JobResult;
import org.quorate.ha.status.LrmStatus;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.RunState;
import org.quorate.ha.status.ServiceEntry;
import org.quorate.ha.store.FileWatch;
import org.quorate.ha.store.PveStore;

/** Notices between two rounds that an LRM or an operator has news about a host service. Routine results are no news. */
final class ReportWatch {
    private static final long REQUEST_POLL_MILLIS = 1000;

    private final HaEnvironment env;
    private final ManagerStatus status;
    private final LrmReports reports;
    private final FileWatch files;
    private Set<String> watchedNodes = Set.of();
    private String configuration = "";
    private boolean hasHostServices;
    private long requestsDueAt = Long.MIN_VALUE;

    ReportWatch(HaEnvironment env, ManagerStatus status, LrmReports reports) {
        this.env = env;
        this.status = status;
        this.reports = reports;
        files = new FileWatch(env);
    }

    /** Notes that a round has worked with this configuration, and has left the status as it is now. */
    void noteHandled(Resources resources) {
        configuration = resources.digest();
        Set<String> nodes = new TreeSet<>();
        status.services.forEach((sid, entry) -> {
            if (ServiceIds.isHostService(sid)) {
                boolean awaitsAll = entry.isFailing || entry.runState == RunState.PROBING;
                nodes.addAll(awaitsAll ? status.nodes.keySet() : Set.of(entry.node));
            }
        });
        hasHostServices = !nodes.isEmpty();
        // The round has read only the reports of these.
        nodes.retainAll(status.nodes.keySet());
        watchedNodes = nodes;
    }

    boolean hasNews() {
        try {
            return hasHostServices && (watchedNodes.stream().anyMatch(this::hasReported) || hasRequest());
        } catch (HaException unreadable) {
            // The next round reports this.
            return false;
        }
    }

    private boolean hasRequest() {
        long now = env.clock().monotonicMillis();
        if (now < requestsDueAt) {
            return false;
        }
        requestsDueAt = now + REQUEST_POLL_MILLIS;
        return (files.mayHaveChanged(PveStore.COMMANDS) && env.store().hasCommands())
                || (files.mayHaveChanged(SectionFormat.UNITS.path())
                        && !env.store().readResources().digest().equals(configuration));
    }

    private boolean hasReported(String node) {
        if (!files.mayHaveChanged(PveStore.lrmStatusPath(node))) {
            return false;
        }
        LrmStatus handled = reports.of(node);
        LrmStatus present = env.store().readLrmStatus(node);
        return !present.failures().equals(handled.failures())
                || !probes(handled).containsAll(probes(present))
                || present.results().entrySet().stream()
                        .anyMatch(each ->
                                !each.getValue().equals(handled.results().get(each.getKey()))
                                        && isAwaited(each.getKey(), each.getValue()));
    }

    private static Set<String> probes(LrmStatus report) {
        return report.guard() == null ? Set.of() : report.guard().probes().keySet();
    }

    /** A failed move waits for the regular round, because a rule may order it again at once. */
    private boolean isAwaited(String uid, JobResult result) {
        ServiceEntry entry = status.services.get(result.sid());
        if (entry == null || !entry.uid.equals(uid) || !ServiceIds.isHostService(result.sid())) {
            return false;
        }
        boolean hasSucceeded = result.exitCode() == JobResult.SUCCESS;
        return switch (entry.state) {
            case STARTED ->
                hasSucceeded != entry.running || (result.exitCode() == JobResult.FAILURE && !entry.isFailing);
            case REQUEST_STOP -> true;
            default -> entry.state.isMove() && hasSucceeded;
        };
    }
}
