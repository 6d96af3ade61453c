package org.quorate.runtime.net;

import org.jspecify.annotations.Nullable;
import org.quorate.base.IpAddress;
import org.quorate.knet.DatagramSender;
import org.quorate.knet.SendError;
import org.quorate.posix.Errno;
import org.quorate.posix.PosixException;
import org.quorate.posix.event.Epoll;
import org.quorate.posix.net.DatagramHandler;
import org.quorate.posix.net.SocketError;
import org.quorate.posix.net.SocketErrorQueue;
import org.quorate.posix.net.UdpAddress;
import org.quorate.posix.net.UdpReceiveBatch;
import org.quorate.posix.net.UdpSendBatch;
import org.quorate.posix.net.UdpSocket;

/** The sockets of a link on one port with what waits to leave over them. A link has another for each port it had before. */
final class LinkSocket implements AutoCloseable {
    /** A full token visit to a dozen hosts; the pages are touched only when used. */
    private static final int SEND_BYTES = 8 * 1024 * 1024;

    private static final int SEND_MESSAGES = 2048;

    /** Receive calls per wake-up and link: a flood on one link must not starve timers and the other links. */
    private static final int MAX_RECEIVES = 8;

    /** Errors read per wake-up, for the same reason. */
    private static final int MAX_ERRORS = 64;

    /** More is not collected: peers can decrypt it while this node encrypts the rest of its visit. */
    private static final int EARLY_FLUSH_BYTES = 256 * 1024;

    private final int link;
    private final int slot;
    private final SocketsOfLink sockets;
    private final UdpSocket sender;
    private final UdpSendBatch batch;
    private final Epoll epoll;
    private final LinkErrors errors;
    private final SocketErrorQueue errorQueue;
    private PeerAddresses peers;
    private int collectedBytes;
    private boolean waitsForRoom;
    private boolean closed;

    /** @param slot what epoll tells of these sockets */
    LinkSocket(
            int link,
            int slot,
            SocketsOfLink sockets,
            PeerAddresses peers,
            Epoll epoll,
            SocketErrorQueue errorQueue,
            LinkErrors errors)
            throws PosixException {
        this.link = link;
        this.slot = slot;
        this.sockets = sockets;
        this.sender = sockets.sender();
        this.peers = peers;
        this.epoll = epoll;
        this.errorQueue = errorQueue;
        this.errors = errors;
        this.batch = new UdpSendBatch(sender, SEND_BYTES, SEND_MESSAGES);
        epoll.add(sender.fd(), Epoll.IN, slot);
        for (UdpSocket receiver : sockets.receivers()) {
            if (receiver != sender) {
                epoll.add(receiver.fd(), Epoll.IN, slot);
            }
        }
    }

    int link() {
        return link;
    }

    int slot() {
        return slot;
    }

    UdpAddress local() {
        return sockets.local();
    }

    int groupDevice() {
        return sockets.groupDevice();
    }

    void setPeers(PeerAddresses newPeers) {
        peers = newPeers;
    }

    @Nullable
    UdpAddress addressOf(int hostId) {
        return peers.of(hostId);
    }

    int hostAt(IpAddress address) {
        return peers.hostAt(address);
    }

    /** @return whether the host is talked to through this socket */
    boolean send(int hostId, byte[] buffer, int offset, int length, int segmentSize) throws PosixException {
        UdpAddress destination = hostId == DatagramSender.GROUP ? sockets.group() : peers.of(hostId);
        if (destination == null) {
            return false;
        }
        if (batch.add(destination, buffer, offset, length, segmentSize) == UdpSendBatch.FULL) {
            flush();
            if (batch.add(destination, buffer, offset, length, segmentSize) == UdpSendBatch.FULL) {
                // the kernel takes no more: lost like a datagram on the wire, totem asks for it again
                errors.sendFailed(link, hostId, SendError.NO_ROOM, 0, 1);
            }
        }
        collectedBytes += length;
        if (collectedBytes >= EARLY_FLUSH_BYTES) {
            flush();
        }
        return true;
    }

    /** Sends what waits; what the kernel does not take now leaves when the socket is writable. */
    void flush() throws PosixException {
        collectedBytes = 0;
        if (batch.isEmpty()) {
            return;
        }
        boolean blocked = batch.flush(this::sendFailed) != 0;
        if (blocked != waitsForRoom) {
            waitsForRoom = blocked;
            epoll.modify(sender.fd(), blocked ? Epoll.IN | Epoll.OUT : Epoll.IN, slot);
        }
    }

    boolean isSending() {
        return !batch.isEmpty();
    }

    /** Handles what epoll reported; it is level triggered, so what still waits is reported again. */
    void onReady(int conditions, UdpReceiveBatch receiveBatch, DatagramHandler handler) throws PosixException {
        if ((conditions & Epoll.ERR) != 0) {
            readErrors();
        }
        if ((conditions & Epoll.OUT) != 0) {
            flush();
        }
        for (UdpSocket receiver : sockets.receivers()) {
            receive(receiver, receiveBatch, handler);
        }
    }

    private void receive(UdpSocket receiver, UdpReceiveBatch receiveBatch, DatagramHandler handler) {
        // a datagram can bring the reload that closes this socket
        for (int i = 0; i < MAX_RECEIVES && !closed; i++) {
            int received = receiveBatch.receive(receiver, handler);
            if (received < 0) {
                readErrors();
            } else if (!receiveBatch.wasFull()) {
                return;
            }
        }
    }

    private void readErrors() {
        for (int i = 0; i < MAX_ERRORS; i++) {
            SocketError error = errorQueue.poll(sender);
            if (error == null) {
                return;
            }
            tell(error);
        }
    }

    private void tell(SocketError error) {
        UdpAddress destination = error.destination();
        if (destination == null) {
            return;
        }
        if (error.origin() == SocketError.Origin.LOCAL) {
            if (error.errno() == Errno.EMSGSIZE || error.errno() == Errno.EPERM) {
                // the lost message itself is told by the call that sent it
                tell(destination, kindOf(error.errno()), error.info(), 0);
            }
            return;
        }
        IpAddress offender = error.offender();
        if (offender != null && meansPeerIsGone(error.errno())) {
            errors.peerGone(link, destination.ip(), offender, Errno.text(error.errno()));
        }
    }

    private void sendFailed(int entry, UdpAddress destination, int errno) {
        readErrors();
        tell(destination, kindOf(errno), 0, 1);
    }

    private void tell(UdpAddress destination, SendError kind, int kernelMtu, int lost) {
        UdpAddress group = sockets.group();
        int host = peers.hostAt(destination.ip());
        if (host != 0) {
            errors.sendFailed(link, host, kind, kernelMtu, lost);
        } else if (group != null && group.ip().isSameAddress(destination.ip())) {
            errors.sendFailed(link, DatagramSender.GROUP, kind, kernelMtu, lost);
        }
    }

    /** Spec 10 §11.2. */
    private static boolean meansPeerIsGone(int errno) {
        return switch (errno) {
            case Errno.ECONNREFUSED,
                    Errno.ECONNABORTED,
                    Errno.ENONET,
                    Errno.ENETUNREACH,
                    Errno.EHOSTUNREACH,
                    Errno.EHOSTDOWN,
                    Errno.ENETDOWN -> true;
            default -> false;
        };
    }

    private static SendError kindOf(int errno) {
        return switch (errno) {
            case Errno.EMSGSIZE -> SendError.MESSAGE_TOO_BIG;
            case Errno.EPERM -> SendError.NOT_PERMITTED;
            case Errno.ENETUNREACH, Errno.ENETDOWN, Errno.EHOSTUNREACH -> SendError.UNREACHABLE;
            default -> SendError.OTHER;
        };
    }

    /** Sends what waits: with udpu the message that asked for another port is among it, and the others wait for it on this one. */
    @Override
    public void close() {
        closed = true;
        try {
            flush();
        } catch (PosixException e) {
            // what cannot be sent is lost as on the way
        }
        batch.close();
        // closing a descriptor takes it out of the epoll set, too
        sockets.close();
    }
}
