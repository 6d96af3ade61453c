package org.quorate.daemon;

import org.quorate.host.ProductVersion;

/** The version information that the daemon reports. */
final class DaemonVersion {
    /** The corosync version with which the daemon is compatible. */
    static final String COROSYNC = "3.1.7";

    static final String PRODUCT = ProductVersion.withName();
    static final String FEATURES = "systemd";

    static final String TEXT = """
            Corosync Cluster Engine, version '%s'
            %s, an independent implementation

            Built-in features: %s
            Available crypto models: nss openssl
            Available compression models: zlib lz4 lz4hc lzo2 lzma bzip2 zstd
            """.formatted(COROSYNC, PRODUCT, FEATURES);

    private DaemonVersion() {}
}
