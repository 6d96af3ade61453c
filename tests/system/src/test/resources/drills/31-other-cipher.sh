# One node got another cipher.
# machine: 3
# finding: QR-CONF-005
# recorded: quorate

harm() {
    sed -i 's/^totem {/&\n  crypto_cipher: aes128/' /etc/corosync/corosync.conf
    systemctl restart corosync
}
