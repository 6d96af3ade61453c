package org.quorate.simulation.ha;

import java.util.Collection;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import org.quorate.ha.HaException;
import org.quorate.ha.spi.ResourceDriver;

/**
 * Starts, stops and moves the model's services on one machine. Like QEMU's and systemd's tools, it knows nothing of
 * other machines: it starts a unit whenever it is told to, and a guest if its own copy of the tree has the configuration.
 */
final class ModelDriver implements ResourceDriver {

    private final HaSimulation all;
    private final HaMachine machine;
    private final SimulatedMount mount;
    private final SimulatedWorkers workers;

    ModelDriver(HaSimulation all, HaMachine machine, SimulatedMount mount, SimulatedWorkers workers) {
        this.all = all;
        this.machine = machine;
        this.mount = mount;
        this.workers = workers;
    }

    @Override
    public boolean supports(String type) {
        return type.equals("vm") || type.equals("ct") || type.equals("systemd");
    }

    @Override
    public Set<String> running(Collection<String> sids) {
        all.threads().current().enter(CallKind.CALL);
        Set<String> running = new TreeSet<>();
        for (String sid : sids) {
            ModelService service = all.service(sid);
            // The answer to a probe is no result, and the master relies on an LRM only after a result.
            if (workers.isInJob()) {
                service.inspectedOn(machine);
            }
            if (service.existsOn(machine)) {
                running.add(sid);
            }
        }
        return running;
    }

    @Override
    public void start(String sid) {
        workers.enterAction();
        ModelService service = all.service(sid);
        if (service.isGuest() && !isAtHome(service)) {
            throw new HaException("Configuration file '" + service.configurationOn(machine) + "' does not exist");
        }
        service.startOn(machine);
        all.threads().current().sleep(service.durations().startNanos());
    }

    @Override
    public void stop(String sid, OptionalInt timeoutSeconds) {
        workers.enterAction();
        stop(all.service(sid));
    }

    /** The service goes on stopping if the worker is killed. */
    private void stop(ModelService service) {
        if (!service.existsOn(machine)) {
            return;
        }
        all.harm().onStop(machine, service);
        service.stopBegins();
        long instance = service.changedNanos();
        long nanos = service.durations().stopNanos();
        all.schedule(nanos, () -> {
            if (service.changedNanos() == instance) {
                service.endOn(machine, "was stopped");
            }
        });
        all.threads().current().sleep(nanos);
    }

    @Override
    public boolean move(String sid, String target, boolean live, Map<String, String> options) {
        workers.enterAction();
        ModelService guest = all.service(sid);
        HaMachine to = all.machine(target);
        int boot = to.boots();
        guest.migrationBegins(machine);
        if (!live || guest.isContainer()) {
            stop(guest);
        }
        if (!guest.isMovable()) {
            throw new HaException("cannot migrate " + sid + " - it uses a local resource");
        }
        if (!reaches(to, boot) || !isAtHome(guest)) {
            return false;
        }
        all.threads().current().sleep(guest.durations().copyNanos());
        if (!reaches(to, boot)) {
            return false;
        }
        // The guest is paused from here until the target resumes it, which no LRM of the target takes part in.
        boolean wasRunning = guest.host() == machine;
        guest.endOn(machine, "is handed over to node " + to.nodeId());
        mount.rename(guest.configurationOn(machine), guest.configurationOn(to));
        if (wasRunning && reaches(to, boot)) {
            guest.arriveOn(to);
        }
        return true;
    }

    private boolean reaches(HaMachine target, int boot) {
        return target.hasPower()
                && !target.suspension().isAsleep()
                && target.boots() == boot
                && WorkingGroup.areLinked(all.cluster(), machine, target);
    }

    private boolean isAtHome(ModelService guest) {
        return mount.modificationTime(guest.configurationOn(machine)).isPresent();
    }

    /** Nothing but an LRM starts a managed unit in the model, so there is nothing to keep out. */
    @Override
    public void block(Set<String> unitSids) {
        all.threads().current().enter(CallKind.CALL);
    }
}
