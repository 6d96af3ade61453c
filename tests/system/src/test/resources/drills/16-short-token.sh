# A timeout was lowered for a quick failover.
# machine: 3
# finding: QR-TIME-001
# recorded: quorate

harm() {
    publish '/token/d; s/^totem {/&\n  token: 1000\n  token_coefficient: 0/'
}
