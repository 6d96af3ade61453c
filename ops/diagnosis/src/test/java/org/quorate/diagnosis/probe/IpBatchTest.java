package org.quorate.diagnosis.probe;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class IpBatchTest {
    @Test
    void aFailedQueryDoesNotShiftTheAnswers() throws IOException {
        IpBatch answers = new IpBatch(
                List.of("a", "b", "c"),
                "[{\"n\":1}]\n[{\"n\":3},{\"n\":4}]\n",
                "RTNETLINK answers: Invalid argument\nCommand failed -:2\n");
        assertThat(answers.error("b")).isEqualTo("RTNETLINK answers: Invalid argument");
        assertThat(answers.entries("b", _ -> true)).isEmpty();
        assertThat(answers.entries("c", _ -> true))
                .extracting(entry -> entry.path("n").asInt())
                .containsExactly(3, 4);
    }
}
