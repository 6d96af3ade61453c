package org.quorate.services;

import org.quorate.base.StatusCode;
import org.quorate.services.framework.ClientFlowControl;
import org.quorate.services.framework.ServiceId;
import org.quorate.services.framework.ServiceMessageSender;
import org.quorate.totem.OrderedSender;

/** Decides whether a client request may run now. No other class makes this decision (spec 30 §1.8). */
public final class ClientRequestGate implements ClientFlowControl {
    /** Once flow control has stopped the clients, it is certain to have ended only with this much of the queue free. */
    private static final int UNCONGESTED_FREE_PERCENT = 70;

    private final OrderedSender sender;
    private final ServiceMessageSender channel;
    private boolean inSync = true;

    ClientRequestGate(OrderedSender sender, ServiceMessageSender channel) {
        this.sender = sender;
        this.channel = channel;
    }

    /**
     * Checks whether a request may be passed to its service. Quorum plays no part, because all services that have
     * clients work without it.
     *
     * @param function the function number of the request
     * @param requestBytes the length of the request
     * @return {@link StatusCode#OK}; {@link StatusCode#INVALID_PARAM} for an unknown function or a request that is too
     *     large for any message; {@link StatusCode#TRY_AGAIN} during a synchronisation or while the ring's send queue
     *     is full
     */
    public StatusCode permission(ServiceId service, int function, int requestBytes) {
        if (function < 0
                || function >= service.clientFunctions()
                || requestBytes < 0
                || requestBytes + 1L >= sender.messageSizeLimit()) {
            return StatusCode.INVALID_PARAM;
        }
        if (!service.needsFlowControl(function)) {
            return isControlQueueFull() && service.canSendWithoutFlowControl(function)
                    ? StatusCode.TRY_AGAIN
                    : StatusCode.OK;
        }
        boolean mayRun = !inSync && !channel.isBacklogged() && sender.hasRoomFor(requestBytes);
        return mayRun ? StatusCode.OK : StatusCode.TRY_AGAIN;
    }

    /** Returns whether requests that can send a control message must get {@link StatusCode#TRY_AGAIN}. */
    public boolean isControlQueueFull() {
        return channel.isFull();
    }

    @Override
    public boolean isCongested() {
        return channel.isBacklogged() || !sender.hasRoomFor(sender.messageSizeLimit() / 100 * UNCONGESTED_FREE_PERCENT);
    }

    @Override
    public boolean isInSync() {
        return inSync;
    }

    void setInSync(boolean inSync) {
        this.inSync = inSync;
    }
}
