package org.quorate.tools.notify;

import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import org.quorate.base.log.Level;

/**
 * Sends notifications to all configured outputs. An output that fails is logged once, does not block the others, and is
 * tried again with the next notification.
 */
public final class NotifydOutputs {
    private final BiConsumer<Level, String> log;
    private final Map<String, Output> outputs = new LinkedHashMap<>();
    private final Set<String> failing = new HashSet<>();

    /** One destination for notifications. */
    @FunctionalInterface
    public interface Output {
        void send(NotifydEvent notifydEvent) throws IOException;
    }

    public NotifydOutputs(BiConsumer<Level, String> log) {
        this.log = log;
    }

    /**
     * Adds an output.
     *
     * @param what a description of what it sends, for the log
     */
    public void add(String what, Output output) {
        outputs.put(what, output);
    }

    public void send(NotifydEvent notifydEvent) {
        outputs.forEach((what, output) -> {
            try {
                output.send(notifydEvent);
                failing.remove(what);
            } catch (IOException failed) {
                if (failing.add(what)) {
                    log.accept(Level.ERROR, "Could not send " + what + ": " + failed.getMessage());
                }
            }
        });
    }
}
