package org.quorate.ha.daemons.ocf;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.daemons.spi.ResourceContainment;
import org.quorate.host.Subprocess;

/** Contains an OCF resource. It may run outside of its unit, so only a successful stop of its agent proves that it has ended. */
public final class OcfContainment implements ResourceContainment.ByUnit {
    @Override
    public Optional<String> unit(String sid) {
        return Optional.of(ServiceIds.name(OcfDriver.unitOf(sid)));
    }

    @Override
    public void beforeKill(String sid) throws IOException {
        OcfDefinitions.LOCAL.skipCleanStop(ServiceIds.name(sid));
    }

    @Override
    public boolean outlivesUnit(String sid) {
        return OcfDefinitions.LOCAL.mayRun(ServiceIds.name(sid));
    }

    /** The agent runs outside of the guard's sandbox. */
    @Override
    public void finishStop(String sid, Duration limit) throws IOException {
        List<String> words = List.of(
                "systemd-run",
                "--quiet",
                "--wait",
                "--collect",
                "/usr/lib/quorate/bin/ocf-agent",
                ServiceIds.name(sid),
                "stop");
        if (outlivesUnit(sid)
                && Subprocess.run(Subprocess.builder(words), new byte[0], limit).status() != 0) {
            throw new IOException("the agent of " + sid + " has failed to stop it");
        }
    }
}
