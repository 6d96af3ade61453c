package org.quorate.ha.lrm;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.config.Resource;
import org.quorate.ha.config.Resources;
import org.quorate.ha.spi.HaEnvironment;
import org.quorate.ha.spi.ResourceDriver;
import org.quorate.ha.spi.Workers;
import org.quorate.ha.status.GuestReport;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.ServiceState;

/** Runs the checks of this node's guests, and keeps their reports. Only a guest's regular job restarts it. */
final class GuestMonitor {
    /** Further checks wait for the next poll. */
    private static final int MAX_CONCURRENT_CHECKS = 32;

    /** The reports must fit into lrm_status. */
    private static final int MAX_REPORTS = 500;

    private final HaEnvironment env;
    private final ResourceDriver driver;
    private final Workers workers;
    private final SortedMap<String, GuestHealth> checked = new TreeMap<>();
    private final Map<String, String> staleLocks = new HashMap<>();
    private Set<String> running = Set.of();

    GuestMonitor(HaEnvironment env, ResourceDriver driver, Workers workers) {
        this.env = env;
        this.driver = driver;
        this.workers = workers;
    }

    /** Takes note of a binding status and of the configuration. */
    void follow(ManagerStatus status, Resources resources) {
        Set<String> own = new HashSet<>();
        running = new HashSet<>();
        status.servicesOn(env.node()).forEach((sid, entry) -> {
            own.add(sid);
            Resource resource = resources.bySid().get(sid);
            if (resource == null || resource.options().check() == null || ServiceIds.isHostService(sid)) {
                checked.remove(sid);
                return;
            }
            GuestHealth guest = checked.computeIfAbsent(sid, _ -> new GuestHealth(env, resource));
            guest.follow(resource, entry.hangs);
            if (entry.state == ServiceState.STARTED && entry.running && status.disarm == null) {
                running.add(sid);
            } else {
                guest.reset();
            }
        });
        checked.keySet().retainAll(own);
        staleLocks.keySet().retainAll(own);
    }

    /** Ends the checks until the next binding status. What the guard does to a guest is no hang. */
    void suspend() {
        running = Set.of();
        checked.values().forEach(GuestHealth::reset);
    }

    /** Collects and begins checks, except for the guests on which a worker is busy. */
    void poll(Set<String> busy) {
        checked.values().forEach(GuestHealth::collectCheck);
        long free = MAX_CONCURRENT_CHECKS
                - checked.values().stream().filter(GuestHealth::isChecking).count();
        checked.entrySet().stream()
                .filter(each -> running.contains(each.getKey()) && !busy.contains(each.getKey()))
                .map(Map.Entry::getValue)
                .filter(GuestHealth::isCheckDue)
                .sorted(Comparator.comparingLong(GuestHealth::checkedAtMillis))
                .limit(free)
                .forEach(guest -> guest.beginCheck(driver, workers));
    }

    /** Returns {@link GuestHealth#hungAtIo} for any service. */
    OptionalLong hungAtIo(String sid) {
        GuestHealth guest = checked.get(sid);
        return guest == null ? OptionalLong.empty() : guest.hungAtIo();
    }

    void noteJob(String sid, JobFindings findings) {
        staleLocks.compute(sid, (_, _) -> findings.staleLock.isEmpty() ? null : findings.staleLock);
        GuestHealth guest = checked.get(sid);
        if (guest != null) {
            guest.noteJob(findings);
        }
    }

    /** Returns the reports of the guests about which there is something to say. */
    SortedMap<String, GuestReport> reports() {
        SortedMap<String, GuestReport> reports = new TreeMap<>();
        Stream.concat(checked.keySet().stream(), staleLocks.keySet().stream()).forEach(sid -> {
            GuestHealth guest = checked.get(sid);
            String lock = staleLocks.getOrDefault(sid, "");
            GuestReport report = guest == null ? new GuestReport(lock, "", List.of()) : guest.report(lock);
            if (!report.equals(GuestReport.NONE) && reports.size() < MAX_REPORTS) {
                reports.put(sid, report);
            }
        });
        return reports;
    }
}
