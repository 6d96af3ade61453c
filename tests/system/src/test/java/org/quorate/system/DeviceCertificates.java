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
record DeviceCertificates(Path directory, String transcript) {
    private static final String SERVER = "/etc/corosync/qnetd/nssdb/";
    private static final String NODE = "/etc/corosync/qdevice/net/nssdb/";
    private static final Map<Kind, DeviceCertificates> MADE = new EnumMap<>(Kind.class);

    static DeviceCertificates by(Kind kind) {
        return MADE.computeIfAbsent(kind, DeviceCertificates::make);
    }

    private static DeviceCertificates make(Kind kind) {
        // Several JVMs run tests at once.
        String directory = Cluster.workDirectory()
                .resolve("certificates-" + kind + '-' + ProcessHandle.current().pid())
                .toString();
        Command.of("sh", "-c", "rm -rf \"$0\" && mkdir -p \"$0/qnetd\"", directory)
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
            Command.Outcome outcome = new Command(Stream.concat(
                                    Stream.of(
                                            "unshare",
                                            "-m",
                                            "sh",
                                            "-c",
                                            "umask 022; mount --bind \"$0\" /etc/corosync && exec \"$@\"",
                                            directory),
                                    Qdevice.command(kind, line).stream())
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
        return new DeviceCertificates(
                Path.of(directory),
                transcript
                        + Command.of("sh", "-c", "find \"$0\" -printf '%P %M\\n' | sort", directory)
                                .output());
    }

    Path server() {
        return directory.resolve("qnetd/nssdb");
    }

    Path node() {
        return directory.resolve("qdevice/net/nssdb");
    }
}
