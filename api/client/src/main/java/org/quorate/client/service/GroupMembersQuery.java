package org.quorate.client.service;

import java.util.List;
import org.quorate.client.ConnectOptions;
import org.quorate.client.Member;
import org.quorate.client.connection.CorosyncService;
import org.quorate.client.connection.NodeEndpoint;
import org.quorate.ipc.message.CpgMessages;

/** Queries the members of a group without joining it. */
final class GroupMembersQuery implements AutoCloseable {
    private final ServiceSession session;

    GroupMembersQuery(NodeEndpoint endpoint, ConnectOptions options) {
        session = new ServiceSession(endpoint, CorosyncService.CPG, options, ServiceListener.NONE);
    }

    GroupMembersQuery open() {
        session.open();
        return this;
    }

    List<Member> members(byte[] group) {
        return session
                .call(
                        "listing the members of a group",
                        new CpgMessages.MembershipGet(group),
                        CpgMessages.MembershipResponse::decode)
                .members()
                .stream()
                .map(GroupSession::member)
                .toList();
    }

    @Override
    public void close() {
        session.close();
    }
}
