package org.quorate.ha.daemons;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntSupplier;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.base.RandomSource;
import org.quorate.base.log.Level;
import org.quorate.ha.HaPolicy;
import org.quorate.ha.daemons.linux.LinuxMountPoint;
import org.quorate.ha.daemons.linux.Pve2StatusService;
import org.quorate.ha.daemons.linux.PveClusterView;
import org.quorate.ha.daemons.linux.SocketWatchdog;
import org.quorate.ha.spi.ClusterView;
import org.quorate.ha.spi.GuardLink;
import org.quorate.ha.spi.HaClock;
import org.quorate.ha.spi.HaEnvironment;
import org.quorate.ha.spi.HaEvent;
import org.quorate.ha.spi.HaLog;
import org.quorate.ha.spi.Machine;
import org.quorate.ha.spi.ResourceDriver;
import org.quorate.ha.spi.Workers;
import org.quorate.ha.store.PveLocks;
import org.quorate.ha.store.PveMount;
import org.quorate.ha.store.PveStore;
import org.quorate.host.systemd.ShutdownUnits;

/** Node n1 of two under the manager of Proxmox VE, with a directory as /etc/pve. It runs one HA guest. */
class NodeShutdownTest implements HaClock, HaLog, ResourceDriver, Workers {
    private static final long START_SECONDS = 1_800_000_000;
    private static final String LRM = "pve-ha-lrm.service";
    private static final String GUESTS = "pve-guests.service";

    private final Path mount;
    private final PveMount files;
    private final Set<String> units = new TreeSet<>(List.of(GUESTS, LRM));
    private final List<String> actions = new ArrayList<>();
    private LongConsumer eachSecond = _ -> {};
    private long millis;
    private long stopMillis = 5000;
    private int deadlineSeconds;

    /** When each guest that was asked to stop has done so. */
    private final Map<String, Long> stoppedAt = new HashMap<>();

    /** The guests that ignore the request, and stop only by force. */
    private final Set<String> deaf = new TreeSet<>();

    private boolean isQuorate = true;

    NodeShutdownTest(@TempDir Path mount) throws IOException {
        this.mount = mount;
        Files.createDirectories(mount.resolve("nodes/n1"));
        Files.createDirectory(mount.resolve("ha"));
        Files.createSymbolicLink(mount.resolve("local"), Path.of("nodes/n1"));
        files = new PveMount(new LinuxMountPoint(mount));
        files.write(".members", """
                {"nodename": "n1", "cluster": {"quorate": 1}, "nodelist": {"n1": {"online": 1}, "n2": {"online": 1}}}""");
        files.write(".vmlist", """
                {"ids": {"100": {"node": "n1", "type": "qemu"}, "101": {"node": "n2", "type": "qemu"}}}""");
        files.write("ha/resources.cfg", "vm: 100\n\nvm: 101\n");
        files.write("ha/shutdown.n2", "old-boot-2\nold-boot\n");
        files.write("nodes/n1/lrm_status", "{\"state\": \"active\", \"timestamp\": " + START_SECONDS + '}');
    }

    private List<String> shutDown() throws IOException {
        ClusterView view = new PveClusterView("n1", files, () -> isQuorate, null, new Pve2StatusService());
        HaEnvironment env = new HaEnvironment(
                HaPolicy.SAFE,
                view,
                new PveStore(files, view::guestHomes, this, this::warn),
                new PveLocks(files, this, this),
                new SocketWatchdog(mount.resolve("no-socket")),
                this,
                this,
                RandomSource.seeded(1),
                GuardLink.NONE,
                new Machine() {
                    @Override
                    public String bootId() {
                        return "boot-1";
                    }

                    @Override
                    public OptionalInt shutdownTimeout() {
                        return OptionalInt.of(deadlineSeconds - 30);
                    }
                });
        new NodeShutdown(env, files, this, this, (_, arguments) -> systemctl(arguments)).run();
        note("end");
        return actions;
    }

    private Optional<String> systemctl(List<String> arguments) throws IOException {
        if (arguments.getLast().equals(ShutdownUnits.POWER_CUTS)) {
            return Optional.of(deadlineSeconds == 0 ? "" : "quorate-power-cut@180.service loaded active running\n");
        }
        if (arguments.contains("--state=activating")) {
            return Optional.of("");
        }
        if (arguments.getFirst().equals("list-units")) {
            return Optional.of(units.stream()
                    .map(unit -> unit + " loaded active running\n")
                    .collect(Collectors.joining()));
        }
        if (arguments.getLast().equals(GUESTS)) {
            throw new IOException("Operation refused, unit " + GUESTS + " may be requested by dependency only");
        }
        note(arguments.getFirst() + ' ' + arguments.getLast());
        if (arguments.equals(ShutdownUnits.cutPower())) {
            // The power is off, which only the end of the wait can stand for.
            units.clear();
            stoppedAt.replaceAll((_, _) -> 0L);
        }
        return Optional.of("");
    }

    private void note(String action) {
        actions.add(millis / 1000 + " " + action);
    }

    @Test
    void theGuestsStopAfterTheManagerAndTheNodeWaitsForTheOtherOne() throws IOException {
        eachSecond = second -> {
            units.removeIf(unit -> second >= (unit.equals(LRM) ? 10 : 30));
            if (second >= 60) {
                files.write("ha/shutdown.n2", "boot-2\nboot-1\n");
            }
            assertThat(files.read("ha/shutdown.n1").isPresent()).isEqualTo(second > 30);
        };
        assertThat(shutDown())
                .containsExactly(
                        "0 stop " + LRM,
                        "0 start quorate-stop-guests.target",
                        "10 stop vm:100",
                        "60 stop corosync.service",
                        "60 end");
    }

    /** Adds the guests 201, 202 and so on outside HA, with these startup settings, and shuts down with a deadline of 180 s. */
    private List<String> shutDownOnBattery(String... startups) throws IOException {
        StringBuilder list = new StringBuilder();
        Files.createDirectories(mount.resolve("nodes/n1/qemu-server"));
        for (int index = 0; index < startups.length; index++) {
            list.append(",\"%d\": {\"node\": \"n1\", \"type\": \"qemu\"}".formatted(201 + index));
            files.write("nodes/n1/qemu-server/" + (201 + index) + ".conf", "startup: " + startups[index] + "\n");
        }
        files.write(".vmlist", "{\"ids\": {" + list.substring(1) + "}}");
        files.write("ha/shutdown.n2", "boot-2\nboot-1\n");
        deadlineSeconds = 180;
        eachSecond = _ ->
                units.removeIf(unit -> unit.equals(LRM) || actions.getLast().endsWith("stop-guests.target"));
        return shutDown().stream()
                .filter(action -> action.contains("vm:") || action.endsWith("end"))
                .toList();
    }

    @Test
    void guestsThatIgnoreTheRequestLeaveTheLastOneItsShareOfTheDeadline() throws IOException {
        deaf.addAll(List.of("vm:202", "vm:203", "vm:204"));
        assertThat(shutDownOnBattery("order=1", "order=2", "order=3", "order=3,down=900"))
                .containsExactlyInAnyOrder(
                        "0 stop vm:203", "0 stop vm:204", "48 stop vm:202", "96 stop vm:201", "102 end");
    }

    @Test
    void withManyOrdersEachGuestStillGetsTheTimeToStopByItself() throws IOException {
        IntStream.rangeClosed(202, 225).forEach(id -> deaf.add("vm:" + id));
        List<String> stops = shutDownOnBattery(
                IntStream.rangeClosed(1, 25).mapToObj(String::valueOf).toArray(String[]::new));
        assertThat(stops)
                .startsWith("0 stop vm:225", "15 stop vm:224")
                .contains("120 stop vm:201")
                .hasSize(26)
                .endsWith("146 end");
    }

    @Test
    void whatAnOrderLeavesGoesToTheLaterOnes() throws IOException {
        deaf.addAll(List.of("vm:201", "vm:202"));
        assertThat(shutDownOnBattery("order=1", "order=2,down=10", "order=3"))
                .containsExactly("0 stop vm:203", "5 stop vm:202", "15 stop vm:201", "146 end");
    }

    @Test
    void theUnitStopsTheGuestsOutsideHaByADependency() throws IOException {
        assertThat(Files.readAllLines(Path.of("../../packaging/files/lib/systemd/system/quorate-stop-guests.target")))
                .contains("Conflicts=" + GUESTS);
    }

    @Test
    void aNodeLeavesAfterThoseWhoseNamesComeFirst() throws IOException {
        eachSecond = second -> {
            units.clear();
            files.write("ha/shutdown.n0", "boot-0\nboot-1\n");
            // A write that overlaps the departure of n0 would make n0 wait at its next boot.
            if (second == 10) {
                assertThat(files.read("ha/shutdown.n1")).contains("boot-1\nboot-0\n");
                files.write("ha/shutdown.n1", "boot-1\nboot-0\nunchanged\n");
            }
            files.write(".members", """
                    {"nodename": "n1", "cluster": {"quorate": 1}, "nodelist": {"n0": {"online": %d}, "n1": {"online": 1}}}""".formatted(second < 20 ? 1 : 0));
        };
        assertThat(shutDown()).endsWith("20 stop corosync.service", "20 end");
        assertThat(files.read("ha/shutdown.n1")).contains("boot-1\nboot-0\nunchanged\n");
    }

    @Test
    void withoutQuorumTheNodePowersOffByForceAfterItsGuests() throws IOException {
        isQuorate = false;
        eachSecond = _ -> units.remove(GUESTS);
        assertThat(shutDown()).containsSubsequence("0 stop vm:100", "25 start quorate-power-cut@0.service");
    }

    @Test
    void aSlowGuestDoesNotLetTheWatchdogFire() throws IOException {
        isQuorate = false;
        stopMillis = 600_000;
        assertThat(shutDown()).contains("55 start quorate-power-cut@0.service");
    }

    @Test
    void anIdleManagerNeedsNoForce() throws IOException {
        isQuorate = false;
        files.write("nodes/n1/lrm_status", "{\"state\": \"wait_for_agent_lock\", \"timestamp\": 1}");
        eachSecond = _ -> units.clear();
        assertThat(shutDown())
                .endsWith("1 stop vm:100", "6 stop corosync.service", "6 end")
                .noneMatch(action -> action.contains("power-cut"));
    }

    @Test
    void norDoesOneThatHasHadNoQuorumSinceTheBoot() throws IOException {
        isQuorate = false;
        files.write("nodes/n1/lrm_status", "{\"state\": \"active\", \"timestamp\": " + (START_SECONDS - 600) + '}');
        units.remove(GUESTS);
        eachSecond = _ -> units.clear();

        assertThat(shutDown()).noneMatch(action -> action.contains("power-cut"));
    }

    @Test
    void aNodeWithoutItsFileSystemWaitsOnlyForItsUnits() throws IOException {
        isQuorate = false;
        Files.delete(mount.resolve(".members"));
        eachSecond = second -> units.removeIf(_ -> second >= 7);
        assertThat(shutDown()).endsWith("7 end");
    }

    @Override
    public long monotonicMillis() {
        return millis;
    }

    @Override
    public long epochSeconds() {
        return START_SECONDS + millis / 1000;
    }

    @Override
    public void sleep(long time) {
        millis += time;
        assertThat(millis).as("the time of %s", actions).isLessThan(180_000);
        if (millis % 1000 == 0) {
            eachSecond.accept(millis / 1000);
        }
    }

    @Override
    public Supplier<OptionalInt> begin(IntSupplier work) {
        Set<String> others = Set.copyOf(stoppedAt.keySet());
        int result = work.getAsInt();
        List<String> own =
                stoppedAt.keySet().stream().filter(sid -> !others.contains(sid)).toList();
        return () -> running(own).isEmpty() ? OptionalInt.of(result) : OptionalInt.empty();
    }

    @Override
    public void awaitAny(long time) {
        sleep(time);
    }

    @Override
    public boolean supports(String type) {
        return true;
    }

    @Override
    public Set<String> running(Collection<String> sids) {
        return sids.stream()
                .filter(sid -> millis < stoppedAt.getOrDefault(sid, Long.MAX_VALUE))
                .collect(Collectors.toSet());
    }

    @Override
    public void start(String sid) {
        note("start " + sid);
    }

    @Override
    public void stop(String sid, OptionalInt timeoutSeconds) {
        note("stop " + sid);
        stoppedAt.putIfAbsent(sid, millis + (deaf.contains(sid) ? 1000L * timeoutSeconds.orElseThrow() : stopMillis));
    }

    @Override
    public boolean move(String sid, String target, boolean live, Map<String, String> options) {
        note("move " + sid);
        return false;
    }

    @Override
    public void block(Set<String> unitSids) {
        note("block " + unitSids);
    }

    @Override
    public void log(Level level, String message) {
        System.out.println(message);
    }

    @Override
    public void event(HaEvent event) {
        note(event.text());
    }

    @Override
    public void notifyFencing(String node, boolean succeeded, String text) {
        note(text);
    }
}
