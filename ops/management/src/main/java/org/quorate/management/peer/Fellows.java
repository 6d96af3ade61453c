package org.quorate.management.peer;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.Map;
import org.quorate.management.Refusal;
import org.quorate.management.conf.ListedNode;
import org.quorate.management.host.Machine;
import org.quorate.management.keys.Certificates;
import org.quorate.management.keys.Tickets;

/**
 * Calls the API of another member. {@code /etc/pve} provides both the key to sign a ticket and the certificate to
 * expect.
 */
public final class Fellows {
    public static final int QUESTION_SECONDS = 10;

    private final Machine machine;

    public Fellows(Machine machine) {
        this.machine = machine;
    }

    /** Sends a request to the first address of the node that answers. */
    public JsonNode call(
            ListedNode node, int patienceSeconds, String method, String path, Map<String, String> parameters)
            throws IOException {
        Tickets tickets = Tickets.ofCluster(machine);
        String ticket = tickets.issue(Tickets.ROOT);
        IOException silence = new IOException(node.name() + " has no address");
        for (String address : node.addresses().values()) {
            try {
                return machine.https()
                        .withTicket(
                                address,
                                new Certificates(machine).fingerprint(node.name()),
                                ticket,
                                tickets.csrfToken(ticket),
                                patienceSeconds)
                        .call(method, path, parameters);
            } catch (Refusal answered) {
                throw answered;
            } catch (IOException e) {
                silence = e;
            }
        }
        throw silence;
    }
}
