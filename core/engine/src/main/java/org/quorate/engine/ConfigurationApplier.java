package org.quorate.engine;

import org.quorate.base.IpAddress;
import org.quorate.base.StatusCode;
import org.quorate.base.log.Level;
import org.quorate.base.log.Log;
import org.quorate.base.log.LogSubsystem;
import org.quorate.config.ClusterConfiguration;
import org.quorate.config.CryptoParameters;
import org.quorate.config.LinkParameters;
import org.quorate.config.Transport;
import org.quorate.config.cmap.Cmap;
import org.quorate.config.reading.ConfigurationNotice;
import org.quorate.config.reading.RecomputedTotemConfig;
import org.quorate.config.reading.ReloadResult.Ready;
import org.quorate.services.framework.ServiceHost.ReloadResult;
import org.quorate.totem.Totem;

/** Holds the configuration that is in effect, and applies reloads and live changes to it. */
final class ConfigurationApplier {
    private final Cmap cmap;
    private final RingNetwork network;
    private final Totem totem;
    private final ConfiguredAddresses addresses;
    private final NodeOutputs outputs;
    private final Log log;
    private ClusterConfiguration current;
    private boolean linksConfigured;
    private boolean reloading;

    ConfigurationApplier(
            ClusterConfiguration initial,
            Cmap cmap,
            RingNetwork network,
            Totem totem,
            ConfiguredAddresses addresses,
            NodeOutputs outputs,
            Log log) {
        this.current = initial;
        this.cmap = cmap;
        this.network = network;
        this.totem = totem;
        this.addresses = addresses;
        this.outputs = outputs;
        this.log = log;
    }

    ClusterConfiguration current() {
        return current;
    }

    /** Opens the links with the current configuration, which may already have been reloaded. */
    void configureLinks() {
        linksConfigured = true;
        outputs.openLinks(current);
        logLinks();
        network.configure(current);
        network.start();
    }

    /** Logs every configured link, at the start and after each reload. The local address is only logged with knet. */
    private void logLinks() {
        for (LinkParameters link : current.knet().links()) {
            IpAddress local = current.localMember().address(link.link()).orElse(null);
            if (local == null) {
                continue;
            }
            log.log(LogSubsystem.TOTEM, Level.INFO, "Configuring link %d", link.link());
            if (current.transport() == Transport.KNET) {
                log.log(
                        LogSubsystem.TOTEM,
                        Level.INFO,
                        "Configured link number %d: local addr: %s, port=%d",
                        link.link(),
                        local,
                        link.port());
            }
        }
    }

    /**
     * Starts tracking {@code totem.*}, so that the derived values are updated when a client changes one of those keys
     * (spec 50 §9).
     */
    void watchTotemKeys() {
        cmap.track("totem.", true, (event, key, newValue, oldValue) -> onTotemKey());
    }

    private void onTotemKey() {
        if (reloading) {
            return;
        }
        RecomputedTotemConfig live = RecomputedTotemConfig.recompute(cmap, current);
        String violation = live.violation();
        if (violation != null) {
            log.log(LogSubsystem.TOTEM, Level.ERROR, "%s", violation);
        }
        if (live.cluster().equals(current)) {
            return;
        }
        boolean ofNetwork = !live.cluster().knet().equals(current.knet());
        current = live.cluster();
        if (linksConfigured && ofNetwork) {
            network.configure(current);
        }
        totem.reconfigure(current.totem());
    }

    /** Reads the file again and applies either all of it or none of it (spec 30 §6.2). */
    ReloadResult reload() {
        return switch (outputs.readConfiguration()) {
            case ReloadReadResult.Pending _ -> new ReloadResult(StatusCode.TRY_AGAIN, false);
            case ReloadReadResult.Refused refused -> {
                log.log(LogSubsystem.CFG, Level.ERROR, "%s", refused.reason());
                yield new ReloadResult(StatusCode.INVALID_PARAM, false);
            }
            case ReloadReadResult.Validated validated -> {
                for (ConfigurationNotice notice : validated.result().notices()) {
                    log.log(notice.subsystem(), notice.level(), "%s", notice.text());
                }
                boolean cryptoChanged = false;
                if (validated.result() instanceof Ready ready) {
                    reloading = true;
                    ready.apply(cmap);
                    reloading = false;
                    cryptoChanged = apply(ready.configuration().cluster());
                }
                yield new ReloadResult(validated.result().status(), cryptoChanged);
            }
        };
    }

    /**
     * Applies a configuration.
     *
     * @return whether a change of the crypto settings requires two more steps, which the nodes coordinate
     */
    private boolean apply(ClusterConfiguration next) {
        CryptoParameters crypto = next.knet().crypto();
        boolean cryptoChanged = network.isCryptoChange(crypto);
        boolean promotesSecondaryKey =
                crypto.isEnabled() && crypto.sendsLike(current.knet().crypto().secondary());
        current = next;
        addresses.update(next);
        if (linksConfigured) {
            outputs.openLinks(next);
            logLinks();
            network.configure(next);
        }
        if (cryptoChanged) {
            network.loadCrypto(crypto);
        }
        if (cryptoChanged && promotesSecondaryKey) {
            // The other nodes accept this key already. The coordinated steps would also never end on a node that
            // reloads later than the others, and it would keep accepting the old key.
            network.activateCrypto();
            network.cleanUpCrypto();
        }
        totem.reconfigure(next.totem());
        return cryptoChanged && !promotesSecondaryKey;
    }
}
