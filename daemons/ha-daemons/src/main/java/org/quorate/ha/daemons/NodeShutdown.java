package org.quorate.ha.daemons;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.ha.HaException;
import org.quorate.ha.HaTimes;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.config.GuestStartup;
import org.quorate.ha.config.Resource;
import org.quorate.ha.spi.ClusterFileSystem;
import org.quorate.ha.spi.HaEnvironment;
import org.quorate.ha.spi.ResourceDriver;
import org.quorate.ha.spi.Workers;
import org.quorate.ha.status.LrmState;
import org.quorate.ha.status.LrmStatus;
import org.quorate.ha.store.PveStore;
import org.quorate.host.systemd.ShutdownUnits;
import org.quorate.host.systemd.Systemctl;

/**
 * One node's part in {@code ha-manager shutdown}, under either HA manager or none. It stops the guests and the manager, and then waits until
 * the other nodes have done so, because they need this node's vote and its Ceph daemons for that. Its unit ends it at the timeout, and
 * powers the node off however it has ended.
 */
final class NodeShutdown {
    private static final String GUESTS_UNIT = "pve-guests.service";
    private static final long POLL_MILLIS = 500;

    /** The watchdog of Proxmox's LRM fires 70 s after its last update, which is at most a round older than its last report. */
    private static final long BEFORE_RESET_SECONDS = 55;

    /** An LRM that has missed two reports has lost its lock. */
    private static final long LOST_LOCK_SECONDS = 25;

    private final HaEnvironment env;
    private final ClusterFileSystem files;
    private final ResourceDriver guests;
    private final Workers workers;
    private final Systemctl systemctl;

    private @Nullable GuestShutdown haGuests;
    private String lastProblem = "";
    private @Nullable GuestShutdown otherGuests;
    private boolean hasStoppedGuestsUnit;

    /** When the guests must have stopped, or {@link Long#MAX_VALUE} without a deadline. */
    private long guestsEndMillis = Long.MAX_VALUE;

    NodeShutdown(
            HaEnvironment env, ClusterFileSystem files, ResourceDriver guests, Workers workers, Systemctl systemctl) {
        this.env = env;
        this.files = files;
        this.guests = guests;
        this.workers = workers;
        this.systemctl = systemctl;
    }

    /** Returns when the node may power off. */
    void run() throws IOException {
        if (!units("active", ShutdownUnits.POWER_CUTS).isEmpty()) {
            guestsEndMillis = env.clock().monotonicMillis()
                    + 1000L * env.machine().shutdownTimeout().orElse(0);
            // A backup locks its guest. A node that has just booted is still starting guests, and a stop of the unit
            // only ends that.
            systemctl.run(Systemctl.ANSWER_TIME, ShutdownUnits.stopBackups());
            if (!units("activating", GUESTS_UNIT).isEmpty()) {
                stopGuestsUnit();
            }
        }
        for (String unit : runningUnits().stream()
                .filter(each -> !each.equals(GUESTS_UNIT))
                .toList()) {
            env.log().info("stopping " + unit);
            // Proxmox's LRM is ordered after the guests outside HA, but must release its watchdog while it has quorum.
            systemctl.run(Systemctl.ANSWER_TIME, List.of("stop", "--no-block", "--job-mode=ignore-dependencies", unit));
        }
        while (!isReady(runningUnits())) {
            env.clock().sleep(POLL_MILLIS);
        }
        env.log().notice("powering off");
        // The next node waits for this one to leave, and should not wait for the rest of its shutdown too.
        systemctl.run(Systemctl.ANSWER_TIME, List.of("stop", "corosync.service"));
    }

    private List<String> runningUnits() throws IOException {
        return units("active,activating,deactivating", GUESTS_UNIT, "pve-ha-lrm.service", "quorate-ha.service");
    }

    private List<String> units(String states, String... patterns) throws IOException {
        List<String> query =
                new ArrayList<>(List.of("list-units", "--plain", "--full", "--no-legend", "--state=" + states));
        query.addAll(List.of(patterns));
        return systemctl
                .run(Systemctl.ANSWER_TIME, query)
                .lines()
                .map(line -> line.strip().split(" ", 2)[0])
                .toList();
    }

    private boolean isReady(List<String> running) throws IOException {
        boolean runsOtherGuests = !haveOtherGuestsStopped() || running.contains(GUESTS_UNIT);
        try {
            env.view().refresh();
            if (running.stream().anyMatch(unit -> !unit.equals(GUESTS_UNIT))) {
                preventReset(runsOtherGuests);
                return false;
            }
            boolean isDone = haveGuestsStopped() && !runsOtherGuests;
            // Without quorum, no node can tell another how far it is.
            return isDone && (!env.view().isQuorate() || mayLeave());
        } catch (HaException failure) {
            report(failure);
            return running.isEmpty() && !runsOtherGuests && !env.view().isQuorate();
        }
    }

    private void report(HaException failure) {
        if (!lastProblem.equals(failure.getMessage())) {
            lastProblem = String.valueOf(failure.getMessage());
            env.log().warn("unable to use /etc/pve - " + lastProblem);
        }
    }

    /**
     * pve-guests waits for 180 s for each order with a guest that ignores the request, and so would never ask the later ones before a
     * deadline. With one, it therefore gets only what is left afterwards.
     */
    private boolean haveOtherGuestsStopped() throws IOException {
        try {
            if (otherGuests == null && guestsEndMillis != Long.MAX_VALUE) {
                otherGuests =
                        shutdownOf(false, sid -> GuestStartup.parse(env.store().readGuest(sid, env.node())));
            }
            if (otherGuests != null && !otherGuests.advance(guestsEndMillis)) {
                return false;
            }
        } catch (HaException failure) {
            report(failure);
        }
        stopGuestsUnit();
        return true;
    }

    /** Returns the stop of this node's guests that HA manages, or of the others. */
    private GuestShutdown shutdownOf(boolean isManaged, Function<String, GuestStartup> startups) {
        env.view().refresh();
        Map<String, Resource> resources = env.store().readResources().bySid();
        return new GuestShutdown(
                env,
                guests,
                workers,
                env.view().guestHomes().entrySet().stream()
                        .filter(guest -> guest.getValue().equals(env.node()))
                        .map(Map.Entry::getKey)
                        .filter(sid -> guests.supports(ServiceIds.type(sid)))
                        .filter(sid -> isManaged
                                == (resources.containsKey(sid)
                                        && resources.get(sid).isManaged()))
                        .collect(Collectors.toMap(sid -> sid, startups)));
    }

    private void stopGuestsUnit() throws IOException {
        if (!hasStoppedGuestsUnit) {
            hasStoppedGuestsUnit = true;
            systemctl.run(Systemctl.ANSWER_TIME, ShutdownUnits.stopGuests());
        }
    }

    /**
     * Without quorum, Proxmox's LRM neither stops its guests nor closes its watchdog, and holds up a regular shutdown until the node is
     * reset. The node would then run until the battery is empty. So it powers off by force, after its guests if they are fast enough.
     */
    private void preventReset(boolean runsOtherGuests) throws IOException {
        LrmStatus lrm = env.store().readLrmStatus(env.node());
        boolean isArmed = lrm.state() == LrmState.ACTIVE || lrm.state() == LrmState.MAINTENANCE;
        long silence = env.clock().epochSeconds() - lrm.timestamp();
        // An older report is from an LRM before this one, such as before the boot. Its watchdog would have fired.
        if (lrm.guard() != null
                || !isArmed
                || silence > HaTimes.RESET_BOUND / 1000
                || env.view().isQuorate()) {
            return;
        }
        if (guestsEndMillis != Long.MAX_VALUE) {
            guestsEndMillis =
                    Math.min(guestsEndMillis, env.clock().monotonicMillis() + 1000 * (BEFORE_RESET_SECONDS - silence));
        }
        if (silence >= (haveGuestsStopped() && !runsOtherGuests ? LOST_LOCK_SECONDS : BEFORE_RESET_SECONDS)) {
            env.log().warn("Proxmox's HA manager cannot stop without quorum, so the node powers off by force");
            systemctl.run(Systemctl.ANSWER_TIME, ShutdownUnits.cutPower());
        }
    }

    /** Stops the HA guests that the manager has left running, as Proxmox's always does. They go all at once, with a minute each. */
    private boolean haveGuestsStopped() {
        if (haGuests == null) {
            haGuests = shutdownOf(true, _ -> new GuestStartup(0, 0, OptionalInt.of(60)));
        }
        return haGuests.advance(guestsEndMillis);
    }

    /**
     * A node that is done writes its boot id, and repeats those of the others. A file with this node's boot id cannot be left from an
     * earlier shutdown. Nobody writes after the first node has left, or the witness would not let that node boot alone.
     *
     * <p>The nodes then leave in the order of their names. If B stopped right after A, its pmxcfs might record that C could still write with
     * A's vote. At the next boot, A and B would then wait for C.
     */
    private boolean mayLeave() {
        String boot = env.machine().bootId();
        Map<String, String> signs = new TreeMap<>();
        env.view().members().keySet().stream()
                .filter(node -> !node.equals(env.node()) && env.view().isPresent(node))
                .forEach(node -> signs.put(node, files.read(signOf(node)).orElse("")));
        List<String> boots = Stream.concat(
                        Stream.of(boot),
                        signs.values().stream().flatMap(sign -> sign.lines().limit(1)))
                .toList();
        if (!signs.isEmpty()
                && !files.read(signOf(env.node())).orElse("").lines().toList().containsAll(boots)) {
            files.createDirectory("ha");
            files.write(signOf(env.node()), String.join("\n", boots) + '\n');
        }
        return signs.entrySet().stream()
                .allMatch(sign -> sign.getKey().compareTo(env.node()) > 0
                        && sign.getValue().contains(boot));
    }

    private static String signOf(String node) {
        return PveStore.SHUTDOWN + '.' + node;
    }
}
