package org.quorate.diagnosis.check.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.check.Ward;
import org.quorate.diagnosis.finding.Severity;

class FlappingTest {
    private final Ward ward = new Ward(3);

    private static final long DAY = 86_400_000;

    @Test
    void theSameTimeEachDayIsTold() {
        IntStream.rangeClosed(1, 6)
                .forEach(day -> ward.log(1, (7 - day) * DAY + day * 60_000, "link: host: 3 link: 1 is down"));
        assertThat(ward.first(new Flapping(), Severity.WARNING).evidence())
                .singleElement()
                .asString()
                .contains("went down 6 times since", "always at about");
    }

    @Test
    void aLinkThatGoesWithItsNodeIsNotAtFault() {
        IntStream.rangeClosed(1, 6)
                .forEach(day -> ward.log(1, day * DAY, "link: host: 3 link: 1 is down").log(
                        1, day * DAY, "A new membership (1.9) was formed. Members left: 3"));
        assertThat(ward.report().findings()).isEmpty();
    }
}
