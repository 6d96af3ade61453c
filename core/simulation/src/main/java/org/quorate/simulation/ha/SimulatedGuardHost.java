package org.quorate.simulation.ha;

import java.util.List;
import org.quorate.ha.OnIsolation;
import org.quorate.ha.lease.Guard;
import org.quorate.ha.lease.GuardedService;
import org.quorate.ha.lease.Heartbeat;

/** What a guard does to the model. It touches only the services that the guard names, so one that the guard forgets runs on. */
final class SimulatedGuardHost implements Guard.Host {
    private static final long LOOK_AGAIN_NANOS = 500 * HaSimulation.MILLI;

    private final HaSimulation all;
    private final HaMachine machine;
    private final SimulatedMultiplexer process;
    private final HeartbeatNetwork network;

    SimulatedGuardHost(HaSimulation all, HaMachine machine, SimulatedMultiplexer process) {
        this.all = all;
        this.machine = machine;
        this.process = process;
        network = new HeartbeatNetwork(all, machine);
    }

    @Override
    public void send(int node, Heartbeat heartbeat) {
        network.send(node, heartbeat);
    }

    @Override
    public void contain(List<GuardedService> services) {
        // The manager may be the caller, and a simulated thread cannot kill itself.
        process.later(0, machine::killManagersForContainment);
        kill(services);
    }

    /** The services run until the last moment, which is the worst case. */
    @Override
    public void kill(List<GuardedService> services) {
        process.later(machine.containmentNanos(), () -> finish(services));
    }

    private void finish(List<GuardedService> services) {
        boolean isVerified = true;
        for (GuardedService guarded : services) {
            ModelService service = all.service(guarded.sid());
            if (guarded.onIsolation() == OnIsolation.FREEZE) {
                service.freezeOn(machine);
            } else if (guarded.onIsolation() == OnIsolation.KILL) {
                service.endOn(machine, "was killed by the guard");
            } else {
                isVerified &= !service.existsOn(machine);
            }
        }
        if (isVerified) {
            process.workDone();
        } else {
            process.later(LOOK_AGAIN_NANOS, () -> finish(services));
        }
    }

    @Override
    public void thaw(List<GuardedService> services) {
        services.forEach(guarded -> all.service(guarded.sid()).thawOn(machine));
    }

    @Override
    public void report(Guard.Event event, String text) {
        all.note(machine.nodeId(), "guard: " + text);
    }
}
