package org.quorate.ha.daemons.systemd;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.quorate.host.systemd.ContainerRuntime;
import org.quorate.host.systemd.StopCommand;

/**
 * Rewrites the stop commands of a unit that hands its work to another cgroup, so that their results tell whether that work has ended.
 * This must happen in the unit, because systemd forgets the results as soon as it considers a unit cleanly stopped.
 *
 * @param assignments the unit's own settings as {@code KEY=VALUE}
 * @param isDetached whether the end of the unit's processes says nothing about its work
 */
record DelegatedStop(List<String> assignments, boolean isDetached) {
    /** Matches a command whose failure systemd ignores. The groups are what stands before and after the sign for that. */
    private static final Pattern IGNORES_FAILURE = Pattern.compile("([@:+!]*)-(.*)");

    private static final List<Idiom> IDIOMS = List.of(
            Idiom.of(
                    ContainerRuntime.DOCKER_LIKE
                            + "( container)? (stop|kill|rm)( (-t|--time|--timeout)[ =]\\d+| -[fv]+| --force)*",
                    ContainerRuntime.DOCKER_LIKE + "\\s+(container\\s+)?run\\s.*--name",
                    "state=$(\"$1\" ps --all --filter \"name=^/?$0$\" --format {{.State}})"
                            + " && case $state in \"\"|[Ee]xited*|[Rr]emoving) ;; *) false;; esac"),
            // This status means that the unit is not loaded.
            Idiom.of(
                    "systemctl stop",
                    "systemd-run(?!.*\\s(--user|--scope|--host|--machine|-H|-M)).*\\s(--unit|-u)",
                    "test $? = 5"),
            Idiom.of("virsh destroy", "virsh start", "test \"$(LC_ALL=C \"$1\" domstate \"$0\")\" = \"shut off\""));

    /**
     * A usual stop command that also fails if the work has already ended.
     *
     * @param naming matches what stands before the name of the work in the start command
     * @param hasEnded a shell command that succeeds in that case, given the name as {@code $0} and the client as {@code $1}
     */
    private record Idiom(Pattern command, String naming, String hasEnded) {
        static Idiom of(String command, String naming, String hasEnded) {
            return new Idiom(
                    Pattern.compile(
                            "(?<prefix>[-+!]*)(?<line>(/\\S*/)?" + command + " (?<name>([\\w.%-]|\\$\\{\\w+})+))"),
                    naming,
                    hasEnded);
        }
    }

    /** Returns lines for the drop-in's section {@code [Service]}. */
    String settings() {
        List<String> own = values("ExecStop");
        List<String> ending = own.stream().filter(StopCommand::canEndWork).toList();
        boolean ignoresAll = ending.stream().allMatch(IGNORES_FAILURE.asMatchPredicate());
        List<String> commands = new ArrayList<>();
        for (String command : own) {
            Optional<String> idempotent = idempotent(command);
            // Of the other commands only the first counts, because later ones are often fallbacks.
            boolean counts = isDetached && (idempotent.isPresent() || (ignoresAll && ending.indexOf(command) == 0));
            String line = idempotent.orElse(command);
            commands.add(counts ? strict(line) : line);
        }
        String replacement = commands.equals(own)
                ? ""
                : "# These are the unit's own commands, changed so that their results tell whether its work has ended.\nExecStop=\n"
                        + commands.stream()
                                .map(line -> "ExecStop=" + line + '\n')
                                .collect(Collectors.joining());
        return replacement
                + "# systemd skips ExecStop= if the unit dies, but the work that it has handed to another cgroup goes on.\n"
                + commands.stream()
                        .map(line -> "ExecStopPost=-" + strict(line) + '\n')
                        .collect(Collectors.joining());
    }

    private static String strict(String command) {
        Matcher ignoring = IGNORES_FAILURE.matcher(command);
        return ignoring.matches() ? ignoring.group(1) + ignoring.group(2) : command;
    }

    /** Returns a form of the command that succeeds if the work has already ended. */
    private Optional<String> idempotent(String command) {
        for (Idiom idiom : IDIOMS) {
            Matcher stop = idiom.command.matcher(command);
            if (stop.matches() && starts(idiom, stop.group("name"))) {
                String script = "\"$@\" || { " + idiom.hasEnded + "; }";
                return Optional.of("%s/bin/sh -c '%s' %s %s"
                        .formatted(
                                stop.group("prefix"),
                                script.replace("$", "$$"),
                                stop.group("name"),
                                stop.group("line")));
            }
        }
        return Optional.empty();
    }

    /** The absence of a misspelled name proves nothing, and neither does asking another daemon than the one that has the work. */
    private boolean starts(Idiom idiom, String name) {
        Pattern naming = Pattern.compile("^\\S*" + idiom.naming + "[ =]+" + Pattern.quote(name) + "(\\s|$)");
        return values("ExecStart").stream().anyMatch(naming.asPredicate());
    }

    private List<String> values(String key) {
        String prefix = key + '=';
        // An empty assignment drops the earlier ones.
        return assignments.stream()
                .skip(assignments.lastIndexOf(prefix) + 1L)
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()))
                .toList();
    }
}
