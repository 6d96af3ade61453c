package org.quorate.runtime;

import org.jspecify.annotations.Nullable;
import org.quorate.base.IpAddress;
import org.quorate.knet.SendError;
import org.quorate.runtime.net.LinkSocketListener;

/**
 * Forwards link events to a receiver that is set later, so that the sockets can be created before the loop that handles
 * their events.
 */
public final class ForwardingLinkSocketListener implements LinkSocketListener {
    private @Nullable LinkSocketListener target;

    public void connect(LinkSocketListener receiver) {
        target = receiver;
    }

    @Override
    public void onDatagram(int link, IpAddress source, int port, byte[] buffer, int offset, int length) {
        if (target != null) {
            target.onDatagram(link, source, port, buffer, offset, length);
        }
    }

    @Override
    public void onSendError(int link, int hostId, SendError kind, int kernelMtu, int lost) {
        if (target != null) {
            target.onSendError(link, hostId, kind, kernelMtu, lost);
        }
    }

    @Override
    public void onPeerError(int link, IpAddress destination, IpAddress offender, String text) {
        if (target != null) {
            target.onPeerError(link, destination, offender, text);
        }
    }
}
