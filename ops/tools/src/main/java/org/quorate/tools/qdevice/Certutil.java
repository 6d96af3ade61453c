package org.quorate.tools.qdevice;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import org.quorate.qdevice.AdvancedSettings;
import org.quorate.qdevice.daemons.certificates.Authority;
import org.quorate.qdevice.daemons.certificates.NodeStore;
import org.quorate.qdevice.daemons.certificates.NssStore;
import org.quorate.qdevice.daemons.certificates.SshSetup;
import org.quorate.tools.corosync.GetOpt;
import org.quorate.tools.corosync.HelpText;

/** Implements corosync-qnetd-certutil and corosync-qdevice-net-certutil (spec 80 §5.3, §5.4). */
final class Certutil {
    private static final int WRONG_USE = 2;

    private final String program;
    private final SequencedMap<Character, String> options;
    private final List<String> operands;

    private Certutil(String program, String letters, List<String> words) throws Complaint {
        this.program = program;
        try {
            GetOpt line = new GetOpt("", letters, Map.of(), words);
            options = QdeviceCommands.lastOfEach(line);
            operands = line.operands();
        } catch (GetOpt.Unusable e) {
            throw new Complaint(
                    1,
                    String.valueOf(e.getMessage())
                            .replaceFirst(": invalid option -- '(.)'", "Invalid option: -$1")
                            .replaceFirst(
                                    ": option requires an argument -- '(.)'", "Option -$1 requires an argument."));
        }
    }

    static int ofServer(List<String> words) throws Complaint, IOException {
        Certutil call = new Certutil("/usr/bin/corosync-qnetd-certutil", "hisGc:n:", words);
        Authority authority = Authority.USUAL;
        switch (QdeviceCommands.action(call.options, "is")) {
            case 'i' -> {
                Complaint.unless(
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

    static int ofNode(List<String> words) throws Complaint, IOException {
        Certutil call = new Certutil("/usr/sbin/corosync-qdevice-net-certutil", "himMrQ2c:n:", words);
        NodeStore node = NodeStore.of(AdvancedSettings.ofDevice(), call.options.containsKey('2') ? 1 : 0);
        switch (QdeviceCommands.action(call.options, "imMrQ")) {
            case 'i' -> {
                byte[] authority = Files.readAllBytes(call.file());
                Complaint.unless(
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

    private void quickStart() throws Complaint, IOException {
        String cluster = cluster();
        Complaint.unless(!operands.isEmpty(), WRONG_USE, "No QNetd server address provided.");
        Complaint.unless(operands.size() > 1, WRONG_USE, "No nodes provided.");
        Complaint.unless(!options.containsKey('2'), WRONG_USE, "-Q sets up the first server only.");
        List<SshSetup.Remote> nodes =
                operands.stream().skip(1).map(SshSetup.Remote::at).toList();
        Path store = NodeStore.USUAL.store().directory();
        for (SshSetup.Remote node : nodes) {
            Complaint.unless(
                    !node.has(store),
                    1,
                    "Node " + node.name() + " seems to be already initialized. Please delete " + store);
        }
        new SshSetup(cluster, SshSetup.Remote.at(operands.getFirst()), nodes, System.out::println).run();
    }

    private Path file() throws Complaint {
        Path file = Path.of(options.getOrDefault('c', ""));
        Complaint.unless(Files.isRegularFile(file), WRONG_USE, "Can't open certificate file " + file);
        return file;
    }

    private String cluster() throws Complaint {
        String cluster = options.getOrDefault('n', "");
        Complaint.unless(!cluster.isEmpty(), WRONG_USE, "You have to specify cluster name");
        return cluster;
    }

    private void begin(NssStore store, String step) throws Complaint {
        Complaint.unless(store.exists(), 1, "Certificate database doesn't exists. Use " + program + " -i to create it");
        System.out.println(step);
    }
}
