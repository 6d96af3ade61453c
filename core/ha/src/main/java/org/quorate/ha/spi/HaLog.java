package org.quorate.ha.spi;

import org.quorate.base.log.Level;

/** Receives what one daemon reports. The LRM's workers call it too. No method may block or throw. */
public interface HaLog {
    /** Logs a line. Wherever Proxmox has a line for the same thing, the text is Proxmox's. */
    void log(Level level, String message);

    /** Records an event, for which a line is logged as well. */
    void event(HaEvent event);

    /**
     * Notifies the operator that fencing has begun or succeeded (spec 75 §12).
     *
     * @param text such as {@code Try to fence node 'a'}, without the prefix {@code FENCE} or {@code SUCCEED}
     */
    void notifyFencing(String node, boolean succeeded, String text);

    default void info(String message) {
        log(Level.INFO, message);
    }

    default void notice(String message) {
        log(Level.NOTICE, message);
    }

    default void warn(String message) {
        log(Level.WARNING, message);
    }

    default void error(String message) {
        log(Level.ERROR, message);
    }
}
