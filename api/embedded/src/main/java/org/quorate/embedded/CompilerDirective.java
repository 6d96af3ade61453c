package org.quorate.embedded;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.management.JMException;
import javax.management.ObjectName;
import org.slf4j.LoggerFactory;

/**
 * Keeps HotSpot's optimizing compiler from the node's own classes, as {@code packaging/jvm/compiler.json} does for the daemon. After each change of
 * load it would take a processor for minutes, for which the token then waits (docs/operating/speed.md). The application's classes are left alone.
 */
final class CompilerDirective {
    /** {@code true} leaves the virtual machine as it is. */
    static final String OPTIMIZE = "org.quorate.optimize";

    private static final AtomicBoolean ASKED = new AtomicBoolean();

    private CompilerDirective() {}

    /** Once for a virtual machine, and beside the start: loading the management classes takes a while. */
    static void add() {
        if (!Boolean.getBoolean(OPTIMIZE) && ASKED.compareAndSet(false, true)) {
            Thread.ofPlatform().daemon().name("quorate-compiler-directive").start(() -> {
                try {
                    Diagnostics.addDirectives(text());
                } catch (IOException | RuntimeException | LinkageError e) {
                    LoggerFactory.getLogger(CompilerDirective.class)
                            .info(
                                    "The optimizing compiler may delay messages, for it cannot be told: {}",
                                    e.toString());
                }
            });
        }
    }

    private static String text() {
        return Stream.of(
                        "base",
                        "posix",
                        "config",
                        "knet",
                        "totem",
                        "services",
                        "engine",
                        "ipc",
                        "client",
                        "runtime",
                        "embedded")
                .map(name -> "\"org/quorate/" + name + "/*.*\"")
                .collect(Collectors.joining(", ", "[{match: [", "], c2: {Exclude: true}}]"));
    }

    /** A class of its own: a runtime may lack the module {@code java.management}. */
    private static final class Diagnostics {
        static void addDirectives(String text) throws IOException {
            Path file = Files.createTempFile("quorate-compiler", ".json");
            try {
                Files.writeString(file, text);
                ManagementFactory.getPlatformMBeanServer()
                        .invoke(
                                new ObjectName("com.sun.management:type=DiagnosticCommand"),
                                "compilerDirectivesAdd",
                                new Object[] {new String[] {file.toString()}},
                                new String[] {String[].class.getName()});
            } catch (JMException e) {
                throw new IOException(e);
            } finally {
                Files.deleteIfExists(file);
            }
        }
    }
}
