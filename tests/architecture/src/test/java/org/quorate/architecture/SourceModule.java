package org.quorate.architecture;

import static java.util.stream.Collectors.toUnmodifiableSet;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A Maven module of this source tree.
 *
 * @param group its folder in the root, such as {@code core}
 * @param packages the packages of its main code
 */
record SourceModule(String group, String name, Set<String> packages) {
    static final Path ROOT = Path.of("../..");

    /** All modules, in the order of the build. */
    static final List<SourceModule> ALL = readAll();

    private static List<SourceModule> readAll() {
        try {
            return Pattern.compile("<module>(.*)/(.*)</module>")
                    .matcher(Files.readString(ROOT.resolve("pom.xml")))
                    .results()
                    .map(found -> new SourceModule(
                            found.group(1),
                            found.group(2),
                            packagesIn(Path.of(ROOT.toString(), found.group(1), found.group(2), "src/main/java"))))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Set<String> packagesIn(Path sources) {
        if (!Files.exists(sources)) {
            return Set.of();
        }
        try (Stream<Path> files = Files.walk(sources)) {
            return files.filter(file -> file.toString().endsWith(".java") && !file.endsWith("module-info.java"))
                    .map(file -> sources.relativize(file.getParent()).toString().replace('/', '.'))
                    .collect(toUnmodifiableSet());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static SourceModule named(String name) {
        return ALL.stream()
                .filter(module -> module.name.equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no module " + name));
    }

    String folder() {
        return group + '/' + name;
    }
}
