package org.quorate.agent.alerts.linux;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.agent.http.Exchange;
import org.quorate.diagnosis.transport.ClusterFactsCollector;
import org.quorate.ha.store.Members;
import org.quorate.host.ServiceProblem;
import org.quorate.host.ServiceProblemFile;
import org.quorate.management.OperationException;
import org.quorate.management.OperatorConsole;
import org.quorate.management.ParameterFormat;
import org.quorate.management.ParameterSchema;
import org.quorate.management.RequestSummary;
import org.quorate.management.api.AccessLevel;
import org.quorate.management.api.RequestDeclaration;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.linux.LinuxManagedHost;

/**
 * Follows the cluster's targets, and runs an {@link AlertLoop} while there are any. Until then it only looks for their
 * file. The thread that does so hangs when /etc/pve does, and nothing waits for it.
 */
public final class AlertService {
    public static final RequestDeclaration REQUEST = new RequestDeclaration(
            "POST " + AlertProtocol.PATH,
            RequestSummary.object("Exchange the state of alerts; requires the key of the targets instead of a ticket"),
            AccessLevel.ANYBODY,
            ParameterSchema.NONE.required(AlertProtocol.PARAMETER, ParameterFormat.TEXT));

    private static final Duration PAUSE = Duration.ofSeconds(5);

    private final ManagedHost host = LinuxManagedHost.INSTANCE;
    private final ClusterFactsCollector cluster;
    private final OperatorConsole log;
    private volatile @Nullable AlertLoop loop;
    private volatile Members members = Members.NONE;
    private volatile String settingsProblem = "";
    private Optional<AlertSettings> settings = Optional.empty();

    public AlertService(ClusterFactsCollector cluster, OperatorConsole log) {
        this.cluster = cluster;
        this.log = log;
    }

    public void start() {
        Thread.ofPlatform().daemon().name("alert-targets").start(this::watch);
    }

    /** Returns the body of the response to {@link #REQUEST}, or throws the refusal. */
    public byte[] answer(Exchange exchange) throws IOException {
        AlertLoop running = loop;
        if (running == null) {
            throw AlertProtocol.refusal();
        }
        return running.serve(exchange);
    }

    /** Returns the key of the targets, if there are any. */
    public Optional<String> key() {
        return Optional.ofNullable(loop).map(AlertLoop::key);
    }

    /** Tells the doctor what keeps alerts from being sent. This does not block. */
    public void publishProblems(ServiceProblemFile file) {
        AlertLoop running = loop;
        String text =
                settingsProblem.isEmpty() && running != null ? String.join("; ", running.problems()) : settingsProblem;
        if (text.isEmpty()) {
            file.clear(ServiceProblem.ALERTS_FAILING);
        } else {
            file.publish(ServiceProblem.ALERTS_FAILING, text);
        }
    }

    private void watch() {
        for (boolean isFirst = true; ; isFirst = false) {
            try {
                if (isFirst) {
                    settings = AlertSettings.parse(
                            AlertSettings.LOCAL_COPY, host.files().bytes(AlertSettings.LOCAL_COPY));
                    applySettings();
                } else {
                    host.time().pause(PAUSE);
                }
                followSharedFile();
                settingsProblem = "";
            } catch (InterruptedIOException e) {
                settingsProblem = "changes of the targets are no longer noticed; restart quorate-api";
                return;
            } catch (IOException | RuntimeException e) {
                settingsProblem = OperationException.of(e).text();
            }
        }
    }

    /** An invalid file leaves the last valid targets in force. */
    private void followSharedFile() throws IOException {
        byte[] content = readSharedFile().orElse(null);
        if (content != null) {
            settings = AlertSettings.parse(AlertSettings.SHARED, content);
        }
        applySettings();
        if (content != null && !Arrays.equals(content, host.files().bytes(AlertSettings.LOCAL_COPY))) {
            LedgerFile.replacePrivately(AlertSettings.LOCAL_COPY, content);
        }
    }

    /** Returns no bytes for a file that is known to be absent, and nothing if /etc/pve cannot tell. */
    private Optional<byte[]> readSharedFile() {
        try {
            // The bare mount point lacks the file too, and a mount can come or go during the read.
            boolean wasQuorate = settings.isPresent() && host.etcPve().isQuorate();
            byte[] content = host.files().bytes(AlertSettings.SHARED);
            if (content.length > 0) {
                members = host.etcPve().members();
            }
            return content.length > 0 || (wasQuorate && host.etcPve().isQuorate())
                    ? Optional.of(content)
                    : Optional.empty();
        } catch (IOException reportedByTheDoctor) {
            return Optional.empty();
        }
    }

    private void applySettings() throws IOException {
        AlertLoop running = loop;
        if (running != null && (settings.isEmpty() || !running.continuesWith(host.name(), settings.get()))) {
            running.stop();
            loop = null;
        }
        if (loop == null && settings.isPresent()) {
            AlertLoop next = new AlertLoop(host.name(), settings.get(), cluster, () -> members, log);
            next.start();
            loop = next;
        }
    }
}
