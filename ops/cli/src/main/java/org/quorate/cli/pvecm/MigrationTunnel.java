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
import org.quorate.host.Subprocess;
import org.quorate.management.Given;
import org.quorate.management.Refusal;
import org.quorate.management.Subnet;
import org.quorate.management.host.EtcPve;
import org.quorate.management.linux.LinuxMachine;
import org.quorate.management.linux.LinuxNetwork;
import org.quorate.management.linux.LinuxPrograms;
import org.quorate.posix.net.InterfaceAddress;

/** {@code pvecm mtunnel} (spec 70 §1.11). */
final class MigrationTunnel {
    private static final int FIRST_PORT = 60000;
    private static final int PORTS = 50;
    private static final int ACCEPT_MILLIS = 600_000;

    private MigrationTunnel() {}

    static int run(Verb.Call call, Terminal terminal) throws IOException {
        if (!LinuxMachine.INSTANCE.etcPve().isQuorate()) {
            terminal.tell("no quorum");
        } else if (call.given().isOn("get_migration_ip")) {
            terminal.tell(address(call.given()).map(ip -> "ip: '" + ip + "'").orElse("no ip"));
        } else if (call.given().isOn("run-command")) {
            return runCommand(address(call.given()).orElse(LinuxMachine.INSTANCE.address()), call.rest(), terminal);
        } else {
            terminal.tell("tunnel online");
            String line = "";
            while (line != null && !line.equals("quit")) {
                line = terminal.nextLine();
            }
        }
        return 0;
    }

    private static Optional<IpAddress> address(Given given) throws IOException {
        Matcher configured = Pattern.compile("(?m)^migration:.*network=([^,\\s]+)")
                .matcher(LinuxMachine.INSTANCE.files().text(EtcPve.ROOT.resolve("datacenter.cfg")));
        String network = !given.has("migration_network") && configured.find()
                ? configured.group(1)
                : given.text("migration_network");
        if (network.isEmpty()) {
            return Optional.empty();
        }
        Subnet subnet = Subnet.parse(network);
        List<IpAddress> found = LinuxMachine.INSTANCE.interfaces().stream()
                .map(InterfaceAddress::address)
                .filter(address -> subnet != null && subnet.contains(address))
                .distinct()
                .toList();
        if (found.size() != 1) {
            throw new Refusal("could not get migration ip: "
                    + (found.isEmpty()
                            ? "no IP address configured on local node"
                            : "multiple, different, IP address configured")
                    + " for network '" + network + "'");
        }
        return Optional.of(found.getFirst());
    }

    private static int runCommand(IpAddress address, List<String> command, Terminal terminal) throws IOException {
        if (command.isEmpty()) {
            throw new Refusal("missing command");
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
            return LinuxPrograms.await(process);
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

    private static Socket accept(IpAddress address, Terminal terminal) throws IOException {
        String reason = "";
        for (int port = FIRST_PORT; port < FIRST_PORT + PORTS; port++) {
            try (ServerSocket server = new ServerSocket(port, 1, LinuxNetwork.inet(address))) {
                terminal.tell(address + "\n" + port);
                server.setSoTimeout(ACCEPT_MILLIS);
                return server.accept();
            } catch (BindException taken) {
                reason = String.valueOf(taken.getMessage());
            }
        }
        throw new Refusal("no port from " + FIRST_PORT + " upwards is free on " + address + ": " + reason);
    }
}
