# A timeout was copied from a forum.
# machine: 2
# finding: QR-TIME-002
# recorded: quorate

harm() {
    publish '/token/d; s/^totem {/&\n  token: 30000/'
}
