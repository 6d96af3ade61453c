package org.quorate.management.linux;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.DataOutputStream;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.host.FsControlFrame;

class LinuxPmxcfsControlTest {
    @Test
    void aMissingOrDamagedAnnouncementHasNoVersion() {
        assertThat(LinuxPmxcfsControl.versionIn("{\"version\":\"9.2.31\"}")).isEqualTo("9.2.31");
        assertThat(LinuxPmxcfsControl.versionIn("{")).isEmpty();
        assertThat(LinuxPmxcfsControl.versionIn("")).isEmpty();
    }

    @Test
    void aSyncFailsIfPmxcfsHangsOrHasEnded(@TempDir Path directory) throws IOException {
        LinuxPmxcfsControl control = new LinuxPmxcfsControl(directory.resolve("socket"));
        try (ServerSocketChannel hanging = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            hanging.bind(UnixDomainSocketAddress.of(control.socket()));
            assertThatThrownBy(() -> control.sync(1)).hasMessageContaining("has not answered within 1 s");
        }
        assertThatThrownBy(() -> control.sync(20)).hasMessageContaining("pmxcfs is not running");
    }

    @Test
    @Timeout(60)
    void aSyncOutlastsItsTimeoutIfPmxcfsAnswersOtherRequests(@TempDir Path directory) throws Exception {
        LinuxPmxcfsControl control = new LinuxPmxcfsControl(directory.resolve("socket"));
        FutureTask<Boolean> synced = new FutureTask<>(() -> {
            control.syncWhileResponsive(1);
            return true;
        });
        try (ServerSocketChannel pmxcfs = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            pmxcfs.bind(UnixDomainSocketAddress.of(control.socket()));
            Thread.ofPlatform().start(synced);
            try (SocketChannel sync = pmxcfs.accept();
                    SocketChannel query = pmxcfs.accept()) {
                answer(query);
                assertThat(synced).failsWithin(Duration.ofMillis(200)).withThrowableOfType(TimeoutException.class);
                answer(sync);
                assertThat(synced.get()).isTrue();
            }
        }
    }

    private static void answer(SocketChannel client) throws IOException {
        FsControlFrame.answer(new byte[0]).write(new DataOutputStream(Channels.newOutputStream(client)));
    }
}
