package org.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.cli.command.ExitCode;

final class SimulateCommandTest {
    @TempDir
    @SuppressWarnings("NullAway.Init") // set by JUnit
    private Path directory;

    @RegisterExtension
    private final CapturedConsole console = new CapturedConsole();

    private String file(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text).toString();
    }

    private String output() {
        String text = console.out();
        console.clear();
        return text;
    }

    @Test
    void showsWhoLosesQuorumWhenTheSwitchDies() throws IOException {
        String scenario = file("switch.scn", "nodes 3\ntotem token: 1000\nat 10s partition 1 | 2,3\nat 30s heal\n");
        Path report = directory.resolve("report.html");

        int status = Main.execute("simulate", "--scenario", scenario, "--report", report.toString());

        assertThat(status).isEqualTo(ExitCode.OK);
        assertThat(output())
                .containsPattern("> partition 1 \\| 2,3\n")
                .containsPattern("node 1 is with 1, QUORUM LOST")
                .containsPattern("nodes 2,3 are with 2,3, still quorate")
                .contains("All invariants held");
        assertThat(Files.readString(report)).contains("<svg", "QUORUM LOST").doesNotContain("http");
    }

    @Test
    void countsTheTimeInWhichAQuorateRingStalled() throws IOException {
        String scenario = file("pause.scn", "at 10s pause 3\nat 12s resume 3\nduration 15s\n");

        assertThat(Main.execute("simulate", "--scenario", scenario)).isEqualTo(ExitCode.OK);
        assertThat(output()).contains("Nobody could write for 2.", "from 10.000 to 12.000, 2.0 s");
        assertThat(Main.execute("simulate", "--scenario", scenario, "--json")).isEqualTo(ExitCode.OK);
        String pause = "{\"from\":10.0,\"to\":12.0}";
        assertThat(output()).containsOnlyOnce(pause).containsSubsequence("\"outages\"", "\"write_outages\"", pause);
    }

    @Test
    void listsOnlyTheFirstOutages() throws IOException {
        StringBuilder script = new StringBuilder("duration 60s\n");
        for (int second = 10; second < 54; second += 2) {
            script.append("at %ds pause 3\nat %ds resume 3\n".formatted(second, second + 1));
        }

        assertThat(Main.execute("simulate", "--scenario", file("pauses.scn", script.toString())))
                .isEqualTo(ExitCode.OK);
        assertThat(output()).contains("from 10.000", "more, which --json lists").doesNotContain("from 52.000");
    }

    @Test
    void aFailedCheckEndsTheRun() throws IOException {
        String scenario = file("check.scn", "at 5s check not quorate 1\n");

        assertThat(Main.execute("simulate", "--scenario", scenario)).isEqualTo(ExitCode.ERROR);
        assertThat(output()).contains("A check in the script failed");
    }

    @Test
    void showsWhereTheServicesOfADeadNodeGo() throws IOException {
        String scenario = file("plug.scn", "at 70s kill 3\n");

        assertThat(Main.execute("simulate", "--ha", "--scenario", scenario)).isEqualTo(ExitCode.OK);
        assertThat(output())
                .contains("recover service 'vm:103' from fenced node 'node3'", "All invariants held")
                .containsPattern("vm:103 +3+\\.+[12]*\n");
    }

    @Test
    void aUnitFailsOverBetweenNodesWithDomainNames() throws IOException {
        StringBuilder text =
                new StringBuilder("totem {\nversion: 2\n}\nquorum {\nprovider: corosync_votequorum\n}\nnodelist {\n");
        for (int id = 1; id <= 3; id++) {
            text.append("node {\nnodeid: %1$d\nname: n%1$d.example\nring0_addr: 10.0.0.%1$d\n}\n".formatted(id));
        }
        String config = file("corosync.conf", text + "}\n");
        String scenario = file("plug.scn", "at 70s kill 1\nduration 230s\n");

        assertThat(Main.execute("simulate", "--ha", "--config", config, "--scenario", scenario))
                .isEqualTo(ExitCode.OK);
        assertThat(console.err()).contains("HA manages no guest on node n1.example");
        assertThat(output()).containsPattern("recover service 'systemd:.*' from fenced node 'n1.example'");
    }

    @Test
    void aScriptIsComparedWithProxmox() throws IOException {
        String scenario = file("outage.scn", "ha leases\nat 40s cut\nat 50s heal\nduration 60s\n");

        assertThat(Main.execute("simulate", "--ha", "--differential", "--scenario", scenario))
                .isEqualTo(ExitCode.OK);
        assertThat(output()).contains("Quorate did no more harm than Proxmox's policy");
    }

    @Test
    void aComparisonNeedsHa() {
        assertThat(Main.execute("simulate", "--differential")).isEqualTo(ExitCode.USAGE);
        assertThat(console.err()).contains("needs --ha or a script with a service");
    }

    @Test
    void haTakesOnlyItsOwnRandomFaults() {
        assertThat(Main.execute("simulate", "--ha", "--faults", "network")).isEqualTo(ExitCode.USAGE);
        assertThat(console.err()).contains("with --ha, --faults takes none or all");
    }

    @Test
    void theOptionsOfAConfigurationCount() throws IOException {
        String config = file("corosync.conf", """
                totem {
                  version: 2
                  transport: knet
                  token: 1000
                }
                quorum {
                  provider: corosync_votequorum
                  two_node: 1
                }
                nodelist {
                  node {
                    nodeid: 1
                    name: alpha
                    ring0_addr: alpha.example
                  }
                  node {
                    nodeid: 7
                    name: beta
                    ring0_addr: 10.0.0.7
                  }
                }
                """);
        String scenario = file("cut.scn", "at 10s partition 1 | 7\n");

        assertThat(Main.execute("simulate", "--config", config, "--scenario", scenario))
                .isEqualTo(ExitCode.OK);
        assertThat(output())
                .contains("alpha (node 1) is with 1, still quorate", "beta (node 7) is with 7, still quorate");
    }

    @Test
    void equalSeedsPrintTheSame() {
        String[] command = {
            "simulate",
            "--nodes",
            "3",
            "--seed",
            "4",
            "--duration",
            "8s",
            "--faults",
            "all",
            "--traffic",
            "mixed",
            "--json"
        };
        assertThat(Main.execute(command)).isEqualTo(ExitCode.OK);
        String first = output();
        assertThat(Main.execute(command)).isEqualTo(ExitCode.OK);
        assertThat(output())
                .isEqualTo(first)
                .startsWith("{\"schema\":\"quorate.simulation\",\"version\":1,\"seed\":4,");
    }

    @Test
    void fileSystemsAreSimulatedIfAskedFor() throws IOException {
        String scenario = file("files.scn", "nodes 3\nfiles 1\nat 5s files 2 killed\nduration 8s\n");

        assertThat(Main.execute("simulate", "--scenario", scenario)).isEqualTo(ExitCode.OK);

        assertThat(output())
                .contains("> files 2 killed")
                .containsPattern("Files: [0-9]+ changes requested, [1-9][0-9]* completed");
    }

    @Test
    void badInputIsNamedWithItsPlace() throws IOException {
        String scenario = file("bad.scn", "nodes 2\nat 1s kill 3\n");

        assertThat(Main.execute("simulate", "--scenario", scenario)).isEqualTo(ExitCode.ERROR);
        assertThat(console.err())
                .isEqualTo("quorate: " + scenario + ":2:12: there is no node '3'; the cluster has 1, 2\n");
        console.clear();

        assertThat(Main.execute("simulate", "--faults", "some")).isEqualTo(ExitCode.USAGE);
        assertThat(console.err()).contains("--faults takes one of none, network, nodes, all, files, not 'some'");
        console.clear();

        assertThat(Main.execute("simulate", "--config", file("c.conf", "totem {\n  version: 2\n}\n")))
                .isEqualTo(ExitCode.ERROR);
        assertThat(console.err()).contains("c.conf has no nodelist");
    }
}
