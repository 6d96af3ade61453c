package org.quorate.host;

import java.io.IOException;

/** What the choice of a watchdog needs to know about kernel modules beyond sysfs. */
interface KernelModules {
    boolean isLoadable(String module);

    /**
     * Loads the module unless it is loaded.
     *
     * @throws IOException with the message of modprobe
     */
    void load(String module) throws IOException;

    /** Returns a text with the words {@code NAME=VALUE} that modprobe would pass to the module, or an empty text if it cannot say. */
    String configuredOptions(String module);

    /** Returns the messages that the module has logged since the boot, oldest first, as far as they can still be read. */
    String messages(String module);
}
