package org.quorate.config.key;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Finds keys that shipped code names in a string literal without describing them. It does not see a name that is put together at run time. */
class KeysInSourcesTest {
    private static final Pattern KEY =
            Pattern.compile("\"((?:totem|quorum|nodelist|logging|system|resources|uidgid)(?:\\.\\w+)+)\"");

    private static final Set<String> NOT_KEYS_OF_THE_FILE = Set.of(
            // These are sections or prefixes.
            "logging.logger_subsys",
            "logging.logging_daemon",
            "resources.process",
            "resources.process.memory_used",
            "resources.system",
            "resources.system.memory_used",
            "totem.cl",
            "totem.interface.member",
            // These exist only in the map of a running node.
            "nodelist.local_node_pos",
            "quorum.cancel_wait_for_all",
            // This is an extended attribute of a socket.
            "system.sockprotoname",
            // This key of corosync 2 is named only to warn of it.
            "totem.interface.ringnumber");

    @Test
    void everyKeyThatTheCodeNamesIsDescribed() throws IOException {
        Map<String, Path> named = new TreeMap<>();
        for (Path source : sources()) {
            KEY.matcher(Files.readString(source))
                    .results()
                    .map(found -> found.group(1)
                            .replaceFirst("\\.logger_subsys\\.\\w+\\.", ".")
                            .replaceFirst("\\.\\d+\\.", "."))
                    .forEach(key -> named.put(key, source));
        }
        assertThat(named).containsKeys("totem.keyfile", "quorum.device.sync_timeout");

        named.keySet().removeIf(key -> ConfigKeyRegistry.find(key) != null || NOT_KEYS_OF_THE_FILE.contains(key));
        ConfigKeyRegistry.SECTIONS.forEach(section -> named.remove(section.path()));
        assertThat(named).as("keys to describe in org.quorate.config.key").isEmpty();
    }

    private static List<Path> sources() throws IOException {
        List<Path> sources = new ArrayList<>();
        for (String group : List.of("core", "platform", "api", "daemons", "ops")) {
            try (Stream<Path> modules = Files.list(Path.of("../..", group))) {
                for (Path root : modules.map(module -> module.resolve("src/main/java"))
                        .filter(Files::isDirectory)
                        .toList()) {
                    try (Stream<Path> files = Files.walk(root)) {
                        files.filter(file -> file.toString().endsWith(".java")).forEach(sources::add);
                    }
                }
            }
        }
        return sources;
    }
}
