package org.quorate.tools.notify;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.quorate.client.request.CmapRequests;
import org.quorate.config.cmap.Cmap;
import org.quorate.config.cmap.CmapValue;
import org.quorate.daemon.control.ClusterAccess.CmapMap;
import org.quorate.daemon.control.ClusterAccessException;
import org.quorate.tools.libqb.LibqbClusterAccess;

/** Turns the daemon's events into notifications, and delivers them one at a time. */
public final class NotifydEventSource {
    private static final Pattern MEMBER = Pattern.compile("runtime\\.members\\.(\\d{1,10})\\.status");
    private static final Pattern LAST_ADDRESS = Pattern.compile(".*ip\\((.*)\\).*");
    private static final Pattern CLIENT = Pattern.compile("stats\\.ipcs\\.service\\d+\\.(\\d+)\\.([^.]+)\\.procname");
    private static final Pattern LINK = Pattern.compile("stats\\.knet\\.node(\\d{1,10})\\.link(\\d)\\.connected");
    private static final String LINKS = "stats.knet.";

    private final LibqbClusterAccess access;
    private final String host;
    private final int nodeId;
    private final UnaryOperator<String> names;
    private final Consumer<NotifydEvent> listener;
    private final Consumer<String> ended;
    private final CmapRequests<ClusterAccessException> statistics;

    /**
     * The tracking handles of the link keys. The statistics map reports changed values only for individually tracked
     * keys.
     */
    private final Map<String, Long> trackedLinks = new HashMap<>();

    private boolean quorate;

    /**
     * Creates the source.
     *
     * @param names resolves numeric addresses to names
     * @param ended receives the log line that says why the notifications have ended
     */
    public NotifydEventSource(
            LibqbClusterAccess access,
            String host,
            UnaryOperator<String> names,
            Consumer<NotifydEvent> listener,
            Consumer<String> ended)
            throws ClusterAccessException {
        this.access = access;
        this.host = host;
        this.names = names;
        this.listener = listener;
        this.ended = ended;
        nodeId = access.localNodeId();
        statistics = access.watch(CmapMap.STATS, this::onChange, end -> end("cmap", end));
    }

    /** Starts tracking. No later event is missed. The notifications end when the access is closed. */
    public synchronized void start() throws ClusterAccessException {
        access.watch(CmapMap.ICMAP, this::onChange, end -> end("cmap", end))
                .track("runtime.members.", true, Cmap.Event.ADDED, Cmap.Event.MODIFIED);
        access.watchQuorate(this::onQuorum, end -> end("quorum", end));
        statistics.track("stats.ipcs.", true, Cmap.Event.ADDED, Cmap.Event.DELETED);
        statistics.track(LINKS, true, Cmap.Event.ADDED, Cmap.Event.DELETED);
        for (String key : statistics.keys(LINKS)) {
            if (LINK.matcher(key).matches()) {
                trackLink(key);
            }
        }
    }

    private void end(String service, ClusterAccessException cause) {
        ended.accept("Could not dispatch " + service + " events. Error "
                + cause.status().number());
    }

    private synchronized void onQuorum(boolean now) {
        if (now != quorate) {
            quorate = now;
            listener.accept(new NotifydEvent.QuorumChange(host, nodeId, now));
        }
    }

    private synchronized void onChange(
            Cmap.Event event, String key, @Nullable CmapValue now, @Nullable CmapValue before) {
        CmapValue value = now == null ? before : now;
        String text = value == null ? "" : value.text();
        Matcher member = MEMBER.matcher(key);
        Matcher client = CLIENT.matcher(key);
        Matcher link = LINK.matcher(key);
        try {
            if (member.matches()) {
                onMember(member.group(1), text);
            } else if (client.matches()) {
                String name = client.group(2) + '.' + client.group(1) + '.' + text;
                listener.accept(new NotifydEvent.ClientChange(host, nodeId, name, event != Cmap.Event.DELETED));
            } else if (link.matches()) {
                switch (event) {
                    case ADDED -> trackLink(key);
                    case DELETED -> untrackLink(key);
                    case MODIFIED ->
                        listener.accept(new NotifydEvent.LinkChange(
                                host, nodeId, number(link.group(1)), number(link.group(2)), !text.equals("0")));
                }
            }
        } catch (ClusterAccessException failed) {
            end("cmap", failed);
        }
    }

    private void onMember(String id, String state) throws ClusterAccessException {
        Matcher last = LAST_ADDRESS.matcher(access.map(CmapMap.ICMAP).text("runtime.members." + id + ".ip", ""));
        String address = last.matches() ? last.group(1) : "";
        listener.accept(new NotifydEvent.MemberChange(names.apply(address), number(id), address, state));
    }

    private void trackLink(String key) throws ClusterAccessException {
        if (!trackedLinks.containsKey(key)) {
            trackedLinks.put(key, statistics.track(key, false, Cmap.Event.MODIFIED));
        }
    }

    private void untrackLink(String key) throws ClusterAccessException {
        Long handle = trackedLinks.remove(key);
        if (handle != null) {
            statistics.untrack(key, handle);
        }
    }

    private static int number(String digits) {
        return (int) Long.parseLong(digits);
    }
}
