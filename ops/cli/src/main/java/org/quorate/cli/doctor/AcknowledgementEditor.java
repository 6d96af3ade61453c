package org.quorate.cli.doctor;

import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.cli.command.CommandFailure;
import org.quorate.diagnosis.Doctor;
import org.quorate.diagnosis.DoctorReport;
import org.quorate.diagnosis.fact.Acknowledgement;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.Acknowledgements;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.diagnosis.probe.AcknowledgementFile;

/** Adds, withdraws and lists acknowledgements, and prints the result. */
final class AcknowledgementEditor {
    private final ClusterFacts cluster;
    private final AcknowledgementFile file;

    /** @param file that of the node which has collected the facts */
    AcknowledgementEditor(ClusterFacts cluster, AcknowledgementFile file) {
        this.cluster = cluster;
        this.file = file;
    }

    /** @param isChosen selects by the id of the node that a warning is about */
    void acknowledge(String code, LongPredicate isChosen, String reason) throws CommandFailure {
        List<Finding> present =
                findings().filter(each -> each.code().equals(code)).toList();
        List<Finding> chosen =
                present.stream().filter(each -> isChosen.test(each.node())).toList();
        if (chosen.isEmpty()) {
            throw new CommandFailure(
                    present.isEmpty()
                            ? "the doctor does not report " + code
                                    + " now; only a warning that is present can be acknowledged"
                            : TextFormatting.printable(code + " is not about that node, but about "
                                    + TextFormatting.all(present.stream()
                                            .map(each -> subject(each.node()))
                                            .distinct()
                                            .toList())));
        }
        for (Finding finding : chosen) {
            if (finding.severity() == Severity.FAILURE) {
                throw new CommandFailure("a failure cannot be acknowledged: " + finding.headline());
            }
        }
        List<Finding> warnings = chosen.stream()
                .filter(each -> each.severity() == Severity.WARNING)
                .toList();
        if (warnings.isEmpty()) {
            System.out.println(code + " is a note or is already acknowledged, so nothing was changed.");
            return;
        }
        String user = Objects.requireNonNullElse(System.getenv("SUDO_USER"), System.getProperty("user.name", "root"));
        update(stored -> warnings.forEach(
                warning -> stored.add(Acknowledgements.accept(warning, user, cluster.nowMs(), reason))));
        warnings.forEach(warning -> System.out.println("Acknowledged: " + warning.headline() + " [" + code + ']'));
    }

    void withdraw(String code, LongPredicate isChosen) throws CommandFailure {
        Predicate<Acknowledgement> isMeant = each -> each.code().equals(code) && isChosen.test(each.node());
        List<Acknowledgement> own =
                cluster.own().facts().acknowledged().stream().filter(isMeant).toList();
        List<String> otherHolders = Acknowledgements.of(cluster).all().stream()
                .filter(stored -> isMeant.test(stored.acknowledgement())
                        && stored.holder().id() != cluster.own().id())
                .map(stored -> stored.holder().name())
                .distinct()
                .toList();
        if (!own.isEmpty()) {
            update(stored -> stored.removeIf(isMeant));
            own.forEach(each ->
                    System.out.println(TextFormatting.printable("Withdrawn: " + each.headline() + " [" + code + ']')));
        }
        if (!otherHolders.isEmpty()) {
            throw new CommandFailure(TextFormatting.printable(
                    code + " was acknowledged on " + TextFormatting.all(otherHolders) + "; run this command there"));
        }
        if (own.isEmpty()) {
            throw new CommandFailure("there is no such acknowledgement; 'quorate doctor --acknowledged' lists them");
        }
    }

    void list() {
        List<Acknowledgements.Stored> all = Acknowledgements.of(cluster).all();
        List<Finding> findings = findings().toList();
        for (Acknowledgements.Stored stored : all) {
            Acknowledgement each = stored.acknowledgement();
            System.out.println(
                    TextFormatting.printable(each.code() + " about " + subject(each.node()) + ": " + each.headline()));
            System.out.println("    " + stored.describe());
            if (findings.stream()
                    .noneMatch(finding -> finding.code().equals(each.code())
                            && finding.node() == each.node()
                            && finding.evidence().contains(stored.describe()))) {
                System.out.println("    not in effect: the warning is gone or has changed");
            }
        }
        if (all.isEmpty()) {
            System.out.println("No warning is acknowledged.");
        }
        cluster.proven().answers().stream()
                .filter(answer -> answer.facts() == null)
                .forEach(answer -> System.err.println(TextFormatting.printable("quorate: the acknowledgements of "
                        + cluster.title(answer.id()) + " are unknown: " + answer.failure())));
    }

    /** Includes the warnings about nodes that cannot be queried, so that they can be acknowledged without {@code --cluster}. */
    private Stream<Finding> findings() {
        DoctorReport report = Doctor.examine(cluster, true);
        return Stream.concat(report.findings().stream(), report.notes().stream());
    }

    private String subject(long node) {
        return node == 0 ? "the cluster" : cluster.title(node);
    }

    private void update(Consumer<List<Acknowledgement>> edit) throws CommandFailure {
        try {
            file.update(edit);
        } catch (IOException failed) {
            throw new CommandFailure("the acknowledgements were not changed: " + failed.getMessage());
        }
    }
}
