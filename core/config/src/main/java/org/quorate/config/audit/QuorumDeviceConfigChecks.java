package org.quorate.config.audit;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.quorate.base.IpAddress;
import org.quorate.base.SpellingSuggestions;
import org.quorate.config.VotingConfig;
import org.quorate.config.key.ConfigKey;
import org.quorate.config.key.ConfigKeyRegistry;
import org.quorate.config.key.ConfigKeyValues;
import org.quorate.config.key.NodelistConfigKeys;
import org.quorate.config.key.QuorumConfigKeys;
import org.quorate.config.key.QuorumDeviceConfigKeys;
import org.quorate.config.key.TotemKeys;

/** Finds values that the engine stores without complaint, but that prevent corosync-qdevice from starting. */
final class QuorumDeviceConfigChecks {
    /**
     * The {@code -S} settings that lift each limit. The audit names them because it cannot see the device's command
     * line.
     */
    private static final Map<ConfigKey, String> ADVANCED_SETTINGS = Map.of(
            QuorumDeviceConfigKeys.CONNECT_TIMEOUT_MS, "net_min_connect_timeout or net_max_connect_timeout",
            QuorumDeviceConfigKeys.HEURISTICS_TIMEOUT_MS, "heuristics_min_timeout or heuristics_max_timeout",
            QuorumDeviceConfigKeys.HEURISTICS_SYNC_TIMEOUT_MS, "heuristics_min_timeout or heuristics_max_timeout",
            QuorumDeviceConfigKeys.HEURISTICS_INTERVAL_MS, "heuristics_min_interval or heuristics_max_interval");

    private static final String CONSEQUENCE = ", so corosync-qdevice will not start";

    private final AutoCorrectedConfiguration draft;
    private final ConfigKeyValues values;

    private QuorumDeviceConfigChecks(AutoCorrectedConfiguration draft) {
        this.draft = draft;
        values = draft.values();
    }

    static void addTo(AutoCorrectedConfiguration draft) {
        QuorumDeviceConfigChecks problems = new QuorumDeviceConfigChecks(draft);
        ConfigKeyRegistry.all()
                .filter(key -> QuorumDeviceConfigKeys.contains(key)
                        || key.equals(QuorumConfigKeys.DEVICE_TIMEOUT_MS)
                        || key.equals(QuorumConfigKeys.DEVICE_SYNC_TIMEOUT_MS))
                .forEach(problems::checkValue);
        problems.checkServers();
        problems.checkModel();
    }

    private void checkValue(ConfigKey key) {
        String value = draft.text(key.path());
        if (draft.has(key.path()) && !key.accepts(value)) {
            draft.deviceError(
                    key.path(),
                    "'" + value + "' is not a valid value of " + key.path() + CONSEQUENCE,
                    remedy(key, value));
        }
    }

    private static String remedy(ConfigKey key, String value) {
        String meant = key.words().isEmpty() || value.length() < 3
                ? null
                : SpellingSuggestions.nearest(value.toLowerCase(Locale.ROOT), key.words());
        String choice = key.words().isEmpty()
                ? "a whole number" + (key.unitText().isEmpty() ? "" : " of " + key.unitText()) + " from "
                        + key.rangeText()
                : "one of these: " + key.rangeText();
        String remedy = meant == null
                ? "Write " + choice
                : "Write '" + key.name() + ": " + meant + "' if you meant that, or else " + choice;
        if (key.equals(QuorumDeviceConfigKeys.ALGORITHM) && value.equals("test")) {
            return remedy
                    + ". The algorithm test makes every partition quorate, and needs '-S net_test_algorithm_enabled=on'";
        }
        return ADVANCED_SETTINGS.containsKey(key)
                ? remedy + ", unless the device is started with -S " + ADVANCED_SETTINGS.get(key)
                : remedy;
    }

    private void checkServers() {
        for (ConfigKey key : List.of(QuorumDeviceConfigKeys.HOST, QuorumDeviceConfigKeys.SECOND_HOST)) {
            String host = values.text(key);
            if (IpAddress.isMalformedNumber(host)) {
                draft.deviceError(
                        key.path(),
                        "'" + host + "' is neither an address nor a name, so corosync-qdevice cannot connect",
                        AddressWarnings.DECIMAL_REMEDY);
            }
        }
        String second = values.text(QuorumDeviceConfigKeys.SECOND_HOST);
        if (!second.isEmpty()
                && second.equals(values.text(QuorumDeviceConfigKeys.HOST))
                && port(QuorumDeviceConfigKeys.SECOND_PORT).equals(port(QuorumDeviceConfigKeys.PORT))) {
            draft.deviceError(
                    QuorumDeviceConfigKeys.SECOND_HOST.path(),
                    "second_host is the same server as host" + CONSEQUENCE,
                    "Name another server, or remove the line");
        }
    }

    /**
     * Normalizes a port. The device reads it as a decimal number, so a sign or leading zeros do not make it a different
     * port.
     */
    private String port(ConfigKey key) {
        String text = values.text(key);
        return key.accepts(text) ? Integer.toString(Integer.parseInt(text)) : text;
    }

    private void checkModel() {
        String model = values.text(QuorumConfigKeys.DEVICE_MODEL);
        if (model.isEmpty()) {
            return;
        }
        if (!QuorumConfigKeys.DEVICE_MODEL.accepts(model)) {
            // This is not an error, because another program may provide the device.
            draft.warning(
                    WarningCode.UNSUPPORTED_DEVICE_MODEL.with(model),
                    QuorumConfigKeys.DEVICE_MODEL.path(),
                    "The model '" + model + "' is not supported" + CONSEQUENCE,
                    "Write 'model: net', unless another program provides the quorum device");
            return;
        }
        require(
                QuorumDeviceConfigKeys.HOST,
                "The quorum device has no server",
                "Add 'host: ADDRESS' in the net section");
        require(TotemKeys.CLUSTER_NAME, "The cluster has no name", "Add 'cluster_name: NAME' in the totem section");
        if (values.text(QuorumDeviceConfigKeys.ALGORITHM).equals("ffsplit")) {
            checkFfsplitVotes();
        }
    }

    private void require(ConfigKey key, String what, String remedy) {
        if (draft.text(key.path()).isEmpty()) {
            draft.deviceError(key.path(), what + CONSEQUENCE, remedy);
        }
    }

    private void checkFfsplitVotes() {
        if (values.number(QuorumConfigKeys.DEVICE_VOTES) != 1) {
            draft.deviceError(
                    QuorumConfigKeys.DEVICE_VOTES.path(),
                    "The algorithm ffsplit needs 'votes: 1'" + CONSEQUENCE,
                    "Write 'votes: 1' in the device section");
        }
        for (VotingConfig.Node node : draft.votes().nodes()) {
            if (node.votes() != 1) {
                draft.deviceError(
                        node.prefix() + NodelistConfigKeys.QUORUM_VOTES.name(),
                        "The algorithm ffsplit needs nodes with one vote each" + CONSEQUENCE,
                        "Write 'quorum_votes: 1'");
            }
        }
    }
}
