package dev.vitrine.ui.model;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.snapshot.QuorumStatus.Ballot;
import dev.vitrine.model.projection.snapshot.QuorumStatus.Member;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.wait.Majority;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.words.LagText;
import dev.vitrine.picture.words.SubjectText;
import dev.vitrine.ui.model.Inspection.Table;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// Describes the quorum of the controllers: who has voted for whom, and each node's role and log.
public record QuorumTables(Snapshot now, long nowMs) {
    public static boolean isVoter(@Nullable Subject subject, Snapshot now) {
        return subject instanceof Subject.OfNode(int node)
                && now.diagnostics().quorum().voters().stream()
                        .anyMatch(each -> each.node() == node);
    }

    public DetailPart part() {
        int voters = now.diagnostics().quorum().voters().size();
        String majority = say("%s of %s make a majority", voters / 2 + 1, voters);
        return new DetailPart(
                List.of(state() + " · " + majority, say("A candidate also votes for itself.")),
                List.of(votes(), members()));
    }

    private String state() {
        Majority majority = Majority.of(now);
        if (majority.isLost()) {
            return say("no quorum: %s of %s voters running", majority.running(), majority.all());
        }
        return now.controller().isKnown()
                ? say(
                        "active controller: %s, epoch %s",
                        name(now.controller().node()), now.controller().epoch())
                : say("no active controller: election in progress");
    }

    private String name(int node) {
        return SubjectText.of(new Subject.OfNode(node), now);
    }

    private Table votes() {
        List<Ballot> ballots = now.diagnostics().quorum().ballots().reversed();
        return Table.of(
                        say("Votes, newest first"),
                        List.of("#" + say("epoch"), say("voter"), say("candidate"), say("vote")),
                        ballots.stream().map(this::row).toList())
                .withTips(
                        ballots.stream()
                                .map(each ->
                                        say("%s ago", NumberFormats.brief(nowMs - each.atMs())))
                                .toList());
    }

    private List<String> row(Ballot ballot) {
        String vote = say(ballot.granted() ? "granted" : "rejected");
        return List.of(
                Integer.toString(ballot.epoch()),
                name(ballot.voter()),
                name(ballot.candidate()),
                ballot.preVote() ? say("pre-vote %s", vote) : vote);
    }

    private Table members() {
        List<Member> members = now.diagnostics().quorum().members();
        return Table.of(
                        say("metadata log"),
                        List.of(
                                say("node"),
                                say("role"),
                                "#" + say("epoch"),
                                "#" + say("HW"),
                                "#" + say("log end")),
                        members.stream()
                                .map(each ->
                                        List.of(
                                                name(each.node()),
                                                each.up()
                                                        ? each.role()
                                                                .name()
                                                                .toLowerCase(Locale.ROOT)
                                                        : say("down"),
                                                Integer.toString(each.epoch()),
                                                LagText.number(each.highWatermark()),
                                                LagText.number(each.logEndOffset())))
                                .toList())
                .withTips(members.stream().map(this::tip).toList());
    }

    private String tip(Member member) {
        List<String> lines = new ArrayList<>();
        if (!member.why().isEmpty()) {
            lines.add(say("Because %s", say(member.why())));
        }
        NodeView node = now.node(member.node());
        if (node != null && node.broker() && node.fenced()) {
            lines.add(say("Fenced: it cannot lead partitions"));
        }
        if (member.appliedOffset() >= 0) {
            lines.add(
                    say("applied up to offset %s", NumberFormats.grouped(member.appliedOffset())));
        }
        if (member.node() != now.diagnostics().quorum().leader()) {
            lines.add(
                    member.leaderKnows() < 0
                            ? say("It has not fetched from the leader in this epoch")
                            : say(
                                    "The leader knows that it has all records before offset %s",
                                    NumberFormats.grouped(member.leaderKnows())));
        }
        return String.join("\n", lines);
    }
}
