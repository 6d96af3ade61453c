package org.quorate.ha;

import java.util.Locale;
import java.util.Optional;

/** An enumerated value that files and messages spell as its name in lower case. */
public interface Keyword {
    String name();

    /** Returns the spelling in files and messages, such as {@code request_stop}. */
    default String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the constant of {@code type} that is spelled {@code word}, if there is one. */
    static <K extends Enum<K> & Keyword> Optional<K> find(Class<K> type, String word) {
        for (K each : type.getEnumConstants()) {
            // A large status has thousands of these, so the spelling is built only for the likely match.
            if (each.name().length() == word.length() && each.word().equals(word)) {
                return Optional.of(each);
            }
        }
        return Optional.empty();
    }
}
