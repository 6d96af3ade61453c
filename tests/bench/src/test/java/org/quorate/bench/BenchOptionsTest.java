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
    void comparesWithTheBaselineInEachSize() {
        assertThat(BenchOptions.parse("--files", "--nodes", "9,3", "--baseline", "/bin/sh")
                        .kinds())
                .extracting(kind -> kind.heading() + " " + kind.nodes())
                .containsExactly("baseline 3", "Quorate 3", "baseline 9", "Quorate 9");
    }

    @Test
    void givesEachKindItsPackage() {
        BenchOptions options = BenchOptions.parse("--node", "--package", "/bin/sh", "--baseline-package", "/bin/ls");

        assertThat(options.kinds())
                .extracting(kind -> new BenchRound(options, 1, kind, BenchOptions.Crypto.AES256, new BenchResultTable())
                        .debianPackage()
                        .toString())
                .containsExactly("/bin/ls", "/bin/sh");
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
            --nodes 3,33                    | --nodes: '33' is not a number from 3 to 32
            --seconds NaN                   | --seconds: 'NaN' is not a duration
            --nodes 4 --kinds 1+2           | 1+2 has 3 nodes, but the rings have 4
            --kinds real,real               | contains a duplicate
            --failures --nodes 4            | --nodes cannot be used with --failures
            --kinds baseline                | baseline needs --baseline FILE
            --kinds real --baseline /bin/sh | --kinds does not list baseline
            --baseline /                    | --baseline: / is not an executable file
            --files --plot a.svg            | --plot needs the row overwrite, several numbers
            --files --nodes 3,5 --crypto none --plot /no/a.svg | /no/a.svg is not a file in an existing directory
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
