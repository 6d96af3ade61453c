package org.quorate.engine;

import static org.quorate.base.wire.CpgMessageReassembler.CONTINUED;
import static org.quorate.base.wire.CpgMessageReassembler.FIRST;
import static org.quorate.base.wire.CpgMessageReassembler.LAST;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.quorate.base.RingId;
import org.quorate.base.StatusCode;
import org.quorate.base.wire.CpgMessageReassembler;
import org.quorate.services.ClientRequestGate;
import org.quorate.services.cpg.CpgConnection;
import org.quorate.services.cpg.CpgListener;
import org.quorate.services.cpg.CpgMember;
import org.quorate.services.cpg.CpgService;
import org.quorate.services.cpg.GroupName;
import org.quorate.services.framework.ServiceId;

/** Manages the cpg clients of this node, which are identified by the numbers that their drivers assign. */
final class CpgClients {
    // These are the ids of cpg's client functions, as the request gate needs them (spec 30 §1.8).
    private static final int JOIN = 0;
    private static final int LEAVE = 1;
    private static final int MULTICAST = 2;

    /**
     * The reassembly memory for all clients together, in bytes. It equals what may be queued for them at the control
     * socket.
     */
    private static final long ASSEMBLY_BYTES = 96 << 20;

    private final CpgService service;
    private final ClientRequestGate gate;
    private final NodeOutputs outputs;
    private final Map<Long, CpgConnection> connections = new HashMap<>();
    private final Map<Long, ClientListener> deliveries = new TreeMap<>();
    private final CpgMessageReassembler.MemoryBudget budget = new CpgMessageReassembler.MemoryBudget(ASSEMBLY_BYTES);
    /**
     * The number of bytes of a fragmented message that were already sent, for each client that is waiting for queue
     * space.
     */
    private final Map<Long, Integer> fragmentsSent = new HashMap<>();

    private long lastClient;
    private @Nullable CpgConnection lastConnection;

    CpgClients(CpgService service, ClientRequestGate gate, NodeOutputs outputs) {
        this.service = service;
        this.gate = gate;
        this.outputs = outputs;
    }

    StatusCode join(long client, int pid, byte[] group) {
        if (group.length == 0 || group.length > GroupName.MAX_LENGTH) {
            return group.length == 0 ? StatusCode.INVALID_PARAM : StatusCode.NAME_TOO_LONG;
        }
        StatusCode permission = gate.permission(ServiceId.CPG, JOIN, group.length);
        if (permission != StatusCode.OK) {
            return permission;
        }
        CpgConnection connection = connections.get(client);
        if (connection == null) {
            connection = service.connect(deliveries.computeIfAbsent(client, ClientListener::new));
            connections.put(client, connection);
        }
        return service.join(connection, GroupName.of(group), pid, 0);
    }

    StatusCode leave(long client) {
        CpgConnection connection = connections.get(client);
        if (connection == null) {
            return StatusCode.NOT_EXIST;
        }
        StatusCode permission = gate.permission(ServiceId.CPG, LEAVE, 0);
        return permission == StatusCode.OK ? service.leave(connection) : permission;
    }

    StatusCode send(long client, byte[] buffer, int offset, int length) {
        CpgConnection connection = find(client);
        if (connection == null) {
            return StatusCode.NOT_EXIST;
        }
        int piece = Math.min(length, CpgService.MAX_WHOLE_MESSAGE);
        StatusCode permission = gate.permission(ServiceId.CPG, MULTICAST, piece);
        if (permission != StatusCode.OK) {
            service.onSendAttempt(connection);
            return permission;
        }
        return length > piece
                ? sendFragments(client, connection, buffer, offset, length)
                : service.multicast(connection, buffer, offset, length);
    }

    /**
     * Fragments a message as libcpg does (spec 30 §3.7). If there is no space for the next fragment, the caller retries
     * the same message and sending resumes where it stopped. After a membership change it starts again from the
     * beginning.
     */
    private StatusCode sendFragments(long client, CpgConnection connection, byte[] buffer, int offset, int length) {
        int sent = fragmentsSent.getOrDefault(client, 0);
        while (sent < length) {
            int piece = Math.min(length - sent, CpgService.MAX_WHOLE_MESSAGE);
            int type = sent == 0 ? FIRST : sent + piece == length ? LAST : CONTINUED;
            StatusCode status = service.multicastFragment(connection, type, length, buffer, offset + sent, piece);
            if (status == StatusCode.INTERRUPT) {
                sent = 0;
                continue;
            }
            if (status != StatusCode.OK) {
                fragmentsSent.put(client, sent);
                return status;
            }
            sent += piece;
        }
        fragmentsSent.remove(client);
        return StatusCode.OK;
    }

    StatusCode disconnect(long client) {
        CpgConnection connection = connections.remove(client);
        ClientListener gone = deliveries.remove(client);
        if (gone != null) {
            gone.assembly.clear();
        }
        fragmentsSent.remove(client);
        if (client == lastClient) {
            lastConnection = null;
        }
        if (connection == null) {
            return StatusCode.NOT_EXIST;
        }
        service.disconnect(connection);
        return StatusCode.OK;
    }

    /**
     * Returns the connection of a client. The last lookup is cached, so that the number of a busy client is not boxed
     * each time.
     */
    private @Nullable CpgConnection find(long client) {
        if (lastConnection == null || client != lastClient) {
            lastClient = client;
            lastConnection = connections.get(client);
        }
        return lastConnection;
    }

    /** Delivers the events of one client. */
    private final class ClientListener implements CpgListener {
        private final long client;
        private final CpgMessageReassembler assembly = new CpgMessageReassembler(budget);
        private boolean isCutOff;

        ClientListener(long client) {
            this.client = client;
        }

        @Override
        public void onMessage(GroupName group, int nodeId, int pid, byte[] buffer, int offset, int length) {
            if (!isCutOff) {
                outputs.cpgMessage(client, nodeId, pid, buffer, offset, length);
            }
        }

        @Override
        public void onFragment(
                GroupName group,
                int nodeId,
                int pid,
                int totalLength,
                int type,
                byte[] buffer,
                int offset,
                int length) {
            while (!isCutOff) {
                try {
                    byte[] whole = assembly.add(nodeId, pid, totalLength, type, buffer, offset, length);
                    if (whole != null) {
                        outputs.cpgMessage(client, nodeId, pid, whole, 0, whole.length);
                    }
                    return;
                } catch (CpgMessageReassembler.BudgetExceededException full) {
                    cutOffLargest(String.valueOf(full.getMessage()));
                }
            }
        }

        /**
         * Cuts off the client that holds the most reassembly memory. That may be a client of another group instead of
         * this one.
         */
        private void cutOffLargest(String reason) {
            ClientListener largest = this;
            for (ClientListener other : deliveries.values()) {
                largest = other.assembly.heldBytes() > largest.assembly.heldBytes() ? other : largest;
            }
            largest.isCutOff = true;
            largest.assembly.clear();
            outputs.cpgCutOff(largest.client, reason);
        }

        @Override
        public void onConfigurationChange(
                GroupName group, List<CpgMember> members, List<CpgMember> left, List<CpgMember> joined) {
            left.forEach(member -> assembly.forget(member.nodeId(), member.pid()));
            if (!isCutOff) {
                outputs.cpgConfiguration(client, new CpgConfiguration(members, left, joined));
            }
        }

        @Override
        public void onTotemConfiguration(RingId ringId, int[] members) {
            // Subscribers learn about rings through NodeEvent.RingFormed.
        }
    }
}
