package org.quorate.cli.report;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.quorate.diagnosis.fact.Words;
import org.quorate.management.firewall.AllowList;
import org.quorate.management.firewall.Dialect;
import org.quorate.management.firewall.Port;
import org.quorate.tools.output.JsonDocument;

/** What {@code quorate firewall} prints. */
public final class FirewallText {
    private FirewallText() {}

    /** For the filter's own program. */
    public static String script(Dialect dialect, AllowList rules) {
        return """
                # Made by 'quorate firewall'; to be loaded by '%s', as often as you like.
                # Only the addresses below reach the cluster's ports. A node that is to join needs --allow first.
                """.formatted(String.join(" ", dialect.interpreter())) + dialect.script(rules);
    }

    /** One document, {@code quorate.firewall}. */
    public static String json(Dialect dialect, AllowList rules) {
        ObjectNode json = JsonDocument.begin("quorate.firewall").put("format", dialect.name());
        ArrayNode ports = json.putArray("ports");
        for (Port port : rules.ports()) {
            ArrayNode sources = ports.addObject()
                    .put("protocol", port.protocol())
                    .put("port", port.number())
                    .putArray("sources");
            rules.sources(port).forEach(source -> sources.add(source.text()));
        }
        return json.put("script", dialect.script(rules)).toString();
    }

    /**
     * What {@code --check} has found.
     *
     * @param trialSeconds until the rules are taken back; {@code null} if they stay
     * @param linksDown {@code null} if that is not known
     */
    public record State(
            Dialect dialect,
            boolean isLoaded,
            List<String> differences,
            @Nullable Long trialSeconds,
            @Nullable List<String> linksDown) {
        public String text() {
            List<String> lines = new ArrayList<>();
            lines.add("Rules (" + dialect.name() + "): " + (differences.isEmpty() ? "as needed" : "NOT as needed"));
            differences.forEach(difference -> lines.add("  " + difference));
            if (!differences.isEmpty()) {
                lines.add(
                        "  Load those of now by 'quorate firewall --apply'. Give --check the options that --apply had.");
            }
            if (trialSeconds != null) {
                lines.add("  On trial: they are taken back in " + trialSeconds
                        + " s, unless 'quorate firewall --confirm' keeps them.");
            }
            lines.add("Links: "
                    + (linksDown == null
                            ? "unknown"
                            : linksDown.isEmpty() ? "all up" : "DOWN: " + Words.all(linksDown)));
            return lines.stream().map(line -> Words.printable(line) + '\n').collect(Collectors.joining());
        }

        /** One document, {@code quorate.firewall-check}. */
        public String json() {
            ObjectNode json = JsonDocument.begin("quorate.firewall-check")
                    .put("format", dialect.name())
                    .put("loaded", isLoaded);
            differences.forEach(json.putArray("differences")::add);
            json.put("trial_seconds", trialSeconds).putNull("links_down");
            if (linksDown != null) {
                linksDown.forEach(json.putArray("links_down")::add);
            }
            return json.toString();
        }
    }
}
