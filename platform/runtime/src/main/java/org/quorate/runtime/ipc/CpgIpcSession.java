package org.quorate.runtime.ipc;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.base.RingId;
import org.quorate.base.StatusCode;
import org.quorate.base.log.Level;
import org.quorate.base.log.LogSubsystem;
import org.quorate.ipc.libqb.ClientConnection;
import org.quorate.ipc.message.CpgDataMessages;
import org.quorate.ipc.message.CpgMessages;
import org.quorate.ipc.message.HandleRequest;
import org.quorate.ipc.message.HandleResponse;
import org.quorate.ipc.message.HeaderOnlyResponse;
import org.quorate.ipc.message.NumberResponse;
import org.quorate.services.cpg.CpgConnection;
import org.quorate.services.cpg.CpgIteration;
import org.quorate.services.cpg.CpgListener;
import org.quorate.services.cpg.CpgMember;
import org.quorate.services.cpg.CpgProcess;
import org.quorate.services.cpg.CpgService;
import org.quorate.services.cpg.GroupName;
import org.quorate.services.framework.ServiceId;

/** The session of one libcpg client (spec 40 §15). */
final class CpgIpcSession extends ServiceIpcSession implements CpgListener {
    private static final int MAX_ITERATIONS = 256;

    private final CpgService cpg;
    private final CpgConnection client;
    private final ClientHandleTable<CpgIteration> iterations = new ClientHandleTable<>(MAX_ITERATIONS);
    private final ZeroCopyBuffers buffers;
    /** The result of the last multicast, for the kinds of request that get a response. */
    private StatusCode multicastStatus = StatusCode.OK;

    private boolean hasLoggedRefusal;

    // These fields cache the header that precedes the payload of an event. The group name in it does not change.
    private @Nullable GroupName headGroup;
    private byte[] head = {};
    private byte[] fragmentHead = {};

    CpgIpcSession(IpcSessionContext access, ClientConnection connection) {
        super(access, connection, ServiceId.CPG);
        this.cpg = access.services().cpg();
        this.client = cpg.connect(this);
        this.buffers = new ZeroCopyBuffers(connection.peer().uid());
    }

    /**
     * Handles zero-copy requests outside the node, which does not see the client's files. A message that is multicast
     * from such a file reaches the node as an ordinary request.
     */
    @Override
    void take(int id, byte[] buffer, int offset, int length) {
        switch (id) {
            case CpgMessages.ZERO_COPY_ALLOCATE ->
                answer(
                        CpgMessages.ZERO_COPY_ALLOCATE_RESPONSE,
                        onAllocate(CpgMessages.ZeroCopyAllocate.decode(buffer, offset, length)));
            case CpgMessages.ZERO_COPY_FREE ->
                answer(
                        CpgMessages.ZERO_COPY_FREE_RESPONSE,
                        onFree(CpgMessages.ZeroCopyFree.decode(buffer, offset, length)));
            case CpgMessages.ZERO_COPY_EXECUTE ->
                answer(CpgMessages.ZERO_COPY_EXECUTE_RESPONSE, onExecute(HandleRequest.decode(buffer, offset, length)));
            case CpgMessages.JOIN -> {
                if (mayJoin(CpgMessages.Join.decode(buffer, offset, length))) {
                    super.take(id, buffer, offset, length);
                } else {
                    answer(CpgMessages.JOIN_RESPONSE, StatusCode.ACCESS);
                }
            }
            default -> super.take(id, buffer, offset, length);
        }
    }

    /** Returns whether the client may join the group. A malformed request passes, and is rejected by its handler. */
    private boolean mayJoin(CpgMessages.@Nullable Join request) {
        byte[] group = request == null ? null : request.group();
        if (group == null || PmxcfsGroupAccessControl.mayJoin(connection().peer(), group)) {
            return true;
        }
        access().log()
                .log(
                        LogSubsystem.MAIN,
                        Level.WARNING,
                        "Denied process %d of user %s access to the groups of the cluster file system: "
                                + "only root and the user of this daemon may join them",
                        connection().peer().pid(),
                        Integer.toUnsignedString(connection().peer().uid()));
        return false;
    }

    private void answer(int responseId, StatusCode status) {
        replyUnrecorded(new HeaderOnlyResponse(responseId, status.number()));
    }

    private StatusCode onAllocate(CpgMessages.@Nullable ZeroCopyAllocate request) {
        if (request == null) {
            return StatusCode.INVALID_PARAM;
        }
        try {
            buffers.allocate(request.path(), request.mapBytes());
            return StatusCode.OK;
        } catch (ZeroCopyBuffers.RejectedException e) {
            return noted(e);
        }
    }

    private StatusCode onFree(CpgMessages.@Nullable ZeroCopyFree request) {
        if (request == null) {
            return StatusCode.INVALID_PARAM;
        }
        try {
            buffers.free(request.serverAddress());
            return StatusCode.OK;
        } catch (ZeroCopyBuffers.RejectedException e) {
            return noted(e);
        }
    }

    /** Logs a rejection, but only once per client, because the library ignores most of these responses and retries. */
    private StatusCode noted(ZeroCopyBuffers.RejectedException exception) {
        if (!hasLoggedRefusal) {
            hasLoggedRefusal = true;
            access().log()
                    .log(
                            LogSubsystem.MAIN,
                            Level.WARNING,
                            "Rejected a zero-copy request from the cpg client with process id %d: %s",
                            connection().peer().pid(),
                            exception.reason());
        }
        return exception.status();
    }

    private StatusCode onExecute(@Nullable HandleRequest request) {
        if (request == null) {
            return StatusCode.INVALID_PARAM;
        }
        if (connection().isBehind()) {
            return StatusCode.TRY_AGAIN;
        }
        byte[] multicast;
        try {
            multicast = buffers.multicast(request.handle());
        } catch (ZeroCopyBuffers.RejectedException e) {
            return noted(e);
        }
        StatusCode permission = services().gate().permission(ServiceId.CPG, CpgMessages.MULTICAST, multicast.length);
        if (permission != StatusCode.OK) {
            return permission;
        }
        input(CpgMessages.MULTICAST, multicast, 0, multicast.length);
        // The responses tell this client when to wait, so it needs no flow control.
        connection().holdByFlowControl(false);
        return multicastStatus;
    }

    /** A multicast has no response, so a rejected message is lost, as in corosync. */
    @Override
    void refuse(int id, StatusCode status) {
        if (id != CpgMessages.MULTICAST) {
            super.refuse(id, status);
            return;
        }
        access().log()
                .log(
                        LogSubsystem.MAIN,
                        status == StatusCode.TRY_AGAIN ? Level.WARNING : Level.INFO,
                        "*** cs_ipcs_msg_process() (%d:%d - %d) %s!",
                        ServiceId.CPG.number(),
                        id,
                        status.number(),
                        status.csName());
    }

    @Override
    void handle(int id, byte[] buffer, int offset, int length) {
        switch (id) {
            case CpgMessages.MULTICAST -> onMulticast(buffer, offset, length);
            case CpgMessages.PARTIAL_MULTICAST -> onPartialMulticast(buffer, offset, length);
            case CpgMessages.JOIN -> onJoin(CpgMessages.Join.decode(buffer, offset, length));
            case CpgMessages.LEAVE -> reply(CpgMessages.LEAVE_RESPONSE, cpg.leave(client));
            case CpgMessages.MEMBERSHIP_GET ->
                onMembershipGet(CpgMessages.MembershipGet.decode(buffer, offset, length));
            case CpgMessages.LOCAL_GET ->
                reply(new NumberResponse(CpgMessages.LOCAL_GET_RESPONSE, StatusCode.OK.number(), cpg.localGet()));
            case CpgMessages.ITERATION_INITIALIZE ->
                onIterationInitialize(CpgMessages.IterationInitialize.decode(buffer, offset, length));
            case CpgMessages.ITERATION_NEXT -> onIterationNext(HandleRequest.decode(buffer, offset, length));
            case CpgMessages.ITERATION_FINALIZE -> onIterationFinalize(HandleRequest.decode(buffer, offset, length));
            case CpgMessages.FINALIZE -> reply(CpgMessages.FINALIZE_RESPONSE, cpg.finalizeConnection(client));
            default -> throw new IllegalArgumentException("the request gate should have rejected cpg function " + id);
        }
    }

    private void onMulticast(byte[] buffer, int offset, int length) {
        int payload = CpgDataMessages.Multicast.payloadLength(buffer, offset, length);
        if (payload < 0) {
            refuse(CpgMessages.MULTICAST, StatusCode.INVALID_PARAM);
            return;
        }
        connection().holdByFlowControl(true);
        StatusCode status = cpg.multicast(client, buffer, offset + CpgDataMessages.Multicast.PAYLOAD, payload);
        multicastStatus = status;
        if (status == StatusCode.TRY_AGAIN || status == StatusCode.TOO_BIG) {
            refuse(CpgMessages.MULTICAST, status);
        }
    }

    private void onPartialMulticast(byte[] buffer, int offset, int length) {
        int payload = CpgDataMessages.PartialMulticast.payloadLength(buffer, offset, length);
        int type = payload < 0 ? 0 : CpgDataMessages.PartialMulticast.type(buffer, offset);
        connection().holdByFlowControl(false);
        cpg.onSendAttempt(client);
        StatusCode status = payload < 0
                ? StatusCode.INVALID_PARAM
                : mustReadFirst(type)
                        ? StatusCode.TRY_AGAIN
                        : cpg.multicastFragment(
                                client,
                                type,
                                CpgDataMessages.PartialMulticast.totalLength(buffer, offset),
                                buffer,
                                offset + CpgDataMessages.PartialMulticast.PAYLOAD,
                                payload);
        if (status != StatusCode.TRY_AGAIN) {
            connection().insideMessage(status == StatusCode.OK && type != CpgDataMessages.PartialMulticast.LAST);
        }
        reply(CpgMessages.PARTIAL_RESPONSE, status);
    }

    /**
     * Returns whether the client must read events before it may send. A message that has been started is allowed for as
     * long as possible, because its sender reads nothing until it is complete.
     */
    private boolean mustReadFirst(int fragmentType) {
        boolean must = fragmentType == CpgDataMessages.PartialMulticast.FIRST
                ? connection().isBehind()
                : connection().isOverwhelmed();
        return access().node().recorder().fact(must);
    }

    private void onJoin(CpgMessages.@Nullable Join request) {
        StatusCode status;
        if (request == null) {
            status = StatusCode.INVALID_PARAM;
        } else if (request.group() == null) {
            status = StatusCode.NAME_TOO_LONG;
        } else {
            status = cpg.join(client, GroupName.of(request.group()), request.pid(), request.flags());
            if (status == StatusCode.OK && client.isEvictable()) {
                event(new HeaderOnlyResponse(CpgMessages.EVICTION_ENABLED, status.number()));
            }
        }
        reply(CpgMessages.JOIN_RESPONSE, status);
    }

    private void onMembershipGet(CpgMessages.@Nullable MembershipGet request) {
        byte[] group = request == null ? null : request.group();
        reply(
                group == null
                        ? new CpgMessages.MembershipResponse(StatusCode.INVALID_PARAM.number(), List.of())
                        : new CpgMessages.MembershipResponse(
                                StatusCode.OK.number(), addresses(cpg.membership(GroupName.of(group)))));
    }

    private void onIterationInitialize(CpgMessages.@Nullable IterationInitialize request) {
        boolean valid = request != null
                && request.type() >= CpgIteration.NAME_ONLY
                && request.type() <= CpgIteration.ALL
                && (request.type() != CpgIteration.ONE_GROUP || request.group() != null);
        if (request == null || !valid) {
            reply(new HandleResponse(CpgMessages.ITERATION_INITIALIZE_RESPONSE, StatusCode.INVALID_PARAM.number(), 0));
        } else if (iterations.isFull()) {
            reply(new HandleResponse(CpgMessages.ITERATION_INITIALIZE_RESPONSE, StatusCode.NO_RESOURCES.number(), 0));
        } else {
            byte[] group = request.group();
            GroupName name = request.type() != CpgIteration.ONE_GROUP || group == null ? null : GroupName.of(group);
            long handle = iterations.add(cpg.iterate(request.type(), name));
            reply(new HandleResponse(CpgMessages.ITERATION_INITIALIZE_RESPONSE, StatusCode.OK.number(), handle));
        }
    }

    private void onIterationNext(@Nullable HandleRequest request) {
        CpgIteration iteration = request == null ? null : iterations.get(request.handle());
        CpgProcess entry = iteration == null ? null : iteration.next();
        StatusCode status =
                iteration == null ? StatusCode.LIBRARY : entry == null ? StatusCode.NO_SECTIONS : StatusCode.OK;
        reply(
                entry == null
                        ? new CpgMessages.IterationNextResponse(status.number(), new byte[0], 0, 0)
                        : new CpgMessages.IterationNextResponse(
                                status.number(), entry.group().toBytes(), entry.nodeId(), entry.pid()));
    }

    private void onIterationFinalize(@Nullable HandleRequest request) {
        boolean known = request != null && iterations.remove(request.handle()) != null;
        reply(CpgMessages.ITERATION_FINALIZE_RESPONSE, known ? StatusCode.OK : StatusCode.LIBRARY);
    }

    @Override
    void disconnected() {
        buffers.close();
        cpg.disconnect(client);
    }

    // ---- events

    @Override
    public void onMessage(GroupName group, int nodeId, int pid, byte[] buffer, int offset, int length) {
        prepareHeads(group);
        if (client.isProbed()) {
            // A client that is behind with reading must be able to answer. Its next multicast restores the hold.
            connection().holdByFlowControl(false);
        }
        CpgDataMessages.Deliver.putSender(head, nodeId, pid, length);
        event(head, CpgDataMessages.Deliver.PAYLOAD, buffer, offset, length);
    }

    @Override
    public void onFragment(
            GroupName group, int nodeId, int pid, int totalLength, int type, byte[] buffer, int offset, int length) {
        prepareHeads(group);
        CpgDataMessages.PartialDeliver.putFragment(fragmentHead, nodeId, pid, totalLength, type, length);
        event(fragmentHead, CpgDataMessages.PartialDeliver.PAYLOAD, buffer, offset, length);
    }

    // The group is normally the same object every time. If it is not, the headers are merely rebuilt.
    @SuppressWarnings("ReferenceEquality")
    private void prepareHeads(GroupName group) {
        if (headGroup != group) {
            headGroup = group;
            head = CpgDataMessages.Deliver.head(group.toBytes());
            fragmentHead = CpgDataMessages.PartialDeliver.head(group.toBytes());
        }
    }

    @Override
    public void onConfigurationChange(
            GroupName group, List<CpgMember> members, List<CpgMember> left, List<CpgMember> joined) {
        event(new CpgMessages.ConfigurationChange(
                group.toBytes(), addresses(members), addresses(left), addresses(joined)));
    }

    private static List<CpgMessages.Member> addresses(List<CpgMember> members) {
        return members.stream()
                .map(member -> new CpgMessages.Member(member.nodeId(), member.pid(), member.reason()))
                .toList();
    }

    @Override
    public void onTotemConfiguration(RingId ringId, int[] members) {
        event(new CpgMessages.TotemConfiguration(ringId, members));
    }
}
