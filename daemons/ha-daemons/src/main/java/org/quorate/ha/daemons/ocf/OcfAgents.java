package org.quorate.ha.daemons.ocf;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.quorate.base.wire.SurrogateEscape;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.config.Resource;
import org.quorate.ha.daemons.health.CommandOutcome;
import org.quorate.posix.file.DurableFile;

/**
 * Keeps the definitions of the OCF resources that may run here, and calls their agents through the script {@code ocf-agent}. A definition
 * has one variable of the agent's environment on each line. The script deletes it when the agent's stop has succeeded.
 */
record OcfAgents(Path script, Path definitions) {
    private static final Duration PROBE_TIME = Duration.ofSeconds(20);

    /** The script gives the agent 60 s, as the unit does. */
    private static final Duration STOP_TIME = Duration.ofSeconds(70);

    boolean mayRun(String name) {
        return !Files.notExists(definitions.resolve(name));
    }

    /** Records that the resource is about to be started. */
    void recordStart(Resource resource, long token) throws IOException {
        write(resource, token == 0 ? "" : "QUORATE_FENCING_TOKEN=" + token + "\n");
    }

    /** Records that the resource was found here. The start of its unit then leaves it as it is. */
    void recordAdoption(Resource resource) throws IOException {
        write(resource, "QUORATE_ADOPTED=1\n");
    }

    /** Asks the agent about a resource that has no recorded definition. */
    CommandOutcome probe(Resource resource) throws IOException {
        return call(ServiceIds.name(resource.sid()), "probe", SurrogateEscape.encode(definition(resource)), PROBE_TIME);
    }

    CommandOutcome monitor(String name, Duration timeout) throws IOException {
        return call(name, "monitor", new byte[0], timeout);
    }

    CommandOutcome stop(String name) throws IOException {
        return call(name, "stop", new byte[0], STOP_TIME);
    }

    private CommandOutcome call(String name, String action, byte[] input, Duration timeout) throws IOException {
        List<String> words = new ArrayList<>(List.of(script.toString(), name, action));
        if (!action.equals("stop")) {
            words.add(Long.toString(timeout.toSeconds()));
        }
        return CommandOutcome.of(words, input, timeout);
    }

    private void write(Resource resource, String more) throws IOException {
        Files.createDirectories(definitions);
        DurableFile.replace(
                definitions.resolve(ServiceIds.name(resource.sid())),
                SurrogateEscape.encode(definition(resource) + more),
                "rw-------");
    }

    /** The configuration allows no line break in a value. */
    private static String definition(Resource resource) {
        String agent = resource.options().agent();
        int colon = agent.indexOf(':');
        StringBuilder text = new StringBuilder();
        text.append("OCF_RESOURCE_PROVIDER=")
                .append(agent, 0, Math.max(0, colon))
                .append('\n');
        text.append("OCF_RESOURCE_TYPE=").append(agent.substring(colon + 1)).append('\n');
        resource.options()
                .parameters()
                .forEach((name, value) -> text.append("OCF_RESKEY_")
                        .append(name)
                        .append('=')
                        .append(value)
                        .append('\n'));
        return text.toString();
    }
}
