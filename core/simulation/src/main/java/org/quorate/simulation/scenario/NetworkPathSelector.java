package org.quorate.simulation.scenario;

import org.quorate.config.LinkParameters;
import org.quorate.simulation.SimulatedCluster.PathSelection;

/**
 * Selects the network paths that an action applies to.
 *
 * @param from the sending node, or {@link #ANY} for all
 * @param to the receiving node, or {@link #ANY} for all
 * @param bothWays whether the opposite direction is included
 * @param link the link (0..7), or {@link #ANY} for all
 */
public record NetworkPathSelector(int from, int to, boolean bothWays, int link) {
    /** The wildcard, which is not the number of any node or link. */
    public static final int ANY = -1;

    public static final NetworkPathSelector ALL = new NetworkPathSelector(ANY, ANY, false, ANY);

    /** Returns the selection in the form that the cluster takes. */
    public PathSelection selection() {
        return (sender, receiver, onLink) -> (link == ANY || link == onLink)
                && (isOneWay(sender, receiver) || (bothWays && isOneWay(receiver, sender)));
    }

    private boolean isOneWay(int sender, int receiver) {
        return (from == ANY || from == sender) && (to == ANY || to == receiver);
    }

    /** Returns the paths in script syntax with a leading space, or an empty string for all paths. */
    String text() {
        StringBuilder text = new StringBuilder();
        if (bothWays) {
            text.append(" between ").append(from).append(" and ").append(to);
        } else {
            if (from != ANY) {
                text.append(" from ").append(from);
            }
            if (to != ANY) {
                text.append(" to ").append(to);
            }
        }
        return link == ANY
                ? text.toString()
                : text.append(" on link ").append(link).toString();
    }

    static NetworkPathSelector read(ScenarioLineReader line, ScenarioLineReader.NodeNumbers nodes)
            throws ScenarioSyntaxException {
        int from = ANY;
        int to = ANY;
        boolean bothWays = false;
        if (line.accept("between")) {
            from = line.node(nodes);
            line.expect("and");
            to = line.node(nodes);
            bothWays = true;
        } else {
            if (line.accept("from")) {
                from = line.node(nodes);
            }
            if (line.accept("to")) {
                to = line.node(nodes);
            }
        }
        int link = ANY;
        if (line.accept("on")) {
            line.expect("link");
            link = line.number("a link", 0, LinkParameters.MAX_LINKS - 1);
        }
        return new NetworkPathSelector(from, to, bothWays, link);
    }
}
