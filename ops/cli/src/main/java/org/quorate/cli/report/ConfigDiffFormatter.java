package org.quorate.cli.report;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import org.quorate.config.audit.ConfigurationDiff;
import org.quorate.config.audit.ConfigurationKeyChange;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.tools.output.JsonOutput;

/** Formats the output of {@code quorate config diff}. */
public final class ConfigDiffFormatter {
    private static final String UNSAFE = "Do not apply this file to a running cluster: that risks a split brain.";

    private ConfigDiffFormatter() {}

    public static String text(ConfigurationDiff diff) {
        List<String> lines = new ArrayList<>();
        int keys = diff.changes().stream()
                .mapToInt(change -> change.key().length())
                .max()
                .orElse(1);
        int values = diff.changes().stream()
                .mapToInt(change -> values(change).length())
                .max()
                .orElse(1);
        String row = "%-" + keys + "s  %-" + values + "s  %s";
        for (ConfigurationKeyChange change : diff.changes()) {
            String effect = word(change.effect()).replace('_', ' ') + (change.isDerived() ? " (derived)" : "");
            lines.add(row.formatted(
                    change.key(), values(change), effect + (change.note().isEmpty() ? "" : ": " + change.note())));
        }
        diff.warnings().forEach(warning -> lines.add("warning: " + warning));
        diff.refusals().forEach(refusal -> lines.add("refused: " + refusal));
        lines.add(
                switch (diff.effect()) {
                    case NONE -> "No effective setting changes.";
                    case RELOAD -> diff.risksSplitBrain() ? UNSAFE : "A reload is enough.";
                    case RESTART ->
                        diff.risksSplitBrain()
                                ? UNSAFE
                                : "A reload is not enough: do a rolling restart, one node at a time.";
                    case RESTART_ALL ->
                        (diff.risksSplitBrain()
                                        ? UNSAFE + " Stop all nodes first."
                                        : "A reload is not enough: stop all nodes, then start them again.")
                                + " A node that is restarted alone cannot find the others.";
                    case REFUSED ->
                        "The reload would be refused, and nothing would change. To use this file, stop all nodes first.";
                });
        return lines.stream().map(line -> TextFormatting.printable(line) + '\n').collect(Collectors.joining());
    }

    private static String values(ConfigurationKeyChange change) {
        return (Objects.requireNonNullElse(change.before(), "(none)") + " -> "
                        + (change.after() == null ? "(none)" : change.after() + ' ' + change.unit()))
                .strip();
    }

    private static String word(ConfigurationKeyChange.Effect effect) {
        return effect.name().toLowerCase(Locale.ROOT);
    }

    /** Formats one {@code quorate.config-diff} document. */
    public static String json(String before, String after, ConfigurationDiff diff) {
        ObjectNode json = JsonOutput.begin("quorate.config-diff")
                .put("old_file", before)
                .put("new_file", after)
                .put("effect", word(diff.effect()));
        ArrayNode changes = json.putArray("changes");
        for (ConfigurationKeyChange change : diff.changes()) {
            changes.addObject()
                    .put("key", change.key())
                    .put("old", change.before())
                    .put("new", change.after())
                    .put("unit", change.unit().isEmpty() ? null : change.unit())
                    .put("derived", change.isDerived())
                    .put("effect", word(change.effect()))
                    .put("note", change.note().isEmpty() ? null : change.note());
        }
        diff.refusals().forEach(json.putArray("refusals")::add);
        diff.warnings().forEach(json.putArray("warnings")::add);
        return json.toString();
    }
}
