package org.quorate.management.firewall;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.quorate.management.Subnet;

/** What a packet filter has in our table or chain, put together from its listing, rule by rule in their order. */
public final class LoadedRules {
    private final AllowList accepted = new AllowList();
    private final Set<Port> droppedV4 = new TreeSet<>();
    private final Set<Port> droppedV6 = new TreeSet<>();
    private final List<String> oddities = new ArrayList<>();

    LoadedRules() {}

    void accept(Port port, String source) {
        Subnet subnet = Subnet.parseOrAddress(source);
        if (subnet == null) {
            oddities.add("a rule for " + source + " is not of this command");
        } else if (!dropped(subnet.address().isV6()).contains(port)) {
            accepted.guard(port, List.of(subnet));
        }
    }

    void drop(Port port, boolean isV6) {
        dropped(isV6).add(port);
    }

    void foreign(String rule) {
        oddities.add("the rule '" + rule + "' is not of this command");
    }

    void unhooked() {
        oddities.add("incoming packets do not pass the rules");
    }

    private Set<Port> dropped(boolean isV6) {
        return isV6 ? droppedV6 : droppedV4;
    }

    /** A port counts as guarded if strangers of both families are dropped. */
    public AllowList allowList() {
        AllowList guarded = new AllowList();
        droppedV4.stream().filter(droppedV6::contains).forEach(port -> guarded.guard(port, accepted.sources(port)));
        return guarded;
    }

    /** What somebody else has changed, so that {@link #allowList} does not tell all. */
    public List<String> oddities() {
        return oddities.stream().distinct().toList();
    }
}
