package org.quorate.management.ha;

import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;
import org.quorate.ha.config.Resource;
import org.quorate.ha.config.Resources;
import org.quorate.ha.status.GuardReport;
import org.quorate.ha.status.LrmStatus;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.ServiceEntry;
import org.quorate.ha.store.PveStore;
import org.quorate.management.spi.PmxcfsControl;

/**
 * The state of the HA manager as one node has read it.
 *
 * @param lrms the status of each node that the master knows; {@link LrmStatus#MISSING} if it could not be read
 * @param comments the comments of the resources, by service id
 * @param scheduler the scheduler that datacenter.cfg names
 * @param nodesWithFenceDevice the nodes that the master can switch off
 * @param confirmedOff the absent nodes whose confirmation counts on this node
 * @param maintenanceQueued the nodes for which a request for maintenance waits for the master
 * @param configProblems the lines of the configuration that cannot be read, and what the manager does about them
 * @param staleFiles for which nodes writes wait and how to end that, or nothing if they do not wait for newer files
 * @param slowFailover the real failover time and its cure, or nothing if the ring's timeouts allow the one that is set
 */
public record HaSnapshot(
        ClusterMembers members,
        ZonedDateTime now,
        ManagerStatus status,
        SortedMap<String, LrmStatus> lrms,
        Resources resources,
        Map<String, String> comments,
        String scheduler,
        Set<String> nodesWithFenceDevice,
        int leasePort,
        Set<String> confirmedOff,
        Set<String> maintenanceQueued,
        List<String> configProblems,
        Optional<String> staleFiles,
        Optional<String> slowFailover,
        PmxcfsControl.Freshness freshness) {
    /** Returns whether the files have stopped following the cluster, so that they say nothing about the present. */
    public boolean isStale() {
        return !freshness.obstacle().isEmpty();
    }

    long masterAge() {
        return age(status.masterNode, PveStore.MANAGER_STATUS, status.timestamp == null ? 0 : status.timestamp);
    }

    long lrmAge(String node) {
        return age(node, PveStore.lrmStatusPath(node), lrm(node).timestamp());
    }

    /** Returns the seconds since a status was written. That of an absent node may have arrived late, so there the clocks decide. */
    private long age(@Nullable String writer, String path, long timestamp) {
        long byClocks = now.toEpochSecond() - timestamp;
        return writer != null && members.presence().getOrDefault(writer, false)
                ? freshness.ages().getOrDefault(path, byClocks)
                : byClocks;
    }

    public LrmStatus lrm(String node) {
        return lrms.getOrDefault(node, LrmStatus.MISSING);
    }

    /** Returns whether the node has last reported that a lease guards its services. */
    public boolean isLeased(String node) {
        GuardReport guard = lrm(node).guard();
        return guard != null && guard.state().isLeased();
    }

    public Optional<Resource> resource(String sid) {
        return Optional.ofNullable(resources.bySid().get(sid));
    }

    public Optional<ServiceEntry> entry(String sid) {
        return Optional.ofNullable(status.services.get(sid));
    }
}
