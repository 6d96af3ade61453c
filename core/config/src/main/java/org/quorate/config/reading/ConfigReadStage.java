package org.quorate.config.reading;

/** The stages at which reading a configuration can fail, in order (spec 50 §2.1, §2.2). */
public enum ConfigReadStage {
    /** Reading and parsing the files. */
    FILES(8, 1397, false),
    /** Reading the logging section. */
    LOGGING(7, 1404, false),
    STATE_DIRECTORY(16, 1411, true),
    /** Reading the transport, crypto, interface and nodelist settings. */
    TOTEM(8, 1417, true),
    VALIDATION(8, 1445, true),
    /** Checking for quorum options that allow a split brain. corosync has no such stage. */
    QUORUM_SAFETY(8, 1445, true);

    private final int exitStatus;
    private final int originalLine;
    private final boolean logged;

    ConfigReadStage(int exitStatus, int originalLine, boolean logged) {
        this.exitStatus = exitStatus;
        this.originalLine = originalLine;
        this.logged = logged;
    }

    /** Returns the exit status of the daemon and of {@code -t}. */
    public int exitStatus() {
        return exitStatus;
    }

    /**
     * Returns whether the error is a log line. Otherwise it is plain text on stderr, because logging is not set up yet.
     */
    public boolean isLogged() {
        return logged;
    }

    /** Returns the line of corosync's main.c that logs the error itself. */
    int errorLine() {
        return originalLine - 1;
    }

    /** Returns the MAIN error line that follows a logged error. */
    public String exitLine() {
        return "Corosync Cluster Engine exiting with status " + exitStatus + " at main.c:" + originalLine + '.';
    }
}
