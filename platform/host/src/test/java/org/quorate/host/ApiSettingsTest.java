package org.quorate.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.base.IpAddress;

class ApiSettingsTest {
    private static ApiSettings parse(String text) throws IOException {
        return ApiSettings.parse(Path.of("api.conf"), text, 8006);
    }

    @Test
    void anEmptyFileLeavesEverythingOpenOnTheDefaultPort() throws IOException {
        assertThat(parse("# nothing\n\n"))
                .isEqualTo(new ApiSettings(true, List.of(), false, false, 8006, Set.of(), false));
    }

    @Test
    void everyKeyIsReadAlsoAsWindowsSavesIt() throws IOException {
        assertThat(
                        parse(
                                "\uFEFFenabled: No\r\n listen :10.0.0.1, fd00::1 # two\r\nport:\t8443\r\nlogin: metrics openapi"))
                .isEqualTo(new ApiSettings(
                        false,
                        List.of(IpAddress.of("10.0.0.1"), IpAddress.of("fd00::1")),
                        false,
                        false,
                        8443,
                        Set.of(ApiSettings.Page.METRICS, ApiSettings.Page.OPENAPI),
                        false));
        assertThat(parse("login: none").showsDetails()).isTrue();
        assertThat(parse("listen: all").listensEverywhere()).isTrue();
        assertThat(parse("login: all").needsLogin()).containsExactlyInAnyOrder(ApiSettings.Page.values());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "port=8006|expected 'KEY: VALUE'",
                "logon: all|expected 'KEY: VALUE'",
                "port: 443|from 1024 to 65535",
                "port: 65536|from 1024 to 65535",
                "listen: 10.0.0.1:8006|without a port",
                "listen: 0.0.0.0|or 'all'",
                "listen:|IP addresses",
                "listen: ,|IP addresses",
                "login: metric|'metric' is not valid for 'login'",
                "login:|none, all",
                "enabled: yes|is set twice"
            })
    void anErrorNamesItsLine(String line, String advice) {
        assertThatThrownBy(() -> parse("enabled: yes\n" + line))
                .hasMessageStartingWith("api.conf, line 2: ")
                .hasMessageContaining(advice);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "LISTEN_IP=\"192.0.2.1\"\r\n",
                "export LISTEN_IP='192.0.2.1' # the management network",
                "POLICY=allow; LISTEN_IP=192.0.2.1;",
                "LISTEN_IP=10.0.0.1\n  LISTEN_IP=192.0.2.1\n# LISTEN_IP=10.0.0.2\nOLD_LISTEN_IP=10.0.0.3"
            })
    void withoutAListenSettingItFollowsPveproxy(String defaults, @TempDir Path etc) throws IOException {
        Files.writeString(Files.createDirectory(etc.resolve("default")).resolve("pveproxy"), defaults);
        assertThat(ApiSettings.read(etc.resolve("quorate/api.conf")).listen())
                .containsExactly(IpAddress.of("192.0.2.1"), IpAddress.of("127.0.0.1"));
        for (String own : List.of("listen: all", "listen: 10.0.0.9", "enabled: no")) {
            assertThat(parse(own).withListenIp(defaults)).isEqualTo(parse(own));
        }
    }

    @Test
    void onlyAnInheritedAddressThatTheNodesDoNotUseCutsThemOff() throws IOException {
        Optional<IpAddress> known = Optional.of(IpAddress.of("192.0.2.1"));
        assertThat(parse("").withListenIp("LISTEN_IP=127.0.0.1").cutsOffNodes(known))
                .isTrue();
        assertThat(parse("").withListenIp("LISTEN_IP=192.0.2.1").cutsOffNodes(known))
                .isFalse();
        assertThat(parse("listen: 127.0.0.1").cutsOffNodes(known)).isFalse();
    }

    @Test
    void pveproxyNeverOpensTheServiceFurther() throws IOException {
        for (String wildcard : List.of("0.0.0.0", "\"::\"", "")) {
            assertThat(parse("").withListenIp("LISTEN_IP=" + wildcard)).isEqualTo(parse(""));
        }
        assertThatThrownBy(() -> parse("").withListenIp("LISTEN_IP=$(hostname -i)"))
                .hasMessageContaining("set 'listen' in");
    }

    @Test
    void theMarkerFileStillClosesTheDashboard(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("api.conf");
        assertThat(ApiSettings.read(file).needsLogin()).isEmpty();
        Files.createFile(directory.resolve("dashboard-needs-login"));
        assertThat(ApiSettings.read(file).needsLogin()).containsExactly(ApiSettings.Page.DASHBOARD);
    }
}
