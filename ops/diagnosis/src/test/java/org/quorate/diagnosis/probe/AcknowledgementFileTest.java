package org.quorate.diagnosis.probe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.diagnosis.fact.Acknowledgement;

class AcknowledgementFileTest {
    private static final Acknowledgement ONE =
            new Acknowledgement("QR-LINK-007", 2, "slow", List.of("12 ms"), "ann", 5, "a lab");

    @TempDir
    private Path directory;

    @Test
    void whatIsStoredIsReadAgainUpToTheLimit() throws IOException {
        AcknowledgementFile file = new AcknowledgementFile(directory.resolve("new"));
        assertThat(file.read()).isEmpty();

        file.update(all -> all.add(ONE));

        assertThatThrownBy(() -> file.update(all -> all.addAll(Collections.nCopies(64, ONE))))
                .hasMessageContaining("at most 64");
        assertThat(file.read()).containsExactly(ONE);
    }

    @Test
    void aDamagedOrLaterFileIsNotOverwritten() throws IOException {
        for (String content : List.of("{", "null", "{\"version\":2}")) {
            Path file = Files.writeString(directory.resolve("acknowledged.json"), content);

            assertThatThrownBy(() -> new AcknowledgementFile(directory).update(List::clear))
                    .hasMessageContaining("delete it");
            assertThat(file).hasContent(content);
        }
    }
}
