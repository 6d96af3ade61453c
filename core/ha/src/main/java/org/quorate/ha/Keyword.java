package org.quorate.ha;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** An enumerated value that files and messages spell as its name in lower case. */
public interface Keyword {
    String name();

    /** Returns the spelling in files and messages, such as {@code request_stop}. */
    default String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the constant of {@code type} that is spelled {@code word}, if there is one. */
    static <K extends Enum<K> & Keyword> Optional<K> find(Class<K> type, String word) {
        return Stream.of(type.getEnumConstants())
                .filter(each -> each.word().equals(word))
                .findFirst();
    }
}
