package org.quorate.diagnosis.standalone;

import com.fasterxml.jackson.databind.JsonNode;
import org.quorate.diagnosis.DiagnosisJson;
import org.quorate.diagnosis.Doctor;
import org.quorate.diagnosis.DoctorReport;
import org.quorate.diagnosis.DoctorReportFormatter;
import org.quorate.diagnosis.DoctorReportRenderer;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.fact.PlatformFacts;
import org.quorate.diagnosis.transport.StandaloneCollector;

/** The output and the exit status of {@code quorate-doctor}. */
public final class StandaloneReport {
    private final ClusterFacts cluster;
    private final DoctorReport report;
    private final Compatibility compatibility;

    public StandaloneReport(StandaloneCollector.Result result) {
        cluster = result.cluster();
        compatibility = new Compatibility(result);
        DoctorReport found = Doctor.examine(cluster, true);
        long withQuorate = result.platforms().values().stream()
                .filter(PlatformFacts::hasQuorate)
                .count();
        StockAdvice advice = new StockAdvice(!cluster.own().facts().pveCluster().isEmpty());
        report = withQuorate == cluster.answers().size()
                ? found
                : new DoctorReport(
                        found.status(),
                        found.findings().stream()
                                .map(each -> advice.adapt(each, cluster))
                                .toList(),
                        found.notes().stream()
                                .map(each -> advice.adapt(each, cluster))
                                .toList(),
                        found.unknown());
    }

    public String text(boolean coloured) {
        return new DoctorReportFormatter(coloured, "quorate-doctor").of(cluster, report, true) + compatibility.text();
    }

    public JsonNode json() {
        return DiagnosisJson.report(report).set("compatibility", compatibility.json());
    }

    /** Returns the status that {@code quorate doctor} would have. Whether Quorate accepts the cluster has no effect. */
    public int exitStatus() {
        return DoctorReportRenderer.exitStatus(report);
    }
}
