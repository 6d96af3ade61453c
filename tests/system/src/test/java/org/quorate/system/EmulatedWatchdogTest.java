package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The tests of HA rely on the machines' emulated watchdog and power, so this checks that they behave like real ones. */
@Tag("soak")
class EmulatedWatchdogTest extends BootedMachinesTestBase {
    /** Runs Perl statements with the device open as W. The numbers are those of linux/watchdog.h. */
    private static String withDevice(String statements) {
        return """
                perl -e 'open W, ">", "/dev/watchdog" or die $!;
                sub call { my $value = $_[1]; ioctl(W, $_[0], $value) ? $value : die "$!\\n" }
                sub support { unpack "LLZ32", call 0x80285700, "\\0" x 40 }
                sub options { call 0x80045704, pack "i", @_ }
                sub keepalive { call 0x80045705, 0 }
                sub set_timeout { unpack "i", call 0xc0045706, pack "i", @_ }
                sub timeout { unpack "i", call 0x80045707, pack "i", 0 }
                """ + statements + "'";
    }

    @Test
    @MachineTestStep(from = "bare", to = "bare")
    @Order(1)
    void itAnswersOneUserAndAMagicCloseDisarmsIt() {
        assertThat(one.watchdogEvents()).isEmpty();
        assertThat(one.output(withDevice("""
                        printf "%x %d %s\\n", support;
                        print set_timeout(5), timeout, "\\n";
                        eval { set_timeout 0 }; print $@;
                        open X, ">", "/dev/watchdog" or print "$!\\n";
                        options 1; options 2;
                        for (1 .. 7) { sleep 1; keepalive }
                        syswrite W, "V";""")))
                .isEqualTo("8180 0 Emulated Watchdog\n55\nInvalid argument\nDevice or resource busy\n");
        Deadline.seconds(7).elapse();
        assertThat(one.watchdogEvents()).containsExactly("armed", "disarmed", "armed", "disarmed");
        assertThat(one.isOn()).isTrue();
    }

    @Test
    @MachineTestStep(from = "bare", to = "bare")
    @Order(2)
    void itResetsOnlyItsOwnMachineAfterAnyOtherClose() throws IOException {
        connectTo(two);
        two.output("touch /root/kept; " + withDevice("set_timeout 5; syswrite W, \"V\"; syswrite W, \"x\";"));
        Deadline.seconds(10).await("the reset", () -> !two.isOn());
        assertThat(two.watchdogEvents()).containsExactly("armed", "abandoned", "expired");
        assertThat(room.all()).filteredOn(BootedMachine::isOn).containsExactly(one, three);
        assertHasVanished(two);

        two.bootAgain();
        two.output("test -e /root/kept");
        assertThat(two.watchdogEvents()).isEmpty();
    }

    @Test
    @MachineTestStep(from = "bare")
    @Order(3)
    void aPowerLossClosesNoConnectionAndABootPlugsNoCable() throws IOException {
        connectTo(three);
        three.unplug(1);

        three.pullThePlug();

        assertHasVanished(three);
        three.bootAgain();
        assertThat(three.output("ip -o link | grep NO-CARRIER"))
                .contains("eth1")
                .doesNotContain("eth0");
    }

    private void connectTo(BootedMachine server) {
        one.output("systemd-run bash -c 'exec sleep infinity </dev/tcp/" + server.address(0) + "/22'");
        one.await(isConnectedTo(server));
    }

    private static String isConnectedTo(BootedMachine server) {
        return "ss -Htn state established dst " + server.address(0) + " | grep .";
    }

    /** Asserts that the machine refuses no new connection, and has not closed the old one. */
    private void assertHasVanished(BootedMachine server) {
        assertThat(refused(one, "timeout 3 bash -c ': </dev/tcp/" + server.address(0) + "/22'"))
                .doesNotContain("refused");
        one.output(isConnectedTo(server));
    }
}
