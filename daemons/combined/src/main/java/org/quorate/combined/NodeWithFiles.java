package org.quorate.combined;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.daemon.Companion;
import org.quorate.daemon.Daemon;
import org.quorate.daemon.DaemonOptions;
import org.quorate.pmxcfs.HostedFileSystem;

/**
 * Implements {@code quorate daemon --clusterfs}, which runs the ring and the cluster file system in one process.
 * {@code --clusterfs-NAME} is passed to the file system as {@code --NAME}.
 */
public final class NodeWithFiles {
    private static final int EXIT_ERROR = 1;
    private static final String OPTION = "--clusterfs";
    private static final String OPTION_OF_FILES = OPTION + "-";
    /** The command line, split into the arguments for the daemon and those for the file system. */
    record Words(List<String> daemon, List<String> files) {
        static Words of(List<String> arguments) {
            Words words = new Words(new ArrayList<>(), new ArrayList<>());
            for (int i = 0; i < arguments.size(); i++) {
                String word = arguments.get(i);
                if (word.startsWith(OPTION_OF_FILES)) {
                    String option = "--" + word.substring(OPTION_OF_FILES.length());
                    words.files.add(option);
                    if (!HostedFileSystem.isSwitch(option) && option.indexOf('=') < 0 && i + 1 < arguments.size()) {
                        words.files.add(arguments.get(++i));
                    }
                } else if (!word.equals(OPTION)) {
                    words.daemon.add(word);
                }
            }
            return words;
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
        Words words = Words.of(arguments);
        Companion files = Companion.NONE;
        try {
            files = HostedFileSystem.of(words.filesBeside(DaemonOptions.parse(words.daemon())), errors)::run;
        } catch (DaemonOptions.UsageException daemonSaysSo) {
            // The daemon reports the usage error itself.
        } catch (IllegalArgumentException wrong) {
            errors.println("quorate: " + OPTION + ": " + wrong.getMessage());
            return EXIT_ERROR;
        }
        return Daemon.run(words.daemon(), files);
    }
}
