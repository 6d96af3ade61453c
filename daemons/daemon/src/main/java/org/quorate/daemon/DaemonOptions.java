package org.quorate.daemon;

import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.base.SpellingSuggestions;
import org.quorate.config.host.DefaultPaths;

/**
 * The command line of the daemon (spec 50 §2), including the options that keep its files apart from those of a
 * system-wide corosync.
 *
 * @param configurationFile {@code -c}
 * @param foreground {@code -f}
 * @param testOnly {@code -t}: read, parse and validate the configuration, then exit
 * @param showVersion {@code -v}
 * @param pidFile {@code -l}, {@code --pid-file}
 * @param stateDirectory {@code --state-dir}, which overrides {@code system.state_dir}; {@code null} to use that key,
 *     whose default is {@code /var/lib/corosync}
 * @param localName {@code --local-name}: the name to look up in the node list instead of the host name, for several
 *     nodes on one machine
 * @param controlSocket {@code --control-socket}: the path of the Unix socket for tools
 * @param simulatedFaults {@code --allow-simulated-faults}: tools may disconnect this node from others, for tests
 * @param detached {@code --detached}: passed by a daemon to the process that it starts in the background
 * @param clientSockets {@code --client-sockets}: the only directory in which clients of corosync's protocol find this
 *     node, for several nodes on one machine; {@code null} for the system-wide socket names
 */
public record DaemonOptions(
        String configurationFile,
        boolean foreground,
        boolean testOnly,
        boolean showVersion,
        String pidFile,
        @Nullable String stateDirectory,
        @Nullable String localName,
        String controlSocket,
        boolean simulatedFaults,
        boolean detached,
        @Nullable String clientSockets) {
    public static final String DEFAULT_CONFIGURATION = DefaultPaths.COROSYNC_CONF;
    public static final String DEFAULT_PID_FILE = "/var/run/corosync.pid";
    public static final String DEFAULT_CONTROL_SOCKET = "/run/quorate/control.sock";

    /** The maximum length of a path in bytes, including its NUL. */
    private static final int PATH_MAX = 4096;

    /** Thrown for an invalid command line. The message goes to stderr, and the exit status is 1. */
    public static final class UsageException extends Exception {
        private static final long serialVersionUID = 1L;

        UsageException(String message) {
            super(message);
        }
    }

    /** The help text, which is also printed after an invalid option. */
    public static final String USAGE = """
            usage:
                    -c     : Corosync config file path.
                    -l     : Corosync pid lock file path.
                    -f     : Start application in foreground.
                    -t     : Test configuration and exit.
                    -v     : Display version, git revision and some useful information about Corosync and exit.
                    --state-dir DIR          : Directory for the ring id and vote tracking files (default system.state_dir).
                    --local-name NAME        : Name of this node in the node list (default the host name).
                    --control-socket FILE    : Unix socket for tools (default %s).
                    --client-sockets DIR     : Put the client sockets in DIR instead of using the system-wide names.
                    --allow-simulated-faults : Let tools simulate network partitions; for tests.
                    --clusterfs              : Also run the cluster file system in this process.
                    --clusterfs-NAME [VALUE] : Pass --NAME to the cluster file system; see quorate pmxcfs.
            """.formatted(DEFAULT_CONTROL_SOCKET);

    /**
     * Parses the options as getopt does, accepting {@code -ft}, {@code -cFILE} and {@code -c FILE}.
     *
     * @param arguments the command line, without the command's name
     */
    public static DaemonOptions parse(List<String> arguments) throws UsageException {
        return new Parser(arguments).parse();
    }

    private static final class Parser {
        private final Iterator<String> arguments;
        private String configurationFile = DEFAULT_CONFIGURATION;
        private boolean foreground;
        private boolean testOnly;
        private boolean showVersion;
        private String pidFile = DEFAULT_PID_FILE;
        private @Nullable String stateDirectory;
        private @Nullable String localName;
        private String controlSocket = DEFAULT_CONTROL_SOCKET;
        private boolean simulatedFaults;
        private boolean detached;
        private @Nullable String clientSockets;

        Parser(List<String> arguments) {
            this.arguments = arguments.iterator();
        }

        DaemonOptions parse() throws UsageException {
            while (arguments.hasNext()) {
                String argument = arguments.next();
                if (argument.startsWith("--")) {
                    longOption(argument);
                } else if (argument.startsWith("-")) {
                    letters(argument);
                }
            }
            return new DaemonOptions(
                    configurationFile,
                    foreground,
                    testOnly,
                    showVersion,
                    pidFile,
                    stateDirectory,
                    localName,
                    controlSocket,
                    simulatedFaults,
                    detached,
                    clientSockets);
        }

        private void letters(String argument) throws UsageException {
            for (int i = 1; i < argument.length(); i++) {
                char letter = argument.charAt(i);
                switch (letter) {
                    case 'f' -> foreground = true;
                    case 't' -> testOnly = true;
                    case 'v' -> showVersion = true;
                    case 'c', 'l' -> {
                        String rest = argument.substring(i + 1);
                        String missing = "corosync: option requires an argument -- '" + letter + "'";
                        path(letter, rest.isEmpty() ? next(missing) : rest);
                        return;
                    }
                    default -> throw new UsageException("corosync: invalid option -- '" + letter + "'");
                }
            }
        }

        private void longOption(String argument) throws UsageException {
            int equals = argument.indexOf('=');
            String name = equals < 0 ? argument : argument.substring(0, equals);
            if (name.equals("--allow-simulated-faults")) {
                simulatedFaults = true;
                return;
            }
            if (name.equals("--detached")) {
                detached = true;
                return;
            }
            String missing = "corosync: option '" + name + "' requires an argument";
            switch (name) {
                case "--pid-file" -> path('l', value(argument, equals, missing));
                case "--state-dir" -> stateDirectory = value(argument, equals, missing);
                case "--local-name" -> localName = value(argument, equals, missing);
                case "--client-sockets" -> clientSockets = value(argument, equals, missing);
                case "--control-socket" -> controlSocket = value(argument, equals, missing);
                default ->
                    throw new UsageException(
                            "corosync: unrecognized option '" + argument + "'" + SpellingSuggestions.hint(name, USAGE));
            }
        }

        private String value(String argument, int equals, String missing) throws UsageException {
            return equals < 0 ? next(missing) : argument.substring(equals + 1);
        }

        private void path(char letter, String path) throws UsageException {
            if (path.length() > PATH_MAX) {
                throw new UsageException(letter == 'c' ? "Config file path too long." : "PID lock file path too long.");
            }
            if (letter == 'c') {
                configurationFile = path;
            } else {
                pidFile = path;
            }
        }

        private String next(String missing) throws UsageException {
            if (!arguments.hasNext()) {
                throw new UsageException(missing);
            }
            return arguments.next();
        }
    }
}
