package org.quorate.config.file;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.quorate.base.StatusCode;
import org.quorate.config.cmap.Cmap;
import org.quorate.config.cmap.CmapType;
import org.quorate.config.cmap.CmapValue;
import org.quorate.config.error.ErrorCode;
import org.quorate.config.host.HostEnvironment;
import org.quorate.config.key.ConfigKey;
import org.quorate.config.key.ConfigKeyRegistry;

/** Parses the lines of one corosync.conf into a map, section by section, with the special rules of spec 50 §3.4. */
final class ConfToCmapParser {
    /** A section path and a key name together must be shorter than this many bytes. */
    private static final int PATH_BYTES = 255;

    private static final String DEFAULT_LINK = "0";

    private final String file;
    private final Cmap map;
    private final HostEnvironment host;
    private final Deque<Section> open = new ArrayDeque<>();
    private final Map<String, CmapValue> collected = new LinkedHashMap<>();
    private final Map<String, List<Integer>> collectedOrigins = new HashMap<>();
    private final Map<String, List<Integer>> origins = new HashMap<>();
    private final List<CmapValue> memberAddresses = new ArrayList<>();
    private String linkNumber = DEFAULT_LINK;
    private @Nullable String subsystem;
    private @Nullable String daemonName;
    private int node;
    private int line;

    private record Section(String path, ConfParserState state) {
        String join(String name) {
            return path.isEmpty() ? name : path + '.' + name;
        }
    }

    ConfToCmapParser(String file, Cmap map, HostEnvironment host) {
        this.file = file;
        this.map = map;
        this.host = host;
        open.push(new Section("", ConfParserState.DEFAULT));
    }

    void store(byte[] content) throws ConfSyntaxException {
        for (ConfLine next : ConfLine.split(content)) {
            store(next);
        }
    }

    /** Stores one line. The caller may continue after an error. A section whose opening line failed is not open. */
    void store(ConfLine next) throws ConfSyntaxException {
        line = next.number();
        switch (next.kind()) {
            case NOTHING -> {}
            case OPEN -> opened(next.name());
            case KEY -> keyRead(next.name(), next.value());
            case CLOSE -> closed(open.pop());
            case BROKEN -> throw error(ErrorCode.MALFORMED_LINE, next.name());
        }
    }

    /**
     * Returns, for each cmap key, the numbers of the lines that set it, in ascending order. The last one takes effect.
     */
    Map<String, List<Integer>> origins() {
        return origins;
    }

    /**
     * Returns the cmap name of a key in the open section. It is only correct if the name does not depend on the
     * section's other keys.
     */
    String pathOf(String key) {
        Section section = open.element();
        return section.state == ConfParserState.NODE ? "nodelist.node." + node + '.' + key : section.join(key);
    }

    private void opened(String name) throws ConfSyntaxException {
        Section outer = open.element();
        checkPath(outer, name, "Start of section makes total cmap path too long");
        String path = outer.join(name);
        ConfParserState state = ConfParserState.within(path, outer.state);
        open.push(new Section(path, state));
        if (!state.isAt(path)) {
            return;
        }
        switch (state) {
            case INTERFACE -> {
                startCollecting();
                memberAddresses.clear();
                linkNumber = DEFAULT_LINK;
            }
            case LOGGER_SUBSYS, LOGGING_DAEMON -> startCollecting();
            case NODELIST -> node = 0;
            default -> {}
        }
    }

    private void startCollecting() {
        collected.clear();
        collectedOrigins.clear();
        subsystem = null;
        daemonName = null;
    }

    private void collect(String key, CmapValue value) {
        collected.put(key, value);
        collectedOrigins.computeIfAbsent(key, _ -> new ArrayList<>()).add(line);
    }

    private void keyRead(String key, String value) throws ConfSyntaxException {
        Section section = open.element();
        checkPath(section, key, "New key makes total cmap path too long");
        String path = section.join(key);
        switch (section.state) {
            case INTERFACE -> interfaceKey(path, value);
            case MEMBER -> {
                if (!key.equals("memberaddr")) {
                    throw error(ErrorCode.KEY_NOT_ALLOWED, "Only memberaddr is allowed in member section");
                }
                memberAddresses.add(ConfByteStrings.value(value));
            }
            case LOGGER_SUBSYS, LOGGING_DAEMON -> {
                if (key.equals("subsys")) {
                    subsystem = value;
                } else if (key.equals("name") && section.state == ConfParserState.LOGGING_DAEMON) {
                    daemonName = value;
                } else {
                    collect(key, ConfByteStrings.value(value));
                }
            }
            case NODE -> {
                String numbered = pathOf(key);
                put(numbered, typed("nodelist.node." + key, value, numbered));
            }
            case UIDGID -> new UidGidParser(file, line, map, host).store(path, value);
            default -> {
                if (section.state.isResource() && key.equals("poll_period")) {
                    put(path, number(CmapType.U64, path, value));
                } else {
                    put(path, typed(path, value, path));
                }
            }
        }
    }

    private void interfaceKey(String path, String value) throws ConfSyntaxException {
        String key = path.substring("totem.interface.".length());
        switch (key) {
            case "linknumber" -> linkNumber = typed(path, value, path).text();
            case "bindnetaddr",
                    "mcastaddr",
                    "broadcast",
                    "mcastport",
                    "ttl",
                    "knet_link_priority",
                    "knet_ping_interval",
                    "knet_ping_timeout",
                    "knet_ping_precision",
                    "knet_pong_count",
                    "knet_transport" -> collect(key, typed(path, value, path));
            default -> put(path, ConfByteStrings.value(value));
        }
    }

    private void closed(Section section) throws ConfSyntaxException {
        // In corosync 3.1.7, closing an unknown subsection also ends the node, so the keys after it belong to the next
        // node number.
        if (section.state == ConfParserState.NODE) {
            node++;
        }
        if (!section.state.isAt(section.path)) {
            return;
        }
        switch (section.state) {
            case INTERFACE -> closeInterface();
            case LOGGER_SUBSYS -> closeLoggerSubsystem();
            case LOGGING_DAEMON -> closeLoggingDaemon();
            default -> {}
        }
    }

    private void closeInterface() throws ConfSyntaxException {
        String prefix = "totem.interface." + linkNumber + '.';
        putCollected(prefix);
        int count = 0;
        for (CmapValue address : memberAddresses) {
            put(prefix + "member." + count++, address);
        }
    }

    private void closeLoggerSubsystem() throws ConfSyntaxException {
        if (subsystem == null) {
            throw error(ErrorCode.SECTION_INCOMPLETE, "No subsys key in logger_subsys directive");
        }
        putSubsystem("logging.logger_subsys." + subsystem + '.', subsystem);
    }

    private void closeLoggingDaemon() throws ConfSyntaxException {
        if (daemonName == null) {
            throw error(ErrorCode.SECTION_INCOMPLETE, "No name key in logging_daemon directive");
        }
        if (daemonName.equals("corosync")) {
            if (subsystem == null) {
                putCollected("logging.");
            } else {
                closeLoggerSubsystem();
            }
            return;
        }
        String prefix = "logging.logging_daemon." + daemonName + '.';
        if (subsystem == null) {
            putCollected(prefix);
            put(prefix + "name", ConfByteStrings.value(daemonName));
        } else {
            putSubsystem(prefix + subsystem + '.', subsystem);
            put(prefix + subsystem + ".name", ConfByteStrings.value(daemonName));
        }
    }

    private void putSubsystem(String prefix, String name) throws ConfSyntaxException {
        putCollected(prefix);
        put(prefix + "subsys", ConfByteStrings.value(name));
    }

    private void putCollected(String prefix) throws ConfSyntaxException {
        for (var entry : collected.entrySet()) {
            put(prefix + entry.getKey(), entry.getValue(), collectedOrigins.getOrDefault(entry.getKey(), List.of()));
        }
    }

    /**
     * Converts the value to the type of the key at {@code path}. Error messages refer to the key as {@code shownKey}.
     */
    private CmapValue typed(String path, String value, String shownKey) throws ConfSyntaxException {
        ConfigKey described = ConfigKeyRegistry.find(path);
        String refusal = described == null ? null : described.refusal(value);
        if (refusal != null) {
            throw error(ErrorCode.INVALID_VALUE, refusal);
        }
        if (path.equals("totem.ip_dscp")) {
            Integer dscp = Dscp.parse(value);
            if (dscp == null) {
                throw error(
                        ErrorCode.INVALID_VALUE,
                        ConfByteStrings.display("Value of key \"" + shownKey
                                + "\" is expected to be number (0..63) or symbolical dscp value, but \"" + value
                                + "\" was given"));
            }
            return CmapValue.u8(dscp);
        }
        CmapType type = described == null ? CmapType.STRING : described.type();
        return type == CmapType.STRING ? ConfByteStrings.value(value) : number(type, shownKey, value);
    }

    private CmapValue number(CmapType type, String shownKey, String value) throws ConfSyntaxException {
        CmapValue number = ConfNumberParser.parse(type, value);
        if (number == null) {
            throw error(
                    ErrorCode.INVALID_VALUE, ConfByteStrings.display(ConfNumberParser.refusal(type, shownKey, value)));
        }
        return number;
    }

    private void put(String key, CmapValue value) throws ConfSyntaxException {
        put(key, value, List.of(line));
    }

    private void put(String key, CmapValue value, List<Integer> lines) throws ConfSyntaxException {
        StatusCode status = map.set(key, value);
        if (status != StatusCode.OK) {
            String shown = ConfByteStrings.display(key);
            throw error(
                    ErrorCode.INVALID_KEY_NAME,
                    "Can't store key \"" + shown + "\" into icmap, returned error is " + status.csName());
        }
        origins.computeIfAbsent(key, _ -> new ArrayList<>()).addAll(lines);
    }

    private void checkPath(Section section, String name, String reason) throws ConfSyntaxException {
        if (section.path.length() + name.length() + 1 >= PATH_BYTES) {
            throw error(ErrorCode.PATH_TOO_LONG, reason);
        }
    }

    private ConfSyntaxException error(ErrorCode code, String reason) {
        return ConfSyntaxException.at(code, file, line, reason);
    }
}
