package dev.vitrine.ui.view.quorum;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.snapshot.QuorumStatus;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.wait.Majority;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.TextMeasure;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.ui.view.TextCanvas;
import dev.vitrine.ui.view.View;

/// Shows the quorum of the controllers: their roles and logs, the votes, and the metadata records
/// as readable text.
///
/// ```text
/// controller broker 1 · epoch 4
/// VOTERS                 VOTES, NEWEST FIRST    METADATA RECORDS, NEWEST FIRST
/// broker 1 LEADER ▮▮▮▮   2 → 3 granted          57  e4  orders-0 is led by broker 3 …
/// ```
public final class QuorumView implements View {
    private static final double HEAD = 26;
    private static final double VOTERS_SHARE = 0.38;
    private static final double VOTES_SHARE = 0.22;

    /// At this width votes fit completely; the records get the rest.
    private static final double VOTES_GOOD = 224;

    @Override
    public String id() {
        return "quorum";
    }

    @Override
    public String title() {
        return say("Quorum");
    }

    @Override
    public String purpose() {
        return say("The controllers: their roles and logs, votes, and the metadata records");
    }

    @Override
    public String describe(Snapshot snapshot) {
        return say(
                "The controller quorum. %s, %s voters",
                state(snapshot), snapshot.diagnostics().quorum().voters().size());
    }

    private static String state(Snapshot snapshot) {
        Majority majority = Majority.of(snapshot);
        if (majority.isLost()) {
            return say("no quorum: %s of %s voters running", majority.running(), majority.all());
        }
        if (snapshot.controller().isKnown()) {
            NodeView node = snapshot.node(snapshot.controller().node());
            return say(
                    node == null || node.broker()
                            ? "active controller: broker %s, epoch %s"
                            : "active controller: node %s, epoch %s",
                    snapshot.controller().node(),
                    snapshot.controller().epoch());
        }
        return say("no active controller: election in progress");
    }

    @Override
    public Drawing draw(DrawingInput input, TextMeasure measure) {
        TextCanvas canvas = new TextCanvas(input, measure);
        QuorumStatus quorum = input.snapshot().diagnostics().quorum();
        if (quorum.members().isEmpty()) {
            canvas.middle(say("No node has started yet"));
            return canvas.drawing.drawing(input.width(), input.height());
        }
        header(canvas, quorum);
        double width = input.width() - 2 * TextCanvas.MARGIN - 2 * TextCanvas.GAP;
        double voters = width * VOTERS_SHARE;
        double votes = Math.min(VOTES_GOOD, width * VOTES_SHARE);
        double top = HEAD + 8;
        double x = TextCanvas.MARGIN;
        double bottom = QuorumMembers.draw(canvas, quorum, x, top, voters);
        x += voters + TextCanvas.GAP;
        bottom = Math.max(bottom, VoteList.draw(canvas, quorum.ballots(), x, top, votes));
        x += votes + TextCanvas.GAP;
        bottom =
                Math.max(
                        bottom,
                        MetadataRecordList.draw(
                                canvas,
                                quorum.records(),
                                x,
                                top,
                                input.width() - TextCanvas.MARGIN - x));
        return canvas.drawing.drawing(input.width(), Math.max(input.height(), bottom + 8));
    }

    private static void header(TextCanvas canvas, QuorumStatus quorum) {
        Snapshot snapshot = canvas.input.snapshot();
        double y = HEAD / 2 + 2;
        boolean isLost = Majority.of(snapshot).isLost();
        boolean well = snapshot.controller().isKnown() && !isLost;
        String state = state(snapshot);
        Colour colour = well ? Colour.TEXT : Colour.DANGER_TEXT;
        double right =
                canvas.text(
                        TextCanvas.MARGIN,
                        y,
                        canvas.input.width() / 2,
                        state,
                        TextStyle.NAME,
                        colour);
        canvas.element(
                "quorum-state",
                DrawnElement.Role.NOTE,
                state,
                isLost ? "NO_QUORUM" : well ? "WELL" : "ELECTION",
                say(
                        "%s\n"
                            + "A metadata record is committed when a majority of the voters has it."
                            + " Electing the active controller also takes a majority. Partitions"
                            + " use their ISR instead.",
                        state),
                new Box(TextCanvas.MARGIN, y - 9, right - TextCanvas.MARGIN, 18),
                snapshot.controller().isKnown()
                        ? new Subject.OfNode(snapshot.controller().node())
                        : null);
        String note =
                say(
                        "%s of %s make a majority",
                        quorum.voters().size() / 2 + 1, quorum.voters().size());
        canvas.text(
                right + 14,
                y,
                canvas.input.width() - right - 30,
                note,
                TextStyle.SMALL,
                Colour.MUTED);
    }
}
