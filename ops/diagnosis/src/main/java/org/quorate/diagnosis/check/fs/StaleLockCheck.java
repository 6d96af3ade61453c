package org.quorate.diagnosis.check.fs;

import static org.quorate.diagnosis.finding.FixEffect.General.DISTURBS_CLUSTER;
import static org.quorate.diagnosis.finding.FixSteps.change;

import java.util.TreeMap;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FixCommandBuilder;
import org.quorate.diagnosis.finding.FixTool;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.SharedTree;

/** Reports a cluster lock that its holder has neither renewed nor released. */
public final class StaleLockCheck extends HealthCheck {
    private static final long EXPIRY_MS = 125_000;

    /** Programs wait this long for the lock of a file, and hold it for far less. */
    private static final long WAIT_MS = 10_000;

    /** Only a change of the cluster takes the lock of corosync.conf. The limit allows for times in whole seconds. */
    private static final long CHANGE_MS = 2000;

    public StaleLockCheck() {
        super("QR-FS-010", DoctorCheckStage.RISK, "A cluster lock was left behind", """
                A directory in /etc/pve/priv/lock has not been renewed for two minutes, so its holder has died or hangs. Programs that
                need the lock time out until pmxcfs breaks it, and pmxcfs cannot break one that is a file or is not empty. The lock of a
                file is also reported once it has been held for ten seconds, and that of corosync.conf whenever no node runs pvecm. The
                locks of HA are not examined.
                """);
    }

    private static boolean isHeldTooLong(DoctorCheckContext exam, String name, long ageMs) {
        return name.startsWith("file-")
                && ageMs > (name.equals("file-corosync_conf") ? CHANGE_MS : WAIT_MS)
                && !SharedTree.isChanging(exam.cluster());
    }

    @Override
    public void examine(DoctorCheckContext exam) {

        SharedTree.of(exam.cluster())
                .ifPresent(shared -> new TreeMap<>(shared.view().locks()).forEach((name, renewedMs) -> {
                    if (shared.ageMs(renewedMs) > EXPIRY_MS && name.matches("[^/]*[^/.][^/]*")) {
                        String lock = FixCommandBuilder.absolute(shared.tree().mount()) + "/priv/lock/" + name;
                        exam.report(Severity.WARNING, 0, "the cluster lock " + name + " is stale")
                                .because(lock + " was last renewed at " + exam.when(shared.source(), renewedMs))
                                .suggestFix(
                                        "Make sure that no task hangs with this lock, then remove it. The command leaves a lock alone that was renewed meanwhile.",
                                        change(
                                                        "find " + TextFormatting.quoted(lock)
                                                                + " -maxdepth 0 -mmin +2 -exec rm -r {} +",
                                                        DISTURBS_CLUSTER)
                                                .on(shared.source().id())
                                                .losing("the protection of a task that still runs under this lock"));
                    } else if (isHeldTooLong(exam, name, shared.ageMs(renewedMs))) {
                        exam.report(
                                        Severity.WARNING,
                                        0,
                                        "the cluster lock " + name
                                                + " is being held, which blocks changes of that file")
                                .onlyWhenSettled()
                                .because("it was taken or renewed at " + exam.when(shared.source(), renewedMs)
                                        + ", and no node runs pvecm")
                                .suggestFix(
                                        "If this lasts, find the task that hangs with the lock, and end it. The lock expires two minutes after its last renewal. This command shows which node has written it.",
                                        FixTool.CLUSTER
                                                .read("quorate fs log " + TextFormatting.quoted("priv/lock/" + name))
                                                .on(shared.source().id()));
                    }
                }));
    }
}
