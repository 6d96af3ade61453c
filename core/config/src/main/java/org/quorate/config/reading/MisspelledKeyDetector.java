package org.quorate.config.reading;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.base.SpellingSuggestions;
import org.quorate.config.key.ConfigKey;
import org.quorate.config.key.ConfigKeyRegistry;

/** Recognizes misspelled keys, which are stored but have no effect. */
public final class MisspelledKeyDetector {
    /** The maximum edit distance: the number of letters that are inserted, omitted, changed or swapped. */
    private static final int MOST_SLIPS = 2;

    private MisspelledKeyDetector() {}

    /** Returns the key that was probably meant, or {@code null} if this key is known or resembles no known key. */
    public static @Nullable String meantBy(String section, String key) {
        if (ConfigKeyRegistry.find(section + '.' + key) != null) {
            return null;
        }
        List<String> known = ConfigKeyRegistry.all()
                .filter(one -> one.section().path().equals(section))
                .map(ConfigKey::name)
                .toList();
        String best = null;
        // Short keys get a smaller limit, because a key of four letters resembles many others.
        int least = Math.min(MOST_SLIPS, (key.length() - 1) / 3) + 1;
        for (String candidate : known) {

            if (key.length() > MOST_SLIPS * 3 && candidate.startsWith(key)) {
                return candidate;
            }
            int slips = SpellingSuggestions.distance(candidate, key.replace('-', '_'));
            if (slips < least) {
                least = slips;
                best = candidate;
            }
        }
        return best;
    }
}
