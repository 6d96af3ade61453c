package org.quorate.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Installs {@code logging-service.sh} as units of systemd. */
final class HaTestService {
    private static final String UNIT = """
            [Service]
            ExecStart=/bin/bash /media/logging-service.sh %n

            [Install]
            WantedBy=multi-user.target
            """;

    private HaTestService() {}

    /** Returns the fencing token that an instance has found in its environment. */
    static long fencingToken(MachinePool pool, ServiceLog.Run run) throws IOException {
        return Long.parseLong(Files.readString(pool.shared().resolve(run.instance() + ".token"))
                .strip());
    }

    /** Returns a command line that succeeds if a node's LRM reports a lease. */
    static String isLeased(BootedMachine node) {
        return "grep -q '\"guard\":\"leased' /etc/pve/nodes/" + node + "/lrm_status";
    }

    /** Installs the units on all machines without starting them, and returns the log that they will write. */
    static ServiceLog install(MachinePool pool, List<String> units) throws IOException {
        Files.copy(
                Path.of("src/test/resources/ha/logging-service.sh"),
                pool.media().resolve("logging-service.sh"));
        Files.writeString(pool.media().resolve("logging.service"), UNIT);
        for (BootedMachine machine : pool.all()) {
            units.forEach(unit -> machine.output("cp /media/logging.service /etc/systemd/system/" + unit));
        }
        return new ServiceLog(pool.shared().resolve("services.log"));
    }
}
