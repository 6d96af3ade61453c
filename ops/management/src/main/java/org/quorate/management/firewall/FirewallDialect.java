package org.quorate.management.firewall;

import java.util.List;
import java.util.Optional;

/** Writes and parses the rule syntax of one packet filter. It runs no programs. */
public interface FirewallDialect {
    List<FirewallDialect> ALL = List.of(new NftablesDialect(), XtablesDialect.iptables(), XtablesDialect.ebtables());

    /** Returns the name that {@code --format} accepts. */
    String name();

    /** Returns the command that runs a script from its standard input. */
    List<String> interpreter();

    /** Returns a script that replaces Quorate's rules with these, and leaves all other rules alone. */
    String script(FirewallAllowList rules);

    /** Returns a script that removes Quorate's rules, if there are any. */
    String removal();

    /** Returns the commands whose output {@link #read} parses. */
    List<List<String>> listings();

    /** Parses the loaded rules. Returns nothing if Quorate's table or chain does not exist. */
    Optional<LoadedFirewallRules> read(List<String> listings);
}
