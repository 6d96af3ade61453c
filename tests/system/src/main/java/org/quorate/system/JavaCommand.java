package org.quorate.system;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The commands that run Java programs with the classes of this build. The product's programs get the launcher's argument files, so that
 * tests run with the JVM options of an installation. If {@code interop.quorate} names a launcher, that runs them instead, from its AOT
 * caches, which halves the CPU time of a start.
 */
final class JavaCommand {
    /** Tests run in their module's directory. The benchmark does not, and names the source tree. */
    static final Path SOURCES = Path.of(System.getProperty("interop.sources", "../.."))
            .toAbsolutePath()
            .normalize();

    private static final Path ARGUMENT_FILES = SOURCES.resolve("packaging/jvm");

    static final Optional<String> LAUNCHER = Optional.ofNullable(System.getProperty("interop.quorate"));

    private static final String QUICK_START = "-XX:TieredStopAtLevel=1";

    private JavaCommand() {}

    /**
     * Runs a test's own program, which lives for seconds.
     *
     * @param program a class, or a source file by its path
     */
    static List<String> of(String program, String... arguments) {
        return of(List.of(QUICK_START), program, arguments);
    }

    /** Runs a test's own program with these JVM options. */
    static List<String> of(List<String> options, String program, String... arguments) {
        String path = Stream.of("java.class.path", "jdk.module.path")
                .flatMap(name -> Stream.of(System.getProperty(name, "").split(File.pathSeparator)))
                .filter(entry -> !entry.isEmpty())
                .map(entry -> Path.of(entry).toAbsolutePath().toString())
                .collect(Collectors.joining(File.pathSeparator));
        return Stream.of(
                        Stream.of(
                                Path.of(System.getProperty("java.home"), "bin", "java")
                                        .toString(),
                                argumentFile("common")),
                        options.stream(),
                        Stream.of("--enable-native-access=ALL-UNNAMED", "-cp", path, program),
                        Stream.of(arguments))
                .flatMap(words -> words)
                .toList();
    }

    /** Runs {@code quorate} with any command but {@code daemon}, {@code pmxcfs}, {@code pvecm} and {@code api}. */
    static List<String> quorate(String... arguments) {
        String command = arguments.length == 0 ? "" : arguments[0];
        if (!command.matches("(qdevice|qnetd).*")) {
            requireAllPrograms("'quorate " + command + "'");
        }
        if (LAUNCHER.isPresent()) {
            return launched(List.of(), arguments);
        }
        List<String> options = switch (command) {
            case "qdevice", "qnetd" -> List.of(argumentFile(command));
            // This is the lowest heap limit that the launcher sets.
            case "fs" -> List.of(argumentFile("cli"), "-Xmx512m");
            default -> List.of(argumentFile("cli"));
        };
        return of(options, "org.quorate.cli.Main", arguments);
    }

    /** Fails in a shard of the soak whose pass would stay current when the code of that program changes. */
    static void requireAllPrograms(String program) {
        if (Boolean.getBoolean("interop.onlyDaemons")) {
            throw new IllegalStateException("this test uses " + program
                    + ", but runs_only_daemons in tests/runner/shards.sh does not recognize that");
        }
    }

    static List<String> pmxcfs(String... arguments) {
        if (LAUNCHER.isPresent()) {
            return launched(List.of("pmxcfs"), arguments);
        }
        return of(List.of(argumentFile("pmxcfs")), "org.quorate.pmxcfs.Pmxcfs", arguments);
    }

    /**
     * Returns the command that runs the daemon. The caller appends the arguments.
     *
     * @param withFiles whether the arguments include {@code --clusterfs}
     */
    static List<String> daemon(boolean withFiles) {
        if (LAUNCHER.isPresent()) {
            return launched(List.of("daemon"));
        }
        List<String> launchers = List.of(
                argumentFile("daemon"), "-XX:CompilerDirectivesFile=" + ARGUMENT_FILES.resolve("compiler.json"));
        // This is the lowest heap limit that the launcher sets.
        List<String> heap = withFiles ? List.of("-Xmx768m") : List.of();
        return of(
                Stream.concat(launchers.stream(), heap.stream()).toList(),
                withFiles ? "org.quorate.combined.NodeWithFiles" : "org.quorate.daemon.Daemon");
    }

    private static List<String> launched(List<String> command, String... arguments) {
        return Stream.of(LAUNCHER.stream(), command.stream(), Stream.of(arguments))
                .flatMap(words -> words)
                .toList();
    }

    private static String argumentFile(String process) {
        return "@" + ARGUMENT_FILES.resolve(process + ".args");
    }
}
