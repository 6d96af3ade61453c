package org.quorate.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import org.quorate.cli.doctor.StandaloneDoctor;
import org.quorate.tools.qdevice.QdeviceCommands;

/** Generates the man page and the bash, zsh and fish completions for each program that the package installs. */
public final class ManPageAndCompletionGenerator {
    private final Path share;

    private ManPageAndCompletionGenerator(Path share) {
        this.share = share;
    }

    /**
     * Writes the files.
     *
     * @param arguments the directory that is installed as /usr/share
     */
    public static void main(String[] arguments) throws IOException {
        ManPageAndCompletionGenerator files = new ManPageAndCompletionGenerator(Path.of(arguments[0]));
        files.write(
                "inspect and diagnose a cluster, or run a local test cluster", CommandSummary.of(Main.commandLine()));
        files.write("diagnose a corosync or Proxmox VE cluster", CommandSummary.of(StandaloneDoctor.commandLine()));
        files.write("create and manage a cluster", CommandSummary.ofPvecm());
        files.write("manage highly available services", CommandSummary.ofHaCommands());
        files.write("use the REST API of a cluster", CommandSummary.ofTool("pvesh", "pvesh"));
        files.write("the cluster membership daemon", CommandSummary.ofTool("corosync", "daemon"));
        files.write("the cluster file system", CommandSummary.ofTool("pmxcfs", "pmxcfs"));
        Map<String, String> tools = new HashMap<>(QdeviceCommands.PURPOSES);
        tools.putAll(Map.of(
                "quorumtool",
                "show and set votes",
                "cfgtool",
                "show links, or reload or stop corosync",
                "cmapctl",
                "read and change the configuration map",
                "keygen",
                "create an authkey",
                "cpgtool",
                "list process groups",
                "notifyd",
                "report cluster events",
                "blackbox",
                "show the daemon's most recent activity"));
        for (var tool : tools.entrySet()) {
            files.write(tool.getValue(), CommandSummary.ofTool("corosync-" + tool.getKey(), tool.getKey()));
        }
    }

    private void write(String purpose, List<CommandSummary> commands) throws IOException {
        String program = commands.getFirst().words();
        String known =
                commands.stream().map(command -> "'" + command.words() + "'").collect(Collectors.joining("|"));
        put("man/man8/" + program + ".8", page(program, purpose, commands));
        // Each shell matches the words typed so far to the longest command, and offers that command's options and
        // subcommands.
        String walk = """
                    local command=%s word next
                    for word in %%s; do
                        case "$command $word" in %s) command="$command $word" ;; esac
                    done
                    case $command in
                %s    esac
                """.formatted(
                program, known, cases(commands, (words, next) -> "    '" + words + "') next='" + next + "' ;;\n"));
        String function = '_' + program.replace('-', '_');
        put(
                "bash-completion/completions/" + program,
                function + "() {\n" + walk.formatted("\"${COMP_WORDS[@]:1:COMP_CWORD-1}\"")
                        + "    mapfile -t COMPREPLY < <(compgen -W \"$next\" -- \"${COMP_WORDS[COMP_CWORD]}\")\n}\ncomplete -o default -F "
                        + function + ' ' + program + '\n');
        put(
                "zsh/vendor-completions/_" + program,
                "#compdef " + program + '\n' + walk.formatted("${words[2,CURRENT-1]}")
                        + "    compadd -- ${=next} || _files\n");
        put("fish/vendor_completions.d/" + program + ".fish", """
                function %1$s
                    set -l command %2$s
                    for word in (commandline -opc)[2..]
                        contains -- "$command $word" %3$s; and set command "$command $word"
                    end
                    switch $command
                %4$s    end
                end
                complete -c %2$s -a '(%1$s)'
                """.formatted(
                function,
                program,
                known.replace('|', ' '),
                cases(commands, (words, next) -> "    case '" + words + "'; string split ' ' -- '" + next + "'\n")));
    }

    private static String cases(List<CommandSummary> commands, BinaryOperator<String> line) {
        return commands.stream()
                .map(command -> line.apply(command.words(), String.join(" ", command.next())))
                .collect(Collectors.joining());
    }

    private static String page(String program, String purpose, List<CommandSummary> commands) {
        StringBuilder page = new StringBuilder(".TH " + program.toUpperCase(Locale.ROOT) + " 8 \"\" Quorate\n.SH NAME\n"
                + program + " \\- " + purpose + "\n.SH DESCRIPTION\n");
        for (CommandSummary command : commands) {
            if (!command.help().isEmpty()) {
                page.append(".SS ").append(command.words()).append("\n.nf\n");
                command.help()
                        .strip()
                        .lines()
                        .forEach(line -> page.append("\\&")
                                .append(line.replace("\\", "\\e")
                                        .replace("-", "\\-")
                                        .replace("'", "\\(aq"))
                                .append('\n'));
                page.append(".fi\n");
            }
        }
        return page + ".SH SEE ALSO\nThe manual in /usr/share/doc/"
                + (program.equals("quorate-doctor") ? program : "quorate") + "\n";
    }

    private void put(String name, String content) throws IOException {
        Files.createDirectories(share.resolve(name).getParent());
        Files.writeString(share.resolve(name), content);
    }
}
