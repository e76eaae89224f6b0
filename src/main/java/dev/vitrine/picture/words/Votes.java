package dev.vitrine.picture.words;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;

/// The votes of a class for the answers to a question.
///
/// @param cast the value of the chosen answer for each vote, in order
/// @param isOpen whether the class still votes
/// @param typing the count that the speaker types; null while each digit is one vote
public record Votes(List<Long> cast, boolean isOpen, @Nullable Typing typing) {
    public static final Votes NONE = new Votes(List.of(), true, null);

    /// The largest count that can be typed. A digit that would exceed it is ignored.
    private static final int TYPED_MAX = 999;

    /// @param count the number typed so far. It starts at 0, so the first digit replaces the old
    ///   count
    public record Typing(long answer, int count) {}

    public Votes {
        cast = List.copyOf(cast);
    }

    /// How many students chose an answer.
    public int of(long answer) {
        return (int) cast.stream().filter(each -> each == answer).count();
    }

    public int total() {
        return cast.size();
    }

    public Votes add(long answer) {
        List<Long> more = new ArrayList<>(cast);
        more.add(answer);
        return new Votes(more, isOpen, null);
    }

    /// Takes back the last vote, or the last digit of the count that is typed.
    public Votes withoutLast() {
        return typing == null
                ? new Votes(cast.subList(0, Math.max(0, cast.size() - 1)), isOpen, null)
                : withCount(typing.answer(), of(typing.answer()) / 10);
    }

    /// Lets the speaker type the count of the first answer, or of the next one. After the last, the
    /// typing ends.
    public Votes typeNext(List<Long> answers) {
        int next = typing == null ? 0 : answers.indexOf(typing.answer()) + 1;
        return next < answers.size()
                ? new Votes(cast, isOpen, new Typing(answers.get(next), 0))
                : endTyping();
    }

    public Votes type(int digit) {
        if (typing == null) {
            return this;
        }
        int count = typing.count() * 10 + digit;
        return count > TYPED_MAX ? this : withCount(typing.answer(), count);
    }

    private Votes withCount(long answer, int count) {
        List<Long> changed = new ArrayList<>(cast);
        changed.removeIf(each -> each == answer);
        changed.addAll(Collections.nCopies(count, answer));
        return new Votes(changed, isOpen, new Typing(answer, count));
    }

    public Votes endTyping() {
        return new Votes(cast, isOpen, null);
    }

    Votes close() {
        return new Votes(cast, false, null);
    }

    /// The answer with the most votes; empty for a tie or without votes.
    OptionalLong mostChosen() {
        int most = cast.stream().distinct().mapToInt(this::of).max().orElse(0);
        List<Long> chosen = cast.stream().distinct().filter(each -> of(each) == most).toList();
        return chosen.size() == 1 ? OptionalLong.of(chosen.getFirst()) : OptionalLong.empty();
    }
}
