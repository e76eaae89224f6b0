package dev.vitrine.ui.view.quorum;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.snapshot.QuorumStatus.Ballot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.ui.view.TextCanvas;

import java.util.List;
import java.util.Locale;

/// Lists the votes of the controllers, newest first.
final class VoteList {
    /// The number of votes that are drawn; the rest are counted.
    static final int SHOWN_MAX = 24;

    private static final double ROW = 24;

    private VoteList() {}

    /// @return the y coordinate of the bottom edge
    static double draw(
            TextCanvas canvas, List<Ballot> ballots, double x, double top, double width) {
        double y = top + 6;
        canvas.heading(x, y, width, say("Votes, newest first"));
        y += 20;
        if (ballots.isEmpty()) {
            canvas.text(x, y, width, say("none yet"), TextStyle.SMALL, Colour.MUTED);
            return y + ROW / 2;
        }
        int shown = Math.min(ballots.size(), SHOWN_MAX);
        for (int i = 0; i < shown; i++) {
            int index = ballots.size() - 1 - i;
            ballot(canvas, ballots.get(index), i, x, y, width);
            y += ROW;
        }
        return more(canvas, ballots.size() - shown, x, y, width);
    }

    private static void ballot(
            TextCanvas canvas, Ballot ballot, int row, double x, double y, double width) {
        String word = say(ballot.granted() ? "granted" : "rejected");
        double badge = canvas.badgeWidth(word);
        String text =
                say(
                        ballot.preVote() ? "epoch %s pre-vote %s → %s" : "epoch %s vote %s → %s",
                        ballot.epoch(),
                        ballot.voter(),
                        ballot.candidate());
        canvas.badge(
                x,
                y,
                word,
                ballot.granted() ? Colour.GOOD_TEXT : Colour.WARNING_TEXT,
                ballot.granted() ? Colour.GOOD : Colour.WARNING);
        canvas.text(x + badge + 8, y, width - badge - 8, text, TextStyle.SMALL, Colour.TEXT);
        canvas.element(
                "vote-" + row,
                DrawnElement.Role.NOTE,
                text + " " + word,
                word.toUpperCase(Locale.ROOT),
                say(
                        ballot.preVote()
                                ? "Node %s started a pre-vote for epoch %s\nNode %s %s it, %s ago"
                                : "Node %s asked for votes for epoch %s\nNode %s %s it, %s ago",
                        ballot.candidate(),
                        ballot.epoch(),
                        ballot.voter(),
                        word,
                        NumberFormats.duration(canvas.input.nowMs() - ballot.atMs())),
                new Box(x - 4, y - ROW / 2 + 1, width, ROW - 2),
                new Subject.OfNode(ballot.candidate()));
    }

    /// Writes how many older entries are not drawn.
    ///
    /// @return the y coordinate of the bottom edge
    static double more(TextCanvas canvas, int more, double x, double y, double width) {
        if (more > 0) {
            canvas.text(x, y, width, say("+ %s older", more), TextStyle.SMALL, Colour.MUTED);
            return y + ROW / 2;
        }
        return y - ROW / 2;
    }
}
