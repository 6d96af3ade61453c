package org.quorate.qdevice.device;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.AbstractMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.config.key.ConfigKey;
import org.quorate.config.key.ConfigKeyRegistry;
import org.quorate.config.key.ConfigKeyValues;
import org.quorate.config.key.QuorumDeviceConfigKeys;
import org.quorate.qdevice.InvalidSettingException;
import org.quorate.qdevice.QdeviceAdvancedSettings;

/** Checks the QDevice against the descriptions of its keys, and both against the real corosync-qdevice. */
class QdeviceSettingsTest {
    private final Map<String, String> values = new HashMap<>(Map.of(
            "totem.cluster_name",
            "lab",
            "nodelist.node.0.ring0_addr",
            "010.0.0.1",
            "quorum.device.model",
            "net",
            "quorum.device.votes",
            "1",
            "quorum.device.net.host",
            "first",
            "quorum.device.net.second_host",
            "second"));

    private static HeuristicsSettings heuristics(Map<String, String> values) throws InvalidSettingException {
        return HeuristicsSettings.read(
                new CmapSettingsReader(values),
                new QdeviceSettings(values, QdeviceAdvancedSettings.ofDevice()),
                (_, _) -> {});
    }

    private boolean starts() {
        try {
            heuristics(values);
            return true;
        } catch (InvalidSettingException refused) {
            return false;
        }
    }

    @ParameterizedTest
    @CsvFileSource(resources = "/device-values.tsv", delimiter = '\t')
    @CsvSource({
        "quorum.device.net.handover, OFF, accepted",
        "quorum.device.net.handover, maybe, refused",
        "quorum.device.net.second_port, 0, refused",
        "quorum.device.timeout, 9, refused"
    })
    void theDescriptionAndTheDeviceAcceptTheSameValues(String key, String value, String verdict) {
        values.put(key, value);
        assertThat(starts()).as("the device").isEqualTo(verdict.equals("accepted"));
        assertThat(Objects.requireNonNull(ConfigKeyRegistry.find(key)).accepts(value))
                .as("the description")
                .isEqualTo(verdict.equals("accepted"));
    }

    /** {@code quorate config check} reports the same rule, which its own test covers. */
    @Test
    void ffsplitRefusesANodeWithTwoVotes() throws InvalidSettingException {
        values.put("nodelist.node.0.quorum_votes", "2");
        QdeviceSettings settings = new QdeviceSettings(values, QdeviceAdvancedSettings.ofDevice());

        assertThatThrownBy(() -> ConfiguredNodeList.read(new CmapSettingsReader(values), settings))
                .isInstanceOf(InvalidSettingException.class)
                .hasMessageEndingWith("has 2 votes!");
    }

    @Test
    void derivedDefaultsAreThoseOfTheDescriptions() throws InvalidSettingException {
        HeuristicsSettings plan = heuristics(values);
        long connectMillis = new QdeviceSettings(values, QdeviceAdvancedSettings.ofDevice()).connectMillis;
        assertThat(List.of(
                        QuorumDeviceConfigKeys.CONNECT_TIMEOUT_MS,
                        QuorumDeviceConfigKeys.HEURISTICS_TIMEOUT_MS,
                        QuorumDeviceConfigKeys.HEURISTICS_SYNC_TIMEOUT_MS,
                        QuorumDeviceConfigKeys.HEURISTICS_INTERVAL_MS))
                .map(key -> Long.valueOf(ConfigKeyValues.defaults().text(key)))
                .containsExactly(connectMillis, plan.timeoutMillis(), plan.syncTimeoutMillis(), plan.intervalMillis());
    }

    @Test
    void everyKeyThatTheDeviceReadsIsDescribed() throws InvalidSettingException {
        Set<String> read = new TreeSet<>();
        Map<String, String> watched = new AbstractMap<>() {
            @Override
            public Set<Entry<String, String>> entrySet() {
                return values.entrySet();
            }

            @Override
            public @Nullable String get(Object key) {
                read.add(key.toString().replace(".0.", "."));
                return values.get(key);
            }
        };
        heuristics(watched);
        ConfiguredNodeList.read(
                new CmapSettingsReader(watched), new QdeviceSettings(watched, QdeviceAdvancedSettings.ofDevice()));

        assertThat(read)
                .containsAll(QuorumDeviceConfigKeys.NET.keys().stream()
                        .map(ConfigKey::path)
                        .toList());
        assertThat(read)
                .filteredOn(key -> !key.startsWith("runtime.") && ConfigKeyRegistry.find(key) == null)
                .isEmpty();
    }
}
