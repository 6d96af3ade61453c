package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/**
 * Real services with default options meet faults on their home, the second machine, to which a rule brings them back. None may
 * run twice or lose an acknowledged write, and only an isolation may reset a node, if {@code add} has said so for one of its services.
 */
@SuppressWarnings("NullAway.Init") // The fields are set when the services are added.
abstract class HaWorkloadTestBase extends HaLeaseTestBase {
    static final Pattern POSTGRESQL = Pattern.compile("\\S+/postgres -D \\S+/15/main |postgres: 15/main: ");
    static final Pattern QEMU = Pattern.compile("\\S*qemu-system-x86_64 .*shared-guest");

    private final List<String> contained = new ArrayList<>();
    private final List<String> resetting = new ArrayList<>();

    CountingGuest guest;
    private AddressMonitor addressMonitor;

    /** Returns the command lines of the programs by their names. The file {@code NAME.acknowledged} grows while one works. */
    abstract Map<String, Pattern> programs();

    /** Returns those of the {@link #programs} that {@code database.sh} knows. */
    abstract List<String> databases();

    abstract List<String> floatingAddresses();

    /** Prepares the machines, and calls {@link #manage} for each resource. */
    abstract void addWorkloads() throws IOException;

    @Override
    Path image() {
        return MachinePool.workloadImage();
    }

    void workloads() throws IOException {
        contained.clear();
        resetting.clear();
        threeNodes();
        provideScripts(room);
        Path sightings = room.shared().resolve("services.log");
        room.attach(new ProcessMonitor(room, programs(), sightings));
        log = new ServiceLog(sightings);
        addressMonitor = room.attach(new AddressMonitor(room));
        guest = new CountingGuest(room);
        one.output("ha-manager options " + DEFAULT_TIMES);
        addWorkloads();
        one.output("ha-manager rules add node-affinity contained --nodes " + two + " --resources "
                + String.join(",", contained));
        if (!resetting.isEmpty()) {
            one.output("ha-manager rules add node-affinity resetting --nodes " + two + " --resources "
                    + String.join(",", resetting));
        }
        awaitStarted(resources(), List.of(two));
        databases().forEach(name -> nodes().forEach(node -> setUp(node, "database_client " + name)));
        awaitAtHome();
        // Every step shows that these services can fail over, so any obstacle is a false alarm.
        Deadline.seconds(90)
                .await(
                        "a preflight without obstacles",
                        () -> one.run("ha-manager preflight").succeeded(),
                        () -> one.run("ha-manager preflight 2>&1").stdout());
    }

    /** Puts the scripts where the machines and {@link #setUp} find them. */
    static void provideScripts(MachinePool pool) {
        ExternalCommand.of(
                        "cp",
                        "-r",
                        "src/test/resources/ha/workloads",
                        pool.media().toString())
                .output();
    }

    static void setUp(BootedMachine machine, String function) {
        machine.output("bash /media/workloads/set-up.sh " + function);
    }

    /** Adds a resource, and returns whether the command has announced a reset. */
    boolean manage(String sid, String options) {
        String answer = two.output("ha-manager add " + sid + ' ' + options + " 2>&1");
        answer.lines().forEach(line -> note("  " + sid + ": " + line));
        boolean resets = answer.contains("Containment: reset");
        (resets ? resetting : contained).add(sid);
        return resets;
    }

    /** Adds a resource that must not need a reset. */
    void manageWithoutReset(String sid, String options) {
        assertThat(manage(sid, options)).as("a reset is announced for " + sid).isFalse();
    }

    private List<String> resources() {
        return Stream.concat(contained.stream(), resetting.stream()).toList();
    }

    @Test
    @MachineTestStep(from = "workloads", to = "workloads")
    @Order(1)
    void anIsolatedNodeIsResetOnlyAsAnnounced() throws IOException {
        if (!resetting.isEmpty()) {
            failOver("isolation with " + resetting, two::unplug);
            assertThat(two.wasReset()).isTrue();
            // That reset has ended the other services too, so they are isolated once more without these.
            one.output("ha-manager rules set node-affinity resetting --nodes " + three);
            two.plug();
            two.bootAgain();
            awaitStarted(resetting, List.of(three));
            awaitStarted(contained, List.of(two));
            awaitWork();
            awaitProtection();
        }
        failOver("isolation", this::isolate);
        assertNoReset();
        two.plug();
        if (!resetting.isEmpty()) {
            one.output("ha-manager rules set node-affinity resetting --nodes " + two);
        }
        awaitAtHome();
    }

    /** Cuts the home off while it has only services that need no reset. */
    void isolate() {
        two.unplug();
    }

    void failOver(String fault, Runnable cause) throws IOException {
        int earlierRuns = log.runs().size();
        Instant began = Instant.now();
        cause.run();
        awaitStarted(resources(), List.of(one, three));
        awaitWork();
        log.runs().stream()
                .skip(earlierRuns)
                .forEach(run -> note("  " + fault + ": " + run.service() + " runs on " + run.node() + " after "
                        + secondsBetween(began, run.first()) + " s"));
    }

    void awaitAtHome() throws IOException {
        awaitStarted(resources(), List.of(two));
        awaitWork();
        awaitProtection();
        assertNoReset();
    }

    private void awaitProtection() {
        two.await(HaTestService.isLeased(two));
        awaitLeases();
    }

    /** Waits until every program has done new work, and asserts that none of its earlier work is lost. */
    private void awaitWork() throws IOException {
        Instant since = Instant.now();
        for (String name : programs().keySet()) {
            awaitHa(
                    name + " to work",
                    () -> acknowledged(name).toFile().lastModified() > since.toEpochMilli()
                            && acknowledged(name).toFile().length() > 0
                            && log.latest(name)
                                    .filter(run -> run.last().isAfter(since))
                                    .isPresent());
        }
        for (String name : databases()) {
            Set<String> lost = new HashSet<>(Files.readAllLines(acknowledged(name)));
            nodeOf(name)
                    .output("bash /media/workloads/database.sh " + name + " read")
                    .lines()
                    .forEach(lost::remove);
            assertThat(lost).as("the lost rows of " + name).isEmpty();
        }
        guest.assertNoWriteIsLost();
        for (String address : floatingAddresses()) {
            assertThat(addressMonitor.holders(address))
                    .as(address)
                    .isNotEmpty()
                    .allMatch(machines -> machines.size() <= 1);
        }
    }

    Path acknowledged(String program) {
        return room.shared().resolve(program + ".acknowledged");
    }
}
