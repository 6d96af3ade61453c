package org.quorate.management.ha;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.quorate.host.systemd.ShutdownUnits;
import org.quorate.management.ParameterFormat;
import org.quorate.management.ParameterSchema;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.peer.PeerApiClient;

/** Starts the {@link ShutdownUnits} of this node, or of another one through its API. */
public record NodePower(ManagedHost machine) implements HaHost.Power {
    /** The route on which a node begins its part of a shutdown. */
    public static final String PATH = "/quorate/ha/shutdown/node";

    /** The node that gives the order has chosen the timeout, so the route has no default. */
    public static final ParameterSchema PARAMETERS =
            HaParameters.SHUTDOWN.required("timeout", ParameterFormat.integer(1, HaParameters.MAX_SHUTDOWN_SECONDS));

    @Override
    public void shutDown(String node, int timeoutSeconds, int deadlineSeconds) throws IOException {
        if (!node.isEmpty()) {
            PeerApiClient peers = new PeerApiClient(machine);
            Map<String, String> times =
                    Map.of("timeout", Integer.toString(timeoutSeconds), "deadline", Integer.toString(deadlineSeconds));
            peers.call(peers.entryOf(node), PeerApiClient.QUESTION_SECONDS, "POST", PATH, times);
            return;
        }
        List<String> words = new ArrayList<>(ShutdownUnits.begin(timeoutSeconds, deadlineSeconds));
        words.addFirst("systemctl");
        // A unit that is masked, or that an upgrade is just replacing, must not keep the node on.
        if (machine.programs().run(new byte[0], words).status() != 0) {
            machine.programs().must("systemctl", "poweroff", "--no-block");
        }
    }
}
