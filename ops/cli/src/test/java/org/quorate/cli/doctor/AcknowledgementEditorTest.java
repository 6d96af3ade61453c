package org.quorate.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.cli.command.CommandFailure;
import org.quorate.diagnosis.Doctor;
import org.quorate.diagnosis.DoctorReport;
import org.quorate.diagnosis.archive.ReportArchiveReader;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.probe.AcknowledgementFile;
import org.quorate.diagnosis.probe.FactsJson;

class AcknowledgementEditorTest {
    private static final String BLOCKED_PORT = "QR-LINK-003";
    private static final String OWN = "/own/facts";

    @TempDir
    private Path directory;

    @Test
    void aWarningIsAcknowledgedOnceAndWithdrawnWhereItIsStored() throws IOException, CommandFailure {
        editor("03-firewall-port", OWN).acknowledge(BLOCKED_PORT, node -> node == 2, "until Monday");
        editor("03-firewall-port", OWN).acknowledge(BLOCKED_PORT, _ -> true, "again");

        assertThat(new AcknowledgementFile(directory).read()).hasSize(1);
        DoctorReport report = Doctor.examine(facts("03-firewall-port", OWN), false);
        assertThat(report.status()).isEqualTo(DoctorReport.Status.WELL);
        assertThat(report.notes().getFirst().evidence().getLast()).endsWith("until Monday");
        assertThatThrownBy(() -> editor("03-firewall-port", "/answers/2/facts").withdraw(BLOCKED_PORT, _ -> true))
                .hasMessageContaining("acknowledged on pvhp3; run this command there");

        editor("03-firewall-port", OWN).withdraw(BLOCKED_PORT, _ -> true);

        assertThat(new AcknowledgementFile(directory).read()).isEmpty();
    }

    @Test
    void onlyAWarningThatIsPresentCanBeAcknowledged() {
        assertThatThrownBy(() -> editor("24-engine-stopped", OWN).acknowledge("QR-SVC-001", _ -> true, ""))
                .hasMessageContaining("a failure cannot be acknowledged");
        assertThatThrownBy(() -> editor("healthy", OWN).acknowledge(BLOCKED_PORT, _ -> true, ""))
                .hasMessageContaining("does not report QR-LINK-003 now");
        assertThatThrownBy(() -> editor("03-firewall-port", OWN).acknowledge(BLOCKED_PORT, node -> node == 3, ""))
                .hasMessageContaining("but about pvhp2 (node 2)");
        assertThat(directory).isEmptyDirectory();
    }

    private AcknowledgementEditor editor(String drill, String holder) throws IOException {
        return new AcknowledgementEditor(facts(drill, holder), new AcknowledgementFile(directory));
    }

    /** Returns the facts of a drill, in which the node at a JSON pointer reports the content of the file. */
    private ClusterFacts facts(String drill, String holder) throws IOException {
        Path recording = Path.of("../diagnosis/src/test/resources/drills/quorate", drill + ".zip");
        JsonNode json =
                FactsJson.MAPPER.valueToTree(ReportArchiveReader.read(recording).facts());
        ((ObjectNode) json.at(holder))
                .set("acknowledged", FactsJson.MAPPER.valueToTree(new AcknowledgementFile(directory).read()));
        return ReportArchiveReader.facts(json);
    }
}
