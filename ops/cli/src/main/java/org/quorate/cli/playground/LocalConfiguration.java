package org.quorate.cli.playground;

import java.nio.file.Path;
import java.util.List;

/** The {@code corosync.conf} of a playground's nodes. */
record LocalConfiguration(List<LocalNode> nodes, int links, int firstPort, Path key) {
    String of(LocalNode local) {
        StringBuilder text = new StringBuilder("""
                # Made by quorate up for %s.
                totem {
                    version: 2
                    cluster_name: quorate-up
                    config_version: 1
                    transport: knet
                    crypto_cipher: aes256
                    crypto_hash: sha256
                    keyfile: %s
                """.formatted(local.name(), key));
        for (int link = 0; link < links; link++) {
            text.append("""
                        interface {
                            linknumber: %d
                            mcastport: %d
                        }
                    """.formatted(link, firstPort + link));
        }
        text.append("}\n\n").append(clients()).append("nodelist {\n");
        for (LocalNode node : nodes) {
            text.append("    node {\n        name: ").append(node.name());
            text.append("\n        nodeid: ").append(node.id()).append('\n');
            for (int link = 0; link < links; link++) {
                text.append("        ring")
                        .append(link)
                        .append("_addr: ")
                        .append(node.address(link))
                        .append('\n');
            }
            text.append("    }\n");
        }
        text.append("""
                }

                quorum {
                    provider: corosync_votequorum
                }

                # real-time scheduling is for the machine's own cluster
                system {
                    sched_rr: no
                    move_to_root_cgroup: no
                }

                logging {
                    to_stderr: no
                    to_syslog: no
                    to_logfile: yes
                    logfile: %s
                    timestamp: on
                }
                """.formatted(local.log()));
        return text.toString();
    }

    /** Root may be a client of its daemons anyway; others have to be named, for their own cluster file system. */
    private static String clients() {
        long uid = Ids.user();
        return uid <= 0 ? "" : """
                uidgid {
                    uid: %d
                    gid: %d
                }

                """.formatted(uid, Ids.group());
    }
}
