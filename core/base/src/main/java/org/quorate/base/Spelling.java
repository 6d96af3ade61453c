package org.quorate.base;

import java.util.Collection;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds the word that was meant by one that does not exist. */
public final class Spelling {
    private static final Pattern LONG_OPTION = Pattern.compile("--[a-z][a-z-]*[a-z]");

    private Spelling() {}

    /**
     * The nearest of the known words, by letters that are wrong, missing, too many or swapped, at most one in three; or the one that
     * begins so. {@code null} if none is near.
     */
    public static @Nullable String nearest(String word, Collection<String> known) {
        String letters = letters(word);
        int allowed = (letters.length() + 1) / 3;
        String found = null;
        for (String candidate : known) {
            String other = letters(candidate);
            boolean begun = letters.length() > 1 && other.startsWith(letters);
            int distance = begun ? 1 : distance(letters, other);
            if (distance <= allowed) {
                found = candidate;
                allowed = distance - 1;
            }
        }
        return found;
    }

    /** {@code "; did you mean 'WORD'?"}, to be put behind a message, or nothing if no known word is near. */
    public static String hint(String word, Collection<String> known) {
        String found = nearest(word, known);
        return found == null ? "" : "; did you mean '" + found + "'?";
    }

    /** As {@link #hint(String, Collection)}, with the long options that a help text tells. */
    public static String hint(String option, String helpText) {
        return hint(
                option,
                LONG_OPTION.matcher(helpText).results().map(MatchResult::group).toList());
    }

    /** Without the dashes of an option, which nobody gets wrong. */
    private static String letters(String word) {
        int start = 0;
        while (start < word.length() && word.charAt(start) == '-') {
            start++;
        }
        return word.substring(start);
    }

    /** Letters that are wrong, missing, too many or swapped: the optimal string alignment. */
    public static int distance(String a, String b) {
        int[][] steps = new int[a.length() + 1][b.length() + 1];
        for (int i = 0; i <= a.length(); i++) {
            for (int j = 0; j <= b.length(); j++) {
                if (i == 0 || j == 0) {
                    steps[i][j] = i + j;
                    continue;
                }
                int changed = a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1;
                int least = Math.min(steps[i - 1][j - 1] + changed, Math.min(steps[i - 1][j], steps[i][j - 1]) + 1);
                boolean swapped =
                        i > 1 && j > 1 && a.charAt(i - 1) == b.charAt(j - 2) && a.charAt(i - 2) == b.charAt(j - 1);
                steps[i][j] = swapped ? Math.min(least, steps[i - 2][j - 2] + 1) : least;
            }
        }
        return steps[a.length()][b.length()];
    }
}
