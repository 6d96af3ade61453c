package org.quorate.diagnosis.check.conf;

import static org.quorate.diagnosis.finding.FixSteps.read;

import java.util.List;
import org.quorate.diagnosis.fact.MountFacts;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.SharedTree;

/** Reports an edited copy of corosync.conf that was never put in its place. */
public final class UnpublishedDraftCheck extends HealthCheck {
    private static final long EDITING_MS = 10_000;

    public UnpublishedDraftCheck() {
        super("QR-CONF-024", DoctorCheckStage.RISK, "corosync.conf.new was never renamed", """
                /etc/pve/corosync.conf.new differs from corosync.conf. An edit takes effect only when that copy is renamed to
                corosync.conf. A copy that is older than the configuration in force, or was written in the last ten seconds, is only a
                note.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {

        SharedTree shared = SharedTree.of(exam.cluster()).orElse(null);
        MountFacts.Draft draft = shared == null ? null : shared.view().draft();
        if (shared == null
                || draft == null
                || SharedTree.isChanging(exam.cluster())
                || shared.differences(draft.settings()).isEmpty()) {
            return;
        }
        boolean isPending =
                draft.changedMs() >= shared.view().confChangedMs() && shared.ageMs(draft.changedMs()) > EDITING_MS;
        List<String> keys = shared.differences(draft.settings());
        exam.report(
                        isPending ? Severity.WARNING : Severity.NOTE,
                        0,
                        "the edit in " + SharedTree.CONF
                                + ".new has not taken effect, because the file was not renamed")
                .because("it was written at " + exam.when(shared.source(), draft.changedMs()))
                .because(
                        draft.settings().nodes().isEmpty()
                                ? "it is not a valid corosync.conf"
                                : "it has " + draft.settings().quote(keys, shared.settings()) + ", corosync.conf has "
                                        + shared.settings().quote(keys, draft.settings()))
                .suggestFix(
                        "Delete the copy, or give it a config_version above "
                                + shared.settings().version()
                                + ", test it with 'quorate config check FILE', and rename it to corosync.conf. This command shows the edit.",
                        read("diff -u " + SharedTree.CONF + ' ' + SharedTree.CONF + ".new || true")
                                .on(shared.source().id()));
    }
}
