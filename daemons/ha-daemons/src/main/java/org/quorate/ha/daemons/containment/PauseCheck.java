package org.quorate.ha.daemons.containment;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.quorate.ha.OnIsolation;
import org.quorate.host.systemd.Systemctl;
import org.quorate.host.systemd.UnitProperties;

/**
 * Decides which services may stay paused. With {@code on-isolation auto}, whatever is not known to be safe rules that out. With
 * {@code freeze}, the operator vouches for the files and connections of the service, and only its stop is checked.
 */
final class PauseCheck {
    /** The shortest failover time leaves 3 s until the reset, and the kill needs the rest of them. */
    private static final Duration TIME_LIMIT = Duration.ofSeconds(1);

    /** What systemd runs, stops or deletes when a unit dies. A paused unit dies while its successor runs on another node. */
    private static final String STOP_PROPERTIES =
            "ExecStop,ExecStopPost,OnFailure,OnSuccess,BoundBy,PropagatesStopTo,PIDFile";

    /**
     * A property that is not set, a PID file in memory, or a stop command that only sends a signal to a local process. pg_ctlcluster is no
     * such command: it takes the successor's postmaster.pid for a stale one, and deletes it. start-stop-daemon deletes a file with
     * --remove-pidfile, which may be abbreviated or come from a variable.
     */
    private static final Pattern HARMLESS =
            Pattern.compile("Id=.*|\\w+=|PIDFile=(/var)?/run/.*|ExecStop=\\{ path=((/usr)?/s?bin/)?"
                    + "(kill|nginx|apache2?ctl|start-stop-daemon(?!.*( --rem|\\$))) ; .*");

    private final long began = System.nanoTime();
    private final Systemctl systemctl;
    private final SharedStorage storage;

    /** Starts the time limit. */
    PauseCheck(Systemctl systemctl, SharedStorage storage) {
        this.systemctl = systemctl;
        this.storage = storage;
    }

    /** Returns the reason for each service that must be killed, by its id. The others have lost their unsafe connections. */
    Map<String, String> obstacles(List<ServiceProcesses> services) {
        Map<String, String> obstacles = new HashMap<>();
        List<ServiceProcesses> units = new ArrayList<>();
        for (ServiceProcesses each : services) {
            if (each.delegation().isPresent()) {
                obstacles.put(each.service().sid(), each.delegation().get());
            } else if (each.managedUnit().isPresent()) {
                units.add(each);
            } else if (!isVouchedFor(each)) {
                obstacles.put(
                        each.service().sid(), "the guard cannot see all that a guest or a resource agent writes to");
            }
        }
        try {
            Map<String, UnitProperties> properties = UnitProperties.query(
                    systemctl,
                    TIME_LIMIT,
                    STOP_PROPERTIES,
                    units.stream().flatMap(each -> each.units().stream()).toList());
            boolean _ = ControlGroup.awaitFrozen(ServiceProcesses.groupsOf(units));
            for (ServiceProcesses each : units) {
                try {
                    if (!each.isSettled()) {
                        throw new IOException("systemd is starting, reloading or stopping it");
                    }
                    for (String unit : each.units()) {
                        // The stop of a mount writes to a disk that the successor has mounted by then.
                        if (isVouchedFor(each) ? unit.endsWith(".mount") : !unit.endsWith(".service")) {
                            throw new IOException("its unit " + unit + " cannot be paused");
                        }
                        requireHarmlessStop(
                                Objects.requireNonNull(properties.get(unit)).text());
                    }
                    if (!isVouchedFor(each)) {
                        examine(each);
                    }
                } catch (IOException e) {
                    obstacles.put(each.service().sid(), reason(e));
                }
            }
        } catch (IOException | RuntimeException e) {
            // Even a bug in this check must lead to a kill, because the alternative is a reset.
            units.forEach(each -> obstacles.putIfAbsent(each.service().sid(), reason(e)));
        }
        return obstacles;
    }

    private static boolean isVouchedFor(ServiceProcesses each) {
        return each.service().onIsolation() == OnIsolation.FREEZE;
    }

    private static String reason(Exception e) {
        return e.getClass().equals(IOException.class)
                ? String.valueOf(e.getMessage())
                : "the check has failed with " + e;
    }

    static void requireHarmlessStop(String properties) throws IOException {
        for (String line : properties.lines().toList()) {
            if (!HARMLESS.matcher(line).matches()) {
                throw new IOException("its " + line.split("=", 2)[0] + "= would act while a new instance runs");
            }
        }
    }

    private void examine(ServiceProcesses service) throws IOException {
        List<String> pids = new ArrayList<>();
        List<ControlGroup> groups = new ArrayList<>();
        for (ControlGroup group : service.groups()) {
            if (!group.isFrozen()) {
                throw new IOException("one of its processes waits in the kernel, possibly for a write");
            }
            pids.addAll(group.pids());
            groups.addAll(group.tree());
        }
        if (pids.isEmpty()) {
            throw new IOException("it has no process that could be paused");
        }
        OpenFiles files =
                new OpenFiles(Path.of("/proc"), storage, () -> System.nanoTime() - began > TIME_LIMIT.toNanos());
        for (String pid : pids) {
            files.requireLocal(pid);
        }
        Connections.abortUnsafe(groups, files.tcpSockets());
    }
}
