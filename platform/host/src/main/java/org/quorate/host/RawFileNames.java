package org.quorate.host;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import org.quorate.base.wire.SurrogateEscape;

/**
 * Converts between paths and the exact bytes of file names. {@link Path} keeps the bytes, too, but it converts strings
 * according to the locale, and cannot create a name that is not valid text in that locale. Only its URIs are exact.
 */
public final class RawFileNames {
    private static final String HEX = "0123456789ABCDEF";

    private RawFileNames() {}

    /** Returns the path whose bytes are those that {@link SurrogateEscape} encodes for {@code text}. */
    public static Path path(String text) {
        byte[] bytes = SurrogateEscape.encode(text);
        // ASCII names need no conversion, and relative ones stay relative.
        if (text.chars().allMatch(each -> each < 128)) {
            return Path.of(text);
        }
        Path directory = Path.of("").toAbsolutePath();
        return Path.of(URI.create("file://" + (bytes[0] == '/' ? "" : withoutEnd(directory) + "/") + escaped(bytes)));
    }

    /**
     * Returns the path of a file in a directory.
     *
     * @throws IOException if the name points outside the directory, as a name from a damaged database may
     */
    public static Path in(Path directory, byte[] name) throws IOException {
        String text = SurrogateEscape.decode(name);
        if (text.isEmpty() || text.equals(".") || text.equals("..") || text.indexOf('/') >= 0) {
            throw new IOException("the name '" + text + "' points outside its directory, so the file was not copied");
        }
        return Path.of(URI.create("file://" + withoutEnd(directory.toAbsolutePath()) + "/" + escaped(name)));
    }

    /** Returns the path of a file relative to one of its ancestor directories. */
    public static String relative(Path directory, Path file) {
        String above = withoutEnd(directory.toAbsolutePath());
        return SurrogateEscape.decode(
                unescaped(withoutEnd(file.toAbsolutePath()).substring(above.length() + 1)));
    }

    /** Returns the raw URI path without the trailing slash that it has if the path is an existing directory. */
    private static String withoutEnd(Path path) {
        String raw = path.toUri().getRawPath();
        return raw.endsWith("/") ? raw.substring(0, raw.length() - 1) : raw;
    }

    private static String escaped(byte[] bytes) {
        StringBuilder text = new StringBuilder();
        for (byte each : bytes) {
            boolean plain = each == '/' || (each > 0 && Character.isLetterOrDigit(each));
            if (plain) {
                text.append((char) each);
            } else {
                text.append('%').append(HEX.charAt((each & 0xF0) >> 4)).append(HEX.charAt(each & 0xF));
            }
        }
        return text.toString();
    }

    private static byte[] unescaped(String raw) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (int i = 0; i < raw.length(); i++) {
            if (raw.charAt(i) == '%') {
                bytes.write(Integer.parseInt(raw, i + 1, i + 3, 16));
                i += 2;
            } else {
                bytes.write(raw.charAt(i));
            }
        }
        return bytes.toByteArray();
    }
}
