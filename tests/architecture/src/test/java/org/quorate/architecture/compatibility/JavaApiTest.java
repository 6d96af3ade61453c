package org.quorate.architecture.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.config.Options;
import japicmp.model.AccessModifier;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import japicmp.output.stdout.StdoutOutputGenerator;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the published Java API with that of the last release, for binary and for source compatibility. */
class JavaApiTest {
    /** The script {@code src/test/sh/make-api-baseline} writes this file. */
    static final Path BASELINE = Path.of("src/test/resources/compatibility/quorate-api.jar");

    @Test
    void applicationsOfTheLastReleaseStillCompileAndLink(@TempDir Path directory) throws IOException {
        Set<String> released = new ApiStubs(List.of(BASELINE)).names();
        assertThat(released.stream().map(ApiStubs::packageOf).collect(Collectors.toSet()))
                .as("the packages of %s", BASELINE)
                .containsAll(ApiStubs.DOCUMENTED);
        Path current = directory.resolve("current.jar");
        ApiStubs.write(new ApiStubs(ApiStubs.classPath()).reachableFrom(released), current);

        JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
        options.setAccessModifier(AccessModifier.PROTECTED);
        List<JApiClass> broken = new JarArchiveComparator(options)
                        .compare(
                                new JApiCmpArchive(BASELINE.toFile(), "release"),
                                new JApiCmpArchive(current.toFile(), "current"))
                        .stream()
                        .filter(type ->
                                released.contains(type.getFullyQualifiedName().replace('.', '/')))
                        .filter(JavaApiTest::isIncompatible)
                        .toList();

        assertThat(broken)
                .withFailMessage(() -> "The Java API of the last release has changed incompatibly:\n" + report(broken))
                .isEmpty();
    }

    private static boolean isIncompatible(JApiCompatibility change) {
        return !change.isBinaryCompatible() || !change.isSourceCompatible();
    }

    private static String report(List<JApiClass> broken) {
        Options output = Options.newDefault();
        output.setOutputOnlyModifications(true);
        output.setAccessModifier(AccessModifier.PROTECTED);
        return new StdoutOutputGenerator(output, new ArrayList<>(broken)).generate();
    }
}
