package org.quorate.system;

import java.io.File;
import java.io.IOException;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.stream.Stream;

/**
 * Imitates a built source tree, as far as the scripts look at it. It is assembled from the classes of this build, so no
 * further build is needed.
 */
final class FakeBuildTree {
    private static final Path SOURCES = Path.of("../..").toAbsolutePath().normalize();
    private static final String LIBRARIES =
            "(slf4j-api|sqlite-jdbc|picocli|java-diff-utils|jackson-(core|databind|annotations)|jetty-(server|http|io|util)|aircompressor|xz|commons-(compress|io|codec|lang3))-[0-9].*";
    private static final ModuleFinder MODULES = modules();

    private FakeBuildTree() {}

    /** Returns whether the classes of this build have module descriptors, which some ways of compiling omit. */
    static boolean canBeMade() {
        return MODULES.find("org.quorate.client").isPresent();
    }

    /** Creates the tree in an empty directory, with a launcher that does nothing. */
    static void make(Path root) throws IOException {
        makeWithoutLauncher(root);
        Path launcher =
                Files.writeString(root.resolve("quorate"), "#!/bin/sh\n# nothing has changed since the build\n");
        if (!launcher.toFile().setExecutable(true)) {
            throw new IOException("cannot make " + launcher + " executable");
        }
    }

    /** Creates the tree in an empty directory, with the real launcher. */
    static Path makeToRun(Path root) throws IOException {
        makeWithoutLauncher(root);
        copy(SOURCES.resolve("quorate"), root.resolve("quorate"));
        // This file keeps the launcher from creating AOT caches.
        Files.writeString(
                root.resolve("dist/.archives"),
                System.getProperty("java.home") + " " + root.toRealPath().resolve("dist") + "\n");
        return root.resolve("quorate");
    }

    private static void makeWithoutLauncher(Path root) throws IOException {
        for (ModuleReference module : MODULES.findAll()) {
            Path classes = Path.of(module.location().orElseThrow());
            // The compiler identifies a module by the name of its directory.
            String name = module.descriptor().name() + (Files.isDirectory(classes) ? "" : ".jar");
            copy(classes, root.resolve("dist/lib").resolve(name));
        }
        copy(SOURCES.resolve("docs/java/examples"), root.resolve("docs/java/examples"));
        copy(SOURCES.resolve("packaging"), root.resolve("packaging"));
    }

    /**
     * Copies a file, or a directory with its contents. Symbolic links would work neither for compiling nor for running.
     */
    private static void copy(Path from, Path to) throws IOException {
        Files.createDirectories(to.resolve("..").normalize());
        try (Stream<Path> all = Files.walk(from)) {
            for (Path file : all.toList()) {
                Path copy = to.resolve(from.relativize(file).toString());
                Files.copy(file, copy, StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }

    /** Finds Quorate's modules and the libraries that they require. */
    private static ModuleFinder modules() {
        return ModuleFinder.of(Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(entry -> Path.of(entry).toAbsolutePath().normalize())
                .filter(entry -> entry.startsWith(SOURCES)
                        ? isModule(entry)
                        : entry.getFileName().toString().matches(LIBRARIES))
                .toArray(Path[]::new));
    }

    private static boolean isModule(Path entry) {
        boolean isPackaged = entry.getFileName().toString().matches("quorate-[a-z-]+-[0-9].*(?<!-tests)\\.jar");
        return isPackaged || Files.exists(entry.resolve("module-info.class"));
    }
}
