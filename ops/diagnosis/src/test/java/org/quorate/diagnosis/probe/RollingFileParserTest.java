package org.quorate.diagnosis.probe;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.fact.RollingFacts;

class RollingFileParserTest {
    @Test
    void theFileOfAnUnfinishedOperationIsSummarizedWithoutItsCommands() throws IOException {
        String text = Files.readString(Path.of("../management/src/test/resources/rolling/format-1.json"));
        assertThat(RollingFileParser.parse(text))
                .isEqualTo(new RollingFacts("run", true, "b", "command", 2, 2, "why", 60_005));
        assertThat(RollingFileParser.parse(text.replace("JOB_FAILED", "DONE"))).isNull();
        assertThat(RollingFileParser.parse("")).isNull();
        assertThat(RollingFileParser.parse("{")).returns(true, RollingFacts::paused);
    }
}
