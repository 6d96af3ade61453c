package org.quorate.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.system.NodeImplementation;

class BenchOptionsTest {

    @Test
    void measuresTheRingOfBothKindsByDefault() {
        BenchOptions options = BenchOptions.parse();
        assertThat(options.suite()).isEqualTo(BenchSuite.RING);
        assertThat(options.kinds()).extracting(BenchCandidate::heading).containsExactly("corosync", "Quorate");
        assertThat(options.cryptos()).containsExactly(BenchOptions.Crypto.NONE, BenchOptions.Crypto.AES256);
    }

    @Test
    void takesListsInAnyCase() {
        BenchOptions options =
                BenchOptions.parse("--sizes", "8,9", "--crypto", "AES128", "--seconds", "0.5", "--quick");
        assertThat(options.sizes()).containsExactly(8, 9);
        assertThat(options.cryptos()).containsExactly(BenchOptions.Crypto.AES128);
        assertThat(options.floodMillis()).isEqualTo(500);
    }

    @Test
    void makesMixedRings() {
        assertThat(BenchOptions.parse("--kinds", "1+2,qcc").kinds())
                .extracting(BenchCandidate::kinds)
                .containsExactly(
                        List.of(NodeImplementation.REAL, NodeImplementation.QUORATE, NodeImplementation.QUORATE),
                        List.of(NodeImplementation.QUORATE, NodeImplementation.REAL, NodeImplementation.REAL));
    }

    @Test
    void choosesRows() {
        assertThat(BenchOptions.parse("--rows", "small", "--files").rows())
                .containsExactly(
                        BenchMeasurement.NEW,
                        BenchMeasurement.REPLACED,
                        BenchMeasurement.WRITERS,
                        BenchMeasurement.READ);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            --crypto rot13                  | --crypto: 'rot13' is not one of
            --rounds                        | --rounds needs a value
            --nodes 17                      | --nodes: '17' is not a number from 3 to 16
            --seconds NaN                   | --seconds: 'NaN' is not a duration
            --nodes 4 --kinds 1+2           | 1+2 has 3 nodes, but the rings have 4
            --kinds real,real               | contains a duplicate
            --files --nodes 4               | --nodes cannot be used with --files
            --files --failures              | --files cannot be used with --failures
            --failures --kinds jgroups      | jgroups has no daemon
            --rows kill                     | 'kill' is not one of start, idle
            --node                          | --node needs --package FILE
            --node --package /              | / is not a file
            --files --original-pmxcfs /     | / is not an executable file
            """)
    void saysWhatIsWrong(String words, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> BenchOptions.parse(words.split(" ")))
                .withMessageContaining(message);
    }
}
