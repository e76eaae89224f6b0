package dev.vitrine.ui.exercise;

import static dev.vitrine.picture.shapes.NumberFormats.grouped;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.classroom.exercise.TestResult;
import dev.vitrine.classroom.exercise.Verdict;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Exercise;
import dev.vitrine.lesson.expression.Results.Kind;
import dev.vitrine.lesson.expression.Results.Mismatch;
import dev.vitrine.model.projection.snapshot.Snapshot.Lag;
import dev.vitrine.picture.frames.topics.TestOverlay;
import dev.vitrine.picture.frames.topics.TestOverlay.Mark;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/// Computes the marks that the picture shows for a finished test, at any moment of its recording.
///
/// @param atKill the offsets of the exercise's group when the program was killed; empty if it was
///   not
record TestMarks(Exercise exercise, TestResult result, List<Lag> atKill) {
    /// The kinds of mismatch, in the order in which exercises check them. Only the first kind that
    /// occurs gets marks: the result's reason describes that kind, and a test may allow the others.
    private static final List<Kind> KINDS =
            List.of(Kind.FOREIGN, Kind.MISSING, Kind.REORDERED, Kind.DOUBLED);

    /// The maximum number of record names in a label.
    private static final int NAMES_MAX = 5;

    /// @param ms the shown moment
    /// @param logEnds the log end offset of each partition at that moment
    List<Mark> at(long ms, ToLongFunction<TopicPartition> logEnds) {
        List<Mark> marks = new ArrayList<>();
        for (Lag lag : ms < result.momentMs() ? List.<Lag>of() : atKill) {
            if (lag.committed() >= 0) {
                String text = say("committed %s when it was killed", grouped(lag.committed()));
                marks.add(new TestOverlay.Committed(lag.id(), lag.committed(), text));
            }
        }
        Map<TopicPartition, List<Mismatch>> byPartition = new LinkedHashMap<>();
        for (Mismatch finding : mismatchesToMark()) {
            TopicPartition id =
                    Objects.requireNonNullElse(
                            finding.item().partition(), new TopicPartition(exercise.writes(), 0));
            byPartition.computeIfAbsent(id, _ -> new ArrayList<>()).add(finding);
        }
        byPartition.forEach(
                (id, findings) -> marks.add(mark(id, logEnds.applyAsLong(id), findings)));
        return marks;
    }

    /// Returns the mismatches to mark. There are none for a program that has crashed or never
    /// connected, because it has not skipped any record.
    private List<Mismatch> mismatchesToMark() {
        return KINDS.stream()
                .map(result::findings)
                .filter(findings -> !findings.isEmpty() && result.verdict() == Verdict.WRONG)
                .findFirst()
                .orElse(List.of());
    }

    private static Mark mark(TopicPartition id, long logEnd, List<Mismatch> findings) {
        Mismatch first = findings.getFirst();
        String names = names(findings);
        Set<String> values =
                findings.stream().map(each -> each.item().value()).collect(Collectors.toSet());
        if (first.item().partition() == null) {
            // A line of the program's input has no offset, so match it by value. A leader's log may
            // contain it until that leader dies.
            return new TestOverlay.Alike(id, values, say("lost in the end: %s", names));
        }
        List<Long> offsets =
                findings.stream()
                        .map(each -> each.item().offset())
                        .filter(offset -> offset < logEnd)
                        .sorted()
                        .toList();
        if (!offsets.isEmpty()) {
            return new TestOverlay.Records(id, offsets, labelText(first.kind(), names));
        }
        String later =
                switch (first.kind()) {
                    case DOUBLED -> say("will be written again: %s", names);
                    case REORDERED -> say("will come too late: %s", names);
                    case MISSING -> say("will get no result: %s", names);
                    case FOREIGN, KEYLESS, REKEYED -> say("will match no input: %s", names);
                };
        return new TestOverlay.Alike(id, values, later);
    }

    private static String labelText(Kind kind, String names) {
        return switch (kind) {
            case DOUBLED -> say("there twice: %s", names);
            case REORDERED -> say("out of order: %s", names);
            case MISSING -> say("skipped: %s", names);
            case FOREIGN, KEYLESS, REKEYED -> say("matches no input: %s", names);
        };
    }

    private static String names(List<Mismatch> findings) {
        List<String> names =
                findings.stream()
                        .map(each ->
                                each.kind() == Kind.REORDERED ? each.item().value() : each.name())
                        .distinct()
                        .toList();
        String some = String.join(", ", names.subList(0, Math.min(names.size(), NAMES_MAX)));
        return names.size() > NAMES_MAX ? some + ", …" : some;
    }
}
