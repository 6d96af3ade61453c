package org.quorate.services;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.base.StatusCode;
import org.quorate.config.cmap.Cmap;
import org.quorate.services.framework.ServiceCounters;
import org.quorate.services.framework.ServiceId;
import org.quorate.services.framework.ServiceMessageSender;
import org.quorate.services.virtual.LimitedRing;

/** Tests which client requests have to wait and which are invalid (spec 30 §1.8). */
class ClientRequestGateTest {
    private static final int CPG_MCAST = 2;
    private static final int CPG_JOIN = 0;
    private static final int CPG_LOCAL_GET = 5;
    private static final int CMAP_SET = 0;
    private static final int CMAP_GET = 2;
    private static final int SET_EXPECTED = 1;
    private static final int DEVICE_POLL = 8;
    private static final int MASTER_WINS = 9;

    private final LimitedRing ring = new LimitedRing();
    private final ServiceMessageSender channel = new ServiceMessageSender(ring, new ServiceCounters(new Cmap()));
    private final ClientRequestGate gate = new ClientRequestGate(ring, channel);

    @Test
    void beforeTheFirstSynchronisationOnlyWhatNeedsNoRingRuns() {
        assertThat(gate.isInSync()).isTrue();
        assertThat(join()).isEqualTo(StatusCode.TRY_AGAIN);
        assertThat(gate.permission(ServiceId.CPG, CPG_LOCAL_GET, 16)).isEqualTo(StatusCode.OK);
        assertThat(gate.permission(ServiceId.QUORUM, 0, 16)).isEqualTo(StatusCode.OK);
    }

    @Test
    void aSynchronisationMakesClientsWait() {
        gate.setInSync(false);
        assertThat(join()).isEqualTo(StatusCode.OK);
        gate.setInSync(true);
        assertThat(join()).isEqualTo(StatusCode.TRY_AGAIN);
        gate.setInSync(false);
        assertThat(join()).isEqualTo(StatusCode.OK);
    }

    @Test
    void aFullQueueMakesThoseWaitWhoseMessageDoesNotFit() {
        gate.setInSync(false);
        ring.room = 500;
        assertThat(gate.permission(ServiceId.CPG, CPG_MCAST, 500)).isEqualTo(StatusCode.OK);
        assertThat(gate.permission(ServiceId.CPG, CPG_MCAST, 501)).isEqualTo(StatusCode.TRY_AGAIN);
        assertThat(gate.permission(ServiceId.CPG, CPG_LOCAL_GET, 501)).isEqualTo(StatusCode.OK);
    }

    @Test
    void messagesOfServicesThatWaitGoFirst() {
        gate.setInSync(false);
        ring.room = 0;
        channel.send(ServiceId.CFG, 0, new byte[100]);
        ring.room = 100_000;
        assertThat(join()).isEqualTo(StatusCode.TRY_AGAIN);
        channel.onTokenSent();
        assertThat(ring.sent).hasSize(1);
        assertThat(join()).isEqualTo(StatusCode.OK);
    }

    @Test
    void aFullControlQueueRefusesChangesButLosesNoMessage() {
        ring.room = 0;
        for (int waiting = 0; waiting < 5_000; waiting++) {
            StatusCode expected = waiting < 4_096 ? StatusCode.OK : StatusCode.TRY_AGAIN;
            assertThat(gate.permission(ServiceId.VOTEQUORUM, SET_EXPECTED, 24)).isEqualTo(expected);
            assertThat(gate.permission(ServiceId.CMAP, CMAP_SET, 300)).isEqualTo(expected);
            channel.send(ServiceId.VOTEQUORUM, 0, new byte[32]);
        }
        assertThat(gate.permission(ServiceId.VOTEQUORUM, DEVICE_POLL, 300)).isEqualTo(StatusCode.OK);
        assertThat(gate.permission(ServiceId.VOTEQUORUM, MASTER_WINS, 300)).isEqualTo(StatusCode.OK);
        assertThat(gate.permission(ServiceId.CMAP, CMAP_GET, 300)).isEqualTo(StatusCode.OK);

        ring.room = 100_000;
        channel.onTokenSent();

        assertThat(ring.sent).hasSize(5_000);
        assertThat(gate.permission(ServiceId.VOTEQUORUM, SET_EXPECTED, 24)).isEqualTo(StatusCode.OK);
    }

    @Test
    void whatNoRingCanCarryAndWhatNoServiceKnowsIsRefused() {
        gate.setInSync(false);
        ring.room = Integer.MAX_VALUE;
        assertThat(gate.permission(ServiceId.CPG, CPG_MCAST, 999_998)).isEqualTo(StatusCode.OK);
        assertThat(gate.permission(ServiceId.CPG, CPG_MCAST, 999_999)).isEqualTo(StatusCode.INVALID_PARAM);
        assertThat(gate.permission(ServiceId.CPG, CPG_MCAST, Integer.MAX_VALUE)).isEqualTo(StatusCode.INVALID_PARAM);
        assertThat(gate.permission(ServiceId.CPG, CPG_MCAST, -1)).isEqualTo(StatusCode.INVALID_PARAM);
        for (ServiceId service : ServiceId.values()) {
            assertThat(gate.permission(service, service.clientFunctions(), 16))
                    .as("%s", service)
                    .isEqualTo(StatusCode.INVALID_PARAM);
            assertThat(gate.permission(service, -1, 16)).as("%s", service).isEqualTo(StatusCode.INVALID_PARAM);
        }
    }

    private StatusCode join() {
        return gate.permission(ServiceId.CPG, CPG_JOIN, 200);
    }
}
