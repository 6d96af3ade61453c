package org.quorate.cli.local;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.quorate.cli.command.CommandFailure;
import org.quorate.cli.command.ExitCode;
import org.quorate.cli.localcluster.HaEventTail;
import org.quorate.cli.localcluster.LocalClusterDaemon;
import org.quorate.cli.localcluster.LocalClusterDirectory;
import org.quorate.cli.selection.LocalClusterOption;
import org.quorate.ha.HaException;
import org.quorate.ha.HaTimes;
import org.quorate.ha.status.FenceWait;
import org.quorate.ha.status.ManagerStatus;
import org.quorate.ha.status.ServiceEntry;
import org.quorate.ha.store.PveStore;

/** Prints the HA events that follow a command on a local cluster, until every service runs in the partition that has quorum. */
final class ServiceMoveWaiter {
    /** The slowest failover, that of the master, takes little more than one lifetime of a lock and one fence delay. */
    private static final long PATIENCE_MILLIS = 2 * (HaTimes.LOCK_LIFETIME + HaTimes.FENCE_DELAY);

    private final LocalClusterOption local;
    private final LocalHaCluster ha;
    private final HaEventTail events;
    private final List<LocalClusterDaemon> runningBefore;
    private final long startNanos = System.nanoTime();

    /** Starts the clock of the printed times, so this is called before the command acts. */
    ServiceMoveWaiter(LocalClusterOption local, LocalClusterDirectory directory) {
        this.local = local;
        this.ha = new LocalHaCluster(directory);
        this.events = new HaEventTail(directory);
        this.runningBefore = directory.running();
    }

    /** Prints a line after the number of seconds since the command began. */
    void print(String line) {
        System.out.printf("%4d s  %s%n", TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos), line);
    }

    /**
     * Waits and prints. It returns at once if the cluster has no HA.
     *
     * @param stopped the nodes that the command itself has stopped
     * @throws CommandFailure if the services have not settled in twice the time of the slowest failover
     */
    void show(LocalClusterDaemon... stopped) throws CommandFailure, InterruptedException {
        if (!ha.isEnabled()) {
            return;
        }
        Duration patience = ha.clock().real(PATIENCE_MILLIS);
        long deadline = System.nanoTime() + patience.toNanos();
        String obstacle = "";
        while (System.nanoTime() - deadline < 0) {
            Optional<List<String>> outcome = Optional.empty();
            try {
                outcome = outcome();
                obstacle = "";
            } catch (HaException unreadable) {
                obstacle = " (" + unreadable.getMessage() + ")";
            }
            printEvents();
            if (outcome.isPresent()) {
                outcome.get().forEach(System.out::println);
                printResets(List.of(stopped));
                return;
            }
            TimeUnit.MILLISECONDS.sleep(250);
        }
        throw new CommandFailure(
                ExitCode.TIMEOUT,
                "the HA services have not settled after " + patience.toSeconds() + " s" + obstacle + "; see "
                        + haManager("status") + " and " + local.command("logs N"));
    }

    private void printEvents() throws CommandFailure {
        try {
            events.next().forEach(this::print);
        } catch (IOException failed) {
            throw new CommandFailure("cannot read the HA events: " + failed.getMessage());
        }
    }

    private void printResets(List<LocalClusterDaemon> stopped) {
        for (LocalClusterDaemon node : runningBefore) {
            if (node.process().isEmpty() && !stopped.contains(node)) {
                System.out.println(
                        node.name() + " is down; " + local.command("start " + node.id()) + " starts it again");
            }
        }
    }

    /** Returns the closing lines, or nothing while the HA manager has work left. */
    private Optional<List<String>> outcome() {
        List<LocalClusterDaemon> quorate = ha.quorate();
        if (quorate.isEmpty()) {
            long seconds = ha.clock().real(HaTimes.CLIENT_TIMEOUT).toSeconds();
            return Optional.of(List.of("No service is recovered without quorum. A node that runs one pauses it about "
                    + seconds + " s after the failure, unless it reaches half of the nodes."));
        }
        PveStore store = ha.store(quorate.getFirst());
        ManagerStatus status = store.readManagerStatus();
        if (status.masterNode == null) {
            return Optional.empty();
        }
        List<String> lines = new ArrayList<>();
        for (Map.Entry<String, ServiceEntry> service : status.services.entrySet()) {
            Optional<String> line = settled(service.getKey(), service.getValue(), status, quorate);
            if (line.isEmpty()) {
                return Optional.empty();
            }
            lines.add(line.get());
        }
        boolean queued = status.disarm == null
                && store.readResources().bySid().values().stream()
                        .anyMatch(each -> each.isManaged() && !status.services.containsKey(each.sid()));
        return queued ? Optional.empty() : Optional.of(lines);
    }

    /** Describes a service that stays as it is unless somebody acts. */
    private Optional<String> settled(
            String sid, ServiceEntry entry, ManagerStatus status, List<LocalClusterDaemon> quorate) {
        FenceWait wait =
                status.fencing == null ? null : status.fencing.waiting().get(entry.node);
        return switch (entry.state) {
            // The status can be older than the node's last start, so the process itself is looked for too.
            case STARTED ->
                quorate.stream()
                        .filter(node -> node.name().equals(entry.node) && entry.running)
                        .flatMap(node -> node.ha().processOf(sid).stream())
                        .findFirst()
                        .map(process -> sid + " is started on " + entry.node + ", process " + process.pid());
            case STOPPED, ERROR, FREEZE ->
                Optional.of(sid + " is in the state " + entry.state.word() + " on " + entry.node);
            case FENCE ->
                wait == null || !wait.needsProof()
                        ? Optional.empty()
                        : Optional.of(sid + " waits for " + entry.node + ", because " + wait.reason() + "; see "
                                + haManager("explain " + sid));
            default -> Optional.empty();
        };
    }

    private String haManager(String command) {
        return "'quorate ha-manager" + local.option() + " " + command + "'";
    }
}
