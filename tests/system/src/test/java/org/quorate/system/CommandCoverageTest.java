package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that the scripts of {@link PackagedCommandsTest} run every published command, and every option that writes something. */
class CommandCoverageTest {
    private static final Path NAMES = Path.of("../../tests/architecture/src/test/resources/compatibility/names.txt");

    /** Matches a program at the start of a shell command, or behind a function that runs it, and its arguments. */
    private static final Pattern CALL = Pattern.compile("(?:^|[;&|(] *)(?:(?:background|unit_runs) \\S+ )?"
            + "((?:quorate|pvecm|pvesh|ha-manager|pmxcfs|corosync(?:-[a-z-]+)?)(?![\\w-])(?:'[^']*'|[^';&|()<>])*)");

    /** A command, and one of its options or of the settings of its {@code -S}. The option is empty for the command itself. */
    private record Name(String command, String option) {
        static Name parse(String line) {
            String[] parts = line.split(" (?=-)", 2);
            return new Name(parts[0], parts.length == 1 ? "" : parts[1].replaceAll(" VALUE$|^-S (?!VALUE)", ""));
        }

        @Override
        public String toString() {
            return (command + ' ' + option).strip();
        }
    }

    private final List<Name> published;

    CommandCoverageTest() throws IOException {
        published = Files.readAllLines(NAMES).stream()
                .filter(line -> line.startsWith("command "))
                .map(line -> Name.parse(line.substring("command ".length())))
                .flatMap(name -> Stream.of(new Name(name.command, ""), name))
                .distinct()
                .toList();
    }

    @Test
    void everyCommandAndEveryOptionThatWritesIsRun() throws IOException {
        List<Name> missing = new ArrayList<>(published);
        for (String script : PackagedCommandsTest.SCRIPTS) {
            CommandScript.read(script).forEach(step -> missing.removeAll(runBy(step.line())));
        }
        readOnly().forEach(entry -> missing.removeIf(name -> covers(entry, name)));
        assertThat(missing)
                .as("Run these in a script in %s, or list an option in read-only-options.txt", CommandScript.DIRECTORY)
                .isEmpty();
    }

    @Test
    void everyReadOnlyOptionExists() throws IOException {
        assertThat(readOnly()).allMatch(entry -> published.stream().anyMatch(name -> covers(entry, name)));
    }

    @Test
    void onlyARealRunCounts() {
        assertThat(runBy("quorate fs restore --help; quorate fs restore -h; quorate fs restore --dry-run x"))
                .isEmpty();
        assertThat(runBy("systemctl start corosync && grep pvecm log")).isEmpty();
        assertThat(
                        runBy(
                                "corosync-qnetd -S lock_file=x | grep -d; quorate rolling run --after 'a; b --yes' -- c --reboot"))
                .map(Name::toString)
                .containsExactlyInAnyOrder(
                        "quorate qnetd",
                        "quorate qnetd -S",
                        "quorate qnetd lock_file",
                        "quorate rolling run",
                        "quorate rolling run --after");
    }

    private static List<Name> readOnly() throws IOException {
        return Files.readAllLines(CommandScript.DIRECTORY.resolve("read-only-options.txt")).stream()
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .map(line -> line.split(": ", 2))
                .flatMap(parts -> Stream.of(parts[1].split(" ")).map(option -> new Name(parts[0], option)))
                .toList();
    }

    private static boolean covers(Name entry, Name name) {
        return entry.option.equals(name.option) && name.command.matches(entry.command.replace("*", ".*"));
    }

    private List<Name> runBy(String line) {
        return CALL.matcher(line)
                .results()
                .flatMap(call -> namesIn(call.group(1)))
                .toList();
    }

    private Stream<Name> namesIn(String call) {
        String line = call.replaceAll("'[^']*'| -- .*", "")
                .replaceFirst("^corosync-", "quorate ")
                .replaceFirst("^corosync", "quorate daemon")
                .replaceFirst("^(pmxcfs|pvesh)", "quorate $1");
        Set<String> words = Set.copyOf(List.of(line.split("[ ,]|=[^ ,]*")));
        if (Stream.of("--help", "-h", "--dry-run").anyMatch(words::contains)) {
            return Stream.empty();
        }
        String command = published.stream()
                .map(Name::command)
                .filter(known -> (line + ' ').startsWith(known + ' '))
                .max(Comparator.comparingInt(String::length))
                .orElseThrow(() -> new AssertionError("this is no published command: " + call));
        return published.stream()
                .filter(name -> name.command.equals(command) && (name.option.isEmpty() || words.contains(name.option)));
    }
}
