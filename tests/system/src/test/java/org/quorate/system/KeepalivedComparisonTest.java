package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Quorate and Debian's keepalived each hold an address on the same machine, with the same check, and meet the same fault. Both have their
 * default options. The ring prefers the other network. The times are printed side by side.
 */
@Tag("soak")
@SuppressWarnings("NullAway.Init") // The monitor is set when the addresses are added.
class KeepalivedComparisonTest extends HaLeaseTestBase {
    private static final String OURS = "10.77.0.100";
    private static final String THEIRS = "10.77.0.200";
    private static final String CHECK = "/usr/bin/test ! -e /etc/sick";
    private static final int LINK = 0;

    /** Far above the goal of 3 s, which a busy machine may miss, and below what several rounds of the managers take. */
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private static final String KEEPALIVED = """
            global_defs {
              enable_script_security
              script_user root
            }
            vrrp_script healthy {
              script "%s"
            }
            vrrp_instance address {
              interface eth0
              virtual_router_id 1
              nopreempt
              virtual_ipaddress {
                %s
              }
              track_script {
                healthy
              }
            }
            """.formatted(CHECK, THEIRS);

    private AddressMonitor addresses;

    @Override
    Path image() {
        return MachinePool.workloadImage();
    }

    void twoAddresses() throws IOException {
        threeNodes();
        log = HaTestService.install(room, List.of());
        addresses = room.attach(new AddressMonitor(room));
        Files.writeString(room.media().resolve("keepalived.conf"), KEEPALIVED);
        nodes().forEach(node -> node.output("cp /media/keepalived.conf /etc/keepalived && systemctl start keepalived"));
        one.output("ha-manager options " + DEFAULT_TIMES);
        one.output("ha-manager add ip:" + OURS + " --check 'exec:" + CHECK + "'");
    }

    @AfterEach
    void ourAddressHasNeverBeenOnTwoMachines() {
        if (addresses != null) {
            assertThat(addresses.holders(OURS)).isNotEmpty().allMatch(machines -> machines.size() <= 1);
        }
    }

    @Test
    @MachineTestStep(from = "twoAddresses", to = "twoAddresses")
    @Order(1)
    void theAddressLeavesANodeWhoseCheckFails() {
        BootedMachine victim = holderOfBoth();
        Instant began = Instant.now();
        victim.output("touch /etc/sick");
        compareMoves("a failed check", victim, began);
        victim.output("rm /etc/sick");
    }

    @Test
    @MachineTestStep(from = "twoAddresses", to = "twoAddresses")
    @Order(2)
    void theAddressLeavesANodeWithoutCarrier() {
        BootedMachine victim = holderOfBoth();
        Instant began = Instant.now();
        victim.unplug(LINK);
        compareMoves("a lost carrier", victim, began);
        victim.plug();
    }

    @Test
    @MachineTestStep(from = "twoAddresses")
    @Order(3)
    void theAddressReturnsAfterAllCablesWereOut() {
        holderOfBoth();
        nodes().forEach(node -> node.unplug(LINK));
        Deadline.seconds(70).elapse();
        Instant began = Instant.now();
        nodes().forEach(BootedMachine::plug);
        compare("the return of all cables", began, nodes());
        awaitStarted(List.of("ip:" + OURS), nodes());
    }

    /** Brings our address to the machine that keepalived has chosen. */
    private BootedMachine holderOfBoth() {
        awaitStarted(List.of("ip:" + OURS), nodes());
        awaitLeases();
        BootedMachine holder = awaitHolder(THEIRS, nodes());
        if (!awaitHolder(OURS, nodes()).equals(holder)) {
            one.output("ha-manager relocate ip:" + OURS + ' ' + holder);
        }
        awaitStarted(List.of("ip:" + OURS), List.of(holder));
        holder.await(HaTestService.isLeased(holder));
        return holder;
    }

    private BootedMachine awaitHolder(String address, List<BootedMachine> candidates) {
        awaitHa(address + " to be on one of " + candidates, () -> {
            List<Set<String>> holders = addresses.holders(address);
            return !holders.isEmpty()
                    && candidates.stream().anyMatch(node -> holders.getLast().equals(Set.of(node.toString())));
        });
        return named(addresses.holders(address).getLast().iterator().next());
    }

    private void compareMoves(String fault, BootedMachine victim, Instant began) {
        compare(
                fault,
                began,
                nodes().stream().filter(node -> !node.equals(victim)).toList());
    }

    private void compare(String event, Instant began, List<BootedMachine> targets) {
        Duration ours = timeToArrive(OURS, began, targets);
        Duration theirs = timeToArrive(THEIRS, began, targets);
        note("  after " + event + ", the address is up in " + ours.toMillis() + " ms; keepalived: " + theirs.toMillis()
                + " ms");
        assertThat(ours).isLessThan(LIMIT);
        assertNoReset();
    }

    /** Returns zero for an address that has stayed where it was. */
    private Duration timeToArrive(String address, Instant began, List<BootedMachine> targets) {
        Instant arrival = addresses.lastArrival(address, awaitHolder(address, targets));
        return arrival.isAfter(began) ? Duration.between(began, arrival) : Duration.ZERO;
    }
}
