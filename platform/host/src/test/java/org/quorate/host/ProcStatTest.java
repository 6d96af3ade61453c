package org.quorate.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ProcStatTest {
    @Test
    void fieldsAreFoundWhateverTheNameContains() {
        String ownNumbers =
                IntStream.rangeClosed(4, 52).mapToObj(Integer::toString).collect(Collectors.joining(" "));
        ProcStat stat = new ProcStat("1 ((a) R\n) t " + ownNumbers + "\n");

        assertThat(stat)
                .returns("(a) R\n", ProcStat::name)
                .returns(true, ProcStat::isStopped)
                .returns(false, ProcStat::isRunnable)
                .returns(4L, ProcStat::parentPid)
                .returns(5L, ProcStat::processGroup)
                .returns(6L, ProcStat::session)
                .returns(12L, ProcStat::majorFaults)
                .returns(14L + 15L, ProcStat::cpuTicks)
                .returns(19, ProcStat::nice)
                .returns(20L, ProcStat::threadCount)
                .returns(22L, ProcStat::startTicks)
                .returns(40, ProcStat::realTimePriority);
    }

    @Test
    void theCallingThreadIsRunnable() throws IOException {
        assertThat(ProcStat.read(Path.of("/proc/thread-self")).orElseThrow())
                .returns(true, ProcStat::isRunnable)
                .returns(false, ProcStat::isSleeping)
                .returns(false, ProcStat::hasExited)
                .returns(false, ProcStat::isKernelThread);
    }

    @Test
    void aMissingTaskIsNoError() throws IOException {
        assertThat(ProcStat.read(Path.of("/proc/0"))).isEmpty();
    }
}
