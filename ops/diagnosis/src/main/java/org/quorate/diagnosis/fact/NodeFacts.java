package org.quorate.diagnosis.fact;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One node as it sees itself. It has no secret in it.
 *
 * @param nodeId as the node believes, unsigned; 0 if it cannot tell
 * @param version of the Quorate that has gathered this
 * @param takenMs by the node's clock, since 1970
 * @param conf {@code null} if there is no corosync.conf, or it is unknown
 * @param ring {@code null} if no engine answers; if one is there, {@code unknown} has {@link #RING}
 * @param programs those of {@link Program#ENGINE} and {@link Program#FILES} that run
 * @param units those that systemd has; none without systemd
 * @param rules gathered only while a link is down or loses packets
 * @param tree {@code null} on a node without the cluster file system, or if it is unknown
 * @param device {@code null} without a quorum device
 * @param events the oldest first
 * @param log the last lines of the engine, the oldest first
 * @param unknown what could not be found out, with the reason
 */
public record NodeFacts(
        long nodeId,
        String host,
        String version,
        long takenMs,
        @Nullable Conf conf,
        @Nullable Ring ring,
        List<Program> programs,
        List<Unit> units,
        List<Adapter> adapters,
        List<Echo> echoes,
        List<FilterRule> rules,
        List<Disk> disks,
        @Nullable Machine machine,
        @Nullable Tree tree,
        @Nullable QuorumDevice device,
        List<Event> events,
        List<LogLine> log,
        Map<String, String> unknown) {
    public static final String RING = "the engine's state";
    public static final String CONF = "corosync.conf";
    public static final String PROGRAMS = "processes";
    public static final String HISTORY = "the history";
    public static final String UNITS = "the services";
    public static final String TREE = "the cluster file system";

    /** The reason for what has not answered. */
    public static final String LATE = "no answer in time";

    /** Of a node about which nothing could be found out. */
    public static NodeFacts unknown(String host, long nowMs, String reason) {
        return new NodeFacts(
                0,
                host,
                "",
                nowMs,
                null,
                null,
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                null,
                null,
                null,
                List.of(),
                List.of(),
                Map.of(RING, reason, CONF, reason, PROGRAMS, reason));
    }

    /** What the engine runs with; without one, what it would start with. */
    public Settings settings() {
        return ring != null ? ring.settings() : written();
    }

    /** What corosync.conf says; nothing if there is none. */
    public Settings written() {
        return conf != null ? conf.settings() : Settings.NONE;
    }

    public Optional<Program> program(String name) {
        return programs.stream().filter(each -> each.name().equals(name)).findFirst();
    }

    /** @param name without {@code .service} */
    public Optional<Unit> unit(String name) {
        return units.stream().filter(each -> each.name().equals(name)).findFirst();
    }

    /** Also if systemd has not answered. */
    public boolean mayHaveUnit(String name) {
        return unit(name).isPresent() || unknown.containsKey(UNITS);
    }

    /** The links to other nodes; none if the engine does not answer. */
    public List<Link> links() {
        return ring == null ? List.of() : ring.links();
    }

    public Optional<Link> link(long node, int link) {
        return links().stream()
                .filter(each -> each.node() == node && each.link() == link)
                .findFirst();
    }

    public Optional<Echo> echo(long node, int link) {
        return echoes.stream()
                .filter(each -> each.node() == node && each.link() == link)
                .findFirst();
    }

    /** Numeric, on a link, as this node understands it; empty if that is not known. */
    public String addressOf(long node, int link) {
        String running = links().stream()
                .filter(each -> each.link() == link && (each.node() == node || node == nodeId))
                .map(each -> each.node() == node ? each.remote() : each.local())
                .findFirst()
                .orElse("");
        String listed =
                settings().node(node).map(each -> each.addresses().get(link)).orElse("");
        return !running.isEmpty()
                ? running
                : conf == null ? listed : conf.resolved().getOrDefault(listed, listed);
    }

    /** The interface that has this node's address on a link. */
    public Optional<Adapter> adapter(int link) {
        String own = addressOf(nodeId, link);
        return adapters.stream()
                .filter(each -> each.addresses().containsKey(own))
                .findFirst();
    }

    public boolean isQuorate() {
        return ring != null && ring.quorate();
    }

    /** The events of one kind that are younger than so long. */
    public List<Event> recent(Event.Kind kind, Duration within) {
        return events.stream()
                .filter(each -> each.kind() == kind && takenMs - each.atMs() < within.toMillis())
                .toList();
    }
}
