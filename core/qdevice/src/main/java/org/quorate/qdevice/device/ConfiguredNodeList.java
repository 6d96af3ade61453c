package org.quorate.qdevice.device;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import org.quorate.base.IpAddress;
import org.quorate.config.VotingConfig;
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
        // qnetd gets the nodes in the order of cmap.
        for (VotingConfig.Node node : VotingConfig.ofTexts(map.values()).nodes().stream()
                .filter(each -> each.nameOrAddress().isPresent())
                .sorted(Comparator.comparing(VotingConfig.Node::prefix))
                .toList()) {
            nodes.add(entry(map, node, countsNodes));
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

    private static QnetNodeListEntry entry(CmapSettingsReader map, VotingConfig.Node node, boolean needsOneVote)
            throws InvalidSettingException {
        try {
            int id = id(map, node);
            if (needsOneVote && node.votes() != 1) {
                throw new InvalidSettingException(
                        "50:50 split algorithm works only if all nodes have exactly 1 vote. Node "
                                + Integer.toUnsignedString(id) + " has " + node.votes() + " votes!");
            }
            return new QnetNodeListEntry(id, map.unsigned(node.prefix() + "datacenterid", 0), 0);
        } catch (IllegalArgumentException notANumber) {
            throw new InvalidSettingException(String.valueOf(notANumber.getMessage()));
        }
    }

    private static int id(CmapSettingsReader map, VotingConfig.Node node) throws InvalidSettingException {
        int id = node.id();
        if (id != 0) {
            return id;
        }
        IpAddress address = IpAddress.parseLikeLibc(node.addresses().getOrDefault(0, ""));
        if (address == null || address.isV6()) {
            throw new InvalidSettingException(node.prefix()
                    + "nodeid is missing, and cannot be derived because ring0_addr is not an IPv4 address");
        }
        return ByteBuffer.wrap(address.toBytes()).getInt()
                & (map.text("totem.clear_node_high_bit", "").equals("yes") ? Integer.MAX_VALUE : -1);
    }
}
