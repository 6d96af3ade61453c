package org.quorate.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads the scripts of {@link PackagedCommandsTest}. A step begins with the numbers of the machines that take it at the same time:
 *
 * <pre>
 * 1# LINE       runs the command line as root, with the functions of functions.sh
 *   = STATUS    the exit status that it must have, as a regular expression; the default is 0
 *   ~ OUTPUT    a regular expression that must be found in its output; there can be several
 * 1,2? LINE     repeats the command line until it succeeds
 * 3! stops      waits until the machine has powered off
 * 3! reboots    also boots it again
 * </pre>
 *
 * A backslash continues a line, and a comment begins with {@code #}.
 */
final class CommandScript {
    static final Path DIRECTORY = Path.of("src/test/resources/commands");

    private static final Pattern STEP = Pattern.compile(
            "(?<machines>[1-3](,[1-3])*)(?<kind>[#?!]) (?<line>.+)" + "(\n  = (?<status>.+))?(?<outputs>(\n  ~ .+)*)");

    enum Kind {
        RUN,
        AWAIT,
        STOPS,
        REBOOTS
    }

    record Step(List<Integer> machines, Kind kind, String line, String status, List<Pattern> outputs) {}

    private CommandScript() {}

    static List<Step> read(String name) throws IOException {
        List<Step> steps = new ArrayList<>();
        for (String text : Files.readString(DIRECTORY.resolve(name + ".txt"))
                .replaceAll("\\\\\n +", "")
                .split("\n+(?![ \n])")) {
            if (!text.startsWith("#")) {
                steps.add(parse(text));
            }
        }
        return steps;
    }

    private static Step parse(String text) {
        Matcher step = STEP.matcher(text);
        if (!step.matches()) {
            throw new IllegalArgumentException("this is not a step: " + text);
        }
        Kind kind = switch (step.group("kind")) {
            case "#" -> Kind.RUN;
            case "?" -> Kind.AWAIT;
            default -> Kind.valueOf(step.group("line").toUpperCase(Locale.ROOT));
        };
        return new Step(
                Stream.of(step.group("machines").split(","))
                        .map(Integer::valueOf)
                        .toList(),
                kind,
                step.group("line"),
                Objects.requireNonNullElse(step.group("status"), "0"),
                Stream.of(step.group("outputs").split("\n  ~ "))
                        .skip(1)
                        .map(output -> Pattern.compile(output, Pattern.MULTILINE))
                        .toList());
    }
}
