package org.quorate.management.peer;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.quorate.host.SshCommand;
import org.quorate.host.SshCommand.HostKeyPolicy;
import org.quorate.host.StandardPaths;
import org.quorate.host.Subprocess;
import org.quorate.management.OperationException;
import org.quorate.management.host.EtcPve;
import org.quorate.management.host.ManagedHost;
import org.quorate.management.keys.SshKeys;
import org.quorate.management.spi.PeerApi;

/**
 * Calls another node's API over ssh as root (spec 70 §1.4.3). Proxmox's requests are translated into pvecm commands,
 * and Quorate's extensions go to {@code pvecm api}.
 */
public final class SshPeerApi implements PeerApi {
    private static final String NODES = "/cluster/config/nodes/";

    private final ManagedHost managedHost;
    private final String host;

    /** Creates a peer at which root can log in already. */
    public SshPeerApi(ManagedHost managedHost, String host) {
        this.managedHost = managedHost;
        this.host = host;
    }

    /** Installs root's key on the host with {@code ssh-copy-id}, which prompts for whatever it needs. */
    public static SshPeerApi login(ManagedHost managedHost, String host) throws IOException {
        new SshKeys(managedHost).prepareClient();
        if (managedHost
                        .programs()
                        .runAtTerminal(List.of("ssh-copy-id", "-i", SshKeys.IDENTITY.toString(), "root@" + host))
                != 0) {
            throw new OperationException(
                    "unable to copy ssh ID\nIf sshd on " + host + " accepts no password for root, as on Debian, add "
                            + SshKeys.IDENTITY + ".pub of this machine to /root/.ssh/authorized_keys there.");
        }
        return new SshPeerApi(managedHost, host);
    }

    @Override
    public JsonNode call(String method, String path, Map<String, String> parameters) throws IOException {
        if (path.equals("/cluster/config/apiversion")) {
            return ApiJson.parse(output(List.of("pvecm", "apiver")));
        }
        if (path.startsWith(NODES)) {
            List<String> words = new ArrayList<>(
                    List.of("pvecm", method.equals("POST") ? "addnode" : "delnode", path.substring(NODES.length())));
            parameters.forEach((name, value) -> words.addAll(List.of("--" + name, value)));
            byte[] _ = output(words);
            return ApiJson.object()
                    .put("corosync_authkey", ApiJson.asText(output(List.of("cat", StandardPaths.AUTHKEY.toString()))))
                    .put("corosync_conf", ApiJson.asText(output(List.of("cat", EtcPve.COROSYNC_CONF.toString()))));
        }
        Subprocess.ProcessResult processResult = managedHost
                .programs()
                .run(ApiJson.MAPPER.writeValueAsBytes(parameters), remote(List.of("pvecm", "api", method, path)));
        if (processResult.status() != 0) {
            throw processResult.errors().contains("unknown command")
                    ? new OperationException(OperationException.Kind.UNKNOWN_REQUEST, host + " runs Proxmox's pvecm")
                    : new IOException("ssh " + host + ": " + processResult.errors());
        }
        JsonNode answer = ApiJson.parse(processResult.output());
        return ApiJson.data(
                answer.path("status").asInt(),
                "no valid answer from pvecm; does root's shell on " + host + " print something?",
                answer);
    }

    private byte[] output(List<String> words) throws IOException {
        return managedHost.programs().output(new byte[0], remote(words).toArray(String[]::new));
    }

    private List<String> remote(List<String> words) {
        String line = words.stream()
                .map(word -> "'" + word.replace("'", "'\\''") + "'")
                .collect(Collectors.joining(" "));
        return SshCommand.asRoot(HostKeyPolicy.AS_CONFIGURED, 10).to(host, line);
    }

    @Override
    public JsonNode save() {
        return ApiJson.object().put("host", host);
    }
}
