package org.quorate.diagnosis.probe;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.diagnosis.fact.PortFacts;
import org.quorate.host.ApiClient;

/** Makes a TLS handshake with an HTTPS port of this machine. A good result is reused for ten seconds. */
final class PortProbe {
    private static final Duration PAUSE = Duration.ofSeconds(10);
    private static final Duration PATIENCE = Duration.ofMillis(1200);

    /** A service that probes again and again can collect the result later, so mere load does not fail its handshake. */
    private static final Duration LONG_PATIENCE = Duration.ofSeconds(8);

    private static final String LISTEN = "0A";

    private record Target(String address, int port, long servicePid, boolean isSuspect) {}

    private @Nullable Target target;
    private @Nullable Future<PortFacts> running;
    private ProbeDeadline isRunningCurrent = ProbeDeadline.fixed(Duration.ZERO);
    private @Nullable PortFacts last;
    private ProbeDeadline holds = ProbeDeadline.fixed(Duration.ZERO);

    /**
     * Returns the result. If the handshake is not over by the deadline, it is a recent one, or {@link PortFacts#PENDING}.
     *
     * @param servicePid the main process of the service that should have the port; 0 if it has none
     * @param isSuspect whether another program may hold the port even if the handshake works
     */
    synchronized PortFacts read(
            String address, int port, long servicePid, boolean isSuspect, boolean isPatient, ProbeDeadline deadline) {
        Target wanted = new Target(address, port, servicePid, isSuspect);
        if (!wanted.equals(target)) {
            target = wanted;
            running = null;
            last = null;
        }
        if (last != null && last.works() && !holds.isOver()) {
            return last;
        }
        if (running == null || (running.isDone() && isRunningCurrent.isOver())) {
            isRunningCurrent = ProbeDeadline.fixed(LONG_PATIENCE.plus(PAUSE));
            running = ProbeDeadline.begin("handshake", () -> shakeHands(wanted, isPatient ? LONG_PATIENCE : PATIENCE));
        }
        try {
            last = deadline.await(running);
            holds = ProbeDeadline.fixed(PAUSE);
        } catch (ProbeDeadline.DeadlineExceededException late) {
            // An old success proves nothing about a port that is silent now.
            return last != null
                            && (!last.works() || !holds.less(-PAUSE.toMillis()).isOver())
                    ? last
                    : PortFacts.failed(address, port, PortFacts.Fault.PENDING, PortFacts.PENDING, "");
        } catch (IOException broken) {
            last = PortFacts.failed(address, port, PortFacts.Fault.HANDSHAKE, String.valueOf(broken.getMessage()), "");
        }
        running = null;
        return last;
    }

    private static PortFacts shakeHands(Target target, Duration patience) {
        try {
            X509Certificate certificate = certificate(target, ProbeDeadline.of(patience));
            return new PortFacts(
                    target.address,
                    target.port,
                    "",
                    target.isSuspect ? holder(target.port, target.servicePid) : "",
                    certificate.getIssuerX500Principal().getName(),
                    certificate.getNotAfter().toInstant().toEpochMilli(),
                    null);
        } catch (IOException e) {
            return PortFacts.failed(
                    target.address,
                    target.port,
                    PortFacts.Fault.HANDSHAKE,
                    Objects.requireNonNullElse(e.getMessage(), e.toString()),
                    holder(target.port, target.servicePid));
        }
    }

    /** The timeout of a socket is fixed, so the handshake is repeated if a rising load has moved the deadline. */
    private static X509Certificate certificate(Target target, ProbeDeadline deadline) throws IOException {
        while (true) {
            try {
                return ApiClient.certificateAt(target.address, target.port, deadline.expected(), deadline.expected());
            } catch (SocketTimeoutException late) {
                if (deadline.less(PATIENCE.toMillis() / 10).isOver()) {
                    throw late;
                }
            }
        }
    }

    /** Returns a program outside the service that listens on the port, or an empty string. */
    static String holder(int port, long servicePid) {
        String suffix = ":%04X".formatted(port);
        Set<String> sockets = Stream.of("tcp", "tcp6")
                .flatMap(table ->
                        ProcAndSysFiles.text(Path.of("/proc/net", table)).lines())
                .map(line -> line.strip().split(" +"))
                .filter(row -> row.length > 9 && row[1].endsWith(suffix) && row[3].equals(LISTEN))
                .map(row -> "socket:[" + row[9] + ']')
                .collect(Collectors.toSet());
        if (sockets.isEmpty()) {
            return "";
        }
        String service = Long.toString(servicePid);
        for (String pid : ProcAndSysFiles.names(Path.of("/proc"))) {
            Path process = Path.of("/proc", pid);
            if (Character.isDigit(pid.charAt(0))
                    && !pid.equals(service)
                    && ProcAndSysFiles.names(process.resolve("fd")).stream()
                            .anyMatch(fd -> sockets.contains(ProcAndSysFiles.target(process.resolve("fd", fd))))
                    && (servicePid == 0
                            || ProcAndSysFiles.number(ProcAndSysFiles.text(process.resolve("status")), "PPid")
                                    != servicePid)) {
                return ProcAndSysFiles.text(process.resolve("comm")) + " (process " + pid + ')';
            }
        }
        return "";
    }
}
