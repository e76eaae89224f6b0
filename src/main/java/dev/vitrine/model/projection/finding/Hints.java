package dev.vitrine.model.projection.finding;

import dev.vitrine.model.projection.account.AccountLine;
import dev.vitrine.model.projection.account.Library;
import dev.vitrine.model.projection.account.Remark;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.support.text.Message;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.stream.Stream;

/// The parts of a [Finding] that follow its first sentence.
///
/// @param step the sentences on how the finding comes about, followed by its advice; may be empty
/// @param setting the deciding settings or calls; empty for none. A broker does not see the
///   settings of a client, so no text claims a value for them
/// @param lesson the id of a lesson that fits better than that of the finding's kind; empty for
///   none
/// @param record a record that the user should inspect; null for none
public record Hints(
        Message step,
        String setting,
        List<Advice> advice,
        String lesson,
        Finding.@Nullable RecordAt record) {
    static final Hints NONE = new Hints(Message.EMPTY, "", List.of(), "", null);

    static Hints of(Snapshot now, Remark remark, Library library) {
        PartitionView partition =
                remark.offset() == Remark.NO_RECORD
                        ? null
                        : now.partition(remark.partitions().getFirst());
        return new Hints(
                remark.explanation(),
                String.join(", ", library.spell(remark.rule().settings())),
                List.of(),
                remark.rule().lesson(),
                partition == null
                        ? null
                        : new Finding.RecordAt(
                                partition.id(), partition.leader(), remark.offset()));
    }

    Hints explained(String name, Message how) {
        return new Hints(how, name, advice, lesson, record);
    }

    Hints advising(Advice more) {
        List<Advice> all = Stream.concat(advice.stream(), Stream.of(more)).toList();
        return new Hints(AccountLine.sentences(step, more.text()), setting, all, lesson, record);
    }
}
