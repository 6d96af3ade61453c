package org.quorate.host.systemd;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Whether the work of a unit stays in its cgroups, so that empty cgroups prove that it has ended.
 *
 * @param reason a clause that can follow "because"
 * @param mayEludeSearch whether a search for younger cgroups can miss its work, which may be in the kernel, or in a container, a guest or
 *     a unit that it does not create itself
 */
public record Confinement(Level level, String reason, boolean mayEludeSearch) {
    /** The levels, from the most to the least confined. */
    public enum Level {
        /** The unit lacks the privileges to start anything elsewhere, or runs only programs that are known not to. */
        CONFINED,
        /** It could start something elsewhere, which only a look at the whole node can rule out. */
        UNKNOWN,
        /** It hands its work to another cgroup, and has a command that ends that work. */
        DELEGATED,
        /** It hands its work to another cgroup, and nothing ends that work. */
        UNSTOPPABLE;

        public boolean delegates() {
            return this == DELEGATED || this == UNSTOPPABLE;
        }
    }

    private static final Pattern KNOWN_PROGRAM = Pattern.compile(
            "nginx|apache2|apache2?ctl|haproxy|pg_ctlcluster|mariadbd|mysqld|debian-start|redis-server|named|unbound|qemu-system-\\w+"
                    + "|systemd-(fsck|makefs|growfs|cryptsetup)|true|sleep|test|install|mkdir|chown|chmod|rm|touch|mount");

    /** A command with which another daemon runs something. Options may stand between the program and its verb. */
    private static final Pattern DELEGATION = Pattern.compile("(?<![\\w.-])(?:(systemd-run|lxc-start)"
            + "|(systemctl|" + ContainerRuntime.any(runtime -> runtime.clients) + ")"
            + "[ \\t](?:[^\\n;&|]{0,200}?[ \\t])??(run|start|up|exec|launch|play))(?![\\w./-])");

    /** Those of these commands that always create a cgroup. Compose also uses the containers that already run. */
    private static final Pattern CREATION = Pattern.compile("(?!.*compose).*(run|launch)");

    /** An assignment such as {@code DOCKER=/usr/bin/docker} or {@code DOCKER=$(which docker)}, with the variable and the command. */
    private static final Pattern CLIENT_VARIABLE =
            Pattern.compile("\\b(\\w+)=[\"']?(?:(?:\\$\\(|`)(?:which|command -v) )?(?:[\\w/]*bin/)?" + "("
                    + ContainerRuntime.DOCKER_LIKE + "(?:[- ]compose)?|systemd-run|systemctl|virsh)(?![\\w./-])");

    /** The comments and messages of a script. */
    private static final String PROSE =
            "(?m)(^|[ \\t])#.*|(^|[;&|{]|then|else)[ \\t]*(echo|printf|die|fail|error|warn\\w*|log\\w*)[ \\t][^\\n;&|]*";

    /** The names of the processes that wait for such work. */
    private static final Pattern CLIENT =
            Pattern.compile("(systemd-run|" + ContainerRuntime.any(runtime -> runtime.waitingClients) + ")\n");

    /** Members of these groups may use a daemon that runs as root. */
    private static final Predicate<String> PRIVILEGED_GROUP = Pattern.compile(
                    "0|root|sudo|wheel|" + ContainerRuntime.any(runtime -> runtime.groups))
            .asMatchPredicate();

    /** Assumes the worst about where delegated work runs. */
    public Confinement(Level level, String reason) {
        this(level, reason, level.delegates());
    }

    /**
     * Returns the confinement of each member that does work, in the family's order.
     *
     * @param root the root directory of the machine
     */
    public static Map<UnitDefinition, Confinement> ofMembers(UnitFamily family, Path root) {
        Map<UnitDefinition, Confinement> all = new LinkedHashMap<>();
        for (UnitDefinition member : family.isUmbrella() ? family.parts() : family.members()) {
            all.put(member, of(member, root));
        }
        return all;
    }

    /** Returns the confinement of one or more units together. */
    public static Confinement weakest(Collection<Confinement> all) {
        Confinement weakest = Collections.max(all, Comparator.comparing(Confinement::level));
        return new Confinement(weakest.level, weakest.reason, all.stream().anyMatch(Confinement::mayEludeSearch));
    }

    /** Returns what holds for an instance that was started under a former definition. A stop runs the present stop commands. */
    public Confinement including(Confinement former) {
        return level.delegates()
                ? new Confinement(level, reason, mayEludeSearch || former.mayEludeSearch)
                : weakest(List.of(this, former));
    }

    /** Examines one unit. A file that cannot be read must not keep other units from being managed, so it causes no exception. */
    public static Confinement of(UnitDefinition unit, Path root) {
        try {
            Confinement found = examine(unit, new SmallFiles(root));
            boolean hasWorkWithoutProcess = !found.level.delegates() && unit.isDetached() && unit.hasStopCommand();
            return hasWorkWithoutProcess ? new Confinement(found.level, found.reason, true) : found;
        } catch (IOException e) {
            return new Confinement(
                    Level.UNKNOWN,
                    unit.id() + " cannot be examined (" + e.toString().replace('\n', ' ') + ")");
        }
    }

    private static Confinement examine(UnitDefinition unit, SmallFiles files) throws IOException {
        Matcher delegation = DELEGATION.matcher(startText(unit, files) + runningClients(unit, files));
        if (delegation.find()) {
            String command =
                    delegation.group(1) != null ? delegation.group(1) : delegation.group(2) + ' ' + delegation.group(3);
            return new Confinement(
                    unit.hasStopCommand() ? Level.DELEGATED : Level.UNSTOPPABLE,
                    unit.id() + " hands its work to another cgroup with '" + command + "'",
                    !delegation.reset().results().map(MatchResult::group).allMatch(CREATION.asMatchPredicate()));
        }
        if (!unit.properties().get("PAMName").isEmpty()) {
            return new Confinement(Level.UNKNOWN, "PAMName= may move " + unit.id() + " into a login session");
        }
        List<UnitDefinition.StartCommand> unknown = unknownCommands(unit);
        if (unknown.isEmpty()) {
            return new Confinement(
                    Level.CONFINED, unit.id() + " runs only programs that are known to stay in their cgroup");
        }
        boolean isPrivileged = isPrivileged(unit.properties(), files);
        return unknown.stream()
                .filter(command -> isPrivileged || command.ignoresUser())
                .findFirst()
                .map(command -> new Confinement(
                        Level.UNKNOWN,
                        unit.id() + " runs '" + command.program()
                                + "' with the privileges to start work in another cgroup"))
                .orElse(new Confinement(
                        Level.CONFINED, unit.id() + " runs as a user who cannot start work in another cgroup"));
    }

    private static List<UnitDefinition.StartCommand> unknownCommands(UnitDefinition unit) {
        return unit.startCommands().stream()
                .filter(command ->
                        !KNOWN_PROGRAM.matcher(command.program()).matches() || startsApacheUnit(command, unit))
                .toList();
    }

    /** Debian's script has systemd start apache2.service, unless a variable says that this is that unit. */
    private static boolean startsApacheUnit(UnitDefinition.StartCommand command, UnitDefinition unit) {
        return command.line().matches("\\S*apache2?ctl start")
                && !unit.properties().get("Environment").contains("APACHE_STARTED_BY_SYSTEMD=");
    }

    /** Returns the command lines of the unknown programs, and the scripts that they name, without comments and messages. */
    static String startText(UnitDefinition unit, SmallFiles files) throws IOException {
        StringBuilder text = new StringBuilder();
        for (UnitDefinition.StartCommand command : unknownCommands(unit)) {
            text.append(command.line()).append('\n');
            for (String word : command.line().split("[\\s;&|]+")) {
                if (word.startsWith("/")) {
                    text.append(expandClients(
                                    files.script(word).replaceAll(PROSE, "").replace("\\\n", " ")))
                            .append('\n');
                }
            }
        }
        return text.toString();
    }

    /** Replaces the variables in which a script keeps the name of a client. */
    private static String expandClients(String script) {
        String expanded = script;
        for (MatchResult assignment : CLIENT_VARIABLE.matcher(script).results().toList()) {
            expanded = expanded.replaceAll("\"?\\$\\{?" + assignment.group(1) + "\\b}?\"?", assignment.group(2));
        }
        return expanded;
    }

    /** Returns the command lines of the clients in the unit's cgroup, which a program may run without naming them in a script. */
    private static String runningClients(UnitDefinition unit, SmallFiles files) throws IOException {
        String group = unit.properties().get("ControlGroup");
        Optional<Path> top = CgroupHierarchy.find(files.root());
        if (top.isEmpty() || group.isEmpty() || unknownCommands(unit).isEmpty()) {
            return "";
        }
        StringBuilder text = new StringBuilder();
        for (String pid :
                new SmallFiles(top.get()).text(group + "/cgroup.procs").lines().toList()) {
            // Reading the command line of just any process can hang together with that process.
            if (CLIENT.matcher(files.text("/proc/" + pid + "/comm")).matches()) {
                text.append(files.text("/proc/" + pid + "/cmdline").replace('\0', ' '))
                        .append('\n');
            }
        }
        return text.toString();
    }

    private static boolean isPrivileged(UnitProperties unit, SmallFiles files) throws IOException {
        Set<String> groups = new HashSet<>(unit.names("Group", "SupplementaryGroups"));
        String user = unit.get("User");
        Optional<String[]> account = table(files, "/etc/passwd")
                .filter(fields -> fields[0].equals(user) || fields[2].equals(user))
                .findFirst();
        if (account.isEmpty()) {
            // This is root, or a user of a directory service, whose groups are not in the files.
            return !unit.get("DynamicUser").equals("yes") || groups.stream().anyMatch(PRIVILEGED_GROUP);
        }
        String name = account.get()[0];
        groups.add(account.get()[3]);
        groups.addAll(table(files, "/etc/group")
                .filter(fields -> groups.contains(fields[2])
                        || List.of(fields[3].split(",")).contains(name))
                .map(fields -> fields[0])
                .toList());
        return account.get()[2].equals("0")
                || groups.stream().anyMatch(PRIVILEGED_GROUP)
                || files.exists("/var/lib/systemd/linger/" + name)
                || isSudoer(name, groups, files);
    }

    private static Stream<String[]> table(SmallFiles files, String path) throws IOException {
        return files.text(path).lines().map(line -> line.split(":", -1)).filter(fields -> fields.length > 3);
    }

    private static boolean isSudoer(String user, Set<String> groups, SmallFiles files) throws IOException {
        for (String file : Stream.concat(Stream.of("/etc/sudoers"), files.list("/etc/sudoers.d").stream())
                .toList()) {
            if (Stream.of(files.text(file).replaceAll("#.*", "").split("[\\s,=]+"))
                    .anyMatch(word ->
                            word.equals(user) || (word.startsWith("%") && groups.contains(word.substring(1))))) {
                return true;
            }
        }
        return false;
    }
}
