package org.quorate.simulation;

import org.quorate.base.log.Level;
import org.quorate.base.log.LogEvent;
import org.quorate.base.log.LogSubsystem;
import org.quorate.engine.CpgConfiguration;
import org.quorate.engine.NodeEvent;
import org.quorate.services.framework.ServiceId;
import org.quorate.totem.ConfigurationChange;
import org.quorate.totem.wire.MembJoin;

/** Observes what the nodes of a run do, as it happens. An observer must not change the cluster from within a call. */
public interface SimulationObserver {
    /** An observer that ignores everything. */
    SimulationObserver NONE = new SimulationObserver() {};

    /** Returns whether this observer wants log lines of this subsystem and level. The answer must never change. */
    default boolean isLogEnabled(LogSubsystem subsystem, Level level) {
        return false;
    }

    default void onLog(SimulatedNode node, LogEvent event) {}

    /** Called when a node starts or restarts. */
    default void onStart(SimulatedNode node) {}

    /** Called when a node exits by itself. */
    default void onExit(SimulatedNode node, int status, String where) {}

    /** Called when the process of a node has ended, by a crash or an exit. */
    default void onGone(SimulatedNode node) {}

    default void onEvent(SimulatedNode node, NodeEvent event) {}

    /** Called when a node has completed a synchronisation. */
    default void onReady(SimulatedNode node) {}

    /**
     * Called within an input of the node when a service is unloaded. The service's clients must be disconnected before
     * this returns.
     */
    default void onServiceUnloading(SimulatedNode node, ServiceId service) {}

    /**
     * Called when a node's disk no longer holds what the node stored last, because the state was lost or an older one
     * was restored.
     */
    default void onStateLost(SimulatedNode node) {}

    /** Called when a Totem packet is sent, with the layout of spec 20 §2. The buffer is valid only during the call. */
    default void onRingPacketSent(SimulatedNode node, byte[] packet, int offset, int length) {}

    /** Called when a join or a leave reaches the ring protocol, which may still ignore it. */
    default void onJoinReceived(SimulatedNode node, MembJoin join) {}

    /** Called when an ordered packet is delivered, before the messages that end in it. */
    default void onRingPacketDelivered(SimulatedNode node, byte[] packet, int offset, int length) {}

    /** Called when a transitional or regular configuration is delivered, in order with the packets. */
    default void onRingConfiguration(SimulatedNode node, ConfigurationChange change) {}

    /** Called when a message is delivered to a cpg client. The buffer is valid only during the call. */
    default void onMessage(
            SimulatedNode node, long client, int senderNodeId, int pid, byte[] buffer, int offset, int length) {}

    /** Called when the membership of a cpg client's group changes. */
    default void onConfiguration(SimulatedNode node, long client, CpgConfiguration change) {}
}
