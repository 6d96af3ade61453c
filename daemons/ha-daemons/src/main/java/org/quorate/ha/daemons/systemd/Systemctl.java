package org.quorate.ha.daemons.systemd;

/** Runs {@code systemctl}. Any thread may call it. */
@FunctionalInterface
public interface Systemctl extends org.quorate.host.systemd.Systemctl {
    Systemctl LOCAL = org.quorate.host.systemd.Systemctl.LOCAL::attempt;
}
