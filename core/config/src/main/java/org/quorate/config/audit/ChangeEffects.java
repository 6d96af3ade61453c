package org.quorate.config.audit;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.quorate.base.IpAddress;
import org.quorate.config.ClusterConfiguration;
import org.quorate.config.key.Key;
import org.quorate.config.key.LinkKeys;
import org.quorate.config.key.QuorumKeys;
import org.quorate.config.key.TotemKeys;

/**
 * Determines what is needed to change one key in a running cluster. It uses the key's description and, for links, what
 * the transport allows.
 */
final class ChangeEffects {
    private static final Pattern ADDRESS = Pattern.compile("nodelist\\.node\\[(\\d+)]\\.ring(\\d)_addr");
    private static final Pattern OF_LINK = Pattern.compile("totem\\.interface\\.(\\d)\\..*");

    /** The effect and the note of a {@link Change}. */
    record Verdict(Change.Effect effect, String note) {
        static final Verdict RELOAD = new Verdict(Change.Effect.RELOAD, "");
    }

    private final ClusterConfiguration before;
    private final ClusterConfiguration after;

    ChangeEffects(ClusterConfiguration before, ClusterConfiguration after) {
        this.before = before;
        this.after = after;
    }

    Verdict of(String key, @Nullable Key described, boolean isDerived) {
        if (described == null) {
            return Verdict.RELOAD;
        }
        if (described.isIgnored()) {
            return new Verdict(Change.Effect.NONE, "");
        }
        if (described.equals(TotemKeys.TRANSPORT)) {
            return new Verdict(Change.Effect.RESTART_ALL, "");
        }
        if (described.equals(QuorumKeys.WAIT_FOR_ALL) && isDerived) {
            return new Verdict(Change.Effect.RELOAD, "follows two_node");
        }
        return switch (described.reload()) {
            case AT_ONCE -> Verdict.RELOAD;
            case STORED, FIXED -> new Verdict(Change.Effect.RESTART, "");
            case DEVICE_RESTART -> new Verdict(Change.Effect.RESTART, "only corosync-qdevice must be restarted");
            case BY_LINK -> ofLink(key, described);
        };
    }

    private Verdict ofLink(String key, Key described) {
        Matcher address = ADDRESS.matcher(key);
        if (address.matches()) {
            int id = Integer.parseUnsignedInt(address.group(1));
            int link = Integer.parseInt(address.group(2));
            Optional<IpAddress> old = addressOf(before, id, link);
            Optional<IpAddress> next = addressOf(after, id, link);
            return old.isPresent() && next.isPresent() && !old.equals(next)
                    ? new Verdict(
                            Change.Effect.REFUSED,
                            "the addresses of an existing link cannot change; use 'pvecm address change', which works through another link")
                    : Verdict.RELOAD;
        }
        Matcher link = OF_LINK.matcher(key);
        if (!link.matches() || !hasLink(before, link.group(1)) || !hasLink(after, link.group(1))) {
            return Verdict.RELOAD;
        }
        boolean isPort = described.equals(LinkKeys.MCASTPORT);
        return switch (before.transport()) {
            case KNET ->
                isPort
                        ? new Verdict(
                                Change.Effect.RESTART_ALL,
                                "or remove the link with one reload and add it again with the next")
                        : new Verdict(Change.Effect.NONE, "");
            case UDPU -> isPort ? Verdict.RELOAD : new Verdict(Change.Effect.NONE, "");
            case UDP ->
                new Verdict(described.equals(LinkKeys.TTL) ? Change.Effect.RESTART : Change.Effect.RESTART_ALL, "");
        };
    }

    private static Optional<IpAddress> addressOf(ClusterConfiguration cluster, int id, int link) {
        return cluster.members().stream()
                .filter(member -> member.nodeId() == id)
                .findFirst()
                .flatMap(member -> member.address(link));
    }

    private static boolean hasLink(ClusterConfiguration cluster, String number) {
        return cluster.knet().links().stream().anyMatch(link -> link.link() == Integer.parseInt(number));
    }
}
