package org.quorate.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WatchdogSelectorTest {
    private final FakeWatchdogKernel kernel;
    private final List<String> opened = new ArrayList<>();
    private String busy = "";

    WatchdogSelectorTest(@TempDir Path root) {
        kernel = new FakeWatchdogKernel(root);
    }

    private Path open(Path device) throws IOException {
        if (device.toString().equals(busy)) {
            throw new IOException("busy");
        }
        opened.add(device.toString());
        return device;
    }

    private WatchdogChoice choose(String named) throws IOException {
        WatchdogSelector selector = new WatchdogSelector(kernel.inventory(), named);
        assertThat(selector.select(this::open).isEmpty())
                .isEqualTo(selector.choice().device().isEmpty());
        return selector.choice();
    }

    private void assertFallsBack(String named, String reason) throws IOException {
        WatchdogChoice choice = choose(named);
        assertThat(choice.device()).isEqualTo("/dev/watchdog1 (softdog)");
        assertThat(choice.refusals()).singleElement().asString().contains(reason);
        assertThat(opened).containsExactly("/dev/watchdog1");
    }

    @Test
    void hardwareComesBeforeSoftdog() throws IOException {
        assertThat(choose("")).isEqualTo(new WatchdogChoice("/dev/watchdog (softdog)", List.of()));
        kernel.load("iTCO_wdt");
        assertThat(choose("")).isEqualTo(new WatchdogChoice("/dev/watchdog1 (iTCO_wdt)", List.of()));
    }

    @ParameterizedTest
    @CsvSource({"softdog", "i6300esb"})
    void theNamedModuleIsUsedAlthoughAnotherDeviceExists(String named) throws IOException {
        kernel.load("iTCO_wdt");
        assertThat(choose(named).device()).isEqualTo("/dev/watchdog1 (" + named + ")");
        assertThat(choose(named).device()).as("after a restart").isEqualTo("/dev/watchdog1 (" + named + ")");
    }

    @ParameterizedTest
    @CsvSource({
        "sys/class/dmi/id/product_version, pc-q35-7.2",
        "sys/class/dmi/id/sys_vendor, QEMU",
        "proc/cpuinfo, flags: fpu hypervisor"
    })
    void theItcoOfAVirtualMachineIsRefusedEvenIfItIsNamed(String file, String content) throws IOException {
        kernel.write(file, content);
        assertFallsBack("iTCO-wdt", "never fires");
    }

    @ParameterizedTest
    @CsvSource({"ipmi_watchdog, blacklist that driver", "typo, Module typo not found"})
    void aNamedModuleWithoutADeviceIsReported(String named, String reason) throws IOException {
        kernel.load("iTCO_wdt");
        assertFallsBack(named, reason);
    }

    @Test
    void otherHardwareIsTheLastResortOfANamedModule() throws IOException {
        kernel.load("iTCO_wdt");
        kernel.installed.clear();
        assertThat(choose("i6300esb").device()).isEqualTo("/dev/watchdog (iTCO_wdt)");
    }

    @Test
    void aDeviceThatCannotBeOpenedIsPassedOver() throws IOException {
        kernel.load("i6300esb");
        busy = "/dev/watchdog";
        assertFallsBack("", "/dev/watchdog (i6300esb) is refused: busy");
    }

    @ParameterizedTest
    @CsvSource({"action, none", "nowayout, Y", "pretimeout, 5"})
    void ipmiIsUsedUnlessAParameterRulesItOut(String parameter, String value) throws IOException {
        assertThat(choose("ipmi_watchdog").device()).isEqualTo("/dev/watchdog (ipmi_watchdog)");
        opened.clear();
        kernel.write("sys/module/ipmi_watchdog/parameters/" + parameter, value);
        assertFallsBack("ipmi_watchdog", parameter);
    }

    @ParameterizedTest
    @CsvSource({
        "quiet softdog.soft-noboot=1, '', '', false",
        "other.soft_noboot=1, '', '', true",
        "'', soft_noboot=1, '', false",
        "'', soft_reboot_cmd=x, '', false",
        "'', '', softdog: initialized. soft_noboot=1 soft_margin=60 sec, false",
        "'', soft_noboot=1, softdog: initialized. soft_noboot=0 soft_panic=1 soft_reboot_cmd=<not set>, true"
    })
    void softdogMustReset(String commandLine, String options, String log, boolean isUsed) throws IOException {
        kernel.write("proc/cmdline", commandLine);
        kernel.softdogOptions = options;
        kernel.log = log;
        assertThat(choose("").refusals()).hasSize(isUsed ? 0 : 1);
        assertThat(opened).hasSize(isUsed ? 1 : 0);
    }

    @Test
    void anEmulatedDeviceIsNotJudgedByTheSysfsOfItsHost() throws IOException {
        kernel.write("dev/watchdog", "");
        kernel.write("sys/class/watchdog/watchdog0/nowayout", "1");
        assertThat(choose("softdog")).isEqualTo(new WatchdogChoice("/dev/watchdog", List.of()));
        assertThat(kernel.loaded).isEmpty();
    }
}
