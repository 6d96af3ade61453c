package org.quorate.management.api;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ClusterLogEntriesTest {
    private static final String LOG = """
            {
            "data": [
            {"uid": 3, "time": 1795332922, "pri": 3, "tag": "task", "pid": 7, "node": "pve2", "user": "root@pam", "msg": "no C:\\windows"},
            {"uid": 2, "time": 1795332921, "pri": 4, "tag": "task", "pid": 7, "node": "pve2", "user": "root@pam", "msg": "\\"gr\\u00fcn\\""},
            {"uid": 1, "time": 1795332920, "pri": 6, "tag": "cluster", "pid": 24897, "node": "pve1", "user": "root", "msg": "starting cluster log"}
            ]
            }
            """;

    @Test
    void anEntryHasItsFieldsAndAnId() {
        assertThat(ClusterLogEntries.of(LOG, 50).get(2).toString()).isEqualTo("""
                {"id":"1:pve1","uid":1,"time":1795332920,"pri":6,"tag":"cluster","pid":24897,"node":"pve1","user":"root",\
                "msg":"starting cluster log"}""");
    }

    @Test
    void theNewestComeFirstAndABackslashSpoilsNone() {
        assertThat(ClusterLogEntries.of(LOG, 2).findValuesAsText("msg")).containsExactly("no C:\\windows", "\"grün\"");
    }

    @Test
    void anEmptyLogHasNone() {
        assertThat(ClusterLogEntries.of("{\n\"data\": [\n]\n}\n", 50)).isEmpty();
    }
}
