package org.quorate.combined;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.daemon.CohostedService;
import org.quorate.daemon.Daemon;
import org.quorate.daemon.DaemonOptions;
import org.quorate.pmxcfs.DaemonHostedPmxcfs;

/**
 * Implements {@code quorate daemon --clusterfs}, which runs the ring and the cluster file system in one process.
 * {@code --clusterfs-NAME} is passed to the file system as {@code --NAME}.
 */
public final class NodeWithFiles {
    private static final int EXIT_ERROR = 1;
    private static final String OPTION = "--clusterfs";
    private static final String OPTION_OF_FILES = OPTION + "-";
    /** The command line, split into the arguments for the daemon and those for the file system. */
    record SplitArguments(List<String> daemon, List<String> files) {
        static SplitArguments of(List<String> arguments) {
            SplitArguments splitArguments = new SplitArguments(new ArrayList<>(), new ArrayList<>());
            for (int i = 0; i < arguments.size(); i++) {
                String word = arguments.get(i);
                if (word.startsWith(OPTION_OF_FILES)) {
                    String option = "--" + word.substring(OPTION_OF_FILES.length());
                    splitArguments.files.add(option);
                    if (!DaemonHostedPmxcfs.isSwitch(option) && option.indexOf('=') < 0 && i + 1 < arguments.size()) {
                        splitArguments.files.add(arguments.get(++i));
                    }
                } else if (!word.equals(OPTION)) {
                    splitArguments.daemon.add(word);
                }
            }
            return splitArguments;
        }

        /** Returns the file system's arguments, with defaults taken from the daemon's options. */
        List<String> filesBeside(DaemonOptions options) {
            return Stream.of(
                            option("--corosync-conf", options.configurationFile()),
                            option("--node-name", options.localName()),
                            option("--client-sockets", options.clientSockets()),
                            files.stream())
                    .flatMap(each -> each)
                    .toList();
        }

        private static Stream<String> option(String name, @Nullable String value) {
            return value == null ? Stream.of() : Stream.of(name, value);
        }
    }

    private NodeWithFiles() {}

    public static void main(String[] arguments) {
        // No SLF4J provider is installed, and SLF4J need not warn about that.
        System.setProperty("slf4j.internal.verbosity", "ERROR");
        Daemon.takeStandardOutput();
        System.exit(run(List.of(arguments), System.err));
    }

    private static int run(List<String> arguments, PrintStream errors) {
        SplitArguments splitArguments = SplitArguments.of(arguments);
        CohostedService files = CohostedService.NONE;
        try {
            files = DaemonHostedPmxcfs.of(
                    splitArguments.filesBeside(DaemonOptions.parse(splitArguments.daemon())), errors)::run;
        } catch (DaemonOptions.UsageException daemonSaysSo) {
            // The daemon reports the usage error itself.
        } catch (IllegalArgumentException wrong) {
            errors.println("quorate: " + OPTION + ": " + wrong.getMessage());
            return EXIT_ERROR;
        }
        return Daemon.run(splitArguments.daemon(), files);
    }
}
