package org.quorate.management.join;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.config.ClusterConfiguration;
import org.quorate.host.Hmac;
import org.quorate.host.PeerClient;
import org.quorate.host.PeerProof;
import org.quorate.host.StandardPaths;
import org.quorate.management.OperationException;
import org.quorate.management.OperatorConsole;
import org.quorate.management.ParameterFormat;
import org.quorate.management.ParameterSchema;
import org.quorate.management.ValidatedParameters;
import org.quorate.management.conf.EditableCorosyncConf;
import org.quorate.management.conf.NodelistEntry;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.keys.AuthkeyRotationPhase;
import org.quorate.management.keys.ClusterCertificates;
import org.quorate.management.keys.Secrets;
import org.quorate.management.keys.StagedAuthkey;
import org.quorate.management.peer.ApiJson;
import org.quorate.management.spi.FileAccess;
import org.quorate.management.spi.HttpsConnector;

/**
 * Fetches a newer corosync.conf from the other nodes before corosync starts. With an outdated file, corosync would exit
 * when it meets them (spec 50 §22.6), and a node that has been removed would get no answer at all. The local
 * {@code /etc/pve} may be outdated or not mounted, so both sides authenticate with corosync's authkey.
 */
public final class StartupConfigFetcher {
    public static final String PATH = "/quorate/corosync-conf";

    /**
     * How long to wait for an answer. A node that gives up too early stays out of the ring, and a booting machine can
     * be slow. Nodes that are down cost only the 3 s connect timeout. corosync.service allows 45 s for the whole
     * command.
     */
    private static final int PATIENCE_SECONDS = 30;

    private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);
    private static final int MAX_REASON_CHARACTERS = 300;

    private static final String ANSWER = "answer";
    private static final String ANSWER_WITHOUT_QUORUM = "no quorum";

    private static final Path REMOVED = StandardPaths.PMXCFS_STATE.resolve("removed");

    private final ManagedHost managedHost;
    private final FileAccess files;

    public StartupConfigFetcher(ManagedHost managedHost) {
        this.managedHost = managedHost;
        this.files = managedHost.files();
    }

    /** Returns the parameters of {@link #PATH}. As a constant, they would slow down the start of {@code pvecm status}. */
    public static ParameterSchema parameters() {
        return ParameterSchema.NONE.required("word", ParameterFormat.NODE).required("proof", ParameterFormat.TEXT);
    }

    /**
     * Returns the corosync.conf that this node runs with. The proof covers this node's certificate, so a man in the middle cannot relay
     * it. Without quorum the answer has another kind of proof.
     */
    public JsonNode answer(ValidatedParameters parameters) throws IOException {
        byte[] key = provenKey(parameters);
        String kind = managedHost.etcPve().isQuorate() ? ANSWER : ANSWER_WITHOUT_QUORUM;
        EditableCorosyncConf conf = machineConf();
        if (conf.version() != managedHost.ring().version()) {
            throw new OperationException("corosync.conf is being changed");
        }
        String text = ApiJson.asText(conf.toBytes());
        return ApiJson.object()
                .put("corosync_conf", text)
                .put("proof", Secrets.proof(key, kind, parameters.text("word") + text));
    }

    /** Returns the key that the other node has proven to know. During a rotation, that can be either of two keys. */
    private byte[] provenKey(ValidatedParameters parameters) throws IOException {
        String question =
                parameters.text("word") + new ClusterCertificates(managedHost).fingerprint(managedHost.name());
        for (byte[] key : new StagedAuthkey(managedHost).acceptedKeys()) {
            if (key.length > 0 && Hmac.areEqual(parameters.text("proof"), Secrets.proof(key, "question", question))) {
                return key;
            }
        }
        throw new OperationException(OperationException.Kind.NOT_LOGGED_IN, "authentication failure");
    }

    /**
     * Installs a newer corosync.conf, or records that the cluster has removed this node. If no node answers, nothing
     * changes.
     */
    public void run(OperatorConsole operator) throws IOException {
        EditableCorosyncConf own = machineConf();
        String name = managedHost.name();
        byte[] key = new StagedAuthkey(managedHost).acceptedKeys().getFirst();
        EditableCorosyncConf newest =
                key.length == 0 || own.node(name).isEmpty() ? null : firstAnswer(own, name, key, operator);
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
        ClusterConfiguration _ = managedHost.configuration(newest);
        files.replace(StandardPaths.COROSYNC_CONF, newest.toBytes(), "rw-r--r--");
        operator.print("fetched version " + newest.version() + " of corosync.conf from the cluster; this node had "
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

    private EditableCorosyncConf machineConf() throws IOException {
        return EditableCorosyncConf.parse(
                StandardPaths.COROSYNC_CONF.toString(), files.read(StandardPaths.COROSYNC_CONF));
    }

    /**
     * Returns the file of a quorate node. The file of a node without quorum may be about to be rolled back, so it is only a last resort, and
     * only if it is the next phase of a key rotation. That leaves the votes unchanged, and lets a cluster of two nodes form again.
     */
    private @Nullable EditableCorosyncConf firstAnswer(
            EditableCorosyncConf own, String name, byte[] key, OperatorConsole operator) throws IOException {
        // pve-firewall admits only the network of the nodes' names to the API.
        boolean asksNames = managedHost.hasPveproxy();
        Queue<String> failures = new ConcurrentLinkedQueue<>();
        Queue<EditableCorosyncConf> withoutQuorum = new ConcurrentLinkedQueue<>();
        List<Callable<EditableCorosyncConf>> questions = new ArrayList<>();
        for (NodelistEntry node : own.nodes()) {
            if (!node.name().equals(name)) {
                PeerClient.Peer peer = new PeerClient.Peer(
                        node.name(),
                        Stream.concat(
                                        node.addresses().values().stream(),
                                        asksNames ? Stream.of(node.name()) : Stream.empty())
                                .toList());
                questions.add(() -> {
                    try {
                        return ask(peer, key, own.totem("cluster_name", ""), withoutQuorum);
                    } catch (IOException | RuntimeException e) {
                        failures.add(
                                node.name() + ": " + OperationException.of(e).text());
                        throw e;
                    }
                });
            }
        }
        Optional<EditableCorosyncConf> agreed = managedHost.threads().firstResult(questions, PATIENCE_SECONDS);
        if (agreed.isPresent()) {
            return agreed.get();
        }
        for (EditableCorosyncConf conf : withoutQuorum) {
            if (conf.version() > own.version() && AuthkeyRotationPhase.differOnlyInPhase(own, conf)) {
                return conf;
            }
        }
        if (!questions.isEmpty()) {
            operator.print("no quorate node has answered, so this node starts with version " + own.version()
                    + " of corosync.conf");
            // The text may come from an impostor, and goes into the journal.
            failures.forEach(failure ->
                    operator.print(failure.substring(0, Math.min(failure.length(), MAX_REASON_CHARACTERS))
                            .replaceAll("\\p{Cc}", " ")));
        }
        return null;
    }

    /** @param withoutQuorum receives the file of a node that has no quorum, in which case the call fails */
    private EditableCorosyncConf ask(
            PeerClient.Peer peer, byte[] key, String cluster, Queue<EditableCorosyncConf> withoutQuorum)
            throws IOException {
        String host = peer.name();
        String word = Secrets.randomToken(managedHost.random());
        HttpsConnector.Connection first = connect(peer, key);
        JsonNode answer;
        try {
            answer = request(peer, first, key, word);
        } catch (IOException refused) {
            // The node is up. It may be reloading corosync.conf, or have just renewed its certificate.
            managedHost.time().pause(RETRY_PAUSE);
            answer = request(peer, connect(peer, key), key, word);
        }
        String proof = answer.path("proof").asText();
        String signed = word + answer.path("corosync_conf").asText();
        boolean isQuorate = Hmac.areEqual(proof, Secrets.proof(key, ANSWER, signed));
        if (!isQuorate && !Hmac.areEqual(proof, Secrets.proof(key, ANSWER_WITHOUT_QUORUM, signed))) {
            throw new OperationException(host + " does not have the cluster's authkey");
        }
        EditableCorosyncConf conf = EditableCorosyncConf.parse(host, ApiJson.asBytes(answer.path("corosync_conf")));
        if (!conf.totem("cluster_name", "").equals(cluster)) {
            throw new OperationException(host + " belongs to another cluster");
        }
        if (!isQuorate) {
            withoutQuorum.add(conf);
            throw new OperationException(host + " has no quorum");
        }
        return conf;
    }

    private HttpsConnector.Connection connect(PeerClient.Peer peer, byte[] key) throws IOException {
        return managedHost
                .https()
                .connect(peer, new PeerClient.Key(PeerProof.Kind.AUTHKEY, () -> key), PATIENCE_SECONDS);
    }

    /** The question and the answer have proofs of their own, which release 1.1.1 requires. */
    private static JsonNode request(PeerClient.Peer peer, HttpsConnector.Connection connection, byte[] key, String word)
            throws IOException {
        try (connection) {
            peer.requireProof(connection.isProven(), "this node's authkey");
            return connection.call(
                    "POST",
                    PATH,
                    Map.of("word", word, "proof", Secrets.proof(key, "question", word + connection.fingerprint())));
        }
    }
}
