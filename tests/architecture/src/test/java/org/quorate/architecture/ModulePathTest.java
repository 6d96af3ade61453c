package org.quorate.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.domain.JavaModifier;
import java.io.IOException;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks what works in the unit tests, which run on the class path of a whole JDK, but would fail in the packages. There the code runs in
 * modules, and on runtimes that have only a part of the JDK.
 */
class ModulePathTest {
    /** Matches the methods with which Jackson and picocli access objects by reflection, by the start of their names. */
    private static final Pattern REFLECTIVE = Pattern.compile(
            "picocli\\.|com\\.fasterxml\\.jackson\\.databind\\.[\\w.]+\\."
                    + "(readValue|writeValue|readerFor|writerFor|valueToTree|treeToValue|convertValue|updateValue|\\w*(?i:pojo))");

    private static final List<ModuleDescriptor> MODULES = ModuleFinder.of(SourceModule.ALL.stream()
                    .filter(module -> !module.group().equals("tests"))
                    .map(module -> SourceModule.ROOT.resolve(module.folder()).resolve("target/classes"))
                    .toArray(Path[]::new))
            .findAll()
            .stream()
            .map(ModuleReference::descriptor)
            .toList();

    @Test
    void aModuleThatUsesJacksonsBindingOrPicocliIsOpen() {
        assertThat(ArchitectureTest.PRODUCT.stream()
                        .filter(type -> type.getAccessesFromSelf().stream()
                                .map(JavaAccess::getTarget)
                                .anyMatch(target ->
                                        REFLECTIVE.matcher(target.getFullName()).lookingAt()))
                        .flatMap(ModulePathTest::moduleOf)
                        .distinct())
                .isNotEmpty()
                .allMatch(ModuleDescriptor::isOpen, "is declared as an 'open module'");
    }

    /** Jackson follows the components of a record into other modules, where it can use only what is public and exported. */
    @Test
    void theRecordsOfOpenModulesContainOnlyAccessibleRecords() {
        Deque<JavaClass> pending = new ArrayDeque<>(ArchitectureTest.PRODUCT.stream()
                .filter(type -> moduleOf(type).anyMatch(ModuleDescriptor::isOpen))
                .toList());
        Set<JavaClass> records = new HashSet<>();
        while (!pending.isEmpty()) {
            JavaClass type = pending.remove();
            if (type.isRecord() && records.add(type)) {
                type.getFields().stream()
                        .filter(field -> !field.getModifiers().contains(JavaModifier.STATIC))
                        .map(JavaField::getAllInvolvedRawTypes)
                        .forEach(pending::addAll);
            }
        }
        assertThat(records.stream().filter(type -> moduleOf(type).anyMatch(module -> !isAccessible(type, module))))
                .isEmpty();
    }

    /** The package quorate-doctor runs on the class path, so nothing checks at its start that it has what its modules require. */
    @Test
    void theStandaloneDoctorHasWhatItsModulesRequire() throws IOException {
        String jars = Files.readString(SourceModule.ROOT.resolve("packaging/doctor/stage"));
        List<String> runtime = Files.readAllLines(SourceModule.ROOT.resolve("packaging/make")).stream()
                .filter(line -> line.contains("link_runtime java.base"))
                .flatMap(line -> Stream.of(line.split("[ ,]")))
                .toList();
        List<String> shipped = MODULES.stream()
                .map(ModuleDescriptor::name)
                .filter(name -> Pattern.compile(
                                ' ' + name.substring("org.".length()).replace('.', '-') + ' ')
                        .matcher(jars)
                        .find())
                .toList();
        assertThat(shipped).contains("org.quorate.diagnosis", "org.quorate.daemon");
        // The doctor uses only a few classes of the command line.
        assertThat(MODULES.stream()
                        .filter(module -> shipped.contains(module.name())
                                && !module.name().equals("org.quorate.cli"))
                        .flatMap(module -> module.requires().stream())
                        .map(ModuleDescriptor.Requires::name)
                        .filter(name -> name.matches("(java|jdk|org\\.quorate)\\..*")))
                .allMatch(name -> shipped.contains(name) || runtime.contains(name), "is in the package");
    }

    private static boolean isAccessible(JavaClass type, ModuleDescriptor module) {
        return module.isOpen()
                || (type.getModifiers().contains(JavaModifier.PUBLIC)
                        && module.exports().stream()
                                .anyMatch(exported -> !exported.isQualified()
                                        && exported.source().equals(type.getPackageName())));
    }

    /** Returns nothing for a class that is not shipped. */
    private static Stream<ModuleDescriptor> moduleOf(JavaClass type) {
        return MODULES.stream().filter(module -> module.packages().contains(type.getPackageName()));
    }
}
