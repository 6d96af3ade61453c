package org.quorate.system.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.quorate.system.PmxcfsNode;

/** The changes that Proxmox's HA daemons make in each round (spec 75 §2.3). The directories and the locks must exist. */
final class ProxmoxHaWrites {
    static final String MANAGER_LOCK = "priv/lock/ha_manager_lock";
    static final String MANAGER_STATUS = "ha/manager_status";

    private ProxmoxHaWrites() {}

    /** Runs a round of an LRM that has this many services, and returns the status that it has written. */
    static String lrmRound(PmxcfsNode node, int services) throws IOException {
        if (services > 0) {
            renew(node, agentLock(node));
        }
        String results =
                members(services, i -> "'%s':{'exit_code':0,'state':'started','sid':'vm:10%d'}".formatted(uid(), i));
        return replace(
                node,
                lrmStatus(node),
                "{'timestamp':%d,'state':'active','mode':'active','results':%s}".formatted(now(), results));
    }

    /** Runs a round of the master of this many nodes and services, and returns the status that it has written. */
    static String masterRound(PmxcfsNode node, int nodes, int services) throws IOException {
        if (services > 0) {
            renew(node, MANAGER_LOCK);
            Path lock = Files.createDirectory(node.path("priv/lock/domain-ha"));
            replace(node, "ha/crm_commands", "");
            Files.delete(lock);
        }
        String states = members(nodes, i -> "'node%d':'online'".formatted(i + 1));
        String entries = members(
                services,
                i -> "'vm:10%d':{'state':'started','node':'node%d','running':1,'uid':'%s'}"
                        .formatted(i, i % nodes + 1, uid()));
        return replace(
                node,
                MANAGER_STATUS,
                "{'master_node':'node1','timestamp':%d,'node_status':%s,'service_status':%s}"
                        .formatted(now(), states, entries));
    }

    static String lrmStatus(PmxcfsNode node) {
        return "nodes/" + node.name() + "/lrm_status";
    }

    private static void renew(PmxcfsNode node, String lock) {
        assertThat(node.path("priv/lock").toFile().mkdir()).isFalse();
        assertThat(node.path(lock)
                        .toFile()
                        .setLastModified(
                                Math.max(now() * 1000, node.path(lock).toFile().lastModified() + 1000)))
                .as("the renewal of %s", lock)
                .isTrue();
    }

    static void tryManagerLock(PmxcfsNode node) {
        assertThat(node.path(MANAGER_LOCK).toFile().mkdir()).isFalse();
        assertThat(node.path(MANAGER_LOCK).toFile().setLastModified(0)).isFalse();
    }

    private static String replace(PmxcfsNode node, String path, String json) throws IOException {
        String content = json.replace('\'', '"');
        Path temporary = Files.writeString(node.path(path + ".tmp.1234"), content);
        Files.move(temporary, node.path(path), StandardCopyOption.ATOMIC_MOVE);
        return content;
    }

    private static String members(int count, IntFunction<String> member) {
        return IntStream.range(0, count).mapToObj(member).collect(Collectors.joining(",", "{", "}"));
    }

    static String agentLock(PmxcfsNode node) {
        return "priv/lock/ha_agent_" + node.name() + "_lock";
    }

    private static String uid() {
        return UUID.randomUUID().toString().substring(0, 22);
    }

    private static long now() {
        return Instant.now().getEpochSecond();
    }
}
