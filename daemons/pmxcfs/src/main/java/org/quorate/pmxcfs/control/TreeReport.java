package org.quorate.pmxcfs.control;

import java.io.IOException;

/**
 * A summary of a tree. Two nodes with the same version have the same checksum.
 *
 * @param quorate whether the tree may be changed
 * @param version the version of the tree, unsigned
 * @param entries the number of files and directories, including the root
 * @param bytes the total size of all files
 * @param checksum the checksum of the whole tree, as 64 hexadecimal digits
 */
public record TreeReport(boolean quorate, long version, int entries, long bytes, String checksum) {
    private static final int FIELDS = 5;

    static TreeReport parse(String text) throws IOException {
        String[] fields = text.split(" ");
        if (fields.length != FIELDS) {
            throw new IOException("malformed response: " + text);
        }
        return new TreeReport(
                fields[0].equals("quorate"),
                Long.parseUnsignedLong(fields[1]),
                Integer.parseInt(fields[2]),
                Long.parseLong(fields[3]),
                fields[4]);
    }
}
