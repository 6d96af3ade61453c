package org.quorate.ha.daemons.linux;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.quorate.base.VoteTenure;
import org.quorate.base.wire.SurrogateEscape;
import org.quorate.client.VoteInfo;
import org.quorate.config.VotingConfig;
import org.quorate.config.file.ConfDocument;
import org.quorate.config.file.ConfSyntaxException;
import org.quorate.config.key.ConfigKeyValues;
import org.quorate.config.key.QuorumConfigKeys;
import org.quorate.config.key.QuorumDeviceConfigKeys;
import org.quorate.config.key.TotemKeys;
import org.quorate.ha.HaException;
import org.quorate.ha.lease.FailoverTime;
import org.quorate.ha.lease.Roster;
import org.quorate.ha.spi.VoteStatus;
import org.quorate.ha.status.QuorumRelaxation;

/** Derives what the HA manager needs from the configured votes. A mistake in the configuration causes an {@link HaException}. */
final class HaVotes {
    private final VotingConfig config;
    private final List<VotingConfig.Node> nodes;

    HaVotes(VotingConfig config) {
        this.config = config;
        this.nodes = config.nodesWithId();
    }

    static HaVotes parse(String corosyncConf) {
        try {
            return new HaVotes(
                    VotingConfig.of(ConfDocument.parse("corosync.conf", SurrogateEscape.encode(corosyncConf))));
        } catch (ConfSyntaxException e) {
            throw new HaException(e.text(), e);
        }
    }

    /**
     * Compares what votequorum reports with the configuration.
     *
     * @param members the ids of the nodes in the ring
     */
    VoteStatus judge(Collection<Integer> members, VoteInfo reported) {
        requireNodes();
        return checked(() -> compare(members, reported));
    }

    private VoteStatus compare(Collection<Integer> members, VoteInfo reported) {
        long configured = 0;
        long present = 0;
        for (VotingConfig.Node node : nodes) {
            long votes = node.votes();
            configured += votes;
            present += members.contains(node.id()) ? votes : 0;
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

    /** Without {@code votes}, the device has those that its algorithm needs, unless votequorum reports more. */
    private long deviceVotes(long reported) {
        boolean isLastManStanding =
                config.text(QuorumDeviceConfigKeys.ALGORITHM).orElse("").equals("lms");
        long usual = Math.max(reported, isLastManStanding ? nodes.size() - 1 : 1);
        return config.text(QuorumConfigKeys.DEVICE_MODEL).isPresent()
                ? config.number(QuorumConfigKeys.DEVICE_VOTES, usual)
                : 0;
    }

    /**
     * Returns the nodes for the guards, or nothing if a minority or a half is meant to take over, which leases would prevent.
     *
     * @param resolver returns the numeric addresses of a link's name or address
     */
    Optional<Roster> roster(Function<String, List<String>> resolver) {
        requireNodes();
        return checked(() -> resolve(resolver));
    }

    private Optional<Roster> resolve(Function<String, List<String>> resolver) {
        if (config.relaxesMajority() || nodes.size() > Roster.MAX_MEMBERS) {
            return Optional.empty();
        }
        List<Roster.Member> members = new ArrayList<>();
        for (VotingConfig.Node node : nodes) {
            List<String> addresses = node.addresses().values().stream()
                    .flatMap(link -> resolver.apply(link).stream())
                    .distinct()
                    .toList();
            members.add(new Roster.Member(node.id(), node.name().orElse(""), node.votes(), addresses));
        }
        long device = deviceVotes(0);
        return Optional.of(new Roster(members, device, stallMillis(device > 0)));
    }

    /** Returns how long /etc/pve stalls after a failure: until both the ring and qnetd have evicted the unresponsive node. */
    private long stallMillis(boolean hasDevice) {
        ConfigKeyValues totem = ConfigKeyValues.ofNumbers(
                List.of(TotemKeys.TOKEN_MS, TotemKeys.TOKEN_COEFFICIENT_MS, TotemKeys.CONSENSUS_MS),
                key -> config.text(key).orElse(null),
                nodes.size());
        return Math.max(
                hasDevice ? FailoverTime.deviceMillisOf(config.number(QuorumConfigKeys.DEVICE_TIMEOUT_MS, 0)) : 0,
                totem.number(TotemKeys.TOKEN_MS) + totem.number(TotemKeys.CONSENSUS_MS));
    }

    /** Returns whether the node list has all of these ids. */
    boolean listsAll(Collection<Integer> members) {
        return checked(() -> nodes.stream().map(VotingConfig.Node::id).toList()).containsAll(members);
    }

    private void requireNodes() {
        HaException.require(!nodes.isEmpty(), "corosync.conf lists no node with a nodeid");
    }

    /** An option counts if it is in the file or in force, because the two differ until corosync has restarted. */
    private QuorumRelaxation relaxation(Set<VoteInfo.Flag> flags, boolean isLowered) {
        if (flags.contains(VoteInfo.Flag.TWO_NODE) || config.isOn(QuorumConfigKeys.TWO_NODE)) {
            return QuorumRelaxation.TWO_NODE;
        }
        if (flags.contains(VoteInfo.Flag.LAST_MAN_STANDING) || config.isOn(QuorumConfigKeys.LAST_MAN_STANDING)) {
            return QuorumRelaxation.LAST_MAN_STANDING;
        }
        if (flags.contains(VoteInfo.Flag.ALLOW_DOWNSCALE) || config.isOn(QuorumConfigKeys.ALLOW_DOWNSCALE)) {
            return QuorumRelaxation.ALLOW_DOWNSCALE;
        }
        return isLowered ? QuorumRelaxation.LOWERED_EXPECTED_VOTES : QuorumRelaxation.NONE;
    }

    private static <T> T checked(Supplier<T> reading) {
        try {
            return reading.get();
        } catch (IllegalArgumentException notANumber) {
            throw new HaException("corosync.conf: " + notANumber.getMessage(), notANumber);
        }
    }
}
