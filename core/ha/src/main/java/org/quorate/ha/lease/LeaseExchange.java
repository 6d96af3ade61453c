package org.quorate.ha.lease;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/** Exchanges heartbeats with the other guards. Every guard sends requests all the time, whether or not it wants a lease. */
final class LeaseExchange {
    /** A peer's reply to the newest request that it has answered, and the time of that request. */
    private record Contact(Heartbeat.Stamp stamp, long requestedAt, Heartbeat.News news) {}

    final LeaseHolder holder = new LeaseHolder();
    final LeaseGrantor grantor;

    private final long process;
    private final BiConsumer<Integer, Heartbeat> network;

    private final ManagerWatch managers;
    private final ExpiryTally tally = new ExpiryTally();
    private final Map<Integer, Contact> contacts = new HashMap<>();
    private final Map<Integer, Heartbeat.Stamp> answered = new HashMap<>();
    private GuardConfig config;
    private boolean reachesMajority;

    LeaseExchange(
            GuardConfig config, long process, BiConsumer<Integer, Heartbeat> network, ManagerWatch managers, long now) {
        this.managers = managers;
        this.config = config;
        this.process = process;
        this.network = network;
        grantor = new LeaseGrantor(process, now);
    }

    GuardConfig config() {
        return config;
    }

    void configure(GuardConfig changed) {
        if (!changed.hasVotesOf(config)) {
            holder.forgetRoster();
            tally.forgetRoster();
        }
        config = changed;
        contacts.keySet().removeIf(peer -> !changed.roster().has(peer));
    }

    /**
     * Sends a request to each peer.
     *
     * @param leaseMillis the length of the lease to ask for, or 0 for none
     */
    void request(long leaseMillis, boolean hasServices, long now) {
        holder.checkInvariants(config.roster(), config.self());
        boolean reached = reachesMajority;
        SortedSet<Integer> reachable = heard(now);
        reachable.add(config.self());
        reachesMajority = config.roster().isMajority(reachable);
        // The whole network was down, and all leases have ended. The nodes come back one by one, and the first majority
        // would take over from the others just before they return.
        if (reachesMajority && !reached) {
            grantor.postponeExpiries(now + LeaseTimes.rejoinGrace(config.failoverSeconds()));
        }
        if (leaseMillis > 0) {
            holder.ask(now + leaseMillis);
        }
        managers.observe(news(now), config.roster(), now);
        tally.open(now, config.self(), expired(now).keySet(), config.roster());
        Heartbeat.Stamp sent = new Heartbeat.Stamp(process, now);
        for (Roster.Member peer : config.roster().members()) {
            if (peer.id() != config.self()) {
                Contact contact = contacts.get(peer.id());
                Heartbeat.Stamp heard = contact == null ? Heartbeat.Stamp.NONE : contact.stamp();
                network.accept(
                        peer.id(),
                        new Heartbeat.Request(
                                config.self(), sent, holder.askedUntil(), hasServices, heard, managers.newest()));
            }
        }
    }

    /** A guard that reaches no majority is cut off itself. Its first replies after an outage must not report all peers as expired. */
    private SortedMap<Integer, Long> expired(long now) {
        return reachesMajority ? grantor.expired(config.roster(), config.self(), now) : Collections.emptySortedMap();
    }

    void receive(Heartbeat heartbeat, long now) {
        // A node that was removed from the cluster may still run its guard. It must get no lease for services that have
        // been recovered.
        if (heartbeat.from() == config.self() || !config.roster().has(heartbeat.from())) {
            return;
        }
        switch (heartbeat) {
            case Heartbeat.Request request -> answer(request, now);
            case Heartbeat.Reply reply -> accept(reply, now);
        }
    }

    private void answer(Heartbeat.Request request, long now) {
        // A request arrives once on each link, and each reply goes out on all of them.
        if (request.sent().equals(answered.put(request.from(), request.sent()))) {
            return;
        }
        managers.note(request.newest());
        boolean isGranted =
                config.grantsLeases() && !config.refused().contains(request.from()) && grantor.grant(request, now);
        network.accept(
                request.from(),
                new Heartbeat.Reply(
                        config.self(),
                        new Heartbeat.Stamp(process, now),
                        request.sent(),
                        isGranted ? request.until() : 0,
                        expired(now),
                        managers.newsFor(request.from(), now)));
    }

    private void accept(Heartbeat.Reply reply, long now) {
        // The reply is meant for an earlier process, perhaps of another boot. Its times mean nothing on this clock, and
        // could give this node a lease that no grantor remembers.
        if (reply.request().process() != process) {
            return;
        }
        Contact contact = contacts.get(reply.from());
        // A slow link delivers an old reply last. It must not bring back old news, or make the peer look silent.
        if (contact == null || reply.request().millis() > contact.requestedAt()) {
            contacts.put(reply.from(), new Contact(reply.sent(), reply.request().millis(), reply.news()));
        }
        managers.note(reply.news().newest());
        holder.accept(reply, config.self(), now);
        tally.count(reply, config.roster(), now);
    }

    /** Returns the peers that have answered one of the last requests. */
    SortedSet<Integer> heard(long now) {
        SortedSet<Integer> peers = new TreeSet<>();
        contacts.forEach((peer, contact) -> {
            if (now - contact.requestedAt() <= LeaseTimes.FRESHNESS) {
                peers.add(peer);
            }
        });
        return peers;
    }

    /** Returns the peers that keep renewing their lease. */
    SortedSet<Integer> renewing(long now) {
        return grantor.renewedSince(now - LeaseTimes.renewalGap(config.failoverSeconds()));
    }

    SortedMap<Integer, Long> expiredAt() {
        return tally.expiredAt();
    }

    private SortedMap<Integer, Heartbeat.News> news(long now) {
        SortedMap<Integer, Heartbeat.News> news = new TreeMap<>();
        contacts.forEach((peer, contact) -> {
            if (now - contact.requestedAt() <= LeaseTimes.FRESHNESS) {
                news.put(peer, contact.news());
            }
        });
        return news;
    }

    GuardStatus.Peers peers(long now) {
        SortedMap<Integer, Heartbeat.News> news = news(now);
        SortedSet<Integer> remembering = heard(now);
        remembering.removeIf(peer -> !Objects.requireNonNull(news.get(peer)).remembers());
        if (managers.remembers(now)) {
            remembering.add(config.self());
        }
        return new GuardStatus.Peers(
                managers.newest(),
                news.keySet(),
                remembering,
                grantor.holders(now),
                grantor.ends(config.roster(), config.self()),
                tally.removedExpiredAt());
    }
}
