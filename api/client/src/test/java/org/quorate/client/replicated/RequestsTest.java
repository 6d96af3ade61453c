package org.quorate.client.replicated;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.quorate.base.RingId;
import org.quorate.client.FencingToken;
import org.quorate.client.Member;
import org.quorate.client.Quorum;

class RequestsTest {
    private static final FencingToken VERSION =
            FencingToken.after(FencingToken.NONE, new Quorum(true, new RingId(1, 8), List.of()));

    private final Session self = new Session(new Member(1, 1001), 7);
    private final Sessions done = new Sessions();
    private final Requests requests = new Requests();

    /** A stalled member confirms nothing, while other members keep requesting a lock and timing out. */
    @Test
    void moreMayBeUnconfirmedThanAnswersAreKept() {
        done.present(Map.of(self, 1L));
        for (long number = 1; number <= 3 * Sessions.ANSWERS; number++) {
            requests.add(Claims.claim(number), false);
            done.done(self, number, Machine.DONE);
            requests.applied(number, Machine.DONE, VERSION);
        }
        List<Requests.Request> again = new ArrayList<>();
        requests.resume(done, self, done.last(self), VERSION, again::add);
        assertThat(again).isEmpty();
        requests.confirm(VERSION);
        assertThat(requests.next()).isEqualTo(3 * Sessions.ANSWERS + 1);
    }

    /** Without quorum, a process may keep requesting and timing out for days. */
    @Test
    void whatWasNeverSentLeavesNoTrace() {
        Requests.Request sent = requests.add(Claims.claim(1), false);
        sent.isSent = true;
        Requests.Request givenUp = requests.add(Claims.claim(2), false);
        Requests.Request kept = requests.add(Claims.claim(3), false);
        assertThat(requests.takeBack(sent)).isFalse();
        assertThat(requests.takeBack(givenUp)).isTrue();
        assertThat(kept.number).isEqualTo(2);
        assertThat(requests.add(Claims.claim(4), false).number).isEqualTo(3);
    }
}
