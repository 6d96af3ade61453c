package org.quorate.system;

import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A command of a Markdown page, with the output that the page shows for it.
 *
 * @param output the complete output, except that a line {@code …} stands for any number of lines
 */
record ConsoleExample(String command, String output) {
    private static final Pattern BLOCK = Pattern.compile("(?ms)^```console\n\\$ (.*?)^```$");
    private static final Pattern OTHER_CODE = Pattern.compile("(?m)^ {4}.*|^.*(```|\\./quorate).*");
    private static final Pattern EXIT_STATUS = Pattern.compile("# exits with (\\d+)$");

    /** Returns the commands of all {@code console} blocks in their order. Code in any other form is refused, because nothing would run it. */
    static List<ConsoleExample> of(String page) {
        Matcher other = OTHER_CODE.matcher(BLOCK.matcher(page).replaceAll(""));
        if (other.find()) {
            throw new IllegalArgumentException("not in a console block that begins with a prompt: " + other.group());
        }
        return BLOCK.matcher(page)
                .results()
                .flatMap(block -> Stream.of(block.group(1).split("(?m)^\\$ ")))
                .map(text -> text.split("\n", 2))
                .map(parts -> new ConsoleExample(parts[0], parts[1]))
                .toList();
    }

    /** Returns the status that the command's comment announces, or else 0. */
    int exitStatus() {
        Matcher comment = EXIT_STATUS.matcher(command);
        return comment.find() ? Integer.parseInt(comment.group(1)) : 0;
    }

    /** Returns whether the page shows this output, apart from what the mask replaces in both. */
    boolean shows(String printed, UnaryOperator<String> mask) {
        return mask.apply(printed)
                .matches(mask.apply(output)
                        .lines()
                        .map(line -> line.equals("…") ? "(?s:.*\n)?" : Pattern.quote(line) + '\n')
                        .collect(Collectors.joining()));
    }
}
