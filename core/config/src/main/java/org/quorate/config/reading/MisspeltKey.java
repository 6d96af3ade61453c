package org.quorate.config.reading;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.base.Spelling;
import org.quorate.config.key.Key;
import org.quorate.config.key.Keys;

/** Recognises a key that is written wrongly: it is stored, and does nothing. */
public final class MisspeltKey {
    /** Letters put in, left out, changed or exchanged. */
    private static final int MOST_SLIPS = 2;

    private MisspeltKey() {}

    /** The key that was probably meant; {@code null} if this one is known, or like none. */
    public static @Nullable String meantBy(String section, String key) {
        if (Keys.find(section + '.' + key) != null) {
            return null;
        }
        List<String> known = Keys.all()
                .filter(one -> one.section().path().equals(section))
                .map(Key::name)
                .toList();
        String best = null;
        // A key of four letters is like many.
        int least = Math.min(MOST_SLIPS, (key.length() - 1) / 3) + 1;
        for (String candidate : known) {

            if (key.length() > MOST_SLIPS * 3 && candidate.startsWith(key)) {
                return candidate;
            }
            int slips = Spelling.distance(candidate, key.replace('-', '_'));
            if (slips < least) {
                least = slips;
                best = candidate;
            }
        }
        return best;
    }
}
