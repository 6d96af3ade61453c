package org.quorate.diagnosis.fact;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the names of removed nodes in the logged reloads, because events have only ids, and a new node may reuse an id. */
public final class FormerNodes {
    /** These are the words of {@link org.quorate.config.reading.ReloadSummary}. */
    private static final Pattern CHANGE =
            Pattern.compile("(?:^|; )node (\\d{1,10})(?: \\(([^)]+)\\))? was (added|removed)");

    private record Owner(long id, String name, long untilMs) {}

    private final List<Owner> replaced = new ArrayList<>();
    private final Map<Long, Owner> removed = new HashMap<>();

    /** Takes the next event of any node, in the order of time. */
    public void read(long atMs, LoggedEvent event) {
        if (event.kind() != LoggedEvent.Kind.RELOADED || !event.cause().equals(LoggedEvent.APPLIED)) {
            return;
        }
        Matcher change = CHANGE.matcher(event.text());
        while (change.find()) {
            long id = Long.parseLong(change.group(1));
            Owner former = removed.remove(id);
            if (change.group(3).equals("removed")) {
                removed.put(id, new Owner(id, change.group(2) == null ? "node " + id : change.group(2), atMs));
            } else if (former != null) {
                // A node may leave the ring only after its removal, so the id stands for it until it is reused.
                replaced.add(new Owner(id, former.name, atMs));
            }
        }
    }

    /** Returns the name of the node that had the id at that time, if it has been removed since. */
    public Optional<String> name(long id, long atMs) {
        return Stream.concat(replaced.stream(), removed.values().stream())
                .filter(owner -> owner.id == id && atMs < owner.untilMs)
                .findFirst()
                .map(Owner::name);
    }
}
