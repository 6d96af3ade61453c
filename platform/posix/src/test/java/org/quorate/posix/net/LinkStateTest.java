package org.quorate.posix.net;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.posix.PosixException;

final class LinkStateTest {
    @Test
    void aLinkRunsOnlyIfItIsUpAndOperationalAndHasACarrier() {
        assertThat(LinkState.ofFlags(0x1002)).isEqualTo(LinkState.DOWN);
        assertThat(LinkState.ofFlags(0x1043)).isEqualTo(LinkState.NO_CARRIER);
        assertThat(LinkState.ofFlags(0x11003)).isEqualTo(LinkState.NO_CARRIER);
        assertThat(LinkState.ofFlags(0x11043)).isEqualTo(LinkState.RUNNING);
    }

    @Test
    void theKernelReportsTheLoopbackInterfaceAsRunning() throws PosixException {
        assertThat(NetworkInterfaces.linkStates()).containsEntry("lo", LinkState.RUNNING);
    }
}
