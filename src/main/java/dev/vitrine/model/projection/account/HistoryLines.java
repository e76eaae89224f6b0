package dev.vitrine.model.projection.account;

import static dev.vitrine.model.projection.account.AccountLine.sentences;

import dev.vitrine.engine.event.Reason;
import dev.vitrine.model.projection.snapshot.Accounts.ClientChange;
import dev.vitrine.model.projection.snapshot.Accounts.ClientChange.Aspect;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.support.text.Message;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/// Builds the lines of an account about the client's changes, the oldest first. Neighbouring
/// changes of one kind share a line.
record HistoryLines(Snapshot now, Library library, List<ClientChange> changes) {
    /// The number of lines; older changes are only counted.
    private static final int LINES_MAX = 7;

    private static final int ITEMS_MAX = 4;

    List<AccountLine> all() {
        List<List<ClientChange>> rows = new ArrayList<>();
        for (ClientChange each : changes) {
            if (rows.isEmpty() || !sharesLine(rows.getLast().getLast(), each)) {
                rows.add(new ArrayList<>());
            }
            rows.getLast().add(each);
        }
        int older = Math.max(0, rows.size() - LINES_MAX);
        List<AccountLine> lines = new ArrayList<>();
        if (older > 0) {
            lines.add(plain(Message.of("%s earlier {change is|changes are} left out.", older)));
        }
        rows.stream().skip(older).map(this::timed).forEach(lines::add);
        return lines;
    }

    private static boolean sharesLine(ClientChange one, ClientChange next) {
        return one.aspect() == next.aspect()
                && next.aspect().isListed()
                && (next.aspect() != Aspect.POSITION
                        || (one.before() == null) == (next.before() == null));
    }

    private AccountLine timed(List<ClientChange> row) {
        ClientChange last = row.getLast();
        AccountLine line = line(row);
        Message ago = Durations.running(now.atMs() - last.atMs());
        boolean isRepeated = last.times() > 1 && !last.aspect().isListed();
        return new AccountLine(
                isRepeated
                        ? Message.of("%s times, last %s ago: %s", last.times(), ago, line.text())
                        : Message.of("%s ago: %s", ago, line.text()),
                line.settings(),
                false);
    }

    private AccountLine line(List<ClientChange> row) {
        ClientChange last = row.getLast();
        boolean isFirst = last.before() == null;
        Message before = value(last.before());
        Message after = value(last.after());
        Message items = items(row);
        return switch (last.aspect()) {
            case START ->
                    plain(Message.of("It connected again, after a time without a connection."));
            case SETTING -> plain(Message.of("It changed %s.", items));
            case SUBSCRIPTION -> {
                Message changed =
                        Message.of("It changed its subscription from %s to %s.", before, after);
                yield isFirst
                        ? plain(Message.of("It subscribed to %s.", after))
                        : AccountLine.of(false, changed, KafkaRule.REPLACES);
            }
            case ASSIGNMENT -> {
                Message changed = Message.of("Its group gave it %s in place of %s.", after, before);
                yield plain(isFirst ? Message.of("Its group gave it %s.", after) : changed);
            }
            case DEPARTURE -> {
                Departure why = Departure.of((Reason) last.after(), library);
                yield plain(Message.of("Its membership ended: %s.", why.reason()), why.setting());
            }
            case POSITION ->
                    isFirst
                            ? plain(Message.of("It began to fetch at these offsets: %s.", items))
                            : plain(Message.of("It moved its fetch offset: %s.", items), "seek()");
            case COMMIT -> {
                Message text = sentences(Message.of("It committed %s.", items), largestStep(row));
                yield AccountLine.of(false, text, KafkaRule.COVERS);
            }
            case PARTITIONS -> plain(Message.of("It changed the number of partitions: %s.", items));
            case TOPIC_SETTING ->
                    plain(Message.of("It changed the settings of topics: %s.", items));
        };
    }

    private static AccountLine plain(Message text, String... settings) {
        return AccountLine.of(false, text, settings);
    }

    /// Empty unless a series has a step over several offsets.
    private static Message largestStep(List<ClientChange> row) {
        ClientChange.Step largest = new ClientChange.Step(0, 1);
        Message text = Message.EMPTY;
        for (ClientChange each : row) {
            ClientChange.Step step = each.largest();
            if (each.times() > 1 && step != null && step.size() > largest.size()) {
                largest = step;
                text =
                        Message.of(
                                "In its largest step, it committed %s after %s in %s.",
                                step.to(), step.from(), each.subject());
            }
        }
        return text;
    }

    private Message items(List<ClientChange> row) {
        List<Message> items =
                row.stream()
                        .sorted(Comparator.comparing(ClientChange::subject))
                        .limit(ITEMS_MAX)
                        .map(this::item)
                        .toList();
        Message listed = Message.join(", ", items);
        return row.size() > ITEMS_MAX
                ? Message.of("%s and %s", listed, Message.of("%s more", row.size() - ITEMS_MAX))
                : listed;
    }

    private Message item(ClientChange change) {
        String spelled = change.aspect() == Aspect.SETTING ? library.spell(change.subject()) : "";
        String name = spelled.isEmpty() ? change.subject() : spelled;
        Message after = value(change.after());
        Message span = Message.of("from %s to %s", value(change.before()), after);
        Message item =
                change.before() == null
                        ? Message.of("%s at %s", name, after)
                        : sentences(Message.plain(name), span);
        if (change.times() == 1 || change.aspect() == Aspect.PARTITIONS) {
            return item;
        }
        return Message.of(
                change.isProgress() ? "%s (in %s steps)" : "%s (%s times)", item, change.times());
    }

    private static Message value(@Nullable Object value) {
        String text =
                value instanceof Collection<?> all
                        ? AccountLine.listed(all)
                        : Objects.toString(value, "");
        return text.isEmpty() ? Message.of("nothing") : Message.plain(text);
    }
}
