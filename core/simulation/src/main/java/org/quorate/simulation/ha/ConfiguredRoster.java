package org.quorate.simulation.ha;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.ha.lease.Roster;

/**
 * What the managers read from corosync.conf, which does not change in a run.
 *
 * @param roster empty if the options rule leases out
 * @param deviceVotes the votes of the QDevice, or 0
 */
record ConfiguredRoster(Optional<Roster> roster, long deviceVotes) {
    private static final String DEFAULT_DEVICE_TIMEOUT_MILLIS = "10000";

    static ConfiguredRoster of(List<HaMachine> machines) {
        Map<String, String> keys = new HashMap<>();
        machines.getFirst().node().cmap().withPrefix("quorum.").forEach((key, value) -> keys.put(key, value.text()));
        long deviceVotes = keys.containsKey("quorum.device.model")
                ? Long.parseLong(keys.getOrDefault("quorum.device.votes", String.valueOf(machines.size() - 1)))
                : 0;
        long timeout = Long.parseLong(keys.getOrDefault("quorum.device.timeout", DEFAULT_DEVICE_TIMEOUT_MILLIS));
        boolean isRuledOut = machines.size() > Roster.MAX_MEMBERS
                || Stream.of("last_man_standing", "allow_downscale", "auto_tie_breaker")
                        .anyMatch(option ->
                                !keys.getOrDefault("quorum." + option, "0").equals("0"));
        List<Roster.Member> members = machines.stream()
                .map(each -> new Roster.Member(each.nodeId(), each.name(), each.votes(), List.of()))
                .toList();
        Roster roster = new Roster(members, deviceVotes, deviceVotes == 0 ? 0 : timeout * 6 / 5);
        return new ConfiguredRoster(isRuledOut ? Optional.empty() : Optional.of(roster), deviceVotes);
    }
}
