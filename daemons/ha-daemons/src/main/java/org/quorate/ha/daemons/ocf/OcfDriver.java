package org.quorate.ha.daemons.ocf;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.quorate.ha.HaException;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.config.Resource;
import org.quorate.ha.config.ResourceSecrets;
import org.quorate.ha.daemons.health.CommandOutcome;
import org.quorate.ha.spi.ResourceDriver;

/**
 * Runs the resources of the type {@code ocf} on this machine. Each runs in an instance of {@code quorate-ocf@.service}, so that the guard
 * can kill its processes, and so that they outlive the manager.
 */
public final class OcfDriver implements ResourceDriver {
    private static final int NOT_RUNNING = 7;

    /** With these codes an agent says that it cannot work here: bad arguments, not installed, and not configured. */
    private static final Set<Integer> UNUSABLE = Set.of(2, 5, 6);

    /** How long {@link #running} waits for probes. The LRM's thread calls it. */
    private static final Duration PROBE_WAIT = Duration.ofSeconds(2);

    private static final int PROBE_THREADS = 4;

    private final OcfAgents agents;
    private final OcfDefinitions definitions;
    private final ResourceDriver units;
    private final Consumer<String> warnings;
    private final Map<String, Future<?>> probes = new ConcurrentHashMap<>();
    private final ExecutorService prober = Executors.newFixedThreadPool(
            PROBE_THREADS, Thread.ofPlatform().daemon().name("probes").factory());

    private volatile Map<String, Resource> defined = Map.of();

    /**
     * Creates the driver.
     *
     * @param units the driver for the type {@code systemd}
     */
    public OcfDriver(ResourceDriver units, Consumer<String> warnings) {
        this(Path.of("/usr/lib/quorate/bin/ocf-agent"), OcfDefinitions.LOCAL, units, warnings);
    }

    OcfDriver(Path script, OcfDefinitions definitions, ResourceDriver units, Consumer<String> warnings) {
        this.agents = new OcfAgents(script, warnings);
        this.definitions = definitions;
        this.units = units;
        this.warnings = warnings;
    }

    @Override
    public boolean supports(String type) {
        return type.equals(ServiceIds.OCF_TYPE);
    }

    @Override
    public void define(Collection<Resource> resources) {
        Map<String, Resource> bySid =
                resources.stream().collect(Collectors.toUnmodifiableMap(Resource::sid, each -> each));
        // The operator may start a resource by hand while it is ignored, so it is probed again when it comes back.
        probes.entrySet()
                .removeIf(probe ->
                        !bySid.containsKey(probe.getKey()) && probe.getValue().isDone());
        bySid.forEach((sid, resource) -> {
            Future<?> former = probes.get(sid);
            if (former == null || former.state() == Future.State.FAILED) {
                probes.put(sid, prober.submit(() -> adoptIfFound(resource)));
            }
        });
        defined = bySid;
    }

    /** Returns whether the resource has been adopted. One that has failed may hold something, so it is adopted too, and then stopped. */
    private boolean adoptIfFound(Resource resource) throws IOException {
        String sid = resource.sid();
        if (definitions.mayRun(ServiceIds.name(sid))) {
            return false;
        }
        ActionTimeouts timeouts = agents.timeouts(resource);
        CommandOutcome outcome = agents.probe(resource, timeouts.probe());
        if (outcome.status().equals(OptionalInt.of(NOT_RUNNING)) || isUnusable(outcome)) {
            return false;
        }
        if (!outcome.hasSucceeded()) {
            warnings.accept(sid + " counts as running on this node, because its probe " + outcome.describe());
        }
        definitions.recordTimes(resource, timeouts);
        definitions.recordAdoption(resource);
        try {
            units.start(unitOf(sid));
        } catch (HaException e) {
            warnings.accept(sid + " runs without its unit - " + e.getMessage());
        }
        return true;
    }

    @Override
    public Set<String> running(Collection<String> sids) {
        long deadline = System.nanoTime() + PROBE_WAIT.toNanos();
        Set<String> running = new TreeSet<>();
        for (String sid : sids) {
            if (!definitions.mayRun(ServiceIds.name(sid))) {
                awaitProbe(sid, deadline - System.nanoTime());
            }
            if (definitions.mayRun(ServiceIds.name(sid))) {
                running.add(sid);
            }
        }
        return running;
    }

    @Override
    public void start(String sid) {
        start(sid, 0);
    }

    @Override
    public void start(String sid, long token) {
        Resource resource = defined.get(sid);
        if (resource == null) {
            throw new HaException("cannot start " + sid + ", because it is not a managed resource");
        }
        // systemd would skip the start of a unit that is still active, which it is after a stop that has bypassed it.
        stop(sid, OptionalInt.empty());
        try {
            agents.readMetadata(resource);
            ActionTimeouts timeouts = agents.timeouts(resource);
            // An agent that cannot work would fail its stop too, and the resource would then count as running for good.
            CommandOutcome outcome = agents.probe(resource, timeouts.probe());
            if (isUnusable(outcome)) {
                throw new IOException("the agent " + resource.options().agent() + " " + outcome.describe());
            }
            definitions.recordTimes(resource, timeouts);
            definitions.recordStart(resource, token);
        } catch (IOException e) {
            throw new HaException("cannot start " + sid + " - " + e.getMessage(), e);
        }
        try {
            units.start(unitOf(sid));
        } catch (HaException e) {
            stop(sid, OptionalInt.empty());
            throw new HaException(
                    "cannot start " + sid + "; see 'journalctl -u " + ServiceIds.name(unitOf(sid)) + "' - "
                            + e.getMessage(),
                    e);
        }
    }

    @Override
    public Optional<String> check(Resource resource) {
        try {
            ActionTimeouts timeouts = agents.timeouts(resource);
            updateTimes(resource, timeouts);
            CommandOutcome outcome = agents.monitor(resource, timeouts.monitor());
            return outcome.hasSucceeded() ? Optional.empty() : Optional.of("the agent's monitor " + outcome.describe());
        } catch (IOException e) {
            throw new HaException("cannot check " + resource.sid() + " - " + e.getMessage(), e);
        }
    }

    @Override
    public void stop(String sid, OptionalInt timeoutSeconds) {
        awaitProbe(sid, Long.MAX_VALUE);
        Resource resource = defined.get(sid);
        if (resource != null && definitions.mayRun(ServiceIds.name(sid))) {
            updateTimes(resource, agents.timeouts(resource));
        }
        units.stop(unitOf(sid), timeoutSeconds);
        try {
            // The unit was not active, or the agent has failed in it.
            if (definitions.mayRun(ServiceIds.name(sid))) {
                CommandOutcome outcome = agents.stop(ServiceIds.name(sid))
                        .withOutput(output -> resource == null ? "" : ResourceSecrets.hide(output, resource.options()));
                if (!outcome.hasSucceeded()) {
                    throw new IOException("the agent " + outcome.describe());
                }
            }
        } catch (IOException e) {
            throw new HaException("cannot stop " + sid + " - " + e.getMessage(), e);
        }
    }

    /** Does nothing, because the template unit always needs a permit. */
    @Override
    public void block(Set<String> unitSids) {}

    /** A changed stop timeout applies to the running resource. A failure here must prevent neither its check nor its stop. */
    private void updateTimes(Resource resource, ActionTimeouts timeouts) {
        try {
            definitions.recordTimes(resource, timeouts);
        } catch (IOException e) {
            warnings.accept(resource.sid() + " keeps its former timeouts - " + e);
        }
    }

    private void awaitProbe(String sid, long nanos) {
        Future<?> probe = probes.get(sid);
        try {
            if (probe != null) {
                probe.get(nanos, TimeUnit.NANOSECONDS);
            }
        } catch (TimeoutException e) {
            throw new HaException("the agent of " + sid + " has not yet said whether it runs on this node", e);
        } catch (ExecutionException e) {
            throw new HaException("cannot find out whether " + sid + " runs on this node - " + e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new HaException("the probe of " + sid + " was interrupted", e);
        }
    }

    private static boolean isUnusable(CommandOutcome outcome) {
        return outcome.status().stream().anyMatch(UNUSABLE::contains);
    }

    static String unitOf(String sid) {
        return ServiceIds.UNIT_TYPE + ':' + ServiceIds.unitOf(sid).orElseThrow();
    }
}
