package org.quorate.management.join;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.quorate.config.ClusterConfiguration;
import org.quorate.host.StandardPaths;
import org.quorate.management.Given;
import org.quorate.management.Operator;
import org.quorate.management.Refusal;
import org.quorate.management.Signature;
import org.quorate.management.ValueFormat;
import org.quorate.management.conf.ClusterConf;
import org.quorate.management.host.Machine;
import org.quorate.management.keys.Certificates;
import org.quorate.management.keys.Secrets;
import org.quorate.management.peer.ApiJson;
import org.quorate.management.spi.FileAccess;

/**
 * Fetches a newer corosync.conf from the other nodes before corosync starts. With an outdated file, corosync would exit
 * when it meets them (spec 50 §22.6), and a node that has been removed would get no answer at all. The local
 * {@code /etc/pve} may be outdated or not mounted, so both sides authenticate with corosync's authkey.
 */
public final class CatchUp {
    public static final String PATH = "/quorate/corosync-conf";
    public static final Signature PARAMETERS =
            Signature.NONE.required("word", ValueFormat.NODE).required("proof", ValueFormat.TEXT);

    /**
     * How long to wait for an answer. A node that gives up too early stays out of the ring, and a booting machine can
     * be slow. Nodes that are down cost only the 3 s connect timeout. corosync.service allows 45 s for the whole
     * command.
     */
    private static final int PATIENCE_SECONDS = 30;

    private static final Path REMOVED = StandardPaths.PMXCFS_STATE.resolve("removed");

    private final Machine machine;
    private final FileAccess files;

    public CatchUp(Machine machine) {
        this.machine = machine;
        this.files = machine.files();
    }

    /**
     * Returns the corosync.conf that this node runs with, provided that it is quorate. The proof covers this node's
     * certificate, so a man in the middle cannot relay it.
     */
    public JsonNode answer(Given given) throws IOException {
        byte[] key = files.bytes(StandardPaths.AUTHKEY);
        if (key.length == 0
                || !Secrets.areEqual(
                        given.text("proof"),
                        Secrets.proof(
                                key,
                                "question",
                                given.text("word") + new Certificates(machine).fingerprint(machine.name())))) {
            throw new Refusal(Refusal.Kind.NOT_LOGGED_IN, "authentication failure");
        }
        machine.etcPve().requireQuorum();
        ClusterConf conf = machineConf();
        if (conf.version() != machine.ring().version()) {
            throw new Refusal("corosync.conf is being changed");
        }
        String text = ApiJson.asText(conf.toBytes());
        return ApiJson.object()
                .put("corosync_conf", text)
                .put("proof", Secrets.proof(key, "answer", given.text("word") + text));
    }

    /**
     * Installs a newer corosync.conf, or records that the cluster has removed this node. If no node answers, nothing
     * changes.
     */
    public void run(Operator operator) throws IOException {
        ClusterConf own = machineConf();
        String name = machine.name();
        byte[] key = files.bytes(StandardPaths.AUTHKEY);
        ClusterConf newest = key.length == 0 || own.node(name).isEmpty() ? null : firstAnswer(own, name, key);
        if (newest == null || newest.version() <= own.version()) {
            return;
        }
        if (newest.node(name).isEmpty()) {
            files.replace(
                    REMOVED,
                    "node '" + name + "' has been removed from cluster '" + newest.totem("cluster_name", "")
                            + "': version " + newest.version()
                            + " of corosync.conf does not list it. Run 'pvecm leave' here; then it can be added again",
                    "rw-------");
            return;
        }
        forgetRemoval();
        ClusterConfiguration _ = machine.configuration(newest);
        files.replace(StandardPaths.COROSYNC_CONF, newest.toBytes(), "rw-r--r--");
        operator.tell("fetched version " + newest.version() + " of corosync.conf from the cluster; this node had "
                + own.version());
    }

    /**
     * Returns the reason why corosync must not start, if the cluster has removed this node. A corosync.conf that was
     * written after the removal overrides it.
     */
    public Optional<String> removal() throws IOException {
        return files.exists(REMOVED)
                        && files.exists(StandardPaths.COROSYNC_CONF)
                        && files.status(REMOVED)
                                        .mtime()
                                        .compareTo(files.status(StandardPaths.COROSYNC_CONF)
                                                .mtime())
                                >= 0
                ? Optional.of(files.text(REMOVED))
                : Optional.empty();
    }

    public void forgetRemoval() throws IOException {
        files.deleteIfExists(REMOVED);
    }

    private ClusterConf machineConf() throws IOException {
        return ClusterConf.parse(StandardPaths.COROSYNC_CONF.toString(), files.read(StandardPaths.COROSYNC_CONF));
    }

    private @Nullable ClusterConf firstAnswer(ClusterConf own, String name, byte[] key) {
        List<Callable<ClusterConf>> questions = own.nodes().stream()
                .filter(node -> !node.name().equals(name))
                .flatMap(node -> node.addresses().values().stream())
                .<Callable<ClusterConf>>map(host -> () -> ask(host, key, own.totem("cluster_name", "")))
                .toList();
        return machine.threads().firstResult(questions, PATIENCE_SECONDS).orElse(null);
    }

    private ClusterConf ask(String host, byte[] key, String cluster) throws IOException {
        String word = Secrets.word(machine.random());
        String fingerprint = machine.https().fingerprintAt(host);
        JsonNode answer = machine.https()
                .anonymous(host, fingerprint, PATIENCE_SECONDS)
                .call("POST", PATH, Map.of("word", word, "proof", Secrets.proof(key, "question", word + fingerprint)));
        if (!Secrets.areEqual(
                answer.path("proof").asText(),
                Secrets.proof(key, "answer", word + answer.path("corosync_conf").asText()))) {
            throw new Refusal(host + " does not have the cluster's authkey");
        }
        ClusterConf conf = ClusterConf.parse(host, ApiJson.asBytes(answer.path("corosync_conf")));
        if (!conf.totem("cluster_name", "").equals(cluster)) {
            throw new Refusal(host + " belongs to another cluster");
        }
        return conf;
    }
}
