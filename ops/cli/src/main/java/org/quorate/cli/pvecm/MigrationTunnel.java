package org.quorate.cli.pvecm;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.BindException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.base.IpAddress;
import org.quorate.base.Subnet;
import org.quorate.ha.config.DatacenterConfig;
import org.quorate.host.Subprocess;
import org.quorate.management.OperationException;
import org.quorate.management.ValidatedParameters;
import org.quorate.management.host.EtcPve;
import org.quorate.management.linux.LinuxManagedHost;
import org.quorate.management.linux.LinuxNetwork;
import org.quorate.management.linux.LinuxProgramRunner;
import org.quorate.posix.net.InterfaceAddress;

/** {@code pvecm mtunnel} (spec 70 §1.11). */
final class MigrationTunnel {
    private static final int FIRST_PORT = 60000;
    private static final int PORTS = 50;
    private static final int ACCEPT_MILLIS = 600_000;

    private MigrationTunnel() {}

    static int run(PvecmSubcommand.Call call, TerminalConsole terminal) throws IOException {
        if (!LinuxManagedHost.INSTANCE.etcPve().isQuorate()) {
            terminal.print("no quorum");
        } else if (call.given().isOn("get_migration_ip")) {
            terminal.print(address(call.given()).map(ip -> "ip: '" + ip + "'").orElse("no ip"));
        } else if (call.given().isOn("run-command")) {
            return runCommand(address(call.given()).orElse(LinuxManagedHost.INSTANCE.address()), call.rest(), terminal);
        } else {
            terminal.print("tunnel online");
            String line = "";
            while (line != null && !line.equals("quit")) {
                line = terminal.nextLine();
            }
        }
        return 0;
    }

    /** Returns the migration network that this content of datacenter.cfg names, or an empty text. */
    static String configuredNetwork(String datacenterCfg) {
        // The HA status and the doctor report the faults of this file.
        String migration =
                DatacenterConfig.parse(datacenterCfg, _ -> {}).values().getOrDefault("migration", "");
        Matcher network = Pattern.compile("network=([^,\\s]+)").matcher(migration);
        return network.find() ? network.group(1) : "";
    }

    private static Optional<IpAddress> address(ValidatedParameters parameters) throws IOException {
        String network = parameters.has("migration_network")
                ? parameters.text("migration_network")
                : configuredNetwork(LinuxManagedHost.INSTANCE.files().text(EtcPve.ROOT.resolve(DatacenterConfig.PATH)));
        if (network.isEmpty()) {
            return Optional.empty();
        }
        Subnet subnet = Subnet.parse(network);
        List<IpAddress> found = LinuxManagedHost.INSTANCE.interfaces().stream()
                .map(InterfaceAddress::address)
                .filter(address -> subnet != null && subnet.contains(address))
                .distinct()
                .toList();
        if (found.size() != 1) {
            throw new OperationException("could not get migration ip: "
                    + (found.isEmpty()
                            ? "no IP address configured on local node"
                            : "multiple, different, IP address configured")
                    + " for network '" + network + "'");
        }
        return Optional.of(found.getFirst());
    }

    private static int runCommand(IpAddress address, List<String> command, TerminalConsole terminal)
            throws IOException {
        if (command.isEmpty()) {
            throw new OperationException("missing command");
        }
        try (Socket socket = accept(address, terminal)) {
            Process process = Subprocess.builder(command)
                    .inheritIO()
                    .redirectInput(ProcessBuilder.Redirect.PIPE)
                    .start();
            // Copy in a separate thread, because the command may exit before its input ends.
            Thread.ofPlatform().daemon().start(() -> {
                try {
                    socket.getInputStream().transferTo(new FlushingStream(process.getOutputStream()));
                    process.getOutputStream().close();
                } catch (IOException e) {
                    if (e instanceof SocketException && process.isAlive()) {
                        // Kill the command, so that it does not mistake a broken connection for the end of its input.
                        terminal.warn("the connection was lost: " + e.getMessage());
                        process.destroy();
                    }
                }
            });
            return LinuxProgramRunner.await(process);
        }
    }

    private static final class FlushingStream extends FilterOutputStream {
        FlushingStream(OutputStream out) {
            super(out);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            out.write(bytes, offset, length);
            out.flush();
        }
    }

    private static Socket accept(IpAddress address, TerminalConsole terminal) throws IOException {
        String reason = "";
        for (int port = FIRST_PORT; port < FIRST_PORT + PORTS; port++) {
            try (ServerSocket server = new ServerSocket(port, 1, LinuxNetwork.inet(address))) {
                terminal.print(address + "\n" + port);
                server.setSoTimeout(ACCEPT_MILLIS);
                return server.accept();
            } catch (BindException taken) {
                reason = String.valueOf(taken.getMessage());
            }
        }
        throw new OperationException("no port from " + FIRST_PORT + " upwards is free on " + address + ": " + reason);
    }
}
