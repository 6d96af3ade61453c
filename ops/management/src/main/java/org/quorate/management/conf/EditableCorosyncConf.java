package org.quorate.management.conf;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.quorate.config.VotingConfig;
import org.quorate.config.file.ConfDocument;
import org.quorate.config.file.ConfDocument.Section;
import org.quorate.config.file.ConfSyntaxException;
import org.quorate.management.LinkArgument;
import org.quorate.management.OperationException;
import org.quorate.qdevice.server.QnetdSettings;

/**
 * An editable corosync.conf (spec 70 §2). Everything that is not edited is preserved, including comments. This class
 * does no file I/O.
 */
public final class EditableCorosyncConf {
    private final ConfDocument document;

    private EditableCorosyncConf(ConfDocument document) {
        this.document = document;
    }

    /**
     * Parses a corosync.conf.
     *
     * @param file the file name, used in error messages
     */
    public static EditableCorosyncConf parse(String file, byte[] content) throws OperationException {
        try {
            EditableCorosyncConf conf = new EditableCorosyncConf(ConfDocument.parse(file, content));
            List<NodelistEntry> _ = conf.nodes();
            long _ = conf.version();
            SortedSet<Integer> _ = conf.interfaces();
            return conf;
        } catch (ConfSyntaxException e) {
            throw new OperationException(e.text());
        } catch (IllegalArgumentException e) {
            throw new OperationException(
                    file + ": a nodeid, quorum_votes, linknumber or config_version is not a number (" + e.getMessage()
                            + ')');
        }
    }

    /** Returns the corosync.conf of a new cluster (spec 70 §2.4). */
    public static EditableCorosyncConf create(
            String cluster, NodelistEntry first, Map<Integer, LinkArgument> links, int tokenCoefficient)
            throws OperationException {
        StringBuilder interfaces = new StringBuilder();
        links.forEach((number, link) -> interfaces
                .append("  interface {\n")
                .append(link.priority() == 0 ? "" : "    knet_link_priority: " + link.priority() + '\n')
                .append("    linknumber: " + number + "\n  }\n"));
        EditableCorosyncConf conf =
                parse("corosync.conf", """
                logging {
                  debug: off
                  to_syslog: yes
                }

                nodelist {
                  node {
                    name: %s
                  }
                }

                quorum {
                  provider: corosync_votequorum
                }

                totem {
                  cluster_name: %s
                  config_version: 1
                %s  ip_version: ipv4-6
                  link_mode: passive
                  secauth: on
                  token_coefficient: %s
                  version: 2
                }

                """.formatted(first.name(), cluster, interfaces, tokenCoefficient)
                        .getBytes(UTF_8));
        conf.put(first);
        return conf;
    }

    public byte[] toBytes() {
        return document.toBytes();
    }

    public Section root() {
        return document.root();
    }

    /**
     * Returns nested sections, such as {@code totem.interface}. The result is empty if the outer section is missing.
     */
    public List<Section> sections(String outer, String inner) {
        return root().sections(outer).stream()
                .flatMap(section -> section.sections(inner).stream())
                .toList();
    }

    public String totem(String key, String absent) {
        Section totem = root().section("totem");
        return totem == null ? absent : value(totem, key, absent);
    }

    public long version() {
        return Long.parseLong(totem("config_version", "0"));
    }

    public void setVersion(long version) throws OperationException {
        required("totem").set("config_version", Long.toString(version));
    }

    /** Sets a key of the section {@code totem}, or removes it if the value is empty. */
    public void setTotem(String key, String value) throws OperationException {
        if (value.isEmpty()) {
            required("totem").remove(key);
        } else {
            required("totem").set(key, value);
        }
    }

    public boolean hasQuorumDevice() {
        return !sections("quorum", "device").isEmpty();
    }

    public String quorumDevice(String key, String absent) {
        return hasQuorumDevice() ? value(sections("quorum", "device").getLast(), key, absent) : absent;
    }

    private List<Section> deviceNet() {
        return sections("quorum", "device").stream()
                .flatMap(device -> device.sections("net").stream())
                .toList();
    }

    public boolean hasSecondServer() {
        return deviceNet().stream().anyMatch(net -> net.value("second_host") != null);
    }

    /** Adds a qnetd server. Adding the first server also creates the {@code quorum.device} section (spec 70 §1.12). */
    public void addServer(String host, int port, boolean isSecond, String tls) throws OperationException {
        if (isSecond ? deviceNet().isEmpty() : hasQuorumDevice()) {
            throw new OperationException(isSecond ? "No QDevice configured!" : "QDevice already configured!");
        }
        if (!isSecond) {
            boolean isEven = nodes().size() % 2 == 0;
            Section device = required("quorum").addSection("device");
            device.set("model", "net");
            device.addSection("net").set("algorithm", isEven ? "ffsplit" : "lms");
            if (isEven) {
                device.set("votes", "1");
            }
        }
        Section net = deviceNet().getFirst();
        if (host.equals(net.value("host"))
                && value(net, "port", Integer.toString(QnetdSettings.PORT)).equals(Integer.toString(port))) {
            throw new OperationException(host + " is already the first qnetd server");
        }
        String prefix = isSecond ? "second_" : "";
        net.set(prefix + "host", host);
        if (port != QnetdSettings.PORT) {
            net.set(prefix + "port", Integer.toString(port));
        }
        net.set("tls", tls);
    }

    public void removeQuorumDevice() {
        root().sections("quorum")
                .forEach(quorum -> List.copyOf(quorum.sections("device")).forEach(quorum::remove));
    }

    // ---- nodes

    public List<NodelistEntry> nodes() {
        return sections("nodelist", "node").stream()
                .map(EditableCorosyncConf::read)
                .toList();
    }

    public Optional<NodelistEntry> node(String name) {
        return nodes().stream().filter(node -> node.name().equals(name)).findFirst();
    }

    public NodelistEntry requiredNode(String name) throws OperationException {
        return node(name)
                .orElseThrow(() ->
                        new OperationException(OperationException.Code.NODE_UNKNOWN, "unknown node '" + name + "'"));
    }

    /** Returns the sum of the votes of all nodes. */
    public int votes() {
        return nodes().stream().mapToInt(NodelistEntry::votes).sum();
    }

    public static NodelistEntry read(Section section) {
        VotingConfig.Node node = VotingConfig.Node.of(section);
        if (node.votes() > Integer.MAX_VALUE) {
            throw new IllegalArgumentException(
                    "a node has " + node.votes() + " votes, but the limit is " + Integer.MAX_VALUE);
        }
        return new NodelistEntry(node.nameOrAddress().orElse(""), node.id(), node.cappedVotes(), node.addresses());
    }

    /** Adds the node, or updates the node of the same name. */
    public void put(NodelistEntry node) throws OperationException {
        Section list = required("nodelist");
        Section section = sectionOf(node.name()).orElseGet(() -> list.addSection("node"));
        section.set("name", node.name());
        section.set("nodeid", Integer.toUnsignedString(node.id()));
        section.set("quorum_votes", Integer.toString(node.votes()));
        node.addresses().forEach((link, address) -> section.set(addressKey(link), address));
    }

    /** Removes {@code quorum_votes} from a node, so that it has the default of one vote. */
    public void dropVotesKey(String name) {
        sectionOf(name).ifPresent(section -> section.remove("quorum_votes"));
    }

    public void rename(String name, String newName) {
        sectionOf(name).ifPresent(section -> section.set("name", newName));
    }

    public void remove(String name) {
        sectionOf(name).ifPresent(section -> root().sections("nodelist").forEach(list -> list.remove(section)));
    }

    private Optional<Section> sectionOf(String name) {
        return sections("nodelist", "node").stream()
                .filter(node -> read(node).name().equals(name))
                .findFirst();
    }

    // ---- links

    /** Returns the links on which at least one node has an address. */
    public SortedSet<Integer> links() {
        return nodes().stream()
                .flatMap(node -> node.addresses().keySet().stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the links that have an {@code interface} section. */
    SortedSet<Integer> interfaces() {
        return sections("totem", "interface").stream()
                .map(EditableCorosyncConf::linkNumber)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    public static int linkNumber(Section link) {
        return Integer.parseInt(value(link, "linknumber", value(link, "ringnumber", "0")));
    }

    /** Returns the entries of a link's {@code interface} section. A key in a subsection follows that section's name and a brace. */
    public Map<String, String> linkOptions(int link) {
        Map<String, String> options = new TreeMap<>();
        sections("totem", "interface").stream()
                .filter(section -> linkNumber(section) == link)
                .forEach(section -> flatten(section, "", options));
        return options;
    }

    private static void flatten(Section section, String prefix, Map<String, String> options) {
        for (ConfDocument.Item item : section.items()) {
            if (item instanceof ConfDocument.Entry entry) {
                options.put(prefix + entry.key(), entry.value());
            } else if (item instanceof Section inner) {
                flatten(inner, prefix + inner.name() + '{', options);
            }
        }
    }

    private static void setOption(Section section, String key, String value) {
        String[] path = key.split("\\{", 2);
        if (path.length == 1) {
            section.set(key, value);
        } else {
            setOption(
                    Objects.requireNonNullElseGet(section.section(path[0]), () -> section.addSection(path[0])),
                    path[1],
                    value);
        }
    }

    /**
     * Adds a link.
     *
     * @param addresses the address of every node by node name
     */
    public void addLink(int link, Map<String, String> addresses, Map<String, String> options)
            throws OperationException {
        // Either all links have a section, or none has (spec 70 §2.5).
        if (!interfaces().isEmpty() || !options.isEmpty()) {
            Section section = required("totem").addSection("interface");
            options.forEach((key, value) -> setOption(section, key, value));
            section.set("linknumber", Integer.toString(link));
        }
        addresses.forEach((name, address) -> sectionOf(name).orElseThrow().set(addressKey(link), address));
    }

    public void removeLink(int link) throws OperationException {
        Section totem = required("totem");
        totem.sections("interface").stream()
                .filter(section -> linkNumber(section) == link)
                .toList()
                .forEach(totem::remove);
        sections("nodelist", "node").forEach(node -> node.remove(addressKey(link)));
    }

    static String addressKey(int link) {
        return "ring" + link + "_addr";
    }

    private Section required(String name) throws OperationException {
        Section section = root().section(name);
        if (section == null) {
            throw new OperationException("corosync.conf has no section " + name);
        }
        return section;
    }

    private static String value(Section section, String key, String absent) {
        return Objects.requireNonNullElse(section.value(key), absent);
    }
}
