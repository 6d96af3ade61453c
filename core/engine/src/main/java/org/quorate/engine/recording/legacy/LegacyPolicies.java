package org.quorate.engine.recording.legacy;

import java.util.Optional;
import org.quorate.base.time.Timers;
import org.quorate.config.FailureDetectionSettings;
import org.quorate.config.TotemParameters;
import org.quorate.config.cmap.Cmap;
import org.quorate.config.key.TotemKeys;
import org.quorate.engine.NodePolicy;
import org.quorate.knet.FailureDetector;
import org.quorate.knet.KnetListener;
import org.quorate.knet.LinkProber;

/** The policies of earlier releases. Each class states how it differs from the releases after it. */
public final class LegacyPolicies {
    private LegacyPolicies() {}

    /** Returns the policy for a recording's behavior number, or empty if no earlier release had that number. */
    public static Optional<NodePolicy> of(int behavior) {
        return switch (behavior) {
            case 2 -> Optional.of(new TimeoutsOnly());
            case 3 -> Optional.of(new EvictsOnSuspicion());
            case 9 -> Optional.of(new MulticastsAcks());
            case 12 -> Optional.of(new KeepsReplayedNumbers());
            case 13 -> Optional.of(new CountsExpiredVotes());
            case 14 -> Optional.of(new LeavesTiesUnguarded());
            case 15 -> Optional.of(new WarnsOfExtraInfo());
            default -> Optional.empty();
        };
    }

    /** The release 1.1.1. */
    private static class WarnsOfExtraInfo implements NodePolicy {
        @Override
        public boolean knowsExtraInfo() {
            return false;
        }
    }

    /** The release 1.1.0. */
    private static class LeavesTiesUnguarded extends WarnsOfExtraInfo {
        @Override
        public boolean guardsTies() {
            return false;
        }
    }

    /** The builds from 957c6695 on. */
    private static class CountsExpiredVotes extends LeavesTiesUnguarded {
        @Override
        public boolean dropsExpiredDeviceVote() {
            return false;
        }
    }

    /** The release 1.0.0. */
    private static class KeepsReplayedNumbers extends CountsExpiredVotes {
        @Override
        public boolean rewindsDuplicateWindow() {
            return false;
        }

        @Override
        public boolean waitsAcrossReload() {
            return false;
        }
    }

    /** The release 5ef074ef. */
    private static class MulticastsAcks extends KeepsReplayedNumbers {
        @Override
        public boolean carriesAcks() {
            return false;
        }

        @Override
        public boolean keepsControlMessages() {
            return false;
        }

        @Override
        public boolean evictsPmxcfs() {
            return false;
        }

        @Override
        public boolean reassemblesLateMessages() {
            return false;
        }

        @Override
        public boolean ignoresPongsForPredecessor() {
            return false;
        }
    }

    /** What the first two releases have in common. */
    private abstract static class WithoutExitNotices extends MulticastsAcks {
        @Override
        public boolean hasExitNotices() {
            return false;
        }

        @Override
        public boolean actsOnOneWayFaults() {
            return false;
        }
    }

    /** The release e3458d7, which had no leases, and whose token lingered by default. */
    private static final class EvictsOnSuspicion extends WithoutExitNotices {
        private static final int DEFAULT_LINGER_MS = 3;

        @Override
        public FailureDetector failureDetector(Timers timers, LinkProber prober, KnetListener above) {
            return new LegacyFailureDetector(timers, prober, above);
        }

        @Override
        public FailureDetectionSettings detection(FailureDetectionSettings configured) {
            return new FailureDetectionSettings(
                    configured.fastRecovery(), configured.fastFailover(), configured.silenceMs(), 0);
        }

        @Override
        public TotemParameters totem(TotemParameters configured, Cmap cmap) {
            return cmap.get(TotemKeys.TOKEN_LINGER_MS.path()) == null
                    ? configured.with(TotemKeys.TOKEN_LINGER_MS, DEFAULT_LINGER_MS)
                    : configured;
        }

        @Override
        public boolean staysWithinOneVisit() {
            return false;
        }

        @Override
        public boolean announcesStartUntilAnswered() {
            return false;
        }

        @Override
        public boolean treatsFirewallErrorAsLoss() {
            return false;
        }
    }

    /** The release 1f2e2ac, which detected failures as corosync does, whatever the configuration said. */
    private static final class TimeoutsOnly extends WithoutExitNotices {
        @Override
        public FailureDetectionSettings detection(FailureDetectionSettings configured) {
            return FailureDetectionSettings.BY_TIMEOUTS;
        }
    }
}
