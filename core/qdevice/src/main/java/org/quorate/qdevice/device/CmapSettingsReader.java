package org.quorate.qdevice.device;

import java.util.Map;
import java.util.Objects;
import org.quorate.config.key.ConfigKey;
import org.quorate.qdevice.InvalidSettingException;
import org.quorate.qdevice.SettingValueParser;

/** Reads values from corosync's cmap, each of which is given as text. */
record CmapSettingsReader(Map<String, String> values) {
    String text(String key, String absent) {
        return values.getOrDefault(key, absent);
    }

    /** Returns the default of the key if it is not set. */
    String text(ConfigKey key) {
        return text(key.path(), key.defaultText());
    }

    String required(String key, String complaint) throws InvalidSettingException {
        if (text(key, "").isEmpty()) {
            throw new InvalidSettingException(complaint);
        }
        return text(key, "");
    }

    boolean flag(ConfigKey key) throws InvalidSettingException {
        return SettingValueParser.flag(text(key), key.path() + " value is not valid.");
    }

    /** Reads a number with the default and the limits of its key. */
    long number(ConfigKey key) throws InvalidSettingException {
        ConfigKey.Limits limits = Objects.requireNonNull(key.limits(), key.path());
        return number(key.path(), Long.parseLong(key.defaultText()), limits.minimum(), limits.maximum());
    }

    /** Returns the value of the key if it is valid, and otherwise throws with {@code complaint} as the message. */
    String accepted(ConfigKey key, String complaint) throws InvalidSettingException {
        if (!key.accepts(text(key))) {
            throw new InvalidSettingException(complaint);
        }
        return text(key);
    }

    /** Reads a number. The range applies only to a value that is set, not to the default. */
    long number(String key, long absent, long least, long most) throws InvalidSettingException {
        String text = values.get(key);
        return text == null
                ? absent
                : SettingValueParser.number(
                        text,
                        least,
                        most,
                        key.replaceFirst("quorum\\.device\\.(net\\.)?", "") + " must be valid number in range <" + least
                                + ',' + most + '>');
    }

    /** Reads an unsigned 32-bit number. */
    int unsigned(String key, int absent) throws InvalidSettingException {
        return (int) number(key, absent, 0, 0xffff_ffffL);
    }
}
