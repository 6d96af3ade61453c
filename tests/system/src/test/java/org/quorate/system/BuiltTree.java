package org.quorate.system;

import java.io.File;
import java.io.IOException;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.stream.Stream;

/** A source tree that has been built, as far as scripts look at it: made of the classes of this build, so that none is started. */
final class BuiltTree {
    private static final Path SOURCES = Path.of("../..").toAbsolutePath().normalize();
    private static final String LIBRARIES =
            "(slf4j-api|sqlite-jdbc|picocli|jackson-(core|databind|annotations)|aircompressor|xz|commons-(compress|io|codec|lang3))-[0-9].*";
    private static final ModuleFinder MODULES = modules();

    private BuiltTree() {}

    /** Whether the classes of this build are modules, which some ways to compile them leave out. */
    static boolean canBeMade() {
        return MODULES.find("org.quorate.client").isPresent();
    }

    /** Makes it in an empty directory, with a launcher that does nothing. */
    static void make(Path root) throws IOException {
        makeWithoutLauncher(root);
        Path launcher =
                Files.writeString(root.resolve("quorate"), "#!/bin/sh\n# nothing has changed since the build\n");
        if (!launcher.toFile().setExecutable(true)) {
            throw new IOException("cannot make " + launcher + " executable");
        }
    }

    /** Makes it in an empty directory, with the launcher that people start. */
    static Path makeToRun(Path root) throws IOException {
        makeWithoutLauncher(root);
        copy(SOURCES.resolve("quorate"), root.resolve("quorate"));
        // archives of loaded classes are not wanted
        Files.writeString(
                root.resolve("dist/.archives"),
                System.getProperty("java.home") + " " + root.toRealPath().resolve("dist") + "\n");
        return root.resolve("quorate");
    }

    private static void makeWithoutLauncher(Path root) throws IOException {
        for (ModuleReference module : MODULES.findAll()) {
            Path classes = Path.of(module.location().orElseThrow());
            // the compiler goes by the name of a directory
            String name = module.descriptor().name() + (Files.isDirectory(classes) ? "" : ".jar");
            copy(classes, root.resolve("dist/lib").resolve(name));
        }
        copy(SOURCES.resolve("docs/java/examples"), root.resolve("docs/java/examples"));
        copy(SOURCES.resolve("packaging"), root.resolve("packaging"));
    }

    /** A file or a directory with all that is in it; links are neither compiled against nor run. */
    private static void copy(Path from, Path to) throws IOException {
        Files.createDirectories(to.resolve("..").normalize());
        try (Stream<Path> all = Files.walk(from)) {
            for (Path file : all.toList()) {
                Path copy = to.resolve(from.relativize(file).toString());
                Files.copy(file, copy, StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }

    /** Finds our modules and the libraries that they require. */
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
