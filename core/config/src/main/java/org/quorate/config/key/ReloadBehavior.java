package org.quorate.config.key;

/** Describes when a reload puts a changed value of a key into effect (spec 50 §8.3). */
public enum ReloadBehavior {
    /** The new value takes effect immediately. */
    AT_ONCE("at once", "at_once"),
    /** The new value is stored in the map, and takes effect at the next start. */
    STORED("next start", "next_start"),
    /** The new value is not even stored in the map until the next start. */
    FIXED("next start", "next_start"),
    /** Existing links keep the old value where the transport requires that. */
    BY_LINK("by link", "by_link"),
    /** The new value is stored in the map, and takes effect when corosync-qdevice is restarted. */
    DEVICE_RESTART("device restart", "next_start");

    private final String words;
    private final String jsonValue;

    ReloadBehavior(String words, String jsonValue) {
        this.words = words;
        this.jsonValue = jsonValue;
    }

    /** Returns the label that operators see. */
    public String words() {
        return words;
    }

    /** Returns the value in JSON output, which stays the same when the label changes. */
    public String jsonValue() {
        return jsonValue;
    }
}
