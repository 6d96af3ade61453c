package org.quorate.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Performs every HA action of the dashboard in Chromium, against three machines. ha-manager on another node and the
 * services' own log show the effects. Screenshots are saved in target/dashboard.
 */
@Tag("soak")
@SuppressWarnings("NullAway.Init") // The browser needs the network of a machine.
class HaDashboardTest extends HaLeaseTestBase {
    private static final String UNIT = "app1.service";
    private static final String SID = "systemd:" + UNIT;
    private static final String ROW = "[data-service='" + SID + "'] ";
    private static final String ARMING = "[data-key=arming]";
    private static final String TAB = "\uE004";
    private static final String ENTER = "\uE007";
    private static final String ESCAPE = "\uE00C";

    private Browser browser;
    private String readOnlyToken;

    @Test
    @MachineTestStep(from = "fiveUnits")
    void everyActionWorksAfterALoginAndOnlyThen() throws IOException {
        Browser.missing().ifPresent(Assumptions::abort);
        configure();
        try (Browser started = new Browser(one.network().inside(List.of()))) {
            browser = started;
            browser.open("https://127.0.0.1:8006/");
            browser.await("#services[data-level=ok]", "All 3 running");
            browser.await("#next", "Needs a login");
            logInAndStopByKeyboard();
            browser.type("#rules-section > summary", ENTER);
            browser.type("#failover-section > summary", ENTER);
            browser.await(".rules", "on different nodes");
            assertThat(browser.evaluate("document.cookie").asText()).isEmpty();
            act(ROW + "[data-key=state]", "Start", "", SID + ": start on");
            awaitRunningOn(nodeOf(UNIT));
            moveOnAPhone();
            maintainAnotherNode();
            disarmAndArm();
            clearAnError();
            assertThat(browser.complaints()).noneMatch(line -> line.contains("Uncaught"));
        }
        assertNoReset();
    }

    private void confirm() {
        browser.click("#act-confirm");
        awaitDialog("done", "The request is stored");
        browser.click("#act [data-close]");
    }

    private void configure() throws IOException {
        List<String> sids =
                UNITS.stream().limit(3).map(unit -> "systemd:" + unit).toList();
        nodes().forEach(node -> node.output(
                "sed -i '/^ExecStart=/i ExecStartPre=/bin/sh -c \"! cat /run/fault 2>/dev/null\"' /etc/systemd/system/"
                        + UNIT + " && systemctl daemon-reload"));
        sids.forEach(sid -> one.output("ha-manager add " + sid + " --max_restart 0"));
        one.output("ha-manager rules add resource-affinity apart --affinity negative --resources " + sids.get(1) + ','
                + sids.get(2));
        String created = one.output("pvesh create /access/users/root@pam/token/watch --output-format json");
        readOnlyToken = "PVEAPIToken=root@pam!watch="
                + new ObjectMapper().readTree(created).path("value").asText();
        one.await("curl -fsk -H 'Authorization: " + readOnlyToken
                + "' https://127.0.0.1:8006/api2/json/cluster/ha/rules");
        awaitStarted(sids, nodes());
    }

    private void logInAndStopByKeyboard() throws IOException {
        String button = ROW + "[data-key=state]";
        browser.type(button, ENTER);
        browser.await("#login[open]", "Log in");
        browser.press("wrong" + ENTER);
        browser.await("#login-failure", "failure");
        browser.press(BootedMachine.PASSWORD + ENTER);
        awaitDialog("plan", SID + ": stop on " + nodeOf(UNIT));
        assertOthersAreRefused(button, "");

        // The service moves behind the open dialog, which keeps its focus and its outdated plan.
        BootedMachine target = nodeOf(UNIT).equals(two) ? one : two;
        three.output("ha-manager relocate " + SID + ' ' + target);
        awaitRunningOn(target);
        browser.press(TAB + ENTER);
        awaitDialog("refused", "nothing was done");
        assertThat(three.output("ha-manager config")).doesNotContain("state stopped");
        browser.press(TAB + ENTER);
        awaitDialog("plan", SID + ": stop on " + target);
        screenshot("preview");
        browser.press(TAB + ENTER);
        awaitDialog("done", "The request is stored");
        browser.press(ESCAPE);

        awaitStatus(SID + " (" + target + ", stopped)");
        assertThat(target.run("systemctl is-active " + UNIT).succeeded()).isFalse();
        browser.await(button + ":focus", "Start");
        browser.await("#services", "1 stopped or ignored");
    }

    private void moveOnAPhone() throws IOException {
        browser.resize(Browser.Screen.TALL_PHONE);
        browser.preferDark(true);
        act(ROW + "[data-key=move]", "Move", three.toString(), SID + ": move from " + nodeOf(UNIT) + " to " + three);
        awaitRunningOn(three);
        browser.type(ROW + "summary", ENTER);
        browser.await(ROW + ".story", three.toString());
        screenshot("phone");
        assertThat(browser.evaluate("document.documentElement.scrollWidth").asInt())
                .isEqualTo(Browser.Screen.TALL_PHONE.width);
        browser.type(ROW + "summary", ENTER);
        browser.resize(Browser.Screen.WIDE);
        browser.preferDark(false);
    }

    private void maintainAnotherNode() throws IOException {
        String card = "[data-ha-node=" + three + "] ";
        browser.await(card + ".loss", SID + " → pvhp");
        screenshot("healthy");
        act(card + "button", "Maintenance", "", SID + ": move from " + three);
        awaitStarted(UNITS.stream().limit(3).map(unit -> "systemd:" + unit).toList(), List.of(one, two));
        awaitStatus("lrm " + three + " (maintenance");
        act(card + "button", "End maintenance", "", " to " + three);
        awaitRunningOn(three);
        browser.await("#services", "All 3 running");
    }

    private void disarmAndArm() throws IOException {
        String instance = log.latest(UNIT).orElseThrow().instance();
        act(ARMING, "Disarm HA", "freeze", "NO service is recovered");
        awaitStatus("fencing disarmed");
        browser.await("#services", "Not monitored");
        browser.await("#next", "A failover may fail");
        act(ARMING, "Arm HA", "", "HA recovers services again");
        awaitStatus("fencing armed");
        awaitRunningOn(three);
        assertThat(log.latest(UNIT).orElseThrow().instance()).isEqualTo(instance);
    }

    private void clearAnError() throws IOException {
        one.output("ha-manager set " + SID + " --max_relocate 0");
        nodes().forEach(node -> node.output("echo '<b>no database</b>' >/run/fault"));
        three.output("systemctl kill -s KILL " + UNIT);
        browser.await("#services[data-level=failure]", SID + " (error)");
        browser.type(ROW + "summary", ENTER);
        screenshot("error");
        // The manager retries by itself, so the fault stays until the master has counted the request.
        act(ROW + "[data-key=cleanup]", "Clear error", "", "forget the failures");
        master().await("journalctl -u quorate-ha | grep -F 'got crm command: cleanup " + SID + "'");
        nodes().forEach(node -> node.output("rm /run/fault"));
        browser.await("#services", "All 3 running");
        awaitRunningOn(nodeOf(UNIT));
    }

    /** Performs an action with the mouse, and compares its preview with the dry run of the command that it names. */
    private void act(String button, String label, String choice, String effect) throws IOException {
        browser.await(button, label);
        browser.click(button);
        if (!choice.isEmpty()) {
            browser.click("#act [value=" + choice + ']');
            screenshot("choice-" + choice);
            browser.click("#act-confirm");
        }
        awaitDialog("plan", effect);
        String command = browser.text("#act code");
        String preview = browser.text("#act ul");
        note("  " + command + ": " + preview.lines().toList());
        assertThat(two.output(command + " --dry-run").lines().skip(1).map(String::strip))
                .containsExactlyElementsOf(preview.lines()
                        .filter(line -> line.startsWith("systemd:"))
                        .toList());
        assertOthersAreRefused(button, choice);
        if (!browser.text("#act .danger").isEmpty()) {
            screenshot("question");
            browser.click("#act [type=checkbox]");
        }
        confirm();
        two.await("grep -F 'dashboard action by root@pam from 127.0.0.1: " + command + "' /etc/pve/.clusterlog");
    }

    /** Repeats the request of a button with three kinds of credentials, and the seal of root's preview. */
    private void assertOthersAreRefused(String button, String choice) {
        String script = """
                (async ({act, parameters, choice}, chosen, token) => {
                  const values = {...parameters, ...choice && {[choice.name]: chosen}};
                  const {credentials, post} = await import('./login.js');
                  const {Authorization} = credentials();
                  const {seal} = await post(`/quorate/acts/${act}`, values);
                  const statuses = [];
                  for (const sender of [{}, {headers: {Authorization: token}}, {headers: {Authorization}}]) {
                    for (const form of [values, {...values, seal, yes: 1}]) {
                      const request = {...sender, method: 'POST', body: new URLSearchParams(form)};
                      statuses.push((await fetch(`api2/json/quorate/acts/${act}`, request)).status);
                    }
                  }
                  return statuses;
                })(JSON.parse(document.querySelector("%s").dataset.request), '%s', '%s')""".formatted(button, choice, readOnlyToken);
        String actions = "grep -c 'dashboard action' /etc/pve/.clusterlog";
        String before = one.run(actions).stdout();
        assertThat(browser.evaluate(script).toString())
                .as("preview and confirmation without a login, with a read-only token, and without the CSRF token")
                .isEqualTo("[401,401,401,401,401,401]");
        assertThat(one.run(actions).stdout()).isEqualTo(before);
    }

    private void awaitDialog(String state, String text) {
        browser.await("#act[open]:not([data-state=waiting])", "");
        assertThat(browser.text("#act[data-state=" + state + ']'))
                .as(browser.text("#act"))
                .contains(text);
    }

    private void awaitStatus(String text) {
        awaitHa(
                "ha-manager to show " + text,
                () -> two.output("ha-manager status").contains(text));
    }

    private void awaitRunningOn(BootedMachine node) {
        browser.await(ROW + ".place", node.toString());
        browser.await(ROW + ".state:has([data-level=ok])", "started");
        awaitStatus(SID + " (" + node + ", started)");
        node.await("systemctl is-active " + UNIT);
    }

    private void screenshot(String name) throws IOException {
        JsonNode _ = browser.evaluate("scrollTo(0, 0)");
        browser.screenshot(Path.of("target/dashboard", "ha-" + name + ".png"));
    }
}
