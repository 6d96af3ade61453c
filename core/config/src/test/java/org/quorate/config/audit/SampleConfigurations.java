package org.quorate.config.audit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.quorate.config.replay.RecordedHost;

/** Sample files for the machine of the recorded cases, which is node1. */
final class SampleConfigurations {
    static final String PATH = "/etc/corosync/corosync.conf";

    /** A file without errors or warnings. */
    static final String GOOD = """
            totem {
                version: 2
                cluster_name: lab
                config_version: 4
                secauth: on
            }
            nodelist {
                node {
                    name: node1
                    nodeid: 1
                    ring0_addr: 10.20.0.1
                }
                node {
                    name: node2
                    nodeid: 2
                    ring0_addr: 10.20.0.2
                }
                node {
                    name: node3
                    nodeid: 3
                    ring0_addr: 10.20.0.3
                }
            }
            quorum {
                provider: corosync_votequorum
            }
            """;

    private SampleConfigurations() {}

    static RecordedHost machineWith(String content) {
        RecordedHost host = RecordedHost.node1("node1");
        host.addFile(PATH, content.getBytes(UTF_8));
        host.addFile("/etc/corosync/authkey", new byte[256]);
        return host;
    }

    /**
     * Returns an edited copy of the good file.
     *
     * @param pairs the texts to replace in {@link #GOOD}, each followed by its replacement
     */
    static String edited(String... pairs) {
        String text = GOOD;
        for (int i = 0; i < pairs.length; i += 2) {
            assertThat(text).contains(pairs[i]);
            text = text.replace(pairs[i], pairs[i + 1]);
        }
        return text;
    }
}
