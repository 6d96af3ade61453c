package org.quorate.diagnosis.finding;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.quorate.base.Subnet;
import org.quorate.diagnosis.fact.ConfigFileFacts;
import org.quorate.diagnosis.fact.CorosyncSettings;
import org.quorate.diagnosis.fact.InterfaceFacts;
import org.quorate.diagnosis.fact.NetworkFacts;
import org.quorate.diagnosis.fact.NetworkFacts.Device;
import org.quorate.diagnosis.fact.NetworkFacts.Flow;
import org.quorate.diagnosis.fact.NetworkFacts.Route;
import org.quorate.diagnosis.fact.NetworkFacts.Traffic;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.RingFacts;
import org.quorate.diagnosis.finding.AffectedComponent.Part;

/**
 * One link from a node that has answered to another node, with what both ends know about it.
 *
 * @param peer the node with the id {@code to}; {@code null} if it did not answer
 */
public record LinkPath(
        RespondingNode from, long to, int link, @Nullable RespondingNode peer) {
    private static final int PING_SLACK_MS = 100;

    /** Returns the paths of all nodes that have answered. */
    public static List<LinkPath> all(DoctorCheckContext exam) {
        return exam.nodes().stream().flatMap(node -> of(exam, node).stream()).toList();
    }

    public static List<LinkPath> of(DoctorCheckContext exam, RespondingNode node) {
        List<LinkPath> paths = new ArrayList<>();
        for (CorosyncSettings.ConfiguredNode other : node.facts().settings().nodes()) {
            if (other.id() != node.id() && other.id() != node.facts().nodeId()) {
                RespondingNode peer = exam.nodes().stream()
                        .filter(each -> each.id() == other.id())
                        .findFirst()
                        .orElse(null);
                other.addresses().keySet().forEach(link -> paths.add(new LinkPath(node, other.id(), link, peer)));
            }
        }
        return paths;
    }

    public static List<LinkPath> of(DoctorCheckContext exam, RespondingNode node, int link) {
        return of(exam, node).stream().filter(path -> path.link == link).toList();
    }

    /** Returns the paths that match, in one list for each node and link. */
    public static Collection<List<LinkPath>> grouped(DoctorCheckContext exam, Predicate<LinkPath> matches) {
        return byLink(all(exam).stream().filter(matches).toList());
    }

    /** Reports the paths that match, with one finding for each node and link. */
    public static void report(
            DoctorCheckContext exam,
            Predicate<LinkPath> matches,
            Function<LinkPath, Observation> observe,
            Consumer<List<LinkPath>> describe) {
        exam.reportTogether(
                all(exam).stream().filter(matches).toList(),
                observe,
                paths -> byLink(paths).forEach(describe));
    }

    private static Collection<List<LinkPath>> byLink(List<LinkPath> paths) {
        return paths.stream()
                .collect(Collectors.groupingBy(
                        path -> path.from.id() + "/" + path.link, LinkedHashMap::new, Collectors.toList()))
                .values();
    }

    /** Returns the same link as the other end sees it. */
    public Optional<LinkPath> reverse() {
        return Optional.ofNullable(peer).map(other -> new LinkPath(other, from.id(), link, from));
    }

    public String source() {
        return from.facts().addressOf(from.facts().nodeId(), link);
    }

    public String destination() {
        return from.facts().addressOf(to, link);
    }

    public long port() {
        return from.facts().settings().port(link);
    }

    public NetworkFacts network() {
        return NetworkFacts.of(from.facts());
    }

    /** The node looks up the address in its corosync.conf, so the route is unknown if corosync still uses another. */
    public Optional<Route> route() {
        ConfigFileFacts conf = from.facts().conf();
        String written = from.facts()
                .written()
                .node(to)
                .map(node -> node.addresses().get(link))
                .orElse("");
        boolean isEdited =
                conf != null && !conf.resolved().getOrDefault(written, written).equals(destination());
        return isEdited ? Optional.empty() : network().route(to, link);
    }

    /** Returns the name of the interface that has the source address, or an empty string. */
    public String adapter() {
        return from.facts().adapter(link).map(InterfaceFacts::name).orElse("");
    }

    /**
     * Returns the interface that the link is meant to use, and the devices below it. In a routed mesh, that is the interface of the
     * route, because the address is on a loopback interface or on several interfaces.
     */
    public List<Device> stack() {
        String routed = route().map(Route::device).orElse("");
        boolean isMesh = network().device(adapter()).filter(Device::isLoopback).isPresent()
                || from.facts().adapters().stream()
                        .anyMatch(each ->
                                each.name().equals(routed) && each.addresses().containsKey(source()));
        return network().stack(isMesh && !routed.isEmpty() ? routed : adapter());
    }

    public boolean uses(String device) {
        return stack().stream().anyMatch(each -> each.name().equals(device));
    }

    /** Returns the VLAN id, or 0 if the packets are not tagged by a VLAN interface. */
    public int vlan() {
        return stack().stream().mapToInt(Device::vlan).max().orElse(0);
    }

    public boolean hasCarrier() {
        return from.facts()
                .adapter(link)
                .filter(each -> each.up() && each.carrier())
                .isPresent();
    }

    public Optional<Subnet> subnet() {
        return from.facts()
                .adapter(link)
                .flatMap(each ->
                        Subnet.parseAnyPrefix(source() + '/' + each.addresses().get(source())));
    }

    /** Returns whether the destination is in the subnet of the source address. */
    public boolean isOnLink() {
        return subnet().filter(each -> each.contains(destination())).isPresent();
    }

    /** Returns the MAC addresses that have answered for the destination on the link's interface. */
    public List<String> owners() {
        return network().ownersOf(destination());
    }

    /** Returns the name of the protocol that finds MAC addresses. */
    public String arp() {
        return destination().contains(":") ? "NDP" : "ARP";
    }

    public boolean pingWorks() {
        return from.facts().echo(to, link).filter(each -> each.answered() > 0).isPresent();
    }

    public boolean pingFails() {
        return from.facts()
                .echo(to, link)
                .filter(each -> each.sent() > 0 && each.answered() == 0)
                .isPresent();
    }

    /** Returns whether the link does not work, for another reason than that corosync is known not to run at one end. */
    public boolean isBroken() {
        RingFacts ring = from.facts().ring();
        boolean isDown = from.facts()
                .link(to, link)
                .map(each -> !each.connected())
                .orElse(ring == null || !ring.members().contains(to));
        return isDown
                && (pingFails()
                        || (ring != null && (peer == null || peer.facts().ring() != null)));
    }

    /** Returns whether corosync on this node is known to get the other node's packets. */
    public boolean hears() {
        return from.facts()
                .link(to, link)
                .filter(each -> each.connected() || Boolean.TRUE.equals(each.heard()))
                .isPresent();
    }

    /** Returns whether the other node's packets reach this machine, but corosync is known not to get them. */
    public boolean isUndelivered() {
        return received().stream().anyMatch(flow -> !flow.forOtherHost())
                && from.facts()
                        .link(to, link)
                        .filter(each -> !each.connected() && Boolean.FALSE.equals(each.heard()))
                        .isPresent();
    }

    /** Returns corosync's packets to the other node that were seen leaving. */
    public List<Flow> sent() {
        return udp(true, source(), destination());
    }

    /** Returns corosync's packets from the other node that were seen arriving. */
    public List<Flow> received() {
        return udp(false, destination(), source());
    }

    private List<Flow> udp(boolean outgoing, String sender, String receiver) {
        return network().flows().stream()
                .filter(flow -> flow.outgoing() == outgoing
                        && flow.source().equals(sender)
                        && flow.destination().equals(receiver)
                        && flow.destinationPort() == port())
                .toList();
    }

    /** Returns the other node's requests for this node's MAC address that were seen arriving. */
    public List<Flow> requestsReceived() {
        return network().flows().stream()
                .filter(flow -> !flow.isUdp()
                        && flow.source().equals(destination())
                        && flow.destination().equals(source()))
                .toList();
    }

    /** Returns whether the capture has lasted for one of knet's ping intervals, so that a packet that it lacks was not there. */
    public boolean isCaptureComplete() {
        Traffic traffic = network().traffic();
        long intervalMs = from.facts().settings().number("totem.interface." + link + ".knet_ping_interval");
        return traffic != null
                && intervalMs > 0
                && traffic.completeMs() >= intervalMs + PING_SLACK_MS
                && !from.facts()
                        .settings()
                        .text("totem.interface." + link + ".knet_transport")
                        .equals("sctp")
                && from.facts().link(to, link).isPresent();
    }

    /** Returns whether this node's packets are known to reach the other machine. */
    public boolean arrives() {
        return reverse()
                .filter(back -> back.hears() || !back.received().isEmpty())
                .isPresent();
    }

    /** Returns whether the other machine is known to be running. */
    public boolean isPeerAlive() {
        RingFacts ring = from.facts().ring();
        return peer != null
                || (ring != null && ring.members().contains(to))
                || pingWorks()
                || !owners().isEmpty()
                || !received().isEmpty()
                || !requestsReceived().isEmpty();
    }

    /** Returns whether the link is broken because the subnet leaves out a node that is on the same wire. */
    public boolean hasNarrowSubnet() {
        return (isBroken()
                        || route().filter(each -> each.type().equals(Route.MISSING))
                                .isPresent())
                && subnet().isPresent()
                && !isOnLink()
                && !pingWorks()
                && route().filter(each -> each.isUsable()
                                ? !each.gateway().isEmpty() || !uses(each.device())
                                : each.type().equals(Route.MISSING))
                        .isPresent()
                && !owners().isEmpty()
                && reverse()
                        .filter(back -> back.subnet().isPresent())
                        .map(LinkPath::isOnLink)
                        .orElse(true);
    }

    public AffectedComponent component(Part part) {
        return part.between(from.id(), to, link);
    }

    public LinkFault.FaultyPath fault(String evidence) {
        return new LinkFault.FaultyPath(from.id(), to, link, evidence);
    }
}
