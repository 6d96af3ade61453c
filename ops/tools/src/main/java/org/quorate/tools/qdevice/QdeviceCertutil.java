package org.quorate.tools.qdevice;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import org.quorate.qdevice.QdeviceAdvancedSettings;
import org.quorate.qdevice.daemons.certificates.NssDatabase;
import org.quorate.qdevice.daemons.certificates.QdeviceCertificateStore;
import org.quorate.qdevice.daemons.certificates.QnetdCertificateAuthority;
import org.quorate.qdevice.daemons.certificates.SshCertificateSetup;
import org.quorate.tools.corosync.GetOpt;
import org.quorate.tools.corosync.HelpText;

/** Implements corosync-qnetd-certutil and corosync-qdevice-net-certutil (spec 80 §5.3, §5.4). */
final class QdeviceCertutil {
    private static final int WRONG_USE = 2;

    private final String program;
    private final SequencedMap<Character, String> options;
    private final List<String> operands;

    private QdeviceCertutil(String program, String letters, List<String> words) throws ToolExitException {
        this.program = program;
        try {
            GetOpt line = new GetOpt("", letters, Map.of(), words);
            options = QdeviceCommands.lastOfEach(line);
            operands = line.operands();
        } catch (GetOpt.UsageException e) {
            throw new ToolExitException(
                    1,
                    String.valueOf(e.getMessage())
                            .replaceFirst(": invalid option -- '(.)'", "Invalid option: -$1")
                            .replaceFirst(
                                    ": option requires an argument -- '(.)'", "Option -$1 requires an argument."));
        }
    }

    static int ofServer(List<String> words) throws ToolExitException, IOException {
        QdeviceCertutil call = new QdeviceCertutil("/usr/bin/corosync-qnetd-certutil", "hisGc:n:", words);
        QnetdCertificateAuthority authority = QnetdCertificateAuthority.USUAL;
        switch (QdeviceCommands.action(call.options, "is")) {
            case 'i' -> {
                ToolExitException.unless(
                        !authority.store().exists(),
                        1,
                        "Certificate database (" + authority.store().directory()
                                + ") already exists. Delete it to initialize new db");
                authority.create(!call.options.containsKey('G'), System.out::println);
            }
            case 's' -> {
                byte[] request = Files.readAllBytes(call.file());
                String cluster = call.cluster();
                call.begin(authority.store(), "Signing cluster certificate");
                System.out.println("Certificate stored in " + authority.keep(cluster, authority.sign(request)));
            }
            default -> System.out.print(HelpText.of("qnetd-certutil"));
        }
        return 0;
    }

    static int ofNode(List<String> words) throws ToolExitException, IOException {
        QdeviceCertutil call = new QdeviceCertutil("/usr/sbin/corosync-qdevice-net-certutil", "himMrQ2c:n:", words);
        QdeviceCertificateStore node =
                QdeviceCertificateStore.of(QdeviceAdvancedSettings.ofDevice(), call.options.containsKey('2') ? 1 : 0);
        switch (QdeviceCommands.action(call.options, "imMrQ")) {
            case 'i' -> {
                byte[] authority = Files.readAllBytes(call.file());
                ToolExitException.unless(
                        !node.store().exists(), 1, "Certificate database already exists. Delete it to continue");
                node.create(authority, System.out::println);
            }
            case 'r' -> {
                String cluster = call.cluster();
                call.begin(node.store(), "Creating new certificate request");
                System.out.println("Certificate request stored in " + node.request(cluster));
            }
            case 'M' -> {
                byte[] certificate = Files.readAllBytes(call.file());
                call.begin(node.store(), "Importing signed cluster certificate");
                System.out.println(
                        "pk12util: PKCS12 EXPORT SUCCESSFUL\nCertificate stored in " + node.complete(certificate));
            }
            case 'm' -> {
                Path identity = call.file();
                call.begin(node.store(), "Importing cluster certificate and key");
                node.adopt(identity);
                System.out.println("pk12util: PKCS12 IMPORT SUCCESSFUL");
            }
            case 'Q' -> call.quickStart();
            default -> System.out.print(HelpText.of("qdevice-net-certutil"));
        }
        return 0;
    }

    private void quickStart() throws ToolExitException, IOException {
        String cluster = cluster();
        ToolExitException.unless(!operands.isEmpty(), WRONG_USE, "No QNetd server address provided.");
        ToolExitException.unless(operands.size() > 1, WRONG_USE, "No nodes provided.");
        ToolExitException.unless(!options.containsKey('2'), WRONG_USE, "-Q sets up the first server only.");
        List<SshCertificateSetup.RemoteHost> nodes = operands.stream()
                .skip(1)
                .map(SshCertificateSetup.RemoteHost::at)
                .toList();
        Path store = QdeviceCertificateStore.USUAL.store().directory();
        for (SshCertificateSetup.RemoteHost node : nodes) {
            ToolExitException.unless(
                    !node.has(store),
                    1,
                    "Node " + node.name() + " seems to be already initialized. Please delete " + store);
        }
        new SshCertificateSetup(
                        cluster, SshCertificateSetup.RemoteHost.at(operands.getFirst()), nodes, System.out::println)
                .run();
    }

    private Path file() throws ToolExitException {
        Path file = Path.of(options.getOrDefault('c', ""));
        ToolExitException.unless(Files.isRegularFile(file), WRONG_USE, "Can't open certificate file " + file);
        return file;
    }

    private String cluster() throws ToolExitException {
        String cluster = options.getOrDefault('n', "");
        ToolExitException.unless(!cluster.isEmpty(), WRONG_USE, "You have to specify cluster name");
        return cluster;
    }

    private void begin(NssDatabase store, String step) throws ToolExitException {
        ToolExitException.unless(
                store.exists(), 1, "Certificate database doesn't exists. Use " + program + " -i to create it");
        System.out.println(step);
    }
}
