package org.quorate.client.service;

import java.util.ArrayList;
import java.util.List;
import org.quorate.base.StatusCode;
import org.quorate.client.Administration;
import org.quorate.client.ClusterException;
import org.quorate.client.ConnectOptions;
import org.quorate.client.PeerLinks;
import org.quorate.client.RequestRefusedException;
import org.quorate.client.connection.CorosyncService;
import org.quorate.client.connection.NodeEndpoint;
import org.quorate.client.request.CfgRequests;
import org.quorate.ipc.message.NodeStatusResponse;

/** Implements {@link Administration} with the cfg service (spec 40 §14). */
final class AdministrationSession implements Administration, AutoCloseable {
    private final ServiceSession session;
    private final CfgRequests<ClusterException> requests;

    AdministrationSession(NodeEndpoint endpoint, ConnectOptions options) {
        session = new ServiceSession(endpoint, CorosyncService.CFG, options, ServiceListener.NONE);
        requests = new CfgRequests<>(session);
    }

    AdministrationSession open() {
        session.open();
        return this;
    }

    int localNode() {
        return requests.localId();
    }

    @Override
    public PeerLinks links(int nodeId) {
        NodeStatusResponse answer = requests.status(nodeId);
        List<PeerLinks.Link> links = new ArrayList<>();
        for (int number = 0; number < answer.links().size(); number++) {
            NodeStatusResponse.LinkState link = answer.links().get(number);
            if (!link.equals(NodeStatusResponse.LinkState.NONE)) {
                links.add(new PeerLinks.Link(
                        number, link.enabled(), link.connected(), link.mtu(), link.source(), link.destination()));
            }
        }
        return new PeerLinks(answer.nodeId(), answer.reachable(), links);
    }

    @Override
    public void reload() {
        requests.reload();
    }

    @Override
    public void reopenLogs() {
        requests.reopenLogs();
    }

    @Override
    public void kill(int nodeId, String reason) {
        requests.kill(nodeId, reason);
    }

    @Override
    public boolean shutDown(boolean force) {
        try {
            requests.shutDown(force);
            return true;
        } catch (RequestRefusedException e) {
            if (e.status() == StatusCode.BUSY) {
                return false;
            }
            throw e;
        }
    }

    int daemonPid() {
        return session.daemonPid();
    }

    @Override
    public void close() {
        session.close();
    }
}
