package org.quorate.management.linux;

import java.security.SecureRandom;
import org.quorate.management.host.Machine;
import org.quorate.management.x509.KeySource;

/** The machine that this process runs on. */
public final class LinuxMachine {
    /** The only instance. It has no state, so all threads may share it. */
    public static final Machine INSTANCE = new Machine(
            new LinuxFiles(),
            new LinuxPrograms(),
            new LinuxRing(),
            new LinuxNetwork(),
            new LinuxHttps(),
            new LinuxTime(),
            new LinuxThreads(),
            new LinuxRandom(),
            type -> KeySource.of(new SecureRandom()).generate(type),
            new LinuxCorosyncConfReader(),
            new PmxcfsLog(),
            new NssDeviceCertificates());

    private LinuxMachine() {}
}
