package org.quorate.diagnosis.check.svc;

import static org.quorate.diagnosis.finding.FixSteps.read;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.diagnosis.fact.PmxcfsFacts;
import org.quorate.diagnosis.fact.PortFacts;
import org.quorate.diagnosis.fact.RespondingNode;
import org.quorate.diagnosis.fact.ServiceFacts;
import org.quorate.diagnosis.fact.SystemdUnitFacts;
import org.quorate.diagnosis.fact.UnitDetails;
import org.quorate.diagnosis.finding.AffectedComponent;
import org.quorate.diagnosis.finding.AffectedComponent.Part;
import org.quorate.diagnosis.finding.CertificateAdvice;
import org.quorate.diagnosis.finding.DoctorCheckContext;
import org.quorate.diagnosis.finding.DoctorCheckStage;
import org.quorate.diagnosis.finding.FindingBuilder;
import org.quorate.diagnosis.finding.FixSteps;
import org.quorate.diagnosis.finding.HealthCheck;
import org.quorate.diagnosis.finding.Severity;
import org.quorate.host.ServiceProblem;

/** Reports a running quorate-api or pveproxy whose port does not work, and names the cause. */
public final class HttpsPortCheck extends HealthCheck {

    public HttpsPortCheck() {
        super("QR-SVC-008", DoctorCheckStage.SERVICE, "A node's HTTPS port does not work", """
                Each node makes a TLS handshake with its own quorate-api, and with pveproxy if that runs. The
                handshake has failed, another program has the port, or quorate-api reports that it cannot use its
                settings, its certificate or one of its addresses. Joins, the dashboard and the queries of other
                nodes need that port.
                """);
    }

    @Override
    public void examine(DoctorCheckContext exam) {
        for (RespondingNode node : exam.nodes()) {
            ServiceFacts services = ServiceFacts.of(node.facts());
            examine(exam, node, SystemdUnitFacts.API, services.port());
            examine(exam, node, "pveproxy", services.proxyPort());
        }
    }

    private static void examine(DoctorCheckContext exam, RespondingNode node, String unit, @Nullable PortFacts port) {
        ServiceFacts services = ServiceFacts.of(node.facts());
        // The certificate is in /etc/pve, so it is unreadable whenever the mount is broken.
        Optional<UnitDetails.Problem> problem = services.unit(unit)
                .map(UnitDetails::problem)
                .filter(found -> !found.code().equals(ServiceProblem.ALERTS_FAILING))
                .filter(found -> !found.hasExited()
                        && (!found.code().equals(ServiceProblem.BAD_CERTIFICATE) || isMounted(node)));
        if (port == null
                || ((port.works() || port.isPending()) && problem.isEmpty())
                || node.facts().unit(unit).filter(SystemdUnitFacts::isActive).isEmpty()) {
            return;
        }
        String cause = !port.holder().isEmpty()
                ? port.holder() + " has its port " + port.port()
                : problem.map(UnitDetails.Problem::text)
                        .orElse("its port " + port.port() + " completes no TLS handshake");
        FindingBuilder finding = exam.report(
                        Severity.WARNING,
                        node.id(),
                        unit + " on " + node + (port.works() ? " reports: " : " does not work: ") + cause)
                .about(
                        unit.equals(SystemdUnitFacts.API)
                                ? AffectedComponent.port(node.id())
                                : Part.PROXY_PORT.of(node.id()));
        if (!port.failure().isEmpty() && !port.failure().equals(cause)) {
            finding.because("a handshake with " + port.address() + " port " + port.port() + " on the node itself: "
                    + port.failure());
        }
        services.lastWords(unit).stream()
                .filter(line -> !line.equals(cause))
                .forEach(line -> finding.because("it logged: " + line));
        String code = problem.map(UnitDetails.Problem::code).orElse("");
        // The TLS library and pveproxy have no codes.
        String foreign = port.failure() + ' ' + (unit.equals(SystemdUnitFacts.API) ? "" : services.lastWords(unit));
        if (!port.holder().isEmpty()) {
            finding.suggestFix(
                    "Stop that program, or move it to another port. The service then takes the port by itself.",
                    read("ss -tlpn sport = :" + port.port()).on(node.id()));
        } else if (port.fault() == PortFacts.Fault.SETTINGS
                || code.equals(ServiceProblem.BAD_CONFIGURATION)
                || code.equals(ServiceProblem.CANNOT_LISTEN)) {
            finding.suggestFix(
                    "Correct /etc/quorate/api.conf, or the node's addresses. The service notices that by itself.");
        } else if (code.equals(ServiceProblem.BAD_CERTIFICATE)
                || foreign.matches("(?is).*(certificate|signature|private key|-ssl\\.).*")) {
            String said = port.failure() + ' ' + services.lastWords(unit);
            CertificateAdvice.give(
                    node, finding, said.contains("pveproxy-ssl") || (port.works() && !said.contains("pve-ssl")));
        } else {
            finding.suggestFix(
                    "Check whether the process is stopped or overloaded, and whether a firewall blocks the loopback interface. This command shows its log.",
                    FixSteps.journal(unit, 100).on(node.id()));
        }
    }

    private static boolean isMounted(RespondingNode node) {
        PmxcfsFacts tree = node.facts().tree();
        return tree != null
                && List.of(PmxcfsFacts.State.WRITABLE, PmxcfsFacts.State.READ_ONLY)
                        .contains(tree.state());
    }
}
