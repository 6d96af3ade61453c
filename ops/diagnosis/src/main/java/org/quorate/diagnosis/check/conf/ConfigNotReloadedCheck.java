package org.quorate.diagnosis.check.conf;

import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.quorate.diagnosis.fact.CorosyncSettings;
import org.quorate.diagnosis.fact.LoggedEvent;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.RingFacts;
import org.quorate.diagnosis.finding.AffectedComponent.Part;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FindingBuilder;
import org.quorate.diagnosis.finding.FixSteps;
import org.quorate.diagnosis.finding.FixTool;
import org.quorate.diagnosis.finding.HealthCheck;

/** Reports a node whose running configuration differs from its corosync.conf. */
public final class ConfigNotReloadedCheck extends HealthCheck {
    /** Matches the keys that a reload cannot change. */
    private static final Pattern FIXED = Pattern.compile(
            "totem\\.(transport|cluster_name|ip_version|netmtu|interface\\.\\d\\.mcast.*)|quorum\\.provider");

    private static final Pattern REFUSAL = Pattern.compile("(?i)unable to reload|not valid|cannot configure|error");

    /** What corosync logs within this time after a reload is about that reload. */
    private static final long RELOAD_MS = 2000;

    public ConfigNotReloadedCheck() {
        super(
                "QR-CONF-011",
                DoctorCheckStage.CONFIGURATION,
                "The running configuration differs from corosync.conf",
                """
                corosync.conf was changed, but corosync has not reloaded it or cannot apply the change while it
                runs. The change takes effect at the next restart, possibly on that node alone.
                'quorate config diff' shows which changes a reload can apply.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        for (RespondingNode node : exam.nodes()) {
            RingFacts ring = node.facts().ring();
            CorosyncSettings written = node.facts().written();
            if (ring == null || written.nodes().isEmpty() || LocalConfigEditCheck.isIn(exam, node)) {

                continue;
            }
            List<String> keys = written.differences(ring.settings());
            if (!keys.isEmpty()) {
                FindingBuilder findingBuilder = exam.reportCause(
                                node, "the running configuration of " + node + " differs from its corosync.conf")
                        .because("the file has " + written.quote(keys, ring.settings()) + ", but corosync is using "
                                + ring.settings().quote(keys, written))
                        .about(Part.CONF_IN_FORCE.of(node.id()));
                List<String> complaints = complaints(node);
                findingBuilder.because(complaints);
                if (exam.isOut(node.id())) {
                    findingBuilder.suggestFix(
                            "If the file is correct, restart corosync to load it.",
                            exam.commands().restartCorosync(node));
                } else if (changesAddresses(written, ring.settings())) {
                    findingBuilder.suggestFix(
                            "A reload cannot change the address of a link, and a node that is restarted alone loses that link."
                                    + " Put the old addresses back with a higher config_version, and use 'quorate pvecm address change'.");
                } else if (keys.stream().anyMatch(ConfigNotReloadedCheck::needsRestart)) {
                    findingBuilder.suggestFix("Stop HA, then restart corosync on all nodes at the same time."
                            + " A node that is restarted alone would be isolated.");
                } else if (complaints.stream().anyMatch(REFUSAL.asPredicate())) {
                    findingBuilder.suggestFix(
                            "corosync has refused the file. Correct it, and raise config_version. This command shows what a reload would do.",
                            FixTool.QUORATE.read("quorate config diff || true").on(node.id()));
                } else {
                    findingBuilder.suggestFix(
                            "If the file is correct, reload it.",
                            FixSteps.RELOAD
                                    .on(node.id())
                                    .losing("quorum, if a file is wrong; every member reloads its own"));
                }
            }
        }
    }

    static boolean needsRestart(String key) {
        return FIXED.matcher(key).matches();
    }

    private static boolean changesAddresses(CorosyncSettings written, CorosyncSettings running) {
        return running.nodes().stream()
                .anyMatch(before -> written.node(before.id()).stream()
                        .flatMap(after -> after.addresses().entrySet().stream())
                        .anyMatch(link -> !before.addresses()
                                .getOrDefault(link.getKey(), link.getValue())
                                .equals(link.getValue())));
    }

    /** Returns what corosync has said when it last tried to load the present file. */
    private static List<String> complaints(RespondingNode node) {
        List<LoggedEvent> events = node.facts().events();
        long changedMs = Objects.requireNonNull(node.facts().conf()).changedMs();
        return events.stream()
                .filter(event -> event.kind() == LoggedEvent.Kind.RELOADED && event.atMs() >= changedMs)
                .reduce((_, later) -> later)
                .stream()
                .flatMap(reload -> events.stream()
                        .filter(event -> event.kind() == LoggedEvent.Kind.PROBLEM
                                && event.atMs() >= reload.atMs()
                                && event.atMs() - reload.atMs() <= RELOAD_MS))
                .map(event -> "at the reload, corosync said: " + event.text())
                .limit(3)
                .toList();
    }
}
