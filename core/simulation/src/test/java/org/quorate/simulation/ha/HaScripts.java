package org.quorate.simulation.ha;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.quorate.simulation.InvariantViolation;
import org.quorate.simulation.SimulatedCluster;
import org.quorate.simulation.VirtualCoroutineThreads;
import org.quorate.simulation.scenario.DifferentialRun;
import org.quorate.simulation.scenario.Scenario;
import org.quorate.simulation.scenario.ScenarioParser;
import org.quorate.simulation.scenario.ScenarioRun;
import org.quorate.simulation.scenario.ScenarioStep;
import org.quorate.simulation.scenario.ScenarioSyntaxException;

/** Runs scripts that have an HA stack. */
final class HaScripts {
    private HaScripts() {}

    /** Parses a script, for a ring that is as idle as in the random runs. */
    static Scenario parse(String script) {
        return parseAsItIs("totem seqno_unchanged_const: 1\n" + script);
    }

    /** Runs a script on a ring with the default settings. The idle ring costs less, but delays many writes by the hold time. */
    static HaSimulation runTimed(String script) {
        return run(parseAsItIs(script));
    }

    /** The nodes have guards only if the script asks for them, because many of the scripts are about locks. */
    static Scenario parseAsItIs(String script) {
        try {
            return ScenarioParser.parse("traffic none\nha no-guards\n" + script);
        } catch (ScenarioSyntaxException wrong) {
            throw new IllegalArgumentException("line " + wrong.line() + ": " + wrong.getMessage(), wrong);
        }
    }

    /** Runs a script, and throws if an invariant or one of its checks fails. */
    static HaSimulation run(String script) {
        return run(parse(script));
    }

    private static HaSimulation run(Scenario scenario) {
        return run(new ScenarioRun(scenario, new VirtualCoroutineThreads()));
    }

    static HaSimulation run(ScenarioRun run) {
        onVirtualThread(run::run);
        return run.ha().orElseThrow();
    }

    /** Runs a script, and returns the lines of its timeline that are about nodes. */
    static List<String> notes(String script) {
        Scenario scenario = parse(script);
        List<String> notes = new ArrayList<>();
        ScenarioRun.StepListener listener = new ScenarioRun.StepListener() {
            @Override
            public void onCluster(SimulatedCluster started) {}

            @Override
            public void onStep(ScenarioStep step) {}

            @Override
            public void onNote(int nodeId, String text) {
                notes.add(text);
            }
        };
        onVirtualThread(new ScenarioRun(
                scenario, scenario.setup().plan()::build, listener, new VirtualCoroutineThreads())::run);
        return notes;
    }

    /** Compares a script with its run under Proxmox's policy. */
    static DifferentialRun.Outcome compare(String script) {
        return onVirtualThread(() -> DifferentialRun.compare(parse(script), new VirtualCoroutineThreads()));
    }

    /** On a virtual thread, control passes to a daemon without the kernel's scheduler, which is slow under load. */
    static <T> T onVirtualThread(Supplier<T> work) {
        try {
            return CompletableFuture.supplyAsync(work, Thread::startVirtualThread)
                    .join();
        } catch (CompletionException failed) {
            if (failed.getCause() instanceof AssertionError violation) {
                throw violation;
            }
            throw failed;
        }
    }

    /** Returns the name of the invariant that the scenario violates, or null if it passes. */
    static @Nullable String violated(Scenario scenario) {
        try {
            run(scenario);
            return null;
        } catch (InvariantViolation violation) {
            return violation.invariant();
        }
    }

    /** Returns whether Proxmox's policy runs a service twice, whatever other harm it does before. */
    static boolean runsTwiceUnderProxmox(Scenario scenario) {
        ScenarioRun run = new ScenarioRun(DifferentialRun.underProxmox(scenario), new VirtualCoroutineThreads());
        HaSimulation ha = run.ha().orElseThrow();
        ha.beReference();
        onVirtualThread(run::run);
        return ha.hasRunTwice();
    }
}
