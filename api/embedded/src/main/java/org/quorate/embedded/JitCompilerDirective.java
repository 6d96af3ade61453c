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
 * Excludes the node's own classes from HotSpot's optimizing compiler (C2), as {@code packaging/jvm/compiler.json} does
 * for the daemon. After each change in load, C2 would occupy a CPU for minutes and delay the token
 * (docs/internals/ring-optimizations.md). The application's classes are not affected.
 */
final class JitCompilerDirective {
    /** The system property that leaves the JVM's compiler settings unchanged if it is {@code true}. */
    static final String OPTIMIZE = "org.quorate.optimize";

    private static final AtomicBoolean ASKED = new AtomicBoolean();

    private JitCompilerDirective() {}

    /**
     * Adds the directive once per JVM. It does so in the background, because loading the management classes is slow.
     */
    static void add() {
        if (!Boolean.getBoolean(OPTIMIZE) && ASKED.compareAndSet(false, true)) {
            Thread.ofPlatform().daemon().name("quorate-compiler-directive").start(() -> {
                try {
                    Diagnostics.addDirectives(text());
                } catch (IOException | RuntimeException | LinkageError e) {
                    LoggerFactory.getLogger(JitCompilerDirective.class)
                            .info(
                                    "Cannot add a compiler directive, so the optimizing compiler may delay messages: {}",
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

    /**
     * Sends the diagnostic command. It is a separate class because a runtime may lack the module
     * {@code java.management}.
     */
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
