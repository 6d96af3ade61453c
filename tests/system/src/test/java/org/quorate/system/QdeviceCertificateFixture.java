package org.quorate.system;

import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The NSS databases of a qnetd server and of a node of the cluster {@code interop}, created with the tools of one
 * implementation.
 *
 * @param transcript the output of the tools, and the files that they created
 */
record QdeviceCertificateFixture(Path directory, String transcript) {
    private static final String SERVER = "/etc/corosync/qnetd/nssdb/";
    private static final String NODE = "/etc/corosync/qdevice/net/nssdb/";
    private static final Map<NodeImplementation, QdeviceCertificateFixture> MADE =
            new EnumMap<>(NodeImplementation.class);

    static QdeviceCertificateFixture by(NodeImplementation implementation) {
        return MADE.computeIfAbsent(implementation, QdeviceCertificateFixture::make);
    }

    private static QdeviceCertificateFixture make(NodeImplementation implementation) {
        // Several JVMs run tests at once.
        String directory = Cluster.workDirectory()
                .resolve("certificates-" + implementation + '-'
                        + ProcessHandle.current().pid())
                .toString();
        ExternalCommand.of("sh", "-c", "rm -rf \"$0\" && mkdir -p \"$0/qnetd\"", directory)
                .output();
        StringBuilder transcript = new StringBuilder();
        for (String line : List.of(
                "qnetd-certutil -x",
                "qnetd-certutil -s",
                "qdevice-net-certutil -r -n interop",
                "qnetd-certutil -i",
                "qnetd-certutil -i",
                "qdevice-net-certutil -i -c " + SERVER + "qnetd-cacert.crt",
                "qdevice-net-certutil -r -n interop",
                "qnetd-certutil -s -n interop -c " + NODE + "qdevice-net-node.crq",
                "qdevice-net-certutil -M -c " + SERVER + "cluster-interop.crt")) {
            ExternalCommand.Outcome outcome = new ExternalCommand(Stream.concat(
                                    Stream.of(
                                            "unshare",
                                            "-m",
                                            "sh",
                                            "-c",
                                            "umask 022; mount --bind \"$0\" /etc/corosync && exec \"$@\"",
                                            directory),
                                    QdeviceTestProcess.command(implementation, line).stream())
                            .toList())
                    .run(120);
            // The standard error of a successful command is left out, because it has only NSS's own remarks.
            transcript.append(line
                    + '\n'
                    + outcome.stdout()
                    + (outcome.succeeded() ? "" : outcome.stderr().replaceAll("Use \\S*/", "Use "))
                    + outcome.exit()
                    + '\n');
        }
        return new QdeviceCertificateFixture(
                Path.of(directory),
                transcript
                        + ExternalCommand.of("sh", "-c", "find \"$0\" -printf '%P %M\\n' | sort", directory)
                                .output());
    }

    Path server() {
        return directory.resolve("qnetd/nssdb");
    }

    Path node() {
        return directory.resolve("qdevice/net/nssdb");
    }
}
