package org.quorate.management.rolling;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.management.ha.HaDrain;
import org.quorate.management.host.GuestConfig;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.rolling.state.RollingDetails.Turn;
import org.quorate.management.rolling.state.RollingState;
import org.quorate.management.rolling.state.RollingState.Status;

/** Records which guests outside HA and which of Ceph's daemons run on this node before it goes down, and tells when they are back. */
record TurnRecovery(ManagedHost host, RollingState state) {
    /** The unit that starts the guests outside HA at boot. */
    private static final String GUESTS_UNIT = "pve-guests.service";

    private Turn turn() {
        return state.details().turn();
    }

    /** Returns the state with what runs here now. A command and a reboot can follow each other, so nothing is dropped. */
    RollingState recorded() throws IOException {
        CephNode ceph = new CephNode(host);
        List<String> daemons = state.plan().onlyRestarts() || !ceph.canAsk() ? List.of() : ceph.daemons();
        // The --before hook may stop guests on purpose, but Ceph has to recover whoever has stopped its daemons.
        List<String> guests = state.step().takesNodeDown() ? expected(NodeActivity.runningGuests(host)) : List.of();
        return state.with(turn().plus(new Turn(guests, daemons, ceph.osdsWithoutNoout(daemons))));
    }

    /** Leaves out the guests that HA manages, that have migrated, and that no boot starts. */
    private List<String> expected(List<String> guests) throws IOException {
        List<String> expected = new ArrayList<>();
        for (String sid : HaDrain.unmanaged(host, guests)) {
            if (GuestConfig.find(host.files(), host.name(), sid)
                    .filter(config -> config.startsAtBoot() || !state.plan().reboots())
                    .isPresent()) {
                expected.add(sid);
            }
        }
        return expected;
    }

    /** Clears {@code noout}, and returns the state that says so. */
    RollingState withoutNoout() throws IOException {
        new CephNode(host).setNoout(turn().noout(), false);
        return state.with(turn().withoutNoout());
    }

    /** Returns nothing once the storage has recovered, and the guests outside HA run again. */
    Optional<RollingState> await(StepWatch watch) throws IOException {
        Turn turn = turn();
        if (mayClearNoout()) {
            return Optional.of(withoutNoout());
        }
        List<String> pending = pending();
        if (!pending.isEmpty()) {
            return Optional.of(watch.waiting(state, pending));
        }
        // Ceph's figures lag by some seconds, so a quick restart can still look as it did before.
        if (!turn.cephDaemons().isEmpty() && !watch.isCalmFor(StepWatch.SETTLING)) {
            return Optional.of(state.with(Status.RUNNING, "watching that Ceph stays healthy"));
        }
        List<String> missing = missingGuests();
        if (!missing.isEmpty()) {
            return Optional.of(state.with(Status.PAUSED, RollingChecks.lines(missing)));
        }
        return turn.equals(Turn.EMPTY) ? Optional.empty() : Optional.of(state.with(Turn.EMPTY));
    }

    /** Returns whether {@code noout} is set, and has done its job. */
    boolean mayClearNoout() throws IOException {
        return !turn().noout().isEmpty() && !new CephNode(host).awaitsAny(turn().noout());
    }

    /** Returns a sentence for everything that only needs more time. */
    private List<String> pending() throws IOException {
        CephNode.Health ceph = new CephNode(host).health(turn().cephDaemons());
        List<String> pending = new ArrayList<>(ceph.absent());
        if (!state.details().allowsDegraded()) {
            pending.addAll(ceph.degraded());
        }
        new ReplicatedStorage(host).failureOf(state.details().check()).ifPresent(pending::add);
        // The unit is not even active while it waits for others, but it has a job until the last start delay is over.
        if (!turn().guests().isEmpty()
                && !NodeActivity.unitProperties(host, "Job", List.of(GUESTS_UNIT))
                        .isEmpty()) {
            pending.add(GUESTS_UNIT + " is still starting the guests outside HA");
        }
        return pending;
    }

    /** Returns a sentence for each guest that does not run again. Proxmox's unit succeeds even if a start has failed. */
    private List<String> missingGuests() throws IOException {
        List<String> missing = expected(turn().guests());
        if (!missing.isEmpty()) {
            missing.removeAll(NodeActivity.runningGuests(host));
        }
        Map<String, String> causes = missing.isEmpty()
                ? Map.of()
                : new NodeTasks(host.files()).failures(NodeTasks.STARTS, RollingJob.firstStartSeconds(host, state));
        return missing.stream()
                .map(sid -> sid + " ran on node '" + state.node() + "' before its turn, and does not run now"
                        + (causes.containsKey(sid) ? ": " + causes.get(sid) : ""))
                .toList();
    }
}
