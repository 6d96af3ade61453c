package org.quorate.ha.daemons.systemd;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.host.systemd.CgroupHierarchy;
import org.quorate.host.systemd.StopCommand;
import org.quorate.host.systemd.Systemctl;
import org.quorate.host.systemd.UnitDefinition;
import org.quorate.host.systemd.UnitProperties;

/** What systemd says about the state of a unit. */
public record UnitStatus(UnitProperties properties) {
    private static final String PROPERTIES =
            UnitDefinition.DEPENDENTS + ",ActiveState,ControlGroup,Job,InvocationID,Result,ExecStop,ExecStopPost,"
                    + "ExecMainCode,ExecMainStatus,RefuseManualStop,"
                    + "ConditionResult,ConditionTimestampMonotonic,InactiveExitTimestampMonotonic";

    /** Asks for all units in one call, and returns their states by the names asked for. */
    public static Map<String, UnitStatus> query(Systemctl systemctl, Collection<String> units) throws IOException {
        Map<String, UnitStatus> states = new LinkedHashMap<>();
        for (Map.Entry<String, UnitProperties> answer : UnitProperties.query(
                        systemctl, Systemctl.ANSWER_TIME, PROPERTIES, units)
                .entrySet()) {
            UnitStatus status = new UnitStatus(answer.getValue());
            if (status.id().isEmpty() || status.activeState().isEmpty()) {
                throw new IOException("systemctl show did not tell the state of " + answer.getKey());
            }
            states.put(answer.getKey(), status);
        }
        return states;
    }

    /** Returns the unit's own name, which differs from the name asked for if that is an alias. */
    public String id() {
        return properties.id();
    }

    public String activeState() {
        return properties.get("ActiveState");
    }

    /** Returns the unit's cgroup, or an empty string if it has none. */
    public String controlGroup() {
        return properties.get("ControlGroup");
    }

    /** Returns an id that changes with each start. */
    String invocation() {
        return properties.get("InvocationID");
    }

    /** Returns when the last start began, in microseconds of the monotonic clock, or 0 if systemd does not remember one. */
    long startMicros() {
        String micros = properties.get("InactiveExitTimestampMonotonic");
        return micros.isEmpty() ? 0 : Long.parseLong(micros);
    }

    boolean refusesStop() {
        return properties.get("RefuseManualStop").equals("yes");
    }

    boolean hasFailed() {
        return activeState().equals("failed");
    }

    /** Returns whether the last stop has timed out, or one of the commands that end the unit's work has failed. */
    public boolean hasFailedToStop() {
        return properties.get("Result").equals("timeout")
                || StopCommand.of(properties, "ExecStop").stream().anyMatch(StopCommand::hasFailed)
                || (endingCommands("ExecStop").isEmpty()
                        && endingCommands("ExecStopPost").stream().anyMatch(StopCommand::hasFailed));
    }

    private List<StopCommand> endingCommands(String phase) {
        return StopCommand.of(properties, phase).stream()
                .filter(StopCommand::canEndWork)
                .toList();
    }

    /** Returns whether a stop has failed for another reason than the main process, and a reload has erased the results of its commands. */
    boolean hasUnexplainedFailure() {
        return isFailedAndUnstopped()
                && properties.get("ExecMainStatus").matches("0|15")
                && !endingCommands("ExecStop").stream().allMatch(StopCommand::hasResult);
    }

    boolean hasEndingCommand() {
        return !lastEndingCommands().isEmpty();
    }

    /** Returns the drop-in's repetitions of {@code ExecStop=}, which come last, or else the commands that the unit has. */
    private List<StopCommand> lastEndingCommands() {
        List<StopCommand> stop = endingCommands("ExecStop");
        List<StopCommand> post = endingCommands("ExecStopPost");
        if (stop.isEmpty()) {
            return post;
        }
        return post.size() < stop.size() ? stop : post.subList(post.size() - stop.size(), post.size());
    }

    /**
     * Returns whether the client of delegated work has ended for another reason than the end of that work, and the stop commands have not
     * succeeded since. Docker and Podman exit with 125 for an error of their own.
     */
    boolean mayHaveLostItsWork() {
        boolean wasKilled = properties.get("ExecMainCode").matches("[23]");
        return isFailedAndUnstopped()
                && (wasKilled || properties.get("ExecMainStatus").equals("125") || hasFailedToStop());
    }

    /** Returns whether Compose has failed and could not clean up. Its exit status does not tell whether it has started anything. */
    boolean mayHaveLeftContainers() {
        return isFailedAndUnstopped()
                && lastEndingCommands().stream()
                        .anyMatch(each -> each.isCompose() && each.hasResult() && !each.hasSucceeded());
    }

    private boolean isFailedAndUnstopped() {
        return hasFailed()
                && Stream.of(endingCommands("ExecStop"), lastEndingCommands())
                        .noneMatch(commands ->
                                !commands.isEmpty() && commands.stream().allMatch(StopCommand::hasSucceeded));
    }

    /** Returns whether a condition has prevented the last start. */
    boolean wasSkipped() {
        return isInactive()
                && properties.get("ConditionResult").equals("no")
                && !properties.get("ConditionTimestampMonotonic").equals("0");
    }

    /** Returns whether systemd has a job for the unit. One that dies by itself has none. */
    boolean isChanging() {
        return !properties.get("Job").isEmpty();
    }

    /** Returns whether systemd neither runs the unit, nor starts or stops it, nor waits to restart it. */
    public boolean isInactive() {
        return activeState().equals("inactive") || hasFailed();
    }

    /** Returns whether anything of the unit may still run. KillMode= lets processes outlive an inactive unit. */
    boolean mayRun(Path root) throws IOException {
        return !isInactive() || (!controlGroup().isEmpty() && hasProcesses(root));
    }

    /** Returns whether this is an active service without a process. Its work is in the kernel or elsewhere until its stop succeeds. */
    public boolean isActiveWithoutProcess(Path root) throws IOException {
        return id().endsWith(".service")
                && activeState().equals("active")
                && (controlGroup().isEmpty() || !hasProcesses(root));
    }

    private boolean hasProcesses(Path root) throws IOException {
        Optional<Path> top = CgroupHierarchy.find(root);
        if (top.isEmpty()) {
            // Version 1 has no file of events. systemd keeps the cgroup of an inactive unit only if it was not empty.
            return Files.exists(root.resolve("sys/fs/cgroup/systemd" + controlGroup()));
        }
        try {
            return !Files.readAllLines(Path.of(top.get() + controlGroup(), "cgroup.events"))
                    .contains("populated 0");
        } catch (NoSuchFileException removed) {
            return false;
        }
    }
}
