package org.quorate.diagnosis.requirement;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.host.systemd.UnitDefinition;
import org.quorate.host.systemd.UnitProperties;

/** Finds out what commands need by reading them and their scripts. */
record CommandRequirements(Inspection inspection) {
    private static final List<String> SEARCH_PATH =
            List.of("/usr/local/sbin/", "/usr/local/bin/", "/usr/sbin/", "/usr/bin/", "/sbin/", "/bin/");

    private static final Pattern PACKAGED = Pattern.compile("(/usr)?/(s?bin|lib|share)/.*|/etc/init\\.d/.*");
    private static final Pattern STORAGE_TOOL = Pattern.compile(
            "\\b(mount|zpool|zfs|vgchange|lvchange|drbdadm|cryptsetup|iscsiadm|rbd|losetup|mdadm) (?!type=)");
    private static final Pattern NETWORK_TOOL = Pattern.compile("(?<![\\w-])(ip|ifup|nmcli|wg-quick|openvpn|tincd) ");

    /** Captures the operands that a command creates. Of a copy or a link, that is only the last. */
    private static final String CREATING_COMMAND =
            "\\b(?:mkdir|touch|install(?=[^;&|\n]* -d)|(?:install|ln|cp) [^;&|\n]*(?= +[^\\s;&|])) ([^;&|\n]*)";

    void inspect(UnitDefinition unit, String user) throws IOException {
        String environment = environment(unit.properties());
        // Root may look at the files of a user who has no account here, but must not run that user's configuration.
        boolean isRootStandIn = user.equals(InspectedMachine.ROOT)
                && (unit.properties().get("DynamicUser").equals("yes")
                        || !unit.properties().get("User").matches("|root|0"));
        for (UnitDefinition.StartCommand command : unit.startCommands()) {
            String line = Pattern.compile("\\$\\{?(\\w+)}?")
                    .matcher(command.line())
                    .replaceAll(variable -> {
                        List<String> values =
                                Inspection.matches("(?m)^" + variable.group(1) + "=[\"']?(.*?)[\"']?$", environment);
                        return Matcher.quoteReplacement(values.isEmpty() ? variable.group() : values.getLast());
                    });
            noteProvisions(line);
            String runsAs = command.ignoresUser() ? InspectedMachine.ROOT : user;
            Optional<String> program = command.isOptional() ? Optional.empty() : program(command.path(), runsAs);
            if (program.isPresent()) {
                if (!environment.contains("LD_LIBRARY_PATH")) {
                    libraries(program.get());
                }
                arguments(line, runsAs, unit.properties().get("WorkingDirectory"));
                if (command.ignoresUser() || !isRootStandIn) {
                    new ConfigurationTests(inspection, runsAs).run(program.get(), line);
                }
            }
        }
    }

    /** Returns the unit's variables, with one assignment on each line. */
    private String environment(UnitProperties properties) throws IOException {
        List<String> lines = new ArrayList<>();
        Inspection.matches("(\"[^\"]*\"|\\S+)", properties.get("Environment"))
                .forEach(each -> lines.add(each.replace("\"", "")));
        for (String file : Inspection.pathsIn(String.join(" ", properties.all("EnvironmentFiles")))) {
            lines.add(readUnlessProvided(file));
        }
        return String.join("\n", lines);
    }

    private String readUnlessProvided(String path) throws IOException {
        return inspection
                        .stat(InspectedMachine.ROOT, path)
                        .filter(state -> state.error().isEmpty())
                        .isPresent()
                ? inspection.machine.read(path)
                : "";
    }

    /** Inspects a command line for a shell, such as that of a health check. */
    void shellCommand(String line) throws IOException {
        for (String name : Inspection.matches("^\\s*([\\w/.+-]+)(?:\\s|$)", line)) {
            if (name.startsWith("/")
                    || inspection
                                    .machine
                                    .run("sh", "-c", "command -v -- \"$0\"", name)
                                    .status()
                            != 0) {
                program(name, InspectedMachine.ROOT);
            }
        }
    }

    /** Reports a program that cannot be executed, and returns its path if it can now. */
    Optional<String> program(String name, String user) throws IOException {
        Optional<String> path = executable("the program", name, user);
        if (path.isPresent()) {
            for (String interpreter : Inspection.matches(
                    "\\A#! *(?:/usr/bin/env +(?:-S +)?)?([^ \t\n]+)", inspection.machine.read(path.get()))) {
                executable("the interpreter", TextFormatting.printable(interpreter), user);
            }
        }
        return path;
    }

    private Optional<String> executable(String role, String name, String user) throws IOException {
        if (name.startsWith("/") && !inspection.require(role, name, user)) {
            return Optional.empty();
        }
        for (String directory : name.startsWith("/") ? List.of("") : SEARCH_PATH) {
            if (inspection.isExecutable(directory + name)) {
                return Optional.of(directory + name);
            }
        }
        inspection.problem(role + ' ' + name + " is not " + (name.startsWith("/") ? "executable" : "installed"));
        return Optional.empty();
    }

    /** The loader must not see a program as root, because the service's user may be able to replace it. */
    private void libraries(String program) throws IOException {
        String output =
                inspection.machine.runAs("nobody", List.of("ldd", program)).output();
        for (String library : Inspection.matches("(\\S+) => not found", output)) {
            if (!inspection.provided.hasStorage() || PACKAGED.matcher(program).matches()) {
                inspection.problem(program + " lacks the library " + library);
            }
        }
    }

    private void arguments(String line, String user, String directory) throws IOException {
        StringBuilder text = new StringBuilder(line);
        for (String path : Inspection.pathsIn(line)) {
            boolean mayBeScript = !PACKAGED.matcher(path).matches() && (line.startsWith(path) || path.endsWith(".sh"));
            String script = mayBeScript ? readUnlessProvided(path) : "";
            if (script.startsWith("#!") || path.endsWith(".sh")) {
                text.append('\n').append(script.replaceAll("(?m)^[ \t]*#.*", "").replace("\\\n", " "));
            }
        }
        if (directory.startsWith("/")) {
            Inspection.matches(" (?:\\./)?(\\w[\\w/-]*\\.[a-z]+)(?= |$)", line)
                    .forEach(name ->
                            text.append('\n').append(directory).append('/').append(name));
        }
        noteProvisions(text.toString());
        inspection.compareMentioned(user, text.toString());
        new DockerRequirements(inspection).inspect(text.toString());
        for (String domain :
                Inspection.matches("\\bvirsh (?:-\\S+ |qemu:///system )*start ([\\w.][\\w.-]*)", text.toString())) {
            new LibvirtRequirements(inspection).inspect("/etc/libvirt/qemu/" + domain + ".xml");
        }
    }

    private void noteProvisions(String text) {
        inspection.provided.hasUnknownStorage |= STORAGE_TOOL.matcher(text).find();
        inspection.provided.hasUnknownNetwork |= NETWORK_TOOL.matcher(text).find();
        Inspection.matches(CREATING_COMMAND, text)
                .forEach(words -> inspection.provided.createdPaths.addAll(Inspection.pathsIn(words)));
        inspection.provided.createdPaths.addAll(Inspection.matches(">\\s*(/etc/[\\w./-]+)", text));
    }
}
