package org.quorate.qdevice.daemons.certificates;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.quorate.host.SshCommand;
import org.quorate.host.SshCommand.HostKeyPolicy;
import org.quorate.host.Subprocess;
import org.quorate.qdevice.QdeviceStatusTextBuilder;

/**
 * Distributes certificates as corosync-qdevice's tools and pvecm do, over root's ssh to the qnetd host and to each node
 * (spec 80 §5.4, spec 70 §1.12). Either side may run corosync's programs instead of Quorate's.
 */
public record SshCertificateSetup(
        String cluster, RemoteHost server, List<RemoteHost> nodes, Consumer<String> progress) {
    /**
     * A machine on which commands are run.
     *
     * @param ssh the command prefix that runs a line there; {@code sh -c} for this machine
     */
    public record RemoteHost(String name, List<String> ssh) {
        public static RemoteHost at(String host) {
            return new RemoteHost(host, SshCommand.asRoot(HostKeyPolicy.ASK, 10).to(host));
        }

        /** Runs a shell command line on the machine and returns its output. */
        public byte[] run(String line, byte[] input) throws IOException {
            Subprocess.ProcessResult processResult = Subprocess.run(
                    new ProcessBuilder(
                            Stream.concat(ssh.stream(), Stream.of(line)).toList()),
                    input);
            if (processResult.status() != 0) {
                throw new IOException("command '" + line + "' on " + name + " failed: exit code "
                        + processResult.status() + '\n' + processResult.errors());
            }
            return processResult.output();
        }

        public byte[] run(String line) throws IOException {
            return run(line, new byte[0]);
        }

        public boolean has(Path path) throws IOException {
            return run("if test -e " + quoted(path) + "; then echo yes; fi").length > 0;
        }

        byte[] read(Path file) throws IOException {
            return run("cat " + quoted(file));
        }

        /**
         * Runs a command on a temporary file with this content. Only root can read the file, and its name cannot be
         * guessed.
         */
        byte[] runOnFile(String line, byte[] content) throws IOException {
            return run("f=$(mktemp) && trap 'rm -f $f' EXIT && cat >$f && " + line + " -c $f", content);
        }
    }

    private static final String ON_NODE = "corosync-qdevice-net-certutil";

    /** Runs the setup. No node may have a certificate store yet. */
    public void run() throws IOException {
        Path exported = QnetdCertificateAuthority.USUAL.store().file(QnetdCertificateAuthority.EXPORTED);
        RemoteHost first = nodes.getFirst();
        heading("initializing qnetd server");
        show("", server.run("test -e " + exported + " || corosync-qnetd-certutil -i"));
        heading("copying CA cert and initializing on all nodes");
        onEach(nodes, "-i", server.read(exported));
        heading("generating cert request");
        show("", first.run(ON_NODE + " -r -n " + quoted(cluster)));
        heading("copying exported cert request to qnetd server");
        byte[] request = first.read(QdeviceCertificateStore.USUAL.store().file(QdeviceCertificateStore.REQUEST));
        heading("sign and export cluster cert");
        show("", server.runOnFile("corosync-qnetd-certutil -s -n " + quoted(cluster), request));
        heading("copy exported CRT");
        byte[] certificate = server.read(QnetdCertificateAuthority.USUAL.certificateOf(cluster));
        heading("import certificate");
        show("", first.runOnFile(ON_NODE + " -M", certificate));
        heading("copy and import pk12 cert to all nodes");
        onEach(
                nodes.subList(1, nodes.size()),
                "-m",
                first.read(QdeviceCertificateStore.USUAL.store().file(QdeviceCertificateStore.IDENTITY)));
    }

    private void onEach(List<RemoteHost> some, String option, byte[] file) throws IOException {
        for (RemoteHost node : some) {
            show("node '" + node.name + "': ", node.runOnFile(ON_NODE + ' ' + option, file));
        }
    }

    public void heading(String text) {
        progress.accept("\nINFO: " + text);
    }

    private void show(String prefix, byte[] output) {
        new String(output, UTF_8)
                .lines()
                .forEach(line -> progress.accept(prefix + QdeviceStatusTextBuilder.printable(line)));
    }

    private static String quoted(Object word) {
        return "'" + word.toString().replace("'", "'\\''") + "'";
    }
}
