package org.quorate.ha.daemons.ocf;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.quorate.base.wire.SurrogateEscape;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.config.Resource;
import org.quorate.ha.config.ResourceSecrets;
import org.quorate.ha.daemons.health.CommandOutcome;
import org.quorate.host.Subprocess;

/** Calls resource agents through the script {@code ocf-agent}. Any thread may use it. */
final class OcfAgents {
    private static final Duration METADATA_TIME = Duration.ofSeconds(30);

    /** The script limits a stop itself, because it also does so for systemd and for the guard. */
    private static final Duration UNLIMITED = Duration.ofNanos(Long.MAX_VALUE);

    private final Path script;
    private final Consumer<String> warnings;
    private final Map<String, ActionTimeouts> advised = new ConcurrentHashMap<>();
    private final Set<String> reported = ConcurrentHashMap.newKeySet();

    OcfAgents(Path script, Consumer<String> warnings) {
        this.script = script;
        this.warnings = warnings;
    }

    /** Returns the timeouts that the operator has set, and otherwise those of the agent's metadata. */
    ActionTimeouts timeouts(Resource resource) {
        if (!advised.containsKey(resource.options().agent())) {
            readMetadata(resource);
        }
        return advised.getOrDefault(resource.options().agent(), ActionTimeouts.FALLBACK)
                .overriddenBy(resource.options().agentTimeouts());
    }

    /** Asks the agent for its timeouts, which an upgrade may have changed. If that fails, the last answer stays valid. */
    void readMetadata(Resource resource) {
        String agent = resource.options().agent();
        try {
            Subprocess.ProcessResult result = Subprocess.run(
                    Subprocess.builder(words(resource, "meta-data", METADATA_TIME)), input(resource), METADATA_TIME);
            if (result.status() != 0 && result.output().length == 0) {
                throw new IOException("the agent has exited with status " + result.status());
            }
            advised.put(agent, ActionTimeouts.parse(new String(result.output(), UTF_8)));
        } catch (IOException e) {
            if (reported.add(agent)) {
                warnings.accept("cannot read the timeouts from the metadata of " + agent + " - " + e.getMessage());
            }
        }
    }

    /** Asks the agent about a resource that has no recorded definition. */
    CommandOutcome probe(Resource resource, Duration timeout) throws IOException {
        return CommandOutcome.of(words(resource, "probe", timeout), input(resource), timeout)
                .withOutput(output -> ResourceSecrets.hide(output, resource.options()));
    }

    CommandOutcome monitor(Resource resource, Duration timeout) throws IOException {
        return CommandOutcome.of(words(resource, "monitor", timeout), new byte[0], timeout)
                .withOutput(output -> ResourceSecrets.hide(output, resource.options()));
    }

    CommandOutcome stop(String name) throws IOException {
        return CommandOutcome.of(List.of(script.toString(), name, "stop"), new byte[0], UNLIMITED);
    }

    private List<String> words(Resource resource, String action, Duration timeout) {
        return List.of(script.toString(), ServiceIds.name(resource.sid()), action, Long.toString(timeout.toSeconds()));
    }

    private static byte[] input(Resource resource) {
        return SurrogateEscape.encode(OcfDefinitions.definition(resource));
    }
}
