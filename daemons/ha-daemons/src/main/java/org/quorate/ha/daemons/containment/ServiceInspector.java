package org.quorate.ha.daemons.containment;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.quorate.ha.daemons.spi.ResourceContainment;
import org.quorate.ha.lease.GuardedService;
import org.quorate.host.systemd.Systemctl;

/** Checks whether services run. It has a thread of its own, so that a check which hangs on a sick node delays no containment. */
public final class ServiceInspector {
    private final Systemctl systemctl;
    private final Consumer<String> warnings;
    private final AtomicBoolean isBusy = new AtomicBoolean();
    private volatile String reported = "";

    /**
     * Creates the inspector.
     *
     * @param warnings receives each new reason why a check has failed
     */
    public ServiceInspector(Systemctl systemctl, Consumer<String> warnings) {
        this.systemctl = systemctl;
        this.warnings = warnings;
    }

    /**
     * Begins a check, unless the previous one is still under way.
     *
     * @param allRun runs on the inspector's thread, and only if all of the services run
     */
    public void inspect(List<GuardedService> services, Runnable allRun) {
        if (isBusy.getAndSet(true)) {
            return;
        }
        Thread.ofPlatform().daemon().name("inspection").start(() -> {
            try {
                requireRunning(services);
                reported = "";
                allRun.run();
            } catch (IOException e) {
                if (!reported.equals(e.toString())) {
                    reported = e.toString();
                    warnings.accept(String.valueOf(e.getMessage()));
                }
            } finally {
                isBusy.set(false);
            }
        });
    }

    private void requireRunning(List<GuardedService> services) throws IOException {
        for (GuardedService service : services) {
            if (ResourceContainments.of(service.sid()) instanceof ResourceContainment.ByRemoval type
                    && !type.isPresent(service.sid())) {
                throw new IOException(service.sid() + " is on no interface");
            }
        }
        for (ServiceProcesses each : ServiceProcesses.of(services, systemctl)) {
            if (!each.runs()) {
                throw new IOException(each.service().sid() + " does not run");
            }
        }
    }
}
