package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.system.CommandScript.Step;

/**
 * Runs each command, and each option that writes something, from the installed package. Most other tests run the code on the class path
 * of a whole JDK and outside of the units' sandboxes. {@link CommandCoverageTest} checks that the scripts are complete.
 */
@Tag("soak")
class PackagedCommandsTest extends BootedMachinesTestBase {
    static final List<String> SCRIPTS = List.of("standalone", "membership", "cluster", "rolling", "ha");

    private static final Pattern DEFECT =
            Pattern.compile("^\\s+at [\\w./@$]+\\(|internal error|\\b(java|com|org)\\.[\\w.]+\\w(Exception|Error)\\b"
                    + "|does not \"?(open|export)|restricted method");

    private static final Duration WAIT = Duration.ofSeconds(90);
    private static final int SHOWN_CHARACTERS = 1500;

    private final List<String> failures = new CopyOnWriteArrayList<>();

    @Test
    @MachineTestStep(from = "installed", to = "installed")
    @Order(1)
    void standalone() throws IOException {
        run("standalone");
    }

    @Test
    @MachineTestStep(from = "installed")
    @Order(2)
    void membership() throws IOException {
        run("membership");
    }

    @Test
    @MachineTestStep(from = "threeNodes", to = "threeNodes")
    @Order(3)
    void cluster() throws IOException {
        run("cluster");
    }

    @Test
    @MachineTestStep(from = "threeNodes", to = "threeNodes")
    @Order(4)
    void rolling() throws IOException {
        run("rolling");
    }

    @Test
    @MachineTestStep(from = "threeNodes")
    @Order(5)
    void ha() throws IOException {
        run("ha");
    }

    /** Goes on after a failure, because most steps do not depend on each other, and one run should show all that is broken. */
    private void run(String script) throws IOException {
        Files.copy(
                CommandScript.DIRECTORY.resolve("functions.sh"),
                room.media().resolve("functions.sh"),
                StandardCopyOption.REPLACE_EXISTING);
        failures.clear();
        for (Step step : CommandScript.read(script)) {
            long began = System.nanoTime();
            List<BootedMachine> machines =
                    step.machines().stream().map(room::machine).toList();
            switch (step.kind()) {
                case RUN -> MachinePool.inParallel(machines, machine -> check(step, machine, execute(step, machine)));
                case AWAIT -> MachinePool.inParallel(machines, machine -> check(step, machine, repeat(step, machine)));
                case STOPS -> machines.forEach(PackagedCommandsTest::awaitOff);
                case REBOOTS -> {
                    // A machine lives only as long as the thread that has booted it.
                    for (BootedMachine machine : machines) {
                        awaitOff(machine);
                        machine.bootAgain();
                    }
                }
            }
            note("%6d ms %s %.80s"
                    .formatted(Duration.ofNanos(System.nanoTime() - began).toMillis(), machines, step.line()));
        }
        assertThat(failures).withFailMessage(() -> String.join("\n", failures)).isEmpty();
    }

    /** Returns the first success, or the last failure. */
    private static ExternalCommand.Outcome repeat(Step step, BootedMachine machine) {
        AtomicReference<ExternalCommand.Outcome> last = new AtomicReference<>();
        boolean _ = Deadline.slowlyPolled(WAIT).isMetBy(() -> {
            ExternalCommand.Outcome outcome = execute(step, machine);
            last.set(outcome);
            return outcome.succeeded();
        });
        return Objects.requireNonNull(last.get());
    }

    private static ExternalCommand.Outcome execute(Step step, BootedMachine machine) {
        return machine.run("n=" + machine.network().number() + " password='" + BootedMachine.PASSWORD
                + "'; . /media/functions.sh; cd; " + step.line());
    }

    private static void awaitOff(BootedMachine machine) {
        Deadline.seconds(60).await(machine + " to power off", () -> !machine.isOn());
    }

    private void check(Step step, BootedMachine machine, ExternalCommand.Outcome outcome) {
        String output = outcome.stdout() + outcome.stderr();
        List<String> defects = output.lines().filter(DEFECT.asPredicate()).toList();
        List<Pattern> missing = step.outputs().stream()
                .filter(expected -> !expected.matcher(output).find())
                .toList();
        if (!defects.isEmpty()) {
            fail(step, machine, "printed an internal error", String.join("\n", defects));
        } else if (!Integer.toString(outcome.exit()).matches(step.status())) {
            fail(step, machine, "exited with status " + outcome.exit(), output);
        } else if (!missing.isEmpty()) {
            fail(step, machine, "did not print " + missing, output);
        }
    }

    private void fail(Step step, BootedMachine machine, String problem, String output) {
        String failure = machine + "# " + step.line() + '\n' + problem + ":\n"
                + output.substring(Math.max(0, output.length() - SHOWN_CHARACTERS));
        note(failure);
        failures.add(failure);
    }
}
