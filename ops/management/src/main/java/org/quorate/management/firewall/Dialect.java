package org.quorate.management.firewall;

import java.util.List;
import java.util.Optional;

/** How rules are written for one packet filter, and read from it. It runs nothing. */
public interface Dialect {
    List<Dialect> ALL = List.of(new Nftables(), Xtables.iptables(), Xtables.ebtables());

    /** As {@code --format} takes it. */
    String name();

    /** The program that takes a script on its standard input. */
    List<String> interpreter();

    /** Replaces our rules by these, and touches no others. */
    String script(AllowList rules);

    /** The script that takes our rules away, if there are any. */
    String removal();

    /** The commands whose outputs {@link #read} takes. */
    List<List<String>> listings();

    /** Empty if there is no table or chain of ours. */
    Optional<LoadedRules> read(List<String> listings);
}
