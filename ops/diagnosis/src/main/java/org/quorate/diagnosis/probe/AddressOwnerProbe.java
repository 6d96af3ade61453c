package org.quorate.diagnosis.probe;

import java.io.IOException;
import java.net.NetworkInterface;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.base.IpAddress;
import org.quorate.diagnosis.fact.NetworkFacts.AddressOwner;
import org.quorate.diagnosis.fact.NetworkFacts.Device;
import org.quorate.host.AddressResolution;
import org.quorate.posix.net.InterfaceAddress;
import org.quorate.posix.net.NetworkInterfaces;
import org.quorate.posix.net.PacketSocket;

/** Asks who has the addresses of the node list, including this node's own. */
final class AddressOwnerProbe {
    private static final int ROUNDS = 2;
    private static final int ROUND_MS = 100;
    private static final int MAX_OWNERS = 512;
    private static final int MAC_BYTES = 6;

    /** A request for one address on one interface. */
    private record Question(String device, IpAddress address) {}

    private final Set<Question> questions = new LinkedHashSet<>();
    private final Set<AddressOwner> owners = new LinkedHashSet<>();
    private final List<InterfaceAddress> ownAddresses;

    /** The MAC addresses by interface. */
    private final Map<String, String> macs;

    private AddressOwnerProbe(Map<String, String> macs) throws IOException {
        this.macs = macs;
        this.ownAddresses = NetworkInterfaces.addresses();
    }

    static List<AddressOwner> read(List<NetworkPath> paths, List<Device> devices, ProbeDeadline deadline)
            throws IOException, InterruptedException {
        AddressOwnerProbe probe = new AddressOwnerProbe(
                devices.stream().collect(Collectors.toMap(Device::name, Device::mac, (first, _) -> first)));
        for (NetworkPath path : paths) {
            probe.questions.add(new Question(path.device(), path.from().withScope(0)));
            probe.questions.add(new Question(path.device(), path.to().withScope(0)));
        }
        probe.ask(false, deadline);
        probe.ask(true, deadline);
        return List.copyOf(probe.owners);
    }

    /** Returns the other machines that answer for these addresses of this node. */
    static List<AddressOwner> readRivals(List<InterfaceAddress> own, ProbeDeadline deadline)
            throws IOException, InterruptedException {
        Map<String, String> macs = new HashMap<>();
        for (NetworkInterface device : NetworkInterface.networkInterfaces().toList()) {
            byte[] mac = device.getHardwareAddress();
            if (mac != null && mac.length == MAC_BYTES) {
                macs.put(device.getName(), PacketSocket.MAC.formatHex(mac));
            }
        }
        AddressOwnerProbe probe = new AddressOwnerProbe(macs);
        own.forEach(each ->
                probe.questions.add(new Question(each.device(), each.address().withScope(0))));
        probe.ask(false, deadline);
        probe.ask(true, deadline);
        // Another interface of this node in the same network answers too, even if it has no address.
        Path all = Path.of("/sys/class/net");
        Set<String> ownMacs = new HashSet<>(macs.values());
        ProcAndSysFiles.names(all).forEach(name -> ownMacs.add(ProcAndSysFiles.text(all.resolve(name, "address"))));
        return probe.owners.stream()
                .filter(owner -> !ownMacs.contains(owner.mac()))
                .toList();
    }

    private void ask(boolean isV6, ProbeDeadline deadline) throws IOException, InterruptedException {
        List<Question> ofFamily =
                questions.stream().filter(each -> each.address.isV6() == isV6).toList();
        if (ofFamily.isEmpty()) {
            return;
        }
        try (PacketSocket socket = AddressResolution.open(isV6)) {
            for (int round = 0; round < ROUNDS; round++) {
                if (deadline.isOver()) {
                    throw deadline.exceeded();
                }
                for (Question each : ofFamily) {
                    // A request that cannot be sent stays unanswered.
                    boolean _ = AddressResolution.ask(
                            socket, each.address, each.device, macs.getOrDefault(each.device, ""), ownAddresses);
                }
                Thread.sleep(ROUND_MS);
                // A broadcast storm must not keep the probe reading.
                ProbeDeadline reading = ProbeDeadline.of(Duration.ofMillis(ROUND_MS));
                for (var packet = socket.receive(); packet != null && !reading.isOver(); packet = socket.receive()) {
                    AddressResolution.Answer answer = AddressResolution.answer(packet);
                    if (answer != null
                            && owners.size() < MAX_OWNERS
                            && questions.contains(new Question(packet.interfaceName(), answer.address()))) {
                        owners.add(new AddressOwner(answer.address().toString(), answer.mac()));
                    }
                }
            }
        }
    }

    /** Returns the IP address at an offset of a packet. */
    static String address(byte[] packet, int offset, int length) {
        return IpAddress.ofBytes(Arrays.copyOfRange(packet, offset, offset + length))
                .toString();
    }
}
