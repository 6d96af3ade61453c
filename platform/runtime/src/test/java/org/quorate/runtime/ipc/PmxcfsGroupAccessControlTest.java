package org.quorate.runtime.ipc;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.posix.local.PeerCredentials;
import org.quorate.posix.process.UnixAccounts;

/** Tests who may join the groups that can change the files of all nodes. */
class PmxcfsGroupAccessControlTest {
    private static final PeerCredentials ROOT = new PeerCredentials(7, 0, 0);
    private static final PeerCredentials OWN = new PeerCredentials(7, UnixAccounts.effectiveUser(), 100);
    private static final PeerCredentials OTHER = new PeerCredentials(7, UnixAccounts.effectiveUser() + 1, 0);

    private static boolean mayJoin(PeerCredentials client, String group) {
        return PmxcfsGroupAccessControl.mayJoin(client, group.getBytes(US_ASCII));
    }

    @Test
    void theGroupsOfTheFileSystemAreForRootAndTheDaemonsUser() {
        for (String group : new String[] {"pve_dcdb_v1\0", "pve_kvstore_v1\0", "pve_dcdb_v1"}) {
            assertThat(mayJoin(ROOT, group)).isTrue();
            assertThat(mayJoin(OWN, group)).isTrue();
            assertThat(mayJoin(PeerCredentials.NOBODY, group))
                    .as("in the process")
                    .isTrue();
            assertThat(mayJoin(OTHER, group)).as(group).isFalse();
        }
    }

    @Test
    void allOthersAreForEverybodyWhoMayConnect() {
        assertThat(mayJoin(OTHER, "mine")).isTrue();
        assertThat(mayJoin(OTHER, "pve_dcdb_v10")).isTrue();
    }
}
