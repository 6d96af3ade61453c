package org.quorate.management.linux;

import java.security.SecureRandom;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.x509.KeyPairSource;

/** The machine that this process runs on. */
public final class LinuxManagedHost {
    /** The only instance. It has no state, so all threads may share it. */
    public static final ManagedHost INSTANCE = new ManagedHost(
            new LinuxFiles(),
            new LinuxProgramRunner(),
            new LinuxCorosyncControl(),
            new LinuxNetwork(),
            new LinuxHttps(),
            new LinuxTime(),
            new LinuxThreads(),
            new LinuxRandom(),
            type -> KeyPairSource.of(new SecureRandom()).generate(type),
            new LinuxCorosyncConfReader(),
            new PmxcfsClusterLogWriter(null),
            LinuxPmxcfsControl.OF_THE_MACHINE,
            new NssQdeviceCertificates());

    private LinuxManagedHost() {}
}
