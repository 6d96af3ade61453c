package org.quorate.qdevice.device;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.quorate.base.IpAddress;
import org.quorate.qdevice.InvalidSettingException;
import org.quorate.qdevice.wire.QnetAlgorithmType;
import org.quorate.qdevice.wire.QnetNodeListEntry;

/** The node list of corosync.conf (spec 80 §8.2). */
record ConfiguredNodeList(List<QnetNodeListEntry> nodes, OptionalLong version) {
    static ConfiguredNodeList read(CmapSettingsReader map, QdeviceSettings settings) throws InvalidSettingException {
        boolean countsNodes = settings.algorithm == QnetAlgorithmType.FFSPLIT;
        if (countsNodes && map.unsigned("quorum.device.votes", 0) != 1) {
            throw new InvalidSettingException(
                    "50:50 split algorithm works only if quorum.device.votes configuration key is set to 1!");
        }
        List<QnetNodeListEntry> nodes = new ArrayList<>();
        for (String node : map.values().keySet().stream()
                .filter(key -> key.matches("nodelist\\.node\\.[0-9]+\\.(ring0_addr|name)"))
                .map(key -> key.substring(0, key.lastIndexOf('.') + 1))
                .distinct()
                .sorted()
                .toList()) {
            int id = id(map, node);
            int votes = countsNodes ? map.unsigned(node + "quorum_votes", 1) : 1;
            if (votes == 1) {
                nodes.add(new QnetNodeListEntry(id, map.unsigned(node + "datacenterid", 0), 0));

            } else {
                throw new InvalidSettingException(
                        "50:50 split algorithm works only if all nodes have exactly 1 vote. Node "
                                + Integer.toUnsignedString(id) + " has " + Integer.toUnsignedString(votes) + " votes!");
            }
        }
        if (nodes.isEmpty()) {
            throw new InvalidSettingException(
                    "No configured nodes found - configuration without node list is not supported");
        }
        String version = map.text("totem.config_version", "");
        return new ConfiguredNodeList(
                nodes,
                version.matches("[0-9]+")
                        ? OptionalLong.of(new BigInteger(version).longValue())
                        : OptionalLong.empty());
    }

    private static int id(CmapSettingsReader map, String node) throws InvalidSettingException {
        int id = map.unsigned(node + "nodeid", 0);
        if (id != 0) {
            return id;
        }
        IpAddress address = IpAddress.parseLikeLibc(map.text(node + "ring0_addr", ""));
        if (address == null || address.isV6()) {
            throw new InvalidSettingException(
                    node + "nodeid is missing, and cannot be derived because ring0_addr is not an IPv4 address");
        }
        return ByteBuffer.wrap(address.toBytes()).getInt()
                & (map.text("totem.clear_node_high_bit", "").equals("yes") ? Integer.MAX_VALUE : -1);
    }
}
