package org.quorate.management.join;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.quorate.config.ClusterConfiguration;
import org.quorate.management.Given;
import org.quorate.management.Operator;
import org.quorate.management.Refusal;
import org.quorate.management.Signature;
import org.quorate.management.ValueFormat;
import org.quorate.management.conf.ClusterConf;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.FileTrees;
import org.quorate.management.host.RingEngine;
import org.quorate.management.host.ThisMachine;
import org.quorate.management.keys.Certificates;
import org.quorate.management.keys.Secrets;
import org.quorate.management.peer.ApiJson;
import org.quorate.management.peer.HttpsPeer;
import org.quorate.posix.file.DurableFile;

/**
 * Before its engine starts, a node asks the others for a newer corosync.conf. With an old one its engine would end on meeting them (spec 50 §22.6), and
 * if it has been removed nobody would answer at all. Its tree may be old or not mounted, so both ends prove themselves by the ring's key.
 */
public final class CatchUp {
    public static final String PATH = "/quorate/corosync-conf";
    public static final Signature PARAMETERS =
            Signature.NONE.required("word", ValueFormat.NODE).required("proof", ValueFormat.TEXT);

    private static final int PATIENCE_SECONDS = 5;
    private static final int MOST_AT_ONCE = 8;
    private static final Path REMOVED = ThisMachine.STATE.resolve("removed");

    private CatchUp() {}

    /** The file that this node runs with, if it is quorate. The proof names this node's certificate, so nobody in between can pass it on. */
    public static JsonNode answer(Given given) throws IOException {
        byte[] key = FileTrees.bytes(ThisMachine.AUTHKEY);
        if (key.length == 0
                || !Secrets.areEqual(
                        given.text("proof"),
                        Secrets.proof(
                                key, "question", given.text("word") + Certificates.fingerprint(ThisMachine.name())))) {
            throw new Refusal(Refusal.Kind.NOT_LOGGED_IN, "authentication failure");
        }
        EtcPve.requireQuorum();
        ClusterConf conf = machineConf();
        if (conf.version() != RingEngine.version()) {
            throw new Refusal("corosync.conf is being changed");
        }
        String text = ApiJson.asText(conf.toBytes());
        return ApiJson.object()
                .put("corosync_conf", text)
                .put("proof", Secrets.proof(key, "answer", given.text("word") + text));
    }

    /** Takes a newer file, or notes that this node is in it no more. Without an answer all stays as it is. */
    public static void run(Operator operator) throws IOException {
        ClusterConf own = machineConf();
        String name = ThisMachine.name();
        byte[] key = FileTrees.bytes(ThisMachine.AUTHKEY);
        ClusterConf newest = key.length == 0 || own.node(name).isEmpty() ? null : firstAnswer(own, name, key);
        if (newest == null || newest.version() <= own.version()) {
            return;
        }
        if (newest.node(name).isEmpty()) {
            FileTrees.replace(
                    REMOVED,
                    "node '" + name + "' has been removed from cluster '" + newest.totem("cluster_name", "")
                            + "': version " + newest.version()
                            + " of corosync.conf does not have it. Run 'pvecm leave' here; then it can be added again",
                    "rw-------");
            return;
        }
        forgetRemoval();
        ClusterConfiguration _ = ThisMachine.configuration(newest);
        DurableFile.replace(ThisMachine.COROSYNC_CONF, newest.toBytes(), "rw-r--r--");
        operator.tell("took version " + newest.version() + " of corosync.conf from the cluster; this node had "
                + own.version());
    }

    /** Why this node's engine is not to start, if the cluster has removed it. A corosync.conf that was put there since counts for more. */
    public static Optional<String> removal() throws IOException {
        return Files.exists(REMOVED)
                        && Files.exists(ThisMachine.COROSYNC_CONF)
                        && Files.getLastModifiedTime(REMOVED)
                                        .compareTo(Files.getLastModifiedTime(ThisMachine.COROSYNC_CONF))
                                >= 0
                ? Optional.of(FileTrees.text(REMOVED))
                : Optional.empty();
    }

    public static void forgetRemoval() throws IOException {
        Files.deleteIfExists(REMOVED);
    }

    private static ClusterConf machineConf() throws IOException {
        return ClusterConf.parse(ThisMachine.COROSYNC_CONF.toString(), Files.readAllBytes(ThisMachine.COROSYNC_CONF));
    }

    private static @Nullable ClusterConf firstAnswer(ClusterConf own, String name, byte[] key) {
        List<Callable<ClusterConf>> questions = own.nodes().stream()
                .filter(node -> !node.name().equals(name))
                .flatMap(node -> node.addresses().values().stream())
                .<Callable<ClusterConf>>map(host -> () -> ask(host, key, own.totem("cluster_name", "")))
                .toList();
        ExecutorService askers = Executors.newFixedThreadPool(
                MOST_AT_ONCE, Thread.ofPlatform().daemon().factory());
        try {
            return questions.isEmpty() ? null : askers.invokeAny(questions, PATIENCE_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException allAreDownOrStarting) {
            return null;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return null;
        } finally {
            askers.shutdownNow();
        }
    }

    private static ClusterConf ask(String host, byte[] key, String cluster) throws IOException {
        String word = Secrets.word();
        String fingerprint = HttpsPeer.fingerprintAt(host);
        JsonNode answer = HttpsPeer.anonymous(host, fingerprint, PATIENCE_SECONDS)
                .call("POST", PATH, Map.of("word", word, "proof", Secrets.proof(key, "question", word + fingerprint)));
        if (!Secrets.areEqual(
                answer.path("proof").asText(),
                Secrets.proof(key, "answer", word + answer.path("corosync_conf").asText()))) {
            throw new Refusal(host + " does not have the cluster's key");
        }
        ClusterConf conf = ClusterConf.parse(host, ApiJson.asBytes(answer.path("corosync_conf")));
        if (!conf.totem("cluster_name", "").equals(cluster)) {
            throw new Refusal(host + " is of another cluster");
        }
        return conf;
    }
}
