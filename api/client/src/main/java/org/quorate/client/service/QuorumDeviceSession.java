package org.quorate.client.service;

import java.util.Optional;
import java.util.function.Consumer;
import org.quorate.base.RingId;
import org.quorate.base.StatusCode;
import org.quorate.client.ClusterException;
import org.quorate.client.ConnectOptions;
import org.quorate.client.ReconnectPolicy;
import org.quorate.client.connection.CorosyncService;
import org.quorate.client.connection.NodeEndpoint;
import org.quorate.client.request.VotequorumRequests;
import org.quorate.ipc.message.IpcMessage;
import org.quorate.ipc.message.VotequorumMessages;

/** The connection of a quorum device to its node (spec 40 §13). */
public final class QuorumDeviceSession {
    private static final int TRACK_CHANGES = 2;

    private final ServiceSession session;
    private final String name;

    /**
     * Connects and registers the device.
     *
     * @param events receives the events of {@link VotequorumMessages} on the session's thread, starting with the
     *     current ring and quorum state
     * @param end called when the connection is lost
     */
    public QuorumDeviceSession(
            NodeEndpoint endpoint,
            ConnectOptions options,
            String name,
            boolean masterWins,
            Consumer<IpcMessage> events,
            Consumer<ClusterException> end) {
        this.name = name;
        session = new ServiceSession(
                        endpoint,
                        CorosyncService.VOTEQUORUM,
                        options.withReconnect(ReconnectPolicy.NEVER),
                        new ServiceListener() {
                            @Override
                            public void connected() {}

                            @Override
                            public void event(int id, byte[] buffer, int length) {
                                IpcMessage event = switch (id) {
                                    case VotequorumMessages.NODE_LIST_EVENT ->
                                        VotequorumMessages.NodeListEvent.decode(buffer, 0, length);
                                    case VotequorumMessages.QUORUM_EVENT ->
                                        VotequorumMessages.QuorumEvent.decode(buffer, 0, length);
                                    case VotequorumMessages.EXPECTED_VOTES_EVENT ->
                                        VotequorumMessages.ExpectedVotesEvent.decode(buffer, 0, length);
                                    default -> null;
                                };
                                if (event == null) {
                                    throw new ClusterException("votequorum event " + id + " is unknown or malformed");
                                }
                                events.accept(event);
                            }

                            @Override
                            public void lost(ClusterException cause) {
                                end.accept(cause);
                            }
                        })
                .open();
        session.call(
                "Can't register votequorum device",
                new VotequorumMessages.DeviceRequest(VotequorumMessages.DEVICE_REGISTER, name));
        session.call("Can't set master wins", new VotequorumMessages.DeviceMasterWins(name, masterWins));
        session.call("Can't start tracking votequorum changes", new VotequorumMessages.TrackStart(0, TRACK_CHANGES));
    }

    /**
     * Reports whether the device casts its vote in the given ring. The node ignores the report if its ring has changed
     * in the meantime.
     */
    public void poll(boolean castsVote, RingId ring) {
        Optional<Boolean> _ = session.callUnless(
                StatusCode.MESSAGE_ERROR,
                "Can't call votequorum_qdevice_poll",
                new VotequorumMessages.DevicePoll(name, castsVote, ring),
                (_, _, _) -> true);
    }

    /** Withdraws the vote and disconnects. */
    public void unregister() {
        try (session) {
            new VotequorumRequests<>(session).unregisterDevice(name);
        }
    }
}
