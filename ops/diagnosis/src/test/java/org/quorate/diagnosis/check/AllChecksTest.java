package org.quorate.diagnosis.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.Doctor;
import org.quorate.diagnosis.DoctorReport;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.probe.FactsJson;

/** Tests the rules that apply to every check. */
class AllChecksTest {
    private static final Path MANUAL = Path.of("../../docs/reference/findings.md");
    private static final String HEAD = """
            # Findings

            This page explains each finding code of [`quorate doctor`](doctor.md). `quorate explain CODE` prints the same text.
            The page is [generated from the code](../internals/recipes.md#add-a-check-of-the-doctor).
            """;

    @Test
    void eachHasACodeOfItsOwnAndATest() {
        assertThat(Doctor.checks())
                .hasSizeGreaterThan(50)
                .extracting(HealthCheck::code)
                .doesNotHaveDuplicates()
                .allMatch(code -> code.matches("QR-[A-Z]+-\\d{3}"));
        assertThat(Doctor.checks())
                .allSatisfy(check -> assertThat(Path.of(
                                "src/test/java", check.getClass().getName().replace('.', '/') + "Test.java"))
                        .exists());
    }

    @Test
    void eachSourceFileIsFoundAndLiesInThePackageOfItsCode() throws IOException {
        Path sources = Path.of("src/main/java/org/quorate/diagnosis/check");
        try (Stream<Path> files = Files.walk(sources)) {
            assertThat(files.filter(file -> Files.isRegularFile(file) && !file.endsWith("package-info.java")))
                    .containsExactlyInAnyOrderElementsOf(Doctor.checks().stream()
                            .map(check -> sources.resolve(
                                    check.code().split("-", -1)[1].toLowerCase(Locale.ROOT),
                                    check.getClass().getSimpleName() + ".java"))
                            .toList());
        }
    }

    @Test
    void healthyClustersHaveNoFinding() {
        for (int nodes : List.of(1, 3, 5, 8, 16)) {
            DoctorReport report = Doctor.examine(new FakeClusterFacts(nodes).facts(), true);
            assertThat(report.findings()).as("of %d nodes", nodes).isEmpty();
            assertThat(report.status()).isEqualTo(DoctorReport.Status.WELL);
        }
    }

    /** A node of another release may omit any member. */
    @Test
    void noCheckFailsOnFactsThatLackAMember() {
        FactsJson.write(new FakeClusterFacts(3).facts().own().facts())
                .fieldNames()
                .forEachRemaining(member -> {
                    for (long node = 1; node <= 3; node++) {
                        assertThat(new FakeClusterFacts(3)
                                        .out(3)
                                        .set(node, '/' + member, null)
                                        .report()
                                        .unknown())
                                .as(member)
                                .noneMatch(line -> line.contains("has failed"));
                    }
                });
    }

    @Test
    void theManualExplainsAll() throws IOException {
        String manual = Doctor.checks().stream()
                .sorted(Comparator.comparing(HealthCheck::code))
                .map(check -> "\n## " + check.code() + "\n\n**" + check.title() + ".**\n"
                        + check.explanation().replaceAll("'((?:quorate|pvecm) [^']+)'", "`$1`") + '\n')
                .collect(Collectors.joining("", HEAD, ""));
        if ("write".equals(System.getProperty("quorate.manual"))) {
            Files.writeString(MANUAL, manual);
        }
        assertThat(Files.readString(MANUAL))
                .as("run with -Dquorate.manual=write")
                .isEqualTo(manual);
    }
}
