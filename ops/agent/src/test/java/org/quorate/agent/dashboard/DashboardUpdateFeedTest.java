package org.quorate.agent.dashboard;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.fact.ClusterFacts;

class DashboardUpdateFeedTest {
    private final AtomicInteger surveys = new AtomicInteger();

    private ClusterFacts counted(Duration budget) {
        assertThat(budget).isGreaterThan(Duration.ofSeconds(3));
        surveys.incrementAndGet();
        return new DashboardClusterFixture(3).facts();
    }

    @Test
    void oneSurveyServesAllAndNoneIsMadeForNobody() throws Exception {
        DashboardUpdateFeed feed = new DashboardUpdateFeed(this::counted, DashboardViewModel::of, Duration.ofHours(1));
        assertThat(surveys).hasValue(0);
        try (ExecutorService viewers = Executors.newCachedThreadPool()) {
            for (Future<Long> number : viewers.invokeAll(
                    Collections.<Callable<Long>>nCopies(8, () -> feed.after(0).number()))) {
                assertThat(number.get()).isEqualTo(1);
            }
        }
        assertThat(surveys).hasValue(1);
    }

    @Test
    void aSurveyThatFailsIsToldAndTriedAgain() throws Exception {
        DashboardUpdateFeed feed = new DashboardUpdateFeed(
                budget -> {
                    if (surveys.getAndIncrement() == 0) {
                        throw new IllegalStateException("no luck");
                    }
                    return counted(budget);
                },
                DashboardViewModel::of,
                Duration.ZERO);
        assertThat(new String(feed.after(0).json(), UTF_8)).contains("\"failure\":", "no luck");
        assertThat(new String(feed.after(1).json(), UTF_8))
                .contains("\"quorate\":{\"level\":\"ok\"")
                .doesNotContain("\n");
    }
}
