package org.quorate.ha.daemons.linux;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.quorate.ha.HaException;
import org.quorate.ha.lease.Roster;
import org.quorate.ha.placement.RrdFigures;
import org.quorate.ha.spi.ClusterFileSystem;
import org.quorate.ha.spi.ClusterView;
import org.quorate.ha.spi.LoadFigures;
import org.quorate.ha.spi.VoteStatus;
import org.quorate.ha.status.QuorumRelaxation;
import org.quorate.ha.store.Members;
import org.quorate.posix.net.NameResolver;

/** The cluster as the generated files of pmxcfs and votequorum show it. It needs nothing that only Quorate's daemons offer. */
public final class PveClusterView implements ClusterView {
    private static final String COROSYNC_CONF = "corosync.conf";

    private final String node;
    private final ClusterFileSystem files;
    private final BooleanSupplier quorate;
    private final @Nullable Path clientSockets;
    private final StatusService status;
    private final ConfiguredRoster roster = new ConfiguredRoster(name -> NameResolver.resolve(name));

    // The LRM's workers read these too.
    private volatile SortedMap<String, Boolean> members = Collections.emptySortedMap();
    private volatile Map<String, String> guestHomes = Map.of();

    /**
     * Creates a view that knows no node until it is refreshed.
     *
     * @param quorate tells whether the file system has quorum
     * @param clientSockets the directory of the cluster daemon's sockets, or null for the daemon of this machine
     */
    public PveClusterView(
            String node,
            ClusterFileSystem files,
            BooleanSupplier quorate,
            @Nullable Path clientSockets,
            StatusService status) {
        this.node = node;
        this.files = files;
        this.quorate = quorate;
        this.clientSockets = clientSockets;
        this.status = status;
    }

    @Override
    public String localNode() {
        return node;
    }

    @Override
    public void refresh() {
        SortedMap<String, Boolean> nodes = readMembers().presence();
        SortedMap<String, String> homes = new TreeMap<>();
        JsonNode guests = JsonDocuments.object(".vmlist", generated(".vmlist")).path("ids");
        for (Map.Entry<String, JsonNode> guest : guests.properties()) {
            String type = guest.getValue().path("type").asText().equals("qemu") ? "vm:" : "ct:";
            homes.put(type + guest.getKey(), guest.getValue().path("node").asText());
        }
        members = Collections.unmodifiableSortedMap(nodes);
        guestHomes = Collections.unmodifiableMap(homes);
    }

    private Members readMembers() {
        Members file;
        try {
            file = Members.parse(generated(Members.FILE));
        } catch (IOException malformed) {
            throw new HaException(String.valueOf(malformed.getMessage()), malformed);
        }
        String name = file.localNode();
        if (!name.equals(node)) {
            throw new HaException("the cluster file system calls this node '" + name + "' and not '" + node
                    + "'; restart pve-cluster and quorate-ha after a change of the host name");
        }
        // In local mode the file system is writable, but its locks mean nothing to the other nodes.
        if (file.nodes().isEmpty() && files.modificationTime(COROSYNC_CONF).isPresent()) {
            throw new HaException("the cluster file system is in local mode, or has not reached corosync yet");
        }
        return file;
    }

    private String generated(String name) {
        return files.read(name).orElseThrow(() -> new HaException(name + " is missing"));
    }

    @Override
    public boolean isQuorate() {
        try {
            // This fails in local mode, where the file system claims to have quorum.
            Members _ = readMembers();
            return quorate.getAsBoolean();
        } catch (HaException unknown) {
            return false;
        }
    }

    @Override
    public SortedMap<String, Boolean> members() {
        return members;
    }

    @Override
    public Map<String, String> guestHomes() {
        return guestHomes;
    }

    @Override
    public VoteStatus votes() {
        if (readMembers().nodes().isEmpty()) {
            return new VoteStatus(1, 1, QuorumRelaxation.NONE);
        }
        return VoteQuery.run(clientSockets, files.read(COROSYNC_CONF));
    }

    @Override
    public Optional<Roster> roster() {
        return files.read(COROSYNC_CONF).flatMap(roster::of);
    }

    @Override
    public Optional<String> version(String of) {
        return status.nodeValue(of, "kv/version-info")
                .map(text -> JsonDocuments.object("version-info of " + of, text)
                        .path("version")
                        .asText())
                .filter(version -> !version.isEmpty());
    }

    @Override
    public LoadFigures loadFigures(String scheduler) {
        RrdFigures rrd = new RrdFigures(files.read(".rrd").orElse(""), members.keySet(), guestHomes);
        return switch (scheduler) {
            case "static" -> new LoadReader(rrd, members.keySet(), guestHomes).configured(status);
            case "dynamic" -> rrd.measured();
            default -> new LoadFigures(Map.of(), Map.of(), rrd.runningGuests());
        };
    }
}
