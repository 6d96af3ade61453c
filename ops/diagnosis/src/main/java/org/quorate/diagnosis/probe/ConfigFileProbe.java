package org.quorate.diagnosis.probe;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.quorate.base.IpAddress;
import org.quorate.config.cmap.Cmap;
import org.quorate.config.cmap.CmapValue;
import org.quorate.config.file.ConfSyntaxException;
import org.quorate.config.file.ConfigurationFileLoader;
import org.quorate.config.host.HostEnvironment;
import org.quorate.config.key.EffectiveValue;
import org.quorate.config.key.QuorumDeviceConfigKeys;
import org.quorate.config.reading.ConfigurationNotice;
import org.quorate.config.reading.ConfigurationReader;
import org.quorate.config.reading.ConfigurationResult;
import org.quorate.config.reading.IneffectiveSettingWarnings;
import org.quorate.config.reading.NoticeCode;
import org.quorate.diagnosis.fact.ConfigFileFacts;
import org.quorate.diagnosis.fact.CorosyncSettings;
import org.quorate.diagnosis.fact.SecretRedactor;
import org.quorate.host.Sha256;

/**
 * Reads corosync.conf and determines how corosync would interpret it on this machine. An instance serves one collection
 * of facts, and parses the file once.
 */
public final class ConfigFileProbe {
    /** The name under which a text is parsed, so that no file next to it is included. */
    static final String NOWHERE = "/dev/null/corosync.conf";

    private static final int FINGERPRINT_BYTES = 6;

    /**
     * The result of the probe.
     *
     * @param localId the local node id; 0 if corosync would not start
     */
    record Reading(ConfigFileFacts conf, long localId) {}

    /**
     * The parsed file.
     *
     * @param map {@code null} if the file cannot be parsed, in which case {@code error} has the reason
     */
    record Parsed(@Nullable Cmap map, CorosyncSettings settings, String error) {}

    private final NodePaths nodePaths;
    private final boolean isForQuorate;
    private @Nullable Parsed parsed;

    public ConfigFileProbe(NodePaths nodePaths) {
        this(nodePaths, true);
    }

    /** @param isForQuorate whether the quorum options that only Quorate refuses count as errors */
    public ConfigFileProbe(NodePaths nodePaths, boolean isForQuorate) {
        this.nodePaths = nodePaths;
        this.isForQuorate = isForQuorate;
    }

    /** Returns what the file says, without resolving a host name, so that only its disk can make it hang. */
    public CorosyncSettings settings() {
        return parsed().settings();
    }

    public static CorosyncSettings settings(String text) {
        return parse(text).settings();
    }

    static Parsed parse(String text) {
        return parse(NOWHERE, ReadOnlyHostEnvironment.with(NOWHERE, text.getBytes(UTF_8)));
    }

    private synchronized Parsed parsed() {
        if (parsed == null) {
            parsed = parse(nodePaths.conf().toString(), new ReadOnlyHostEnvironment(null, null));
        }
        return parsed;
    }

    private static Parsed parse(String file, HostEnvironment host) {
        try {
            Cmap map = ConfigurationFileLoader.load(file, host);
            return new Parsed(map, settings(map), "");
        } catch (ConfSyntaxException e) {
            return new Parsed(null, CorosyncSettings.NONE, new SecretRedactor(List.of()).redact(e.text()));
        }
    }

    public static CorosyncSettings settings(Cmap map) {
        Map<String, String> values = new TreeMap<>();
        // The defaults of the keys that only the device reads are left out, because nodes of older releases do not
        // report them and would seem to have another file.
        map.withPrefix("quorum.device.").forEach((key, value) -> values.put(key, value.text()));
        for (EffectiveValue value : EffectiveValue.allOf(map)) {
            if (value.text() != null && !QuorumDeviceConfigKeys.contains(value.key())) {
                values.put(value.path(), value.text());
            }
        }
        return new CorosyncSettings(values);
    }

    /** Validates the file as a start of corosync would. Call it only once, because validation adds derived keys to the parsed map. */
    Optional<Reading> read() throws IOException {
        if (Files.notExists(nodePaths.conf())) {
            return Optional.empty();
        }
        // This throws if the user may not read the file, so that the file counts as unknown instead of invalid.
        Files.newInputStream(nodePaths.conf()).close();
        Parsed file = parsed();
        CorosyncSettings settings = file.settings();
        String fingerprint = settings.isEncrypted() ? fingerprint(nodePaths, settings) : "";
        NodePaths.LocalClusterNode localClusterNode = nodePaths.localNode();
        ReadOnlyHostEnvironment machine = localClusterNode == null
                ? new ReadOnlyHostEnvironment(null, null)
                : new ReadOnlyHostEnvironment(localClusterNode.state().toString(), localClusterNode.name());
        if (!isForQuorate && file.map() != null) {
            file.map().set("quorum.allow_unsafe_two_node", CmapValue.string("yes"));
            file.map().set("quorum.allow_unsafe_auto_tie_breaker", CmapValue.string("yes"));
        }
        ConfigurationResult result = file.map() == null ? null : ConfigurationReader.read(file.map(), machine);
        String refusal = result instanceof ConfigurationResult.Refused refused ? refused.text() : file.error();
        ConfigFileFacts conf = new ConfigFileFacts(
                nodePaths.conf().toString(),
                Files.getLastModifiedTime(nodePaths.conf()).toMillis(),
                settings,
                refusal.strip(),
                resolved(settings, machine),
                fingerprint,
                result instanceof ConfigurationResult.Accepted accepted ? unknownKeys(accepted) : List.of());
        return Optional.of(new Reading(
                conf,
                result instanceof ConfigurationResult.Accepted accepted
                        ? Integer.toUnsignedLong(
                                accepted.configuration().cluster().localNodeId())
                        : 0));
    }

    private static List<String> unknownKeys(ConfigurationResult.Accepted accepted) {
        return IneffectiveSettingWarnings.of(
                        accepted.map(), accepted.configuration().cluster())
                .stream()
                .filter(notice -> notice.code() == NoticeCode.UNKNOWN_KEY)
                .map(ConfigurationNotice::text)
                .limit(ConfigFileFacts.MAX_UNKNOWN_KEYS)
                .toList();
    }

    private static Map<String, String> resolved(CorosyncSettings settings, HostEnvironment machine) {
        String families = settings.text("totem.ip_version");
        boolean prefersV6 = families.startsWith("ipv6");
        Map<String, String> resolved = new TreeMap<>();
        for (CorosyncSettings.ConfiguredNode node : settings.nodes()) {
            for (String name : node.addresses().values()) {
                resolved.put(
                        name,
                        machine.resolve(name).stream()
                                .filter(address -> families.contains("-") || address.isV6() == prefersV6)
                                .min(Comparator.comparing(address -> address.isV6() != prefersV6))
                                .map(ConfigFileProbe::numeric)
                                .orElse(""));
            }
        }
        return resolved;
    }

    /** Formats an address without its IPv6 scope, which means nothing to other machines. */
    static String numeric(IpAddress address) {
        return IpAddress.ofBytes(address.toBytes()).toString();
    }

    private static String fingerprint(NodePaths nodePaths, CorosyncSettings settings) throws IOException {
        Path file = Path.of(settings.text("totem.keyfile"));
        if (!Files.isRegularFile(file) || hasOwnKey(nodePaths)) {
            return "";
        }
        try (InputStream key = Files.newInputStream(file)) {
            // corosync uses only the first 4096 bytes of the key.
            return Sha256.hex("quorate key fingerprint".getBytes(UTF_8), key.readNBytes(4096))
                    .substring(0, 2 * FINGERPRINT_BYTES);
        }
    }

    /**
     * Returns whether the key is written in corosync.conf. Such a key gets no fingerprint, because a typed key could be
     * guessed from it.
     */
    private static boolean hasOwnKey(NodePaths nodePaths) throws IOException {
        return Pattern.compile("(?m)^\\s*key\\s*:")
                .matcher(Files.readString(nodePaths.conf(), ISO_8859_1))
                .find();
    }
}
