package dev.vitrine.picture.words;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/// The votes of a class for the answers to a question.
///
/// @param cast the value of the chosen answer for each vote, in order
/// @param isOpen whether the class still votes
public record Votes(List<Long> cast, boolean isOpen) {
    public static final Votes NONE = new Votes(List.of(), true);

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
        return new Votes(more, isOpen);
    }

    public Votes withoutLast() {
        return new Votes(cast.subList(0, Math.max(0, cast.size() - 1)), isOpen);
    }

    Votes close() {
        return new Votes(cast, false);
    }

    /// The answer of the class: the one with the most votes. Empty if there is no such answer.
    OptionalLong mostChosen() {
        int most = cast.stream().mapToInt(this::of).max().orElse(0);
        List<Long> chosen = cast.stream().distinct().filter(each -> of(each) == most).toList();
        return chosen.size() == 1 ? OptionalLong.of(chosen.getFirst()) : OptionalLong.empty();
    }
}
