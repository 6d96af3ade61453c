package org.quorate.agent.dashboard;

import java.util.List;
import java.util.regex.Pattern;
import org.quorate.diagnosis.Doctor;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.HealthCheck;

/**
 * A finding as the page shows it. This is the only place on the page that gives advice.
 *
 * @param id the id of its element, to which tiles and node cards link
 * @param code empty for a failure that the page has observed and no check has explained
 * @param symptoms the findings that this one explains
 * @param risk what the command can lose
 * @param sameFixAs the id of an earlier finding with the same advice and command, which are then empty here; otherwise empty
 * @param explanation what the code means
 */
record ShownFinding(
        String id,
        String code,
        StatusLevel level,
        DoctorCheckStage stage,
        long node,
        String headline,
        List<String> evidence,
        List<Finding.Symptom> symptoms,
        String advice,
        String command,
        String risk,
        String sameFixAs,
        String explanation) {
    /** Converts a finding that follows those in {@code earlier}. */
    static ShownFinding of(Finding finding, List<ShownFinding> earlier) {
        boolean hasFix = !finding.advice().isEmpty() || !finding.command().isEmpty();
        String sameFixAs = earlier.stream()
                .filter(each ->
                        hasFix && each.advice.equals(finding.advice()) && each.command.equals(finding.command()))
                .map(ShownFinding::id)
                .findFirst()
                .orElse("");
        boolean isFirst = sameFixAs.isEmpty();
        return new ShownFinding(
                id(finding.code(), finding.node(), earlier),
                finding.code(),
                StatusLevel.of(finding.severity()),
                finding.stage(),
                finding.node(),
                finding.headline(),
                finding.evidence(),
                finding.symptoms(),
                isFirst ? finding.advice() : "",
                isFirst ? finding.command() : "",
                isFirst ? finding.risk() : "",
                sameFixAs,
                Doctor.checks().stream()
                        .filter(check -> check.code().equals(finding.code()))
                        .map(HealthCheck::explanation)
                        .findFirst()
                        .orElse(""));
    }

    /** Returns a finding for an observation that no check has explained. Without a cause there is no advice. */
    static ShownFinding unexplained(
            StatusLevel level, long node, String headline, List<String> evidence, List<ShownFinding> earlier) {
        return new ShownFinding(
                id("", node, earlier),
                "",
                level,
                DoctorCheckStage.UNEXPLAINED,
                node,
                headline,
                evidence,
                List.of(),
                "",
                "",
                "",
                "",
                "");
    }

    /** The id does not depend on other checks' findings, so that a link and an opened explanation survive an update. */
    private static String id(String code, long node, List<ShownFinding> earlier) {
        long twins = earlier.stream()
                .filter(each -> each.code.equals(code) && each.node == node)
                .count();
        return "finding-" + code + '-' + node + '-' + twins;
    }

    /** Returns whether the headline names a node. A finding has one node, but a fault can lie between two or affect several. */
    boolean names(String name) {
        return Pattern.compile("(?<![\\w-])" + Pattern.quote(name) + "(?![\\w-])")
                .matcher(headline)
                .find();
    }
}
