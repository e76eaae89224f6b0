package dev.vitrine.ui.glossary;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.ViewDirective.Target;
import dev.vitrine.model.projection.snapshot.Cause;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.presenter.Marks;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/// Finds the phrases in a sentence about the cluster that name a subject on the stage, together
/// with their colours on the stage.
public final class SentencePhrases {
    private final String text;
    private final Map<Reference, Colour> colours = new LinkedHashMap<>();

    private SentencePhrases(String text) {
        this.text = text;
    }

    /// Returns the phrases with their colours. The cause has priority, followed by the names of
    /// partitions, groups and clients.
    ///
    /// @param cause the cause of the trouble that the text describes; null for none
    public static Map<Reference, Colour> of(
            String text, @Nullable Cause cause, Snapshot now, Function<Subject, Colour> onStage) {
        SentencePhrases phrases = new SentencePhrases(text);
        if (cause != null) {
            Subject thing =
                    cause.subjects().isEmpty()
                            ? new Subject.OfCluster()
                            : cause.subjects().getFirst();
            Colour colour =
                    switch (cause.kind()) {
                        case NODE_DOWN, DISK_FULL, CLIENT_GONE, PAST -> Colour.DANGER_TEXT;
                        default -> Colour.WARNING_TEXT;
                    };
            phrases.add(say(cause.text()), thing, _ -> colour);
        }
        now.partitionsOfUsers()
                .forEach(each ->
                        phrases.add(
                                each.id().toString(),
                                new Subject.OfPartition(each.id().topic(), each.id().partition()),
                                onStage));
        now.groups()
                .forEach(each ->
                        phrases.add(each.name(), new Subject.OfGroup(each.name()), onStage));
        now.clients()
                .forEach(each ->
                        phrases.add(each.name(), new Subject.OfClient(each.name()), onStage));
        return phrases.colours;
    }

    private void add(String phrase, Subject thing, Function<Subject, Colour> colour) {
        int from = text.indexOf(phrase);
        int to = from + phrase.length();
        boolean isWhole = from >= 0 && !phrase.isEmpty() && !isInName(from - 1) && !isInName(to);
        if (isWhole
                && colours.size() < Marks.PHRASES_MAX
                && colours.keySet().stream()
                        .noneMatch(each ->
                                from < text.length() - each.after().length()
                                        && each.before().length() < to)) {
            colours.put(
                    new Reference(
                            text.substring(0, from),
                            phrase,
                            text.substring(to),
                            true,
                            "",
                            null,
                            List.of(new Target.OfThing(thing)),
                            null),
                    colour.apply(thing));
        }
    }

    private boolean isInName(int index) {
        return index >= 0
                && index < text.length()
                && (Character.isLetterOrDigit(text.charAt(index)) || text.charAt(index) == '-');
    }
}
