package org.quorate.diagnosis.requirement;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.quorate.base.IpAddress;
import org.quorate.diagnosis.fact.PreflightFacts;
import org.quorate.ha.ServiceIds;
import org.quorate.ha.config.Resource;
import org.quorate.ha.config.ResourceSecrets;

/** Inspects the agent of an OCF resource, and what its parameters name. */
record OcfRequirements(Inspection inspection, Resource resource, String ocfRoot) {
    /** With this line, the author of an agent allows its validation on any node at any time. */
    static final String CONSENT = "# quorate: validate-all changes nothing";

    /**
     * The validation of other agents is not harmless: that of Dummy writes a file, and that of pgsql can edit the
     * configuration.
     */
    private static final Pattern HARMLESS_VALIDATION =
            Pattern.compile("heartbeat:(Filesystem|IPaddr2|mysql|symlink|MailTo)");

    private static final Pattern PROVIDES_NOTHING_ELSE = Pattern.compile(
            "\\w+:(Filesystem|IPaddr2?|mysql|pgsql|nginx|apache|VirtualDomain|symlink|MailTo|Dummy|Delay|anything)");

    /** The parameters can have passwords, so they do not appear on a command line. */
    private static final String VALIDATE =
            "while IFS= read -r variable; do export \"$variable\"; done; exec \"$0\" validate-all";

    /** What agents call unless a parameter names another program. */
    private static final Map<String, List<String>> USUAL_PROGRAMS = Map.of(
            "heartbeat:apache",
            List.of("/usr/sbin/apache2"),
            "heartbeat:docker",
            List.of("/usr/bin/docker"),
            "heartbeat:podman",
            List.of("/usr/bin/podman"),
            "heartbeat:redis",
            List.of("/usr/bin/redis-server", "/usr/bin/redis-cli"),
            "heartbeat:pgsql",
            List.of("/usr/bin/pg_ctl", "/usr/bin/psql"),
            "heartbeat:LVM-activate",
            List.of("/sbin/lvm"),
            "heartbeat:ZFS",
            List.of("/sbin/zpool"),
            "heartbeat:exportfs",
            List.of("/usr/sbin/exportfs"),
            "heartbeat:named",
            List.of("/usr/sbin/named"),
            "heartbeat:postfix",
            List.of("/usr/sbin/postfix"));

    void inspect() throws IOException {
        String agent = resource.options().agent();
        String file = ocfRoot + "/resource.d/" + agent.replace(':', '/');
        noteProvisions(agent);
        if (inspection.require("the agent", file)
                && new CommandRequirements(inspection)
                        .program(file, InspectedMachine.ROOT)
                        .isPresent()) {
            if (!inspection.isHome) {
                validate(agent, file);
            }
            knownNeeds(agent);
            reportSocketUnits();
            for (String program : USUAL_PROGRAMS.getOrDefault(agent, List.of())) {
                inspection.compare(InspectedMachine.ROOT, program);
            }
            inspection.compareMentioned(
                    InspectedMachine.ROOT,
                    resource.options().parameters().entrySet().stream()
                            .map(each -> each.getKey() + '=' + each.getValue())
                            .collect(Collectors.joining("\n")));
        }
        if (!PROVIDES_NOTHING_ELSE.matcher(agent).matches()) {
            inspection.provided.addAll(Provisions.unknown());
        }
        new UnitUsage(inspection)
                .measure(List.of(ServiceIds.unitOf(resource.sid()).orElseThrow()));
    }

    private String parameter(String name, String otherwise) {
        return resource.options().parameters().getOrDefault(name, otherwise);
    }

    private void noteProvisions(String agent) {
        Map<String, String> parameters = resource.options().parameters();
        switch (agent) {
            case "heartbeat:Filesystem" ->
                Optional.ofNullable(parameters.get("directory")).ifPresent(inspection.provided.mounts::add);
            case "heartbeat:symlink" ->
                Optional.ofNullable(parameters.get("link")).ifPresent(inspection.provided.createdPaths::add);
            default ->
                Optional.ofNullable(IpAddress.parse(parameter("ip", ""))).ifPresent(inspection.provided.addresses::add);
        }
    }

    private void knownNeeds(String agent) throws IOException {
        switch (agent) {
            case "heartbeat:Filesystem" ->
                new MountRequirements(inspection).inspect(parameter("device", ""), parameter("fstype", ""));
            case "heartbeat:VirtualDomain" -> new LibvirtRequirements(inspection).inspect(parameter("config", ""));
            case "heartbeat:pgsql" ->
                inspection.require(
                        "the data directory",
                        parameter("pgdata", ""),
                        inspection.requireUser(parameter("pgdba", "postgres")));
            case "heartbeat:anything" ->
                inspection.require(
                        "the program", parameter("binfile", ""), inspection.requireUser(parameter("user", "")));
            case "heartbeat:mysql" -> mariadb();
            case "heartbeat:apache" -> {
                if (parameter("configfile", "/etc/apache2/apache2.conf").equals("/etc/apache2/apache2.conf")
                        && inspection.isExecutable("/usr/sbin/apache2")) {
                    new ConfigurationTests(inspection, InspectedMachine.ROOT).apache();
                }
            }
            case "heartbeat:nginx" -> {
                String program = parameter("httpd", "/usr/sbin/nginx");
                if (inspection.require("the program", program)) {
                    new ConfigurationTests(inspection, InspectedMachine.ROOT)
                            .run(program, " -c " + parameter("configfile", "/etc/nginx/nginx.conf"));
                }
            }
            default -> {}
        }
    }

    private void mariadb() throws IOException {
        String program = "/usr/sbin/mariadbd";
        if (inspection.isExecutable(program)) {
            List<String> defaults = List.of("--defaults-file=" + parameter("config", "/etc/mysql/my.cnf"));
            ConfigurationTests tests = new ConfigurationTests(inspection, InspectedMachine.ROOT);
            tests.mariadb(program, defaults, parameter("datadir", "/var/lib/mysql"));
            tests.noteMariadbPort(program, defaults, parameter("additional_parameters", ""));
        }
    }

    /** An agent's program inherits no socket, so a socket unit is in its way even on the service's own node. */
    private void reportSocketUnits() throws IOException {
        for (PreflightFacts.Port port : inspection.ports) {
            inspection.machine.listeners().stream()
                    .filter(each -> each.isOfSocketUnit() && port.conflictsWith(each.port()))
                    .forEach(each -> inspection.problem(each.port().inUse()));
        }
    }

    private void validate(String agent, String file) throws IOException {
        String script =
                inspection.machine.run("grep", "--text", "validate-all", file).output();
        if (!HARMLESS_VALIDATION.matcher(agent).matches() && !script.contains(CONSENT)) {
            if (!agent.matches("(heartbeat|pacemaker):.*") && script.contains("validate-all")) {
                inspection.untested(
                        "the validation of " + file + " is not run until that file has the line '" + CONSENT + "'");
            }
            return;
        }
        if (agent.equals("heartbeat:IPaddr2") && inspection.provided.hasUnknownNetwork) {
            return;
        }
        List<String> variables = new ArrayList<>(List.of(
                "OCF_ROOT=" + ocfRoot,
                "OCF_RA_VERSION_MAJOR=1",
                "OCF_RA_VERSION_MINOR=1",
                "OCF_CHECK_LEVEL=0",
                "HA_LOGFACILITY=none",
                "OCF_RESOURCE_INSTANCE=" + ServiceIds.name(resource.sid()),
                "OCF_RESOURCE_TYPE=" + ServiceIds.name(agent)));
        resource.options().parameters().forEach((name, value) -> variables.add("OCF_RESKEY_" + name + '=' + value));
        InspectedMachine.Outcome outcome =
                inspection.machine.runWithInput(String.join("\n", variables) + '\n', "sh", "-c", VALIDATE, file);
        if (outcome.status() != 0) {
            List<String> reasons = Inspection.matches("ocf-exit-reason:(.+)", outcome.errors());
            String error = reasons.isEmpty() ? outcome.complaint() : reasons.getLast();
            inspection.testFailed("the validation of " + agent, ResourceSecrets.hide(error, resource.options()));
        }
    }
}
