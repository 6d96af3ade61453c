package org.quorate.cli;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.quorate.cli.pvecm.Pvecm;
import org.quorate.host.FsControlFrame;
import org.quorate.management.conf.EditableCorosyncConf;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.linux.LinuxManagedHost;
import org.quorate.management.linux.LinuxPmxcfsControl;

/**
 * The part of {@link AotCacheTrainingRun} for {@code pvecm status}. Without /etc/pve that command ends early, so its later steps are run one
 * by one.
 */
final class PvecmStatusTraining {
    private static final String CONF = """
            # A comment.
            nodelist {
              node {
                name: node1
                nodeid: 1
                quorum_votes: 1
                ring0_addr: 127.0.54.1
              }
            }
            totem {
              config_version: 1
              interface {
                linknumber: 0
              }
            }
            """;

    private PvecmStatusTraining() {}

    static void run() throws IOException {
        ManagedHost host = LinuxManagedHost.INSTANCE;
        // The training must not ask the daemons of a build machine that is a node itself.
        if (!host.etcPve().isMounted()) {
            int _ = PvecmMain.run(List.of("status"));
        }
        Path directory = Files.createTempDirectory("quorate-training");
        try (ServerSocketChannel pmxcfs = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            Path file = Files.writeString(directory.resolve("corosync.conf"), CONF);
            EditableCorosyncConf conf =
                    EditableCorosyncConf.parse(file.toString(), host.files().bytes(file));
            Path socket = directory.resolve("socket");
            pmxcfs.bind(UnixDomainSocketAddress.of(socket));
            Thread.ofPlatform().daemon().start(() -> answerOnce(pmxcfs));
            new Pvecm(Main::execute).printWarnings(new LinuxPmxcfsControl(socket));
            System.out.println(Pvecm.clusterInformation(conf));
        } finally {
            host.files().deleteTree(directory);
        }
    }

    private static void answerOnce(ServerSocketChannel server) {
        try (SocketChannel client = server.accept()) {
            FsControlFrame _ = FsControlFrame.read(
                    new DataInputStream(Channels.newInputStream(client)), FsControlFrame.LARGEST_REQUEST);
            FsControlFrame.answer("newer-files-on \n".getBytes(StandardCharsets.UTF_8))
                    .write(new DataOutputStream(Channels.newOutputStream(client)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
