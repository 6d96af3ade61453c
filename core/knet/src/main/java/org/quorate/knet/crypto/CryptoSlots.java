package org.quorate.knet.crypto;

import org.jspecify.annotations.Nullable;
import org.quorate.base.RandomSource;
import org.quorate.base.log.Level;
import org.quorate.base.log.Log;
import org.quorate.base.log.LogSubsystem;
import org.quorate.config.CryptoParameters;
import org.quorate.knet.packet.KnetConstants;

/**
 * Holds the two crypto configurations of spec 10 §4.7. One is used for sending and both are accepted for receiving, so
 * that the key can change without losing a packet (spec 10 §4.9). A third slot holds the secondary key, which is only accepted.
 */
public final class CryptoSlots {
    /** The result of {@link #open} if no configuration accepts the packet and clear text is not allowed. */
    public static final int REFUSED = -1;

    /** The result of {@link #open} if the datagram should be treated as clear text. */
    public static final int CLEAR = -2;

    /**
     * The result of {@link #open} if only encrypted packets are accepted, but nothing is configured to decrypt them.
     */
    public static final int NOT_CONFIGURED = -3;

    private static final int NONE = 0;
    private static final int SECONDARY = 3;

    /** A loaded crypto configuration. */
    private record Slot(CryptoParameters parameters, CryptoOverhead sizes, PacketProtection protection) {
        /** Returns the log prefix of the configured model: {@code nsscrypto} or {@code opensslcrypto}. */
        String subsystem() {
            return parameters.model() + "crypto";
        }
    }

    private final PacketProtection.Factory factory;
    private final RandomSource random;
    private final Log log;
    private final @Nullable Slot[] slots = new @Nullable Slot[SECONDARY + 1];
    private final byte[] clear = new byte[KnetConstants.MAX_PACKET + 256];
    private CryptoParameters current = CryptoParameters.NONE;
    private int index = 1;
    private int inUse = NONE;
    private boolean clearAllowed = true;
    private int clearOffset;
    private int failure;
    private @Nullable Slot failed;

    /**
     * Creates empty slots.
     *
     * @param random seeds the nonces
     */
    public CryptoSlots(PacketProtection.Factory factory, RandomSource random, Log log) {
        this.factory = factory;
        this.random = random;
        this.log = log;
    }

    /** Loads the configuration with which the node starts. */
    public void initialise(CryptoParameters parameters) {
        index = 1;
        fillSlot(parameters);
        inUse = slots[index] == null ? NONE : index;
        setClearAllowed(inUse == NONE);
    }

    /** Returns whether the settings or the key differ from those loaded last. */
    public boolean differs(CryptoParameters next) {
        return !next.sendsLike(current);
    }

    /** Accepts the secondary key of these settings from now on, instead of the previous secondary key. */
    public void setSecondaryKey(CryptoParameters parameters) {
        CryptoParameters next = parameters.secondary();
        Slot loaded = slots[SECONDARY];
        if (!next.sendsLike(loaded == null ? CryptoParameters.NONE : loaded.parameters())) {
            slots[SECONDARY] =
                    next.isEnabled() ? new Slot(next, CryptoOverhead.of(next), factory.create(next, random)) : null;
            totem(
                    Level.NOTICE,
                    next.isEnabled() ? "A secondary key is accepted" : "The secondary key is no longer accepted");
        }
    }

    /** Performs step 1 of a change: both configurations are accepted, and the old one is still used for sending. */
    public void load(CryptoParameters next) {
        index = 3 - index;
        totem(Level.DEBUG, "Configuring crypto %s on index %d", next, index);
        if (!next.isEnabled()) {
            setClearAllowed(true);
        }
        fillSlot(next);
        totem(Level.INFO, "kronosnet crypto reconfigured on index %d: %s", index, next);
    }

    /** Performs step 3 of a change: the new configuration is used for sending. */
    public void activate() {
        inUse = slots[index] == null ? NONE : index;
    }

    /** Performs step 4 of a change: the old configuration is discarded. */
    public void cleanUp() {
        int old = 3 - index;
        totem(Level.DEBUG, "Clearing old knet crypto config %d", old);
        slots[old] = null;
        knet(Level.DEBUG, "crypto: crypto config %d is not enabled", old);
        if (inUse != NONE) {
            setClearAllowed(false);
        }
    }

    /** Returns the slot number of the configuration loaded last, 1 or 2. */
    public int index() {
        return index;
    }

    /** Returns the configuration that is used for sending, or {@code null} for clear text. */
    public @Nullable PacketProtection sending() {
        Slot sending = slots[inUse];
        return sending == null ? null : sending.protection();
    }

    /** Returns whether any configuration is loaded, so that decryption is attempted at all. */
    public boolean isAnyLoaded() {
        return slots[1] != null || slots[2] != null;
    }

    /** Returns the size overhead of outgoing packets. */
    public CryptoOverhead sizes() {
        Slot sending = slots[inUse];
        return sending == null ? CryptoOverhead.CLEAR : sending.sizes();
    }

    /**
     * Decrypts a datagram, trying the active configuration first and then the others (spec 10 §4.7).
     *
     * @return the length of the packet, which is in {@link #clear()} at {@link #clearOffset()}; or {@link #REFUSED},
     *     {@link #CLEAR} or {@link #NOT_CONFIGURED}
     */
    public int open(byte[] datagram, int offset, int length) {
        failed = null;
        if (!isAnyLoaded()) {
            return clearAllowed ? CLEAR : NOT_CONFIGURED;
        }
        if (inUse != NONE) {
            int opened = tryOpen(inUse, datagram, offset, length);
            if (opened > 0) {
                return opened;
            }
        }
        for (int slot = 1; slot <= SECONDARY; slot++) {
            if (slot == inUse || slots[slot] == null) {
                continue;
            }
            knet(Level.DEBUG, "rx: Alternative crypto configuration found, attempting to decrypt with config %d", slot);
            int opened = tryOpen(slot, datagram, offset, length);
            if (opened > 0) {
                return opened;
            }
            knet(Level.DEBUG, "rx: Packet failed to decrypt with crypto config %d", slot);
        }
        return clearAllowed ? CLEAR : REFUSED;
    }

    private int tryOpen(int slot, byte[] datagram, int offset, int length) {
        Slot loaded = slots[slot];
        if (loaded == null || length > KnetConstants.MAX_PACKET + 128) {
            return REFUSED;
        }
        int opened = loaded.protection().open(datagram, offset, length, clear);
        if (opened > 0) {
            clearOffset = loaded.sizes().saltBytes();
            return opened;
        }
        failed = loaded;
        failure = opened;
        return REFUSED;
    }

    /** Logs why the last {@link #open} failed, with kronosnet's wording. */
    public void logFailure(int length) {
        if (failed == null) {
            return;
        }
        String prefix = failed.subsystem();
        switch (failure) {
            case PacketCrypto.BAD_SIZE ->
                knet(
                        Level.DEBUG,
                        "%s: Received incorrect packet size: %d for hash size: %d",
                        prefix,
                        length,
                        failed.sizes().hashBytes());
            case PacketCrypto.BAD_DIGEST ->
                knet(Level.ERROR, "%s: Digest does not match. Check crypto key and configuration.", prefix);
            case PacketCrypto.TOO_SHORT -> knet(Level.ERROR, "%s: Packet is too short", prefix);
            default -> knet(Level.ERROR, "%s: Unable to finalize decrypt: wrong block length or padding", prefix);
        }
    }

    public byte[] clear() {
        return clear;
    }

    public int clearOffset() {
        return clearOffset;
    }

    private void fillSlot(CryptoParameters parameters) {
        current = parameters;
        if (!parameters.isEnabled()) {
            slots[index] = null;
            knet(Level.DEBUG, "crypto: crypto config %d is not enabled", index);
            return;
        }
        knet(Level.DEBUG, "crypto: Initializing crypto module [%s]", parameters);
        Slot loaded = new Slot(parameters, CryptoOverhead.of(parameters), factory.create(parameters, random));
        knet(
                Level.DEBUG,
                "%s: Initializing %s crypto module [%s/%s]",
                loaded.subsystem(),
                parameters.model(),
                parameters.cipher().keyword(),
                parameters.hash().keyword());
        slots[index] = loaded;
    }

    private void setClearAllowed(boolean allowed) {
        clearAllowed = allowed;
        knet(
                Level.DEBUG,
                allowed
                        ? "crypto: Both crypto and clear traffic allowed for RX"
                        : "crypto: Only crypto traffic allowed for RX");
    }

    private void knet(Level level, String template, Object... arguments) {
        log.log(LogSubsystem.KNET, level, template, arguments);
    }

    private void totem(Level level, String template, Object... arguments) {
        log.log(LogSubsystem.TOTEM, level, template, arguments);
    }
}
