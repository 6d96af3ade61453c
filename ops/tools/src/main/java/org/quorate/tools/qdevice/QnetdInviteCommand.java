package org.quorate.tools.qdevice;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.quorate.base.IpAddress;
import org.quorate.host.HostName;
import org.quorate.qdevice.InvalidSettingException;
import org.quorate.qdevice.SettingValueParser;
import org.quorate.qdevice.daemons.certificates.NssDatabase;
import org.quorate.qdevice.daemons.certificates.QnetdCertificateAuthority;
import org.quorate.qdevice.daemons.certificates.QnetdInvitation;
import org.quorate.qdevice.device.QnetdAddress;
import org.quorate.tools.corosync.GetOpt;
import org.quorate.tools.corosync.HelpText;

/** Implements {@code quorate qnetd invite}. Only the token goes to standard output, so that scripts can capture it. */
final class QnetdInviteCommand {
    private static final int WRONG_USE = 64;

    private QnetdInviteCommand() {}

    static int run(List<String> words)
            throws GetOpt.UsageException, ToolExitException, InvalidSettingException, IOException {
        GetOpt line = new GetOpt(
                "quorate qnetd invite",
                "ha:p:m:d:",
                Map.of("help", 'h', "address", 'a', "port", 'p', "minutes", 'm', "store", 'd'),
                words);
        Map<Character, String> options = QdeviceCommands.lastOfEach(line);
        if (options.containsKey('h')) {
            System.out.print(HelpText.of("qnetd-invite"));
            return 0;
        }
        String cluster = String.join(" ", line.operands());
        ToolExitException.unless(
                cluster.matches(QnetdInvitation.NAME),
                WRONG_USE,
                "quorate: specify the cluster name: up to 64 letters, digits, '.', '_' and '-'");
        long minutes = SettingValueParser.number(
                options.getOrDefault('m', "30"), 1, 7 * 24 * 60, "--minutes must be from 1 to 10080");
        String given = options.get('a');
        String host = given == null ? ownAddress() : given;
        ToolExitException.unless(
                host.matches(QnetdInvitation.HOST),
                WRONG_USE,
                "quorate: use --address to specify the address or name at which the nodes reach this machine");
        QnetdAddress server = new QnetdAddress(host, QdeviceDaemonCommands.port(options));
        QnetdCertificateAuthority authority = options.containsKey('d')
                ? new QnetdCertificateAuthority(new NssDatabase(Path.of(options.get('d'))))
                : QnetdCertificateAuthority.USUAL;
        ToolExitException.unless(
                authority.store().exists(),
                1,
                "quorate: " + authority.store().directory()
                        + " has no certificates that this user can read. As root, run 'systemctl enable --now corosync-qnetd' first");
        if (authority.allowSigning()) {
            System.err.println("qnetd's group now has write access to "
                    + authority.store().directory() + ", so that qnetd can sign certificates.");
        }
        if (Files.exists(authority.certificateOf(cluster))) {
            System.err.println("A cluster named '" + cluster
                    + "' already has a certificate. Two clusters with the same name cannot share a qnetd.");
        }
        String word = authority
                .invite(cluster, server, Instant.now().plus(Duration.ofMinutes(minutes)))
                .word();
        System.err.println("This single-use token is valid for " + minutes
                + " minutes. On a node, run 'pvecm qdevice setup --invite -' and paste it:");
        System.out.println(word);
        return 0;
    }

    private static String ownAddress() throws IOException {
        return HostName.addressOf(HostName.shortName()).map(IpAddress::toString).orElse("");
    }
}
