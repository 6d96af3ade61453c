package org.quorate.host.systemd;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds containers and virtual machines of a unit that their own daemon would start after a boot, whichever node owns the unit then. */
final class RestartPolicies {
    private static final String ANY = "(always|unless-stopped|on-failure)";
    private static final Pattern OPTION = Pattern.compile("--restart[= ]+[\"']?" + ANY);
    private static final Pattern IN_COMPOSE_FILE = Pattern.compile("(?m)^\\s*restart:\\s*[\"']?" + ANY);
    private static final Pattern OF_CONTAINER = Pattern.compile("\"RestartPolicy\":\\{\"Name\":\"" + ANY);

    private RestartPolicies() {}

    /** Returns what would start by itself, and what to do about it. */
    static Optional<String> find(UnitDefinition unit, SmallFiles files) throws IOException {
        String text = Confinement.startText(unit, files);
        if (OPTION.matcher(text).find()) {
            return Optional.of("its container has a restart policy; remove --restart");
        }
        List<String> words = List.of(text.split("[\\s;&|=\"']+"));
        for (String file : text.contains("compose") ? composeFiles(unit, words) : List.<String>of()) {
            if (IN_COMPOSE_FILE.matcher(files.text(file)).find()) {
                return Optional.of(file + " gives a container a restart policy; remove 'restart:' there");
            }
        }
        for (String container :
                text.contains("docker") ? files.list("/var/lib/docker/containers") : List.<String>of()) {
            String settings = files.text(container + "/config.v2.json");
            Optional<String> name = words.stream()
                    .filter(word -> settings.contains("\"Name\":\"/" + word + '"'))
                    .findFirst();
            if (name.isPresent()
                    && OF_CONTAINER
                            .matcher(files.text(container + "/hostconfig.json"))
                            .find()) {
                return Optional.of(
                        "its container has a restart policy; run 'docker update --restart no " + name.get() + "'");
            }
        }
        return words.stream()
                .filter(word -> text.contains("virsh") && files.exists("/etc/libvirt/qemu/autostart/" + word + ".xml"))
                .findFirst()
                .map(name -> "libvirt starts its guest; run 'virsh autostart --disable " + name + "'");
    }

    private static List<String> composeFiles(UnitDefinition unit, List<String> words) {
        List<String> named =
                words.stream().filter(word -> word.matches(".*\\.ya?ml")).toList();
        List<String> usual = List.of("compose.yaml", "compose.yml", "docker-compose.yaml", "docker-compose.yml");
        String directory = unit.properties().get("WorkingDirectory").replaceFirst("^!", "");
        return (named.isEmpty() ? usual : named)
                .stream()
                        .map(name -> name.startsWith("/") ? name : directory + '/' + name)
                        .toList();
    }
}
