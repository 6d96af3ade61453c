package org.quorate.config.key;

/** What a reload does with another value of a key (spec 50 §8.3). */
public enum Reload {
    /** It is in effect. */
    AT_ONCE("at once"),
    /** It gets into the map, and into effect at the next start. */
    STORED("next start"),
    /** It does not even get into the map before the next start. */
    FIXED("next start"),
    /** Links that exist go on as they are, as far as the transport demands it. */
    BY_LINK("by link");

    private final String words;

    Reload(String words) {
        this.words = words;
    }

    /** For operators. */
    public String words() {
        return words;
    }
}
