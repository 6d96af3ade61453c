package org.quorate.diagnosis.probe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.fact.PreflightFacts;

class PreflightProbeTest {
    private static final PreflightFacts FACTS = new PreflightFacts(List.of(), List.of(), List.of());

    private final AtomicLong nanos = new AtomicLong();
    private final AtomicInteger passes = new AtomicInteger();
    private final PreflightProbe probe = new PreflightProbe(new ProbeClock(nanos::get, () -> 1));
    private final CountDownLatch release = new CountDownLatch(1);
    private boolean isRoutine;

    private void elapse(int seconds) {
        nanos.addAndGet(Duration.ofSeconds(seconds).toNanos());
    }

    private int passesAfterReading(String inputs, int seconds) throws IOException {
        probe.read(
                inputs,
                () -> {
                    passes.incrementAndGet();
                    elapse(seconds);
                    return FACTS;
                },
                isRoutine,
                ProbeDeadline.of(Duration.ofMinutes(1)));
        return passes.get();
    }

    private PreflightFacts readWhileHanging() throws IOException {
        return probe.read(
                "a",
                () -> {
                    passes.incrementAndGet();
                    release.await();
                    return FACTS;
                },
                isRoutine,
                ProbeDeadline.fixed(Duration.ofMillis(10)));
    }

    @Test
    void aResultIsReusedUntilItIsOldOrTheClusterChanges() throws IOException {
        assertThat(passesAfterReading("a", 0)).isEqualTo(1);
        assertThat(passesAfterReading("a", 0)).isEqualTo(1);
        assertThat(passesAfterReading("b", 0)).isEqualTo(2);
        elapse(5);
        assertThat(passesAfterReading("b", 0)).isEqualTo(3);
    }

    @Test
    void aRoutineCollectionReusesACleanResultForTenMinutes() throws IOException {
        isRoutine = true;
        passesAfterReading("a", 0);
        elapse(599);
        assertThat(passesAfterReading("a", 0)).isEqualTo(1);
        elapse(1);
        assertThat(passesAfterReading("a", 0)).isEqualTo(2);
    }

    @Test
    void aRoutineCollectionSoonLooksAtAMissingReplicaAgain() throws IOException {
        PreflightFacts missing = FactsJson.MAPPER.readValue(
                "{\"services\": [{\"replicas\": [{\"risk\": \"is missing\"}]}]}", PreflightFacts.class);
        isRoutine = true;
        probe.read("a", () -> missing, isRoutine, ProbeDeadline.of(Duration.ofMinutes(1)));
        elapse(60);
        assertThat(passesAfterReading("a", 0)).isEqualTo(1);
    }

    @Test
    void aPassThatBeginsToHangIsUnknownAndIsNotStartedTwice() throws IOException {
        passesAfterReading("a", 0);
        elapse(5);
        assertThatThrownBy(this::readWhileHanging).isInstanceOf(ProbeDeadline.DeadlineExceededException.class);
        assertThatThrownBy(this::readWhileHanging).isInstanceOf(ProbeDeadline.DeadlineExceededException.class);
        release.countDown();
        assertThat(passesAfterReading("a", 0)).isEqualTo(2);
    }

    @Test
    void theResultOfASlowPassStandsInForThreeMinutes() throws IOException {
        passesAfterReading("a", 4);
        elapse(179);
        assertThat(readWhileHanging().superseded()).isTrue();
        elapse(1);
        assertThatThrownBy(this::readWhileHanging).isInstanceOf(ProbeDeadline.DeadlineExceededException.class);
        release.countDown();
    }

    @Test
    void aPatientCallerDoesNotHoldUpAnother() throws Exception {
        passesAfterReading("a", 4);
        elapse(60);
        CountDownLatch begun = new CountDownLatch(1);
        Callable<PreflightFacts> slowPass = () -> {
            begun.countDown();
            release.await();
            return FACTS;
        };
        Future<PreflightFacts> patient = ProbeDeadline.begin(
                "patient", () -> probe.read("a", slowPass, false, ProbeDeadline.fixed(Duration.ofMinutes(1))));
        begun.await();
        assertThat(readWhileHanging().superseded()).isTrue();
        release.countDown();
        assertThat(patient.get()).isEqualTo(FACTS);
    }

    @Test
    void theArcCountsDownToItsLeastSize() {
        assertThat(PreflightPass.reclaimableKib("c_min   4    1024\nsize    4    4096\nl2_size 4    9999"))
                .isEqualTo(3);
    }
}
