package org.quorate.services.report;

import java.util.EnumSet;
import java.util.Set;
import org.quorate.base.VotequorumFlag;
import org.quorate.services.votequorum.VotequorumInfo;

/** The flags in the Flags line of corosync-quorumtool, in the order in which they are printed. */
public enum QuorumFlag {
    TWO_NODE(VotequorumFlag.TWO_NODE, "2Node"),
    QUORATE(VotequorumFlag.QUORATE, "Quorate"),
    WAIT_FOR_ALL(VotequorumFlag.WAIT_FOR_ALL, "WaitForAll"),
    LAST_MAN_STANDING(VotequorumFlag.LAST_MAN_STANDING, "LastManStanding"),
    AUTO_TIE_BREAKER(VotequorumFlag.AUTO_TIE_BREAKER, "AutoTieBreaker"),
    ALLOW_DOWNSCALE(VotequorumFlag.ALLOW_DOWNSCALE, "AllowDownscale"),
    QDEVICE(VotequorumFlag.QDEVICE_REGISTERED, "Qdevice");

    private final VotequorumFlag reported;
    private final String word;

    QuorumFlag(VotequorumFlag reported, String word) {
        this.reported = reported;
        this.word = word;
    }

    /** Returns the flags that are set, in the order in which they are printed. */
    public static Set<QuorumFlag> of(VotequorumInfo info) {
        Set<QuorumFlag> set = EnumSet.noneOf(QuorumFlag.class);
        for (QuorumFlag flag : values()) {
            if (info.has(flag.reported)) {
                set.add(flag);
            }
        }
        return set;
    }

    /** Returns the name that corosync-quorumtool prints. */
    public String word() {
        return word;
    }
}
