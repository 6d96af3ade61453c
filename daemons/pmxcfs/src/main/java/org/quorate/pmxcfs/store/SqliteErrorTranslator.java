package org.quorate.pmxcfs.store;

import java.nio.file.Path;
import java.sql.SQLException;
import org.quorate.clusterfs.tree.DamagedTreeException;

/** Translates SQLite's result codes into advice for the operator. */
final class SqliteErrorTranslator {
    private static final int BUSY = 5;
    private static final int LOCKED = 6;
    private static final int NO_MEMORY = 7;
    private static final int READ_ONLY = 8;
    private static final int INPUT_OR_OUTPUT = 10;
    private static final int CORRUPT = 11;
    private static final int FULL = 13;
    private static final int CANNOT_OPEN = 14;
    private static final int NOT_A_DATABASE = 26;

    private SqliteErrorTranslator() {}

    static DatabaseException of(String what, Path file, SQLException cause) {
        return new DatabaseException(what + ": " + cause.getMessage(), fix(file, cause), isDamage(cause), cause);
    }

    /** Returns whether the file's content is at fault, so that the error will recur. */
    static boolean isDamage(SQLException cause) {
        return cause.getErrorCode() == CORRUPT || cause.getErrorCode() == NOT_A_DATABASE;
    }

    private static String fix(Path file, SQLException cause) {
        return switch (cause.getErrorCode()) {
            case CORRUPT, NOT_A_DATABASE -> DamagedTreeException.REMEDY;
            case BUSY, LOCKED ->
                "stop the program that has " + file + " open (see 'fuser " + file + "'), and try again";
            case NO_MEMORY -> "free up memory on this machine, and try again";
            case READ_ONLY, CANNOT_OPEN ->
                "check that " + file + " and its directory exist and are writable by this user";
            case FULL -> "free up space on the disk of " + file + ", and try again";
            case INPUT_OR_OUTPUT -> "check the kernel log for errors on the disk of " + file;
            default -> "leave " + file + " as it is, and try again";
        };
    }
}
