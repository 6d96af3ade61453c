package org.quorate.host;

import java.math.BigInteger;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Orders versions as dpkg does (Debian Policy, section 5.6.12). It accepts any text, because versions also come from other nodes. */
final class DebianVersion {
    private static final Pattern TEXT_AND_NUMBER = Pattern.compile("(\\D*)(\\d*)");
    private static final Comparator<MatchResult> BY_TEXT_THEN_NUMBER = Comparator.comparing(
                    (MatchResult match) -> ranks(match.group(1)), Arrays::compare)
            .thenComparing(match -> new BigInteger('0' + match.group(2)));

    private DebianVersion() {}

    static int compare(String one, String other) {
        return Arrays.compare(parts(one), parts(other), DebianVersion::comparePart);
    }

    /** Returns the epoch, the upstream version and the revision. */
    private static String[] parts(String version) {
        int colon = version.indexOf(':');
        String rest = version.substring(colon + 1);
        int hyphen = rest.contains("-") ? rest.lastIndexOf('-') : rest.length();
        return new String[] {
            version.substring(0, Math.max(colon, 0)),
            rest.substring(0, hyphen),
            rest.substring(Math.min(hyphen + 1, rest.length()))
        };
    }

    private static int comparePart(String one, String other) {
        List<MatchResult> left = TEXT_AND_NUMBER.matcher(one).results().toList();
        List<MatchResult> right = TEXT_AND_NUMBER.matcher(other).results().toList();
        int order = 0;
        // The last match is the empty one at the end, which also stands for all that the shorter part lacks.
        for (int i = 0; order == 0 && i < Math.max(left.size(), right.size()); i++) {
            order = BY_TEXT_THEN_NUMBER.compare(
                    left.get(Math.min(i, left.size() - 1)), right.get(Math.min(i, right.size() - 1)));
        }
        return order;
    }

    /** A tilde comes before the end of a text, which comes before letters, which come before all other characters. */
    private static int[] ranks(String text) {
        return IntStream.concat(
                        text.chars().map(c -> c == '~' ? -1 : Character.isLetter(c) ? c : c + 256), IntStream.of(0))
                .toArray();
    }
}
