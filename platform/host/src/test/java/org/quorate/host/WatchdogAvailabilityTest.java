package org.quorate.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WatchdogAvailabilityTest {
    @TempDir
    Path root;

    private Optional<String> problemWithModule(String loadable) {
        FakeWatchdogKernel kernel = new FakeWatchdogKernel(root);
        kernel.installed.retainAll(List.of(loadable));
        Optional<String> problem = new WatchdogAvailability(kernel.inventory()).examine();
        assertThat(kernel.loaded).isEmpty();
        return problem;
    }

    private void write(String path, String text) throws IOException {
        Files.createDirectories(root.resolve(path).resolveSibling(""));
        Files.writeString(root.resolve(path), text);
    }

    @Test
    void withoutADeviceTheConfiguredModuleOrSoftdogMustBeLoadable() throws IOException {
        assertThat(problemWithModule("softdog")).isEmpty();
        assertThat(problemWithModule("none").orElseThrow()).contains("'softdog'", "WATCHDOG_MODULE");

        write("etc/default/pve-ha-manager", "#WATCHDOG_MODULE=old\nWATCHDOG_MODULE=\"iTCO_wdt\"\n");
        assertThat(problemWithModule("iTCO_wdt")).isEmpty();
        assertThat(problemWithModule("softdog")).isEmpty();
        assertThat(problemWithModule("none").orElseThrow()).contains("'iTCO_wdt'", "'softdog'");
        write("proc/cmdline", "softdog.soft_noboot=1");
        assertThat(problemWithModule("softdog").orElseThrow()).contains("soft_noboot");

        write("run/systemd/container", "lxc");
        assertThat(problemWithModule("iTCO_wdt").orElseThrow()).contains("a container cannot");
    }

    @Test
    void whatTheGuardHasFoundComesFirst() throws IOException {
        write("run/quorate/watchdog", "");
        new WatchdogChoice("", List.of("no magic\nclose")).write(root.resolve("run/quorate/watchdog"));
        assertThat(problemWithModule("softdog")).contains("no magic close; then restart watchdog-mux");
    }

    @Test
    void aDeviceMustBeStoppableAndFreeUnlessTheGuardHasIt() throws IOException {
        // Like a device, a directory is no regular file.
        Files.createDirectories(root.resolve("dev/watchdog"));
        assertThat(problemWithModule("none")).isEmpty();

        write("sys/class/watchdog/watchdog0/nowayout", "1\n");
        assertThat(problemWithModule("none").orElseThrow()).contains("nowayout=0");

        write("sys/class/watchdog/watchdog0/state", "active\n");
        assertThat(problemWithModule("none").orElseThrow()).contains("RuntimeWatchdogSec");

        write("proc/net/unix", "0000: 00000002 00000000 00010000 0001 01 4711 /run/watchdog-mux.sock\n");
        assertThat(problemWithModule("none")).isEmpty();
    }
}
