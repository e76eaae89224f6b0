package dev.vitrine.picture.frames.clients;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.workload.ConsumerPlan.Commit;
import dev.vitrine.lesson.ChangeableSetting;
import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.ShownConsumer;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.frames.parts.CardNote;
import dev.vitrine.picture.frames.parts.CardPart;
import dev.vitrine.picture.scene.ClientColours;
import dev.vitrine.picture.scene.StageClient;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TextStyle;

import java.util.List;
import java.util.function.Function;

/// Says on a consumer's card when it commits, while a text refers to that.
///
/// @param width of the note
record CommitRule(DrawingBuilder drawing, StageScene scene, StageClient consumer, double width) {
    List<CardPart> parts() {
        ClientView view = consumer.view();
        SignMeaning meaning =
                SignMeaning.of(
                        Sign.COMMIT_RULE,
                        ClientColours.colour(consumer),
                        new Subject.OfClient(consumer.name()),
                        new Subject.OfGroup(consumer.groupName()));
        if (view == null || !scene.shows(meaning)) {
            return List.of();
        }
        boolean hasWorker = view.settings().containsKey(ShownConsumer.WORKER_THREAD);
        String words =
                hasWorker
                        ? say("It commits in poll(), while a worker thread does the work.")
                        : describe(view, CommitRule::describe);
        if (words.isEmpty()) {
            return List.of();
        }
        List<CardPart> lines =
                CardPart.Line.wrapped(
                        drawing, words, TextStyle.NAME, Colour.TEXT, CardNote.inner(width));
        return List.of(
                new CardNote(
                        "commit-rule-" + view.name(),
                        lines,
                        false,
                        meaning,
                        hasWorker
                                ? say("has a worker thread")
                                : describe(view, CommitRule::describeBriefly)));
    }

    /// The text for the consumer's commit rule; empty if the rule is not known.
    private static String describe(ClientView view, Function<Commit, String> form) {
        if (new ShownConsumer(view.settings()).commitsInTransactions()) {
            return say("Its offset is part of the transaction.");
        }
        for (Commit each : Commit.values()) {
            if (each.text().equals(view.settings().get(ChangeableSetting.COMMIT))) {
                return form.apply(each);
            }
        }
        return "";
    }

    private static String describe(Commit commit) {
        return switch (commit) {
            case AUTO -> say("It commits by itself, but only when it asks for more records.");
            case BEFORE_PROCESSING -> say("It commits first, and then it works.");
            case AFTER_PROCESSING -> say("It works first, and then it commits.");
            case NEVER -> say("It never commits.");
        };
    }

    private static String describeBriefly(Commit commit) {
        return switch (commit) {
            case AUTO -> say("commits automatically");
            case BEFORE_PROCESSING -> say("1. commit, 2. process");
            case AFTER_PROCESSING -> say("1. process, 2. commit");
            case NEVER -> say("never commits");
        };
    }
}
