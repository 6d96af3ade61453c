package org.quorate.agent;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.quorate.agent.acts.Acts;
import org.quorate.agent.dashboard.Dashboard;
import org.quorate.diagnosis.fact.NodeFacts;
import org.quorate.diagnosis.gather.FactsAnswer;
import org.quorate.diagnosis.gather.Gatherer;
import org.quorate.diagnosis.gather.MachineSurvey;
import org.quorate.diagnosis.gather.Site;
import org.quorate.host.ApiClient;
import org.quorate.host.StandardPaths;
import org.quorate.management.Operator;
import org.quorate.management.api.Upkeep;
import org.quorate.management.keys.Certificates;
import org.quorate.management.linux.LinuxMachine;
import org.quorate.posix.local.SystemdNotify;
import org.quorate.posix.process.Accounts;

/**
 * The process of {@code quorate-api.service}. It serves port 8006 and runs the node's {@link Upkeep}. Its standard
 * output goes to the systemd journal.
 */
public final class ApiService {
    private static final Duration PAUSE = Duration.ofSeconds(2);
    private static final Path LOGIN_DEMAND = Path.of("/etc/quorate/dashboard-needs-login");

    private ApiService() {}

    public static void main(String[] arguments) throws IOException, GeneralSecurityException {
        System.setProperty("slf4j.internal.verbosity", "ERROR");
        if (arguments.length > 0) {
            System.out.println("Usage: quorate api\nThe process of quorate-api.service:"
                    + " handles joins, and serves the dashboard and metrics, on port " + ApiClient.PORT
                    + ". It has no options.");
            System.exit(List.of("-h", "--help").contains(arguments[0]) ? 0 : 64);
        }
        if (Accounts.effectiveUser() != 0) {
            System.err.println("please run as root");
            System.exit(1);
        }
        Operator log = new Operator() {
            @Override
            public void tell(String text) {
                text.lines().forEach(line -> System.out.println("<6>" + line));
            }

            @Override
            public void warn(String text) {
                text.lines().forEach(line -> System.out.println("<4>" + line));
            }
        };
        if (LinuxMachine.INSTANCE.hasPveproxy()) {
            log.tell("not listening on port " + ApiClient.PORT + ", which is left to pveproxy");
        }
        Listeners listeners = listeners(log);
        Upkeep upkeep = new Upkeep(LinuxMachine.INSTANCE, log);
        // Report readiness now: finishing a join starts and stops other units, which must not wait for this one.
        SystemdNotify.fromEnvironment().ready();
        // This runs in its own thread, because it hangs when /etc/pve hangs, and the listeners must keep working.
        Thread chores = Thread.ofPlatform().daemon().name("upkeep").start(() -> keepUp(upkeep, log));
        while (chores.isAlive()) {
            listeners.update();
            LinuxMachine.INSTANCE.time().pause(PAUSE);
        }
        System.exit(1);
    }

    private static Listeners listeners(Operator log) throws GeneralSecurityException {
        Gatherer gatherer = new Gatherer(Site.machine());
        Supplier<NodeFacts> own = () -> gatherer.gather(Gatherer.USUAL_BUDGET);
        DoctorService.start(gatherer, !Files.exists(LOGIN_DEMAND), log);
        TicketKey key = new TicketKey(Certificates.TICKET_KEY);
        NodeAddresses nodes = new NodeAddresses(StandardPaths.COROSYNC_CONF);
        Access access = new Access(key, nodes, LOGIN_DEMAND);
        ApiRoutes api = new ApiRoutes(
                LinuxMachine.INSTANCE, log, key, access, () -> FactsAnswer.of(gatherer), new Acts(own, log));
        Dashboard dashboard = new Dashboard(new MachineSurvey(gatherer, true), access::mayLook, true);
        return new Listeners(log, nodes, Routes.withApi(api, dashboard, own));
    }

    private static void keepUp(Upkeep upkeep, Operator log) {
        try {
            while (true) {
                upkeep.run();
                LinuxMachine.INSTANCE.time().pause(PAUSE);
            }
        } catch (InterruptedIOException e) {
            log.warn("the background maintenance was interrupted; the service exits");
        }
    }
}
