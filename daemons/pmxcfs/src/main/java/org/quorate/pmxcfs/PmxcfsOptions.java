package org.quorate.pmxcfs;

import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.quorate.base.SpellingSuggestions;
import org.quorate.host.StandardPaths;
import org.quorate.pmxcfs.rrd.RrdFileWriter;
import org.quorate.pmxcfs.store.WalBackedDatabase;

/**
 * The command line (spec 60 §1.1), plus options that override pmxcfs's fixed paths so that several nodes can run on one
 * machine.
 *
 * @param debug {@code -d}
 * @param foreground {@code -f}
 * @param local {@code -l}
 * @param help {@code -h}
 * @param detached {@code --detached}: the parent that started this process in the background reads the result of the
 *     start from it
 * @param majorityWrites {@code --majority-writes}: writes need running file systems with a majority of the votes
 * @param mount {@code --mount}; null with {@code --no-mount}
 * @param stateDirectory {@code --state-dir}: holds the database, its write-ahead log and the lock file
 * @param databaseLag {@code --database-lag}: the seconds after which logged changes are flushed to the database; 0 for
 *     at once
 * @param runDirectory {@code --run-dir}: holds the restart flag and the control socket
 * @param pidFile {@code --pid-file}
 * @param corosyncConf {@code --corosync-conf}: the local file
 * @param nodeName {@code --node-name}; null for the host name
 * @param nodeAddress {@code --node-ip}; null for the address that the name resolves to
 * @param group {@code --group}: the group of all files; null for pmxcfs's default or, for an unprivileged user, that
 *     user's group
 * @param clientSockets {@code --client-sockets}: the directory with the sockets of corosync and of the status service;
 *     null for the machine-wide socket names
 * @param ipcName {@code --ipc-name}: the name to which clients of the status service connect
 * @param rrd {@code --rrd-dir} and {@code --rrdcached}: the directory of the RRD files and the daemon that writes them;
 *     null with {@code --no-rrd}
 */
record PmxcfsOptions(
        boolean debug,
        boolean foreground,
        boolean local,
        boolean help,
        boolean detached,
        boolean majorityWrites,
        @Nullable Path mount,
        Path stateDirectory,
        long databaseLag,
        Path runDirectory,
        Path pidFile,
        Path corosyncConf,
        @Nullable String nodeName,
        @Nullable String nodeAddress,
        @Nullable String group,
        @Nullable Path clientSockets,
        String ipcName,
        RrdFileWriter.@Nullable Settings rrd) {
    static final String HELP = """
            Usage:
              pmxcfs [OPTION…]

            Help Options:
              -h, --help           Show help options

            Application Options:
              -d, --debug          Turn on debug messages
              -f, --foreground     Do not daemonize server
              -l, --local          Force local mode (ignore corosync.conf, force quorum)

            """;

    /** Thrown if the command line is invalid. */
    static final class UsageException extends Exception {
        private static final long serialVersionUID = 1L;

        private final int exitStatus;

        UsageException(String message, int exitStatus) {
            super(message);
            this.exitStatus = exitStatus;
        }

        int exitStatus() {
            return exitStatus;
        }
    }

    private static final int UNKNOWN_OPTION = 1;
    private static final int TOO_MANY = 255;

    static final String DETACHED = "--detached";

    /** The options that take no value. */
    static final Set<String> SWITCHES = Set.of(
            "--debug", "--foreground", "--local", "--help", DETACHED, "--majority-writes", "--no-mount", "--no-rrd");

    static PmxcfsOptions parse(List<String> arguments) throws UsageException {
        return new Parser(arguments.iterator()).parse();
    }

    private static final class Parser {
        private final Iterator<String> words;
        private boolean debug;
        private boolean foreground;
        private boolean local;
        private boolean help;
        private boolean detached;
        private boolean majorityWrites;
        private boolean positional;
        private @Nullable Path mount = StandardPaths.ETC_PVE;
        private Path stateDirectory = StandardPaths.PMXCFS_STATE;
        private long databaseLag = WalBackedDatabase.Settings.DEFAULT.flushAfter();
        private Path runDirectory = StandardPaths.PMXCFS_RUN;
        private Path pidFile = Path.of("/var/run/pve-cluster.pid");
        private Path corosyncConf = StandardPaths.COROSYNC_CONF;
        private @Nullable String nodeName;
        private @Nullable String nodeAddress;
        private @Nullable String group;
        private @Nullable Path clientSockets;
        private String ipcName = "pve2";
        private boolean noRrd;
        private RrdFileWriter.Settings rrd = RrdFileWriter.Settings.MACHINES;

        Parser(Iterator<String> words) {
            this.words = words;
        }

        PmxcfsOptions parse() throws UsageException {
            while (words.hasNext()) {
                String word = words.next();
                if (word.startsWith("--")) {
                    longOption(word);
                } else if (word.startsWith("-") && word.length() > 1) {
                    letters(word);
                } else {
                    positional = true;
                }
            }
            if (positional && !help) {
                throw new UsageException("too many arguments", TOO_MANY);
            }
            return new PmxcfsOptions(
                    debug,
                    foreground,
                    local,
                    help,
                    detached,
                    majorityWrites,
                    mount,
                    stateDirectory,
                    databaseLag,
                    runDirectory,
                    pidFile,
                    corosyncConf,
                    nodeName,
                    nodeAddress,
                    group,
                    clientSockets,
                    ipcName,
                    noRrd ? null : rrd);
        }

        private void letters(String word) throws UsageException {
            for (char letter : word.substring(1).toCharArray()) {
                switch (letter) {
                    case 'd' -> debug = true;
                    case 'f' -> foreground = true;
                    case 'l' -> local = true;
                    case 'h' -> help = true;
                    default -> throw unknown("-" + letter);
                }
            }
        }

        private static UsageException unknown(String option) {
            return new UsageException(
                    "option parsing failed: Unknown option " + option + SpellingSuggestions.hint(option, Pmxcfs.HELP),
                    UNKNOWN_OPTION);
        }

        private void longOption(String word) throws UsageException {
            int equals = word.indexOf('=');
            String name = equals < 0 ? word : word.substring(0, equals);
            switch (name) {
                case String known when SWITCHES.contains(known) -> turnOn(known);
                case "--mount" -> mount = path(word, equals);
                case "--state-dir" -> stateDirectory = path(word, equals);
                case "--database-lag" -> databaseLag = seconds(word, equals);
                case "--run-dir" -> runDirectory = path(word, equals);
                case "--pid-file" -> pidFile = path(word, equals);
                case "--corosync-conf" -> corosyncConf = path(word, equals);
                case "--node-name" -> nodeName = value(word, equals);
                case "--node-ip" -> nodeAddress = value(word, equals);
                case "--client-sockets" -> clientSockets = path(word, equals);
                case "--group" -> group = value(word, equals);
                case "--ipc-name" -> ipcName = value(word, equals);
                case "--rrd-dir" -> rrd = rrd.withDirectory(path(word, equals));
                case "--rrdcached" -> rrd = rrd.withSocket(path(word, equals));
                default -> throw unknown(name);
            }
        }

        private void turnOn(String option) {
            switch (option) {
                case "--debug" -> debug = true;
                case "--foreground" -> foreground = true;
                case "--local" -> local = true;
                case "--help" -> help = true;
                case DETACHED -> detached = true;
                case "--majority-writes" -> majorityWrites = true;
                case "--no-mount" -> mount = null;
                case "--no-rrd" -> noRrd = true;
                default -> throw new IllegalStateException("unhandled switch " + option);
            }
        }

        private Path path(String word, int equals) throws UsageException {
            return Path.of(value(word, equals)).toAbsolutePath().normalize();
        }

        private long seconds(String word, int equals) throws UsageException {
            String value = value(word, equals);
            if (!value.matches("[0-9]{1,5}")) {
                throw new UsageException(
                        "option parsing failed: " + word + ": '" + value
                                + "' is not a number of seconds from 0 to 99999",
                        UNKNOWN_OPTION);
            }
            return Long.parseLong(value);
        }

        private String value(String word, int equals) throws UsageException {
            String value = equals >= 0 ? word.substring(equals + 1) : words.hasNext() ? words.next() : "";
            if (value.isEmpty()) {
                throw new UsageException("option parsing failed: Missing argument for " + word, UNKNOWN_OPTION);
            }
            return value;
        }
    }
}
