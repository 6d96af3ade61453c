package org.quorate.runtime.ipc;

import java.util.function.LongSupplier;
import org.quorate.engine.Node;
import org.quorate.engine.NodeInput;
import org.quorate.engine.recording.RecordedClientReplayer;
import org.quorate.ipc.message.CpgDataMessages;
import org.quorate.ipc.message.CpgMessages;
import org.quorate.ipc.message.IpcMessageHeader;
import org.quorate.services.cpg.CpgPayload;
import org.quorate.services.framework.ServiceId;

/** Creates {@link ReplayedClients}, and locates the application payload in their requests. */
public final class ReplayedClientsFactory implements RecordedClientReplayer.Factory {
    @Override
    public RecordedClientReplayer create(Node node, LongSupplier clock) {
        return new ReplayedClients(node, clock);
    }

    @Override
    public NodeInput.ClientRequest withoutPayload(NodeInput.ClientRequest request) {
        if (request.client().service() != ServiceId.CPG) {
            return request;
        }
        int length = request.message().length;
        int begin = switch (request.id()) {
            case CpgMessages.MULTICAST -> behind(CpgDataMessages.Multicast.PAYLOAD, length);
            case CpgMessages.PARTIAL_MULTICAST -> behind(CpgDataMessages.PartialMulticast.PAYLOAD, length);
            case CpgMessages.JOIN,
                    CpgMessages.LEAVE,
                    CpgMessages.MEMBERSHIP_GET,
                    CpgMessages.LOCAL_GET,
                    CpgMessages.ITERATION_INITIALIZE,
                    CpgMessages.ITERATION_NEXT,
                    CpgMessages.ITERATION_FINALIZE,
                    CpgMessages.FINALIZE -> length;
            // Unknown requests are zeroed after the header. A zero-copy request is recorded as the multicast that it
            // stands for.
            default -> IpcMessageHeader.REQUEST_BYTES;
        };
        if (begin >= length) {
            return request;
        }
        byte[] message = request.message().clone();
        CpgPayload.redactSent(message, begin, length - begin);
        return new NodeInput.ClientRequest(request.client(), request.id(), message);
    }

    /**
     * Returns where the payload starts. If a request is too short for its fields, everything after the header counts as
     * payload.
     */
    private static int behind(int fields, int length) {
        return length < fields ? IpcMessageHeader.REQUEST_BYTES : fields;
    }
}
