package org.quorate.qdevice.daemons.certificates;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.posix.net.NameResolver;
import org.quorate.qdevice.device.QnetdAddress;
import org.quorate.qdevice.wire.QnetMessageFraming;

/** Connects to qnetd and reads its messages with blocking I/O. */
public final class QnetSocketIo {
    private QnetSocketIo() {}

    /**
     * Connects, trying each address of the host in turn.
     *
     * @param ipVersion 4, 6, or 0 for either
     */
    public static Socket connect(QnetdAddress server, int ipVersion, long patienceMillis) throws IOException {
        List<InetAddress> addresses = addresses(server.host(), ipVersion);
        for (Iterator<InetAddress> rest = addresses.iterator(); ; ) {
            Socket socket = new Socket(java.net.Proxy.NO_PROXY);
            try {
                socket.connect(new InetSocketAddress(rest.next(), server.port()), (int)
                        Math.ceilDiv(patienceMillis, addresses.size()));
                return socket;
            } catch (IOException e) {
                socket.close();
                if (!rest.hasNext()) {
                    throw e;
                }
            }
        }
    }

    /** Resolves a host to one or more addresses. */
    public static List<InetAddress> addresses(String host, int ipVersion) throws UnknownHostException {
        List<InetAddress> found = Stream.of(InetAddress.getAllByName(NameResolver.canonical(host)))
                .filter(address -> ipVersion != (address instanceof Inet4Address ? 6 : 4))
                .toList();
        if (found.isEmpty()) {
            throw new UnknownHostException(host + " has no IPv" + ipVersion + " address");
        }
        return found;
    }

    /**
     * Reads exactly one message and nothing beyond it. For an oversized message, it skips the body and returns the
     * header.
     */
    public static byte[] read(InputStream in, int maxBytes) throws IOException {
        byte[] header = exactly(in, QnetMessageFraming.HEADER_BYTES);
        long body = QnetMessageFraming.length(header) - QnetMessageFraming.HEADER_BYTES;
        if (QnetMessageFraming.length(header) > maxBytes) {
            in.skipNBytes(body);
            return header;
        }
        return QnetMessageFraming.message(QnetMessageFraming.kind(header), exactly(in, (int) body));
    }

    private static byte[] exactly(InputStream in, int length) throws IOException {
        byte[] bytes = in.readNBytes(length);
        if (bytes.length < length) {
            throw new EOFException("the peer closed the connection");
        }
        return bytes;
    }
}
