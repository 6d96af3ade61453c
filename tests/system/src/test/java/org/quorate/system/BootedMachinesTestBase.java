package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.system.RequiredPrograms.requireProgram;

import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * The base class of tests that run in sequence on three machines with systemd. A {@link MachineTestStep} continues with the
 * machines of the previous step if that has passed and left the required state. Otherwise it gets new machines in that
 * state, so that a failure does not hide the following steps, and each step can run alone.
 */
@Tag("machines")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@SuppressWarnings("NullAway.Init") // The fields are set before each step.
abstract class BootedMachinesTestBase extends InteropTest {
    static final String BOTH_VOTE = "pvecm status | grep -c A,V,NMW | grep -qx 2";

    MachinePool room;
    BootedMachine one;
    BootedMachine two;
    BootedMachine three;
    private String state = MachineTestStep.SPENT;
    private boolean areSpent;
    private long beganNanos;

    @RegisterExtension
    final AfterTestExecutionCallback afterStep = context -> {
        boolean hasFailed = context.getExecutionException().isPresent();
        state = hasFailed || areSpent
                ? MachineTestStep.SPENT
                : step(context.getRequiredTestMethod()).to();
        note(context.getDisplayName() + ' '
                + Duration.ofNanos(System.nanoTime() - beganNanos).toSeconds() + " s" + (hasFailed ? ", failed" : ""));
        // The machines are wiped before the next step, and the cause may lie on any of them.
        context.getExecutionException()
                .filter(_ -> room != null)
                .ifPresent(failure -> room.all().stream()
                        .filter(BootedMachine::isOn)
                        .forEach(machine -> failure.addSuppressed(
                                new AssertionError("journal of " + machine + ":\n" + machine.journal()))));
        context.getExecutionException().ifPresent(failure -> failure.printStackTrace(System.out));
    };

    @BeforeAll
    static void requireContainers() {
        requireMount();
        requireProgram("systemd-nspawn");
        requireProgram("debootstrap");
    }

    private static MachineTestStep step(Method test) {
        return Objects.requireNonNull(test.getAnnotation(MachineTestStep.class), () -> test + " lacks @Step");
    }

    @BeforeEach
    void provideMachines(TestInfo test) throws IOException {
        beganNanos = System.nanoTime();
        String needed = step(test.getTestMethod().orElseThrow()).from();
        Method builder = ReflectionSupport.findMethod(getClass(), needed)
                .orElseThrow(() -> new IllegalStateException("no method builds the state " + needed));
        if (!needed.equals(state)) {
            replaceMachines();
            ReflectionSupport.invokeMethod(builder, this);
        }
    }

    /** Wipes the machines, and boots bare ones. */
    void replaceMachines() throws IOException {
        state = MachineTestStep.SPENT;
        switchOff();
        room = new MachinePool(3, image());
        one = room.machine(1);
        two = room.machine(2);
        three = room.machine(3);
        areSpent = false;
    }

    /** Keeps the next step from using these machines. A test factory needs this, because it passes even if its tests fail. */
    void spendMachines() {
        areSpent = true;
    }

    boolean areMachinesSpent() {
        return areSpent;
    }

    @AfterAll
    void switchOff() throws IOException {
        if (room != null) {
            room.close();
        }
    }

    /** Returns the release of Debian on the machines. */
    String release() {
        return "bookworm";
    }

    Path image() {
        return MachinePool.plainImage(release());
    }

    /** Returns a prefix that gives a command line the functions of {@code stand-ins.sh}. */
    String withStandIns() throws IOException {
        Files.copy(
                Path.of("src/test/resources/packaging/stand-ins.sh"),
                room.media().resolve("stand-ins.sh"),
                StandardCopyOption.REPLACE_EXISTING);
        return ". /media/stand-ins.sh; ";
    }

    /** Leaves the machines with plain Debian. */
    void bare() {}

    void installed() {
        MachinePool.inParallel(room.all(), MachinePool::install);
    }

    /** Creates a cluster on the first machine, as in the manual. */
    void oneNode() {
        installed();
        one.output("pvecm create testcluster" + links(one) + ",priority=20");
        assertOneCluster(one);
    }

    void twoNodes() {
        oneNode();
        two.output(add(two));
        assertOneCluster(one, two);
    }

    /** Boots a cluster from the disks that all tests of this package share. */
    void threeNodes() throws IOException {
        new DiskSnapshot(image(), "three-nodes").boot(room, this::createThreeNodes);
        assertOneCluster(one, two, three);
    }

    void createThreeNodes() {
        twoNodes();
        three.output(add(three));
        assertOneCluster(one, two, three);
    }

    /** Creates a cluster of two nodes, and starts qnetd on the third machine. The cluster does not use it yet. */
    void twoNodesAndAServer() {
        twoNodes();
        three.output("systemctl enable --now corosync-qnetd");
    }

    void twoNodesWithADevice() {
        twoNodesAndAServer();
        one.output("pvecm qdevice setup --invite " + three.output("quorate qnetd invite testcluster"));
        one.await(BOTH_VOTE);
    }

    /** Edits the cluster's corosync.conf on the first machine with a Perl expression, and raises its version. */
    void editCorosyncConf(String expression) {
        one.output(
                "perl -pe 's/(config_version: )(\\d+)/$1.($2+1)/e; " + expression
                        + "' /etc/pve/corosync.conf >/etc/pve/corosync.conf.new && mv /etc/pve/corosync.conf.new /etc/pve/corosync.conf");
    }

    static String links(BootedMachine machine) {
        return " --link0 " + machine.address(0) + " --link1 " + machine.address(1);
    }

    /** Returns the command line that joins a machine to the first, with the answers that an operator types. */
    String add(BootedMachine joiner) {
        return typed(BootedMachine.PASSWORD) + "pvecm add " + one.address(0) + links(joiner);
    }

    static String typed(String password) {
        return "printf '%s\\nyes\\n' '" + password + "' | ";
    }

    /** Adds settings to a service. {@code systemctl revert} removes them. */
    static void addDropIn(BootedMachine machine, String unit, String name, String lines) {
        String directory = "/etc/systemd/system/" + unit + ".service.d";
        machine.output("mkdir -p %1$s && echo '[Service]\n%3$s' >%1$s/%2$s.conf && systemctl daemon-reload"
                .formatted(directory, name, lines));
    }

    /** Runs a command line that must fail, and returns all its output. */
    static String refused(BootedMachine machine, String line) {
        ExternalCommand.Outcome outcome = machine.run(line);
        assertThat(outcome.exit()).as("%s# %s%n%s", machine, line, outcome).isPositive();
        assertThat(outcome.stderr()).doesNotContain("\tat ", "internal error");
        return outcome.stdout() + outcome.stderr();
    }

    /**
     * Asserts that the cluster has exactly these members with one vote each, that they run with the current
     * corosync.conf, and that a write on one reaches all.
     */
    static void assertOneCluster(BootedMachine... members) {
        String word = UUID.randomUUID().toString();
        for (BootedMachine member : members) {
            member.await("corosync-quorumtool -s | grep -cE '^(Nodes|Expected votes|Total votes): +" + members.length
                    + "$' | grep -qx 3");
        }
        members[0].await("echo " + word + " >/etc/pve/word");
        for (BootedMachine member : members) {
            member.await(
                    "grep -q " + word
                            + " /etc/pve/word && cmp /etc/pve/corosync.conf /etc/corosync/corosync.conf && systemctl is-active corosync"
                            + " && grep -qx \"  config_version: $(corosync-cmapctl -g totem.config_version | cut -d' ' -f4)\" /etc/pve/corosync.conf");
        }
    }

    /**
     * Powers off one of two nodes with a QDevice. The survivor must keep its quorum, answer all the time, and accept a
     * write.
     */
    static void assertGoesOnWithout(BootedMachine survivor, BootedMachine victim) {
        survivor.await(BOTH_VOTE);
        String losses = "journalctl -u corosync | grep -c non-primary; true";
        String before = survivor.output(losses);
        long start = System.nanoTime();
        victim.pullThePlug();
        // corosync-quorumtool exits with 2 without quorum, and with 1 if it gets no answer within 1 s.
        // A busy machine can delay one answer for that long, but a daemon that blocks misses the next ones too.
        survivor.output("""
                set -e; ask() { corosync-quorumtool -s || { [ $? = 1 -a $1 -gt 1 ] && ask $(($1 - 1)); }; }
                until [[ $now =~ Nodes:\\ +1 ]]; do sleep 0.3; now=$(ask 3); cat /etc/pve/.members; done; date >/etc/pve/word""");
        note("  " + survivor + " writes "
                + Duration.ofNanos(System.nanoTime() - start).toMillis() + " ms after the plug of " + victim
                + " was pulled");
        assertThat(survivor.output(losses)).isEqualTo(before);
    }

    /**
     * Runs a join that fails, and asserts that both sides are rolled back and that the first machine has never lost its
     * quorum.
     */
    void assertRolledBack(BootedMachine joiner, Runnable attempt) {
        String cluster =
                "grep -v config_version /etc/pve/corosync.conf; ls /etc/pve/nodes; journalctl -u corosync | grep -c non-primary; true";
        String own =
                "ls /etc/corosync; sha256sum /etc/pve/pve-root-ca.pem /etc/ssh/sshd_config; systemctl is-active corosync pve-cluster";
        joiner.await("test -e /etc/pve/local/pve-ssl.pem");
        String before = one.output(cluster) + joiner.output(own);
        attempt.run();
        joiner.await("! ls /var/lib/pve-cluster | grep -E 'join.json$|former$|former.(begun|aside)$'");
        one.await("! test -e /etc/pve/priv/joining");
        assertThat(one.output(cluster) + joiner.output(own)).isEqualTo(before);
    }

    void assertRefused(BootedMachine joiner, String line, String cause) {
        assertRolledBack(joiner, () -> {
            long start = System.nanoTime();
            assertThat(refused(joiner, line)).contains(cause);
            note("  '" + cause + "', and everything rolled back, after "
                    + Duration.ofNanos(System.nanoTime() - start).toMillis() + " ms");
        });
    }

    /** Wraps a command line so that it gets a signal as soon as it has printed these words. */
    static String signalled(String line, String words, String signal) {
        return "set -m; : >/tmp/join; " + line + " >/tmp/join 2>&1 & until grep -q '" + words
                + "' /tmp/join || ! kill -0 $!; do sleep 0.02; done; kill -" + signal
                + " $!; wait $!; status=$?; cat /tmp/join; exit $status";
    }
}
