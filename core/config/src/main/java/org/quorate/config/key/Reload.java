package org.quorate.config.key;

/** What a reload does with another value of a key (spec 50 §8.3). */
public enum Reload {
    /** It is in effect. */
    AT_ONCE("at once", "at_once"),
    /** It gets into the map, and into effect at the next start. */
    STORED("next start", "next_start"),
    /** It does not even get into the map before the next start. */
    FIXED("next start", "next_start"),
    /** Links that exist go on as they are, as far as the transport demands it. */
    BY_LINK("by link", "by_link"),
    /** It gets into the map, and into effect when corosync-qdevice is restarted. */
    DEVICE_RESTART("device restart", "next_start");

    private final String words;
    private final String jsonValue;

    Reload(String words, String jsonValue) {
        this.words = words;
        this.jsonValue = jsonValue;
    }

    /** For operators. */
    public String words() {
        return words;
    }

    /** The value in JSON output, which does not change when the words do. */
    public String jsonValue() {
        return jsonValue;
    }
}
