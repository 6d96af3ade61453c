package org.quorate.pmxcfs.ipc;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import org.quorate.clusterfs.tree.TreePath;

/** Checks API tokens against {@code priv/token.cfg}, which has one token per line (spec 60 §7). */
final class ApiTokenFile {
    static final TreePath PATH = TreePath.of("priv/token.cfg");

    private ApiTokenFile() {}

    /** Returns whether these NUL-terminated bytes are a well-formed token. */
    static boolean isToken(byte[] data) {
        if (data.length < 2 || data[data.length - 1] != 0) {
            return false;
        }
        for (int i = 0; i < data.length - 1; i++) {
            if (data[i] == 0 || data[i] == '\n') {
                return false;
            }
        }
        return true;
    }

    /** Returns whether a whole line of the file equals this token. */
    static boolean contains(byte[] file, byte[] token) {
        String line = "\n" + new String(token, 0, token.length - 1, ISO_8859_1) + "\n";
        return ("\n" + new String(file, ISO_8859_1) + "\n").contains(line);
    }
}
