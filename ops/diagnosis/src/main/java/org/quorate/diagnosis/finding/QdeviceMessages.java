package org.quorate.diagnosis.finding;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.ServiceFacts;
import org.quorate.diagnosis.fact.SystemdUnitFacts;
import org.quorate.diagnosis.fact.UnitDetails;
import org.quorate.qdevice.QdeviceProblemCodes;
import org.quorate.qdevice.wire.QnetdErrorCode;
import org.quorate.qdevice.wire.WireCodedEnum;

/** Reads what a QDevice or qnetd has said: Quorate's publish a problem with a code, and corosync's write to the journal. */
public final class QdeviceMessages {
    /** Matches the two messages in which corosync-qdevice logs an error reply (spec 80 §13). */
    private static final Pattern LOGGED_ERROR = Pattern.compile("(?:server error|with error code) (\\d{1,3})\\b");

    private static final int MAX_QUOTED_LINES = 2;

    private QdeviceMessages() {}

    private static Optional<UnitDetails> details(RespondingNode node, String unit) {
        return ServiceFacts.of(node.facts()).unit(unit);
    }

    /** Returns the unit's last errors as lines of evidence. */
    public static List<String> quote(RespondingNode node, String unit) {
        return ServiceFacts.of(node.facts()).lastWords(unit).stream()
                .limit(MAX_QUOTED_LINES)
                .map(line -> unit + " on " + node.name() + " says: " + line)
                .toList();
    }

    /** Returns the text of the unit's published problem, if that has this code. */
    public static Optional<String> problem(RespondingNode node, String unit, String code) {
        return details(node, unit)
                .map(UnitDetails::problem)
                .filter(problem -> problem.code().equals(code))
                .map(UnitDetails.Problem::text);
    }

    /** Returns the error with which qnetd has last refused the node. */
    public static Optional<QnetdErrorCode> errorReply(RespondingNode node) {
        UnitDetails unit = details(node, SystemdUnitFacts.DEVICE).orElse(null);
        if (unit == null) {
            return Optional.empty();
        }
        UnitDetails.Problem problem = unit.problem();
        if (problem != null) {
            return Stream.of(QnetdErrorCode.values())
                    .filter(error -> problem.code().equals(QdeviceProblemCodes.QNETD_ERROR + error.code()))
                    .findFirst();
        }
        return unit.errors().stream()
                .flatMap(line -> LOGGED_ERROR.matcher(line).results())
                .findFirst()
                .flatMap(match -> WireCodedEnum.find(QnetdErrorCode.class, Long.parseLong(match.group(1))));
    }

    /** Returns whether the QDevice's last error says that another CA has signed qnetd's certificate. */
    public static boolean distrustsQnetd(RespondingNode node) {
        return details(node, SystemdUnitFacts.DEVICE)
                        .map(UnitDetails::problem)
                        .filter(UnitDetails.Problem::distrustsQnetd)
                        .isPresent()
                || ServiceFacts.of(node.facts()).lastWords(SystemdUnitFacts.DEVICE).stream()
                        .limit(1)
                        .anyMatch(line -> line.contains("Server certificate verification failure. ("));
    }

    /** Returns whether systemd has had to restart the unit since it was last started on request. */
    public static boolean hasFailedBefore(RespondingNode node, String unit) {
        return ServiceFacts.of(node.facts()).restarts(unit) > 0;
    }

    /** Returns whether a unit that is down would fail again. One that a signal has ended, or that has outlived corosync, need not. */
    public static boolean keepsFailing(RespondingNode node, String name) {
        SystemdUnitFacts unit = node.facts().unit(name).orElse(null);
        UnitDetails details = details(node, name).orElse(null);
        if (unit == null || details == null) {
            return false;
        }
        if (details.isLooping(unit)) {
            return true;
        }
        boolean hasLostCorosync = problem(node, name, QdeviceProblemCodes.COROSYNC_UNAVAILABLE)
                        .isPresent()
                || details.errors().stream()
                        .anyMatch(line -> line.matches("(?i).*(cmap|votequorum)[ _](API|dispatch|connection).*"));
        return !unit.result().equals("success")
                && !details.isKilled()
                && !hasLostCorosync
                && !details.lastWords().isEmpty();
    }
}
