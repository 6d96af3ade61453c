package org.quorate.management.keys;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.base.wire.SurrogateEscape;
import org.quorate.management.Operator;
import org.quorate.management.conf.ListedNode;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.FileTrees;
import org.quorate.management.host.Programs;
import org.quorate.management.host.ThisMachine;
import org.quorate.management.host.TreeLock;

/** Lets root of each node log in on all others (spec 70 §1.3, §1.10). For who has the {@link MachineLock}. */
public final class SshKeys {
    private static final Path HOME = Path.of("/root/.ssh");
    public static final Path IDENTITY = HOME.resolve("id_rsa");
    private static final Path OWN_KEY = HOME.resolve("id_rsa.pub");
    private static final Path AUTHORIZED = HOME.resolve("authorized_keys");
    /** sshd reads it, too, unless it is told otherwise. */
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

    private final Operator operator;

    public SshKeys(Operator operator) {
        this.operator = operator;
    }

    /** Root's key and client settings. */
    public static void prepareClient() throws IOException {
        Files.createDirectories(
                HOME, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        if (!Files.exists(IDENTITY)) {
            Programs.must("ssh-keygen", "-q", "-t", "rsa", "-b", "4096", "-N", "", "-f", IDENTITY.toString());
        }
        if (!Files.exists(HOME.resolve("config"))) {
            FileTrees.replace(
                    HOME.resolve("config"),
                    "Ciphers aes128-ctr,aes192-ctr,aes256-ctr,aes128-gcm@openssh.com,aes256-gcm@openssh.com,chacha20-poly1305@openssh.com\n",
                    "rw-r-----");
        }
    }

    public void permitRootLogin() throws IOException {
        String settings = FileTrees.text(SSHD);
        if (settings.isEmpty()
                || Pattern.compile("(?m)^PermitRootLogin\\s+yes\\s*$")
                        .matcher(settings)
                        .find()) {
            return;
        }
        Matcher line = Pattern.compile("(?m)^#?PermitRootLogin.*$").matcher(settings);
        // not at the end, where it could fall into a Match block
        FileTrees.replace(
                SSHD,
                line.find() ? line.replaceFirst("PermitRootLogin yes") : "PermitRootLogin yes\n" + settings,
                "rw-r--r--");
        operator.advise("set 'PermitRootLogin yes' in " + SSHD + ", as Proxmox VE does");
        if (!Programs.succeeds("systemctl", "try-reload-or-restart", "sshd")) {
            operator.warn("sshd was not reloaded; see 'systemctl status sshd'");
        }
    }

    /** Who may log in as root here at present. */
    public static String authorized() throws IOException {
        Matcher copy = COPY.matcher(FileTrees.text(FALLBACK));
        // a tree that was lost must not take the last copy with it
        return !Files.exists(AUTHORIZED) && copy.find() ? copy.group(1) : FileTrees.text(AUTHORIZED);
    }

    /** Puts the keys that root has let in, these, and root's own into the cluster's list, and makes that list root's. */
    public void share(String more) throws IOException {
        prepareClient();
        try (TreeLock _ = lock()) {
            merge(SHARED, String.join("\n", authorized(), more, ownKey(ThisMachine.name())));
        }
        link(AUTHORIZED, SHARED);
        keepCopy();
    }

    /** With the node's name for a comment, by which {@link #forget} finds it. */
    private static String ownKey(String node) throws IOException {
        String[] words = FileTrees.text(OWN_KEY).strip().split("\\s+");
        return words.length < 2 ? "" : words[0] + ' ' + words[1] + " root@" + node;
    }

    /** So that root is not locked out while the file system is stopped. Needs no lock but the machine's. */
    public static void keepCopy() throws IOException {
        String wanted = wantedCopy();
        if (wanted != null) {
            FileTrees.replace(FALLBACK, wanted, "rw-------");
        }
    }

    /** What {@link #keepCopy} would write; {@code null} if nothing. */
    public static @Nullable String wantedCopy() throws IOException {
        boolean isShared = Files.isSymbolicLink(AUTHORIZED)
                && Files.readSymbolicLink(AUTHORIZED).equals(SHARED);
        if (isShared && !Files.exists(SHARED)) {
            return null;
        }
        String present = FileTrees.text(FALLBACK);
        String wanted = COPY.matcher(present).replaceFirst("");
        if (isShared) {
            wanted = COPY_BEGIN
                    + SurrogateEscape.decode(Files.readAllBytes(SHARED)).strip()
                    + '\n'
                    + COPY_END
                    + wanted;
        }
        return wanted.equals(present) ? null : wanted;
    }

    /** The file by which other nodes know this machine's sshd. */
    public static void publishHostKey() throws IOException {
        String key = hostKey();
        if (!key.isEmpty()) {
            EtcPve.write(
                    EtcPve.NODES.resolve(ThisMachine.name()).resolve("ssh_known_hosts"),
                    ThisMachine.name() + ' ' + key);
        }
    }

    private static String hostKey() throws IOException {
        Matcher key =
                Pattern.compile("(?m)^ssh-rsa \\S+").matcher(FileTrees.text(Path.of("/etc/ssh/ssh_host_rsa_key.pub")));
        return key.find() ? key.group() : "";
    }

    public static void shareKnownHosts() throws IOException {
        String key = hostKey();
        if (!key.isEmpty()) {
            merge(
                    SHARED_HOSTS,
                    String.join(
                            "\n",
                            FileTrees.text(HOSTS),
                            ThisMachine.name().toLowerCase(Locale.ROOT) + ' ' + key,
                            ThisMachine.address() + " " + key));
            link(HOSTS, SHARED_HOSTS);
        }
    }

    public static void unshareKnownHosts() throws IOException {
        if (Files.isSymbolicLink(HOSTS)) {
            String known = FileTrees.text(HOSTS);
            Files.delete(HOSTS);
            FileTrees.replace(HOSTS, known, "rw-r--r--");
        }
    }

    /** Takes root's own key out under the name that this machine had, and no other. */
    public void forgetFormerName(String name) throws IOException {
        String line = ownKey(name);
        try (TreeLock _ = lock()) {
            keep(
                    SHARED,
                    FileTrees.text(SHARED)
                            .lines()
                            .filter(other -> !other.equals(line))
                            .toList());
        }
        keepCopy();
    }

    /** Takes the keys of a node's root and of its sshd out of the cluster's lists. */
    public void forget(ListedNode node) throws IOException {
        try (TreeLock _ = lock()) {
            List<String> keys = FileTrees.text(SHARED).lines().toList();
            List<String> others = withoutRootOf(node.name(), keys);
            keep(SHARED, others);
            if (others.size() < keys.size()) {
                operator.tell("removed " + (keys.size() - others.size()) + " ssh key(s) of root@" + node.name());
            }
            keep(
                    SHARED_HOSTS,
                    FileTrees.text(SHARED_HOSTS)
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

    /** Also without lines that have the same key under another comment, unless that is another root's: cloned machines share one. */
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

    private TreeLock lock() throws IOException {
        return TreeLock.take("file-priv_authorized_keys", operator);
    }

    private static void merge(Path file, String more) throws IOException {
        keep(
                file,
                (FileTrees.text(file) + '\n' + more)
                        .lines()
                        .filter(line -> !line.isBlank())
                        .distinct()
                        .toList());
    }

    private static void keep(Path file, List<String> lines) throws IOException {
        if (!lines.equals(FileTrees.text(file).lines().toList())) {
            EtcPve.write(file, lines.stream().map(line -> line + '\n').collect(Collectors.joining()));
        }
    }

    static void link(Path file, Path target) throws IOException {
        Path next = file.resolveSibling(file.getFileName() + ".pvecm-link");
        Files.deleteIfExists(next);
        Files.move(Files.createSymbolicLink(next, target), file, StandardCopyOption.ATOMIC_MOVE);
    }
}
