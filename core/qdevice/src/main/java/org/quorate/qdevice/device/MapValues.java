package org.quorate.qdevice.device;

import java.util.Map;
import org.quorate.qdevice.SettingText;
import org.quorate.qdevice.UnusableSetting;

/** The engine's configuration map, each value as text. */
record MapValues(Map<String, String> values) {
    String text(String key, String absent) {
        return values.getOrDefault(key, absent);
    }

    String required(String key, String complaint) throws UnusableSetting {
        if (text(key, "").isEmpty()) {
            throw new UnusableSetting(complaint);
        }
        return text(key, "");
    }

    boolean flag(String key, boolean absent) throws UnusableSetting {
        return SettingText.flag(text(key, absent ? "on" : "off"), key + " value is not valid.");
    }

    /** The range is for a value that is given. */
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

    /** Of 32 bits without a sign. */
    int unsigned(String key, int absent) throws UnusableSetting {
        return (int) number(key, absent, 0, 0xffff_ffffL);
    }
}
