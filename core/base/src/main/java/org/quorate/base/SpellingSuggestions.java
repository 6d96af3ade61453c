package org.quorate.base;

import java.util.Collection;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Suggests the intended word for a misspelled one. */
public final class SpellingSuggestions {
    private static final Pattern LONG_OPTION = Pattern.compile("--[a-z][a-z-]*[a-z]");

    private SpellingSuggestions() {}

    /**
     * Returns the known word with the smallest edit distance, allowing about one edit per three letters. A known word
     * that starts with the given one counts as one edit. Returns {@code null} if no word is close enough.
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

    /**
     * Returns {@code "; did you mean 'WORD'?"} for appending to a message, or an empty string if no known word is
     * close.
     */
    public static String hint(String word, Collection<String> known) {
        String found = nearest(word, known);
        return found == null ? "" : "; did you mean '" + found + "'?";
    }

    /** Works like {@link #hint(String, Collection)}, taking the long options in a help text as the known words. */
    public static String hint(String option, String helpText) {
        return hint(
                option,
                LONG_OPTION.matcher(helpText).results().map(MatchResult::group).toList());
    }

    /** Strips the leading dashes of an option, so that they do not count as matching letters. */
    private static String letters(String word) {
        int start = 0;
        while (start < word.length() && word.charAt(start) == '-') {
            start++;
        }
        return word.substring(start);
    }

    /** Returns the optimal string alignment distance: the number of wrong, missing, extra or swapped letters. */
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
