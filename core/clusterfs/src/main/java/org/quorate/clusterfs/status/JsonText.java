package org.quorate.clusterfs.status;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.base.wire.SurrogateEscape;

/** Escapes the texts in generated JSON. One bad byte would otherwise make the whole answer useless to Proxmox's programs. */
public final class JsonText {
    /** Matches the escapes that {@link LogTextEscaper} writes, or else one character. */
    private static final Pattern LOG_TOKEN = Pattern.compile("(?s)\\\\\"|\\\\u(?![dD][89a-fA-F])\\p{XDigit}{4}|.");

    private JsonText() {}

    /**
     * Returns the content of a JSON string.
     *
     * @param text as decoded by {@link SurrogateEscape}; a byte that is not UTF-8 becomes U+FFFD
     */
    public static String escaped(String text) {
        if (isPlain(text)) {
            return text;
        }
        StringBuilder out = new StringBuilder(text.length());
        text.codePoints().forEach(each -> {
            if (each == '"' || each == '\\') {
                out.append('\\').appendCodePoint(each);
            } else if (each < ' ' || Character.getType(each) == Character.SURROGATE) {
                out.append("\\u%04x".formatted(each < ' ' ? each : 0xFFFD));
            } else {
                out.appendCodePoint(each);
            }
        });
        return out.toString();
    }

    /** Returns whether the text is printable ASCII that JSON takes as it is. */
    public static boolean isPlain(String text) {
        for (int i = 0; i < text.length(); i++) {
            char each = text.charAt(i);
            if (each < ' ' || each > '~' || each == '"' || each == '\\') {
                return false;
            }
        }
        return true;
    }

    /** Does the same as {@link #escaped} for a message of the cluster log, in which the sender has escaped everything but the backslashes. */
    static String ofLogMessage(String message) {
        return LOG_TOKEN
                .matcher(message)
                .replaceAll(token -> Matcher.quoteReplacement(
                        token.group().length() > 1 && token.group().charAt(0) == '\\'
                                ? token.group()
                                : escaped(token.group())));
    }
}
