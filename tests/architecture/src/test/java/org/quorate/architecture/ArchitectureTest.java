package org.quorate.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertAll;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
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
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/**
 * Enforces the rules of docs/internals/architecture.md. They are stated by folder, so they apply to a new module or
 * package automatically.
 */
class ArchitectureTest {
    /** Each group may use only itself and the groups before it. */
    private static final List<String> GROUPS = List.of("core", "platform", "api", "daemons", "ops", "tests");

    /** Matches the classes and members that would make an object nondeterministic, by the start of their names. */
    private static final Pattern IMPURE = Pattern.compile(String.join(
            "|",
            "java\\.(net|sql|nio\\.channels|nio\\.file|util\\.concurrent|util\\.logging|lang\\.foreign)\\.",
            "javax\\.net\\.|org\\.(sqlite|slf4j|quorate\\.(posix|host))\\.",
            "java\\.io\\.(File|RandomAccessFile|Console)",
            "java\\.lang\\.(Thread|Runtime\\b|Process|Object\\.wait|Math\\.random|Class(Loader)?\\.getResource)",
            "java\\.lang\\.System\\.(?!arraycopy)",
            "java\\.util\\.(Timer|Random\\b|ServiceLoader|UUID\\.randomUUID|TimeZone\\.getDefault|.*\\.parallel)",
            "java\\.security\\.SecureRandom",
            "java\\.time\\.(Clock|InstantSource|ZoneId\\.systemDefault|.*\\.now\\b)"));

    static final JavaClasses PRODUCT = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .importPackages("org.quorate");

    @BeforeAll
    static void requireTheProduct() {
        assertThat(PRODUCT.size())
                .as("classes of the product on the class path")
                .isGreaterThan(200);
    }

    private static void check(ArchRule rule) {
        rule.check(PRODUCT);
    }

    private static String[] packagesOf(Predicate<SourceModule> chosen) {
        return SourceModule.ALL.stream()
                .filter(chosen)
                .flatMap(module -> module.packages().stream())
                .toArray(String[]::new);
    }

    private static void assertPure(String... packages) {
        check(noClasses()
                .that()
                .resideInAnyPackage(packages)
                .should()
                .dependOnClassesThat(describe(
                        "reach outside", type -> IMPURE.matcher(type.getName()).lookingAt()))
                .orShould()
                .accessTargetWhere(describe(
                        "the target reaches outside",
                        access ->
                                IMPURE.matcher(access.getTarget().getFullName()).lookingAt()))
                .because("time, randomness, threads, files and sockets come from outside a deterministic object"));
    }

    @Test
    void nothingInCoreTouchesTimeThreadsFilesOrSockets() {
        assertPure(packagesOf(module -> module.group().equals("core")));
    }

    @Test
    void theDoctorsChecksArePure() {
        assertPure(
                "org.quorate.diagnosis.check..",
                "org.quorate.diagnosis.fact..",
                "org.quorate.diagnosis.finding..",
                "org.quorate.diagnosis.preflight..",
                "org.quorate.diagnosis.history..");
    }

    @Test
    void theDecisionsAboutAlertsArePure() {
        assertPure("org.quorate.agent.alerts");
    }

    /** Paths and file exceptions are only data in management, so this rule is narrower than that of {@code core}. */
    @Test
    void theOperationsOfManagementReachTheMachineOnlyThroughItsInterfaces() {
        Pattern direct = Pattern.compile(String.join(
                "|",
                "java\\.nio\\.(file\\.Files\\.|channels\\.)",
                "java\\.net\\.\\w*(Socket|Connection|NetworkInterface)",
                "java\\.io\\.File",
                "java\\.lang\\.(Thread\\.|Process|System\\.(nanoTime|currentTimeMillis))",
                "java\\.time\\..*\\.now\\(",
                "org\\.quorate\\.host\\.(Subprocess|LocalHostEnvironment|HostName)\\.",
                "org\\.quorate\\.host\\.(BootId|ProcStat)\\.read"));
        check(noClasses()
                .that()
                .resideInAPackage("org.quorate.management..")
                .and()
                .resideOutsideOfPackages("org.quorate.management.linux", "org.quorate.management.firewall")
                .should()
                .accessTargetWhere(describe(
                        "the target is the real machine",
                        access ->
                                direct.matcher(access.getTarget().getFullName()).lookingAt()))
                .because("the simulation must see every call, to fail it or to kill the caller there"));
    }

    @Test
    void theRuleOfPurityRefusesAModuleThatIsNotPure() {
        assertThatThrownBy(() -> assertPure(packagesOf(module -> module.name().equals("runtime"))))
                .hasMessageContainingAll("java.lang.System.nanoTime", "java.nio.file.Files");
    }

    @Test
    void theBuildHasEveryModuleInTheOrderOfTheGroups() throws IOException {
        assertThat(SourceModule.ALL)
                .map(module -> GROUPS.indexOf(module.group()))
                .doesNotContain(-1)
                .isSorted();
        try (Stream<Path> poms = Files.find(SourceModule.ROOT, 3, (file, _) -> file.endsWith("pom.xml"))) {
            assertThat(poms.map(
                            pom -> SourceModule.ROOT.relativize(pom.getParent()).toString()))
                    .filteredOn(folder -> !folder.isEmpty())
                    .containsExactlyInAnyOrderElementsOf(
                            SourceModule.ALL.stream().map(SourceModule::folder).toList());
        }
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

    /**
     * Reads the table in docs/internals/architecture.md, which maps the folder of each module to the modules that it
     * may use.
     */
    private static Map<String, List<String>> table() throws IOException {
        Map<String, List<String>> table = new LinkedHashMap<>();
        Matcher row = Pattern.compile("(?m)^\\| `([a-z]+/[a-z-]+)` \\|.*\\| ([a-z, -]+) \\|$")
                .matcher(Files.readString(SourceModule.ROOT.resolve("docs/internals/architecture.md")));
        while (row.find()) {
            table.put(
                    row.group(1),
                    switch (row.group(2)) {
                        case "nothing" -> List.of();
                        case "all above" ->
                            table.keySet().stream()
                                    .map(folder -> folder.split("/")[1])
                                    .toList();
                        default -> List.of(row.group(2).split(", "));
                    });
        }
        return table;
    }

    @Test
    void theTableHasEveryModuleInTheOrderOfTheBuild() throws IOException {
        assertThat(table().keySet())
                .containsExactlyElementsOf(
                        SourceModule.ALL.stream().map(SourceModule::folder).toList());
    }

    /** This also fails for a module whose classes are not on the class path, and so would escape all rules. */
    @Test
    void aModuleUsesOnlyWhatItsRowNamesAndThatStandsAboveIt() throws IOException {
        Map<String, List<String>> table = table();
        List<Executable> rules = new ArrayList<>();
        List<String> above = new ArrayList<>();
        for (SourceModule module : SourceModule.ALL) {
            List<String> allowed = table.getOrDefault(module.folder(), List.of());
            assertThat(above).as("the modules above %s", module.name()).containsAll(allowed);
            above.add(module.name());
            if (!module.packages().isEmpty()) {
                rules.add(() -> check(noClasses()
                        .that(in(packagesOf(module::equals)))
                        .should()
                        .dependOnClassesThat(
                                in(packagesOf(other -> !other.equals(module) && !allowed.contains(other.name()))))));
            }
        }
        assertAll(rules);
    }

    /**
     * Selects the classes of these packages. ArchUnit's own predicate matches a pattern for each package, which is slow
     * for so many.
     */
    private static DescribedPredicate<JavaClass> in(String... packages) {
        Set<String> names = Set.of(packages);
        return describe("are of these modules", type -> names.contains(type.getPackageName()));
    }

    @Test
    void packagesThatShipFormNoCircle() {
        slices().matching("org.quorate.(**)")
                .should()
                .beFreeOfCycles()
                .check(PRODUCT.that(resideOutsideOfPackage("org.quorate.system..")));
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
