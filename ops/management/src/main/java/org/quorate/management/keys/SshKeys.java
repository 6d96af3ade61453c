package org.quorate.management.keys;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.base.wire.SurrogateEscape;
import org.quorate.ha.store.Members;
import org.quorate.host.AuthorizedKeysCopy;
import org.quorate.host.SshCommand;
import org.quorate.host.Subprocess;
import org.quorate.management.OperationException;
import org.quorate.management.OperatorConsole;
import org.quorate.management.conf.EditableCorosyncConf;
import org.quorate.management.conf.NodelistEntry;
import org.quorate.management.host.ClusterWideLock;
import org.quorate.management.host.Durability;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.LocalOperationLock;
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
    private static final Path AUTHORIZED = AuthorizedKeysCopy.LINK;
    private static final Path FALLBACK = AuthorizedKeysCopy.FILE;

    public static final Path SHARED = EtcPve.ROOT.resolve(AuthorizedKeysCopy.SHARED);
    private static final Path SHARED_HOSTS = EtcPve.PRIVATE.resolve("known_hosts");
    private static final Path HOSTS = Path.of("/etc/ssh/ssh_known_hosts");

    /** ssh reads this file too by default, so the operator's list stays as it is, and readable for all users. */
    private static final Path SECOND_HOSTS = Path.of("/etc/ssh/ssh_known_hosts2");

    private static final Path SSHD = Path.of("/usr/sbin/sshd");

    /** Marks the lines of known hosts that are generated, so that those of the operator are left alone. */
    private static final String HOST_KEY_COMMENT = "pvecm";

    /** The exit status of ssh-keygen for a private key that it cannot use. */
    private static final int KEY_NOT_LOADED = 255;

    private final ManagedHost managedHost;
    private final FileAccess files;

    public SshKeys(ManagedHost managedHost) {
        this.managedHost = managedHost;
        this.files = managedHost.files();
    }

    /** Returns the command that logs in on another member as root. The caller appends a shell line. */
    public static List<String> loginOn(NodelistEntry node) {
        return SshCommand.asRoot(SshCommand.HostKeyPolicy.AS_CONFIGURED, 10)
                .knownAs(node.name())
                .withUserKnownHosts(EtcPve.NODES.resolve(node.name(), "ssh_known_hosts") + " " + SHARED_HOSTS)
                .to(node.addresses().firstEntry().getValue());
    }

    /** Creates root's ssh key and client settings if they are missing. An empty half of the key counts as missing. */
    public void prepareClient() throws IOException {
        files.createPrivateDirectories(HOME);
        // A link whose target is missing may lead to a key on a volume that is not mounted.
        if (isEmpty(IDENTITY) && !files.isLink(IDENTITY)) {
            generatePrivateKey();
        }
        if (isEmpty(OWN_KEY)) {
            derivePublicKey();
        }
        if (!files.exists(HOME.resolve("config"))) {
            files.replace(
                    HOME.resolve("config"),
                    "Ciphers aes128-ctr,aes192-ctr,aes256-ctr,aes128-gcm@openssh.com,aes256-gcm@openssh.com,chacha20-poly1305@openssh.com\n",
                    "rw-r-----");
        }
    }

    /** A power loss leaves a new file without data, or filled with zeros. */
    private boolean isEmpty(Path file) throws IOException {
        return files.text(file).replace("\0", "").isBlank();
    }

    /** ssh-keygen syncs nothing, so the key gets its name only when it is on the disk. */
    private void generatePrivateKey() throws IOException {
        Path fresh = HOME.resolve("id_rsa.pvecm-new");
        files.deleteIfExists(fresh);
        managedHost.programs().must("ssh-keygen", "-q", "-t", "rsa", "-b", "4096", "-N", "", "-f", fresh.toString());
        files.sync(fresh);
        files.delete(Path.of(fresh + ".pub"));
        if (!isEmpty(OWN_KEY)) {
            // It does not fit the new key, but an ssh agent may hold its private half.
            files.rename(OWN_KEY, Path.of(OWN_KEY + ".pvecm-former"));
        }
        files.rename(fresh, IDENTITY);
    }

    /** Leaves a private key alone that has a passphrase or cannot be read. */
    private void derivePublicKey() throws IOException {
        Subprocess.ProcessResult result = managedHost
                .programs()
                .run(new byte[0], List.of("ssh-keygen", "-y", "-P", "", "-f", IDENTITY.toString()));
        if (result.status() == 0) {
            files.replace(OWN_KEY, result.output(), "rw-r--r--");
        } else if (result.status() != KEY_NOT_LOADED) {
            throw new OperationException(
                    "command 'ssh-keygen -y' failed: exit code " + result.status() + '\n' + result.errors());
        }
    }

    /** Warns if sshd would refuse the root keys of the other nodes. Its configuration is the operator's, and is never changed. */
    public void checkRootLogin(OperatorConsole operator) throws IOException {
        if (!files.exists(SSHD)) {
            return;
        }
        // sshd itself is asked, because includes and Match blocks decide too.
        Subprocess.ProcessResult result = managedHost
                .programs()
                .run(
                        new byte[0],
                        List.of(
                                SSHD.toString(),
                                "-T",
                                "-C",
                                "user=root,host=" + managedHost.name() + ",addr=" + managedHost.address()));
        if (result.status() != 0) {
            operator.advise("note: cannot tell whether root's ssh logins will work, because 'sshd -T' fails: "
                    + result.errors());
            return;
        }
        new String(result.output(), UTF_8)
                .lines()
                .filter(line -> line.matches("permitrootlogin (no|forced-commands-only)|pubkeyauthentication no"))
                .forEach(
                        line -> operator.warn(
                                "sshd has '" + line + "', so root cannot log in here from the other nodes."
                                        + " The cluster works without that, but 'pvecm qdevice setup' and the doctor's commands for this node do not."
                                        + " To allow keys alone, set 'PermitRootLogin prohibit-password' and 'PubkeyAuthentication yes'."));
    }

    /** Returns the keys that may currently log in as root on this machine. */
    public String authorized() throws IOException {
        // If /etc/pve was lost, the fallback file is the last copy and must be preserved.
        return files.exists(AUTHORIZED)
                ? files.text(AUTHORIZED)
                : AuthorizedKeysCopy.keysIn(files.text(FALLBACK)).orElse("");
    }

    /**
     * Merges root's authorized keys, the given keys and root's own key into the cluster's list, and links root's
     * authorized_keys to that list.
     */
    public void share(String more, OperatorConsole operator) throws IOException {
        share(more, Durability.REQUIRED, operator);
    }

    /** Does the same, but keeps root's own file if the list cannot be synced and the durability allows that. */
    void share(String more, Durability durability, OperatorConsole operator) throws IOException {
        prepareClient();
        try (ClusterWideLock _ = lock(operator)) {
            String own = ownKey(managedHost.name());
            if (own.isEmpty()) {
                operator.warn("root cannot log in to the other nodes, because " + OWN_KEY
                        + " has no key. Run 'ssh-keygen -y -f " + IDENTITY + " >" + OWN_KEY
                        + "', or delete both files if the key is damaged. Then run 'pvecm updatecerts'.");
            }
            merge(
                    SHARED,
                    new InheritedSshKeys(managedHost)
                            .withoutRevoked(String.join("\n", authorized(), more, own), own, operator));
        }
        if (hasOwnLines(AUTHORIZED) && !durability.ensure(managedHost.pmxcfs(), operator)) {
            operator.warn(AUTHORIZED + " is not yet linked to the cluster's list; run 'pvecm updatecerts' again later");
            return;
        }
        link(AUTHORIZED, SHARED);
        new InheritedSshKeys(managedHost).forgetUnlinking();
        keepCopy();
    }

    /** Returns root's public key with the node name as its comment, by which {@link #forget} finds it. */
    private String ownKey(String node) throws IOException {
        String[] words = files.text(OWN_KEY).strip().split("\\s+");
        return words.length < 2 ? "" : words[0] + ' ' + words[1] + " root@" + node;
    }

    /**
     * Updates the fallback copy, so that root is not locked out while pmxcfs is stopped. pmxcfs does the same, but up to a second later.
     */
    public void keepCopy() throws IOException {
        String wanted = wantedCopy();
        if (wanted != null) {
            files.replace(FALLBACK, wanted, "rw-------");
        }
    }

    /** Returns what {@link #keepCopy} would write, or {@code null} if there is nothing to write. */
    private @Nullable String wantedCopy() throws IOException {
        boolean isShared =
                files.isLink(AUTHORIZED) && files.readLink(AUTHORIZED).equals(SHARED);
        // On Proxmox VE, pmxcfs may be Proxmox's again tomorrow, and nothing would then remove a revoked key from the
        // copy.
        if (managedHost.hasPveproxy() || (isShared && !files.exists(SHARED))) {
            return null;
        }
        String present = files.text(FALLBACK);
        String wanted = isShared
                ? AuthorizedKeysCopy.with(SurrogateEscape.decode(files.read(SHARED)), present)
                : AuthorizedKeysCopy.without(present);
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

    /** Returns the RSA key, which is the one that Proxmox VE expects, or else another. */
    private String hostKey() throws IOException {
        for (String type : List.of("rsa", "ed25519", "ecdsa")) {
            Matcher key = Pattern.compile("(?m)^(ssh|ecdsa)-\\S+ \\S+")
                    .matcher(files.text(Path.of("/etc/ssh/ssh_host_" + type + "_key.pub")));
            if (key.find()) {
                return key.group();
            }
        }
        return "";
    }

    /**
     * Lists the host keys of all nodes under their names and addresses, and makes ssh on this machine read that list, so that it
     * asks no question. Proxmox VE passes the keys to ssh in its own way.
     */
    public void shareAllHostKeys(OperatorConsole operator) throws IOException {
        EditableCorosyncConf conf = managedHost.etcPve().conf();
        if (conf.nodes().isEmpty() || hostKey().isEmpty() || managedHost.hasPveproxy()) {
            return;
        }
        Members members = managedHost.etcPve().members();
        try (ClusterWideLock _ = lock(operator)) {
            List<String> lines =
                    new ArrayList<>(files.text(SHARED_HOSTS).lines().toList());
            // The line of a node that was renamed would keep its key trusted after it is replaced or removed.
            lines.removeIf(line -> line.endsWith(' ' + HOST_KEY_COMMENT)
                    && conf.nodes().stream().noneMatch(node -> line.split("[ ,]", 2)[0].equalsIgnoreCase(node.name())));
            for (NodelistEntry node : conf.nodes()) {
                String[] published = files.text(EtcPve.NODES.resolve(node.name(), "ssh_known_hosts"))
                        .strip()
                        .split("\\s+");
                if (published.length >= 3) {
                    String name = node.name().toLowerCase(Locale.ROOT);
                    Set<String> hosts = new LinkedHashSet<>(List.of(name));
                    hosts.addAll(node.addresses().values());
                    members.addressOf(node.name()).ifPresent(hosts::add);
                    lines.removeIf(line -> line.startsWith(name + ',') && line.endsWith(' ' + HOST_KEY_COMMENT));
                    lines.add(String.join(" ", String.join(",", hosts), published[1], published[2], HOST_KEY_COMMENT));
                }
            }
            keep(SHARED_HOSTS, lines.stream().distinct().toList());
        }
        if (files.isLink(SECOND_HOSTS) || !files.exists(SECOND_HOSTS)) {
            link(SECOND_HOSTS, SHARED_HOSTS);
        } else {
            operator.advise("note: " + SECOND_HOSTS + " exists, so ssh does not learn the nodes' host keys from "
                    + SHARED_HOSTS);
        }
    }

    /** Lists this machine's host key as {@code pvecm create} of Proxmox VE does. */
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
            if (hasOwnLines(HOSTS)) {
                managedHost.etcPve().sync();
            }
            link(HOSTS, SHARED_HOSTS);
        }
    }

    /** Makes ssh on this machine independent of the cluster's list. */
    public void unshareKnownHosts() throws IOException {
        if (files.isLink(SECOND_HOSTS) && files.readLink(SECOND_HOSTS).equals(SHARED_HOSTS)) {
            files.delete(SECOND_HOSTS);
        }
        unmergeKnownHosts();
    }

    /** Turns the link that {@link #shareKnownHosts} has made into an ordinary file. */
    public void unmergeKnownHosts() throws IOException {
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
                    withoutHost(node, files.text(SHARED_HOSTS).lines().toList()));
        }
        keepCopy();
    }

    /**
     * Returns the known hosts without a node. Its key is also removed where it stands under another address, except in the generated line of
     * another node, because cloned machines share a key.
     */
    static List<String> withoutHost(NodelistEntry node, List<String> lines) {
        Predicate<String> namesNode = line -> {
            String host = line.split("[ ,]", 2)[0];
            return host.equalsIgnoreCase(node.name()) || node.addresses().containsValue(host);
        };
        List<String> keys = keysIn(lines.stream().filter(namesNode));
        return lines.stream()
                .filter(namesNode.negate())
                .filter(line -> line.endsWith(' ' + HOST_KEY_COMMENT)
                        || line.startsWith("@")
                        || keys.stream().noneMatch(line::contains))
                .toList();
    }

    private static List<String> keysIn(Stream<String> lines) {
        return lines.flatMap(line -> Stream.of(line.split(" ")))
                .filter(word -> word.startsWith("AAAA"))
                .toList();
    }

    /**
     * Returns the lines without the root keys of a node. Lines with the same key under another comment are removed too,
     * unless they name another node's root, because cloned machines share a key.
     */
    static List<String> withoutRootOf(String node, List<String> lines) {
        String own = ".* root@" + Pattern.quote(node) + "(\\.\\S+)?\\s*";
        List<String> keys = keysIn(lines.stream().filter(line -> line.matches(own)));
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

    /** Such a file may become a link only after a sync, because only the target has its lines from then on. */
    private boolean hasOwnLines(Path file) throws IOException {
        return files.exists(file) && !files.isLink(file);
    }

    void link(Path file, Path target) throws IOException {
        Path next = file.resolveSibling(file.getFileName() + ".pvecm-link");
        files.deleteIfExists(next);
        files.createLink(next, target);
        files.rename(next, file);
    }
}
