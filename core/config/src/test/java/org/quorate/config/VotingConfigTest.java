package org.quorate.config;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.config.file.ConfDocument;
import org.quorate.config.file.ConfSyntaxException;

class VotingConfigTest {
    private static VotingConfig parse(String lines) throws ConfSyntaxException {
        return VotingConfig.of(ConfDocument.parse(
                "corosync.conf", (lines + '|').replace('|', '\n').getBytes(UTF_8)));
    }

    @Test
    void aMisplacedBraceLosesNoVote() throws ConfSyntaxException {
        VotingConfig config =
                parse("nodelist {|node {|nodeid: 1|node {|nodeid: 2|}|}|}|nodelist {|node {|nodeid: 3|}|}");
        assertThat(config.nodes()).map(VotingConfig.Node::id).containsExactly(1, 2, 3);
    }

    @Test
    void anInvalidNumberStopsOnlyThoseWhoAskForIt() throws ConfSyntaxException {
        for (String votes : List.of("two", "-1", "4294967296")) {
            VotingConfig config = parse("nodelist {|node {|nodeid: 7|quorum_votes: " + votes + "|}|}");
            assertThat(config.nodes().getFirst().id()).isEqualTo(7);
            assertThatThrownBy(config::totalVotes)
                    .hasMessage("nodelist.node.0.quorum_votes is '%s', which is not a number", votes);
        }
    }

    @Test
    void onlyIdsVotesAndTheQuorumSectionAreVotingKeys() throws ConfSyntaxException {
        String one = "node {|nodeid: 1|quorum_votes: 3|name: a|}|";
        String two = "node {|nodeid: 2|}|";
        String file = "nodelist {|" + one + two + '}';
        VotingConfig config = parse(file);
        assertThat(config.hasSameVotingKeys(parse("nodelist {|" + two + one.replace(": a", ": b") + '}')))
                .isTrue();
        for (String other : List.of(file.replace('3', '4'), file.replace('2', '4'), file + "|quorum {|two_node: 1|}")) {
            assertThat(config.hasSameVotingKeys(parse(other))).as(other).isFalse();
        }
    }
}
