package org.quorate.ha.daemons.containment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatNoException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Examines a container on a made-up /proc. Its monitor is process 7, and its init process 8. {@code StorageContainmentTest} has real ones. */
class ContainerRemainsTest {
    private static final String SID = "ct:100";
    private static final String LOCAL = "20 1 0:30 / / rw - tmpfs none rw\n";
    private static final String NFS = "30 20 0:50 / /mnt/backups rw - nfs4 filer:/data rw\n";
    private static final String VETH =
            "lxc.net.0.type = veth\nlxc.net.0.veth.pair = veth100i0\nlxc.net.1.type = empty\n";

    private final Path root;

    ContainerRemainsTest(@TempDir Path root) throws IOException {
        this.root = root;
        write("proc/self/mountinfo", LOCAL + NFS);
        process(7, "/lxc.monitor/100", LOCAL + NFS);
        process(8, "/lxc/100/ns", LOCAL);
    }

    private void write(String path, String content) throws IOException {
        Files.createDirectories(root.resolve(path).resolveSibling(""));
        Files.writeString(root.resolve(path), content);
    }

    private void process(int pid, String cgroup, String mounts) throws IOException {
        write("proc/" + pid + "/mountinfo", mounts);
        write("proc/" + pid + "/cgroup", "0::" + cgroup + "\n");
        Files.createSymbolicLink(
                Files.createDirectory(root.resolve("proc/" + pid + "/ns")).resolve("mnt"), Path.of("mnt:" + pid));
        Files.createSymbolicLink(root.resolve("proc/" + pid + "/root"), root);
    }

    private ContainerRemains detached(String config) throws IOException {
        write("var/lib/lxc/100/config", config);
        ContainerRemains remains =
                new ContainerRemains(root, new SharedStorage(root, new HungExits(root.resolve("proc"))));
        remains.detach(SID, List.of("8", "7", "9"));
        return remains;
    }

    @Test
    void aShareCountsOnlyIfTheContainerItselfHasIt() throws IOException {
        assertThat(detached(VETH).isLocal(SID)).isTrue();
        write("proc/8/mountinfo", LOCAL + NFS);
        assertThat(detached(VETH).isLocal(SID)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"macvlan", "phys", "none", "veth"})
    void anInterfaceThatProxmoxHasNotNamedCannotBeCut(String type) throws IOException {
        assertThatNoException().isThrownBy(detached(VETH)::requireGone);
        assertThatIOException()
                .isThrownBy(detached(VETH + "lxc.net.2.type = " + type + "\n")::requireGone)
                .withMessageContaining("lxc.net.2");
    }
}
