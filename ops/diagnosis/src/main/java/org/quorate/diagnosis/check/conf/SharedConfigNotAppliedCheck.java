package org.quorate.diagnosis.check.conf;

import static org.quorate.diagnosis.finding.FixSteps.change;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.diagnosis.fact.CorosyncSettings;
import org.quorate.diagnosis.fact.PmxcfsFacts;
import org.quorate.diagnosis.fact.ReplicationFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.finding.AffectedComponent;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FindingBuilder;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.finding.SharedTree;

/** Reports an edit of /etc/pve/corosync.conf that has not become the cluster's configuration. */
public final class SharedConfigNotAppliedCheck extends HealthCheck {
    private static final long RELOAD_MS = 7000;

    /** /etc/pve stores times in whole seconds. */
    private static final long MTIME_STEP_MS = 1000;

    public SharedConfigNotAppliedCheck() {
        super("QR-CONF-021", DoctorCheckStage.IDENTITY, "An edit of /etc/pve/corosync.conf has not taken effect", """
                The cluster does not run with the corosync.conf in /etc/pve. The file is missing or has a syntax error, its
                config_version is too low, or a node has refused it or rolled it back. Every later change, such as a join, starts
                from that file, and a node that restarts may load it alone. The suggested command either raises the version, if the
                change can be rolled back automatically, or saves the file in /root and puts the configuration in force back.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {

        SharedTree.of(exam.cluster())
                .filter(_ -> !SharedTree.isChanging(exam.cluster()))
                .ifPresent(shared -> examine(exam, shared));
    }

    private static void examine(DoctorCheckContext exam, SharedTree shared) {
        CorosyncSettings wanted = shared.settings();
        if (shared.view().confChangedMs() == 0) {
            revert(
                    exam,
                    shared,
                    report(exam, shared, "is missing")
                            .because("a pmxcfs that starts without this file leaves the cluster"));
            return;
        }
        if (wanted.nodes().isEmpty()) {
            revert(
                    exam,
                    shared,
                    report(exam, shared, "has an error, so it has not taken effect")
                            .because(
                                    shared.view().confError().isEmpty()
                                            ? "it has no node list"
                                            : shared.view().confError()));
            return;
        }
        List<RespondingNode> members = exam.nodes().stream()
                .filter(node -> exam.cluster().isIn(node.id()) && node.facts().ring() != null)
                .toList();
        if (members.stream()
                .anyMatch(node -> differences(shared, node).isEmpty()
                        || (UnwritableConfigCheck.isIn(node)
                                && wanted.version() > node.facts().written().version()))) {
            return;
        }
        CorosyncSettings running = shared.source().facts().settings();
        List<String> keys = differences(shared, shared.source());
        CorosyncSettings inForce =
                keys.getFirst().startsWith("logging.") ? shared.source().facts().written() : running;
        String comparison =
                "it has " + wanted.quote(keys, inForce) + ", but the cluster runs with " + inForce.quote(keys, wanted);
        List<String> refusals = members.stream()
                .flatMap(node -> refusal(node, wanted.version()).stream())
                .distinct()
                .limit(3)
                .toList();
        if (!refusals.isEmpty() && wanted.version() > running.version()) {
            revert(
                    exam,
                    shared,
                    report(exam, shared, "was refused, so it has not taken effect")
                            .because(refusals)
                            .because(comparison));
        } else if (wanted.version() <= running.version()
                && isNewerThanLocalFiles(shared, members)
                && !isBeingReloaded(shared, running)) {
            adviseOnVersion(
                    exam,
                    shared,
                    keys,
                    report(exam, shared, "was edited without raising config_version, and has not taken effect")
                            .because(comparison));
        } else if (wanted.version() > running.version()
                && shared.ageMs(shared.view().confChangedMs()) > SharedTree.SPREADING_MS
                && members.stream().noneMatch(node -> node.facts().written().version() == wanted.version())) {
            revert(
                    exam,
                    shared,
                    report(exam, shared, "was installed on no node")
                            .because(comparison)
                            .because("'journalctl -u pve-cluster' has the reason"));
        }
    }

    /** corosync does not report how it logs, so its file stands in for that. */
    private static List<String> differences(SharedTree shared, RespondingNode node) {
        CorosyncSettings written = node.facts().written();
        Stream<String> logging = written.nodes().isEmpty()
                ? Stream.empty()
                : shared.differences(written).stream().filter(key -> key.startsWith("logging."));
        return Stream.concat(shared.settings().differences(node.facts().settings()).stream(), logging)
                .toList();
    }

    /** pmxcfs also applies a file with the same version, which takes a few seconds. */
    private static boolean isBeingReloaded(SharedTree shared, CorosyncSettings running) {
        return shared.settings().version() == running.version()
                && shared.ageMs(shared.view().confChangedMs()) < RELOAD_MS;
    }

    /** Otherwise it is the local files that were edited. A file that pmxcfs has copied is newer, but says the same. */
    private static boolean isNewerThanLocalFiles(SharedTree shared, List<RespondingNode> members) {
        return members.stream()
                .map(node -> node.facts().conf())
                .anyMatch(conf -> conf != null
                        && (conf.changedMs() < shared.view().confChangedMs() + MTIME_STEP_MS
                                || shared.differences(conf.settings()).isEmpty()));
    }

    private static Optional<String> refusal(RespondingNode node, long version) {
        return Optional.ofNullable(node.facts().tree())
                .map(PmxcfsFacts::replication)
                .filter(replication -> replication.refusedVersion() == version)
                .map(replication -> "pmxcfs on " + node.name() + ": " + replication.refusal());
    }

    private static FindingBuilder report(DoctorCheckContext exam, SharedTree shared, String what) {
        FindingBuilder finding = exam.report(Severity.WARNING, 0, SharedTree.CONF + ' ' + what);
        if (shared.view().confChangedMs() != 0) {
            finding.because("it was changed at "
                    + exam.when(shared.source(), shared.view().confChangedMs()));
        }
        // A local file that matches neither the shared one nor the running configuration has a fault of its own.
        exam.nodes().stream()
                .filter(node -> exam.cluster().isIn(node.id()))
                .filter(node -> Stream.of(
                                shared.settings(), shared.source().facts().settings())
                        .anyMatch(
                                each -> each.differences(node.facts().written()).isEmpty()))
                .forEach(node -> finding.explains(AffectedComponent.conf(node.id())));
        return finding;
    }

    private static void adviseOnVersion(
            DoctorCheckContext exam, SharedTree shared, List<String> keys, FindingBuilder finding) {
        if (keys.stream()
                .allMatch(key -> key.matches("(totem|logging)\\..*")
                        && !key.matches(".*(config_version|crypto|secauth).*")
                        && !ConfigNotReloadedCheck.needsRestart(key))) {
            finding.suggestFix(
                    "If the edit is wanted, raise config_version.",
                    SharedTree.publish(SharedTree.CONF, nextVersion(exam, shared))
                            .on(shared.source().id())
                            .losing(
                                    "quorum, if the edit is wrong; Quorate's pmxcfs then rolls it back, but HA may fence nodes before that"));
        } else {
            revert(exam, shared, finding);
        }
    }

    private static void revert(DoctorCheckContext exam, SharedTree shared, FindingBuilder finding) {
        Optional<RespondingNode> intact = Stream.concat(Stream.of(shared.source()), exam.nodes().stream())
                .filter(node -> SharedTree.on(node).isPresent()
                        && node.facts()
                                .written()
                                .differences(node.facts().settings())
                                .isEmpty())
                .findFirst();
        if (intact.isEmpty()) {
            finding.suggestFix(
                    "No node has a file with the configuration in force. Correct a copy of the file, raise its config_version,"
                            + " test it with 'quorate config check FILE', and rename it to " + SharedTree.CONF + '.');
            return;
        }
        boolean exists = shared.view().confChangedMs() != 0;
        String saved = "/root/corosync.conf.rejected";
        finding.suggestFix(
                "Put the configuration in force back."
                        + (exists
                                ? " To repeat the edit, correct " + saved
                                        + ", raise its config_version, test it with 'quorate config check FILE', and copy it to "
                                        + SharedTree.CONF + '.'
                                : ""),
                change("cp -b " + SharedTree.CONF + ' ' + saved)
                        .losing("the edit, which is kept as " + saved + " on "
                                + intact.get().name())
                        .onlyIf(exists)
                        .then(SharedTree.publish(
                                Objects.requireNonNull(intact.get().facts().conf())
                                        .file(),
                                nextVersion(exam, shared)))
                        .on(intact.get().id()));
    }

    /** A node does not take a version again that it has refused, and an unparsable file hides its version. */
    private static long nextVersion(DoctorCheckContext exam, SharedTree shared) {
        long highest = shared.settings().version();
        for (RespondingNode node : exam.nodes()) {
            long refused = Optional.ofNullable(node.facts().tree())
                    .map(PmxcfsFacts::replication)
                    .map(ReplicationFacts::refusedVersion)
                    .orElse(0L);
            highest = Math.max(
                    Math.max(highest, refused),
                    Math.max(
                            node.facts().written().version(),
                            node.facts().settings().version()));
        }
        return highest + (shared.settings().nodes().isEmpty() ? 2 : 1);
    }
}
