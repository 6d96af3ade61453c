package org.quorate.diagnosis.standalone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;
import static org.quorate.diagnosis.finding.FixSteps.change;
import static org.quorate.diagnosis.finding.FixSteps.read;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.diagnosis.Doctor;
import org.quorate.diagnosis.archive.ReportArchiveReader;
import org.quorate.diagnosis.check.ha.FakeHaCluster;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.HaOverview;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.FixStep;
import org.quorate.diagnosis.finding.FixSteps;
import org.quorate.diagnosis.finding.FixTool;
import org.quorate.diagnosis.finding.HaFixCommands;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.Systemctl;

class StockAdviceTest {
    private static final ClusterFacts CLUSTER = FakeHaCluster.leased().facts();

    private static Finding adapt(boolean isProxmox, String advice, FixStep fix) {
        Finding finding = new Finding(
                "QR-X-001",
                Severity.WARNING,
                DoctorCheckStage.RISK,
                1,
                "headline",
                List.of(),
                advice,
                fix,
                "a command",
                "quorum",
                List.of());
        return new StockAdvice(isProxmox).adapt(finding, CLUSTER);
    }

    static List<Arguments> fixes() {
        HaFixCommands ha = new HaFixCommands(HaOverview.of(CLUSTER).orElseThrow());
        FixStep help = FixTool.PROXMOX.read("pvecm help qdevice setup");
        return List.of(
                arguments(false, FixSteps.RELOAD.on(2), "ssh root@10.77.0.2 'corosync-cfgtool -R'"),
                arguments(false, FixSteps.DOCTOR, "quorate-doctor"),
                arguments(false, FixSteps.doctor(" --local").on(2), ""),
                arguments(false, change("hostname quorate x"), "hostname quorate x"),
                arguments(false, help, ""),
                arguments(true, help, "pvecm help qdevice setup"),
                arguments(true, FixSteps.RENEW_CERTIFICATE, "pvecm updatecerts --force"),
                arguments(true, read("true").then(FixTool.QUORATE.change("quorate pvecm leave --yes")), ""),
                arguments(true, Systemctl.RESTART.of("quorate-api"), ""),
                arguments(
                        true,
                        FixSteps.journal("quorate-ha", 5),
                        "journalctl -u pve-ha-crm -u pve-ha-lrm -n 5 --no-pager"),
                arguments(
                        true,
                        ha.change(FixTool.PROXMOX, "set vm:1 --state started"),
                        "ha-manager set vm:1 --state started"),
                arguments(true, ha.change(FixTool.QUORATE, "set vm:1 --on-isolation reset"), ""),
                arguments(true, ha.explain("vm:1"), ""));
    }

    @ParameterizedTest
    @MethodSource("fixes")
    void aCommandIsTranslatedOrWithheld(boolean isProxmox, FixStep fix, String expected) {
        Finding finding = adapt(isProxmox, "Fix it. This command does that.", fix);
        assertThat(finding.command()).isEqualTo(expected);
        assertThat(finding.advice()).isEqualTo(expected.isEmpty() ? "Fix it." : "Fix it. This command does that.");
    }

    @Test
    void aRiskyCommandDoesNotOutliveItsPrecaution() {
        Finding finding = adapt(true, "First run 'quorate rolling pause'.", Systemctl.RESTART.of("corosync"));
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
                ClusterFacts facts = ReportArchiveReader.read(drill).facts();
                Doctor.examine(facts, true).findings().stream()
                        .map(finding -> advice.adapt(finding, facts))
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
