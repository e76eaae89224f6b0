package dev.vitrine.picture.details.ledger;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.workload.ledger.RecordStatus;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape.Look;

/// The look and the text of a record status. No two differ by colour alone.
record RecordFateStyle(Look look, Paint paint, String text, String meaning) {
    private static final double PALE = 0.55;

    static RecordFateStyle of(RecordStatus status, Paint ground) {
        return switch (status) {
            case PENDING ->
                    new RecordFateStyle(
                            Look.OPEN,
                            Paint.of(Colour.MUTED),
                            say("pending"),
                            say("sent, no response yet"));
            case IN_LOG ->
                    new RecordFateStyle(
                            Look.BARRED,
                            Paint.of(Colour.MUTED),
                            say("in the log"),
                            say("stored in a log, not acknowledged yet"));
            case UNCONFIRMED ->
                    new RecordFateStyle(
                            Look.OPEN,
                            Paint.of(Colour.HUE_5),
                            say("unconfirmed"),
                            say("sent with acks=0: the producer asks for no confirmation"));
            case ACKNOWLEDGED ->
                    new RecordFateStyle(
                            Look.OPEN,
                            Paint.of(Colour.HUE_2),
                            say("acknowledged"),
                            say("acknowledged, not known to be committed yet"));
            case COMMITTED ->
                    new RecordFateStyle(
                            Look.SOLID,
                            Paint.mix(Colour.HUE_2, PALE, ground),
                            // Not "committed": its transaction may still be open.
                            say("stored"),
                            say(
                                    "below the high watermark, not read by Vitrine's own consumers"
                                            + " yet"));
            case CONSUMED ->
                    new RecordFateStyle(
                            Look.SOLID,
                            Paint.of(Colour.HUE_2),
                            say("consumed"),
                            say("read by one of Vitrine's own consumers"));
            case REMOVED ->
                    new RecordFateStyle(
                            Look.HATCHED,
                            Paint.of(Colour.FAINT),
                            say("deleted"),
                            say(
                                    "acknowledged, then deleted by retention, by compaction or with"
                                            + " its topic"));
            case ABORTED ->
                    new RecordFateStyle(
                            Look.HATCHED,
                            Paint.of(Colour.HUE_5),
                            say("aborted"),
                            say(
                                    "stored in a transaction that was aborted: consumers with"
                                            + " read_committed skip it"));
            case FAILED ->
                    new RecordFateStyle(
                            Look.GHOST,
                            Paint.of(Colour.WARNING),
                            say("failed"),
                            say("the producer reported an error"));
            case FAILED_YET_STORED ->
                    new RecordFateStyle(
                            Look.HATCHED,
                            Paint.of(Colour.WARNING),
                            say("failed, but in the log"),
                            say("reported as failed, but stored in the log"));
            case TRUNCATED ->
                    new RecordFateStyle(
                            Look.CUT,
                            Paint.of(Colour.WARNING),
                            say("truncated"),
                            say(
                                    "cut off from the log. It was never acknowledged, so Kafka"
                                            + " broke no promise"));
            case NEVER_CONFIRMED ->
                    new RecordFateStyle(
                            Look.LOST,
                            Paint.of(Colour.WARNING),
                            say("lost without an error"),
                            say(
                                    "sent with acks=0, and no replica that can lead has it. The"
                                            + " producer gets no error"));
            case LOST ->
                    new RecordFateStyle(
                            Look.LOST,
                            Paint.of(Colour.DANGER),
                            say("acknowledged, LOST"),
                            say(
                                    "acknowledged to the producer, but no replica that can lead has"
                                            + " it"));
        };
    }
}
