package org.quorate.diagnosis.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.quorate.diagnosis.fact.CorosyncSettings;

class SshLoginTest {
    private static final String UNKNOWN =
            "No ED25519 host key is known for x and you have requested strict checking.\nHost key verification failed.";
    private final List<String> commands = new ArrayList<>();

    /** @param errors what ssh prints for a command line; empty if it logs in */
    private String login(String name, SshLogin.SharedKeys keys, UnaryOperator<String> errors) throws IOException {
        var node =
                new CorosyncSettings.ConfiguredNode(2, name, 1, new TreeMap<>(Map.of(0, "192.0.2.2", 1, "192.0.2.12")));
        return new SshLogin(node, Optional.empty(), keys).connect((address, command) -> {
            commands.add(String.join(" ", command));
            String error = errors.apply(commands.getLast());
            if (!error.isEmpty()) {
                throw new ProbeSession.EndedException(error);
            }
            return address;
        });
    }

    @Test
    void anotherAddressIsVerifiedWithTheKeyOfTheFirst() throws IOException {
        assertThat(login(
                        "pve2",
                        SshLogin.SharedKeys.NONE,
                        line -> !line.contains("-- 192.0.2.12")
                                ? "ssh: connect to host x port 22: No route to host"
                                : line.contains("HostKeyAlias=192.0.2.2") ? "" : UNKNOWN))
                .isEqualTo("192.0.2.12");
        assertThat(commands).allMatch(line -> line.contains("-oStrictHostKeyChecking=yes -oUpdateHostKeys=no"));
    }

    @Test
    void aKeyThatDiffersFromProxmoxsIsNotLookedUpElsewhere() {
        assertThatThrownBy(() -> login(
                        "pve2",
                        SshLogin.SharedKeys.READABLE,
                        line -> line.contains("/etc/pve/nodes/pve2/ssh_known_hosts")
                                ? "REMOTE HOST IDENTIFICATION HAS CHANGED!"
                                : ""))
                .hasMessageContaining("the host key of pve2 differs");
    }

    @Test
    void refusedLoginsAreNotRepeatedUntilALockout() {
        assertThatThrownBy(() -> login("pve2", SshLogin.SharedKeys.NONE, _ -> "root@x: Permission denied (publickey)."))
                .hasMessageContaining("pve2 refuses root's ssh key");
        assertThat(commands).hasSize(2);
    }

    @Test
    void neitherAHangingMountNorAMalformedNameReachesSsh() {
        assertThatThrownBy(() -> login("-o$(id)", SshLogin.SharedKeys.HANGING, _ -> UNKNOWN))
                .hasMessageContaining("the host key of 192.0.2.2 is not known");
        assertThat(commands)
                .allSatisfy(line ->
                        assertThat(line).contains("GlobalKnownHostsFile=none").doesNotContain("/etc/pve", "(id)"));
    }
}
