package org.quorate.ha.config;

import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.ha.HaException;
import org.quorate.ha.OnIsolation;
import org.quorate.ha.ServiceIds;

/**
 * The resources of both files, by service id.
 *
 * @param digest the digests of the files, joined
 */
public record Resources(SortedMap<String, Resource> bySid, String digest, StartOrder order) {
    /** The cluster file system refuses larger files. */
    public static final int MAX_STATUS_BYTES = 1 << 20;

    /** An entry of manager_status takes about this many bytes while it moves, without its id and the names of its two nodes. */
    private static final int ENTRY_BYTES = 110;

    /** An entry with a fencing token takes this many bytes more. */
    private static final int TOKEN_BYTES = 20;

    public Resources(SortedMap<String, Resource> bySid, String digest) {
        this(bySid, digest, new StartOrder(new TreeMap<>(bySid)));
    }

    public Resources {
        bySid = Collections.unmodifiableSortedMap(new TreeMap<>(bySid));
    }

    /**
     * Combines the files.
     *
     * @param guestHomes the node of each guest, by its service id; a resource finds its guest by the number alone
     */
    public static Resources of(
            SectionFile guests, SectionFile units, SectionFile options, Map<String, String> guestHomes) {
        Map<String, Section> guestOptions = options.byKey();
        // A guest whose options have never been readable may be meant to have any containment.
        options.damagedBlocks()
                .flatMap(Resources::possibleGuests)
                .forEach(id -> guestOptions.putIfAbsent(
                        id, Section.of("guest", id).with(ServiceOptions.ON_ISOLATION, OnIsolation.RESET.word())));
        SortedMap<String, Resource> bySid = new TreeMap<>();
        guests.byKey().forEach((sid, section) -> {
            String home = guestHomes.getOrDefault("vm:" + section.id(), guestHomes.get("ct:" + section.id()));
            bySid.put(
                    sid,
                    guests.isHeld(sid)
                            ? Resource.held(section, home)
                            : Resource.of(section, guestOptions.getOrDefault(section.id(), section), home));
        });
        units.byKey()
                .forEach((sid, section) ->
                        bySid.put(sid, units.isHeld(sid) ? Resource.held(section, null) : Resource.of(section, null)));
        return new Resources(bySid, guests.digest() + units.digest() + options.digest());
    }

    /** Returns the numbers in damaged options, except in the settings of the cluster, such as {@code lease-port 6000}. */
    private static Stream<String> possibleGuests(SectionBlock damaged) {
        return damaged.text()
                .lines()
                .filter(line ->
                        SectionFormat.keys(ClusterOptions.EMPTY.type()).stream().noneMatch(line.strip()::startsWith))
                .flatMap(line -> Stream.of(line.split("\\D+")));
    }

    /**
     * Checks that manager_status has room for one more service.
     *
     * @param nodes the names of the cluster's nodes
     * @throws HaException if it has not
     */
    public void requireRoomFor(String sid, Collection<String> nodes) {
        int perEntry =
                ENTRY_BYTES + 2 * nodes.stream().mapToInt(String::length).max().orElse(0);
        long bytes = Stream.concat(bySid.keySet().stream(), Stream.of(sid))
                .mapToLong(each -> each.length() + perEntry + (needsToken(each) ? TOKEN_BYTES : 0))
                .sum();
        if (bytes > MAX_STATUS_BYTES) {
            throw new HaException("cannot manage more than the present " + bySid.size()
                    + " resources, because their status must fit into a file of 1 MiB; remove one first");
        }
    }

    /** Returns whether the service or another of its group is held, and so could not be started on another node. */
    public boolean isPinned(String sid) {
        return isUndefined(sid) || order.group(sid).stream().anyMatch(this::isUndefined);
    }

    /** Returns whether the service is configured, but it is not known how to start it. */
    public boolean isUndefined(String sid) {
        Resource resource = bySid.get(sid);
        return resource != null && !resource.isDefined();
    }

    /** Returns whether the service gets a fencing token. A guest has no environment, and needs one only to be resumed. */
    public boolean needsToken(String sid) {
        return ServiceIds.isHostService(sid) || order.onIsolation(sid).mayPause();
    }

    /** Returns whether the service has the requested state {@code started}. */
    public boolean isWanted(String sid) {
        Resource resource = bySid().get(sid);
        return resource != null && resource.state() == RequestedState.STARTED;
    }
}
