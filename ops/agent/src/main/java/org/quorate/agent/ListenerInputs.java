package org.quorate.agent;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.quorate.host.ApiSettings;
import org.quorate.host.ChangeDetector;
import org.quorate.host.HostName;
import org.quorate.host.StandardPaths;
import org.quorate.management.host.EtcPve;
import org.quorate.management.keys.ClusterCertificates;

/** Watches everything on this machine that {@link HttpsListeners#update} depends on. Only one thread may use it. */
final class ListenerInputs {
    static final Path HOSTS = Path.of("/etc/hosts");

    private final UnaryOperator<Path> locate;
    private final Duration timeout;
    private final Path hostNameFile;
    private final Path membersFile;
    private final ChangeDetector machine;
    private final TimeLimitedPveRead reading = new TimeLimitedPveRead(this::pollTree);
    private final AtomicBoolean hasTreeChanged = new AtomicBoolean();
    private volatile ChangeDetector tree = new ChangeDetector();
    private String hostName = "";

    ListenerInputs() {
        this(UnaryOperator.identity(), TimeLimitedPveRead.USUAL_TIMEOUT);
    }

    /**
     * @param locate returns where the file with a standard path is
     * @param timeout how long to wait for /etc/pve
     */
    ListenerInputs(UnaryOperator<Path> locate, Duration timeout) {
        this.locate = locate;
        this.timeout = timeout;
        hostNameFile = locate.apply(HostName.FILE);
        membersFile = locate.apply(EtcPve.MEMBERS);
        machine = watch(
                ApiSettings.FILE,
                ApiSettings.PVEPROXY_DEFAULTS,
                StandardPaths.PVEPROXY,
                StandardPaths.COROSYNC_CONF,
                HOSTS);
    }

    private ChangeDetector watch(Path... files) {
        return new ChangeDetector(Stream.of(files).map(locate).toArray(Path[]::new));
    }

    /** Returns whether anything may have changed since the last call. It never waits long for /etc/pve. */
    boolean mayHaveChanged() {
        try {
            String name = read(hostNameFile);
            if (!name.equals(hostName)) {
                hostName = name;
                String node = HostName.withoutDomain(name.strip());
                tree = watch(ClusterCertificates.customCertificate(node), ClusterCertificates.nodeCertificate(node));
            }
            boolean hasMachineChanged = machine.isDue(List.of(name, ownAddresses()));
            boolean _ = reading.await(timeout);
            return hasTreeChanged.getAndSet(false) || hasMachineChanged;
        } catch (IOException reportedByTheUpdate) {
            return true;
        }
    }

    private void pollTree() {
        if (tree.isDue(members())) {
            hasTreeChanged.set(true);
        }
    }

    private String members() {
        try {
            return read(membersFile);
        } catch (IOException notMounted) {
            return "";
        }
    }

    /** Reads a generated file, which has no modification time. Files.readString would also ask for its size. */
    private static String read(Path file) throws IOException {
        try (InputStream in = new FileInputStream(file.toString())) {
            StringBuilder text = new StringBuilder();
            byte[] part = new byte[4096];
            for (int length = in.read(part); length > 0; length = in.read(part)) {
                text.append(new String(part, 0, length, ISO_8859_1));
            }
            return text.toString();
        }
    }

    private static List<InetAddress> ownAddresses() throws IOException {
        List<InetAddress> addresses = new ArrayList<>();
        for (NetworkInterface each : Collections.list(NetworkInterface.getNetworkInterfaces())) {
            addresses.addAll(Collections.list(each.getInetAddresses()));
        }
        return addresses;
    }
}
