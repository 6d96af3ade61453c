package org.quorate.management.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.quorate.host.Subprocess;
import org.quorate.management.OperationException;
import org.quorate.management.keys.LoginTickets;
import org.quorate.management.peer.ApiJson;
import org.quorate.management.rolling.RollingJob;
import org.quorate.management.spi.ProgramRunner;

/** The programs that the operations run on a simulated machine. Any other fails the test. */
record FakeProgramRunner(FakeNode node) implements ProgramRunner {
    private static final Path PUBLIC_KEY = Path.of("/root/.ssh/id_rsa.pub");
    private static final Path AUTHORIZED = Path.of("/root/.ssh/authorized_keys");
    private static final int SSH_FAILED = 255;

    @Override
    public Subprocess.ProcessResult run(byte[] input, List<String> words) throws IOException {
        switch (words.getFirst()) {
            case "systemctl" -> {
                String answer = node.units.answers.get(words.get(1) + ' ' + words.getLast());
                if (answer != null) {
                    return exit(0, answer + '\n');
                }
                if (words.contains("is-active") && words.contains(FakeHaManager.UNIT)) {
                    return exit(node.ha.name().isEmpty() ? 3 : 0, "");
                }
                if (words.contains("is-active")) {
                    return words.contains(RollingJob.UNIT) && node.jobs.isRunning()
                            ? exit(0, "active\n")
                            : exit(3, "inactive\n");
                }
                if (words.contains("--property=MainPID")) {
                    return exit(0, node.jobs.mainPids.getOrDefault(words.getLast(), 0) + "\n");
                }
                if (words.contains("--")) {
                    return exit(
                            0,
                            node.jobs.properties(words.get(2), words.subList(words.indexOf("--") + 1, words.size())));
                }
                if (words.contains("is-system-running")) {
                    return exit(0, "running\n");
                }
                return exit(node.units.systemctl(words.subList(1, words.size())) ? 0 : 1, "");
            }
            case "sh" -> {
                return shell(words.getLast(), input);
            }
            case "ssh" -> {
                FakeNode target = node.cluster.reachable(words.get(words.size() - 2));
                return target != null && isAuthorizedAt(target)
                        ? new FakeProgramRunner(target).shell(words.getLast(), input)
                        : exit(SSH_FAILED, "");
            }
            case "pvecm" -> {
                return words.get(1).equals("apiver") ? exit(0, "1") : api(words, input);
            }
            case "systemd-run" -> {
                if (words.contains("--wait")) {
                    return exit(node.jobs.check(node.files.content(Path.of(words.getLast()))) ? 0 : 1, "");
                }
                node.jobs.launch(words.getLast());
            }
            case "timeout" -> {
                return node.cluster.ceph.run(words.subList(3, words.size()));
            }
            case "/usr/sbin/drbdsetup" -> {
                return exit(0, node.files.content(Path.of(words.getFirst())));
            }
            case "tail" -> {
                return exit(0, node.files.content(Path.of(words.getLast())));
            }
            case "hostname" -> node.hostName = words.getLast();
            case "rm" -> node.files.deleteTree(Path.of(words.getLast()));
            case "sync" -> {
                // The simulated disk has no cache.
            }
            case "ssh-keygen" -> {
                String privateKey = "private key of " + node.label;
                String publicKey = "ssh-rsa AAAA" + node.label + " root@" + node.hostName + '\n';
                if (words.contains("-y")) {
                    return node.files.content(Path.of(words.getLast())).startsWith(privateKey)
                            ? exit(0, publicKey)
                            : exit(SSH_FAILED, "");
                }
                node.put(words.getLast(), privateKey);
                node.put(words.getLast() + ".pub", publicKey);
            }
            default -> throw new AssertionError(words + " is not simulated");
        }
        return exit(0, "");
    }

    private Subprocess.ProcessResult shell(String line, byte[] input) throws IOException {
        if (line.startsWith("if test -e ")) {
            return exit(0, node.files.exists(Path.of(line.split("[ ;]", -1)[3])) ? "yes\n" : "");
        }
        Subprocess.ProcessResult last = exit(0, "");
        for (String command : line.replace("'", "").split(" && ", -1)) {
            last = last.status() == 0 ? run(input, List.of(command.split(" "))) : last;
        }
        return last;
    }

    private Subprocess.ProcessResult api(List<String> words, byte[] input) {
        FakeProcess process = new FakeProcess(node, FakeProcess.Role.REMOTE_COMMAND);
        ObjectNode answer;
        try {
            process.managedHost.etcPve().requireMount();
            JsonNode data = process.api()
                    .answer(LoginTickets.ROOT, words.get(2), words.get(3), ApiJson.texts(ApiJson.parse(input)));
            answer = ApiJson.success(data).put("status", 200);
        } catch (IOException e) {
            answer = ApiJson.failure(OperationException.of(e))
                    .put("status", OperationException.of(e).kind().httpStatus());
        } catch (FakeProcess.Killed killed) {
            return exit(SSH_FAILED, "");
        }
        return exit(0, answer.toString());
    }

    private boolean isAuthorizedAt(FakeNode target) {
        String key = node.files.content(PUBLIC_KEY).split(" ", -1)[1] + ' ';
        return (target.files.content(AUTHORIZED) + target.files.content(Path.of(AUTHORIZED + "2"))).contains(key);
    }

    @Override
    public int runAtTerminal(List<String> words) throws IOException {
        assertThat(words.getFirst()).isEqualTo("ssh-copy-id");
        String host = words.getLast().substring("root@".length());
        FakeNode target = node.cluster.reachable(host);
        if (target != null && !isAuthorizedAt(target)) {
            target.files.write(AUTHORIZED, target.files.content(AUTHORIZED) + node.files.content(PUBLIC_KEY));
        }
        return target != null || host.equals(FakeCluster.QNETD) ? 0 : 1;
    }

    @Override
    public int runIntoGzip(List<String> words, Path file) throws IOException {
        node.files.write(file, "the output of " + words.getFirst());
        return 0;
    }

    static Subprocess.ProcessResult exit(int status, String output) {
        return new Subprocess.ProcessResult(status, output.getBytes(UTF_8), "");
    }
}
