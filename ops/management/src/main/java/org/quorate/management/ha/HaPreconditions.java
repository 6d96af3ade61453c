package org.quorate.management.ha;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.function.Consumer;
import org.quorate.base.IpAddress;
import org.quorate.ha.HaException;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.config.SectionFormat;
import org.quorate.ha.spi.Locks;
import org.quorate.ha.status.GuardReport;
import org.quorate.ha.status.GuardState;
import org.quorate.ha.status.LrmMode;
import org.quorate.ha.status.LrmState;
import org.quorate.ha.status.LrmStatus;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.management.OperationException;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.ManagedHost;

/** Refuses the changes of a cluster that would interrupt HA services, leave them unmanaged, or let them run twice. */
public final class HaPreconditions {
    private final ManagedHost managedHost;

    public HaPreconditions(ManagedHost managedHost) {
        this.managedHost = managedHost;
    }

    /** Returns whether the cluster has an HA resource, or damaged lines that may be one. Without one, every precondition holds. */
    public boolean isInUse() throws IOException {
        for (SectionFormat format : List.of(SectionFormat.RESOURCES, SectionFormat.UNITS)) {
            String text = managedHost.files().text(EtcPve.ROOT.resolve(format.path()));
            if (!format.parse(text, _ -> {}).blocks().isEmpty()) {
                return true;
            }
        }
        return false;
    }

    /** Returns the names of the systemd units that HA manages, which a joining node must not run. */
    public List<String> managedUnits() throws IOException {
        if (!isInUse()) {
            return List.of();
        }
        return new UnitReports(managedHost).managedUnits();
    }

    private void check(Consumer<HaFiles> condition) throws IOException {
        if (isInUse()) {
            try {
                HaFiles.use(HaHost.of(managedHost), _ -> {}, condition);
            } catch (OperationException e) {
                throw new OperationException(OperationException.Code.HA_SERVICES, e.text());
            }
        }
    }

    /** Requires that a running node has no service. Even a stopped one would wait forever for the node's manager to return. */
    public void requireEvacuated(String node) throws IOException {
        check(files -> {
            HaAssignments assignments = files.assignments();
            SortedSet<String> sids = assignments.on(node);
            if (sids.isEmpty()) {
                return;
            }
            if (assignments.status().isRebuilding) {
                throw new HaException("the HA master is rebuilding its status, so the services of node '" + node
                        + "' are unknown; see 'ha-manager status'");
            }
            throw new HaException(
                    "node '" + node + "' has HA services, which would be left unmanaged: " + String.join(", ", sids)
                            + '\n'
                            + (assignments.status().disarm == null ? "" : "Run 'ha-manager crm-command arm-ha' first. ")
                            + (files.members.presence().size() == 1
                                    ? "Remove them with 'ha-manager remove SID', which leaves them running, and add them again afterwards."
                                    : "Move the started ones away with 'ha-manager crm-command node-maintenance enable "
                                            + node
                                            + "', and the others with 'ha-manager relocate SID NODE'. Run this command again when 'ha-manager status' shows none there."));
        });
    }

    /** Requires that this node can give up its {@code /etc/pve}, and with it the HA configuration. */
    public void requireNoLocalServices() throws IOException {
        if (managedHost.etcPve().isQuorate()) {
            requireEvacuated(managedHost.name());
        } else {
            requireNothingStarted();
        }
    }

    /** Requires that a running node can lose its quorum for good without a reset by its watchdog. */
    public void requireClosedWatchdog(String node) throws IOException {
        check(files -> {
            LrmStatus lrm = files.requiredLrmStatus(node);
            GuardReport guard = lrm.guard();
            ManagerStatus status = files.store.readManagerStatus();
            boolean isLrmArmed = guard == null
                    ? lrm.state() == LrmState.ACTIVE && files.isLocked(Locks.agent(node))
                    : guard.state() == GuardState.ARMED || guard.state() == GuardState.ARMED_WITHOUT_MAJORITY;
            // A successor takes the lock before it writes its name.
            boolean hasStopped = guard != null && lrm.mode() == LrmMode.RESTART;
            boolean isCrmArmed = node.equals(status.masterNode)
                    && !status.isMasterReplaceable()
                    && !hasStopped
                    && files.isLocked(Locks.MASTER);
            if (isLrmArmed || isCrmArmed) {
                throw new HaException("the HA manager of node '" + node
                        + "' has its watchdog open, which would reset the node; first run 'systemctl stop "
                        + (guard == null ? "pve-ha-lrm pve-ha-crm" : "quorate-ha") + "' there");
            }
        });
    }

    /** Requires that no service waits for an absent node. The proof that it is fenced needs its votes and its lrm_status. */
    public void requireRecovered(String node) throws IOException {
        check(files -> requireRecovered(files, node));
    }

    /** Requires that another machine can take the name of an absent node. It would start the services that the node still has. */
    public void requireReplaceable(String node) throws IOException {
        check(files -> {
            if (!files.isConfirmedOff(node)) {
                requireRecovered(files, node);
            }
        });
    }

    private static void requireRecovered(HaFiles files, String node) {
        SortedSet<String> sids = files.assignments().mayRunOn(node);
        if (!sids.isEmpty()) {
            throw new HaException(
                    "node '" + node + "' is offline, and may still run HA services: " + String.join(", ", sids) + '\n'
                            + (files.members.isQuorate()
                                    ? "Wait until they are recovered; 'ha-manager explain SID' shows what they wait for. If the node is switched off, run 'ha-manager confirm-off "
                                            + node + "'."
                                    : "If the node is switched off, run 'pvecm expected VOTES --others-are-off' on a cluster node first."));
        }
    }

    /**
     * Requires that this node, which has no quorum and so cannot hand anything over, has started no service since it booted.
     */
    private void requireNothingStarted() throws IOException {
        check(files -> {
            String node = files.members.localNode();
            GuardReport guard = files.requiredLrmStatus(node).guard();
            SortedSet<String> sids = files.assignments().mayRunOn(node);
            if (!sids.isEmpty() && guard != null && guard.boot().equals(files.bootId())) {
                throw new HaException(
                        "this node has no quorum, and may still run HA services that the cluster recovers: "
                                + String.join(", ", sids)
                                + "\nReconnect the node and move them away, or reboot it. Then run this command again.");
            }
        });
    }

    /** Requires that none of these is a floating address, which HA would take away from under the link. */
    public void requireFixedAddresses(Collection<String> addresses) throws IOException {
        check(files -> {
            for (String sid : files.store.readResources().bySid().keySet()) {
                if (ServiceIds.isAddress(sid)
                        && addresses.stream()
                                .anyMatch(text ->
                                        IpAddress.of(ServiceIds.name(sid)).equals(IpAddress.parseLikeLibc(text)))) {
                    throw new HaException("a link cannot use the floating address of the HA resource " + sid);
                }
            }
        });
    }

    /** Requires that each guard with a lease has a manager, from which alone it learns the addresses of the links. */
    public void requireManagedGuards() throws IOException {
        check(files -> {
            HaSnapshot snapshot = files.snapshot();
            snapshot.lrms().forEach((node, lrm) -> {
                GuardReport guard = lrm.guard();
                if (guard != null
                        && guard.state().isLeased()
                        && (!FencingAdvice.isReporting(snapshot, node)
                                || FencingAdvice.detached(snapshot, node).isPresent())) {
                    throw new HaException(
                            "the HA manager of node '" + node
                                    + "' does not report, so its guard would keep the old links and could lose its lease; run 'systemctl restart quorate-ha' there");
                }
            });
        });
    }

    /** Requires that no service depends on the quorum that the operation is about to interrupt. */
    public void requireQuorumDispensable() throws IOException {
        requireNoProtectedServices(
                "the running nodes would lose quorum during this change", "Start the missing nodes.");
    }

    /** Requires that no lease and no watchdog protects a service, because the operation is about to cut nodes off. */
    public void requireNoProtectedServices(String disruption, String fix) throws IOException {
        check(files -> {
            HaAssignments assignments = files.assignments();
            if (!assignments.isDisarmed() && !assignments.mayRun().isEmpty()) {
                throw new HaException(
                        disruption + ", so HA might stop services or reset nodes.\n" + fix
                                + " Alternatively, run 'ha-manager crm-command disarm-ha freeze' first, and 'ha-manager crm-command arm-ha' afterwards.");
            }
        });
    }
}
