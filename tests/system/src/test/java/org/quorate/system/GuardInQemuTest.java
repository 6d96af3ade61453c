package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the guard of the package in qemu, against Linux's watchdog drivers, which really reset the guest. {@code GuardStory} acts in the
 * guest. The guest's clock counts instructions, so the times do not depend on the load of this machine.
 */
@Tag("soak")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class GuardInQemuTest {
    /**
     * The reset follows the last sign of life by at most this time. The guest gives one every 20 ms, but shares its only
     * CPU with the guard's real-time threads, which Linux lets run for 950 ms of each second. A larger value makes
     * the check against the end of the lease stricter.
     */
    private static final long PULSE_GAP_MILLIS = 1000;

    enum Driver {
        I6300ESB("i6300esb", "i6300ESB timer", "-device i6300esb -action watchdog=reset"),
        SOFTDOG("softdog", "Software Watchdog", "");

        final String module;
        final String identity;
        final String qemuOptions;

        Driver(String module, String identity, String qemuOptions) {
            this.module = module;
            this.identity = identity;
            this.qemuOptions = qemuOptions;
        }
    }

    /** What a guest has written to its console until it was reset or switched off. */
    private record Console(String text) {
        List<String> values(String name) {
            return Pattern.compile("story: " + name + " ([^\r\n]*)\r?\n")
                    .matcher(text)
                    .results()
                    .map(line -> line.group(1))
                    .toList();
        }

        void assertAlways(String name, String value) {
            assertThat(values(name)).as("%s in%n%s", name, this).containsOnly(value);
        }

        long number(String name) {
            assertThat(values(name)).as("%s in%n%s", name, this).isNotEmpty();
            return Long.parseLong(values(name).getLast());
        }

        @Override
        public String toString() {
            return text.replaceAll("story: alive \\d+\\s+", "");
        }
    }

    private GuestImage image;

    static Stream<Driver> drivers() {
        return ShardPart.of(Stream.of(Driver.values()));
    }

    @BeforeAll
    void makeGuest(@TempDir Path directory) {
        GuestImage.requireQemu();
        image = GuestImage.make(
                directory, "make-guard-initramfs", MachinePool.debianPackage().toString(), "target/test-classes");
    }

    @ParameterizedTest
    @MethodSource("drivers")
    void anUpgradeDoesNotResetTheMachineButALostLeaseDoes(Driver driver) {
        Console console = boot(driver, "isolation");

        console.assertAlways("phase_after_waiting", "RUNNING");
        console.assertAlways("phase_after_upgrade", "RUNNING");
        console.assertAlways("timeout_after_upgrade", "3");
        console.assertAlways("service_after_upgrade", "true");
        System.out.printf("%s: the upgrade took %d ms%n", driver.module, console.number("upgrade_millis"));

        assertThat(console.toString()).contains("systemd:db.service has on-isolation reset");
        assertResetInTime(console, driver, "the guard was cut off");
    }

    @ParameterizedTest
    @MethodSource("drivers")
    void aCleanStopDisarmsButAStalledGuardResetsTheMachine(Driver driver) {
        Console console = boot(driver, "stall");

        console.assertAlways("released", "true");
        console.assertAlways("exit_status", "0");
        console.assertAlways("device_after_stop", "inactive");

        assertResetInTime(console, driver, "the guard got SIGSTOP");
    }

    private static void assertResetInTime(Console console, Driver driver, String fault) {
        assertThat(console.values("ended"))
                .as("the story's end in%n%s", console)
                .isEmpty();
        assertThat(console.toString()).doesNotContain("Kernel panic", "Exception");
        long lastAlive = console.number("alive");
        List<Long> pulses = console.values("alive").stream().map(Long::valueOf).toList();
        for (int index = 1; index < pulses.size(); index++) {
            assertThat(pulses.get(index) - pulses.get(index - 1))
                    .as("the gap between two signs of life")
                    .isLessThan(PULSE_GAP_MILLIS);
        }
        long leaseEnd = console.number("lease_end");
        System.out.printf(
                "%s: reset %d ms after %s, and %d ms before the end of the lease%n",
                driver.module, lastAlive - console.number("fault"), fault, leaseEnd - lastAlive);
        assertThat(lastAlive + PULSE_GAP_MILLIS).as("the time of the reset").isLessThan(leaseEnd);
    }

    /** Boots a guest without a network. qemu exits when the guest is reset. */
    private Console boot(Driver driver, String story) {
        String options = "-icount shift=0,sleep=off -serial stdio " + driver.qemuOptions;
        List<String> words = image.bootCommand(
                "quiet DRIVER=" + driver.module + " STORY=" + story,
                List.of(options.strip().split(" ", -1)));
        Console console = new Console(GuestImage.run(words));
        console.assertAlways("driver", driver.identity);
        console.assertAlways("has_watchdog", "true");
        console.assertAlways("timeout", "3");
        // The guest has one CPU, on which a thread with a higher priority can wait forever for one with a lower
        // priority.
        console.assertAlways("priority", "99");
        return console;
    }
}
