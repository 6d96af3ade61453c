package org.quorate.simulation.ha;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.quorate.ha.lrm.LrmDaemon;
import org.quorate.ha.spi.ClusterView;
import org.quorate.ha.spi.GuardLink;
import org.quorate.ha.spi.HaClock;
import org.quorate.ha.spi.HaEnvironment;
import org.quorate.ha.spi.HaLog;
import org.quorate.ha.spi.HaStore;
import org.quorate.ha.spi.Locks;
import org.quorate.ha.spi.Machine;
import org.quorate.ha.spi.ResourceDriver;
import org.quorate.ha.spi.Watchdog;
import org.quorate.ha.spi.Workers;
import org.quorate.simulation.SimulatedCluster;
import org.quorate.simulation.VirtualCoroutineThreads;
import org.quorate.simulation.scenario.RandomHaClusterScenario;
import org.quorate.simulation.scenario.Scenario;
import org.quorate.simulation.scenario.ScenarioRun;
import org.quorate.simulation.scenario.ScenarioStep;

/**
 * Hashes the trace of a run, so that two commits can be compared seed by seed (docs/internals/simulation.md). The trace consists of each
 * call that an LRM makes to its {@code spi}, with its time and its arguments, of the timeline, and of the run's fingerprint.
 */
public final class HaTraceDigest implements ScenarioRun.StepListener {
    private static final ClassValue<RecordComponent[]> COMPONENTS = new ClassValue<>() {
        @Override
        protected RecordComponent[] computeValue(Class<?> type) {
            return type.getRecordComponents();
        }
    };

    private final ScenarioRun run;
    private long digest;
    private long entries;

    private HaTraceDigest(Scenario scenario) {
        run = new ScenarioRun(scenario, scenario.setup().plan()::build, this, new VirtualCoroutineThreads());
    }

    /** Takes the first seed and the number of seeds, and prints a line for each seed. */
    public static void main(String[] arguments) {
        long first = Long.parseLong(arguments[0]);
        for (long seed = first; seed < first + Long.parseLong(arguments[1]); seed++) {
            System.out.println(seed + " " + of(RandomHaClusterScenario.of(seed), LrmDaemon::of));
        }
    }

    /** Runs the scenario, and returns the digest, the length of the trace, and whether the run passed. */
    static String of(Scenario scenario, HaSimulation.LrmFactory lrms) {
        HaTraceDigest trace = new HaTraceDigest(scenario);
        trace.run.ha().orElseThrow().lrmFactory = (env, driver, workers) -> lrms.create(
                trace.observe(env),
                trace.observe(env.node(), ResourceDriver.class, driver),
                trace.observe(env.node(), Workers.class, workers));
        String verdict = "passed";
        try {
            trace.add(HaScripts.onVirtualThread(trace.run::run));
        } catch (AssertionError violation) {
            verdict = "FAILED";
        }
        return String.format("%016x %d %s", trace.digest, trace.entries, verdict);
    }

    private HaEnvironment observe(HaEnvironment env) {
        String node = env.node();
        return new HaEnvironment(
                env.policy(),
                observe(node, ClusterView.class, env.view()),
                observe(node, HaStore.class, env.store()),
                observe(node, Locks.class, env.locks()),
                observe(node, Watchdog.class, env.watchdog()),
                observe(node, HaClock.class, env.clock()),
                observe(node, HaLog.class, env.log()),
                env.random(),
                observe(node, GuardLink.class, env.guard()),
                observe(node, Machine.class, env.machine()));
    }

    private <T> T observe(String node, Class<T> type, T target) {
        InvocationHandler handler = (_, method, arguments) -> {
            // The node's name is a constant, so it does not matter how often the LRM asks for it.
            if (!method.getName().equals("localNode")) {
                add(List.of(node, method.getName(), arguments == null ? List.of() : Arrays.asList(arguments)));
            }
            try {
                return method.invoke(target, arguments);
            } catch (InvocationTargetException thrown) {
                throw thrown.getCause();
            }
        };
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private void add(Object entry) {
        digest = mix(mix(digest, run.cluster().nowNanos()), hash(entry));
        entries++;
    }

    private static long mix(long former, long value) {
        return Long.rotateLeft((former ^ value) * 0x9E37_79B9_7F4A_7C15L + 1, 29);
    }

    /** Unlike {@code hashCode} and {@code toString}, this gives the same result for enums and sets in each JVM. */
    private static long hash(@Nullable Object value) {
        return switch (value) {
            case null -> 0;
            case Enum<?> constant -> constant.name().hashCode();
            case Optional<?> optional -> hash(optional.orElse(null));
            case Map<?, ?> map -> hash(map.entrySet());
            case Map.Entry<?, ?> entry -> mix(mix(1, hash(entry.getKey())), hash(entry.getValue()));
            case Set<?> set ->
                set.stream().mapToLong(each -> mix(1, hash(each))).sum();
            case Collection<?> list ->
                list.stream().mapToLong(HaTraceDigest::hash).reduce(1, HaTraceDigest::mix);
            case Record record -> hashComponents(record);
            // The JDK's strings, numbers and optional numbers hash their value. Other objects, such as lambdas, have
            // none.
            default ->
                value.getClass().getClassLoader() == null && !value.getClass().isArray() ? value.hashCode() : 0;
        };
    }

    private static long hashComponents(Record record) {
        long hash = record.getClass().getSimpleName().hashCode();
        for (RecordComponent component : COMPONENTS.get(record.getClass())) {
            try {
                hash = mix(hash, hash(component.getAccessor().invoke(record)));
            } catch (ReflectiveOperationException hidden) {
                throw new IllegalStateException("cannot read " + component, hidden);
            }
        }
        return hash;
    }

    @Override
    public void onCluster(SimulatedCluster started) {}

    @Override
    public void onStep(ScenarioStep step) {}

    @Override
    public void onNote(int nodeId, String text) {
        add(List.of(nodeId, text));
    }
}
