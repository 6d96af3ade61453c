package org.quorate.diagnosis;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Locale;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.history.ClusterTimeline;

/** Builds the JSON documents {@code quorate.doctor} and {@code quorate.history} (docs/reference/json.md). */
public final class DiagnosisJson {
    private DiagnosisJson() {}

    public static ObjectNode report(DoctorReport report) {
        ObjectNode json = begin("quorate.doctor").put("status", lower(report.status()));
        add(json.putArray("findings"), report.findings());
        add(json.putArray("notes"), report.notes());
        report.unknown().forEach(json.putArray("unknown")::add);
        return json;
    }

    private static void add(ArrayNode array, List<Finding> findings) {
        for (Finding finding : findings) {
            ObjectNode json = array.addObject()
                    .put("code", finding.code())
                    .put("severity", lower(finding.severity()))
                    .put("node_id", finding.node() == 0 ? null : Long.valueOf(finding.node()))
                    .put("headline", finding.headline());
            finding.evidence().forEach(json.putArray("evidence")::add);
            json.put("advice", finding.advice())
                    .put("command", finding.command().isEmpty() ? null : finding.command())
                    .put("can_lose", finding.command().isEmpty() ? null : finding.risk());
            ArrayNode symptoms = json.putArray("symptoms");
            for (Finding.Symptom symptom : finding.symptoms()) {
                ObjectNode each = symptoms.addObject()
                        .put("code", symptom.code())
                        .put("severity", lower(symptom.severity()))
                        .put("node_id", symptom.node() == 0 ? null : Long.valueOf(symptom.node()))
                        .put("headline", symptom.headline());
                symptom.evidence().forEach(each.putArray("evidence")::add);
            }
        }
    }

    /**
     * Builds the {@code quorate.history} document.
     *
     * @param missing the ids of the nodes whose events could not be read
     */
    public static ObjectNode history(List<ClusterTimeline.Entry> entries, List<Long> missing) {
        ObjectNode json = begin("quorate.history");
        ArrayNode all = json.putArray("entries");
        for (ClusterTimeline.Entry entry : entries) {
            ObjectNode each = all.addObject()
                    .put("time_ms", entry.atMs())
                    .put("severity", lower(entry.severity()))
                    .put("text", entry.text())
                    .put("significant", entry.isSignificant())
                    .put("count", entry.count())
                    .put("last_time_ms", entry.lastAtMs());
            entry.nodes().forEach(each.putArray("node_ids")::add);
        }
        missing.forEach(json.putArray("missing_node_ids")::add);
        return json;
    }

    private static ObjectNode begin(String schema) {
        return JsonNodeFactory.instance.objectNode().put("schema", schema).put("version", 1);
    }

    private static String lower(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }
}
