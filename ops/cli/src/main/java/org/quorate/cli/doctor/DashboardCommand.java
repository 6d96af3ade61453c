package org.quorate.cli.doctor;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.agent.ReadOnlyHttpServer;
import org.quorate.cli.command.CommandFailure;
import org.quorate.cli.command.ExitCode;
import org.quorate.cli.selection.DiagnosisTargetOptions;
import org.quorate.diagnosis.probe.NodeFactsCollector;
import org.quorate.diagnosis.transport.ClusterFactsCollector;
import org.quorate.host.ApiSettings;
import org.quorate.posix.net.NameResolver;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate dashboard}: serves the dashboard on machines where Quorate does not serve port 8006. */
@Command(name = "dashboard", description = "Serve the dashboard and /metrics over plain HTTP, read-only, until Ctrl-C.")
public final class DashboardCommand implements Callable<Integer> {
    private static final Pattern ENDPOINT = Pattern.compile("(?<host>\\[[^\\]]+]|[^:\\[]+):(?<port>\\d{1,5})");
    private static final int LAST_PORT = 65_535;

    @Mixin
    private final DiagnosisTargetOptions diagnosisTargetOptions = new DiagnosisTargetOptions();

    @Option(
            names = "--listen",
            paramLabel = "ADDRESS:PORT",
            description = "Default 127.0.0.1:8016; port 0 picks a free port. There is no login:"
                    + " on another address than a loopback address, everybody sees the cluster's health,"
                    + " or everything if /etc/quorate/api.conf has 'login: none'.")
    private String listen = "127.0.0.1:8016";

    @Override
    public Integer call() throws CommandFailure, InterruptedException {
        Matcher endpoint = ENDPOINT.matcher(listen);
        if (!endpoint.matches() || Integer.parseInt(endpoint.group("port")) > LAST_PORT) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "--listen takes ADDRESS:PORT, such as 127.0.0.1:8016 or [::1]:8016; not '" + listen + "'");
        }
        String host;
        try {
            host = NameResolver.canonical(endpoint.group("host"));
        } catch (UnknownHostException malformed) {
            throw new CommandFailure("cannot listen on " + listen + ": " + malformed.getMessage());
        }
        InetSocketAddress address = new InetSocketAddress(host, Integer.parseInt(endpoint.group("port")));
        if (address.isUnresolved()) {
            throw new CommandFailure("cannot listen on " + listen + ": '" + host + "' resolves to no address");
        }
        boolean isPublic = !address.getAddress().isLoopbackAddress();
        boolean showsDetails = !isPublic || isOpenToEverybody();
        ClusterFactsCollector collector = diagnosisTargetOptions.surveyForViewers(showsDetails);
        NodeFactsCollector nodeFactsCollector = diagnosisTargetOptions.gatherer();
        try (ReadOnlyHttpServer server =
                new ReadOnlyHttpServer(address, showsDetails, collector, nodeFactsCollector::gatherForMetrics)) {
            System.out.println("http://" + host + ':' + server.address().getPort() + '/');
            System.out.flush();
            if (isPublic) {
                System.err.println("Anyone who can reach this address can see the cluster's "
                        + (showsDetails ? "names, addresses and logs" : "health") + ", unencrypted.");
            }
            // Wait until a signal terminates the process.
            Thread.currentThread().join();
        } catch (IOException e) {
            throw new CommandFailure(
                    "cannot listen on " + listen + ": " + e.getMessage() + "; choose another with --listen");
        }
        return ExitCode.OK;
    }

    private static boolean isOpenToEverybody() throws CommandFailure {
        try {
            ApiSettings settings = ApiSettings.read(ApiSettings.FILE);
            return settings.showsDetails() && settings.needsLogin().isEmpty();
        } catch (IOException e) {
            throw new CommandFailure(String.valueOf(e.getMessage()));
        }
    }
}
