package org.quorate.architecture;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.ArchRule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Keeps the rules of docs/internals/architecture.md: pure rooms stay pure, native calls stay in one module, arrows only go up. */
class HouseWallsTest {
    private static final String[] PURE = {
        "org.quorate.base..",
        "org.quorate.config..",
        "org.quorate.knet..",
        "org.quorate.totem..",
        "org.quorate.services..",
        "org.quorate.engine..",
        "org.quorate.qdevice..",
        "org.quorate.diagnosis.check..",
        "org.quorate.diagnosis.fact..",
        "org.quorate.diagnosis.finding..",
        "org.quorate.diagnosis.history..",
        "org.quorate.simulation..",
        "org.quorate.clusterfs.journal..",
        "org.quorate.clusterfs.log..",
        "org.quorate.clusterfs.message..",
        "org.quorate.clusterfs.node..",
        "org.quorate.clusterfs.replication..",
        "org.quorate.clusterfs.rrd..",
        "org.quorate.clusterfs.status..",
        "org.quorate.clusterfs.tree.."
    };

    private static JavaClasses product;

    @BeforeAll
    static void readTheProduct() {
        product = new ClassFileImporter()
                .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                .importPackages("org.quorate");
        assertThat(product.size())
                .as("classes of the product on the class path")
                .isGreaterThan(200);
    }

    private static void check(ArchRule rule) {
        rule.check(product);
    }

    @Test
    void pureRoomsDoNotTouchTheWorld() {
        check(
                noClasses()
                        .that()
                        .resideInAnyPackage(PURE)
                        .should()
                        .dependOnClassesThat()
                        .resideInAnyPackage(
                                "java.net..",
                                "java.nio.channels..",
                                "java.nio.file..",
                                "java.sql..",
                                "org.sqlite..",
                                "org.quorate.posix..",
                                "java.util.concurrent..",
                                "java.lang.foreign..")
                        .orShould()
                        .dependOnClassesThat()
                        .belongToAnyOf(
                                java.io.File.class,
                                Thread.class,
                                java.util.Timer.class,
                                java.util.Random.class,
                                java.security.SecureRandom.class)
                        .because(
                                "a node is a deterministic object: time, randomness, threads, files and sockets come from outside"));
    }

    @Test
    void pureRoomsDoNotReadClocks() {
        check(noClasses()
                .that()
                .resideInAnyPackage(PURE)
                .should()
                .callMethod(System.class, "nanoTime")
                .orShould()
                .callMethod(System.class, "currentTimeMillis")
                .orShould()
                .callMethod(java.time.Instant.class, "now")
                .orShould()
                .callMethod(Math.class, "random")
                .because("time is that of the input being processed"));
    }

    @Test
    void nativeCallsLiveInOneModule() {
        check(noClasses()
                .that()
                .resideOutsideOfPackage("org.quorate.posix..")
                .should()
                .dependOnClassesThat()
                .haveFullyQualifiedName("java.lang.foreign.Linker")
                .orShould()
                .dependOnClassesThat()
                .haveFullyQualifiedName("java.lang.foreign.SymbolLookup")
                .because("every native call is in posix"));
    }

    /** The table of docs/internals/architecture.md: each module with those that it may use. */
    private static Map<String, List<String>> rooms() throws IOException {
        Map<String, List<String>> rooms = new LinkedHashMap<>();
        Matcher row = Pattern.compile("(?m)^\\| `([a-z]+)` \\|.*\\| ([a-z, ]+) \\|$")
                .matcher(Files.readString(Path.of("../../docs/internals/architecture.md")));
        while (row.find()) {
            rooms.put(
                    row.group(1),
                    switch (row.group(2)) {
                        case "nothing" -> List.of();
                        case "all above" -> List.copyOf(rooms.keySet());
                        default -> List.of(row.group(2).split(", "));
                    });
        }
        return rooms;
    }

    @Test
    void theTableHasEveryModuleInTheOrderOfTheBuild() throws IOException {
        assertThat(rooms().keySet())
                .containsExactlyElementsOf(Pattern.compile("<module>(.*)</module>")
                        .matcher(Files.readString(Path.of("../../pom.xml")))
                        .results()
                        .map(module -> module.group(1))
                        .toList());
    }

    /** Fails, too, for a module whose classes this one does not get to see. */
    @Test
    void arrowsOnlyGoUp() throws IOException {
        Map<String, List<String>> rooms = rooms();
        rooms.remove("walls");
        List<String> above = new ArrayList<>();
        rooms.forEach((room, allowed) -> {
            assertThat(allowed).as("what %s may use stands above it", room).isSubsetOf(above);
            above.add(room);
            String[] forbidden = rooms.keySet().stream()
                    .filter(other -> !other.equals(room) && !allowed.contains(other))
                    .map(other -> "org.quorate." + other + "..")
                    .toArray(String[]::new);
            check(noClasses()
                    .that()
                    .resideInAPackage("org.quorate." + room + "..")
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage(forbidden));
        });
    }

    @Test
    void packagesThatShipFormNoCircle() {
        slices().matching("org.quorate.(**)")
                .should()
                .beFreeOfCycles()
                .check(product.that(resideOutsideOfPackage("org.quorate.system..")));
    }

    @Test
    void theJudgeOfHistoriesSharesNothingWithWhatItJudges() {
        check(classes()
                .that()
                .resideInAPackage("org.quorate.system.differential.checker..")
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage("java..", "org.jspecify..", "org.quorate.system.differential.checker..")
                .because("a mistake in shared code would be made on both sides and not be seen"));
        check(noClasses()
                .that()
                .resideInAPackage("org.quorate.system..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("org.quorate.simulation.invariant..", "org.quorate.simulation.files..")
                .because("clients of real nodes know nothing of what the simulator's invariants read"));
    }

    @Test
    void namesSayWhatAThingIs() {
        check(classes()
                .that()
                .areTopLevelClasses()
                .should()
                .haveNameNotMatching(".*(Util|Utils|Helper|Helpers|Manager|Impl)$")
                .because("a name that says nothing hides a class with no one reason to exist"));
    }
}
