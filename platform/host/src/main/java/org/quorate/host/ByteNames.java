package org.quorate.host;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import org.quorate.base.wire.SurrogateEscape;

/**
 * Names of this machine's files as the bytes they are. {@link Path} has them, too, but makes them of strings by the language of the
 * environment, and of no string one that is not text there. Only its URIs are exact.
 */
public final class ByteNames {
    private static final String HEX = "0123456789ABCDEF";

    private ByteNames() {}

    /** A path with the bytes of {@code text}, as {@link SurrogateEscape} writes them. */
    public static Path path(String text) {
        byte[] bytes = SurrogateEscape.encode(text);
        // usual names, and relative ones as they were given
        if (text.chars().allMatch(each -> each < 128)) {
            return Path.of(text);
        }
        Path directory = Path.of("").toAbsolutePath();
        return Path.of(URI.create("file://" + (bytes[0] == '/' ? "" : withoutEnd(directory) + "/") + escaped(bytes)));
    }

    /**
     * A file in a directory.
     *
     * @throws IOException if the name leads elsewhere, as one of a damaged data base may
     */
    public static Path in(Path directory, byte[] name) throws IOException {
        String text = SurrogateEscape.decode(name);
        if (text.isEmpty() || text.equals(".") || text.equals("..") || text.indexOf('/') >= 0) {
            throw new IOException("the name '" + text + "' leads out of its directory: not copied");
        }
        return Path.of(URI.create("file://" + withoutEnd(directory.toAbsolutePath()) + "/" + escaped(name)));
    }

    /** How a file is called from a directory above it. */
    public static String relative(Path directory, Path file) {
        String above = withoutEnd(directory.toAbsolutePath());
        return SurrogateEscape.decode(
                unescaped(withoutEnd(file.toAbsolutePath()).substring(above.length() + 1)));
    }

    /** As in its URI, which ends with a slash if a directory is there. */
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
