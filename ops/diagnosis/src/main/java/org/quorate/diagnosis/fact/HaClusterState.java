package org.quorate.diagnosis.fact;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.ha.config.RequestedState;
import org.quorate.ha.status.LrmMode;
import org.quorate.ha.status.NodeState;
import org.quorate.ha.status.ServiceState;

/**
 * A summary of the HA configuration and status files. Times are in ms since the epoch, by the clock of the node that wrote the file.
 * States are kept as words, so that those of a newer release are shown as they are. They match no constant of this release.
 *
 * @param configuredMs when the list of services or the settings of leases were last changed
 * @param master the node that last wrote the manager's status; empty if none has
 * @param masterMs when it did so; 0 if it never has
 * @param masterIsQuorate whether Quorate wrote that status, and not Proxmox's manager
 * @param disarm "disarming" or "disarmed"; empty while HA is armed
 * @param noTakeover why the master does not take a watchdog as proof that a node is off; empty if it does
 * @param nodes the nodes, sorted by name
 * @param states the number of services in each state
 * @param systemdServices the number of {@code systemd:}, {@code ip:} and {@code ocf:} services that are not ignored
 * @param services at most {@link #MAX_SERVICES} services: those in trouble first, and otherwise sorted by id
 * @param problems the files that cannot be read, and the sections and rules that the manager ignores
 * @param leases {@code null} if no node has announced a guard, and from a release without leases
 * @param rules at most {@link #MAX_SERVICES} rules; {@code null} in an old report archive
 * @param notUnderstood the commands, options and states that the master has not understood within the last day, oldest first
 */
public record HaClusterState(
        long configuredMs,
        String master,
        long masterMs,
        boolean masterIsQuorate,
        String disarm,
        String noTakeover,
        List<Node> nodes,
        Map<String, Integer> states,
        int systemdServices,
        List<Service> services,
        List<String> problems,
        @Nullable HaLeaseFacts leases,
        @Nullable List<HaRuleFacts> rules,
        List<Ignored> notUnderstood) {
    /** The limit keeps the answer of a node small, because every node sends the list. */
    public static final int MAX_SERVICES = 500;

    /** The age at which a status counts as abandoned. A manager writes every 10 s, and a restart takes a few rounds. */
    public static final long ABANDONED_MS = 60_000;

    /** Creates the state of a cluster without guards and rules. */
    public HaClusterState(
            long configuredMs,
            String master,
            long masterMs,
            boolean masterIsQuorate,
            String disarm,
            String noTakeover,
            List<Node> nodes,
            Map<String, Integer> states,
            int systemdServices,
            List<Service> services,
            List<String> problems) {
        this(
                configuredMs,
                master,
                masterMs,
                masterIsQuorate,
                disarm,
                noTakeover,
                nodes,
                states,
                systemdServices,
                services,
                problems,
                null,
                List.of(),
                List.of());
    }

    /**
     * Something that the master has not understood.
     *
     * @param text what it was, and what the master did about it
     */
    public record Ignored(long atMs, String text) {}

    /**
     * A node and its local resource manager (LRM).
     *
     * @param state the master's state of the node, such as {@code online} or {@code fence}; empty if it has none
     * @param mode the LRM's mode, such as {@code active} or {@code restart}; empty if it has written no status
     * @param lrmMs when the LRM last wrote its status; 0 if it never has
     * @param lrmIsQuorate whether Quorate wrote that status, and not Proxmox's manager
     * @param armed whether that status says that the LRM or the guard has armed the watchdog
     * @param maintenance whether an operator has requested maintenance
     * @param services the number of services that are assigned to the node
     * @param activeServices how many of those are neither stopped nor in error
     * @param missingProof why the master cannot recover the services without an operator; empty if it does not wait for one
     * @param fenceDeviceFails whether the master has tried in vain to switch the node off
     * @param guard {@code null} unless the node has announced a guard that takes part in leases
     * @param awaitedForRebuild whether the master rebuilds its status, and still needs the report of this node
     * @param secondCopies at most 20 services that run on this node although they belong to another
     */
    public record Node(
            String name,
            String state,
            String mode,
            long lrmMs,
            boolean lrmIsQuorate,
            boolean armed,
            boolean maintenance,
            int services,
            int activeServices,
            String missingProof,
            boolean fenceDeviceFails,
            @Nullable HaGuardFacts guard,
            boolean awaitedForRebuild,
            List<String> secondCopies) {
        /** Creates a node without a guard. */
        public Node(
                String name,
                String state,
                String mode,
                long lrmMs,
                boolean lrmIsQuorate,
                boolean armed,
                boolean maintenance,
                int services,
                int activeServices,
                String missingProof) {
            this(
                    name,
                    state,
                    mode,
                    lrmMs,
                    lrmIsQuorate,
                    armed,
                    maintenance,
                    services,
                    activeServices,
                    missingProof,
                    false,
                    null,
                    false,
                    List.of());
        }

        public boolean is(NodeState known) {
            return state.equals(known.word());
        }

        public boolean hasMode(LrmMode known) {
            return mode.equals(known.word());
        }

        /** Returns whether the node has announced a guard of which this is true. */
        public boolean hasGuard(Predicate<HaGuardFacts> condition) {
            return guard != null && condition.test(guard);
        }
    }

    /**
     * A service.
     *
     * @param node the node to which it is assigned; empty if it has none
     * @param state the master's state, such as {@code started}; {@code queued} or {@code ignored} if the master has no entry
     * @param requested {@code started}, {@code stopped}, {@code disabled} or {@code ignored}
     * @param running whether the LRM has reported that it runs
     * @param target the node to which it is moving; empty if it is not
     * @param details {@code null} in an old report archive
     */
    public record Service(
            String id,
            String node,
            String state,
            String requested,
            boolean running,
            String target,
            @Nullable HaServiceDetails details) {
        public static final String QUEUED = "queued";
        public static final String IGNORED = RequestedState.IGNORED.word();

        /** The states that the master can give a service, and the two for a service without an entry. */
        public static final List<String> STATES = Stream.concat(
                        Stream.of(QUEUED, IGNORED),
                        Stream.of(ServiceState.values()).map(ServiceState::word))
                .toList();

        /** Creates a service without details. */
        public Service(String id, String node, String state, String requested, boolean running, String target) {
            this(id, node, state, requested, running, target, null);
        }

        /** Returns whether the master has given the service one of these states. */
        public boolean is(ServiceState... known) {
            return Stream.of(known).anyMatch(each -> each.word().equals(state));
        }

        /** Returns whether the operator wants the service to run. */
        public boolean isWanted() {
            return requested.equals(RequestedState.STARTED.word());
        }

        /** Returns whether the operator has told HA to leave the service alone. */
        public boolean isIgnored() {
            return requested.equals(IGNORED);
        }

        /** Returns whether the service is wanted, and runs as far as the master knows. */
        public boolean isBelievedToRun() {
            return isWanted() && (running || is(ServiceState.FREEZE));
        }

        /** Returns whether the service stays in the state error until an operator acts. */
        public boolean needsOperator() {
            return is(ServiceState.ERROR) && (details == null || !details.retried());
        }

        /** Returns the failures that are known. */
        public List<HaServiceDetails.Failure> failures() {
            return details == null ? List.of() : details.failures();
        }

        /** Returns the failure that still counts on the node to which it is assigned. */
        public Optional<HaServiceDetails.Failure> failureOnOwnNode() {
            return failures().stream()
                    .filter(each -> each.node().equals(node) && each.count() > 0)
                    .findFirst();
        }

        /** Returns {@link HaServiceDetails#hold}. */
        public String hold() {
            return details == null ? "" : details.hold();
        }

        /** Returns the prerequisites that are known. */
        public List<String> after() {
            return details == null ? List.of() : details.after();
        }

        /** Returns whether the service has reached the requested state. It has not while it starts, stops or moves. */
        public boolean isAsRequested() {
            return isWanted() ? is(ServiceState.STARTED) && running : isIgnored() || is(ServiceState.STOPPED);
        }

        /** Returns whether the master does nothing with the service until this node reports, or is confirmed to be off. */
        public boolean waitsFor(String name) {
            return (is(ServiceState.FREEZE) && node.equals(name))
                    || (details != null && details.awaitedNodes().contains(name));
        }

        /** Returns whether the service has failed or has lost its node. */
        public boolean isInTrouble() {
            return is(ServiceState.ERROR, ServiceState.FENCE, ServiceState.RECOVERY);
        }
    }

    public Optional<Node> node(String name) {
        return nodes.stream().filter(each -> each.name().equals(name)).findFirst();
    }

    public Optional<Service> service(String id) {
        return services.stream().filter(each -> each.id().equals(id)).findFirst();
    }

    /** Returns the services that must act before this one can: its dependents for a stop, and else its prerequisites. */
    public List<String> awaitedBy(Service service) {
        boolean isStopping =
                service.is(ServiceState.REQUEST_STOP) || !service.target().isEmpty();
        return isStopping
                ? services.stream()
                        .filter(each -> each.after().contains(service.id()))
                        .map(Service::id)
                        .toList()
                : service.after();
    }

    /** Returns the listed services in a state. */
    public List<Service> in(ServiceState state) {
        return services.stream().filter(each -> each.is(state)).toList();
    }

    /** Returns the number of all services, including those that are not listed. */
    public int serviceCount() {
        return states.values().stream().mapToInt(Integer::intValue).sum();
    }

    /** Returns whether every node protects its services by a lease, or will when it gets some. */
    public boolean usesLeases() {
        return leases != null && nodes.stream().allMatch(node -> node.hasGuard(HaGuardFacts::mayLease));
    }

    /** Returns whether the master has opened no watchdog. */
    public boolean masterNeedsNoWatchdog() {
        return leases != null && leases.masterNeedsNoWatchdog();
    }

    /** Returns whether the votes keep the master from recovering services by itself. With two_node, fence devices make up for that. */
    public boolean needsOperatorToRecover() {
        boolean isPowerFenced = leases != null
                && leases.twoNode()
                && nodes.stream().allMatch(node -> node.hasGuard(HaGuardFacts::fenceDevice));
        return !noTakeover.isEmpty() && !isPowerFenced;
    }

    /** Returns whether HA is disarmed, or on its way there. */
    public boolean isDisarmed() {
        return !disarm.isEmpty();
    }

    /** Returns whether all nodes have released their watchdogs. */
    public boolean isFullyDisarmed() {
        return disarm.equals("disarmed");
    }

    /**
     * Returns whether a watchdog may reset the node about a minute after its /etc/pve has become read-only. A lease does not depend on
     * /etc/pve. An old status counts too: a node whose LRM has died, or cannot write its status, may still hold its watchdog.
     */
    public boolean mayResetWithoutQuorum(String name) {
        return hasWatchdogAsMaster(name)
                || node(name)
                        .filter(node -> node.armed() && !node.hasGuard(HaGuardFacts::leased))
                        .isPresent();
    }

    /** Returns whether the node is the master, and has opened a watchdog for that. */
    public boolean hasWatchdogAsMaster(String name) {
        return master.equals(name) && !isFullyDisarmed() && !masterNeedsNoWatchdog();
    }
}
