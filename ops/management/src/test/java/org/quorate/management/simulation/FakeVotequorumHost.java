package org.quorate.management.simulation;

import java.util.function.Consumer;
import org.quorate.base.RingId;
import org.quorate.base.time.Timer;
import org.quorate.base.time.Timers;
import org.quorate.services.framework.ServiceHost;
import org.quorate.services.framework.ServiceId;
import org.quorate.totem.OrderedSender;
import org.quorate.totem.TotemGroup;

/** What votequorum needs of its daemon. Timers never expire, because a simulated QDevice always polls in time. */
record FakeVotequorumHost(Consumer<byte[]> outbox) implements OrderedSender, Timers, ServiceHost {
    @Override
    public boolean send(TotemGroup group, byte[] header, byte[] payload, int payloadOffset, int payloadLength) {
        outbox.accept(header);
        return true;
    }

    @Override
    public boolean hasRoomFor(int bytes) {
        return true;
    }

    @Override
    public void requestToken() {
        // The token goes around whenever a message waits.
    }

    @Override
    public void whenSafe(Runnable action) {
        action.run();
    }

    @Override
    public long nowNanos() {
        return 0;
    }

    @Override
    public Timer create(String name, Runnable onExpiry) {
        return new Timer() {
            private boolean isArmed;

            @Override
            public void start(long delayNanos) {
                isArmed = true;
            }

            @Override
            public void cancel() {
                isArmed = false;
            }

            @Override
            public boolean isArmed() {
                return isArmed;
            }
        };
    }

    @Override
    public void synchronizationComplete() {
        throw unused();
    }

    @Override
    public void onReady(RingId ringId) {
        throw unused();
    }

    @Override
    public void requestShutdown(int exitStatus) {
        throw unused();
    }

    @Override
    public void exitNow(int exitStatus, String where) {
        throw unused();
    }

    @Override
    public void onServiceLoaded(ServiceId service) {
        throw unused();
    }

    @Override
    public void onServiceUnloading(ServiceId service) {
        throw unused();
    }

    @Override
    public void forceGather() {
        throw unused();
    }

    @Override
    public void reopenLogFiles() {
        throw unused();
    }

    @Override
    public int loadExpectedVotesTracking() {
        throw unused();
    }

    @Override
    public void storeExpectedVotesTracking(int barrier) {
        throw unused();
    }

    @Override
    public ReloadResult reloadConfiguration() {
        throw unused();
    }

    @Override
    public void activateCrypto() {
        throw unused();
    }

    @Override
    public void cleanUpCrypto() {
        throw unused();
    }

    private static AssertionError unused() {
        return new AssertionError("votequorum does not need this with the options that pvecm sets");
    }
}
