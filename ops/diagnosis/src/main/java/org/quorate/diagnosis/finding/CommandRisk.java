package org.quorate.diagnosis.finding;

/**
 * What an operator can lose by running a suggested command. It is printed with the command, after "can lose:".
 *
 * @param text a phrase in lower case, without a final period
 */
public record CommandRisk(String text) {
    public static final CommandRisk ONLY_READS = new CommandRisk("nothing; the command only reads");

    /** The command changes something, but no data, vote or connection depends on what it replaces. */
    public static final CommandRisk NOTHING = new CommandRisk("nothing");

    public static final CommandRisk RESTARTS_COROSYNC = new CommandRisk(
            "the node's vote for a few seconds, and quorum if the cluster needs that vote; HA or dlm may then fence the node");

    public static final CommandRisk RESTARTS_PMXCFS = new CommandRisk(
            "access to /etc/pve on that node for a few seconds, and the writes that are under way there");
}
