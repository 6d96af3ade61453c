package org.quorate.embedded;

import org.quorate.config.reading.ConfigurationResult;
import org.quorate.engine.CpgConfiguration;
import org.quorate.runtime.NodeLog;
import org.quorate.runtime.RealMachineNodeOutputs;
import org.quorate.runtime.host.NodeStateWriter;
import org.quorate.runtime.host.ReloadSource;
import org.quorate.runtime.net.LinkSockets;

/** Carries out the side effects of an embedded node on its machine. */
final class EmbeddedNodeOutputs extends RealMachineNodeOutputs {
    EmbeddedNodeOutputs(
            NodeLog log,
            NodeStateWriter state,
            LinkSockets sockets,
            ReloadSource source,
            ConfigurationResult.Accepted accepted) {
        super(log, state, sockets, source, accepted.map(), accepted.configuration());
    }

    @Override
    public void cpgMessage(long client, int senderNodeId, int pid, byte[] buffer, int offset, int length) {
        throw new IllegalStateException(
                "unexpected CPG callback: every group member of an embedded node has a session");
    }

    @Override
    public void cpgConfiguration(long client, CpgConfiguration configuration) {
        throw new IllegalStateException(
                "unexpected CPG callback: every group member of an embedded node has a session");
    }
}
