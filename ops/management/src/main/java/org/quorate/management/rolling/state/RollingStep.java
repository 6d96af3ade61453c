package org.quorate.management.rolling.state;

/** The steps of one node's turn, in their order. The state file has these names. */
public enum RollingStep {
    CHECK("check that the cluster can spare the node"),
    DRAIN("move the HA services away"),
    BEFORE("run the --before hook"),
    COMMAND("run the command"),
    RESTART("restart the cluster daemons"),
    REBOOT("reboot"),
    VERIFY("verify the node"),
    AFTER("run the --after hook"),
    RETURN("move the HA services back");

    private final String description;

    RollingStep(String description) {
        this.description = description;
    }

    public boolean takesNodeDown() {
        return this == COMMAND || this == RESTART || this == REBOOT;
    }

    public String description() {
        return description;
    }
}
