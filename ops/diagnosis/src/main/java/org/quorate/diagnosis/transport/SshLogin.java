package org.quorate.diagnosis.transport;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.diagnosis.fact.CorosyncSettings;
import org.quorate.diagnosis.finding.FixCommandBuilder;
import org.quorate.host.SshCommand;
import org.quorate.host.SshCommand.HostKeyPolicy;
import org.quorate.host.StandardPaths;

/** Logs in on a node as root, only if ssh already knows its host key, and without changing any file of ssh. */
final class SshLogin {
    /** Root's configuration still supplies ports, keys and jump hosts. */
    private static final SshCommand SSH = SshCommand.asRoot(HostKeyPolicy.REFUSE, 5)
            .with(
                    "-oUpdateHostKeys=no",
                    "-oCheckHostIP=no",
                    "-oAddKeysToAgent=no",
                    "-oControlPath=none",
                    "-oClearAllForwardings=yes",
                    "-oPermitLocalCommand=no",
                    "-oRemoteCommand=none",
                    "-oServerAliveInterval=5",
                    "-oServerAliveCountMax=5",
                    "-oLogLevel=INFO",
                    "-Tax");

    /** sshd and fail2ban lock out an address after a few failed logins, and the cluster itself needs its ssh. */
    private static final int MAX_REFUSALS = 2;

    /** Whether the cluster keeps host keys in /etc/pve, as Proxmox VE does. */
    enum SharedKeys {
        NONE,
        READABLE,
        HANGING
    }

    /** Runs ssh, and returns once the node has answered. */
    @FunctionalInterface
    interface Attempt<T> {
        T run(String address, List<String> command) throws IOException;
    }

    private final String name;
    private final List<String> addresses;
    private final SharedKeys sharedKeys;

    /** @param managementAddress it is preferred, because it usually avoids corosync's links */
    SshLogin(CorosyncSettings.ConfiguredNode node, Optional<String> managementAddress, SharedKeys sharedKeys) {
        this.name = FixCommandBuilder.name(node.name());
        this.sharedKeys = sharedKeys;
        // ssh may pass the address to the shell of a ProxyCommand.
        this.addresses = Stream.of(
                        managementAddress.stream(), Stream.of(node.name()), node.addresses().values().stream())
                .flatMap(each -> each)
                .filter(address -> address.matches("[\\w:][\\w.:%-]*"))
                .distinct()
                .toList();
    }

    /**
     * Tries the node's addresses until one works.
     *
     * @throws IOException with the reason for each address that was tried
     */
    <T> T connect(Attempt<T> attempt) throws IOException {
        List<String> failures = new ArrayList<>();
        int refusals = 0;
        for (int i = 0; i < addresses.size() && refusals < MAX_REFUSALS; i++) {
            String address = addresses.get(i);
            try {
                return connect(address, attempt);
            } catch (ProbeSession.EndedException failed) {
                failures.add(reason(address, failed));
                if (isUnknownKey(failed)) {
                    break;
                }
                if (!failed.mentions("connect to host") && !failed.mentions("Could not resolve")) {
                    refusals++;
                }
            }
        }
        throw new IOException(
                failures.isEmpty() ? "the node list has no valid address for it" : String.join("; ", failures));
    }

    /** A key that differs from a known one is final. Only an unknown key is looked up under another name. */
    private <T> T connect(String address, Attempt<T> attempt) throws IOException {
        Iterator<SshCommand> lookups = hostKeyLookups(address).iterator();
        while (true) {
            try {
                return attempt.run(address, lookups.next().to(address, RuntimeTransfer.REMOTE_COMMAND));
            } catch (ProbeSession.EndedException failed) {
                if (!isUnknownKey(failed) || !lookups.hasNext()) {
                    throw failed;
                }
            }
        }
    }

    private List<SshCommand> hostKeyLookups(String address) {
        // The machine's file of known hosts may be a link into /etc/pve.
        SshCommand ssh = sharedKeys == SharedKeys.HANGING ? SSH.withGlobalKnownHosts("none") : SSH;
        List<SshCommand> lookups = new ArrayList<>();
        if (sharedKeys == SharedKeys.READABLE) {
            lookups.add(ssh.knownAs(name)
                    .withUserKnownHosts(StandardPaths.ETC_PVE + "/nodes/" + name + "/ssh_known_hosts")
                    .withGlobalKnownHosts("none"));
            lookups.add(ssh.knownAs(name));
        }
        lookups.add(ssh);
        addresses.stream()
                .filter(other -> !other.equals(address))
                .map(ssh::knownAs)
                .forEach(lookups::add);
        return lookups.stream().distinct().toList();
    }

    private static boolean isUnknownKey(ProbeSession.EndedException failed) {
        return failed.mentions("host key is known for");
    }

    private String reason(String address, ProbeSession.EndedException failed) {
        if (isUnknownKey(failed)) {
            return "the host key of " + address + " is not known here (verify it once with 'ssh root@" + address + "')";
        }
        if (failed.mentions("HOST IDENTIFICATION HAS CHANGED")) {
            return "the host key of " + address + " differs from the known one";
        }
        if (failed.mentions("Permission denied (")) {
            return address + " refuses root's ssh key"
                    + (sharedKeys == SharedKeys.NONE ? "" : " (it needs its /etc/pve for the authorized keys)");
        }
        String line = String.valueOf(failed.getMessage()).replaceFirst("^ssh: ", "");
        return line.contains(address) ? line : address + ": " + line;
    }
}
