package org.quorate.ha.daemons.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.ha.daemons.guest.ProxmoxPerl;
import org.quorate.ha.daemons.linux.LinuxMountPoint;
import org.quorate.ha.store.PveMount;

class FencingNotifierTest {
    @TempDir
    Path mount;

    private List<String> report(Path modules) throws IOException {
        Files.createSymbolicLink(mount.resolve("local"), Path.of("nodes/a"));
        Files.writeString(Files.createDirectory(mount.resolve("ha")).resolve("manager_status"), """
                {"master_node":"a","timestamp":7,"node_status":{"b":"fence"},
                 "service_status":{"vm:100":{"state":"fence","node":"b","uid":"x","running":1}}}""");
        List<String> lines = new ArrayList<>();
        new FencingNotifier(
                        new ProxmoxPerl(modules),
                        new PveMount(new LinuxMountPoint(mount)),
                        Runnable::run,
                        (_, line) -> lines.add(line))
                .report("b", false, "Try to fence node 'b'");
        return lines;
    }

    @Test
    void withoutProxmoxThereIsOnlyTheLog() throws IOException {
        assertThat(report(mount)).containsExactly("FENCE: Try to fence node 'b'");
    }

    /** The stand-in fails with the arguments that it got. */
    @Test
    void proxmoxGetsTheVariablesOfItsTemplateAndAFailureIsLogged() throws IOException {
        assertThat(report(Path.of("src/test/resources/perl").toAbsolutePath()).getLast())
                .isEqualTo("""
                        could not notify: ["fencing",{"failed-node":"b","fence-prefix":"FENCE",\
                        "fence-status":"Try to fence node 'b'","fence-timestamp":7,"hostname":"sender","is-success":0,\
                        "master-node":"a","nodes":[{"node":"b","status":"fence"}],\
                        "resources":[{"node":"b","resource":"vm:100","running":1,"state":"fence"}]},\
                        {"hostname":"b","type":"fencing"}]""");
    }
}
