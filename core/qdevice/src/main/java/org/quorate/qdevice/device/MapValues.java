package org.quorate.qdevice.device;

import java.util.Map;
import java.util.Objects;
import org.quorate.config.key.Key;
import org.quorate.qdevice.SettingText;
import org.quorate.qdevice.UnusableSetting;

/** Reads values from corosync's cmap, each of which is given as text. */
record MapValues(Map<String, String> values) {
    String text(String key, String absent) {
        return values.getOrDefault(key, absent);
    }

    /** Returns the default of the key if it is not set. */
    String text(Key key) {
        return text(key.path(), key.defaultText());
    }

    String required(String key, String complaint) throws UnusableSetting {
        if (text(key, "").isEmpty()) {
            throw new UnusableSetting(complaint);
        }
        return text(key, "");
    }

    boolean flag(Key key) throws UnusableSetting {
        return SettingText.flag(text(key), key.path() + " value is not valid.");
    }

    /** Reads a number with the default and the limits of its key. */
    long number(Key key) throws UnusableSetting {
        Key.Limits limits = Objects.requireNonNull(key.limits(), key.path());
        return number(key.path(), Long.parseLong(key.defaultText()), limits.minimum(), limits.maximum());
    }

    /** Returns the value of the key if it is valid, and otherwise throws with {@code complaint} as the message. */
    String accepted(Key key, String complaint) throws UnusableSetting {
        if (!key.accepts(text(key))) {
            throw new UnusableSetting(complaint);
        }
        return text(key);
    }

    /** Reads a number. The range applies only to a value that is set, not to the default. */
    long number(String key, long absent, long least, long most) throws UnusableSetting {
        String text = values.get(key);
        return text == null
                ? absent
                : SettingText.number(
                        text,
                        least,
                        most,
                        key.replaceFirst("quorum\\.device\\.(net\\.)?", "") + " must be valid number in range <" + least
                                + ',' + most + '>');
    }

    /** Reads an unsigned 32-bit number. */
    int unsigned(String key, int absent) throws UnusableSetting {
        return (int) number(key, absent, 0, 0xffff_ffffL);
    }
}
