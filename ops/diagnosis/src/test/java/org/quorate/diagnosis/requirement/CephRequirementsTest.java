package org.quorate.diagnosis.requirement;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.diagnosis.fact.PreflightFacts;
import org.quorate.host.CephKernelClients;

@SuppressWarnings("NullAway.Init") // JUnit sets the directory.
class CephRequirementsTest {
    @TempDir
    Path sys;

    private void write(String path, String text) throws IOException {
        Files.createDirectories(sys.resolve(path).resolveSibling(""));
        Files.writeString(sys.resolve(path), text);
    }

    private PreflightFacts.Service inspect(Consumer<CephRequirements> need) throws IOException {
        Inspection inspection = new Inspection(
                new InspectedMachine((words, _) -> {
                    throw new IOException("unexpected " + words);
                }),
                false);
        need.accept(new CephRequirements(inspection, new CephKernelClients(sys)));
        return inspection.result("ct:100");
    }

    @Test
    void aBlocklistedRbdClientRulesOutWhatTheKernelMaps() throws IOException {
        write("bus/rbd/devices/3/cluster_fsid", "f00\n");
        write("bus/rbd/devices/3/client_id", "client42\n");
        assertThat(inspect(ceph -> ceph.volume("rbd: a", true)).untested()).hasSize(1);

        write("kernel/debug/ceph/f00.client42/osdc", "REQUESTS 0 homeless 0\nLINGER REQUESTS\nBACKOFFS\n");
        assertThat(inspect(ceph -> ceph.volume("rbd: a", true)).problems())
                .singleElement()
                .asString()
                .contains("blocklisted", "'rbd unmap' for /dev/rbd3");
        assertThat(inspect(ceph -> ceph.mount("/dev/rbd/pool/a", "xfs")).problems())
                .hasSize(1);
        assertThat(inspect(ceph -> ceph.volume("rbd: a", false)).problems()).isEmpty();
    }

    @Test
    void aBlocklistedMountRulesOutCephFs() throws IOException {
        write("kernel/debug/ceph/f00.client7/status", "instance: client.7 (3)192.0.2.1:0/1\nblocklisted: false\n");
        assertThat(inspect(ceph -> ceph.volume("cephfs: a", false)).problems()).isEmpty();
        write("kernel/debug/ceph/f00.client7/status", "instance: client.7 (3)192.0.2.1:0/1\nblocklisted: true\n");
        assertThat(inspect(ceph -> ceph.volume("cephfs: a", false)).problems()).hasSize(1);
        assertThat(inspect(ceph -> ceph.volume("nfs: a", true)).problems()).isEmpty();
    }
}
