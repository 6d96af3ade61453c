package org.quorate.simulation.transcript;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares traces of the protocol with the transcript files line by line, so that a change of behaviour shows up as a
 * readable diff. After an intended change, {@code -Dquorate.transcripts=write} regenerates the traces.
 */
class TranscriptsTest {
    private static final Path TRANSCRIPTS = Path.of("src/test/resources/transcripts");

    static Stream<ProtocolTranscript> transcripts() throws IOException {
        try (Stream<Path> files = Files.list(TRANSCRIPTS)) {
            return files.sorted().map(ProtocolTranscript::read).toList().stream();
        }
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("transcripts")
    void theStoryIsTheSame(ProtocolTranscript transcript) throws Exception {
        List<String> trace = transcript.run();
        if ("write".equals(System.getProperty("quorate.transcripts"))) {
            transcript.write(trace);
        }
        assertThat(trace).isEqualTo(ProtocolTranscript.read(transcript.file()).trace());
    }
}
