package org.quorate.ha.daemons.linux;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.base.VoteTenure;
import org.quorate.base.wire.SurrogateEscape;
import org.quorate.client.VoteInfo;
import org.quorate.config.file.ConfDocument;
import org.quorate.config.file.ConfSyntaxException;
import org.quorate.config.key.ConfigKeyValues;
import org.quorate.config.key.TotemKeys;
import org.quorate.ha.HaException;
import org.quorate.ha.lease.FailoverTime;
import org.quorate.ha.lease.Roster;
import org.quorate.ha.spi.VoteStatus;
import org.quorate.ha.status.QuorumRelaxation;

/** The votes as they are configured. Unlike votequorum's own numbers, no command changes these at run time. */
final class ConfiguredVotes {
    private static final int MAX_LINKS = 8;
    private static final String NODE = "nodelist.node.";

    private final Map<String, String> keys;

    /**
     * Takes the votes from a configuration.
     *
     * @param keys the values by their names in cmap
     */
    ConfiguredVotes(Map<String, String> keys) {
        this.keys = keys;
    }

    static ConfiguredVotes parse(String corosyncConf) {
        ConfDocument.Section root;
        try {
            root = ConfDocument.parse("corosync.conf", SurrogateEscape.encode(corosyncConf))
                    .root();
        } catch (ConfSyntaxException e) {
            throw new HaException(e.text(), e);
        }
        Map<String, String> keys = new HashMap<>();
        root.sections("totem").forEach(section -> flatten(section, "totem.", keys));
        root.sections("quorum").forEach(section -> flatten(section, "quorum.", keys));
        List<ConfDocument.Section> nodes = root.sections("nodelist").stream()
                .flatMap(list -> list.sections("node").stream())
                .toList();
        for (int i = 0; i < nodes.size(); i++) {
            flatten(nodes.get(i), NODE + i + '.', keys);
        }
        return new ConfiguredVotes(keys);
    }

    private static void flatten(ConfDocument.Section section, String prefix, Map<String, String> keys) {
        for (ConfDocument.Item item : section.items()) {
            if (item instanceof ConfDocument.Entry entry) {
                keys.put(prefix + entry.key(), entry.value());
            } else if (item instanceof ConfDocument.Section inner) {
                flatten(inner, prefix + inner.name() + '.', keys);
            }
        }
    }

    /**
     * Compares what votequorum reports with the configuration.
     *
     * @param members the ids of the nodes in the ring
     */
    VoteStatus judge(Collection<Integer> members, VoteInfo reported) {
        long configured = 0;
        long present = 0;
        List<String> nodes = nodePrefixes();
        if (nodes.isEmpty()) {
            throw new HaException("corosync.conf lists no node with a nodeid");
        }
        for (String node : nodes) {
            long votes = number(node + "quorum_votes", 1);
            configured += votes;
            present += members.contains((int) number(node + "nodeid", 0)) ? votes : 0;
        }
        long device = deviceVotes(reported.deviceVotes());
        long cast = reported.flags().contains(VoteInfo.Flag.DEVICE_CAST_VOTE) ? device : 0;
        configured += device;
        present += cast;
        // Raising a member's votes at run time lowers the quorum just as 'pvecm expected' does.
        long surplus = Math.max(0, reported.totalVotes() - present);
        boolean isLowered = 2 * (reported.quorum() - surplus) <= configured;
        return new VoteStatus(
                configured,
                Math.min(present, reported.totalVotes()),
                relaxation(reported.flags(), isLowered),
                cast,
                VoteTenure.NONE);
    }

    private long deviceVotes(long reported) {
        boolean isLastManStanding = "lms".equals(keys.get("quorum.device.net.algorithm"));
        long usual = Math.max(reported, isLastManStanding ? nodePrefixes().size() - 1 : 1);
        return keys.containsKey("quorum.device.model") ? number("quorum.device.votes", usual) : 0;
    }

    /**
     * Returns the nodes for the guards, or nothing if a minority or a half is meant to take over, which leases would prevent.
     *
     * @param resolver returns the numeric addresses of a link's name or address
     */
    Optional<Roster> roster(Function<String, List<String>> resolver) {
        List<String> nodes = nodePrefixes();
        if (nodes.isEmpty()) {
            throw new HaException("corosync.conf lists no node with a nodeid");
        }
        boolean isRelaxed = Stream.of("last_man_standing", "allow_downscale", "auto_tie_breaker")
                .anyMatch(option -> number("quorum." + option, 0) != 0);
        if (isRelaxed || nodes.size() > Roster.MAX_MEMBERS || (number("quorum.two_node", 0) != 0 && nodes.size() > 2)) {
            return Optional.empty();
        }
        List<Roster.Member> members = new ArrayList<>();
        for (String node : nodes) {
            List<String> addresses = IntStream.range(0, MAX_LINKS)
                    .mapToObj(link -> keys.get(node + "ring" + link + "_addr"))
                    .filter(Objects::nonNull)
                    .flatMap(link -> resolver.apply(link).stream())
                    .distinct()
                    .toList();
            members.add(new Roster.Member(
                    (int) number(node + "nodeid", 0),
                    keys.getOrDefault(node + "name", ""),
                    number(node + "quorum_votes", 1),
                    addresses));
        }
        long device = deviceVotes(0);
        return Optional.of(new Roster(members, device, stallMillis(nodes.size(), device > 0)));
    }

    /** Returns how long /etc/pve stalls after a failure: until both the ring and qnetd have evicted the unresponsive node. */
    private long stallMillis(int nodes, boolean hasDevice) {
        ConfigKeyValues totem;
        try {
            totem = ConfigKeyValues.ofNumbers(
                    List.of(TotemKeys.TOKEN_MS, TotemKeys.TOKEN_COEFFICIENT_MS, TotemKeys.CONSENSUS_MS),
                    key -> keys.get(key.path()),
                    nodes);
        } catch (IllegalArgumentException e) {
            throw new HaException("corosync.conf: " + e.getMessage(), e);
        }
        return Math.max(
                hasDevice ? FailoverTime.deviceMillisOf(number("quorum.device.timeout", 0)) : 0,
                totem.number(TotemKeys.TOKEN_MS) + totem.number(TotemKeys.CONSENSUS_MS));
    }

    /** Returns whether the node list has all of these ids. */
    boolean listsAll(Collection<Integer> members) {
        return nodePrefixes().stream()
                .map(node -> (int) number(node + "nodeid", 0))
                .toList()
                .containsAll(members);
    }

    private List<String> nodePrefixes() {
        return keys.keySet().stream()
                .filter(key -> key.startsWith(NODE) && key.endsWith(".nodeid"))
                .map(key -> key.substring(0, key.length() - "nodeid".length()))
                .toList();
    }

    /** An option counts if it is in the file or in force, because the two differ until corosync has restarted. */
    private QuorumRelaxation relaxation(Set<VoteInfo.Flag> flags, boolean isLowered) {
        if (flags.contains(VoteInfo.Flag.TWO_NODE) || number("quorum.two_node", 0) != 0) {
            return QuorumRelaxation.TWO_NODE;
        }
        if (flags.contains(VoteInfo.Flag.LAST_MAN_STANDING) || number("quorum.last_man_standing", 0) != 0) {
            return QuorumRelaxation.LAST_MAN_STANDING;
        }
        if (flags.contains(VoteInfo.Flag.ALLOW_DOWNSCALE) || number("quorum.allow_downscale", 0) != 0) {
            return QuorumRelaxation.ALLOW_DOWNSCALE;
        }
        return isLowered ? QuorumRelaxation.LOWERED_EXPECTED_VOTES : QuorumRelaxation.NONE;
    }

    private long number(String key, long absent) {
        String value = keys.get(key);
        try {
            return value == null ? absent : Integer.toUnsignedLong(Integer.parseUnsignedInt(value));
        } catch (NumberFormatException e) {
            throw new HaException("corosync.conf: " + key + " is '" + value + "', which is not a number", e);
        }
    }
}
