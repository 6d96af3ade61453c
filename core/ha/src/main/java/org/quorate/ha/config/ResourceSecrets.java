package org.quorate.ha.config;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Knows which properties of a resource can contain a password, and replaces them in the text of a file.
 *
 * <p>In {@code ha/quorate-resources.cfg} and {@code ha/quorate.cfg}, which www-data can read, such a value is a reference: {@code private:ID} stands for the line in
 * {@code priv/ha-secrets/ID}. Neither a reference nor {@link #MASK} is a valid value in any release. So a manager that cannot resolve a
 * reference takes the section for damaged, and never runs the resource without the property.
 */
public final class ResourceSecrets {
    /** What others than root see in place of a secret. */
    public static final String MASK = "(hidden)";

    /** The directory below {@code /etc/pve} that has one file for each secret. */
    public static final String DIRECTORY = "priv/ha-secrets";

    /** The keys whose values can be secret. */
    public static final List<String> KEYS = List.of("check", "params");

    private static final String PREFIX = "private:";
    private static final Pattern REFERENCE = Pattern.compile(PREFIX + "[1-9][0-9]{0,17}");

    /**
     * A line ends only where {@link SectionReader} ends it. With the line separators of Unicode, a caller could put a reference into a
     * comment, and read the secret from there.
     */
    private static final Pattern PROPERTY =
            Pattern.compile("(?<![^\r\n])([\\s&&[^\r\n]]*+(check|params)[\\s&&[^\r\n]]++)([^\r\n]++)");

    /** A command or a URL with a query. White space and user names count too, so that a mistyped check is no less secret. */
    private static final Pattern SECRET_CHECK = Pattern.compile("^exec:|[\\s?@]");

    /** Shorter words would match everywhere. */
    private static final int MIN_WORD_LENGTH = 4;

    private static final Pattern WORD = Pattern.compile("[^\\s'\"`=:@,;()\\[\\]<>]+(?<!\\.)");

    /** A message is useless without its paths and options. */
    private static final Pattern HARMLESS =
            Pattern.compile("/(bin|dev|etc|home|mnt|opt|run|sbin|srv|tmp|usr|var)/[\\w./-]*|--[a-z-]+");

    private ResourceSecrets() {}

    public static boolean isSecret(String key, String value) {
        return !value.isEmpty()
                && !isReference(value)
                && (key.equals("params")
                        || (key.equals("check") && SECRET_CHECK.matcher(value).find()));
    }

    static boolean isReference(String value) {
        return REFERENCE.matcher(value).matches();
    }

    public static String reference(long id) {
        return PREFIX + id;
    }

    public static long idOf(String reference) {
        return Long.parseLong(reference.substring(PREFIX.length()));
    }

    /** Returns the file below {@code /etc/pve} that has the value. */
    public static String pathOf(String reference) {
        return DIRECTORY + '/' + idOf(reference);
    }

    /** Returns the references in the text of a file. */
    public static List<String> references(String text) {
        return PROPERTY.matcher(text)
                .results()
                .map(line -> line.group(3).strip())
                .filter(ResourceSecrets::isReference)
                .toList();
    }

    /** Returns whether the text of a file has a secret in the clear. */
    public static boolean exposes(String text) {
        return !exposedBy(text).isEmpty();
    }

    /** Returns the secrets that the text of a file has in the clear. */
    public static Set<String> exposedBy(String text) {
        return PROPERTY.matcher(text)
                .results()
                .filter(line -> isSecret(line.group(2), line.group(3).strip()))
                .map(line -> line.group(3).strip())
                .collect(Collectors.toSet());
    }

    /** Replaces each secret in the text of a file with what the function returns for it. */
    public static String conceal(String text, UnaryOperator<String> referenceOf) {
        return PROPERTY.matcher(text).replaceAll(line -> {
            String value = line.group(3).strip();
            return Matcher.quoteReplacement(
                    isSecret(line.group(2), value) ? line.group(1) + referenceOf.apply(value) : line.group());
        });
    }

    /**
     * Replaces each reference in the text of a file with its value. One whose file is missing or damaged stays.
     *
     * @param contents returns the content of a file below {@code /etc/pve}, which is empty if the file is missing
     */
    public static String reveal(String text, UnaryOperator<String> contents) {
        if (!text.contains(PREFIX)) {
            return text;
        }
        return PROPERTY.matcher(text).replaceAll(line -> {
            String reference = line.group(3).strip();
            String value =
                    isReference(reference) ? contents.apply(pathOf(reference)).strip() : "";
            return Matcher.quoteReplacement(value.lines().count() == 1 ? line.group(1) + value : line.group());
        });
    }

    /** Turns the lines with references into comments, for a reader that may not resolve them and only describes the resources. */
    public static String withoutReferences(String text) {
        return PROPERTY.matcher(text)
                .replaceAll(line -> isReference(line.group(3).strip()) ? "#" : "$0");
    }

    /** Returns a program's output without the words that it may have taken from the check or the parameters of its resource. */
    public static String hide(String output, ServiceOptions options) {
        return hide(output, options, List.of());
    }

    /** Does the same, and also hides the values of former parameters. */
    public static String hide(String output, ServiceOptions options, Collection<String> formerValues) {
        List<String> secrets = new ArrayList<>(options.parameters().values());
        secrets.addAll(formerValues);
        if (options.check() instanceof HealthCheck.Command command) {
            secrets.addAll(argumentsOf(command));
        }
        return hide(output, secrets);
    }

    /** Returns the output of a check without the words that it may have taken from its command line. */
    public static String hide(String output, HealthCheck.Command command) {
        return hide(output, argumentsOf(command));
    }

    private static List<String> argumentsOf(HealthCheck.Command command) {
        String arguments = command.line().replaceFirst("^\\s*[\\w/.+-]+(\\s|$)", "");
        // The program gets its words without the shell's escapes and quotes.
        String unquoted = arguments.replaceAll("\\\\(.)|['\"]", "$1");
        return Stream.concat(Stream.of(unquoted.split("\\s+")), Stream.of(arguments.split("[\\s'\"]+")))
                .map(word -> word.replaceFirst("^--[a-z-]+=", ""))
                .toList();
    }

    private static String hide(String output, Collection<String> candidates) {
        // The value of NAME=VALUE, or the password of USER:PASSWORD, may come back in the middle of a URL.
        List<String> secrets = candidates.stream()
                .flatMap(each -> Stream.concat(
                        Stream.of(each), Stream.of(each.split("[=:@&?;]")).skip(1)))
                .filter(each -> each.length() >= MIN_WORD_LENGTH
                        && !HARMLESS.matcher(each).matches())
                .toList();
        // A program may print only a part of an argument, such as the password of -pPASSWORD or of a URL.
        String rest = WORD.matcher(output)
                .replaceAll(word -> word.group().length() >= MIN_WORD_LENGTH
                                && secrets.stream().anyMatch(secret -> secret.contains(word.group()))
                        ? MASK
                        : "$0");
        for (String secret : secrets) {
            rest = rest.replace(secret, MASK);
        }
        return rest;
    }
}
