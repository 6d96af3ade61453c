package org.quorate.architecture.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.quorate.config.key.ConfigKeyRegistry;
import org.quorate.diagnosis.Doctor;

/** Compares the names that scripts and other programs rely on with the stored list. It replaces {@code System.out} while it runs. */
@Isolated
class PublishedNamesTest {
    private static final Path ROOT = Path.of("../..");
    private static final Path LIST = Path.of("src/test/resources/compatibility/names.txt");

    private static final Set<String> stored = new TreeSet<>();
    private static final Set<String> current = new TreeSet<>();

    @BeforeAll
    static void collect() throws Exception {
        stored.addAll(Files.readAllLines(LIST));
        current.addAll(PublishedArtifactNames.names(ROOT));
        current.addAll(CommandNames.names(stored));
        current.addAll(ControlRequestNames.names());
        current.addAll(JsonNames.names(ROOT.resolve("docs/reference/schema")));
        current.addAll(MetricNames.names());
        ConfigKeyRegistry.all().forEach(key -> current.add("key " + key.path()));
        Doctor.checks().forEach(check -> current.add("finding " + check.code()));
        if ("add".equals(System.getProperty("quorate.names"))) {
            stored.addAll(current);
            Files.write(LIST, stored);
        }
    }

    @Test
    void noStoredNameHasDisappeared() {
        Set<String> gone = difference(stored, current);
        assertThat(gone)
                .withFailMessage("These names are published and must keep working:%n%s", String.join("\n", gone))
                .isEmpty();
    }

    @Test
    void everyNameIsStored() {
        Set<String> added = difference(current, stored);
        assertThat(added)
                .withFailMessage(
                        "These names are new. Store them with ./check --test PublishedNamesTest -Dquorate.names=add%n%s",
                        String.join("\n", added))
                .isEmpty();
    }

    private static Set<String> difference(Set<String> all, Set<String> without) {
        Set<String> rest = new TreeSet<>(all);
        rest.removeAll(without);
        return rest;
    }
}
