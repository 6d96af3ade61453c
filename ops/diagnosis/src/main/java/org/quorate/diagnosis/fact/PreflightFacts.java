package org.quorate.diagnosis.fact;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What one node contributes to the forecast of failovers. It covers the services whose requested state is
 * {@code started}.
 *
 * @param placements where the manager would recover each service, according to this node's copy of the HA files
 * @param services what this node has and lacks for each service that it runs or may have to run
 * @param listeners the ports that are in use here
 * @param reclaimableKib what ZFS would give back of its cache, which the kernel does not count as available
 * @param superseded whether these are the previous results, up to three minutes old, because new ones are not ready
 * @param inventory {@code null} without a service of systemd, and in an old report archive
 */
public record PreflightFacts(
        List<Placement> placements,
        List<Service> services,
        List<Port> listeners,
        long reclaimableKib,
        boolean superseded,
        @Nullable Inventory inventory) {
    /** Creates the result of a pass that has just ended, on a machine without ZFS. */
    public PreflightFacts(List<Placement> placements, List<Service> services, List<Port> listeners) {
        this(placements, services, listeners, 0, false, null);
    }

    /**
     * Returns whether a node was still inspecting its services when it answered, so that asking again is worthwhile.
     */
    public static boolean arePendingOn(NodeFacts node) {
        PreflightFacts facts = node.preflight();
        return facts != null ? facts.superseded : node.hasTimedOut(NodeFacts.PREFLIGHT);
    }

    /**
     * Where a service goes if its node is lost.
     *
     * @param to empty if the manager would not start it again; {@code from} if it would wait for the data on that node
     * @param allowed the other nodes that no strict rule forbids
     * @param barred the nodes that now run a service from which a rule keeps it apart
     */
    public record Placement(String service, String from, String to, List<String> allowed, List<String> barred) {}

    /**
     * The result of inspecting one service on this node.
     *
     * @param problems what would make its start fail, as clauses
     * @param untested the tests that apply but have no result, as clauses
     * @param paths the paths that its definition names, which are compared with those on its present node
     * @param components the units and Docker images that it uses here, or would use
     * @param userIds the ids of the users who own its data on shared storage, by name
     * @param dataDirectories where its databases keep their data, by their names; empty in an old report archive
     * @param ports the ports on which it listens, or is configured to; on a standby also those of its socket units
     * @param memoryKib the memory that it uses, or is configured to; 0 if that is not known
     * @param memoryLimitKib its {@code MemoryMax=}; 0 if it has none
     * @param startMs how long its start took, if it runs here; otherwise 0
     * @param needsReplicas whether it is a guest with disks on local ZFS; {@code null} from a release that examines no replicas
     * @param replicas on a standby, the replicas of those disks that a job sends here
     * @param usage {@code null} in an old report archive
     */
    public record Service(
            String id,
            List<String> problems,
            List<String> untested,
            List<PathState> paths,
            List<String> components,
            Map<String, String> userIds,
            Map<String, String> dataDirectories,
            List<Port> ports,
            long memoryKib,
            long memoryLimitKib,
            long startMs,
            @Nullable Boolean needsReplicas,
            List<Replica> replicas,
            @Nullable Usage usage) {
        /** Begins the entry of {@link #untested} after an error. Other entries can be permanent. */
        public static final String UNFINISHED = "the inspection has not finished: ";

        /** Returns the result for a service that needs nothing of its node. */
        public static Service withoutNeeds(String id) {
            return new Service(
                    id, List.of(), List.of(), List.of(), List.of(), Map.of(), Map.of(), List.of(), 0, 0, 0, false,
                    List.of(), null);
        }
    }

    /**
     * What a service uses. The first three members are observed, and are empty on the standby of a host service.
     *
     * @param localData the directories on this node's own disks that hold its data; on the standby of a guest, the volumes that only the
     *     guest's node has
     * @param sharedData the directories on other storage in which it writes
     * @param ids the numeric ids of its processes, as in {@code user 104} and {@code group 110}
     * @param names the shared paths and the IPv4 addresses of this node's subnets that its commands and its configuration mention here
     * @param provided the mount points and addresses that its start and its start order bring along
     * @param unsettled whether it is down, has just started, or has not touched its state since, and so may not show its data
     */
    public record Usage(
            List<String> localData,
            List<String> sharedData,
            List<String> ids,
            List<String> names,
            List<String> provided,
            boolean unsettled) {
        /** Stands in {@link #provided} for storage whose paths are not known. */
        public static final String ANY_STORAGE = "storage";

        /** Stands in {@link #provided} for addresses that are not known. */
        public static final String ANY_ADDRESS = "network";
    }

    /**
     * What a node offers to any service. Each member has at most 1,000 entries of a kind.
     *
     * @param mounts the mount points of storage that may be shared, each with the path that its server exports, or an empty string
     * @param ids by {@code user NAME}, the ids of the accounts of services, and by {@code group NAME}, those of the groups with members
     * @param primaryAddresses those of the addresses that are the first of their subnet
     * @param settings the values of the {@link #SETTINGS}
     */
    public record Inventory(
            Map<String, String> mounts,
            Map<String, String> ids,
            List<String> addresses,
            List<String> primaryAddresses,
            Map<String, String> settings) {
        public static final String NONLOCAL_BIND_4 = "net.ipv4.ip_nonlocal_bind";
        public static final String NONLOCAL_BIND_6 = "net.ipv6.ip_nonlocal_bind";
        public static final String FIRST_PORT = "net.ipv4.ip_unprivileged_port_start";

        /** The settings of the kernel that decide whether a process may bind a socket. */
        public static final List<String> SETTINGS = List.of(NONLOCAL_BIND_4, NONLOCAL_BIND_6, FIRST_PORT);
    }

    /**
     * The copy of a guest's disk on this node.
     *
     * @param snapshotMs when its newest replication snapshot was taken, in ms since the epoch; 0 if that is not known
     * @param dueMs when the schedule has demanded the next snapshot; 0 if that is not known
     * @param risk a predicate such as "is missing"; empty if the replica has no known fault
     * @param doubt a predicate that says why it cannot be judged; empty if it can
     */
    public record Replica(String volume, long snapshotMs, long dueMs, String risk, String doubt) {}

    /**
     * A path as a user sees it.
     *
     * @param error the system's reason why it cannot be reached; empty if it can
     * @param access those of the letters {@code drwx} for which {@code test} succeeds
     * @param mount the mount point of its file system
     * @param full whether that file system has less than 1 MiB or no inode left
     */
    public record PathState(
            String path, String user, String error, String access, String mount, boolean readOnly, boolean full) {}

    /**
     * A listening socket.
     *
     * @param protocol {@code tcp} or {@code udp}
     * @param address numeric; {@code 0.0.0.0} or {@code ::} for all of one family, and {@code *} for all of both
     * @param process the name of the process that has it; empty if that is not known
     */
    public record Port(String protocol, String address, int number, String process) {
        /** Returns whether one machine cannot have both sockets. */
        public boolean conflictsWith(Port other) {
            return protocol.equals(other.protocol) && number == other.number && (covers(other) || other.covers(this));
        }

        /** Says that this socket has its port, as a clause. */
        public String inUse() {
            String holder = process.equals("systemd") ? "a socket unit of systemd" : process;
            return protocol.toUpperCase(Locale.ROOT) + " port " + number + " is already in use"
                    + (holder.isEmpty() ? "" : " by " + holder);
        }

        /** Says that a service could not bind to an address, as a clause. */
        public static String lacksAddress(String address) {
            return "it listens on " + address
                    + ", which neither this node nor an earlier service of its start order has";
        }

        private boolean covers(Port other) {
            return List.of("*", other.address, other.address.contains(":") ? "::" : "0.0.0.0")
                    .contains(address);
        }
    }
}
