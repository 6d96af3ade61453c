package org.quorate.cli.pvesh;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.management.peer.ApiJson;

class PveshTest {
    private static final String DATA =
            "[{\"id\":\"cluster\",\"quorate\":1},{\"id\":\"node/a\\u001b\",\"ip\":\"10.0.0.1\"}]";

    private final List<String> requests = new ArrayList<>();

    private String run(int status, String line) {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(printed, true, UTF_8);
        Pvesh.Api api = (method, path, parameters) -> {
            requests.add(method + ' ' + path + ' ' + parameters);
            return ApiJson.parse(DATA.getBytes(UTF_8));
        };
        assertThat(new Pvesh(api, out, out).run(List.of(line.split(" ")))).isEqualTo(status);
        return printed.toString(UTF_8);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "get cluster/resources --type vm --output=json",
                "get /cluster/resources --output-format json -type=vm",
                "--noborder get -o json /cluster/resources --type vm"
            })
    void scriptsGetTheDataAsJson(String line) {
        assertThat(run(0, line)).isEqualToIgnoringCase(DATA + '\n');
        assertThat(requests).containsExactly("GET /cluster/resources {type=vm}");
    }

    @ParameterizedTest
    @CsvSource({
        "create /cluster/ha/resources --sid vm:100, POST /cluster/ha/resources {sid=vm:100}",
        "set /cluster/ha/resources/vm:100 --state stopped, PUT /cluster/ha/resources/vm:100 {state=stopped}",
        "delete --purge /cluster/ha/resources/100, DELETE /cluster/ha/resources/100 {purge=1}",
        "delete /cluster/ha/resources/100 --purge no, DELETE /cluster/ha/resources/100 {purge=no}",
        "set /cluster/ha/resources/100 --comment=-x, PUT /cluster/ha/resources/100 {comment=-x}",
        "delete quorate/ha/nodes/a/maintenance, DELETE /quorate/ha/nodes/a/maintenance {}"
    })
    void itChangesHa(String line, String request) {
        String _ = run(0, line);
        assertThat(requests).containsExactly(request);
    }

    @Test
    void peopleGetATable() {
        assertThat(run(0, "get /cluster/status"))
                .isEqualTo("id       ip        quorate\ncluster            1\nnode/a?  10.0.0.1\n");
    }

    @ParameterizedTest
    @CsvSource({
        "delete /cluster/config/nodes/a, use pvecm",
        "create /quorate/ha/shutdown --timeout, lacks its value",
        "set /quorate/ha/fence-devices/a --password --delay 5, --password=VALUE",
        "get, and one path",
        "ls /, and one path",
        "get / --output yaml, not 'yaml'"
    })
    void whatItCannotDoIsRefusedWithAdvice(String line, String advice) {
        assertThat(run(255, line)).contains(advice);
        assertThat(requests).isEmpty();
    }
}
