package org.quorate.host.systemd;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.host.BlockedUnits;

/** The settings of one unit that decide what belongs to it and where its work runs. */
public record UnitDefinition(UnitProperties properties) {
    /** The properties that name the units which systemd stops together with a unit. */
    public static final String DEPENDENTS = "RequiredBy,RequisiteOf,BoundBy,ConsistsOf,PropagatesStopTo";

    private static final String PROPERTIES =
            DEPENDENTS + ",LoadState,UnitFileState,FragmentPath,DropInPaths,DefaultDependencies,Type,Where,Options,"
                    + "Requires,Wants,BindsTo,Upholds,Triggers,PartOf,StopWhenUnneeded,WantedBy,UpheldBy,TriggeredBy,"
                    + "User,Group,DynamicUser,SupplementaryGroups,PermissionsStartOnly,PAMName,WorkingDirectory,ControlGroup,"
                    + "Environment,RemainAfterExit,ExecConditionEx,ExecStartPreEx,ExecStartEx,ExecStartPostEx,ExecStop,ExecStopPost";

    /** Unlike {@code docker run}, these do not pass SIGTERM on to the work for which they wait. */
    private static final Pattern NON_FORWARDING_CLIENT =
            Pattern.compile("\\b(systemd-run|(compose|" + ContainerRuntime.DOCKER_LIKE + ") exec) ");

    private static final Pattern COMMAND = Pattern.compile("\\{ path=(.*?) ; argv\\[]=(.*) ; flags=([^;]*);.*");

    /**
     * A command that runs at the unit's start.
     *
     * @param path the program as the unit names it, or an empty string if systemctl's line cannot be read
     * @param line the arguments, joined by spaces
     * @param ignoresUser whether it runs as root in spite of {@code User=}
     * @param isOptional whether the unit works even if the command fails
     */
    public record StartCommand(String path, String line, boolean ignoresUser, boolean isOptional) {
        /** Returns the file name without its directory. */
        public String program() {
            return path.replaceFirst(".*/", "");
        }
    }

    static Map<String, UnitDefinition> query(Systemctl systemctl, Collection<String> units) throws IOException {
        return query(systemctl, units, List.of());
    }

    /** Asks for units in one call, and for further properties along with the usual ones. */
    public static Map<String, UnitDefinition> query(Systemctl systemctl, Collection<String> units, List<String> more)
            throws IOException {
        String names = more.isEmpty() ? PROPERTIES : PROPERTIES + ',' + String.join(",", more);
        Map<String, UnitDefinition> all = new LinkedHashMap<>();
        UnitProperties.query(systemctl, Systemctl.ANSWER_TIME, names, units)
                .forEach((unit, properties) -> all.put(unit, new UnitDefinition(properties)));
        return all;
    }

    public String id() {
        return properties.id();
    }

    public boolean isLoaded() {
        return properties.get("LoadState").equals("loaded");
    }

    boolean isEnabled() {
        return properties.get("UnitFileState").startsWith("enabled");
    }

    public boolean isMount() {
        return id().endsWith(".mount");
    }

    /** Returns where the unit mounts a file system, or an empty string if it is no mount. */
    public String mountPoint() {
        return properties.get("Where");
    }

    /** Returns whether this is a service of the running system, as opposed to one of the early boot such as a file system check. */
    public boolean isOrdinaryService() {
        return id().endsWith(".service")
                && !properties.get("DefaultDependencies").equals("no");
    }

    /** Returns whether this is a service that is meant to keep a process. */
    public boolean isDaemon() {
        return isOrdinaryService() && !properties.get("Type").equals("oneshot");
    }

    /** Returns whether the unit's work can go on after its processes have ended cleanly. */
    public boolean isDetached() {
        return properties.get("Type").equals("oneshot")
                || properties.get("RemainAfterExit").equals("yes")
                || properties.all("ExecStartEx").stream().anyMatch(NON_FORWARDING_CLIENT.asPredicate());
    }

    /** Returns whether the unit runs nothing but {@code true}, as one does that only stands for others. */
    boolean doesNothing() {
        return properties.get("Type").equals("oneshot")
                && startCommands().stream()
                        .allMatch(command -> command.program().equals("true"));
    }

    /** Returns whether the operator has defined the unit, in a file of its own or in a table such as /etc/fstab. */
    boolean isLocal() {
        return properties.get("FragmentPath").matches("(?!(/usr)?/lib/|/run/systemd/generator.late/).+");
    }

    /** Returns whether a stop runs anything that could end work in another cgroup. */
    boolean hasStopCommand() {
        return Stream.of("ExecStop", "ExecStopPost")
                .flatMap(phase -> StopCommand.of(properties, phase).stream())
                .anyMatch(StopCommand::canEndWork);
    }

    /** Returns whether this is a step before a start that leaves nothing to stop or unmount. */
    boolean isPreparation() {
        return properties.get("Type").equals("oneshot")
                && !hasStopCommand()
                && pulls().stream().noneMatch(unit -> unit.endsWith(".mount") && !unit.equals("-.mount"));
    }

    /** Returns the units that a start of this one starts. */
    List<String> pulls() {
        return properties.names("Requires", "Wants", "BindsTo", "Upholds", "Triggers");
    }

    /** Returns the units that start this one, as far as systemd has loaded them. It has loaded all that start at boot. */
    List<String> pulledBy() {
        return properties.names("RequiredBy", "WantedBy", "BoundBy", "UpheldBy", "TriggeredBy");
    }

    public List<StartCommand> startCommands() {
        List<StartCommand> commands = new ArrayList<>();
        for (String phase : List.of("ExecConditionEx", "ExecStartPreEx", "ExecStartEx", "ExecStartPostEx")) {
            boolean isRootPhase = !phase.equals("ExecStartEx")
                    && properties.get("PermissionsStartOnly").equals("yes");
            for (String value : properties.all(phase)) {
                Matcher command = COMMAND.matcher(value);
                commands.add(
                        command.matches()
                                ? new StartCommand(
                                        command.group(1),
                                        command.group(2),
                                        isRootPhase || command.group(3).matches(".*(privileged|no-setuid|ambient).*"),
                                        !phase.equals("ExecStartEx")
                                                && command.group(3).contains("ignore-failure"))
                                : new StartCommand("", value, true, true));
            }
        }
        return commands;
    }

    /**
     * Returns the assignments in the unit's files as {@code KEY=VALUE}, in the order in which they apply, without the HA manager's. This
     * is for what systemctl does not show, or not with its quoting.
     */
    public List<String> assignments(Path root) throws IOException {
        List<String> assignments = new ArrayList<>();
        for (String file : Stream.concat(properties.members("FragmentPath"), properties.members("DropInPaths"))
                .toList()) {
            if (!BlockedUnits.isDropIn(file)) {
                new SmallFiles(root)
                        .text(file)
                        .replaceAll("(?m)^[ \\t]*[#;].*\\R?", "")
                        .replaceAll("\\\\\\r?\\n", " ")
                        .lines()
                        .map(line -> line.strip().replaceFirst("\\s*=\\s*", "="))
                        .forEach(assignments::add);
            }
        }
        return assignments;
    }
}
