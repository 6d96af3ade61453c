package org.quorate.clusterfs.journal;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.Set;

/**
 * Hashes the JSON of an HA status file without the members that change in every round (spec 75 §2.3). The order of
 * members does not count, because Proxmox's daemons vary it. Unknown members count, which is the safe side.
 * Malformed JSON is hashed as far as it can be read; HA takes no promise from such a file.
 */
final class HaStatusFingerprint {
    /** A result that matters makes the master change a state, and that change is synced with all before it. */
    private static final Set<String> VOLATILE = Set.of(
            "/timestamp",
            "/imbalance",
            "/results",
            "/quorate/check",
            "/quorate/expired",
            "/quorate/seen/1",
            "/quorate/version/1");

    /** Members with a longer path are hashed as text, which also limits the depth of the recursion. */
    private static final int LONGEST_PATH = 512;

    private final String text;
    private int at;

    private HaStatusFingerprint(String text) {
        this.text = text;
    }

    /** Returns the fingerprint, which is 0 for a content that is no JSON object. */
    static long of(byte[] content) {
        HaStatusFingerprint reader = new HaStatusFingerprint(new String(content, ISO_8859_1));
        String first = reader.token();
        return first.equals("{") ? reader.value("", first) : 0;
    }

    private long value(String path, String first) {
        long sum = hash(path + '=' + first);
        if (path.length() > LONGEST_PATH) {
            sum += hash(text.substring(at));
            at = text.length();
        } else if (first.equals("{")) {
            for (String name = token(); !isEnd(name); name = token()) {
                sum += value(path + '/' + name.replace("\"", ""), token());
            }
        } else if (first.equals("[")) {
            int index = 0;
            for (String element = token(); !isEnd(element); element = token()) {
                sum += value(path + '/' + index++, element);
            }
        }
        return VOLATILE.contains(path) || (path.startsWith("/service_status/") && path.endsWith("/uid")) ? 0 : sum;
    }

    private static boolean isSeparator(char c) {
        return c == ',' || c == ':' || c == ' ' || c == '\t' || c == '\r' || c == '\n';
    }

    private static boolean isPunctuation(char c) {
        return isSeparator(c) || c == '{' || c == '}' || c == '[' || c == ']' || c == '"';
    }

    private static boolean isEnd(String token) {
        return token.isEmpty() || token.equals("}") || token.equals("]");
    }

    /** Returns the next bracket, quoted string or literal, or an empty string at the end of the text. */
    private String token() {
        while (at < text.length() && isSeparator(text.charAt(at))) {
            at++;
        }
        if (at == text.length()) {
            return "";
        }
        int start = at++;
        if (text.charAt(start) == '"') {
            while (at < text.length() && text.charAt(at) != '"') {
                at += text.charAt(at) == '\\' ? 2 : 1;
            }
            at = Math.min(at + 1, text.length());
        } else if (!isPunctuation(text.charAt(start))) {
            while (at < text.length() && !isPunctuation(text.charAt(at))) {
                at++;
            }
        }
        return text.substring(start, at);
    }

    /** The hash must not be linear, or the sum would stay the same when two members swap their values. */
    private static long hash(String member) {
        long hash = 0;
        for (int i = 0; i < member.length(); i++) {
            hash = (hash ^ member.charAt(i)) * 0x9E3779B97F4A7C15L;
            hash = (hash ^ (hash >>> 32)) * 0xBF58476D1CE4E5B9L;
        }
        return hash ^ (hash >>> 29);
    }
}
