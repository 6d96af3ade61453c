package org.quorate.engine;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.base.IpAddress;
import org.quorate.config.ClusterConfiguration;
import org.quorate.config.CryptoParameters;
import org.quorate.config.KnetParameters;
import org.quorate.knet.HostStatus;
import org.quorate.knet.Knet;
import org.quorate.knet.MembershipLeases;
import org.quorate.knet.PreparedDatagram;
import org.quorate.knet.SendError;
import org.quorate.knet.StatisticVisitor;
import org.quorate.totem.FastLossRecovery;
import org.quorate.totem.TotemTransport;

/** Carries Totem over data channel 0 of knet (spec 20 §8). */
final class KnetNetwork implements RingNetwork, TotemTransport, FastLossRecovery {
    private static final int CHANNEL = 0;

    private final Knet knet;
    private final SendFailureReporter failures;

    private boolean repairs;
    private boolean announcesExit;
    private int changes;

    KnetNetwork(Knet knet, SendFailureReporter failures) {
        this.knet = knet;
        this.failures = failures;
    }

    @Override
    public TotemTransport transport() {
        return this;
    }

    MembershipLeases leases() {
        return knet.leases();
    }

    // ---- Sending for Totem

    @Override
    public void unicast(int targetNodeId, byte[] buffer, int offset, int length) {
        knet.unicast(CHANNEL, targetNodeId, buffer, offset, length);
    }

    @Override
    public void multicast(byte[] buffer, int offset, int length) {
        knet.broadcast(CHANNEL, buffer, offset, length);
    }

    @Override
    public boolean usesTargetNodeId() {
        return true;
    }

    @Override
    public @Nullable FastLossRecovery repair() {
        return repairs ? this : null;
    }

    @Override
    public void repeat(int targetNodeId, byte[] buffer, int offset, int length) {
        knet.repeatUnicast(CHANNEL, targetNodeId, buffer, offset, length);
    }

    @Override
    public void probe() {
        knet.probe();
    }

    @Override
    public int datagramBytes() {
        return knet.dataMtu();
    }

    @Override
    public boolean detectsDeafness() {
        return repairs;
    }

    @Override
    public boolean isDeafSince(int nodeId, long sinceNanos) {
        return detectsDeafness() && knet.isDeafSince(nodeId, sinceNanos);
    }

    /**
     * A node that cannot send receives the others' joins for as long as its links stay up. It would agree to them again,
     * and keep its old quorum while it waits for a second commit token. With {@code fast_recovery}, the extra pings and
     * the minority timeout prevent that.
     */
    @Override
    public void onCommitTokenLost() {
        if (!repairs) {
            knet.expireYoungLinks();
        }
    }

    // ---- Exit notice

    /**
     * Returns how often the configuration or the sending key has changed. Each change makes prepared datagrams out of
     * date.
     */
    int changes() {
        return changes;
    }

    /** Returns the datagrams that carry this notice to these nodes. There are none with {@code fast_failover: no}. */
    List<PreparedDatagram> prepareExitNotice(byte[] notice, int[] nodeIds) {
        return announcesExit ? knet.prepareExitMessage(CHANNEL, notice, nodeIds) : List.of();
    }

    // ---- Delegation to knet

    @Override
    public void initialise(ClusterConfiguration configuration) {
        knet.initialise(configuration.knet());
    }

    @Override
    public void configure(ClusterConfiguration configuration) {
        KnetParameters parameters = configuration.knet();
        repairs = parameters.detection().fastRecovery();
        announcesExit = parameters.detection().fastFailover();
        changes++;
        knet.configure(parameters, configuration.members());
    }

    @Override
    public void start() {
        knet.start();
    }

    @Override
    public void stop() {
        knet.stop();
    }

    @Override
    public void onDatagram(int link, IpAddress source, int port, byte[] buffer, int offset, int length) {
        knet.onDatagram(link, source, port, buffer, offset, length);
    }

    @Override
    public void onSendError(int link, int hostId, SendError kind, int kernelMtu, int lost) {
        // Oversized packets are a normal part of knet's path MTU discovery, so they do not count as failures.
        if (lost > 0 && kind != SendError.MESSAGE_TOO_BIG) {
            failures.count(link, hostId, kind, lost);
        }
        knet.onSendError(link, hostId, kind, kernelMtu, lost);
    }

    @Override
    public void onPeerError(int link, IpAddress destination, IpAddress offender, String text) {
        knet.onPeerError(link, destination, offender, text);
    }

    @Override
    public boolean isCryptoChange(CryptoParameters next) {
        return knet.isCryptoChange(next);
    }

    @Override
    public void loadCrypto(CryptoParameters next) {
        knet.loadCrypto(next);
    }

    @Override
    public void activateCrypto() {
        changes++;
        knet.activateCrypto();
    }

    @Override
    public void cleanUpCrypto() {
        knet.cleanUpCrypto();
    }

    @Override
    public List<HostStatus> hostStatus() {
        return knet.hostStatus();
    }

    @Override
    public void visitStatistics(StatisticVisitor visitor) {
        knet.visitStatistics(visitor);
        failures.visit(visitor);
    }

    @Override
    public void clearStatistics() {
        knet.clearStatistics();
        failures.clear();
    }
}
