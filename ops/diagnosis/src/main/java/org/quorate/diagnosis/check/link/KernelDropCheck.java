package org.quorate.diagnosis.check.link;

import static org.quorate.diagnosis.finding.FixSteps.change;
import static org.quorate.diagnosis.finding.FixSteps.read;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.quorate.diagnosis.fact.NetworkFacts.BoundSocket;
import org.quorate.diagnosis.fact.NetworkFacts.Device;
import org.quorate.diagnosis.fact.NetworkFacts.Route;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.AffectedComponent.Part;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FixCommandBuilder;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.LinkCause;
import org.quorate.diagnosis.finding.LinkPath;
import org.quorate.diagnosis.finding.Observation;

/** Reports what, besides a firewall, discards a link's packets inside one of its nodes. */
public final class KernelDropCheck extends HealthCheck {
    public KernelDropCheck() {
        super("QR-LINK-026", DoctorCheckStage.NETWORK, "The kernel discards a link's packets", """
                The packets of a link that is down arrive at a node and do not get to corosync, or do not leave it, and
                the doctor has found why: a tc filter on the interface, strict reverse path filtering while the route
                back uses another interface, or a socket that is missing or full.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        for (List<LinkPath> paths :
                LinkPath.grouped(exam, path -> tcFilter(path).isPresent())) {
            reportFilter(exam, paths);
        }
        Function<LinkPath, Observation> observe = path -> Observation.inference(path.component(Part.TRAFFIC));
        LinkPath.report(exam, path -> strictDevice(path).isPresent(), observe, paths -> reportReversePath(exam, paths));
        LinkPath.report(
                exam, path -> path.isUndelivered() && isSocketDeaf(path), observe, paths -> reportSocket(exam, paths));
    }

    private static void reportSocket(DoctorCheckContext exam, List<LinkPath> paths) {
        LinkPath path = paths.getFirst();
        LinkCause.report(
                        exam,
                        path.from(),
                        paths,
                        "corosync on " + path.from() + " does not read the packets of link " + path.link())
                .because("packets from " + path.destination() + " arrive, but "
                        + socket(path)
                                .map(each -> "its socket holds " + each.queuedBytes() + " bytes, and has dropped "
                                        + TextFormatting.count(each.drops(), "packet"))
                                .orElse("no socket is bound to " + path.source() + " port " + path.port()))
                .fixNeeds(Part.CONF_SYNTAX.of(path.from().id()))
                .suggestFix(
                        "Restart corosync, so that it opens its sockets again.",
                        exam.commands().restartCorosync(path.from()));
    }

    private static Optional<Device> tcFilter(LinkPath path) {
        return path.stack().stream()
                .filter(device -> path.isBroken() && (dropsIncoming(path, device) || dropsOutgoing(path, device)))
                .findFirst();
    }

    private static boolean dropsIncoming(LinkPath path, Device device) {
        return !device.ingressFilter().isEmpty()
                && !path.hears()
                && (path.isUndelivered()
                        || (!path.requestsReceived().isEmpty() && path.owners().isEmpty()));
    }

    private static boolean dropsOutgoing(LinkPath path, Device device) {
        return !device.egressFilter().isEmpty()
                && path.isCaptureComplete()
                && path.isPeerAlive()
                && path.sent().stream().noneMatch(flow -> flow.device().equals(device.name()));
    }

    private static void reportFilter(DoctorCheckContext exam, List<LinkPath> paths) {
        LinkPath path = paths.getFirst();
        Device device = tcFilter(path).orElseThrow();
        boolean isIngress = dropsIncoming(path, device);
        LinkCause.report(
                        exam,
                        path.from(),
                        paths,
                        "a tc filter on " + device.name() + " of " + path.from() + " drops "
                                + (isIngress ? "incoming" : "outgoing") + " packets of link " + path.link())
                .because("the filter's action is: " + (isIngress ? device.ingressFilter() : device.egressFilter()))
                .because(
                        isIngress
                                ? "packets from " + path.destination() + " arrive, but do not get to corosync"
                                : "no packet for " + path.destination() + " leaves")
                .suggestFix(
                        "Remove the filter, or exempt the cluster's traffic from it. This command shows it.",
                        read("tc -s filter show dev " + TextFormatting.quoted(device.name())
                                        + (isIngress ? " ingress" : " egress"))
                                .on(path.from().id()));
    }

    /** Returns the interface on which the packets arrive, if it refuses them because the route back uses another. */
    private static Optional<Device> strictDevice(LinkPath path) {
        String back = path.route().filter(Route::isUsable).map(Route::device).orElse("");
        if (!path.isUndelivered()
                || back.isEmpty()
                || path.destination().contains(":")
                || path.received().stream().anyMatch(flow -> flow.device().equals(back))) {
            return Optional.empty();
        }
        return path.network()
                .device(path.received().getLast().device())
                .filter(device -> device.strictReversePath()
                        && !path.network().stack(back).contains(device));
    }

    private static void reportReversePath(DoctorCheckContext exam, List<LinkPath> paths) {
        LinkPath path = paths.getFirst();
        String device = strictDevice(path).orElseThrow().name();
        LinkCause.report(
                        exam,
                        path.from(),
                        paths,
                        "rp_filter on " + path.from() + " drops the packets of link " + path.link())
                .because("packets from " + path.destination() + " arrive on " + device + ", but the route back is "
                        + path.route().orElseThrow().text())
                .suggestFix(
                        "Make both directions use the same interfaces. Until then, this command makes the filter loose.",
                        change("sysctl -w net/ipv4/conf/" + FixCommandBuilder.name(device) + "/rp_filter=2")
                                .on(path.from().id())
                                .losing("some protection against forged source addresses on that interface"));
    }

    private static Optional<BoundSocket> socket(LinkPath path) {
        return path.network().sockets().stream()
                .filter(each -> each.occupies(path.source(), path.port()))
                .findFirst();
    }

    private static boolean isSocketDeaf(LinkPath path) {
        return socket(path)
                .map(each -> each.queuedBytes() > 0 && each.drops() > 0)
                .orElse(true);
    }
}
