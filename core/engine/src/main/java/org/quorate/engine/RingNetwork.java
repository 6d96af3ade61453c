package org.quorate.engine;

import java.util.List;
import org.quorate.base.IpAddress;
import org.quorate.config.ClusterConfiguration;
import org.quorate.config.CryptoParameters;
import org.quorate.knet.HostStatus;
import org.quorate.knet.SendError;
import org.quorate.knet.StatisticVisitor;
import org.quorate.totem.TotemTransport;

/** The network layer that carries Totem's messages between nodes: either knet or plain UDP (spec 20 §8). */
sealed interface RingNetwork permits KnetNetwork, UdpNetwork {
    /** Returns the transport through which Totem sends. */
    TotemTransport transport();

    /** Applies the settings that do not depend on any host. It is called once, before {@link #configure}. */
    void initialise(ClusterConfiguration configuration);

    /** Updates the hosts and links to match the configuration. It is first called before {@link #start}. */
    void configure(ClusterConfiguration configuration);

    void start();

    void stop();

    /** Handles a received datagram; see {@link Node#onDatagram}. */
    void onDatagram(int link, IpAddress source, int port, byte[] buffer, int offset, int length);

    /** Handles a send error; see {@link Node#onSendError}. */
    void onSendError(int link, int hostId, SendError kind, int kernelMtu, int lost);

    /** Handles an ICMP error; see {@link Node#onPeerError}. */
    void onPeerError(int link, IpAddress destination, IpAddress offender, String text);

    /** Returns whether these settings differ from the current ones, so that all nodes must coordinate the switch. */
    boolean isCryptoChange(CryptoParameters next);

    void loadCrypto(CryptoParameters next);

    void activateCrypto();

    void cleanUpCrypto();

    /** Returns all hosts with their links, in ascending order of node id. */
    List<HostStatus> hostStatus();

    void visitStatistics(StatisticVisitor visitor);

    void clearStatistics();
}
