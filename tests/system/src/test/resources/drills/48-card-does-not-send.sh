# A network card has a carrier, but sends nothing.
# machine: 2
# finding: QR-LINK-029
# never: token timeout|restart
# recorded: quorate

harm() {
    tc qdisc add dev eth1 root pfifo limit 0
}

by_hand() {
    tc qdisc del dev eth1 root
}
