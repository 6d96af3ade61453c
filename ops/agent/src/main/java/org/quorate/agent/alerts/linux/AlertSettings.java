package org.quorate.agent.alerts.linux;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.exc.ValueInstantiationException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import org.quorate.agent.alerts.AlertTarget;
import org.quorate.diagnosis.probe.FactsJson;
import org.quorate.management.OperationException;
import org.quorate.management.OperatorConsole;
import org.quorate.management.host.ClusterWideLock;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.LocalOperationLock;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.spi.FileAccess;

/**
 * The cluster's targets, as they are stored. The file exists only while there is a target.
 *
 * @param key the secret with which the nodes authenticate their requests. It is not the authkey, because a wrong
 *     authkey is one of the things to report.
 */
public record AlertSettings(int version, String key, List<AlertTarget> targets) {
    static final Path SHARED = EtcPve.ALERT_TARGETS;
    static final Path LOCAL_COPY = Path.of("/var/lib/quorate/alerts/targets.json");

    /** The version of a file with a format, a template or a heartbeat. Any other has version 1. */
    private static final int VERSION = 2;

    private static final int MAX_TARGETS = 8;

    public AlertSettings {
        if (version < 1 || version > VERSION || key.isEmpty()) {
            throw new IllegalArgumentException("it is not of version 1 to " + VERSION + ", or has no key");
        }
        if (targets.size() > MAX_TARGETS) {
            throw new IllegalArgumentException("a cluster has at most " + MAX_TARGETS + " targets");
        }
        if (targets.stream().map(AlertTarget::name).distinct().count() < targets.size()) {
            throw new IllegalArgumentException("two targets cannot have the same name");
        }
    }

    static Optional<AlertSettings> parse(Path file, byte[] content) throws IOException {
        try {
            return content.length == 0
                    ? Optional.empty()
                    : Optional.ofNullable(FactsJson.MAPPER.readValue(content, AlertSettings.class));
        } catch (JsonProcessingException e) {
            // The parser's own message could quote a secret.
            String reason =
                    e instanceof ValueInstantiationException && e.getCause() instanceof IllegalArgumentException rule
                            ? rule.getMessage()
                            : "its JSON is malformed";
            throw new IOException(file + " is invalid: " + reason + "; delete it, and add the targets again", e);
        }
    }

    /**
     * Changes the targets under a cluster-wide lock, durably.
     *
     * @param edit changes the list, or refuses with an {@link IllegalArgumentException}
     * @throws IOException also without quorum, and after a refusal
     */
    public static void update(ManagedHost host, OperatorConsole console, Consumer<List<AlertTarget>> edit)
            throws IOException {
        host.etcPve().requireMount();
        host.etcPve().requireWritable();
        try (FileAccess.Lock _ = LocalOperationLock.take(host, console);
                ClusterWideLock _ = ClusterWideLock.take(host, "file-alerts_json", console)) {
            AlertSettings old = parse(SHARED, host.files().bytes(SHARED))
                    .orElseGet(
                            () -> new AlertSettings(VERSION, UUID.randomUUID().toString(), List.of()));
            List<AlertTarget> targets = new ArrayList<>(old.targets);
            edit.accept(targets);
            if (targets.isEmpty()) {
                host.files().deleteIfExists(SHARED);
            } else {
                boolean isPlain = targets.stream()
                        .allMatch(target ->
                                (target.format() + target.template()).isEmpty() && target.heartbeatSeconds() == 0);
                host.etcPve()
                        .write(
                                SHARED,
                                FactsJson.MAPPER.writeValueAsBytes(
                                        new AlertSettings(isPlain ? 1 : VERSION, old.key, targets)));
            }
        } catch (IllegalArgumentException refused) {
            throw new OperationException(String.valueOf(refused.getMessage()));
        }
        host.etcPve().sync();
    }

    @Override
    public String toString() {
        return targets.toString();
    }
}
