package org.quorate.ha.daemons.address;

import java.io.IOException;
import java.net.NetworkInterface;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.quorate.base.IpAddress;
import org.quorate.ha.HaException;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.config.Resource;
import org.quorate.ha.spi.ResourceDriver;
import org.quorate.host.LinkStates;
import org.quorate.host.Subnets;
import org.quorate.posix.net.InterfaceAddress;
import org.quorate.posix.net.NetworkInterfaces;
import org.quorate.posix.net.PacketSender;

/** Runs the resources of the type {@code ip} on this machine. */
public final class AddressDriver implements ResourceDriver {
    /** When an address is announced after its start. A frame can be lost, and Linux ignores a change within 1 s of the last one. */
    private static final List<Integer> ANNOUNCEMENT_MILLIS = List.of(0, 300, 1_200, 2_500, 5_000);

    private static final Duration ANNOUNCEMENT_INTERVAL = Duration.ofSeconds(10);

    /** The LRM asks for the obstacles of all addresses in a row, and one list of the interfaces serves them all. */
    private static final Duration LISTING_LIFETIME = Duration.ofMillis(250);

    private record Listing(List<InterfaceAddress> addresses, LinkStates links, long atNanos) {}

    private final Map<String, Long> announcedAtNanos = new ConcurrentHashMap<>();
    private volatile @Nullable Listing listing;
    private final Consumer<String> warnings;
    private final ScheduledExecutorService announcer = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("announcements").factory());

    private volatile Map<String, String> interfaces = Map.of();

    public AddressDriver(Consumer<String> warnings) {
        this.warnings = warnings;
    }

    @Override
    public boolean supports(String type) {
        return type.equals(ServiceIds.ADDRESS_TYPE);
    }

    @Override
    public void define(Collection<Resource> resources) {
        interfaces = resources.stream()
                .collect(Collectors.toUnmodifiableMap(
                        Resource::sid, each -> each.options().networkInterface()));
        announcedAtNanos.keySet().retainAll(interfaces.keySet());
    }

    @Override
    public Set<String> running(Collection<String> sids) {
        try {
            List<InterfaceAddress> present = NetworkInterfaces.addresses();
            Set<String> running = new TreeSet<>();
            for (String sid : sids) {
                IpAddress address = addressOf(sid);
                if (present.stream().anyMatch(each -> each.address().isSameAddress(address))) {
                    running.add(sid);
                }
            }
            return running;
        } catch (IOException e) {
            throw new HaException("cannot list the addresses of this node - " + e.getMessage(), e);
        }
    }

    @Override
    public void start(String sid) {
        String named = interfaces.get(sid);
        if (named == null) {
            throw new HaException("cannot start " + sid + ", because it is not a managed resource");
        }
        try {
            IpAddress address = addressOf(sid);
            String device = named.isEmpty() ? Subnets.interfaceFor(address, NetworkInterfaces.addresses()) : named;
            Optional<String> problem = LinkStates.read().problem(device);
            if (problem.isPresent()) {
                throw new IOException(problem.get());
            }
            FloatingAddresses.add(address, device);
            for (int delay : ANNOUNCEMENT_MILLIS) {
                Future<?> _ = announcer.schedule(() -> announce(address), delay, TimeUnit.MILLISECONDS);
            }
        } catch (IOException e) {
            throw new HaException("cannot start " + sid + " - " + e.getMessage(), e);
        }
    }

    /** Also announces the address again, for the neighbors that have been cut off or have heard another node claim it. */
    @Override
    public Optional<String> check(Resource resource) {
        try {
            IpAddress address = addressOf(resource.sid());
            Optional<String> problem = linkProblem(address);
            Long announced = announcedAtNanos.get(resource.sid());
            if (problem.isPresent()) {
                announcedAtNanos.remove(resource.sid());
            } else if (announced == null || System.nanoTime() - announced >= ANNOUNCEMENT_INTERVAL.toNanos()) {
                announcedAtNanos.put(resource.sid(), System.nanoTime());
                announce(address);
            }
            return problem;
        } catch (IOException e) {
            throw new HaException("cannot check " + resource.sid() + " - " + e.getMessage(), e);
        }
    }

    @Override
    public Optional<String> obstacle(Resource resource) {
        String named = resource.options().networkInterface();
        // A prerequisite, such as a tunnel, may create the interface only when it starts here.
        boolean needsInterface = resource.options().after().isEmpty();
        try {
            Listing recent = recentListing();
            LinkStates links = recent.links();
            String device =
                    named.isEmpty() ? Subnets.interfaceFor(addressOf(resource.sid()), recent.addresses()) : named;
            return needsInterface || links.isUp(device) ? links.problem(device) : Optional.empty();
        } catch (IOException e) {
            return needsInterface ? Optional.of(String.valueOf(e.getMessage())) : Optional.empty();
        }
    }

    private Listing recentListing() throws IOException {
        Listing last = listing;
        if (last == null || System.nanoTime() - last.atNanos() > LISTING_LIFETIME.toNanos()) {
            last = new Listing(NetworkInterfaces.addresses(), LinkStates.read(), System.nanoTime());
            listing = last;
        }
        return last;
    }

    @Override
    public void stop(String sid, OptionalInt timeoutSeconds) {
        try {
            FloatingAddresses.remove(ServiceIds.name(sid));
        } catch (IOException e) {
            throw new HaException("cannot stop " + sid + " - " + e.getMessage(), e);
        }
    }

    /** Does nothing, because nothing but the manager adds a floating address. */
    @Override
    public void block(Set<String> unitSids) {}

    private static Optional<String> linkProblem(IpAddress address) throws IOException {
        List<InterfaceAddress> places = FloatingAddresses.find(address);
        if (places.isEmpty()) {
            return Optional.of("no interface has the address " + address);
        }
        return LinkStates.read().problem(places.getFirst().device());
    }

    /** Looks the address up each time, so that a node never announces one that it has given up. */
    private void announce(IpAddress address) {
        try {
            for (InterfaceAddress place : FloatingAddresses.find(address)) {
                NetworkInterface link = NetworkInterface.getByName(place.device());
                byte[] mac = link == null ? null : link.getHardwareAddress();
                // A tunnel has no Ethernet address, and no neighbors that would remember one.
                if (link != null && mac != null && mac.length == PacketSender.MAC_BYTES) {
                    Announcement.send(address, link.getIndex(), mac);
                }
            }
        } catch (IOException e) {
            warnings.accept("cannot announce the address " + address + " to the neighbors - " + e.getMessage());
        }
    }

    private static IpAddress addressOf(String sid) throws IOException {
        return FloatingAddresses.parse(ServiceIds.name(sid));
    }
}
