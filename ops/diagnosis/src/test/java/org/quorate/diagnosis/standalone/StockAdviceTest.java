package org.quorate.diagnosis.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.diagnosis.Doctor;
import org.quorate.diagnosis.archive.ReportArchiveReader;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;

class StockAdviceTest {
    private static Finding adapt(boolean isProxmox, String advice, String command) {
        return new StockAdvice(isProxmox)
                .adapt(new Finding(
                        "QR-X-001",
                        Severity.WARNING,
                        DoctorCheckStage.RISK,
                        1,
                        "headline",
                        List.of(),
                        advice,
                        command,
                        "quorum"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', quoteCharacter = '"', textBlock = """
            false # ssh root@b 'quorate cfgtool -R'                     # ssh root@b 'corosync-cfgtool -R'
            false # quorate doctor                                      # quorate-doctor
            false # ssh root@b 'quorate doctor --local'                 # ""
            false # ssh root@quorate 'hostname quorate && true'         # ssh root@quorate 'hostname quorate && true'
            false # pvecm help qdevice setup                            # ""
            true  # pvecm help qdevice setup                            # pvecm help qdevice setup
            true  # pvecm updatecerts --force                           # pvecm updatecerts --force
            true  # pvecm qdevice remove --others-are-off               # ""
            true  # true && quorate pvecm leave --yes                   # ""
            true  # quorate pvecm help address add                      # ""
            true  # quorate ha-manager set vm:1 --state started         # ha-manager set vm:1 --state started
            true  # quorate ha-manager set vm:1 --on-isolation reset    # ""
            true  # quorate ha-manager explain vm:1                     # ""
            """)
    void aCommandIsTranslatedOrWithheld(boolean isProxmox, String command, String expected) {
        Finding finding = adapt(isProxmox, "Fix it. This command does that.", command);
        assertThat(finding.command()).isEqualTo(expected);
        assertThat(finding.advice()).isEqualTo(expected.isEmpty() ? "Fix it." : "Fix it. This command does that.");
    }

    @Test
    void aRiskyCommandDoesNotOutliveItsPrecaution() {
        Finding finding = adapt(true, "First run 'quorate rolling pause'.", "systemctl restart corosync");
        assertThat(finding.command()).isEmpty();
        assertThat(finding.advice()).contains("quorate-doctor explain QR-X-001");
    }

    @Test
    void noExplanationAndNoRecordedDrillNamesACommandOfQuorate() throws IOException {
        StockAdvice advice = new StockAdvice(false);
        List<String> texts = new ArrayList<>();
        Doctor.checks().forEach(check -> texts.add(advice.explanation(check.explanation())));
        try (DirectoryStream<Path> drills = Files.newDirectoryStream(Path.of("src/test/resources/drills/quorate"))) {
            for (Path drill : drills) {
                Doctor.examine(ReportArchiveReader.read(drill).facts(), true).findings().stream()
                        .map(advice::adapt)
                        .forEach(finding -> texts.addAll(List.of(finding.advice(), finding.command(), finding.risk())));
            }
        }
        assertThat(texts)
                .hasSizeGreaterThan(300)
                .filteredOn(Pattern.compile("(^|'|&& )(quorate|pvecm|ha-manager)\\s")
                        .asPredicate())
                .isEmpty();
    }
}
