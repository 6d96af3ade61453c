package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A host beside the machines that runs {@code ansible-playbook} over SSH, serves signed apt repositories, and receives
 * webhooks. {@code -Dinterop.ansible} names another {@code ansible-playbook} than Debian's.
 */
final class AnsibleController implements Closeable {
    static final Path SOURCES = Path.of("../../ansible").toAbsolutePath().normalize();
    static final String PROGRAM = System.getProperty("interop.ansible", "/usr/bin/ansible-playbook");

    private static final int RUN_SECONDS = 900;
    private static final String SERVER = """
            import http.server
            class Handler(http.server.SimpleHTTPRequestHandler):
                def do_POST(self):
                    body = self.rfile.read(int(self.headers["Content-Length"])).decode()
                    with open("../posts", "a") as posts:
                        print(self.path, self.headers["X-Token"], body, file=posts)
                    self.send_response(204)
                    self.end_headers()
            http.server.ThreadingHTTPServer(("", 80), Handler).serve_forever()
            """;

    private final TestNetworkNamespace network;
    private final Path directory;
    private final Process server;

    AnsibleController(MachinePool pool, Path directory) throws IOException {
        this.directory = directory;
        network = pool.addClient();
        shell("mkdir -m 700 sockets www; ssh-keygen -q -t ed25519 -N '' -f id");
        Files.writeString(directory.resolve("ssh_config"), """
                IdentityFile %1$s/id
                UserKnownHostsFile %1$s/known_hosts
                StrictHostKeyChecking yes
                """.formatted(directory));
        Files.writeString(directory.resolve("ansible.cfg"), """
                [defaults]
                roles_path = %2$s/roles
                [ssh_connection]
                ssh_args = -F %1$s/ssh_config -o ControlMaster=auto -o ControlPersist=60s
                control_path_dir = %1$s/sockets
                """.formatted(directory, SOURCES));
        for (BootedMachine machine : pool.all()) {
            admit(machine);
        }
        server = new ProcessBuilder(network.inside(List.of("/usr/bin/python3", "-c", SERVER)))
                .directory(directory.resolve("www").toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("server.log").toFile())
                .start();
        pool.machine(1).await("curl -fs " + url(""));
    }

    /** Exchanges SSH keys with a new machine. It has no way to Debian's mirror, and has the dependencies already. */
    void admit(BootedMachine machine) throws IOException {
        machine.output(": >/etc/apt/sources.list; mkdir -p -m 700 /root/.ssh; echo '"
                + Files.readString(directory.resolve("id.pub")).strip() + "' >/root/.ssh/authorized_keys");
        Files.writeString(
                directory.resolve(machine + ".host"),
                machine.address(0) + ' ' + machine.output("cat /etc/ssh/ssh_host_rsa_key.pub"));
        shell("cat *.host >known_hosts");
    }

    String url(String path) {
        return "http://" + network.address(0) + '/' + path;
    }

    /** Serves the package as a repository with a key of its own, from the directory {@code www/NAME}. */
    void publish(String name, Path debianPackage) {
        ReleaseDirectory.publish(debianPackage, directory.resolve("www").resolve(name));
    }

    /** Runs a script in the controller's directory. */
    String shell(String script) {
        String packaging = "PACKAGING=" + JavaCommand.SOURCES.resolve("packaging");
        return ExternalCommand.of("env", "-C", directory.toString(), packaging, "sh", "-ec", script)
                .output();
    }

    /** Writes the inventory, with the repository {@code good} and its key. The variables are further lines of YAML. */
    void inventory(List<BootedMachine> nodes, List<BootedMachine> qnetd, String variables) throws IOException {
        Files.writeString(directory.resolve("inventory.yml"), """
                all:
                  children:
                    quorate_nodes: {hosts: {%s}}
                    quorate_qnetd: {hosts: {%s}}
                  vars:
                    ansible_user: root
                    quorate_cluster_name: testcluster
                    quorate_repository_url: %s
                    quorate_repository_key: "{{ inventory_dir }}/www/good/quorate.asc"
                %s""".formatted(
                        hosts(nodes), hosts(qnetd), url("good"), variables.indent(4)));
    }

    private static String hosts(List<BootedMachine> machines) {
        return machines.stream()
                .map(machine -> "%1$s: {ansible_host: %2$s, quorate_links: [%2$s, %3$s]}"
                        .formatted(machine, machine.address(0), machine.address(1)))
                .collect(Collectors.joining(", "));
    }

    /** Runs the example playbook, which must succeed, and returns its output. */
    String play(String... options) {
        return run(SOURCES.resolve("site.yml"), true, options);
    }

    /** Runs the example playbook with {@code serial: 1}. */
    String playHostByHost() {
        shell("sed '/^  hosts:/a\\  serial: 1' '" + SOURCES + "/site.yml' >serial.yml");
        return run(directory.resolve("serial.yml"), true);
    }

    /** Runs the example playbook, which must fail, and returns its output. */
    String refused(String... options) {
        return run(SOURCES.resolve("site.yml"), false, options);
    }

    private String run(Path playbook, boolean mustSucceed, String... options) {
        List<String> words = new ArrayList<>(List.of(
                "env",
                "-i",
                "-C",
                directory.toString(),
                "HOME=" + directory,
                "PATH=/usr/bin",
                "LC_ALL=C.UTF-8",
                PROGRAM,
                "--inventory=inventory.yml",
                playbook.toString()));
        words.addAll(List.of(options));
        ExternalCommand.Outcome outcome = new ExternalCommand(network.inside(words)).run(RUN_SECONDS);
        // An open connection would outlive the test, and would still reach a machine whose sshd it has stopped.
        shell("for socket in sockets/*; do ssh -F none -S \"$socket\" -O exit any || :; done");
        String output = outcome.stdout() + outcome.stderr();
        assertThat(outcome.exit()).as(output).isNotNegative().matches(exit -> (exit == 0) == mustSucceed);
        assertThat(output).doesNotContain("DEPRECATION", "undefined variable");
        return output;
    }

    @Override
    public void close() {
        server.destroyForcibly().onExit().join();
    }
}
