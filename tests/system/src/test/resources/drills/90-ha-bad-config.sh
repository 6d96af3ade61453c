# A typo is rolled out to all nodes, and nginx is restarted.
# machine: 2
# cluster: ha
# finding: QR-HA-004
# says: nginx.service .*unknown directive "gzipp"
# recorded: quorate

harm() {
    on_all "echo 'gzipp on;' >/etc/nginx/conf.d/typo.conf"
    systemctl restart nginx || :
}

by_hand() {
    on_all "rm /etc/nginx/conf.d/typo.conf"
    clean_up systemd:nginx.service
}
