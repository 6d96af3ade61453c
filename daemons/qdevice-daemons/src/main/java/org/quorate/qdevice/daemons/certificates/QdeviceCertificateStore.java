package org.quorate.qdevice.daemons.certificates;

import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.quorate.qdevice.QdeviceAdvancedSettings;

/** A node's certificate store for one qnetd. All nodes of a cluster share one key (spec 80 §5.4). */
public record QdeviceCertificateStore(NssDatabase store) {
    public static final QdeviceCertificateStore USUAL = of(QdeviceAdvancedSettings.ofDevice(), 0);
    public static final String REQUEST = "qdevice-net-node.crq";
    public static final String IDENTITY = "qdevice-net-node.p12";
    private static final String NICKNAME = "Cluster Cert";

    /**
     * Returns the store for a server.
     *
     * @param server 0, or 1 for the second server, which has its own CA
     */
    public static QdeviceCertificateStore of(QdeviceAdvancedSettings settings, int server) {
        return new QdeviceCertificateStore(
                new NssDatabase(Path.of(Path.of(settings.text("net_nss_db_dir")) + (server == 0 ? "" : "2"))));
    }

    public void create(byte[] authority, Consumer<String> progress) throws IOException {
        if (NssDatabase.parse(authority).isEmpty()) {
            throw new IOException("the input is not a certificate");
        }
        store.create(true, progress);
        progress.accept("Importing CA");
        store.importCertificate(NssDatabase.AUTHORITY, "CT,c,c", authority);
    }

    /** Generates the cluster's key, and returns the file with the certificate request. */
    public Path request(String cluster) throws IOException {
        return store.write(
                REQUEST,
                store.certutil(
                        new byte[0],
                        "-R",
                        "-s",
                        "CN=" + cluster,
                        "-z",
                        store.file(NssDatabase.NOISE).toString()),
                "rw-r-----");
    }

    /**
     * Imports the signed certificate.
     *
     * @return the file with the key and the certificate, for the other nodes
     */
    public Path complete(byte[] certificate) throws IOException {
        store.importCertificate(NICKNAME, "u,u,u", certificate);
        return store.write(IDENTITY, store.export(NICKNAME), "rw-------");
    }

    public void adopt(Path identity) throws IOException {
        store.importIdentity(identity);
    }
}
