package org.quorate.diagnosis.standalone;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.quorate.diagnosis.fact.ClusterFacts;
import org.quorate.diagnosis.finding.Finding;
import org.quorate.diagnosis.finding.FixEffects;
import org.quorate.diagnosis.finding.FixRenderer;

/**
 * Adapts findings to a cluster that has only the programs of corosync, and perhaps of Proxmox VE. The steps of a fix know their
 * equivalents there, and a fix with a step that has none is withheld. The patterns here apply only to prose, which may quote commands.
 */
public final class StockAdvice {
    private static final String PROXMOX_MANUAL = "as the chapter Cluster Manager of the Proxmox VE manual describes";
    private static final String ON_THAT_NODE = "Install quorate-doctor on that node, and run it there.";

    /** Matches where a command begins in a sentence. */
    private static final String START = "(?<=^|['(]|[;&|{] )";

    private static final String PROXMOX_COMMAND =
            "pvecm (?:help )?(?:add|create|delnode|expected|nodes|status|updatecerts|qdevice (?:setup|remove))\\b"
                    + "(?![^';&|]*--(?!force))|ha-manager (?:status|config|set \\S+ --state \\w+|crm-command node-maintenance \\w+ [\\w.-]+)(?='|$)";

    private static final List<Map.Entry<String, String>> EQUIVALENTS = List.of(
            Map.entry("quorate (cfgtool|quorumtool|cmapctl)\\b", "corosync-$1"),
            Map.entry("quorate explain\\b", "quorate-doctor explain"),
            Map.entry("quorate history(?: --since \\w+)?", "journalctl -u corosync -n 200 --no-pager"),
            Map.entry("quorate config check FILE", "corosync -t -c FILE"),
            Map.entry("quorate config check(?='|$)", "corosync -t"),
            Map.entry("quorate fs backup(?: FILE)?(?=')", "tar -C /etc/pve -cf /root/pve.tar ."),
            Map.entry("quorate fs export --database", "sqlite3"),
            Map.entry("quorate (pvecm|ha-manager) ", "$1 "),
            Map.entry("journalctl -u quorate-ha(?![\\w-])", "journalctl -u pve-ha-crm -u pve-ha-lrm"));

    /** The advice of the checks whose own would lose its point, by code. It applies if theirs needs Quorate. */
    private static final Map<String, String> MANUAL_ADVICE = Map.ofEntries(
            Map.entry("QR-CONF-009", "If the node was removed, stop and disable corosync on it."),
            Map.entry(
                    "QR-CONF-011",
                    "Correct corosync.conf, and raise config_version. A reload cannot change the address of a link; add a new link instead."),
            Map.entry("QR-CONF-016", "Run the doctor on a node of a cluster."),
            Map.entry("QR-CONF-019", "Restore the old name."),
            Map.entry(
                    "QR-DEV-011",
                    "Remove the QDevice with the tool that has set it up, unless you are about to add a node."),
            Map.entry(
                    "QR-HA-004",
                    "Fix the cause, which the journal of that node shows. Then set the service's state to disabled, wait until it is shown so, and set it to started."),
            Map.entry("QR-JOIN-004", "Separate the node from the cluster, " + PROXMOX_MANUAL + '.'),
            Map.entry("QR-JOIN-005", "Remove the node from the cluster, and add it again if it is to return."),
            Map.entry("QR-JOIN-010", "If that machine was removed, stop and disable corosync on it."),
            Map.entry("QR-LINK-010", "Add a link on dedicated interfaces to corosync.conf."),
            Map.entry(
                    "QR-NODE-010",
                    "Fix what keeps the doctor from that node; 'ssh root@NODE true' must work without a question. Or install quorate-doctor there."),
            Map.entry(
                    "QR-QUORUM-001", "Stop corosync on that node now. Save what was changed there before it rejoins."),
            Map.entry(
                    "QR-TIME-002",
                    "Set token to its default of 3000 ms, and token_coefficient to 125 ms (its default is 650 ms)."));

    private static final Pattern QUOTED = Pattern.compile("(?<!\\w)'[^']+'");
    private static final Pattern SENTENCE_END = Pattern.compile("(?<=\\.) (?=[A-Z'])");
    private static final Pattern ABOUT_THE_COMMAND = Pattern.compile("(?i)\\bth(is|e) command\\b");

    private final boolean isProxmox;
    private final Pattern unavailable;

    public StockAdvice(boolean isProxmox) {
        this.isProxmox = isProxmox;
        unavailable = Pattern.compile("\\bquorate-(?:api|ha)\\b|/(?:etc|lib)/quorate/| quorate qnetd |" + START
                + (isProxmox ? "(?!" + PROXMOX_COMMAND + ')' : "") + "(?:quorate|pvecm|ha-manager) [a-z]");
    }

    /** Adapts a finding. Its headline and evidence stay, because they quote logs and names. */
    Finding adapt(Finding finding, ClusterFacts cluster) {
        Optional<String> command = FixRenderer.forStock(cluster, isProxmox).render(finding.fix());
        String advice = translate(finding.advice());
        boolean keepsCommand = command.isPresent();
        if (!keepsCommand || !isAvailable(advice)) {
            String manual = MANUAL_ADVICE.get(finding.code());
            // A sentence that is left out may have been a precaution.
            keepsCommand &= manual != null
                    || (!finding.command().isEmpty() && new FixEffects(cluster, finding.fix()).onlyReads());
            advice = manual != null ? manual : shorten(finding.code(), advice, keepsCommand);
        }
        return keepsCommand
                ? finding.withFix(advice, finding.fix(), command.orElseThrow(), translate(finding.risk()))
                : finding.withoutCommand(advice);
    }

    private String shorten(String code, String advice, boolean keepsCommand) {
        String rest = SENTENCE_END
                .splitAsStream(advice)
                .filter(this::isAvailable)
                .filter(sentence ->
                        keepsCommand || !ABOUT_THE_COMMAND.matcher(sentence).find())
                .collect(Collectors.joining(" "));
        if (advice.contains("'quorate doctor'")) {
            return (rest + ' ' + ON_THAT_NODE).strip();
        }
        return rest.isEmpty() ? "'quorate-doctor explain " + code + "' describes the problem." : rest;
    }

    /** Adapts the explanation of a check, and wraps it at 100 columns. */
    public String explanation(String text) {
        String whole = translate(text.replaceAll("\\s+", " ")).replace("'quorate doctor'", "'quorate-doctor'");
        // Leaving out whole sentences would change the meaning of those around them.
        return QUOTED.matcher(whole)
                .replaceAll(quoted -> isAvailable(quoted.group()) ? "$0" : "[a command that this cluster lacks]")
                .replaceAll("(.{1,100})(?: |$)", "$1\n")
                .strip();
    }

    private boolean isAvailable(String text) {
        return !unavailable.matcher(text).find();
    }

    private static String translate(String text) {
        String result = text;
        for (Map.Entry<String, String> equivalent : EQUIVALENTS) {
            result = result.replaceAll(START + equivalent.getKey(), equivalent.getValue());
        }
        return result;
    }
}
