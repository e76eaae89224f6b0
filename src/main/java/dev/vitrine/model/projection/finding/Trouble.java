package dev.vitrine.model.projection.finding;

import dev.vitrine.model.projection.account.AccountLine;
import dev.vitrine.model.projection.finding.Finding.Kind;
import dev.vitrine.model.projection.snapshot.Cause;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.wait.Wait;
import dev.vitrine.support.text.Message;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.stream.Stream;

/// A harm and its cause. [Troubles] finds them all.
///
/// @param harm the sentence on the harm, without a full stop
/// @param subjects the affected subjects, the main one first
/// @param records the number of affected records; 0 if that is not known
/// @param cause null if it is not known
/// @param hints how the cause leads to the harm, or how long it lasts
/// @param sinceMs when the harm began, or when its last record came to harm; 0 if that is not known
/// @param isPast whether the harm has already happened to records, so that no repair undoes it
/// @param reasons the tree of wait reasons that leads to the cause; may be empty
/// @param lesser the other harms of the same cause, the worst first
public record Trouble(
        Kind kind,
        Message harm,
        List<Subject> subjects,
        long records,
        @Nullable Cause cause,
        Hints hints,
        long sinceMs,
        boolean isPast,
        List<Wait> reasons,
        List<Trouble> lesser) {
    /// The setting that a trouble names if more replicas would have prevented it.
    static final String REPLICATION_FACTOR = "--replication-factor";

    static Trouble of(Kind kind, Message harm, Stream<? extends Subject> subjects) {
        return new Trouble(
                kind,
                harm,
                subjects.distinct().map(Subject.class::cast).toList(),
                0,
                null,
                Hints.NONE,
                0,
                false,
                List.of(),
                List.of());
    }

    /// Formats a number of records: `6 records`.
    public static Message amount(long records) {
        return Message.of("%s {record|records}", records);
    }

    Trouble counting(long number) {
        return new Trouble(
                kind, harm, subjects, number, cause, hints, sinceMs, isPast, reasons, lesser);
    }

    /// Returns a copy with this cause. Unless the trouble is past, it begins no earlier than its
    /// cause.
    Trouble because(@Nullable Cause root, List<? extends Wait> tree) {
        long fromMs = root == null || isPast ? sinceMs : Math.max(sinceMs, root.sinceMs());
        return new Trouble(
                kind,
                harm,
                subjects,
                records,
                root,
                hints,
                fromMs,
                isPast,
                List.copyOf(tree),
                lesser);
    }

    /// Returns a copy of a past harm with the cause that it had when it happened.
    ///
    /// @param standing the ongoing troubles. The cause is marked as ended unless one of them has it
    Trouble becauseOfEarlier(Cause then, List<Trouble> standing) {
        for (Trouble each : standing) {
            if (each.cause != null
                    && each.cause.sinceMs() <= sinceMs
                    && each.cause.includes(then)) {
                return because(then, each.reasons);
            }
        }
        return because(then.ended(), List.of());
    }

    Trouble since(long fromMs) {
        return new Trouble(
                kind, harm, subjects, records, cause, hints, fromMs, isPast, reasons, lesser);
    }

    Trouble happened(long atMs) {
        return new Trouble(
                kind, harm, subjects, records, cause, hints, atMs, true, reasons, lesser);
    }

    Trouble with(Hints other) {
        return new Trouble(
                kind, harm, subjects, records, cause, other, sinceMs, isPast, reasons, lesser);
    }

    Trouble explained(String name, Message how) {
        return with(hints.explained(name, how));
    }

    Trouble advising(Advice advice) {
        return with(hints.advising(advice));
    }

    Trouble with(Trouble other) {
        return new Trouble(
                kind,
                harm,
                subjects,
                records,
                cause,
                hints,
                sinceMs,
                isPast,
                reasons,
                Stream.concat(lesser.stream(), Stream.of(other)).toList());
    }

    /// Sentences on how the cause leads to the harm; may be empty.
    public Message step() {
        return hints.step();
    }

    /// The setting or call that decides this trouble; empty for none.
    public String setting() {
        return hints.setting();
    }

    boolean isCausedBy(Cause.Kind what) {
        return cause != null && cause.kind() == what;
    }

    String lesson() {
        return setting().equals(REPLICATION_FACTOR) ? "kill-the-leader" : kind.lesson();
    }

    /// This trouble, followed by its lesser harms.
    public Stream<Trouble> all() {
        return Stream.concat(Stream.of(this), lesser.stream());
    }

    /// The sentence in the form "Harm, because cause."
    public Message sentence() {
        return cause == null
                ? Message.of("%s.", harm)
                : Message.of("%s, because %s.", harm, cause.text());
    }

    /// The trouble's own step. Without a step, the next lesser harm, which links the cause to this
    /// harm.
    public Message secondLine() {
        Trouble next = linkingHarm();
        return next == null
                ? step()
                : AccountLine.sentences(Message.of("%s.", next.harm), next.step());
    }

    /// The lesser harm for the second line; null if there is none or none is needed. It prefers
    /// another kind, because the same harm of another client explains nothing.
    private @Nullable Trouble linkingHarm() {
        return !step().isEmpty() || kind == Kind.FEWER_IN_SYNC
                ? null
                : lesser.stream()
                        .filter(each -> each.kind != kind)
                        .findFirst()
                        .orElse(lesser.isEmpty() ? null : lesser.getFirst());
    }

    /// The sentences on the lesser harms that the [#secondLine] leaves out.
    public List<Message> otherHarms() {
        Trouble next = linkingHarm();
        return lesser.stream()
                .filter(each -> !each.equals(next))
                .map(each -> Message.of("%s.", each.harm))
                .distinct()
                .toList();
    }

    /// @param as the finding's kind: that of this trouble, or [Kind#EARLIER_HARM]
    Finding finding(Kind as) {
        Trouble next = linkingHarm();
        String setting =
                Stream.of(
                                setting(),
                                next == null ? "" : next.setting(),
                                cause == null ? "" : cause.setting())
                        .filter(each -> !each.isEmpty())
                        .findFirst()
                        .orElse("");
        List<Advice> advice =
                Stream.concat(
                                Stream.ofNullable(cause).flatMap(it -> Advice.against(it).stream()),
                                hints.advice().stream())
                        .toList();
        return new Finding(
                as,
                Stream.concat(
                                all().flatMap(each -> each.subjects.stream()),
                                Stream.ofNullable(cause).flatMap(it -> it.subjects().stream()))
                        .distinct()
                        .toList(),
                sentence(),
                new Hints(secondLine(), setting, advice, hints.lesson(), hints.record()),
                sinceMs,
                reasons,
                this);
    }
}
