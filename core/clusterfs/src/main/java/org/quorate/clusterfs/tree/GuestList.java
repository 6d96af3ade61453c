package org.quorate.clusterfs.tree;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.quorate.base.log.Level;
import org.quorate.clusterfs.log.Domain;
import org.quorate.clusterfs.log.LogSink;

/** Tracks on which node each guest is configured. A VMID is unique in the cluster (spec 60 §2.5). */
public final class GuestList {
    private static final TreePath NODES = TreePath.of("nodes");

    private final LogSink log;
    private TreeMap<Long, Guest> guests = new TreeMap<>();
    private int version;
    private int lastGuestVersion;

    GuestList(LogSink log) {
        this.log = log;
    }

    /** Returns a counter that grows with every change. It is local to this process. */
    public int version() {
        return version;
    }

    /** Returns the guests in ascending order of VMID. */
    public List<Guest> guests() {
        return List.copyOf(guests.values());
    }

    /** Returns the guest with this VMID, or null if there is none. */
    public @Nullable Guest guest(long vmid) {
        return guests.get(vmid);
    }

    /** Returns the entry at the path of a guest's configuration, or null. Parsing that path would take several times as long. */
    static @Nullable Entry fileOf(Guest guest, InodeTable table) {
        Entry entry = table.root();
        for (String name : new String[] {NODES.raw(), guest.node(), guest.type().directory(), guest.vmid() + ".conf"}) {
            entry = table.child(entry, FileName.ofRaw(name));
            if (entry == null) {
                return null;
            }
        }
        return entry;
    }

    /** Returns whether the path's VMID is in use on another node or for another type of guest. */
    boolean isTakenFor(GuestConfigPath path) {
        Guest guest = guests.get(path.vmid());
        return guest != null && !(guest.node().equals(path.node()) && guest.type() == path.type());
    }

    void register(GuestConfigPath path) {
        version++;
        guests.put(path.vmid(), fresh(path));
    }

    void remove(long vmid) {
        version++;
        guests.remove(vmid);
    }

    private Guest fresh(GuestConfigPath path) {
        return new Guest(path.vmid(), path.node(), path.type(), ++lastGuestVersion);
    }

    /** Rebuilds the list from the tree. Returns false if a VMID occurs twice. */
    boolean rebuild(InodeTable table) {
        boolean unique = true;
        TreeMap<Long, Guest> found = new TreeMap<>();
        Entry nodes = table.find(NODES);
        if (nodes != null) {
            for (Entry node : table.children(nodes)) {
                for (GuestType type : GuestType.values()) {
                    unique &= collect(table, node, type, found);
                }
            }
        }
        guests = found;
        version++;
        return unique;
    }

    private boolean collect(InodeTable table, Entry node, GuestType type, Map<Long, Guest> found) {
        Entry directory = node.isDirectory() ? table.child(node, FileName.of(type.directory())) : null;
        if (directory == null) {
            return true;
        }
        boolean unique = true;
        TreePath path = NODES.resolve(node.name()).resolve(directory.name());
        for (Entry file : table.children(directory)) {
            GuestConfigPath guest = file.isDirectory() ? null : GuestConfigPath.of(path.resolve(file.name()));
            if (guest != null && found.put(guest.vmid(), fresh(guest)) != null) {
                log.log(Domain.STATUS, Level.CRIT, "detected duplicate VMID " + guest.vmid());
                unique = false;
            }
        }
        return unique;
    }
}
