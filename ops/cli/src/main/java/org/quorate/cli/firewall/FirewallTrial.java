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
import org.quorate.cli.command.CommandFailure;
import org.quorate.cli.target.Target;
import org.quorate.diagnosis.fact.Words;
import org.quorate.management.Subnet;
import org.quorate.management.firewall.AllowList;
import org.quorate.management.firewall.PacketFilter;
import org.quorate.management.firewall.Port;
import org.quorate.management.firewall.Trial;
import org.quorate.management.linux.LinuxMachine;

/**
 * Implements {@code quorate firewall --apply}: prints the plan, loads the rules with a rollback timer, watches the
 * links, and asks for confirmation.
 */
final class FirewallTrial {
    /** The time within which a link that flapped by coincidence comes back up. */
    private static final int GRACE_SECONDS = 5;

    private final PacketFilter filter;
    private final AllowList rules;
    private final int seconds;
    private final BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));

    FirewallTrial(PacketFilter filter, AllowList rules, int seconds) {
        this.filter = filter;
        this.rules = rules;
        this.seconds = seconds;
    }

    void tellPlan() {
        System.out.println("With " + filter.dialect().name() + ", this machine will accept");
        for (Port port : rules.ports()) {
            System.out.println("  on " + port + " only "
                    + Words.all(rules.sources(port).stream().map(Subnet::text).toList()));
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
    void run(@Nullable Target ring, Duration noticeTime, boolean asks) throws IOException, CommandFailure {
        if (asks && !isYes("Load these rules (yes/no)? ", () -> true)) {
            throw new CommandFailure("nothing was changed");
        }
        List<String> downBefore = ring == null ? null : downIfKnown(ring);
        Trial trial = Trial.begin(filter, rules, seconds);
        System.out.println("The rules are loaded.");
        if (ring != null && downBefore != null) {
            watch(ring, downBefore, noticeTime, trial);
        }
        if (!asks) {
            if (!trial.isOpen()) {
                throw new CommandFailure(
                        "the confirmation time ran out, and the previous rules were restored; increase --revert-after");
            }
            System.out.println("To keep them, run 'quorate firewall --confirm' within " + secondsLeft(trial) + " s.");
        } else if (isYes("Keep them (yes/no, within " + secondsLeft(trial) + " s)? ", trial::isOpen)) {
            confirm(trial);
        } else {
            throw new CommandFailure(
                    trial.takeBack()
                            ? "the previous rules were restored"
                            : "the rules were confirmed or rolled back in the meantime;"
                                    + " 'quorate firewall --check' shows what is loaded");
        }
    }

    static void confirm(Trial trial) throws IOException, CommandFailure {
        if (!trial.confirm()) {
            throw new CommandFailure("too late: the previous rules were restored");
        }
        String name = trial.dialect().name();
        System.out.println("The rules are confirmed.");
        System.out.println("""
                They are lost at a reboot. To make them permanent, run 'systemctl edit corosync' and add this, with your options:
                    [Service]
                    ExecStartPre=-+/bin/sh -c 'quorate firewall%s | %s'
                They block a joining node. Before 'pvecm add', apply them on every node with --allow and the new node's addresses.""".formatted(
                        name.equals("nftables") ? "" : " --format " + name,
                        String.join(" ", trial.dialect().interpreter())));
    }

    static long secondsLeft(Trial trial) {
        return Math.max(0, Duration.between(Instant.now(), trial.end()).toSeconds());
    }

    private static @Nullable List<String> downIfKnown(Target ring) {
        try {
            return RingReach.down(ring);
        } catch (CommandFailure unknown) {
            System.err.println("quorate: the links are not watched: " + unknown.getMessage());
            return null;
        }
    }

    /**
     * Rolls the rules back if a link goes down. If the operator's own session keeps working, nothing else would notice
     * rules that cut a link.
     */
    private static void watch(Target ring, List<String> downBefore, Duration noticeTime, Trial trial)
            throws IOException, CommandFailure {
        Instant shows = Instant.now().plus(noticeTime);
        if (shows.plusSeconds(GRACE_SECONDS).isAfter(trial.end())) {
            System.err.println("quorate: the links are not watched: a blocked link is detected only after "
                    + Words.duration(noticeTime.toMillis()) + ", which is too close to the rollback");
            return;
        }
        System.out.println("Watching the links for " + Words.duration(noticeTime.toMillis()) + ".");
        LinuxMachine.INSTANCE.time().pause(noticeTime);
        List<String> lost = new ArrayList<>();
        boolean holds = LinuxMachine.INSTANCE.time().upTo(GRACE_SECONDS, () -> {
            lost.clear();
            try {
                RingReach.down(ring).stream()
                        .filter(link -> !downBefore.contains(link))
                        .forEach(link -> lost.add(link + " went down"));
            } catch (CommandFailure unknown) {
                lost.add(String.valueOf(unknown.getMessage()));
            }
            return lost.isEmpty();
        });
        if (!holds) {
            boolean _ = trial.takeBack();
            throw new CommandFailure(Words.all(lost) + ", so the previous rules were restored."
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
        boolean _ =
                LinuxMachine.INSTANCE.time().upTo(Integer.MAX_VALUE, () -> answer.isDone() || !isOfUse.getAsBoolean());
        if (!answer.isDone()) {
            System.out.println();
        }
        return answer.state() == Future.State.SUCCESS && answer.resultNow();
    }
}
