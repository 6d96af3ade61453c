package org.quorate.pmxcfs.cluster;

import static org.quorate.config.key.TotemKeys.CONSENSUS_MS;
import static org.quorate.config.key.TotemKeys.TOKEN_MS;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.base.IpAddress;
import org.quorate.config.TotemParameters;
import org.quorate.config.VotingConfig;
import org.quorate.config.cmap.Cmap;
import org.quorate.config.file.ConfSyntaxException;
import org.quorate.config.file.ConfigurationFileLoader;
import org.quorate.config.key.TotemKeys;
import org.quorate.config.reading.ConfigurationReader;
import org.quorate.config.reading.ConfigurationReload;
import org.quorate.config.reading.ConfigurationResult;
import org.quorate.config.reading.ReloadResult;
import org.quorate.host.DryRunHostEnvironment;

/**
 * Validates a {@code corosync.conf} with corosync's own parser before it is installed locally. An error that the file
 * in use also has does not count against a new file: corosync runs with that file, so the fault lies with the check or
 * with the machine.
 */
final class CorosyncConfValidator {
    private static final int LEAST_GRACE_SECONDS = 20;

    /** The longest grace period. Even a ring of the maximum size needs less with the usual timeouts. */
    private static final int MOST_GRACE_SECONDS = 600;

    /** The grace period when the timeouts are unknown. */
    private static final int USUAL_GRACE_SECONDS = 60;

    /** The number of times that a ring may fail to form within the grace period. */
    private static final int ATTEMPTS = 3;

    /**
     * The result of checking a text.
     *
     * @param refusal the reason to reject it; null if it is acceptable
     * @param remarks warnings for the log
     * @param graceSeconds a time that is far longer than a ring needs to form again, with this text or the previous one
     */
    record ValidationResult(@Nullable String refusal, List<String> remarks, int graceSeconds) {
        ValidationResult {
            remarks = List.copyOf(remarks);
        }
    }

    /** The result of parsing a text as this node or, if this node is not listed in it, as a node that is. */
    private record ParseResult(
            ConfigurationResult result, @Nullable String notListed) {
        @Nullable
        String refusal() {
            return result instanceof ConfigurationResult.Refused refused ? refused.text() : null;
        }
    }

    private final String path;
    private final String nodeName;

    /**
     * Creates the check for this machine.
     *
     * @param file the local file, whose path is assumed for each text
     * @param nodeName the name by which corosync finds this node in the node list
     */
    CorosyncConfValidator(Path file, String nodeName) {
        this.path = file.toString();
        this.nodeName = nodeName;
    }

    /**
     * Checks a text. The call may block on name resolution if nodes are given by name.
     *
     * @param present the current local file; empty if there is none
     */
    ValidationResult judge(CorosyncConfRevision revision, CorosyncConfRevision present) {
        ParseResult parseResult = read(revision.content());
        ParseResult before = read(present.content());
        List<String> remarks = new ArrayList<>();
        String refusal = parseResult.refusal();
        if (refusal != null && (present.isEmpty() || refusal.equals(before.refusal()))) {
            remarks.add("accepted despite an error, "
                    + (present.isEmpty()
                            ? "because there is no local file"
                            : "because the current file has the same error")
                    + ": "
                    + refusal);
            refusal = null;
        }
        if (parseResult.notListed() != null && before.notListed() == null && !present.isEmpty()) {
            remarks.add("this node is no longer listed in it, so corosync will not start with it here ("
                    + parseResult.notListed() + ")");
        }
        String notLive = notLive(revision, parseResult, before);
        if (notLive != null) {
            remarks.add("corosync must be restarted to apply it (" + notLive + ")");
        }
        return new ValidationResult(refusal, remarks, graceSeconds(parseResult, before));
    }

    /**
     * Returns whether both texts count quorum alike: they have the same nodes with the same votes, and the same
     * {@code quorum} section.
     */
    boolean countVotesAlike(CorosyncConfRevision one, CorosyncConfRevision other) {
        return load(one)
                .map(VotingConfig::of)
                .flatMap(votes -> load(other).map(VotingConfig::of).map(votes::hasSameVotingKeys))
                .orElse(false);
    }

    /** Returns whether both revisions name the same secondary key file, or none. They differ between the steps of a key rotation. */
    boolean haveSameSecondaryKey(CorosyncConfRevision one, CorosyncConfRevision other) {
        return secondaryKeyFile(one).equals(secondaryKeyFile(other));
    }

    /** Returns whether the revision changes an address of this node to one that no interface has. */
    boolean strandsThisNode(CorosyncConfRevision revision, CorosyncConfRevision present) {
        List<IpAddress> kept = ownAddresses(present);
        List<IpAddress> configured = as(nodeName, revision.content()).interfaceAddresses();
        return !kept.isEmpty()
                && ownAddresses(revision).stream()
                        .anyMatch(address ->
                                !kept.contains(address) && configured.stream().noneMatch(address::isSameAddress));
    }

    private List<IpAddress> ownAddresses(CorosyncConfRevision revision) {
        return ConfigurationReader.read(path, as(nodeName, revision.content()))
                        instanceof ConfigurationResult.Accepted accepted
                ? accepted.configuration().cluster().localMember().addresses().stream()
                        .flatMap(Optional::stream)
                        .toList()
                : List.of();
    }

    private Optional<String> secondaryKeyFile(CorosyncConfRevision revision) {
        return load(revision).map(map -> map.getString(TotemKeys.SECONDARY_KEYFILE.path()));
    }

    private Optional<Cmap> load(CorosyncConfRevision revision) {
        try {
            return Optional.of(ConfigurationFileLoader.load(path, as(nodeName, revision.content())));
        } catch (ConfSyntaxException unreadable) {
            return Optional.empty();
        }
    }

    private ParseResult read(byte[] content) {
        ConfigurationResult here = ConfigurationReader.read(path, as(nodeName, content));
        if (here instanceof ConfigurationResult.Refused refused) {
            Optional<String> listed = listedName(content);
            if (listed.isPresent()) {
                ConfigurationResult there = ConfigurationReader.read(path, as(listed.get(), content));
                return new ParseResult(there, there instanceof ConfigurationResult.Accepted ? refused.text() : null);
            }
        }
        return new ParseResult(here, null);
    }

    private DryRunHostEnvironment as(String name, byte[] content) {
        return new DryRunHostEnvironment(path, content, name);
    }

    /** Returns the name by which the first node in the text would find itself. */
    private Optional<String> listedName(byte[] content) {
        try {
            Cmap map = ConfigurationFileLoader.load(path, as(nodeName, content));
            return map.withPrefix("nodelist.node.").keySet().stream()
                    .filter(key -> key.endsWith(".name") || key.endsWith(".ring0_addr"))
                    .flatMap(key -> Stream.ofNullable(map.getString(key)))
                    .findFirst();
        } catch (ConfSyntaxException refusedAlready) {
            return Optional.empty();
        }
    }

    /** Returns why a running corosync would reject the text although a restarted one would accept it, or null. */
    private @Nullable String notLive(CorosyncConfRevision revision, ParseResult parseResult, ParseResult before) {
        if (parseResult.notListed() == null
                && before.notListed() == null
                && parseResult.result() instanceof ConfigurationResult.Accepted
                && before.result() instanceof ConfigurationResult.Accepted running
                && ConfigurationReload.prepare(
                                path, as(nodeName, revision.content()), running.map(), running.configuration())
                        instanceof ReloadResult.Refused refused) {
            return refused.text();
        }
        return null;
    }

    private static int graceSeconds(ParseResult parseResult, ParseResult before) {
        long millis = Math.max(formingMillis(parseResult), formingMillis(before));
        return millis == 0
                ? USUAL_GRACE_SECONDS
                : Math.clamp(ATTEMPTS * millis / 1000, LEAST_GRACE_SECONDS, MOST_GRACE_SECONDS);
    }

    /** Returns the time to detect a lost node and form a ring without it. */
    private static long formingMillis(ParseResult parseResult) {
        if (parseResult.result() instanceof ConfigurationResult.Accepted accepted) {
            TotemParameters totem = accepted.configuration().cluster().totem();
            return Integer.toUnsignedLong(totem.get(TOKEN_MS)) + Integer.toUnsignedLong(totem.get(CONSENSUS_MS));
        }
        return 0;
    }
}
