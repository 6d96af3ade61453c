package org.quorate.ha.status;

import org.quorate.ha.Keyword;

/** What the tests of a fence device have shown since it was last pointed elsewhere. */
public enum FenceDeviceState implements Keyword {
    UNTESTED("has not yet reported its running node as on"),
    TESTED("has reported its running node as on"),
    /** A BMC that shares a network port with its machine often answers only other machines. */
    TESTED_BY_PEER("has reported its running node as on to another node than the master"),
    UNREACHABLE("has passed an earlier test, but did not answer the last one"),
    FAILED("does not answer, and has not reported its running node as on"),
    REPORTS_OFF("reports its running node as off"),
    UNSUITABLE("has an agent that cannot prove that a node is off"),
    DUPLICATE("has the same agent and parameters as that of another node or outlet"),
    INCOMPLETE("must be switched off together with a device that is not configured");

    private final String description;

    FenceDeviceState(String description) {
        this.description = description;
    }

    /** Returns a predicate that can follow "The device". */
    public String description() {
        return description;
    }

    /** Returns whether the device has passed its last test, so that a failover time may rest on it. */
    public boolean isWorking() {
        return this == TESTED || this == TESTED_BY_PEER;
    }

    /** Returns the state after a test that the device has not answered. */
    public FenceDeviceState withoutAnswer() {
        return isTrusted() ? UNREACHABLE : FAILED;
    }

    /** Returns whether the master uses and believes the device. A missing answer does not change which machine it controls. */
    public boolean isTrusted() {
        return isWorking() || this == UNREACHABLE;
    }
}
