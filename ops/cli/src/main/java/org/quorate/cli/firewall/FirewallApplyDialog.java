package org.quorate.cli.firewall;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.quorate.base.Subnet;
import org.quorate.cli.command.CommandFailure;
import org.quorate.cli.selection.DaemonTargetOptions;
import org.quorate.diagnosis.fact.TextFormatting;
import org.quorate.management.firewall.FirewallAllowList;
import org.quorate.management.firewall.FirewallPort;
import org.quorate.management.firewall.FirewallRollbackTimer;
import org.quorate.management.firewall.PacketFilter;
import org.quorate.management.linux.LinuxManagedHost;

/**
 * Implements {@code quorate firewall --apply}: prints the plan, loads the rules with a rollback timer, watches the
 * links, and asks for confirmation.
 */
final class FirewallApplyDialog {
    /** The time within which a link that flapped by coincidence comes back up. */
    private static final int GRACE_SECONDS = 5;

    private final PacketFilter filter;
    private final FirewallAllowList rules;
    private final int seconds;
    private final BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));

    FirewallApplyDialog(PacketFilter filter, FirewallAllowList rules, int seconds) {
        this.filter = filter;
        this.rules = rules;
        this.seconds = seconds;
    }

    void printPlan() {
        System.out.println("With " + filter.dialect().name() + ", this machine will accept");
        for (FirewallPort port : rules.ports()) {
            System.out.println("  on " + port + " only "
                    + TextFormatting.all(
                            rules.sources(port).stream().map(Subnet::text).toList()));
        }
        System.out.println("Other traffic is not affected. The previous rules are restored after " + seconds
                + " s unless the new ones are confirmed;" + " 'quorate firewall --remove' removes them later.");
    }

    /**
     * Loads the rules and guides the operator through the confirmation.
     *
     * @param ring the daemon whose links are watched; {@code null} if the rules do not cover the links
     * @param asks whether to ask questions on the terminal
     */
    void run(@Nullable DaemonTargetOptions ring, Duration noticeTime, boolean asks) throws IOException, CommandFailure {
        if (asks && !isYes("Load these rules (yes/no)? ", () -> true)) {
            throw new CommandFailure("nothing was changed");
        }
        List<String> downBefore = ring == null ? null : downIfKnown(ring);
        FirewallRollbackTimer timer = FirewallRollbackTimer.begin(filter, rules, seconds);
        System.out.println("The rules are loaded.");
        if (ring != null && downBefore != null) {
            watch(ring, downBefore, noticeTime, timer);
        }
        if (!asks) {
            if (!timer.isOpen()) {
                throw new CommandFailure(
                        "the confirmation time ran out, and the previous rules were restored; increase --revert-after");
            }
            System.out.println("To keep them, run 'quorate firewall --confirm' within " + secondsLeft(timer) + " s.");
        } else if (isYes("Keep them (yes/no, within " + secondsLeft(timer) + " s)? ", timer::isOpen)) {
            confirm(timer);
        } else {
            throw new CommandFailure(
                    timer.rollBack()
                            ? "the previous rules were restored"
                            : "the rules were confirmed or rolled back in the meantime;"
                                    + " 'quorate firewall --check' shows what is loaded");
        }
    }

    static void confirm(FirewallRollbackTimer timer) throws IOException, CommandFailure {
        if (!timer.confirm()) {
            throw new CommandFailure("too late: the previous rules were restored");
        }
        System.out.println("The rules are confirmed.");
    }

    /** Returns how to make the rules permanent, and how to admit a new node. */
    String nextSteps(FirewallScopeOptions scope) {
        String name = filter.dialect().name();
        return """
                The rules are lost at a reboot. To make them permanent, run 'systemctl edit %s' and add this:
                    [Service]
                    ExecStartPre=-+/bin/sh -c 'quorate firewall%s | %s'
                They block a joining node. Before 'pvecm add', apply them on every node with --allow and the new node's addresses.""".formatted(
                        scope.loadingUnit(),
                        scope.asArguments() + (name.equals("nftables") ? "" : " --format " + name),
                        String.join(" ", filter.dialect().interpreter()));
    }

    static long secondsLeft(FirewallRollbackTimer timer) {
        return Math.max(0, Duration.between(Instant.now(), timer.end()).toSeconds());
    }

    private static @Nullable List<String> downIfKnown(DaemonTargetOptions ring) {
        try {
            return PeerReachability.down(ring);
        } catch (CommandFailure unknown) {
            System.err.println("quorate: the links are not watched: " + unknown.getMessage());
            return null;
        }
    }

    /**
     * Rolls the rules back if a link goes down. If the operator's own session keeps working, nothing else would notice
     * rules that cut a link.
     */
    private static void watch(
            DaemonTargetOptions ring, List<String> downBefore, Duration noticeTime, FirewallRollbackTimer timer)
            throws IOException, CommandFailure {
        Instant shows = Instant.now().plus(noticeTime);
        if (shows.plusSeconds(GRACE_SECONDS).isAfter(timer.end())) {
            System.err.println("quorate: the links are not watched: a blocked link is detected only after "
                    + TextFormatting.duration(noticeTime.toMillis()) + ", which is too close to the rollback");
            return;
        }
        System.out.println("Watching the links for " + TextFormatting.duration(noticeTime.toMillis()) + ".");
        LinuxManagedHost.INSTANCE.time().pause(noticeTime);
        List<String> lost = new ArrayList<>();
        boolean holds = LinuxManagedHost.INSTANCE.time().waitUntil(GRACE_SECONDS, () -> {
            lost.clear();
            try {
                PeerReachability.down(ring).stream()
                        .filter(link -> !downBefore.contains(link))
                        .forEach(link -> lost.add(link + " went down"));
            } catch (CommandFailure unknown) {
                lost.add(String.valueOf(unknown.getMessage()));
            }
            return lost.isEmpty();
        });
        if (!holds) {
            boolean _ = timer.rollBack();
            throw new CommandFailure(TextFormatting.all(lost) + ", so the previous rules were restored."
                    + " Check that the file is the corosync.conf that the cluster is using.");
        }
        System.out.println("No link went down.");
    }

    /** Asks a question and returns whether the answer is yes. It stops waiting when {@code isOfUse} becomes false. */
    private boolean isYes(String question, BooleanSupplier isOfUse) throws IOException {
        System.out.print(question);
        System.out.flush();
        FutureTask<Boolean> answer = new FutureTask<>(
                () -> "yes".equalsIgnoreCase(String.valueOf(input.readLine()).strip()));
        Thread.ofPlatform().daemon().start(answer);
        boolean _ = LinuxManagedHost.INSTANCE
                .time()
                .waitUntil(Integer.MAX_VALUE, () -> answer.isDone() || !isOfUse.getAsBoolean());
        if (!answer.isDone()) {
            System.out.println();
        }
        return answer.state() == Future.State.SUCCESS && answer.resultNow();
    }
}
