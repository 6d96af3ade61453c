package org.quorate.diagnosis.finding;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.quorate.diagnosis.fact.Words;

/** Builds a finding while its check runs. */
public final class Draft {
    private final Check check;
    private final Severity severity;
    private final long node;
    private final String headline;
    private final Set<Subject> explained;
    private final List<String> evidence = new ArrayList<>();
    private String advice = "";
    private String command = "";

    Draft(Check check, Severity severity, long node, String headline, Set<Subject> explained) {
        this.check = check;
        this.severity = severity;
        this.node = node;
        this.headline = headline;
        this.explained = explained;
    }

    public Draft because(String line) {
        evidence.add(line);
        return this;
    }

    public Draft because(List<String> lines) {
        evidence.addAll(lines);
        return this;
    }

    /** Marks the subject as explained, so that later checks do not report its symptoms. */
    public Draft explains(Subject subject) {
        explained.add(subject);
        return this;
    }

    /**
     * Sets the advice and the suggested command.
     *
     * @param commands the commands, which run in sequence until one fails; see {@link Commands}
     */
    public void remedy(String words, String... commands) {
        advice = words;
        command = String.join(" && ", commands);
    }

    Finding finish() {
        return new Finding(
                check.code(),
                severity,
                check.stage(),
                node,
                Words.printable(headline),
                evidence.stream().map(Words::printable).toList(),
                Words.printable(advice),
                Words.printable(command));
    }
}
