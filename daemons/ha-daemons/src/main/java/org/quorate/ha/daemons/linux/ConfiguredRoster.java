package org.quorate.ha.daemons.linux;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.quorate.base.IpAddress;
import org.quorate.ha.HaException;
import org.quorate.ha.lease.Roster;

/** Keeps the roster of the last valid corosync.conf. A mistake in that file reaches all nodes at once, and must not end their leases. */
final class ConfiguredRoster {
    /** A name that did not resolve is looked up again after this many calls. */
    private static final int RETRY_CALLS = 30;

    private final Function<String, List<IpAddress>> resolver;
    private String text = "";
    private Optional<Roster> roster = Optional.empty();
    private boolean isIncomplete;
    private int calls;

    ConfiguredRoster(Function<String, List<IpAddress>> resolver) {
        this.resolver = resolver;
    }

    /** Returns the roster. The name service is asked only when the file has changed, because it may block. */
    Optional<Roster> of(String corosyncConf) {
        if (!corosyncConf.equals(text) || (isIncomplete && ++calls % RETRY_CALLS == 0)) {
            text = corosyncConf;
            isIncomplete = false;
            try {
                roster = HaVotes.parse(corosyncConf).roster(this::resolve);
            } catch (HaException invalid) {
                // pmxcfs reports the mistake, and does not apply the file either.
                return roster;
            }
        }
        return roster;
    }

    private List<String> resolve(String name) {
        List<String> addresses = new ArrayList<>();
        resolver.apply(name).forEach(address -> addresses.add(address.toString()));
        isIncomplete |= addresses.isEmpty();
        return addresses;
    }
}
