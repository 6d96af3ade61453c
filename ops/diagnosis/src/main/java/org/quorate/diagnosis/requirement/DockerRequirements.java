package org.quorate.diagnosis.requirement;

import java.io.IOException;

/** Inspects the images, containers and ports that calls of {@code docker} name. */
record DockerRequirements(Inspection inspection) {
    /** Matches the options of {@code docker run} that are not followed by a value. */
    private static final String COMPLETE_OPTION =
            "-[dit]+|-P|-\\w\\S+|--\\S+=\\S*|--(?:rm|init|detach|tty|interactive|privileged|read-only|publish-all|no-healthcheck|oom-kill-disable|sig-proxy)";

    /** Searches the records of the data directory $0 for the text $1. */
    private static final String SEARCH =
            "grep -qsF -- \"$1\" \"$0\"/image/*/repositories.json \"$0\"/containers/*/config.v2.json";

    void inspect(String commands) throws IOException {
        for (String line : Inspection.matches("\\bdocker (?:container )?run( .*)", commands)) {
            for (String port : Inspection.matches(" (?:-p|--publish)[ =](\\d{1,5}):\\d+(?:/tcp)? ", line)) {
                inspection.listensOn("*", Integer.parseInt(port));
            }
            for (String image : Inspection.matches(
                    "^(?: +(?:" + COMPLETE_OPTION + ")(?= )| +-\\S+ +\\S+)*+ +(\\w[\\w./:@-]*)(?: |$)", line)) {
                compare("image", image);
            }
        }
        for (String container :
                Inspection.matches("\\bdocker (?:container )?start(?: +-\\S+)*+ +(\\w[\\w.-]*)", commands)) {
            compare("container", container);
        }
    }

    /**
     * systemctl does not show quotes, so the name may be a misread word. It counts only if the service's node has it.
     */
    private void compare(String kind, String name) throws IOException {
        String what = "the Docker " + kind + ' ' + name;
        // A request on its socket would start the daemon.
        if (!isActive("docker.service")) {
            boolean startsOnDemand = inspection.components.contains("docker.service") || isActive("docker.socket");
            if (startsOnDemand && isOnDisk(kind, name)) {
                inspection.components.add(what);
            } else {
                inspection.untested("docker.service is not active, so its " + kind + "s are not known");
            }
            return;
        }
        InspectedMachine.Outcome outcome =
                inspection.machine.run("docker", kind, "inspect", "--format={{.Id}}", "--", name);
        if (outcome.status() == 0) {
            inspection.components.add(what);
        } else if (!outcome.errors().matches("(?is).*(no such (image|container)|invalid reference).*")) {
            inspection.untested("Docker does not answer: " + outcome.complaint());
        }
    }

    private boolean isActive(String unit) throws IOException {
        return inspection.machine.run("systemctl", "is-active", unit).status() == 0;
    }

    /** Docker does not document these files, and has other stores too, so only a match proves something. */
    private boolean isOnDisk(String kind, String name) throws IOException {
        String settings = inspection.machine.read("/etc/docker/daemon.json");
        String directory = Inspection.matches("\"data-root\"\\s*:\\s*\"([^\"]+)", settings).stream()
                .findFirst()
                .orElse("/var/lib/docker");
        String image =
                name.replaceFirst("^(docker\\.io/)?(library/)?", "") + (name.matches(".*:[^/]*") ? "" : ":latest");
        String entry = kind.equals("image") ? '"' + image + "\":\"sha256:" : "\"Name\":\"/" + name + '"';
        return !settings.contains("containerd-snapshotter")
                && inspection.stat(InspectedMachine.ROOT, directory).isPresent()
                && inspection.machine.run("sh", "-c", SEARCH, directory, entry).status() == 0;
    }
}
