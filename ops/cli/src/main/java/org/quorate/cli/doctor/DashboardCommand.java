package org.quorate.cli.doctor;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.agent.PlainServer;
import org.quorate.cli.command.CommandFailure;
import org.quorate.cli.command.ExitCode;
import org.quorate.cli.target.Patient;
import org.quorate.diagnosis.gather.Gatherer;
import org.quorate.diagnosis.gather.Survey;
import org.quorate.posix.net.NameResolver;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate dashboard}: the page of port 8006, where that port is not ours. */
@Command(name = "dashboard", description = "Serve the dashboard and /metrics by plain HTTP, read-only, until Ctrl-C.")
public final class DashboardCommand implements Callable<Integer> {
    private static final Pattern ENDPOINT = Pattern.compile("(?<host>\\[[^\\]]+]|[^:\\[]+):(?<port>\\d{1,5})");
    private static final int LAST_PORT = 65_535;

    @Mixin
    private final Patient patient = new Patient();

    @Option(
            names = "--listen",
            paramLabel = "ADDRESS:PORT",
            description =
                    "Default 127.0.0.1:8016; port 0 takes a free one. There is no login: whoever reaches the address sees the cluster.")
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
        Survey survey = patient.survey();
        Gatherer gatherer = patient.gatherer();
        try (PlainServer server = new PlainServer(address, survey, () -> gatherer.gather(Gatherer.USUAL_BUDGET))) {
            System.out.println("http://" + host + ':' + server.address().getPort() + '/');
            System.out.flush();
            if (!address.getAddress().isLoopbackAddress()) {
                System.err.println(
                        "Whoever reaches this address sees the cluster's names, addresses and logs, unencrypted.");
            }
            // until a signal ends the process
            Thread.currentThread().join();
        } catch (IOException e) {
            throw new CommandFailure(
                    "cannot listen on " + listen + ": " + e.getMessage() + "; choose another with --listen");
        }
        return ExitCode.OK;
    }
}
