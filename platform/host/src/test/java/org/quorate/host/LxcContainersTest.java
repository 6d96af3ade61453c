package org.quorate.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.posix.Errno;
import org.quorate.posix.PosixException;
import org.quorate.posix.local.UnixListeners.Listener;
import org.quorate.posix.process.UnixAccounts;

class LxcContainersTest {
    private static final String SOCKET_TABLE = """
            Num       RefCount Protocol Flags    Type St Inode Path
            0000000000000000: 00000002 00000000 00010000 0001 01 20412 @/var/lib/lxc/100/command
            0000000000000000: 00000002 00000000 00010000 0001 01 20413 @/var/lib/lxc/101/command
            """;

    @Test
    void theSocketOfAnotherUserIsNoContainer() {
        List<Listener> listeners = List.of(
                new Listener("\0/var/lib/lxc/100/command", UnixAccounts.effectiveUser()),
                new Listener("\0/var/lib/lxc/101/command", UnixAccounts.effectiveUser() + 1));
        assertThat(LxcContainers.running(SOCKET_TABLE, () -> listeners)).containsExactly("100");
    }

    @Test
    void everySocketCountsIfTheKernelReportsNoOwners() {
        LxcContainers.ListenerSource withoutModule = () -> {
            throw new PosixException("list the Unix sockets", Errno.ENOENT);
        };
        assertThat(LxcContainers.running(SOCKET_TABLE, withoutModule)).containsExactly("100", "101");
    }
}
