package org.quorate.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.base.IpAddress;

/**
 * The settings of {@code quorate-api}, from {@code /etc/quorate/api.conf}. The file is optional, and has lines of the form
 * {@code key: value}.
 *
 * @param listen the addresses that the operator has chosen, or none for the addresses of this node
 * @param isListenInherited whether those addresses come from pveproxy's {@code LISTEN_IP}
 * @param listensEverywhere whether the service listens on the wildcard address
 * @param needsLogin the pages that anonymous clients may not read
 * @param showsDetails whether anonymous clients get all of the other pages, and not only the cluster's health
 */
public record ApiSettings(
        boolean enabled,
        List<IpAddress> listen,
        boolean isListenInherited,
        boolean listensEverywhere,
        int port,
        Set<Page> needsLogin,
        boolean showsDetails) {
    public static final Path FILE = Path.of("/etc/quorate/api.conf");

    /** The settings of Proxmox's pveproxy, as assignments of a shell. */
    public static final Path PVEPROXY_DEFAULTS = Path.of("/etc/default/pveproxy");

    /** The port of Proxmox's API. */
    public static final int STANDARD_PORT = 8006;

    /** The port on a node where pveproxy has the standard one. It is in a range that pve-firewall opens by default. */
    public static final int PORT_BESIDE_PVEPROXY = 5999;

    /** An empty file that has the effect of {@code login: dashboard}. */
    private static final String LOGIN_MARKER = "dashboard-needs-login";

    private static final int MAX_FILE_BYTES = 64 << 10;
    private static final Pattern LISTEN_IP = Pattern.compile("(?m)^(?:[^#\\n]*[\\h;])?LISTEN_IP=([^\\s;]*)");
    private static final List<String> KEYS = List.of("enabled", "listen", "port", "login");

    /** The pages that show the cluster's health without a login by default. The dashboard includes the facts of the doctor. */
    public enum Page {
        DASHBOARD,
        METRICS,
        OPENAPI
    }

    /** Returns the settings of a service that is switched off, and shows nothing to anybody but root. */
    public static ApiSettings off() {
        return new ApiSettings(false, List.of(), false, false, defaultPort(), EnumSet.allOf(Page.class), false);
    }

    private static int defaultPort() {
        return Files.exists(StandardPaths.PVEPROXY) ? PORT_BESIDE_PVEPROXY : STANDARD_PORT;
    }

    /**
     * Reads the settings, and pveproxy's from the same {@code etc} directory. A missing file means the defaults.
     *
     * @throws IOException if the file cannot be read or is invalid; the message names the line
     */
    public static ApiSettings read(Path file) throws IOException {
        ApiSettings settings = parse(file, text(file), defaultPort());
        if (settings.followsPveproxy()) {
            settings = settings.withListenIp(
                    text(file.resolve(FILE.relativize(PVEPROXY_DEFAULTS)).normalize()));
        }
        // This is not exists(): if it cannot be determined whether the marker exists, a login is required.
        if (Files.notExists(file.resolveSibling(LOGIN_MARKER), LinkOption.NOFOLLOW_LINKS)) {
            return settings;
        }
        Set<Page> pages = EnumSet.of(Page.DASHBOARD);
        pages.addAll(settings.needsLogin);
        return new ApiSettings(
                settings.enabled,
                settings.listen,
                settings.isListenInherited,
                settings.listensEverywhere,
                settings.port,
                pages,
                settings.showsDetails);
    }

    private static String text(Path file) throws IOException {
        byte[] bytes;
        try (InputStream in = Files.newInputStream(file)) {
            bytes = in.readNBytes(MAX_FILE_BYTES + 1);
        } catch (NoSuchFileException none) {
            return "";
        } catch (IOException e) {
            throw new IOException(
                    "cannot read " + file + ": "
                            + (e instanceof AccessDeniedException ? "Permission denied" : e.getMessage()),
                    e);
        }
        if (bytes.length > MAX_FILE_BYTES) {
            throw new IOException(file + " is larger than " + MAX_FILE_BYTES + " bytes");
        }
        return new String(bytes, UTF_8);
    }

    private boolean followsPveproxy() {
        return enabled && listen.isEmpty() && !listensEverywhere;
    }

    /**
     * Returns these settings with pveproxy's address, unless they have a {@code listen} setting.
     *
     * @param pveproxyDefaults the text of {@link #PVEPROXY_DEFAULTS}
     * @throws IOException if pveproxy is restricted to something other than a plain address
     */
    public ApiSettings withListenIp(String pveproxyDefaults) throws IOException {
        String value = listenIp(pveproxyDefaults).orElse(null);
        if (value == null || !followsPveproxy()) {
            return this;
        }
        IpAddress address = IpAddress.parse(value);
        if (address == null) {
            throw new IOException(PVEPROXY_DEFAULTS + ": LISTEN_IP is not a plain IP address; set 'listen' in " + FILE);
        }
        return new ApiSettings(
                true,
                Stream.of(address, IpAddress.of("127.0.0.1")).distinct().toList(),
                true,
                false,
                port,
                needsLogin,
                showsDetails);
    }

    /**
     * Returns whether {@code LISTEN_IP} would cut off the other nodes. Unlike {@code listen}, it was not chosen for this
     * service, and often is the loopback address behind a reverse proxy.
     *
     * @param knownToNodes the address at which the other nodes are sure to ask, if there is one
     */
    public boolean cutsOffNodes(Optional<IpAddress> knownToNodes) {
        return isListenInherited && knownToNodes.filter(listen::contains).isEmpty();
    }

    /**
     * Returns the last value of {@code LISTEN_IP} in the text of {@link #PVEPROXY_DEFAULTS}. A wildcard counts as none,
     * because following it would open the pages that need no login to more networks.
     */
    public static Optional<String> listenIp(String pveproxyDefaults) {
        return LISTEN_IP
                .matcher(pveproxyDefaults)
                .results()
                .map(assignment -> assignment.group(1).replaceAll("[\"']", ""))
                .reduce((_, later) -> later)
                .filter(value -> !value.matches("[0.:]*"));
    }

    /** Returns the port of this machine's service. An invalid file counts as missing, because the service itself reports it. */
    public static int localPort() {
        try {
            return parse(FILE, text(FILE), defaultPort()).port;
        } catch (IOException reportedByTheService) {
            return defaultPort();
        }
    }

    /**
     * Parses the text of the file.
     *
     * @throws IOException if the text is invalid; the message names the file and the line
     */
    public static ApiSettings parse(Path file, String text, int defaultPort) throws IOException {
        Map<String, Setting> settings = new HashMap<>();
        List<String> lines = text.replace("\uFEFF", "").lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i).replaceFirst("#.*", "").strip();
            if (line.isEmpty()) {
                continue;
            }
            String[] parts = line.split("\\s*:\\s*", 2);
            Setting setting = new Setting(file + ", line " + (i + 1), parts[0], parts.length < 2 ? "" : parts[1]);
            if (parts.length < 2 || !KEYS.contains(setting.key)) {
                throw new IOException(
                        setting.place + ": expected 'KEY: VALUE' with one of the keys " + String.join(", ", KEYS));
            }
            if (settings.put(setting.key, setting) != null) {
                throw new IOException(setting.place + ": '" + setting.key + "' is set twice; keep one line");
            }
        }
        Setting listen = settings.get("listen");
        Setting login = settings.get("login");
        return new ApiSettings(
                settings.getOrDefault("enabled", new Setting("", "", "yes")).flag(),
                listen == null ? List.of() : listen.addresses(),
                false,
                listen != null && listen.words().stream().anyMatch(Setting::isWildcard),
                settings.getOrDefault("port", new Setting("", "", Integer.toString(defaultPort)))
                        .port(),
                login == null ? Set.of() : login.pages(),
                login != null && login.words().contains("none"));
    }

    private record Setting(String place, String key, String value) {
        List<String> words() {
            return List.of(value.split("[\\s,]+"));
        }

        IOException invalid(String word, String expected) {
            return new IOException(place + ": '" + word.replaceAll("\\p{Cc}", "?") + "' is not valid for '" + key
                    + "'; use " + expected);
        }

        boolean flag() throws IOException {
            if (!value.matches("(?i)[01]|yes|no|on|off|true|false")) {
                throw invalid(value, "yes or no");
            }
            return value.matches("(?i)1|yes|on|true");
        }

        int port() throws IOException {
            int port = value.matches("[0-9]{1,5}") ? Integer.parseInt(value) : 0;
            // The service has no capability to bind a privileged port.
            if (port < 1024 || port > 65535) {
                throw invalid(value, "a number from 1024 to 65535");
            }
            return port;
        }

        static boolean isWildcard(String word) {
            return word.equals("all");
        }

        List<IpAddress> addresses() throws IOException {
            List<IpAddress> addresses = new ArrayList<>();
            for (String word : words().isEmpty() ? List.of(value) : words()) {
                if (!isWildcard(word)) {
                    IpAddress address = IpAddress.parse(word);
                    // The wildcard of one family is refused, because the JDK would listen on both.
                    if (address == null || word.matches("[0.:]+")) {
                        throw invalid(word, "IP addresses of this machine without a port, or 'all'");
                    }
                    addresses.add(address);
                }
            }
            return List.copyOf(addresses);
        }

        Set<Page> pages() throws IOException {
            Set<Page> pages = EnumSet.noneOf(Page.class);
            for (String word : words().isEmpty() ? List.of(value) : words()) {
                switch (word) {
                    case "none" -> {}
                    case "all" -> pages.addAll(List.of(Page.values()));
                    case "dashboard", "metrics", "openapi" -> pages.add(Page.valueOf(word.toUpperCase(Locale.ROOT)));
                    default -> throw invalid(word, "none, all, or some of dashboard, metrics, openapi");
                }
            }
            return pages;
        }
    }
}
