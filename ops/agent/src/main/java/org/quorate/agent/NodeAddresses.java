package org.quorate.agent;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.base.IpAddress;
import org.quorate.base.wire.SurrogateEscape;
import org.quorate.ha.store.Members;
import org.quorate.management.OperationException;
import org.quorate.management.conf.EditableCorosyncConf;
import org.quorate.management.host.EtcPve;
import org.quorate.management.linux.LinuxManagedHost;

/**
 * Tracks the addresses of all nodes in corosync.conf. They are extracted line by line, and none is dropped while the
 * file cannot be parsed, because a broken file must not make the node that could report it unreachable. Only one thread
 * may call {@link #update}.
 */
final class NodeAddresses {
    private static final Pattern ADDRESS = Pattern.compile("(?m)^\\s*ring[0-7]_addr\\s*:\\s*(\\S+)");
    private static final Duration RESOLVE_EVERY = Duration.ofMinutes(1);

    private final Path file;
    private final TimeLimitedPveRead reading = new TimeLimitedPveRead(this::readMembers);
    private volatile List<IpAddress> ofNames = List.of();
    /** The addresses of each host in the file. A name keeps its earlier addresses, as it does in a running corosync. */
    private final Map<String, Set<IpAddress>> known = new HashMap<>();

    private String lastText = "";
    private boolean hasNames;
    private boolean hasUnresolved;
    private long resolvedNanos = System.nanoTime();
    private volatile Set<IpAddress> all = Set.of();

    NodeAddresses(Path file) {
        this.file = file;
    }

    /** Returns whether this is the address of a link or of a node's name. Any thread may call this. */
    boolean contains(InetAddress address) {
        IpAddress wanted = IpAddress.ofBytes(address.getAddress());
        return Stream.concat(all.stream(), ofNames.stream()).anyMatch(wanted::isSameAddress);
    }

    /** Reads the addresses of the nodes' names, from which they ask on Proxmox VE. They are kept while /etc/pve is not mounted. */
    void updateNames() {
        boolean _ = reading.await(TimeLimitedPveRead.USUAL_TIMEOUT);
    }

    private void readMembers() {
        ofNames = ofMembers().orElse(ofNames);
    }

    private static Optional<List<IpAddress>> ofMembers() {
        try {
            byte[] file = LinuxManagedHost.INSTANCE.files().read(EtcPve.MEMBERS);
            return Optional.of(Members.parseOrNone(SurrogateEscape.decode(file)).addresses().values().stream()
                    .flatMap(address -> Stream.ofNullable(IpAddress.parse(address)))
                    .toList());
        } catch (IOException away) {
            return Optional.empty();
        }
    }

    /** Returns the addresses of the links as of the last update. Any thread may call this. */
    Set<IpAddress> all() {
        return all;
    }

    /** Returns whether {@link #update} has work even if the file is unchanged. */
    boolean needsResolving() {
        return hasUnresolved || (hasNames && System.nanoTime() - resolvedNanos >= RESOLVE_EVERY.toNanos());
    }

    void update() throws IOException {
        String text = LinuxManagedHost.INSTANCE.files().text(file);
        if (text.equals(lastText) && !needsResolving()) {
            return;
        }
        List<String> hosts =
                ADDRESS.matcher(text).results().map(found -> found.group(1)).toList();
        if (isWhole(text)) {
            known.keySet().retainAll(hosts);
        }
        for (String host : hosts) {
            Set<IpAddress> addresses = known.computeIfAbsent(host, _ -> new HashSet<>());
            LinuxManagedHost.INSTANCE.resolve(host).ifPresent(addresses::add);
        }
        all = known.values().stream().flatMap(Set::stream).collect(Collectors.toUnmodifiableSet());
        hasNames = hosts.stream().anyMatch(host -> IpAddress.parse(host) == null);
        hasUnresolved = known.containsValue(Set.of());
        lastText = text;
        resolvedNanos = System.nanoTime();
    }

    private boolean isWhole(String text) {
        try {
            EditableCorosyncConf _ = EditableCorosyncConf.parse(file.toString(), text.getBytes(UTF_8));
            return true;
        } catch (OperationException broken) {
            return false;
        }
    }
}
