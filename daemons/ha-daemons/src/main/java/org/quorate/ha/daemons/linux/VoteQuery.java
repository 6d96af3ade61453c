package org.quorate.ha.daemons.linux;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.quorate.base.StatusCode;
import org.quorate.base.VoteTenure;
import org.quorate.client.VoteInfo;
import org.quorate.client.oneshot.ClientExceptionFactory;
import org.quorate.client.oneshot.OneShotClient;
import org.quorate.client.request.CmapRequests;
import org.quorate.config.VotingConfig;
import org.quorate.ha.HaException;
import org.quorate.ha.spi.VoteStatus;
import org.quorate.host.VoteTenureFile;

/** Asks the cluster daemon for the votes of this partition. */
final class VoteQuery {
    /** The timeout is short, because a daemon that waits for corosync does not update its watchdog. */
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private static final int LOCAL_NODE = 0;

    private VoteQuery() {}

    /**
     * Runs the query on a connection of its own, so that no answer is older than the call.
     *
     * @param clientSockets the directory of the daemon's sockets, or null for the daemon of this machine
     * @param corosyncConf the cluster's copy of the file; a cluster that pvecm does not manage has none, and is judged by
     *     the daemon's configuration
     */
    static VoteStatus run(@Nullable Path clientSockets, Optional<String> corosyncConf) {
        try (OneShotClient<IOException> client = new OneShotClient<>(clientSockets, TIMEOUT, new Failures())) {
            List<Integer> members = members(client);
            VoteInfo reported = client.votes().voteInfo(LOCAL_NODE);
            VoteTenure tenure = VoteTenureFile.USUAL.read();
            if (!members.equals(members(client))) {
                throw new HaException("the membership is changing");
            }
            return judge(corosyncConf, () -> inForce(client), members, reported).withTenure(tenure);
        } catch (IOException e) {
            throw noAnswer(e);
        }
    }

    private static List<Integer> members(OneShotClient<IOException> client) throws IOException {
        return Arrays.stream(client.quorum().view()).boxed().toList();
    }

    private static HaException noAnswer(IOException cause) {
        return new HaException("corosync did not answer - " + cause.getMessage(), cause);
    }

    /**
     * Prefers the cluster's file, because a node's own copy may have been edited to regain quorum. A mistake in that file
     * reaches all nodes at once and must not reset them, so the configuration in force then decides.
     */
    static VoteStatus judge(
            Optional<String> corosyncConf, Supplier<HaVotes> inForce, List<Integer> members, VoteInfo reported) {
        Optional<VoteStatus> byFile;
        try {
            byFile = corosyncConf
                    .map(HaVotes::parse)
                    .filter(file -> file.listsAll(members))
                    .map(file -> file.judge(members, reported));
        } catch (HaException invalid) {
            byFile = Optional.empty();
        }
        return byFile.orElseGet(() -> inForce.get().judge(members, reported));
    }

    private static HaVotes inForce(OneShotClient<IOException> client) {
        Map<String, String> keys = new HashMap<>();
        try {
            for (String prefix : List.of("nodelist.", "quorum.")) {
                client.map(CmapRequests.MapKind.CONFIGURATION)
                        .entries(prefix)
                        .forEach((key, value) -> keys.put(key, value.text()));
            }
        } catch (IOException e) {
            throw noAnswer(e);
        }
        return new HaVotes(VotingConfig.ofTexts(keys));
    }

    private static final class Failures implements ClientExceptionFactory<IOException> {
        @Override
        public Class<IOException> type() {
            return IOException.class;
        }

        @Override
        public IOException create(StatusCode status, String message, @Nullable Throwable cause) {
            return new IOException(message, cause);
        }
    }
}
