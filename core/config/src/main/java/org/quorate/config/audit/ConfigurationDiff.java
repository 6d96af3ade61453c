package org.quorate.config.audit;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.base.IpAddress;
import org.quorate.config.Member;
import org.quorate.config.VotingConfig;
import org.quorate.config.error.ErrorCode;
import org.quorate.config.host.HostEnvironment;
import org.quorate.config.key.ConfigKey;
import org.quorate.config.key.QuorumDeviceConfigKeys;
import org.quorate.config.key.TotemKeys;
import org.quorate.config.reading.ConfigurationReader;
import org.quorate.config.reading.ConfigurationReload;
import org.quorate.config.reading.ConfigurationResult;
import org.quorate.config.reading.ReloadResult;

/**
 * Describes what happens to a running cluster when its corosync.conf is replaced by another one.
 *
 * @param effect the combined effect of all changes
 * @param refusals the reasons why running nodes reject the new file, as found by the engine's own reload code
 * @param risksSplitBrain whether nodes with the old file and nodes with the new one may form two quorums
 */
public record ConfigurationDiff(
        List<ConfigurationKeyChange> changes,
        ConfigurationKeyChange.Effect effect,
        List<String> refusals,
        List<String> warnings,
        boolean risksSplitBrain) {
    private static final String SECRET = "(secret)";

    /** Thrown if one of the files has an error that prevents a node from starting. */
    public static final class InvalidFileException extends Exception {
        private static final long serialVersionUID = 1L;

        InvalidFileException(ConfigurationProblem first) {
            super(first.place() + ": " + first.what(), null, false, false);
        }
    }

    /**
     * Compares two files.
     *
     * @param host only used to read the files and to resolve names
     */
    public static ConfigurationDiff of(
            String oldPath, String newPath, HostEnvironment host, StartupDryRun startupDryRun)
            throws InvalidFileException {
        AssumedHostEnvironment machine = new AssumedHostEnvironment(host, true);
        ConfigurationAudit before = valid(new ConfigurationAudit(oldPath, machine, startupDryRun));
        ConfigurationAudit after = valid(new ConfigurationAudit(newPath, machine, startupDryRun));
        List<ConfigurationKeyChange> changes = changes(before, after);
        List<String> refusals = new ArrayList<>();
        List<String> warnings = new ArrayList<>();
        ConfigurationKeyChange.Effect reloaded = reloadEachNode(before, newPath, refusals, warnings);
        ConfigurationKeyChange.Effect effect = Stream.concat(
                        changes.stream().map(ConfigurationKeyChange::effect), Stream.of(reloaded))
                .max(Comparator.naturalOrder())
                .orElseThrow();
        warnOfVersion(before, after, !changes.isEmpty(), warnings);
        long changedVotes = changedVotes(before.draft().votes(), after.draft().votes());
        // A majority of the old votes is certain to overlap with a majority of the new ones only if one vote changes.
        boolean risksSplitBrain = changedVotes > 1;
        if (risksSplitBrain) {
            warnings.add(changedVotes
                    + " votes change at once, so nodes with the old file and nodes with the new one may form"
                    + " two quorums (split brain): change one vote at a time, or use pvecm");
        }
        Set<WarningIdentity> known = before.problems().stream()
                .map(problem -> WarningIdentity.of(before, problem))
                .collect(Collectors.toSet());
        after.problems().stream()
                .filter(problem -> !known.contains(WarningIdentity.of(after, problem)))
                .forEach(problem -> warnings.add(problem.place() + ": " + problem.what()));
        return new ConfigurationDiff(
                changes, effect, refusals.stream().distinct().toList(), List.copyOf(warnings), risksSplitBrain);
    }

    /** The part of a warning that stays the same when lines are inserted or nodes are reordered. */
    private record WarningIdentity(String key, @Nullable ConfigurationWarning warning) {
        static WarningIdentity of(ConfigurationAudit audit, ConfigurationProblem problem) {
            return new WarningIdentity(
                    problem.key().replaceFirst("^nodelist\\.node\\.\\d+", "nodelist.node"),
                    audit.draft().warnings().get(problem));
        }
    }

    private static ConfigurationAudit valid(ConfigurationAudit audit) throws InvalidFileException {
        if (!audit.errors().isEmpty()) {
            throw new InvalidFileException(audit.errors().getFirst());
        }
        return audit;
    }

    private static List<ConfigurationKeyChange> changes(ConfigurationAudit before, ConfigurationAudit after) {
        Map<String, EffectiveValueCollector.Value> old = EffectiveValueCollector.of(before);
        Map<String, EffectiveValueCollector.Value> next = EffectiveValueCollector.of(after);
        ChangeEffectClassifier effects = new ChangeEffectClassifier(before.cluster(), after.cluster());
        List<ConfigurationKeyChange> changes = new ArrayList<>();
        for (String key : Stream.concat(next.keySet().stream(), old.keySet().stream())
                .distinct()
                .toList()) {
            EffectiveValueCollector.Value from = old.get(key);
            EffectiveValueCollector.Value to = next.get(key);
            if (from != null && to != null && from.text().equals(to.text())) {
                continue;
            }
            ConfigKey described = Objects.requireNonNull(to != null ? to : from).described();
            boolean isDerived = before.text(key).equals(after.text(key)) && !key.startsWith("nodelist.");
            if ((from == null || to == null)
                    && isDerived
                    && key.startsWith("totem.interface.")
                    && !key.endsWith(".mcastport")) {
                // The defaults of a link that is added or removed are not reported as separate changes.
                continue;
            }
            if ((from == null || to == null)
                    && isDerived
                    && described != null
                    && QuorumDeviceConfigKeys.contains(described)) {
                // The defaults of a quorum device that is added or removed are not reported as separate changes.
                continue;
            }
            ChangeEffectClassifier.Classification classification = effects.of(key, described, isDerived);
            changes.add(new ConfigurationKeyChange(
                    key,
                    shown(from),
                    shown(to),
                    described == null ? "" : described.unitText(),
                    isDerived,
                    classification.effect(),
                    classification.note()));
        }
        return List.copyOf(changes);
    }

    private static @Nullable String shown(EffectiveValueCollector.@Nullable Value value) {
        if (value == null) {
            return null;
        }
        ConfigKey described = value.described();
        return described != null && described.isSecret() ? SECRET : value.text();
    }

    /** Simulates the reload on each node: starts it with the old file and reloads it with the new one. */
    private static ConfigurationKeyChange.Effect reloadEachNode(
            ConfigurationAudit before, String newPath, List<String> refusals, List<String> warnings) {
        AssumedHostEnvironment machine = before.draft().machine();
        ConfigurationKeyChange.Effect effect = ConfigurationKeyChange.Effect.NONE;
        for (Member member : before.cluster().members()) {
            List<IpAddress> own =
                    member.addresses().stream().flatMap(Optional::stream).toList();
            machine.assumeToBe(Objects.requireNonNullElse(member.name(), ""), own);
            if (!(ConfigurationReader.read(
                            AutoCorrectedConfiguration.copyOf(before.draft().map()), machine)
                    instanceof ConfigurationResult.Accepted running)) {
                warnings.add("node " + Integer.toUnsignedString(member.nodeId())
                        + " does not start with the old file, so its reload was not tried");
            } else if (ConfigurationReload.prepare(newPath, machine, running.map(), running.configuration())
                    instanceof ReloadResult.Refused refused) {
                if (refused.error().code() == ErrorCode.LOCAL_NODE_NOT_LISTED
                        || refused.error().code() == ErrorCode.NO_INTERFACES) {
                    warnings.add("node " + Integer.toUnsignedString(member.nodeId())
                            + " is no longer in the node list and will reject the reload: stop it first");
                } else {
                    refusals.add(refused.text());
                    effect = ConfigurationKeyChange.Effect.REFUSED;
                }
            }
        }
        return effect;
    }

    private static long changedVotes(VotingConfig before, VotingConfig after) {
        Map<Integer, Long> gains = new HashMap<>();
        after.nodes().forEach(node -> gains.merge(node.id(), node.votes(), Long::sum));
        before.nodes().forEach(node -> gains.merge(node.id(), -node.votes(), Long::sum));
        return gains.values().stream().mapToLong(Math::abs).sum()
                + Math.abs(after.deviceVotes() - before.deviceVotes());
    }

    private static void warnOfVersion(
            ConfigurationAudit before, ConfigurationAudit after, boolean isChanged, List<String> warnings) {
        long old = before.draft().values().number(TotemKeys.CONFIG_VERSION);
        long next = after.draft().values().number(TotemKeys.CONFIG_VERSION);
        if (isChanged && Long.compareUnsigned(next, old) <= 0) {
            // pmxcfs skips only a file with a lower version or with none (spec 60 §8.3).
            warnings.add("config_version was not increased: write 'config_version: " + Long.toUnsignedString(old + 1)
                    + "' in the totem section. "
                    + (next == old && next != 0
                            ? "The cluster file system distributes a file with the same version too, "
                                    + "but a node that misses the reload then goes unnoticed"
                            : "Otherwise the cluster file system does not distribute the file, "
                                    + "and a node that still has the old file goes unnoticed"));
        }
    }
}
