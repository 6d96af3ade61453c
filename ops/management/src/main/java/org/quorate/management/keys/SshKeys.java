package org.quorate.management.keys;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.base.wire.SurrogateEscape;
import org.quorate.management.OperatorConsole;
import org.quorate.management.conf.NodelistEntry;
import org.quorate.management.host.ClusterWideLock;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.spi.FileAccess;

/**
 * Distributes ssh keys, so that root on each node can log in to all other nodes (spec 70 §1.3, §1.10). The caller must
 * hold the {@link LocalOperationLock}.
 */
public final class SshKeys {
    private static final Path HOME = Path.of("/root/.ssh");
    public static final Path IDENTITY = HOME.resolve("id_rsa");
    private static final Path OWN_KEY = HOME.resolve("id_rsa.pub");
    private static final Path AUTHORIZED = HOME.resolve("authorized_keys");
    /** The fallback list of authorized keys, which sshd also reads by default. */
    private static final Path FALLBACK = HOME.resolve("authorized_keys2");

    public static final Path SHARED = EtcPve.PRIVATE.resolve("authorized_keys");
    private static final Path SHARED_HOSTS = EtcPve.PRIVATE.resolve("known_hosts");
    private static final Path HOSTS = Path.of("/etc/ssh/ssh_known_hosts");
    private static final Path SSHD = Path.of("/etc/ssh/sshd_config");

    private static final String COPY_BEGIN =
            "# BEGIN copy of /etc/pve/priv/authorized_keys, for while that is not mounted\n";
    private static final String COPY_END = "# END copy\n";
    private static final Pattern COPY =
            Pattern.compile("(?s)" + Pattern.quote(COPY_BEGIN) + "(.*)" + Pattern.quote(COPY_END));

    private final ManagedHost managedHost;
    private final FileAccess files;

    public SshKeys(ManagedHost managedHost) {
        this.managedHost = managedHost;
        this.files = managedHost.files();
    }

    /** Creates root's ssh key and client settings if they are missing. */
    public void prepareClient() throws IOException {
        files.createPrivateDirectories(HOME);
        if (!files.exists(IDENTITY)) {
            managedHost
                    .programs()
                    .must("ssh-keygen", "-q", "-t", "rsa", "-b", "4096", "-N", "", "-f", IDENTITY.toString());
        }
        if (!files.exists(HOME.resolve("config"))) {
            files.replace(
                    HOME.resolve("config"),
                    "Ciphers aes128-ctr,aes192-ctr,aes256-ctr,aes128-gcm@openssh.com,aes256-gcm@openssh.com,chacha20-poly1305@openssh.com\n",
                    "rw-r-----");
        }
    }

    public void permitRootLogin(OperatorConsole operator) throws IOException {
        String settings = files.text(SSHD);
        if (settings.isEmpty()
                || Pattern.compile("(?m)^PermitRootLogin\\s+yes\\s*$")
                        .matcher(settings)
                        .find()) {
            return;
        }
        Matcher line = Pattern.compile("(?m)^#?PermitRootLogin.*$").matcher(settings);
        // A new line goes to the top, because at the end it could fall into a Match block.
        files.replace(
                SSHD,
                line.find() ? line.replaceFirst("PermitRootLogin yes") : "PermitRootLogin yes\n" + settings,
                "rw-r--r--");
        operator.advise("set 'PermitRootLogin yes' in " + SSHD + ", as Proxmox VE does");
        if (!managedHost.programs().succeeds("systemctl", "try-reload-or-restart", "sshd")) {
            operator.warn("sshd was not reloaded; see 'systemctl status sshd'");
        }
    }

    /** Returns the keys that may currently log in as root on this machine. */
    public String authorized() throws IOException {
        Matcher copy = COPY.matcher(files.text(FALLBACK));
        // If /etc/pve was lost, the fallback file is the last copy and must be preserved.
        return !files.exists(AUTHORIZED) && copy.find() ? copy.group(1) : files.text(AUTHORIZED);
    }

    /**
     * Merges root's authorized keys, the given keys and root's own key into the cluster's list, and links root's
     * authorized_keys to that list.
     */
    public void share(String more, OperatorConsole operator) throws IOException {
        prepareClient();
        try (ClusterWideLock _ = lock(operator)) {
            merge(SHARED, String.join("\n", authorized(), more, ownKey(managedHost.name())));
        }
        link(AUTHORIZED, SHARED);
        keepCopy();
    }

    /** Returns root's public key with the node name as its comment, by which {@link #forget} finds it. */
    private String ownKey(String node) throws IOException {
        String[] words = files.text(OWN_KEY).strip().split("\\s+");
        return words.length < 2 ? "" : words[0] + ' ' + words[1] + " root@" + node;
    }

    /**
     * Updates the fallback copy, so that root is not locked out while pmxcfs is stopped. It needs only the
     * {@link LocalOperationLock}.
     */
    public void keepCopy() throws IOException {
        String wanted = wantedCopy();
        if (wanted != null) {
            files.replace(FALLBACK, wanted, "rw-------");
        }
    }

    /** Returns what {@link #keepCopy} would write, or {@code null} if there is nothing to write. */
    public @Nullable String wantedCopy() throws IOException {
        boolean isShared =
                files.isLink(AUTHORIZED) && files.readLink(AUTHORIZED).equals(SHARED);
        if (isShared && !files.exists(SHARED)) {
            return null;
        }
        String present = files.text(FALLBACK);
        String wanted = COPY.matcher(present).replaceFirst("");
        if (isShared) {
            wanted = COPY_BEGIN + SurrogateEscape.decode(files.read(SHARED)).strip() + '\n' + COPY_END + wanted;
        }
        return wanted.equals(present) ? null : wanted;
    }

    /** Publishes this machine's ssh host key, by which the other nodes verify its sshd. */
    public void publishHostKey() throws IOException {
        String key = hostKey();
        if (!key.isEmpty()) {
            managedHost
                    .etcPve()
                    .write(
                            EtcPve.NODES.resolve(managedHost.name()).resolve("ssh_known_hosts"),
                            managedHost.name() + ' ' + key);
        }
    }

    private String hostKey() throws IOException {
        Matcher key =
                Pattern.compile("(?m)^ssh-rsa \\S+").matcher(files.text(Path.of("/etc/ssh/ssh_host_rsa_key.pub")));
        return key.find() ? key.group() : "";
    }

    public void shareKnownHosts() throws IOException {
        String key = hostKey();
        if (!key.isEmpty()) {
            merge(
                    SHARED_HOSTS,
                    String.join(
                            "\n",
                            files.text(HOSTS),
                            managedHost.name().toLowerCase(Locale.ROOT) + ' ' + key,
                            managedHost.address() + " " + key));
            link(HOSTS, SHARED_HOSTS);
        }
    }

    public void unshareKnownHosts() throws IOException {
        if (files.isLink(HOSTS)) {
            // The copy is renamed over the link, so that the file is never missing and does not get the mode of the
            // link's target.
            Path copy = HOSTS.resolveSibling(HOSTS.getFileName() + ".pvecm-copy");
            files.replace(copy, files.text(HOSTS), "rw-r--r--");
            files.rename(copy, HOSTS);
        }
    }

    /** Removes root's own key under this machine's previous name from the cluster's list, and leaves all other keys. */
    public void forgetFormerName(String name, OperatorConsole operator) throws IOException {
        String line = ownKey(name);
        try (ClusterWideLock _ = lock(operator)) {
            keep(
                    SHARED,
                    files.text(SHARED)
                            .lines()
                            .filter(other -> !other.equals(line))
                            .toList());
        }
        keepCopy();
    }

    /** Removes a node's root key and host key from the cluster's lists. */
    public void forget(NodelistEntry node, OperatorConsole operator) throws IOException {
        try (ClusterWideLock _ = lock(operator)) {
            List<String> keys = files.text(SHARED).lines().toList();
            List<String> others = withoutRootOf(node.name(), keys);
            keep(SHARED, others);
            if (others.size() < keys.size()) {
                operator.print("removed " + (keys.size() - others.size()) + " ssh key(s) of root@" + node.name());
            }
            keep(
                    SHARED_HOSTS,
                    files.text(SHARED_HOSTS)
                            .lines()
                            .filter(line -> {
                                String host = line.split(" ", 2)[0];
                                return !host.equalsIgnoreCase(node.name())
                                        && !node.addresses().containsValue(host);
                            })
                            .toList());
        }
        keepCopy();
    }

    /**
     * Returns the lines without the root keys of a node. Lines with the same key under another comment are removed too,
     * unless they name another node's root, because cloned machines share a key.
     */
    static List<String> withoutRootOf(String node, List<String> lines) {
        String own = ".* root@" + Pattern.quote(node) + "(\\.\\S+)?\\s*";
        List<String> keys = lines.stream()
                .filter(line -> line.matches(own))
                .flatMap(line -> Stream.of(line.split(" ")))
                .filter(word -> word.startsWith("AAAA"))
                .toList();
        return lines.stream()
                .filter(line -> !line.matches(own)
                        && (line.contains(" root@") || keys.stream().noneMatch(line::contains)))
                .toList();
    }

    private ClusterWideLock lock(OperatorConsole operator) throws IOException {
        return ClusterWideLock.take(managedHost, "file-priv_authorized_keys", operator);
    }

    private void merge(Path file, String more) throws IOException {
        keep(
                file,
                (files.text(file) + '\n' + more)
                        .lines()
                        .filter(line -> !line.isBlank())
                        .distinct()
                        .toList());
    }

    private void keep(Path file, List<String> lines) throws IOException {
        if (!lines.equals(files.text(file).lines().toList())) {
            managedHost
                    .etcPve()
                    .write(file, lines.stream().map(line -> line + '\n').collect(Collectors.joining()));
        }
    }

    void link(Path file, Path target) throws IOException {
        Path next = file.resolveSibling(file.getFileName() + ".pvecm-link");
        files.deleteIfExists(next);
        files.createLink(next, target);
        files.rename(next, file);
    }
}
