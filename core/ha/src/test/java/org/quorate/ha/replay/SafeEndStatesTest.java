package org.quorate.ha.replay;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.ha.HaPolicy;

/**
 * Replays the recorded cases under the safe policy, with locks. A case ends as under Proxmox's policy, unless it has a file in
 * {@code safe-end-states}. Each paragraph of that file gives a reason, and then lines of the form {@code NAME: PROXMOX => SAFE}.
 */
final class SafeEndStatesTest {
    private static final Path DIFFERENCES = Path.of("src/test/resources/safe-end-states");

    static List<Path> cases() throws IOException {
        return HaCases.casesIn(HaCasesTest.VECTORS);
    }

    @ParameterizedTest
    @MethodSource("cases")
    void theEndStateHasExactlyTheStoredDifferences(Path folder) {
        List<String> stored = Hardware.text(DIFFERENCES, fileOf(folder))
                .lines()
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .toList();
        Hardware safe = replay(folder, HaPolicy.SAFE);

        assertThat(safe.log).endsWith("exit simulation - done\n");
        assertThat(new EndState(replay(folder, HaPolicy.PROXMOX)).differencesTo(new EndState(safe)))
                .as("the differences after this log:%n%s", safe.log)
                .containsExactlyInAnyOrderElementsOf(stored);
        assertThat(safe.doubleRuns)
                .as("only a guest whose file was moved while it was ignored runs twice")
                .allMatch(sid -> Hardware.text(folder, "cmdlist").contains(sid + " ignored"));
    }

    @Test
    void eachStoredDifferenceHasACaseAndAReason() throws IOException {
        List<Path> possible = cases().stream()
                .map(folder -> DIFFERENCES.resolve(fileOf(folder)))
                .toList();
        try (Stream<Path> files = Files.list(DIFFERENCES)) {
            for (Path file : files.toList()) {
                assertThat(possible).contains(file);
                assertThat(Files.readString(file).split("\n\n", -1)).allMatch(paragraph -> paragraph.startsWith("# "));
            }
        }
    }

    private static String fileOf(Path folder) {
        return folder.getFileName() + ".txt";
    }

    private static Hardware replay(Path folder, HaPolicy policy) {
        Hardware hardware = new Hardware(folder);
        new Simulator(hardware, policy).run(Hardware.json(folder, "cmdlist"));
        return hardware;
    }
}
