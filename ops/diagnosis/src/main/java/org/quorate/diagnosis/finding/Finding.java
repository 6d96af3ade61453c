package org.quorate.diagnosis.finding;

import java.util.List;
import java.util.stream.Stream;

/**
 * One problem that a check has found. Each text is a single printable line.
 *
 * @param code the stable code, such as {@code QR-LINK-003}
 * @param node the unsigned id of the affected node; 0 for the whole cluster
 * @param headline what is wrong
 * @param evidence the observations that support the finding
 * @param advice what to do, in words
 * @param fix the steps of the command
 * @param command the steps for a root shell on the local node; empty if manual action is needed
 * @param risk what the command can lose; empty without a command
 * @param symptoms the findings that follow from this one, and are therefore not reported on their own
 */
public record Finding(
        String code,
        Severity severity,
        DoctorCheckStage stage,
        long node,
        String headline,
        List<String> evidence,
        String advice,
        FixStep fix,
        String command,
        String risk,
        List<Symptom> symptoms) {
    /**
     * A finding that is folded under its cause.
     *
     * @param isMalfunction whether a function of a node or of HA fails. An acknowledgement covers no new malfunction.
     */
    public record Symptom(
            String code, Severity severity, long node, String headline, List<String> evidence, boolean isMalfunction) {}

    /** Returns whether both findings are of one check, and tell the operator to do the same. */
    public boolean hasSameFix(Finding other) {
        return code.equals(other.code) && advice.equals(other.advice) && command.equals(other.command);
    }

    /** Returns this finding as a note, with one more line of evidence. */
    Finding asNote(String why) {
        List<String> extended = Stream.concat(evidence.stream(), Stream.of(why)).toList();
        return new Finding(code, Severity.NOTE, stage, node, headline, extended, advice, fix, command, risk, symptoms);
    }

    public Finding withFix(String otherAdvice, FixStep otherFix, String otherCommand, String otherRisk) {
        return new Finding(
                code,
                severity,
                stage,
                node,
                headline,
                evidence,
                otherAdvice,
                otherFix,
                otherCommand,
                otherRisk,
                symptoms);
    }

    public Finding withoutCommand(String otherAdvice) {
        return withFix(otherAdvice, FixSteps.NONE, "", "");
    }
}
