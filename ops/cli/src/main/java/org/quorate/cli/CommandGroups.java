package org.quorate.cli;

import java.util.List;

/** The list of commands in {@code quorate --help}, grouped by what each command acts on. */
final class CommandGroups {
    /** A heading and the commands below it. */
    record Group(String heading, List<Entry> entries) {}

    /** A command with a summary that is short enough for a terminal of 80 columns. */
    record Entry(String name, String summary) {}

    private static final Group NODE = new Group(
            "Commands for this node",
            List.of(
                    new Entry("status", "Show quorum, votes and members"),
                    new Entry("links", "Show the state of the links"),
                    new Entry("config", "Show, check or compare corosync.conf; advise timeouts"),
                    new Entry("firewall", "Print or apply firewall rules for the cluster's ports"),
                    new Entry("daemon", "Run the cluster daemon (corosync)"),
                    new Entry("pmxcfs", "Run the cluster file system (/etc/pve)"),
                    new Entry("api", "Run the HTTPS service (quorate-api, port 8006)"),
                    new Entry("ha", "Run the HA manager (quorate-ha)"),
                    new Entry("watchdog-mux", "Run the HA manager's guard, which feeds the watchdog"),
                    new Entry("quorumtool", "* Show quorum, or set votes"),
                    new Entry("cfgtool", "* Show links, or reload or stop corosync"),
                    new Entry("cmapctl", "* Read and change the configuration map"),
                    new Entry("cpgtool", "* List process groups"),
                    new Entry("keygen", "* Create an authkey"),
                    new Entry("notifyd", "* Report cluster events"),
                    new Entry("blackbox", "* Show the daemon's most recent activity"),
                    new Entry("qdevice", "* Run the QDevice daemon"),
                    new Entry("qdevice-tool", "* Show or stop the QDevice daemon"),
                    new Entry("qdevice-net-certutil", "* Manage the QDevice's certificates"),
                    new Entry("qnetd", "* Run the QDevice server"),
                    new Entry("qnetd-tool", "* Show or stop the QDevice server"),
                    new Entry("qnetd-certutil", "* Manage the QDevice server's certificates"),
                    new Entry("version", "Print the version"),
                    new Entry("help", "Show the help of a command")));

    private static final Group CLUSTER = new Group(
            "Commands for the cluster",
            List.of(
                    new Entry("doctor", "Diagnose problems and suggest fixes"),
                    new Entry("explain", "Explain a finding code of the doctor"),
                    new Entry("history", "Show the events of all nodes in one timeline"),
                    new Entry("report", "Write an archive for a bug report"),
                    new Entry("dashboard", "Serve a read-only dashboard and metrics over HTTP"),
                    new Entry("alerts", "Send alerts by mail, webhook or command"),
                    new Entry("fs", "Read, change, back up and restore /etc/pve"),
                    new Entry("pvecm", "Create a cluster; add and remove nodes and links"),
                    new Entry("ha-manager", "Manage highly available services"),
                    new Entry("rolling", "Restart, reboot or upgrade one node at a time"),
                    new Entry("pvesh", "Read the REST API; change HA and API tokens")));

    private static final Group LOCAL_CLUSTER = new Group(
            "Commands for the local test cluster (they never affect a real node)",
            List.of(
                    new Entry("up", "Start a local test cluster on this machine"),
                    new Entry("down", "Stop and remove the local test cluster"),
                    new Entry("start", "Start a node of the local test cluster"),
                    new Entry("stop", "Stop a node of the local test cluster"),
                    new Entry("kill", "Kill a node of the local test cluster"),
                    new Entry("logs", "Print the log of a node of the local test cluster"),
                    new Entry("partition", "Simulate a network partition"),
                    new Entry("heal", "End all simulated partitions"),
                    new Entry("exec", "Run a corosync client against one test node")));

    private static final Group DEVELOPERS = new Group(
            "Commands for developers",
            List.of(
                    new Entry("simulate", "Simulate faults in a cluster, in virtual time"),
                    new Entry("record", "Save a node's flight recorder to a file"),
                    new Entry("replay", "Replay a recording and compare the outputs"),
                    new Entry("build", "Compile Quorate (source tree only)"),
                    new Entry("train", "Record the AOT caches (source tree only)"),
                    new Entry("package", "Build the .deb and the tarball (source tree only)")));

    static final List<Group> ALL = List.of(NODE, CLUSTER, LOCAL_CLUSTER, DEVELOPERS);

    private CommandGroups() {}

    /** Returns the section of the help that lists all commands. */
    static String text() {
        StringBuilder text = new StringBuilder();
        for (Group group : ALL) {
            text.append('\n').append(group.heading()).append(":\n");
            group.entries().forEach(entry -> text.append("  %-20s  %s\n".formatted(entry.name(), entry.summary())));
        }
        return text.toString();
    }
}
