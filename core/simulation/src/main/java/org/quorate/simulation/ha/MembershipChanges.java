package org.quorate.simulation.ha;

import static org.quorate.simulation.ha.HaSimulation.SECOND;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.quorate.ha.HaException;

/**
 * The operator's changes of corosync.conf, one at a time. Like the real commands, they refuse to remove or rename a node with services.
 * A change by hand skips that check.
 */
public final class MembershipChanges {
    private static final int PATIENCE_SECONDS = 60;

    private final HaSimulation all;
    private final SimulatedOperator operator;
    private boolean isBusy;

    MembershipChanges(HaSimulation all, SimulatedOperator operator) {
        this.all = all;
        this.operator = operator;
    }

    /** Adds a machine that corosync.conf does not list, and starts it. */
    public void add(HaMachine machine) {
        change(() -> {
            if (!machine.isListed()
                    && edit(conf -> conf.lists(machine.nodeId())
                            ? conf.text()
                            : conf.with(machine.nodeId(), all.configurations().originalOf(machine)))
                    && await(machine::isListed)) {
                all.schedule(0, () -> {
                    all.times().onJoin();
                    if (machine.node().isRunning()) {
                        machine.node().crashProcess();
                    }
                    machine.start();
                });
            }
        });
    }

    /**
     * Removes a node from corosync.conf. Its machine keeps running. The operator ends the units there that HA does not manage, because
     * no master can ask a machine outside the cluster about a unit that is added later.
     */
    public void remove(HaMachine machine, boolean isByHand) {
        change(() -> {
            if (mayChange(machine, isByHand) && edit(conf -> conf.without(machine.nodeId()))) {
                all.schedule(0, isByHand ? () -> endUnmanagedUnits(machine) : machine.node()::shutDown);
            }
        });
    }

    private void endUnmanagedUnits(HaMachine machine) {
        all.services().stream()
                .filter(each -> !each.isGuest() && !operator.wantsManaged(each))
                .forEach(each -> each.endOn(machine, "is stopped by hand"));
    }

    /** Appends an {@code x} to the name of a node, moves its files, and restarts its file system and its managers. */
    public void rename(HaMachine machine, boolean isByHand) {
        change(() -> {
            if (!all.isWhole(machine) || !mayChange(machine, isByHand)) {
                return;
            }
            String former = machine.name();
            String name = former + "x";
            machine.stopManagers();
            if (await(() -> !machine.hasManagers()) && edit(conf -> conf.withName(machine.nodeId(), name))) {
                machine.rename(name);
                operator.insist((mount, _) -> moveFiles(mount, former, name));
                operator.onRenamed();
                all.schedule(0, () -> machine.files().restart(true));
            }
            all.schedule(0, machine::startManagers);
        });
    }

    private void moveFiles(SimulatedMount mount, String former, String name) {
        mount.createDirectory("nodes/" + name);
        operator.createGuestDirectories(mount, name);
        List<String> files = new ArrayList<>(List.of("/lrm_status"));
        all.services().forEach(service -> files.add(service.directory() + "/" + service.name() + ".conf"));
        for (String file : files) {
            if (mount.modificationTime("nodes/" + former + file).isPresent()) {
                mount.rename("nodes/" + former + file, "nodes/" + name + file);
            }
        }
        operator.writeFenceDevices(mount);
    }

    private boolean mayChange(HaMachine machine, boolean isByHand) {
        boolean hasServices = all.services().stream().anyMatch(each -> each.lastHost() == machine || !each.isAtRest());
        if (hasServices && !isByHand) {
            all.note(machine.nodeId(), "pvecm: refused, because the node has services or may be about to get one");
            return false;
        }
        if (hasServices) {
            all.hazards().onHandEdit(machine);
        }
        return machine.isListed();
    }

    /** Removes the QDevice. Machines without power are confirmed off first, as with {@code --others-are-off}. */
    public void removeDevice() {
        change(() -> {
            List<HaMachine> present = all.group().members();
            List<HaMachine> absent = all.members().stream()
                    .filter(each -> !present.contains(each))
                    .toList();
            if (!all.configurations().newest().hasDevice()
                    || present.isEmpty()
                    || absent.stream().anyMatch(HaMachine::hasPower)) {
                return;
            }
            absent.forEach(HaMachine::holdOff);
            if (absent.stream().allMatch(operator::confirmNow)
                    && edit(CorosyncConf::withoutDevice)
                    && absent.size() >= present.size()) {
                HaMachine first = present.getFirst();
                if (await(() -> !first.isRingQuorate())) {
                    all.schedule(0, () -> all.setExpectedVotes(first, WorkingGroup.votes(present)));
                }
            }
            absent.forEach(machine -> all.schedule(0, machine::releaseHold));
        });
    }

    private void change(Runnable work) {
        if (!isBusy) {
            isBusy = true;
            all.threads().start(() -> {
                work.run();
                isBusy = false;
            });
        }
    }

    private boolean edit(Function<CorosyncConf, String> next) {
        return operator.attempt((mount, _) -> {
            if (!all.group().has(mount.machine())) {
                throw new HaException("corosync.conf is not changed while the cluster is unstable");
            }
            all.configurations().publish(mount, next.apply(all.configurations().sharedOf(mount.machine())));
        });
    }

    private boolean await(BooleanSupplier condition) {
        for (int waited = 0; waited < PATIENCE_SECONDS && !condition.getAsBoolean(); waited++) {
            all.threads().current().sleep(SECOND);
        }
        return condition.getAsBoolean();
    }
}
