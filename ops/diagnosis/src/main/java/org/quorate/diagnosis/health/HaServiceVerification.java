package org.quorate.diagnosis.health;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.diagnosis.fact.HaClusterState;
import org.quorate.diagnosis.fact.HaLocalFacts;
import org.quorate.diagnosis.fact.HaOverview;
import org.quorate.diagnosis.fact.HaRuleFacts;
import org.quorate.diagnosis.fact.HaServiceDetails;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.ha.ResourceOption;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.status.ServiceState;

/** Verifies that an HA service is in its requested state, and runs where the master says. It knows no causes. */
public final class HaServiceVerification {
    /** The master and the LRM need a round each. */
    private static final long SLOW_MS = 30_000;

    /** This includes the wait for the lock of a predecessor, and the clean shutdown of a guest. */
    private static final long STUCK_MS = 180_000;

    private static final long USUAL_READY_MS = 1000 * Long.parseLong(ResourceOption.READY_TIMEOUT.usualDefault());
    private static final long MIGRATION_MS = 3_600_000;
    private static final int MAX_COMPLAINTS = 3;

    /**
     * How a service differs from what is requested.
     *
     * @param severity a note while it is too early to call that a fault
     */
    public record Deviation(Severity severity, String headline) {}

    private HaServiceVerification() {}

    /** Returns nothing for a state that has a check of its own, and for the facts of an earlier release. */
    public static Optional<Deviation> deviation(HaOverview ha, HaClusterState.Service service) {
        HaServiceDetails details = service.details();
        if (details == null || service.isIgnored() || service.is(ServiceState.ERROR, ServiceState.RECOVERY)) {
            return Optional.empty();
        }
        String node = ha.title(service.node());
        boolean isWanted = service.isWanted();
        if (!details.awaitedNodes().isEmpty()) {
            return after(
                    ha.quietMs(service),
                    service,
                    "is not placed until " + TextFormatting.all(details.awaitedNodes())
                            + " can say whether it runs there");
        }
        if (service.is(ServiceState.FENCE) || (!service.node().isEmpty() && ha.isAbsent(service.node()))) {
            String remedy = service.is(ServiceState.FREEZE)
                    ? ", and stays unmanaged until that node is back, or is powered off and 'ha-manager confirm-off' says so"
                    : "";
            return isWanted
                    ? Optional.of(new Deviation(
                            Severity.FAILURE, service.id() + " has not been recovered from " + node + remedy))
                    : Optional.empty();
        }
        Optional<Deviation> observed =
                ha.local(service.node()).instance(service.id()).flatMap(instance -> ofInstance(ha, service, instance));
        return observed.isPresent() || service.isAsRequested() || ha.state().isDisarmed()
                ? observed
                : ofState(ha, service);
    }

    private static Optional<Deviation> ofInstance(
            HaOverview ha, HaClusterState.Service service, HaLocalFacts.Instance instance) {
        String node = ha.title(service.node());
        if (instance.state().equals("waiting")) {
            return after(
                    ha.quietMs(service),
                    service,
                    "waits on " + node + " for another job of systemd, which 'systemctl list-jobs' shows");
        }
        if (instance.isChanging()) {
            return after(
                    instance.ageMs(),
                    service,
                    "has been " + (instance.state().equals("activating") ? "starting" : "stopping") + " on " + node
                            + " for " + TextFormatting.duration(instance.ageMs()) + instance.quoteLastLine());
        }
        if (!service.isBelievedToRun() || !instance.isDown()) {
            return Optional.empty();
        }
        boolean isUnwatched = ha.state().isDisarmed() || ha.isManagerStopped(service.node());
        return Optional.of(new Deviation(
                isUnwatched || Math.min(instance.ageMs(), ha.quietMs(service)) > SLOW_MS
                        ? Severity.FAILURE
                        : Severity.NOTE,
                service.id() + " does not run on " + node + ", although HA shows no failure" + errorOf(instance)));
    }

    private static String errorOf(HaLocalFacts.Instance instance) {
        return instance.state().equals("failed") && !instance.errors().isEmpty()
                ? ": " + instance.errors().getFirst()
                : "";
    }

    private static Optional<Deviation> ofState(HaOverview ha, HaClusterState.Service service) {
        long quietMs = ha.quietMs(service);
        String node = ha.title(service.node());
        if (!service.target().isEmpty()) {
            return !ServiceIds.isHostService(service.id()) && quietMs < MIGRATION_MS
                    ? Optional.empty()
                    : after(
                            quietMs,
                            service,
                            "has not finished its move from " + node + " to " + ha.title(service.target()));
        }
        if (service.node().isEmpty()) {
            return after(
                    quietMs,
                    service,
                    "has not been taken over by the master"
                            + (ServiceIds.isHostService(service.id()) ? "" : "; check that the guest exists"));
        }
        if (service.is(ServiceState.FREEZE)) {
            return after(quietMs, service, "is not managed until the HA manager on " + node + " is back");
        }
        if (!service.isWanted()) {
            String error = ha.local(service.node())
                    .instance(service.id())
                    .map(HaServiceVerification::errorOf)
                    .orElse("");
            return after(quietMs, service, "has not stopped on " + node + error);
        }
        List<String> awaited = service.after().stream()
                .filter(sid -> ha.state()
                        .service(sid)
                        .filter(first -> !first.running())
                        .isPresent())
                .toList();
        if (!awaited.isEmpty()) {
            // The verdict about the prerequisite says whether this takes too long.
            return after(0, service, "waits for " + TextFormatting.all(awaited));
        }
        String check = Optional.ofNullable(service.details())
                .map(HaServiceDetails::check)
                .orElse("");
        boolean isUp = ha.local(service.node())
                .instance(service.id())
                .filter(each -> !each.isDown())
                .isPresent();
        return after(
                quietMs,
                service,
                isUp && !check.isEmpty()
                        ? "runs on " + node + ", but has not passed its health check (" + check + ')'
                        : "has not started on " + node);
    }

    private static Optional<Deviation> after(long elapsedMs, HaClusterState.Service service, String predicate) {
        // A longer ready-timeout says that the service is slow, so it postpones the verdict by as much.
        HaServiceDetails details = service.details();
        long ageMs = elapsedMs - (details == null ? 0 : Math.max(0, 1000L * details.readySeconds() - USUAL_READY_MS));
        boolean isSlow = ageMs >= SLOW_MS && ServiceIds.isHostService(service.id());
        return Optional.of(new Deviation(
                ageMs >= STUCK_MS ? Severity.FAILURE : isSlow ? Severity.WARNING : Severity.NOTE,
                service.id() + ' ' + predicate));
    }

    /** Returns what the master and the service's LRM have recently logged about it, or keep logging. */
    public static List<String> complaints(HaOverview ha, HaClusterState.Service service) {
        return Stream.of(service.node(), ha.state().master())
                .distinct()
                .flatMap(node -> ha.local(node).complaints().stream()
                        .filter(line -> line.mentions(service.id()) || (line.spanMs() > 0 && line.ageMs() < SLOW_MS))
                        .filter(line -> !ha.isOutdated(line))
                        .limit(MAX_COMPLAINTS)
                        .map(line ->
                                node + " logged " + TextFormatting.duration(line.ageMs()) + " ago: " + line.text()))
                .toList();
    }

    /** Returns what limits the choice of another node for a service, as clauses. */
    public static List<String> limits(HaOverview ha, HaClusterState.Service service) {
        List<String> limits = new ArrayList<>();
        ha.rulesOf(service).stream().filter(HaRuleFacts::isBinding).forEach(rule -> limits.add(rule.demand()));
        for (HaClusterState.Node node : ha.state().nodes()) {
            if (node.name().equals(service.node())) {
                continue;
            }
            if (node.maintenance()) {
                limits.add(ha.title(node.name()) + " is in maintenance");
            } else if (ha.isAbsent(node.name())) {
                limits.add(ha.title(node.name()) + " is not a member");
            } else if (!ha.hasLiveLrm(node)) {
                limits.add("the HA manager on " + ha.title(node.name()) + " does not report");
            }
        }
        return limits;
    }
}
