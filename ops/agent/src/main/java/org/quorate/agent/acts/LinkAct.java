package org.quorate.agent.acts;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.quorate.diagnosis.fact.Words;
import org.quorate.management.Given;
import org.quorate.management.Operator;
import org.quorate.management.Refusal;
import org.quorate.management.Signature;
import org.quorate.management.ValueFormat;
import org.quorate.management.change.LinkChange;
import org.quorate.management.conf.ClusterConf;
import org.quorate.management.conf.ListedNode;
import org.quorate.management.linux.LinuxMachine;

/** Adds, changes or removes a link, as {@code pvecm address} does. */
final class LinkAct implements Act {
    private static final String ALL_NODES =
            "corosync.conf changes on all nodes, and corosync reloads it without a restart.";

    @Override
    public Signature parameters() {
        return LinkChange.PARAMETERS
                .required(
                        "verb", (_, verb) -> verb.matches("add|change|remove") ? null : "must be add, change or remove")
                .optional("addresses", ValueFormat.TEXT);
    }

    @Override
    public Plan plan(Given given) throws IOException {
        int link = given.number("link", 0);
        Map<String, String> addresses = addresses(given);
        ClusterConf conf = LinkChange.requirePossible(LinuxMachine.INSTANCE);
        String command = command(given.text("verb"), link, addresses);
        Map<String, String> former = new TreeMap<>();
        for (ListedNode node : conf.nodes()) {
            former.put(node.name(), node.addresses().getOrDefault(link, ""));
        }
        return switch (given.text("verb")) {
            case "add" -> {
                LinkChange.requireNew(conf, link, addresses);
                yield new Plan(
                        command,
                        List.of(
                                "Link " + link + " is added: " + words(addresses) + '.',
                                ALL_NODES,
                                "The link is removed again unless all nodes reach each other over it within 20 s."),
                        command("remove", link, Map.of()),
                        "");
            }
            case "change" -> {
                int spare = LinkChange.spareFor(conf, link, addresses);
                former.keySet().retainAll(addresses.keySet());
                yield new Plan(
                        command,
                        List.of(
                                "Link " + link + " gets new addresses: " + words(addresses)
                                        + ". Those machines must have both the old and the new address during the change.",
                                "Link " + spare
                                        + " carries the cluster traffic during the change, so firewalls must allow its port.",
                                ALL_NODES),
                        command("change", link, former),
                        "");
            }
            default ->
                new Plan(
                        command,
                        List.of(
                                "Link " + link + " is removed, if all nodes reach each other over the remaining link "
                                        + Words.all(LinkChange.remaining(conf, link)) + '.',
                                ALL_NODES),
                        command("add", link, former) + " (without the link's options, such as its priority)",
                        "");
        };
    }

    @Override
    public void run(Given given, Operator operator) throws IOException {
        int link = given.number("link", 0);
        try (LinkChange change = new LinkChange(LinuxMachine.INSTANCE, operator)) {
            switch (given.text("verb")) {
                case "add" -> change.add(link, addresses(given));
                case "change" -> change.move(link, addresses(given));
                default -> change.remove(link);
            }
        }
    }

    private static Map<String, String> addresses(Given given) throws Refusal {
        String text = given.text("addresses").strip();
        if (text.isEmpty() != given.text("verb").equals("remove")) {
            throw new Refusal(
                    Refusal.Kind.PARAMETER,
                    text.isEmpty() ? "give NODE=ADDRESS" : "give no addresses when you remove a link");
        }
        return text.isEmpty() ? Map.of() : LinkChange.addresses(List.of(text.split("\\s+")));
    }

    private static String command(String verb, int link, Map<String, String> addresses) {
        return ("pvecm address " + verb + ' ' + link + ' ' + words(addresses)).strip();
    }

    private static String words(Map<String, String> addresses) {
        return addresses.entrySet().stream()
                .map(each -> Words.quoted(each.getKey() + '=' + each.getValue()))
                .collect(Collectors.joining(" "));
    }
}
