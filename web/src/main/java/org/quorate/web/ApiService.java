package org.quorate.web;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import org.quorate.management.Operator;
import org.quorate.management.api.Upkeep;
import org.quorate.management.host.ThisMachine;
import org.quorate.management.host.Waiting;
import org.quorate.management.peer.HttpsPeer;
import org.quorate.posix.local.SystemdNotify;
import org.quorate.posix.process.Accounts;

/** The process of {@code quorate-api.service}: the join's other end, and the node's {@link Upkeep}. Its standard output is the journal. */
public final class ApiService {
    private static final Duration PAUSE = Duration.ofSeconds(2);

    private ApiService() {}

    public static void main(String[] arguments) throws IOException, GeneralSecurityException {
        System.setProperty("slf4j.internal.verbosity", "ERROR");
        if (arguments.length > 0) {
            System.out.println("Usage: quorate api\nThe process of quorate-api.service: answers joins on port "
                    + HttpsPeer.PORT + ". It has no options.");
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
        if (ThisMachine.hasPveproxy()) {
            log.tell("port " + HttpsPeer.PORT + " is left to pveproxy");
        }
        Upkeep upkeep = new Upkeep(log, new Listeners(log)::update);
        // not later: ending a join starts and stops units, which must not wait for this one
        SystemdNotify.fromEnvironment().ready();
        while (true) {
            upkeep.run();
            Waiting.pause(PAUSE);
        }
    }
}
