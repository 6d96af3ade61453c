package org.quorate.config.reading;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.quorate.config.cmap.Cmap;
import org.quorate.config.cmap.CmapType;

/**
 * The keys of one {@code nodelist.node.P} that Totem reads.
 *
 * @param nodeId the node id, or 0 if it is not configured
 * @param addresses the unresolved addresses by link number, which may be out of range
 */
record NodeListEntry(int position, int nodeId, @Nullable String name, SortedMap<Integer, String> addresses) {
    static final String PREFIX = "nodelist.node.";

    /** A cmap key of a node, split into position and name. */
    record Key(int position, String name) {
        static @Nullable Key parse(String key) {
            int dot = key.indexOf('.', PREFIX.length());
            int position = dot < 0 ? -1 : smallNumber(key.substring(PREFIX.length(), dot));
            return position < 0 ? null : new Key(position, key.substring(dot + 1));
        }

        /** Returns the N of {@code ringN_addr}, or -1 for any other key. */
        int link() {
            boolean address = name.startsWith("ring") && name.endsWith("_addr") && name.length() > 9;
            return address ? smallNumber(name.substring(4, name.length() - 5)) : -1;
        }
    }

    /** Returns all nodes in the order of the map, which differs from file order with more than ten nodes. */
    static List<NodeListEntry> all(Cmap map) {
        List<NodeListEntry> nodes = new ArrayList<>();
        for (String text : map.withPrefix(PREFIX).keySet()) {
            Key key = Key.parse(text);
            if (key != null && (nodes.isEmpty() || nodes.getLast().position != key.position)) {
                nodes.add(read(map, key.position));
            }
        }
        return nodes;
    }

    static String key(int position, String name) {
        return PREFIX + position + '.' + name;
    }

    private static NodeListEntry read(Cmap map, int position) {
        SortedMap<Integer, String> addresses = new TreeMap<>();
        for (String text : map.withPrefix(key(position, "ring")).keySet()) {
            Key key = Key.parse(text);
            String address = map.getString(text);
            if (key != null && address != null && key.link() >= 0) {
                addresses.put(key.link(), address);
            }
        }
        int nodeId = (int) map.getInteger(key(position, "nodeid"), CmapType.U32, 0);
        return new NodeListEntry(position, nodeId, map.getString(key(position, "name")), addresses);
    }

    /** Parses an unsigned decimal number below one million. Returns -1 for anything else. */
    static int smallNumber(String text) {
        if (text.isEmpty() || text.length() > 6) {
            return -1;
        }
        int value = 0;
        for (int i = 0; i < text.length(); i++) {
            int digit = text.charAt(i) - '0';
            if (digit < 0 || digit > 9) {
                return -1;
            }
            value = value * 10 + digit;
        }
        return value;
    }
}
