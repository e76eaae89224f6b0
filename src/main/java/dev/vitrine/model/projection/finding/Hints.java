package dev.vitrine.model.projection.finding;

import dev.vitrine.model.projection.account.Library;
import dev.vitrine.support.text.Message;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.stream.Stream;

/// The parts of a [Finding] that follow its first sentence.
///
/// @param step the sentences on how the finding comes about, followed by its advice; may be empty
/// @param setting the deciding setting or call; empty for none. A broker does not see the settings
///   of a client, so no text claims a value for them
/// @param guess names each possible cause, where a broker cannot tell them apart. Only *Why?* and
///   `why` show it. It may be empty
/// @param record a record that the user should inspect; null for none
public record Hints(
        Message step,
        String setting,
        List<Advice> advice,
        Message guess,
        Finding.@Nullable RecordAt record) {
    static final Hints NONE = new Hints(Message.EMPTY, "", List.of(), Message.EMPTY, null);

    /// Joins the sentences that are not empty.
    static Message sentences(Message... all) {
        List<Message> parts = Stream.of(all).filter(each -> !each.isEmpty()).toList();
        return parts.isEmpty()
                ? Message.EMPTY
                : parts.size() == 1 ? parts.getFirst() : Message.join(" ", parts);
    }

    Hints explained(String name, Message how) {
        return new Hints(how, name, advice, guess, record);
    }

    /// Adds advice. If there is a guess, the advice depends on it, so its sentence is appended to
    /// the guess and not to the step.
    Hints advising(Advice more, Library library) {
        List<Advice> all = Stream.concat(advice.stream(), Stream.of(more)).toList();
        return guess.isEmpty()
                ? new Hints(sentences(step, more.text(library)), setting, all, guess, record)
                : new Hints(step, setting, all, sentences(guess, more.text(library)), record);
    }

    Hints guessing(Message causes) {
        return new Hints(step, setting, advice, sentences(guess, causes), record);
    }

    Hints pointingAt(Finding.RecordAt place) {
        return new Hints(step, setting, advice, guess, place);
    }
}
