package org.quorate.diagnosis.gather;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.quorate.base.IpAddress;
import org.quorate.config.cmap.Cmap;
import org.quorate.config.file.ConfSyntaxException;
import org.quorate.config.file.ConfigurationFiles;
import org.quorate.config.host.HostEnvironment;
import org.quorate.config.key.DeviceKeys;
import org.quorate.config.key.EffectiveValue;
import org.quorate.config.reading.ConfigurationReader;
import org.quorate.config.reading.ConfigurationResult;
import org.quorate.diagnosis.fact.Conf;
import org.quorate.diagnosis.fact.Settings;

/**
 * Reads corosync.conf and determines how corosync would interpret it on this machine. An instance serves one collection
 * of facts, and parses the file once.
 */
final class ConfSource {
    private static final int FINGERPRINT_BYTES = 6;

    /**
     * The result of the probe.
     *
     * @param localId the local node id; 0 if corosync would not start
     */
    record Reading(Conf conf, long localId) {}

    /**
     * The parsed file.
     *
     * @param map {@code null} if the file cannot be parsed, in which case {@code error} has the reason
     */
    private record Parsed(@Nullable Cmap map, Settings settings, String error) {}

    private final Site site;
    private @Nullable Parsed parsed;

    ConfSource(Site site) {
        this.site = site;
    }

    /** Returns what the file says, without resolving a host name, so that it does not hang. */
    Settings settings() {
        return parsed().settings();
    }

    static Settings settings(String text) {
        String nowhere = "/dev/null/corosync.conf";
        return parse(nowhere, ReadOnlyMachine.with(nowhere, text.getBytes(UTF_8)))
                .settings();
    }

    private synchronized Parsed parsed() {
        if (parsed == null) {
            parsed = parse(site.conf().toString(), new ReadOnlyMachine(null, null));
        }
        return parsed;
    }

    private static Parsed parse(String file, HostEnvironment host) {
        try {
            Cmap map = ConfigurationFiles.load(file, host);
            return new Parsed(map, settings(map), "");
        } catch (ConfSyntaxException e) {
            return new Parsed(null, Settings.NONE, e.text());
        }
    }

    static Settings settings(Cmap map) {
        Map<String, String> values = new TreeMap<>();
        // The defaults of the keys that only the device reads are left out, because nodes of older releases do not
        // report them and
        // would seem to have another file.
        map.withPrefix("quorum.device.").forEach((key, value) -> values.put(key, value.text()));
        for (EffectiveValue value : EffectiveValue.allOf(map)) {
            if (value.text() != null && !DeviceKeys.contains(value.key())) {
                values.put(value.path(), value.text());
            }
        }
        return new Settings(values);
    }

    /** Validates the file as a start of corosync would. Call it only once, because validation adds derived keys to the parsed map. */
    Optional<Reading> read() throws IOException {
        if (Files.notExists(site.conf())) {
            return Optional.empty();
        }
        // This throws if the user may not read the file, so that the file counts as unknown instead of invalid.
        Files.newInputStream(site.conf()).close();
        Parsed file = parsed();
        Settings settings = file.settings();
        String fingerprint = settings.isEncrypted() ? fingerprint(site, settings) : "";
        Site.Practice practice = site.practice();
        ReadOnlyMachine machine = practice == null
                ? new ReadOnlyMachine(null, null)
                : new ReadOnlyMachine(practice.state().toString(), practice.name());
        ConfigurationResult result = file.map() == null ? null : ConfigurationReader.read(file.map(), machine);
        String refusal = result instanceof ConfigurationResult.Refused refused ? refused.text() : file.error();
        Conf conf = new Conf(
                site.conf().toString(),
                Files.getLastModifiedTime(site.conf()).toMillis(),
                settings,
                refusal.strip(),
                resolved(settings, machine),
                fingerprint);
        return Optional.of(new Reading(
                conf,
                result instanceof ConfigurationResult.Accepted accepted
                        ? Integer.toUnsignedLong(
                                accepted.configuration().cluster().localNodeId())
                        : 0));
    }

    private static Map<String, String> resolved(Settings settings, HostEnvironment machine) {
        String families = settings.text("totem.ip_version");
        boolean prefersV6 = families.startsWith("ipv6");
        Map<String, String> resolved = new TreeMap<>();
        for (Settings.Listed node : settings.nodes()) {
            for (String name : node.addresses().values()) {
                resolved.put(
                        name,
                        machine.resolve(name).stream()
                                .filter(address -> families.contains("-") || address.isV6() == prefersV6)
                                .min(Comparator.comparing(address -> address.isV6() != prefersV6))
                                .map(ConfSource::numeric)
                                .orElse(""));
            }
        }
        return resolved;
    }

    /** Formats an address without its IPv6 scope, which means nothing to other machines. */
    static String numeric(IpAddress address) {
        return IpAddress.ofBytes(address.toBytes()).toString();
    }

    private static String fingerprint(Site site, Settings settings) throws IOException {
        Path file = Path.of(settings.text("totem.keyfile"));
        if (!Files.isRegularFile(file) || hasOwnKey(site)) {
            return "";
        }
        try (InputStream key = Files.newInputStream(file)) {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            digest.update("quorate key fingerprint".getBytes(UTF_8));
            // corosync uses only the first 4096 bytes of the key.
            return HexFormat.of().formatHex(digest.digest(key.readNBytes(4096)), 0, FINGERPRINT_BYTES);
        } catch (NoSuchAlgorithmException everyJavaHasIt) {
            throw new IllegalStateException(everyJavaHasIt);
        }
    }

    /**
     * Returns whether the key is written in corosync.conf. Such a key gets no fingerprint, because a typed key could be
     * guessed from it.
     */
    private static boolean hasOwnKey(Site site) throws IOException {
        return Pattern.compile("(?m)^\\s*key\\s*:")
                .matcher(Files.readString(site.conf(), ISO_8859_1))
                .find();
    }
}
