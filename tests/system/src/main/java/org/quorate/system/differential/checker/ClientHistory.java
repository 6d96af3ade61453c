package org.quorate.system.differential.checker;

import java.util.List;
import java.util.stream.Collectors;

/**
 * All observations of one client.
 *
 * @param pid the process id that other members see
 */
public record ClientHistory(ClientName name, int pid, List<Observation> observations) {
    public ClientHistory {
        observations = List.copyOf(observations);
    }

    /** Returns whether the client or its node ended before the script did. */
    boolean isEnded() {
        return observations.contains(new Observation.End());
    }

    /** Returns the observations of one type, in order. */
    <T extends Observation> List<T> all(Class<T> kind) {
        return observations.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    /** Returns the history in its file format. */
    public String text() {
        return "client " + name + " pid " + Integer.toUnsignedString(pid) + "\n"
                + observations.stream().map(Observation::text).collect(Collectors.joining("\n", "", "\n"));
    }
}
