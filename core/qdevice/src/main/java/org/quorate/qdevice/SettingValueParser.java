package org.quorate.qdevice;

import java.util.ArrayList;
import java.util.List;

/** Parses the values of settings, and command lines (spec 80 §7.1, §11). */
public final class SettingValueParser {
    private SettingValueParser() {}

    public static boolean flag(String text, String complaint) throws InvalidSettingException {
        if (!text.matches("(?i)on|yes|1|off|no|0")) {
            throw new InvalidSettingException(complaint);
        }
        return isOn(text);
    }

    public static boolean isOn(String text) {
        return text.matches("(?i)on|yes|1");
    }

    public static long number(String text, long least, long most, String complaint) throws InvalidSettingException {
        if (!text.matches("[+-]?[0-9]{1,18}") || Long.parseLong(text) < least || Long.parseLong(text) > most) {
            throw new InvalidSettingException(complaint);
        }
        return Long.parseLong(text);
    }

    /**
     * Splits a line into words at whitespace. Double quotes group words, and a backslash escapes the next character.
     */
    public static List<String> words(String line) {
        List<String> words = new ArrayList<>();
        StringBuilder word = new StringBuilder();
        boolean isQuoted = false;
        boolean hasBegun = false;
        for (int at = 0; at <= line.length(); at++) {
            if (at == line.length() || (!isQuoted && Character.isWhitespace(line.charAt(at)))) {
                if (hasBegun) {
                    words.add(word.toString());
                }
                word.setLength(0);
                hasBegun = false;
                continue;
            }
            hasBegun = true;
            char next = line.charAt(at);
            if (next == '"') {
                isQuoted = !isQuoted;
            } else {
                boolean protects = next == '\\'
                        && at + 1 < line.length()
                        && (!isQuoted || "\\\"".indexOf(line.charAt(at + 1)) >= 0);
                word.append(protects ? line.charAt(++at) : next);
            }
        }
        return words;
    }
}
