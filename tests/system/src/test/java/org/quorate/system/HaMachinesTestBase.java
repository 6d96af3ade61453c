package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;

/**
 * The base class of the tests of the HA manager on three machines with five services. All timeouts are those of
 * production. The cluster uses locks, so a failover takes minutes; {@link HaLeaseTestBase} has leases. After each step, the
 * services' log must show no overlap.
 */
@SuppressWarnings("NullAway.Init") // The log is set when the services are installed.
abstract class HaMachinesTestBase extends BootedMachinesTestBase {
    static final List<String> UNITS =
            List.of("app1.service", "app2.service", "app3.service", "app4.service", "app5.service");

    /** The longest time from the last renewal of a node's agent lock to its reset. */
    static final Duration RESET_BOUND = Duration.ofSeconds(100);

    private static final ObjectMapper JSON = new ObjectMapper();

    ServiceLog log;

    /** Creates a cluster whose machines have the units, of which none is managed or running. */
    void fiveUnits() throws IOException {
        threeNodes();
        installUnits();
    }

    void installUnits() throws IOException {
        log = HaTestService.install(room, UNITS);
        one.output("ha-manager options " + clusterOptions());
    }

    void awaitState(String unit, String state) {
        awaitHa(
                unit + " to reach the state " + state,
                () -> managerStatus()
                        .at("/service_status/systemd:" + unit + "/state")
                        .asText()
                        .equals(state));
    }

    /** Installs the stand-ins for Proxmox's Perl modules, without the one for notifications, which fails on purpose. */
    void installProxmoxStandIns() {
        String standIns = JavaCommand.SOURCES + "/daemons/ha-daemons/src/test/resources/perl";
        ExternalCommand.of("cp", "-r", standIns, room.media().toString()).output();
        nodes().forEach(node ->
                node.output("cp -r /media/perl/. /usr/share/perl5 && rm /usr/share/perl5/PVE/Notify.pm"));
    }

    /** Returns the options of {@code ha-manager options}, which are set before the first service is added. */
    String clusterOptions() {
        return "--failover-time off";
    }

    /** Returns the options of {@code ha-manager add} for one of the units. */
    String serviceOptions(String unit) {
        return "";
    }

    /** Returns the machines that are nodes of the cluster. */
    List<BootedMachine> nodes() {
        return room.all();
    }

    void fiveServices() throws IOException {
        fiveUnits();
        addServices();
    }

    void addServices() {
        UNITS.forEach(unit -> one.output("ha-manager add systemd:" + unit + ' ' + serviceOptions(unit)));
        awaitAllServices();
        assertThat(nodes()).allSatisfy(machine -> assertThat(unitsOn(machine)).isNotEmpty());
        // Operators forget to disable their units. Every boot in these tests shows that this starts nothing.
        nodes().forEach(machine -> machine.output("systemctl enable " + String.join(" ", UNITS)));
    }

    @AfterEach
    void noServiceHasRunTwice() {
        if (log != null) {
            assertThat(log.overlaps()).isEmpty();
        }
    }

    /** Returns the master's status file, which is an empty object while there is none. */
    JsonNode managerStatus() {
        String text = running().stream()
                .findFirst()
                .map(machine -> machine.run("cat /etc/pve/ha/manager_status").stdout())
                .orElse("");
        try {
            return JSON.readTree(text.isEmpty() ? "{}" : text);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException("manager_status is not JSON: " + text, e);
        }
    }

    /** Returns the nodes that are on and have their cables. */
    List<BootedMachine> running() {
        return nodes().stream()
                .filter(BootedMachine::isOn)
                .filter(BootedMachine::isPlugged)
                .toList();
    }

    BootedMachine master() {
        return named(managerStatus().path("master_node").asText());
    }

    /** Returns the machine to which the master has assigned a service. */
    BootedMachine serverOf(String sid) {
        return named(
                managerStatus().path("service_status").path(sid).path("node").asText());
    }

    /** Returns the machine with the most services, apart from the master. */
    BootedMachine busiestFollower() {
        BootedMachine master = master();
        BootedMachine busiest = running().stream()
                .filter(machine -> !machine.equals(master))
                .max(Comparator.comparingInt(machine -> unitsOn(machine).size()))
                .orElseThrow();
        assertThat(unitsOn(busiest)).isNotEmpty();
        return busiest;
    }

    BootedMachine named(String node) {
        return room.all().stream()
                .filter(machine -> machine.toString().equals(node))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no machine has the name '" + node + "'"));
    }

    /** Returns the units whose latest instance has run on this machine, according to the services' log. */
    List<String> unitsOn(BootedMachine machine) {
        return UNITS.stream()
                .filter(unit -> log.latest(unit)
                        .filter(run -> run.node().equals(machine.toString()))
                        .isPresent())
                .toList();
    }

    /**
     * Waits until every service writes to the log from a {@link #running} machine, and the master knows that it runs there
     * and that all these machines are online.
     */
    void awaitAllServices() {
        Instant since = Instant.now();
        awaitHa("all services to run", () -> {
            JsonNode status = managerStatus();
            return status.path("timestamp").asLong() >= since.getEpochSecond()
                    && running().stream()
                            .allMatch(machine -> status.at("/node_status/" + machine)
                                    .asText()
                                    .matches("online|maintenance"))
                    && UNITS.stream()
                            .allMatch(unit -> log.latest(unit)
                                    .filter(run -> run.last().isAfter(since)
                                            && running().contains(named(run.node())))
                                    .filter(run ->
                                            isStartedOn(run.node(), status.at("/service_status/systemd:" + unit)))
                                    .isPresent());
        });
    }

    /** Waits for a new status of the master in which each of the services runs on one of these machines. */
    void awaitStarted(List<String> sids, List<BootedMachine> machines) {
        long since = Instant.now().getEpochSecond();
        awaitHa(sids + " to run on " + machines, () -> {
            JsonNode status = managerStatus();
            assertThat(status.findValuesAsText("state"))
                    .as("the states in %s", status)
                    .doesNotContain("error");
            return status.path("timestamp").asLong() >= since
                    && sids.stream()
                            .map(status.path("service_status")::path)
                            .allMatch(entry ->
                                    machines.stream().anyMatch(machine -> isStartedOn(machine.toString(), entry)));
        });
    }

    static boolean isStartedOn(String node, JsonNode entry) {
        return entry.path("node").asText().equals(node)
                && entry.path("state").asText().equals("started")
                && entry.path("running").asInt() == 1;
    }

    /** Returns the services' instances. systemd gives a unit a new instance id whenever it starts it. */
    List<String> instances() {
        return log.runs().stream().map(ServiceLog.Run::instance).toList();
    }

    /** Waits for something that may take a whole failover. An overlap ends the wait at once. */
    void awaitHa(String what, BooleanSupplier condition) {
        Deadline.slowlyPolled(Duration.ofSeconds(100))
                .await(
                        what,
                        () -> {
                            noServiceHasRunTwice();
                            return condition.getAsBoolean();
                        },
                        () -> managerStatus() + "\n" + log.runs());
    }

    /** Causes a fault that must end in a reset by the watchdog, and then in the recovery of the machine's services. */
    void assertResetAndRecovered(String fault, BootedMachine victim, Runnable cause) {
        assertRecovered(fault, victim, () -> {
            cause.run();
            awaitReset(victim);
        });
    }

    void awaitReset(BootedMachine victim) {
        Instant began = Instant.now();
        // This does not use awaitHa, which reads /etc/pve, because that may hang on the victim.
        Deadline.slowlyPolled(RESET_BOUND).await("the reset of " + victim, () -> !victim.isOn(), victim::journal);
        assertThat(victim.watchdogEvents()).endsWith("expired");
        note("  " + victim + " is reset after " + secondsBetween(began, Instant.now()) + " s");
    }

    /**
     * Causes a fault, and asserts that the victim's services come back, that no other service is interrupted, and that
     * no other machine is reset. It prints the failover times.
     */
    void assertRecovered(String fault, BootedMachine victim, Runnable cause) {
        List<String> affected = unitsOn(victim);
        assertThat(affected).isNotEmpty();
        int earlierRuns = log.runs().size();
        Instant began = Instant.now();
        cause.run();
        awaitAllServices();

        List<ServiceLog.Run> started = log.runs().stream().skip(earlierRuns).toList();
        started.forEach(run -> note("  " + fault + ": " + run.service() + " runs on " + run.node() + " after "
                + secondsBetween(began, run.first()) + " s"));
        assertThat(started)
                .extracting(ServiceLog.Run::service)
                .containsExactlyInAnyOrderElementsOf(running().contains(victim) ? List.of() : affected);
        assertThat(room.all()).filteredOn(machine -> !machine.equals(victim)).allMatch(BootedMachine::isOn);
    }

    /** Boots a machine whose services have been recovered. It must rejoin without starting any of them. */
    void bootAndRejoin(BootedMachine victim) throws IOException {
        int earlierRuns = log.runs().size();
        victim.bootAgain();
        assertOneCluster(one, two, three);
        awaitAllServices();
        assertThat(log.runs()).hasSize(earlierRuns);
    }

    /** Asserts that the event log of a machine explains its last reset with these words. */
    static void assertResetIsExplained(BootedMachine machine, String... reason) {
        String report = "HA on " + machine + ": (The watchdog|This node went down)";
        String last = historyWith(machine, report)
                .lines()
                .filter(Pattern.compile(report).asPredicate())
                .toList()
                .getLast();
        note("  " + last);
        assertThat(last).contains(reason);
    }

    /**
     * Returns the output of {@code quorate history} as soon as it matches a regular expression. The command fails while
     * other nodes are unreachable, but still prints the events that it has.
     */
    static String historyWith(BootedMachine machine, String expression) {
        machine.await("{ quorate history >/tmp/history; grep -E '" + expression + "' /tmp/history; }");
        return machine.output("cat /tmp/history");
    }

    /** Returns a command line that prints the pid of a unit's daemon, or 0 if it does not run. */
    static String mainPid(String unit) {
        return "systemctl show --value -p MainPID " + unit;
    }

    static long secondsBetween(Instant first, Instant second) {
        return Duration.between(first, second).toSeconds();
    }
}
