package org.quorate.config.audit;

import java.util.ArrayList;
import java.util.Comparator;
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
import org.quorate.config.error.ErrorCode;
import org.quorate.config.host.HostEnvironment;
import org.quorate.config.key.DeviceKeys;
import org.quorate.config.key.Key;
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
 */
public record ConfigurationDiff(
        List<Change> changes, Change.Effect effect, List<String> refusals, List<String> warnings) {
    private static final String SECRET = "(secret)";

    /** Thrown if one of the files has an error that prevents a node from starting. */
    public static final class Unusable extends Exception {
        private static final long serialVersionUID = 1L;

        Unusable(Problem first) {
            super(first.place() + ": " + first.what(), null, false, false);
        }
    }

    /**
     * Compares two files.
     *
     * @param host only used to read the files and to resolve names
     */
    public static ConfigurationDiff of(String oldPath, String newPath, HostEnvironment host, Rehearsal rehearsal)
            throws Unusable {
        AssumedMachine machine = new AssumedMachine(host, true);
        ConfigurationAudit before = valid(new ConfigurationAudit(oldPath, machine, rehearsal));
        ConfigurationAudit after = valid(new ConfigurationAudit(newPath, machine, rehearsal));
        List<Change> changes = changes(before, after);
        List<String> refusals = new ArrayList<>();
        List<String> warnings = new ArrayList<>();
        Change.Effect reloaded = reloadEachNode(before, newPath, refusals, warnings);
        Change.Effect effect = Stream.concat(changes.stream().map(Change::effect), Stream.of(reloaded))
                .max(Comparator.naturalOrder())
                .orElseThrow();
        warnOfVersion(before, after, !changes.isEmpty(), warnings);
        Set<Identity> known = before.problems().stream()
                .map(problem -> Identity.of(before, problem))
                .collect(Collectors.toSet());
        after.problems().stream()
                .filter(problem -> !known.contains(Identity.of(after, problem)))
                .forEach(problem -> warnings.add(problem.place() + ": " + problem.what()));
        return new ConfigurationDiff(
                changes, effect, refusals.stream().distinct().toList(), List.copyOf(warnings));
    }

    /** The part of a warning that stays the same when lines are inserted or nodes are reordered. */
    private record Identity(String key, @Nullable Warning warning) {
        static Identity of(ConfigurationAudit audit, Problem problem) {
            return new Identity(
                    problem.key().replaceFirst("^nodelist\\.node\\.\\d+", "nodelist.node"),
                    audit.draft().warnings().get(problem));
        }
    }

    private static ConfigurationAudit valid(ConfigurationAudit audit) throws Unusable {
        if (!audit.errors().isEmpty()) {
            throw new Unusable(audit.errors().getFirst());
        }
        return audit;
    }

    private static List<Change> changes(ConfigurationAudit before, ConfigurationAudit after) {
        Map<String, ValuesInEffect.Value> old = ValuesInEffect.of(before);
        Map<String, ValuesInEffect.Value> next = ValuesInEffect.of(after);
        ChangeEffects effects = new ChangeEffects(before.cluster(), after.cluster());
        List<Change> changes = new ArrayList<>();
        for (String key : Stream.concat(next.keySet().stream(), old.keySet().stream())
                .distinct()
                .toList()) {
            ValuesInEffect.Value from = old.get(key);
            ValuesInEffect.Value to = next.get(key);
            if (from != null && to != null && from.text().equals(to.text())) {
                continue;
            }
            Key described = Objects.requireNonNull(to != null ? to : from).described();
            boolean isDerived = before.text(key).equals(after.text(key)) && !key.startsWith("nodelist.");
            if ((from == null || to == null)
                    && isDerived
                    && key.startsWith("totem.interface.")
                    && !key.endsWith(".mcastport")) {
                // The defaults of a link that is added or removed are not reported as separate changes.
                continue;
            }
            if ((from == null || to == null) && isDerived && described != null && DeviceKeys.contains(described)) {
                // The defaults of a quorum device that is added or removed are not reported as separate changes.
                continue;
            }
            ChangeEffects.Verdict verdict = effects.of(key, described, isDerived);
            changes.add(new Change(
                    key,
                    shown(from),
                    shown(to),
                    described == null ? "" : described.unitText(),
                    isDerived,
                    verdict.effect(),
                    verdict.note()));
        }
        return List.copyOf(changes);
    }

    private static @Nullable String shown(ValuesInEffect.@Nullable Value value) {
        if (value == null) {
            return null;
        }
        Key described = value.described();
        return described != null && described.isSecret() ? SECRET : value.text();
    }

    /** Simulates the reload on each node: starts it with the old file and reloads it with the new one. */
    private static Change.Effect reloadEachNode(
            ConfigurationAudit before, String newPath, List<String> refusals, List<String> warnings) {
        AssumedMachine machine = before.draft().machine();
        Change.Effect effect = Change.Effect.NONE;
        for (Member member : before.cluster().members()) {
            List<IpAddress> own =
                    member.addresses().stream().flatMap(Optional::stream).toList();
            machine.assumeToBe(Objects.requireNonNullElse(member.name(), ""), own);
            if (!(ConfigurationReader.read(Draft.copyOf(before.draft().map()), machine)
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
                    effect = Change.Effect.REFUSED;
                }
            }
        }
        return effect;
    }

    private static void warnOfVersion(
            ConfigurationAudit before, ConfigurationAudit after, boolean isChanged, List<String> warnings) {
        long old = before.draft().values().number(TotemKeys.CONFIG_VERSION);
        long next = after.draft().values().number(TotemKeys.CONFIG_VERSION);
        if (isChanged && Long.compareUnsigned(next, old) <= 0) {
            warnings.add("config_version was not increased: write 'config_version: " + Long.toUnsignedString(old + 1)
                    + "' in the totem section. Otherwise the cluster file system does not distribute the file, "
                    + "and a node that still has the old file goes unnoticed");
        }
    }
}
