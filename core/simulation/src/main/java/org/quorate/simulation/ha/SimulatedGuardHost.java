package org.quorate.simulation.ha;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.quorate.ha.OnIsolation;
import org.quorate.ha.lease.Guard;
import org.quorate.ha.lease.GuardedService;
import org.quorate.ha.lease.Heartbeat;

/** What a guard does to the model. It touches only the services that the guard names, so one that the guard forgets runs on. */
final class SimulatedGuardHost implements Guard.Host {
    private static final long LOOK_AGAIN_NANOS = 500 * HaSimulation.MILLI;
    private static final long INSPECTION_NANOS = 50 * HaSimulation.MILLI;

    private final HaSimulation all;
    private final HaMachine machine;
    private final SimulatedGuardProcess process;

    SimulatedGuardHost(HaSimulation all, HaMachine machine, SimulatedGuardProcess process) {
        this.all = all;
        this.machine = machine;
        this.process = process;
    }

    @Override
    public void send(int node, Heartbeat heartbeat) {
        machine.heartbeats().send(node, heartbeat);
    }

    @Override
    public void contain(List<GuardedService> services) {
        all.harm().onContainment(machine);
        // The manager may be the caller, and a simulated thread cannot kill itself.
        process.later(0, machine::killManagersForContainment);
        begin(services);
    }

    @Override
    public void kill(List<GuardedService> services) {
        services.forEach(guarded -> all.harm().onKillOfPaused(machine, all.service(guarded.sid())));
        begin(services);
    }

    /** The services run until the last moment, which is the worst case. */
    private void begin(List<GuardedService> services) {
        process.later(machine.containmentNanos(), () -> finish(services));
    }

    @Override
    public void inspect(List<GuardedService> services) {
        process.later(INSPECTION_NANOS, () -> {
            if (services.stream().allMatch(guarded -> all.service(guarded.sid()).host() == machine)) {
                process.servicesRun();
            }
        });
    }

    private void finish(List<GuardedService> services) {
        boolean isVerified = true;
        Set<String> leftPaused = new HashSet<>();
        for (GuardedService guarded : services) {
            ModelService service = all.service(guarded.sid());
            if (guarded.onIsolation() == OnIsolation.FREEZE
                    || (guarded.onIsolation() == OnIsolation.AUTO && service.isPausable())) {
                service.pauseOn(machine);
                if (service.existsOn(machine)) {
                    leftPaused.add(guarded.sid());
                }
            } else if (guarded.onIsolation() != OnIsolation.RESET) {
                service.endOn(machine, "was killed by the guard");
            } else {
                isVerified &= !service.existsOn(machine);
            }
        }
        if (isVerified) {
            process.workDone(leftPaused);
        } else {
            process.later(LOOK_AGAIN_NANOS, () -> finish(services));
        }
    }

    @Override
    public void resume(List<GuardedService> services) {
        services.forEach(guarded -> all.service(guarded.sid()).resumeOn(machine));
    }

    @Override
    public void report(Guard.Event event, String text) {
        all.note(machine.nodeId(), "guard: " + text);
    }
}
