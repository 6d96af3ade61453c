# A forgotten test server has the port of nginx on its preferred node.
# machine: 2
# cluster: ha
# finding: QR-HA-026
# says: nginx.service .*Address already in use.*python3 .* listens on port 80
# recorded: quorate

harm() {
    ha-manager set systemd:nginx.service --state stopped
    while [ -n "$(ss -Hltn sport 80)" ]; do sleep 1; done
    systemd-run --unit forgotten python3 -m http.server --directory /var/www/html 80
    until [ -n "$(ss -Hltn sport 80)" ]; do sleep 1; done
    ha-manager set systemd:nginx.service --state started
}

by_hand() {
    systemctl stop forgotten
    clean_up systemd:nginx.service
}
