package org.quorate.ha.daemons.linux;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.ha.HaException;
import org.quorate.ha.spi.Load;
import org.quorate.ha.spi.LoadFigures;
import org.quorate.ha.store.PveMount;

@SuppressWarnings("NullAway.Init") // The fields are set before each test.
class PveClusterViewTest implements StatusService {
    private static final String ALONE = "{\n\"nodename\": \"a\",\n\"version\": 1\n}\n";

    private PveMount files;
    private PveClusterView view;

    @Override
    public Optional<String> nodeValue(String node, String key) {
        return Optional.ofNullable(Map.of(
                        "a kv/static-info", "{\"cpus\":8,\"memory\":4096}",
                        "a kv/version-info", "{\"version\":\"9.0.3\"}")
                .get(node + " " + key));
    }

    @Override
    public String guestProperties(List<String> names) {
        return "{\n\"100\":{\"cores\": \"2\",\"memory\": \"current=3\",\"sockets\": \"2\"}\n}\n";
    }

    @BeforeEach
    void mount(@TempDir Path mount) throws IOException {
        Files.createSymbolicLink(mount.resolve("local"), Path.of("nodes/a"));
        files = new PveMount(new LinuxMountPoint(mount));
        files.write(".members", """
                {"nodename": "a", "nodelist": {"a": {"id": 1, "online": 1}, "b": {"id": 2, "online": 0}}}""");
        files.write(".vmlist", """
                {"ids": {"100": {"node": "a", "type": "qemu"}, "101": {"node": "b", "type": "lxc"}}}""");
        files.write(".rrd", """
                pve2-node/b:9::1:0.1:4:0.25:0:1000:100
                pve-node-9.0/a:9::1:0.1:8:0.5:0:4096:1024
                pve-vm-9.0/100:9:web:running:0:1:4:2.5e-1:300:200
                pve-vm-9.0/101:0:db:stopped:0:1:2:U:500:U
                """);
        view = new PveClusterView("a", files, new LinuxMountPoint(mount)::isQuorate, mount.resolve("no sockets"), this);
        view.refresh();
    }

    @Test
    void itKnowsMembersGuestsAndVersions() {
        assertThat(view.members()).isEqualTo(Map.of("a", true, "b", false));
        assertThat(view.guestHomes()).isEqualTo(Map.of("vm:100", "a", "ct:101", "b"));
        assertThat(view.version("a")).contains("9.0.3");
        assertThat(view.version("b")).isEmpty();
    }

    @Test
    void eachSchedulerGetsItsFigures() {
        Map<String, String> running = Map.of("vm:100", "a");
        assertThat(view.loadFigures("basic")).isEqualTo(new LoadFigures(Map.of(), Map.of(), running));
        assertThat(view.loadFigures("static"))
                .isEqualTo(new LoadFigures(
                        Map.of("a", new Load(0, 8, 0, 4096)),
                        Map.of("vm:100", new Load(0, 4, 0, 3 << 20), "ct:101", new Load(0, 0, 0, 512 << 20)),
                        running));
        assertThat(view.loadFigures("dynamic"))
                .isEqualTo(new LoadFigures(
                        Map.of("a", new Load(4, 8, 1024, 4096), "b", new Load(1, 4, 100, 1000)),
                        Map.of("vm:100", new Load(1, 4, 200, 300), "ct:101", new Load(0, 2, 0, 500)),
                        running));
    }

    @Test
    void aMachineInNoClusterIsItsOwnMajority() {
        files.write(".members", ALONE);
        view.refresh();
        assertThat(view.members()).isEqualTo(Map.of("a", true));
        assertThat(view.isQuorate()).isTrue();
        assertThat(view.votes().isExclusive()).isTrue();
    }

    @Test
    void localModeIsNoQuorumAndKeepsTheFormerLists() {
        files.write(".members", ALONE);
        files.write("corosync.conf", "");
        assertThat(view.isQuorate()).isFalse();
        assertThatExceptionOfType(HaException.class).isThrownBy(view::votes).withMessageContaining("local mode");
        assertThatExceptionOfType(HaException.class).isThrownBy(view::refresh);
        assertThat(view.members()).containsOnlyKeys("a", "b");
    }
}
