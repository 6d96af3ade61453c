package org.quorate.config.audit;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.quorate.config.cmap.CmapValue;
import org.quorate.config.key.ConfigKey;
import org.quorate.config.key.EffectiveValue;
import org.quorate.config.key.QuorumConfigKeys;

/** Collects the effective values of a valid configuration, under names that do not depend on the order of its nodes. */
final class EffectiveValueCollector {
    private static final Pattern OF_NODE = Pattern.compile("(nodelist\\.node\\.\\d+\\.)(.*)");

    /**
     * One effective value.
     *
     * @param described the key's description, or {@code null} for a key that only another program or only one log
     *     subsystem reads
     */
    record Value(String text, @Nullable ConfigKey described) {}

    private final ConfigurationAudit audit;
    private final Map<String, Value> values = new LinkedHashMap<>();

    private EffectiveValueCollector(ConfigurationAudit audit) {
        this.audit = audit;
    }

    /** Returns the values in the order of the manual. The result includes secrets. */
    static Map<String, Value> of(ConfigurationAudit audit) {
        EffectiveValueCollector all = new EffectiveValueCollector(audit);
        AutoCorrectedConfiguration draft = audit.draft();
        for (EffectiveValue value : EffectiveValue.allOf(draft.map())) {
            String text = value.text() != null ? value.text() : all.beyondKeys(value);
            if (!text.isEmpty()) {
                all.values.put(all.nameOf(value.path()), new Value(text, value.key()));
            }
        }
        draft.keys("").stream()
                .filter(ConfigKeyWarnings::isKnown)
                .forEach(key -> all.values.putIfAbsent(all.nameOf(key), new Value(draft.text(key), null)));
        return all.values;
    }

    private String beyondKeys(EffectiveValue value) {
        AutoCorrectedConfiguration draft = audit.draft();
        ConfigKey key = value.key();
        if (key.equals(QuorumConfigKeys.EXPECTED_VOTES)) {
            return Long.toString(draft.votes().totalVotes());
        }
        if (key.equals(QuorumConfigKeys.DEVICE_VOTES)) {
            return Long.toString(draft.votes().deviceVotes());
        }
        if (key.equals(QuorumConfigKeys.WAIT_FOR_ALL)) {
            return draft.values().text(QuorumConfigKeys.TWO_NODE);
        }
        return asRead(value.path());
    }

    private String nameOf(String key) {
        Matcher node = OF_NODE.matcher(key);
        return node.matches() ? "nodelist.node[" + asRead(node.group(1) + "nodeid") + "]." + node.group(2) : key;
    }

    /** Returns a value as the reader left it. The reader adds the node ids and multicast addresses that it derives. */
    private String asRead(String key) {
        CmapValue value = audit.accepted().map().get(key);
        return value == null ? "" : value.text();
    }
}
