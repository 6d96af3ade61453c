package org.quorate.qdevice.daemons.certificates;

import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.quorate.qdevice.AdvancedSettings;

/** A node's store for one server. All nodes of a cluster have one key (spec 80 §5.4). */
public record NodeStore(NssStore store) {
    public static final NodeStore USUAL = of(AdvancedSettings.ofDevice(), 0);
    public static final String REQUEST = "qdevice-net-node.crq";
    public static final String IDENTITY = "qdevice-net-node.p12";
    private static final String NICKNAME = "Cluster Cert";

    /** @param server 0, or 1 for the second, which has an authority of its own */
    public static NodeStore of(AdvancedSettings settings, int server) {
        return new NodeStore(
                new NssStore(Path.of(Path.of(settings.text("net_nss_db_dir")) + (server == 0 ? "" : "2"))));
    }

    public void create(byte[] authority, Consumer<String> progress) throws IOException {
        if (NssStore.parse(authority).isEmpty()) {
            throw new IOException("that is no certificate");
        }
        store.create(true, progress);
        progress.accept("Importing CA");
        store.importCertificate(NssStore.AUTHORITY, "CT,c,c", authority);
    }

    /** Makes the cluster's key. */
    public Path request(String cluster) throws IOException {
        return store.write(
                REQUEST,
                store.certutil(
                        new byte[0],
                        "-R",
                        "-s",
                        "CN=" + cluster,
                        "-z",
                        store.file(NssStore.NOISE).toString()),
                "rw-r-----");
    }

    /** @return the file with key and certificate, for the other nodes */
    public Path complete(byte[] certificate) throws IOException {
        store.importCertificate(NICKNAME, "u,u,u", certificate);
        return store.write(IDENTITY, store.export(NICKNAME), "rw-------");
    }

    public void adopt(Path identity) throws IOException {
        store.importIdentity(identity);
    }
}
