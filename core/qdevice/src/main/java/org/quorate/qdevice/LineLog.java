package org.quorate.qdevice;

import org.quorate.base.log.Level;

/** Where device and server report (spec 80 §13). A text may have in it what the network sent. */
@FunctionalInterface
public interface LineLog {
    void log(Level level, String text);
}
