package org.quorate.runtime.net;

import org.jspecify.annotations.Nullable;
import org.quorate.base.IpAddress;
import org.quorate.knet.DatagramSender;
import org.quorate.knet.SendError;
import org.quorate.posix.Errno;
import org.quorate.posix.PosixException;
import org.quorate.posix.event.Epoll;
import org.quorate.posix.net.DatagramHandler;
import org.quorate.posix.net.SendErrorHandler;
import org.quorate.posix.net.SocketError;
import org.quorate.posix.net.SocketErrorQueue;
import org.quorate.posix.net.UdpAddress;
import org.quorate.posix.net.UdpReceiveBatch;
import org.quorate.posix.net.UdpSendBatch;
import org.quorate.posix.net.UdpSocket;

/**
 * The sockets of a link on one port, with their send queue. A link has another instance for each earlier port that is
 * still in use.
 */
final class LinkSocket implements AutoCloseable {
    /**
     * The size of the send queue: enough for a full token visit to a dozen hosts. Its pages are only touched when they
     * are used.
     */
    private static final int SEND_BYTES = 8 * 1024 * 1024;

    private static final int SEND_MESSAGES = 2048;

    /**
     * The maximum number of receive calls per wake-up and link. A flood on one link must not starve timers and the
     * other links.
     */
    private static final int MAX_RECEIVES = 8;

    /** The maximum number of errors that are read per wake-up, for the same reason. */
    private static final int MAX_ERRORS = 64;

    /**
     * The amount of queued data that triggers a flush, so that peers can decrypt it while this node encrypts the rest
     * of its token visit.
     */
    private static final int EARLY_FLUSH_BYTES = 256 * 1024;

    private static final DatagramHandler DISCARD = (_, _, _, _, _) -> {};

    private final int link;
    private final int slot;
    private final LinkSocketSet sockets;
    private final UdpSocket sender;
    private final UdpSendBatch batch;
    private final Epoll epoll;
    private final LinkErrorQueue errors;
    private final SocketErrorQueue errorQueue;
    private final InterfaceBackoff backoff;
    private final UdpSocket[] receivers;
    private final SendErrorHandler onSendError = this::sendFailed;
    private PeerAddresses peers;
    private int collectedBytes;
    private boolean waitsForRoom;
    private boolean closed;

    /**
     * Registers the sockets with epoll.
     *
     * @param slot the value by which epoll events identify these sockets
     */
    LinkSocket(
            int link,
            int slot,
            LinkSocketSet sockets,
            PeerAddresses peers,
            Epoll epoll,
            SocketErrorQueue errorQueue,
            LinkErrorQueue errors,
            InterfaceBackoff backoff)
            throws PosixException {
        this.link = link;
        this.slot = slot;
        this.sockets = sockets;
        this.sender = sockets.sender();
        this.receivers = sockets.receivers().toArray(UdpSocket[]::new);
        this.peers = peers;
        this.epoll = epoll;
        this.errorQueue = errorQueue;
        this.errors = errors;
        this.backoff = backoff;
        this.batch = new UdpSendBatch(sender, SEND_BYTES, SEND_MESSAGES);
        epoll.add(sender.fd(), Epoll.IN, slot);
        for (UdpSocket receiver : receivers) {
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

    InterfaceBackoff backoff() {
        return backoff;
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

    /**
     * Queues datagrams for a host.
     *
     * @return whether the host is reached through this socket
     */
    boolean send(int hostId, byte[] buffer, int offset, int length, int segmentSize) throws PosixException {
        UdpAddress destination = hostId == DatagramSender.GROUP ? sockets.group() : peers.of(hostId);
        if (destination == null) {
            return false;
        }
        if (batch.add(destination, buffer, offset, length, segmentSize) == UdpSendBatch.FULL) {
            flush();
            if (batch.add(destination, buffer, offset, length, segmentSize) == UdpSendBatch.FULL) {
                // The kernel accepts no more. The datagram is lost as if on the wire, and Totem requests a
                // retransmission.
                errors.sendFailed(link, hostId, SendError.NO_ROOM, 0, 1);
            }
        }
        collectedBytes += length;
        if (collectedBytes >= EARLY_FLUSH_BYTES) {
            flush();
        }
        return true;
    }

    /**
     * Sends the queued datagrams. Those that the kernel does not accept now are sent when the socket becomes writable or,
     * if the interface has refused them, after a pause.
     */
    void flush() throws PosixException {
        collectedBytes = 0;
        if (batch.isEmpty() || backoff.isPaused()) {
            return;
        }
        int errno = batch.flush(onSendError);
        boolean blocked = errno == Errno.EAGAIN;
        if (errno != 0 && !blocked) {
            backoff.pause();
        }
        if (blocked != waitsForRoom) {
            waitsForRoom = blocked;
            epoll.modify(sender.fd(), blocked ? Epoll.IN | Epoll.OUT : Epoll.IN, slot);
        }
    }

    boolean isSending() {
        return !batch.isEmpty();
    }

    /** Handles an epoll event. epoll is level-triggered, so any remaining data is reported again. */
    void onReady(int conditions, UdpReceiveBatch receiveBatch, DatagramHandler handler) throws PosixException {
        if ((conditions & Epoll.ERR) != 0) {
            readErrors();
        }
        if ((conditions & Epoll.OUT) != 0) {
            flush();
        }
        for (UdpSocket receiver : receivers) {
            receive(receiver, receiveBatch, handler);
        }
        if (sockets.group() != null) {
            // No node writes to the sending port, but a stray datagram would be reported until it is read.
            receive(sender, receiveBatch, DISCARD);
        }
    }

    private void receive(UdpSocket receiver, UdpReceiveBatch receiveBatch, DatagramHandler handler) {
        // A datagram can trigger the reload that closes this socket.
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
        readErrors(sender);
        if (sockets.group() != null) {
            sockets.receivers().forEach(this::readErrors);
        }
    }

    private void readErrors(UdpSocket socket) {
        for (int i = 0; i < MAX_ERRORS; i++) {
            SocketError error = errorQueue.poll(socket);
            if (error == null) {
                return;
            }
            report(error);
        }
    }

    private void report(SocketError error) {
        UdpAddress destination = error.destination();
        if (destination == null) {
            return;
        }
        if (error.origin() == SocketError.Origin.LOCAL) {
            if (error.errno() == Errno.EMSGSIZE || error.errno() == Errno.EPERM) {
                // The lost message itself is counted by the call that tried to send it.
                report(destination, kindOf(error.errno()), error.info(), 0);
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
        report(destination, kindOf(errno), 0, 1);
        if (errno == Errno.ENOBUFS || errno == Errno.ENOMEM) {
            backoff.reportLoss(destination, errno);
        }
    }

    private void report(UdpAddress destination, SendError kind, int kernelMtu, int lost) {
        UdpAddress group = sockets.group();
        int host = peers.hostAt(destination.ip());
        if (host != 0) {
            errors.sendFailed(link, host, kind, kernelMtu, lost);
        } else if (group != null && group.ip().isSameAddress(destination.ip())) {
            errors.sendFailed(link, DatagramSender.GROUP, kind, kernelMtu, lost);
        }
    }

    /** Returns whether an ICMP error means that the peer is unreachable (spec 10 §11.2). */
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

    /**
     * Flushes the queue and closes the sockets. With udpu, the queue contains the message that requested the new port,
     * and the other nodes expect it on the old one.
     */
    @Override
    public void close() {
        closed = true;
        try {
            flush();
        } catch (PosixException e) {
            // Datagrams that cannot be sent are lost, as they could be on the network.
        }
        batch.close();
        // Closing a descriptor also removes it from the epoll set.
        sockets.close();
    }
}
