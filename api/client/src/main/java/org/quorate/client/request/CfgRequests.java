package org.quorate.client.request;

import java.util.List;
import java.util.Optional;
import org.quorate.base.IpAddress;
import org.quorate.base.StatusCode;
import org.quorate.ipc.message.CfgMessages;
import org.quorate.ipc.message.HeaderOnlyRequest;
import org.quorate.ipc.message.NodeStatusResponse;
import org.quorate.ipc.message.NumberRequest;
import org.quorate.ipc.message.NumberResponse;

/** The requests of the service cfg (spec 40 §14). Node IDs are unsigned. */
public record CfgRequests<E extends Exception>(IpcServiceCaller<E> calls) {
    private static final int SHUTDOWN_ASKING = 0;
    private static final int SHUTDOWN_REGARDLESS = 1;

    public int localId() throws E {
        return calls.call(
                        "reading the local node ID",
                        new HeaderOnlyRequest(CfgMessages.LOCAL_GET),
                        NumberResponse::decode)
                .number();
    }

    /** Returns a node's numeric addresses in link order, or an empty list for an unknown node. */
    public List<String> addresses(int nodeId) throws E {
        Optional<CfgMessages.NodeAddressesResponse> answer = calls.callUnless(
                StatusCode.NOT_EXIST,
                "reading the addresses of node " + Integer.toUnsignedString(nodeId),
                new NumberRequest(CfgMessages.GET_NODE_ADDRESSES, nodeId),
                CfgMessages.NodeAddressesResponse::decode);
        return answer.isEmpty()
                ? List.of()
                : answer.get().addresses().stream()
                        .map(bytes -> IpAddress.ofBytes(bytes).toString())
                        .toList();
    }

    /** Returns the state of the links to a node. */
    public NodeStatusResponse status(int nodeId) throws E {
        return calls.call(
                "reading the state of the links to node " + Integer.toUnsignedString(nodeId),
                new CfgMessages.NodeStatusGet(nodeId, NodeStatusResponse.VERSION_1),
                NodeStatusResponse::decode);
    }

    public void reload() throws E {
        calls.call("reloading the configuration", new HeaderOnlyRequest(CfgMessages.RELOAD));
    }

    public void reopenLogs() throws E {
        calls.call("reopening the log files", new HeaderOnlyRequest(CfgMessages.REOPEN_LOG_FILES));
    }

    public void kill(int nodeId, String reason) throws E {
        calls.call("killing node " + Integer.toUnsignedString(nodeId), new CfgMessages.KillNode(nodeId, reason));
    }

    /** Stops the local node. Without {@code force} it refuses with {@link StatusCode#BUSY} if a client objects. */
    public void shutDown(boolean force) throws E {
        calls.callOnce(
                "shutting down the local node",
                new NumberRequest(CfgMessages.TRY_SHUTDOWN, force ? SHUTDOWN_REGARDLESS : SHUTDOWN_ASKING));
    }
}
