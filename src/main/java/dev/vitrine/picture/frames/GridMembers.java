package dev.vitrine.picture.frames;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.lesson.Sign;
import dev.vitrine.picture.frames.clients.ClientCard;
import dev.vitrine.picture.frames.clients.ClientState;
import dev.vitrine.picture.frames.clients.ClientSummary;
import dev.vitrine.picture.frames.clients.ConsumerSummary;
import dev.vitrine.picture.frames.clients.GroupHead;
import dev.vitrine.picture.frames.clients.HeldRecords;
import dev.vitrine.picture.frames.clients.QuotaNotes;
import dev.vitrine.picture.frames.clients.StaleBadge;
import dev.vitrine.picture.frames.grid.Readers.Member;
import dev.vitrine.picture.frames.parts.ClientDetail;
import dev.vitrine.picture.frames.parts.Countdown;
import dev.vitrine.picture.frames.parts.Countdowns;
import dev.vitrine.picture.frames.parts.StageButton;
import dev.vitrine.picture.scene.ClientColours;
import dev.vitrine.picture.scene.Highlight;
import dev.vitrine.picture.scene.Pipeline;
import dev.vitrine.picture.scene.Readings;
import dev.vitrine.picture.scene.ReceivedRecords;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.picture.scene.StageClient;
import dev.vitrine.picture.scene.StageContent;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Ink;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TextMeasure;
import dev.vitrine.picture.signs.Note;
import dev.vitrine.picture.signs.Note.Look;
import dev.vitrine.picture.signs.rules.SignRules;
import dev.vitrine.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.projection.snapshot.Snapshot.Consumed;
import dev.vitrine.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.projection.snapshot.Subject;
import dev.vitrine.workload.ConsumerPlan;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Says what the card of a consumer in the grid has.
record GridMembers(
        StageContent content,
        RecordContents contents,
        Highlight highlight,
        SignRules rules,
        TextMeasure measure) {

    /// A card of more members only counts them.
    private static final int NAMED_MAX = 3;

    Member of(StageClient client) {
        ClientView view = client.view();
        List<Note> own = new ArrayList<>(view == null ? List.of() : rules.ofClient(view));
        List<Subject> about = new ArrayList<>(List.of(new Subject.OfClient(client.name())));
        ClientState state = ClientState.of(client, content, contents);
        if (state == null
                && client.member() != null
                && client.member().assignment().isEmpty()
                && client.group() != null
                && client.group().hasConsumers()
                && !client.group().state().isRebalancing()) {
            state = ClientState.IDLE;
        }
        if (state != null) {
            Note note = content.marked(state.note(client.name()));
            if (note.isNamed() || (state != ClientState.WORKING && state != ClientState.BUSY)) {
                own.addFirst(note);
            }
        }
        new Countdowns(content)
                .of(client)
                .map(Countdown::note)
                .filter(it ->
                        it.isNamed() || !content.isFocused() || content.implies(Sign.COUNTDOWN))
                .ifPresent(own::add);
        if (view != null && Readings.PROCESSING_EXCEPTION.equals(view.exception())) {
            Stream.of(
                            content.note(
                                    "failure-" + client.name(),
                                    Look.STRONG,
                                    SignMeaning.of(Sign.FAILURE, Ink.DANGER_TEXT, about.getFirst()),
                                    say("could not process a record"),
                                    say("failed")))
                    .filter(Note::isNamed)
                    .forEach(failure -> {
                        own.removeIf(
                                other -> other.meaning().sign() == Sign.STATE && !other.isNamed());
                        own.add(failure);
                    });
        }
        new ClientSummary(
                        new DrawingBuilder(measure),
                        content,
                        ReceivedRecords.NONE,
                        contents,
                        List.of())
                .namedNotes(client).stream()
                        .filter(note ->
                                own.stream()
                                        .noneMatch(other ->
                                                other.meaning().sign() == note.meaning().sign()))
                        .toList()
                        .forEach(own::add);
        new HeldRecords(content, contents, client).note().ifPresent(own::add);
        GroupView group = client.group();
        if (group != null
                && client.member() != null
                && group.past().resets().refused() > 0
                && content.options()
                        .refersTo(Sign.RESET_REFUSED, new Subject.OfGroup(group.name()))) {
            own.add(
                    Note.of(
                            "blocks-reset-" + client.name(),
                            Look.PILL,
                            SignMeaning.of(Sign.RESET_REFUSED, Ink.DANGER_TEXT, about.getFirst()),
                            say("still a member")));
        }
        Ink ink = ClientColours.ink(client);
        for (Pipeline pipeline : content.pipelines()) {
            if (pipeline.reader().name().equals(client.name())) {
                ClientView writer = pipeline.writer();
                about.add(new Subject.OfClient(writer.name()));
                SignMeaning meaning = SignMeaning.of(Sign.NOTE, Ink.MUTED, about.getLast());
                own.add(
                        content.note(
                                "writes-" + writer.name(),
                                Look.QUIET,
                                meaning,
                                say("writes to %s", writer.topic())));
            }
        }
        if (content.options().showsInternals()) {
            own.addAll(internals(client));
        }
        if (content.options().showsInternals() || isSubjectOfResult(client)) {
            hasRead(client, state).ifPresent(own::add);
        }
        String tip = say("client id %s", client.name());
        return new Member(
                content.nameOf(client.name()),
                ClientCard.element(client, content.options(), tip, GridReaders.NOWHERE)
                        .with(new SignMeaning(null, about, null, ink)),
                client.isHere(),
                content.names(about.getFirst()),
                client.isLit(highlight) && !content.options().isLesson(),
                own,
                button(client));
    }

    /// In free play it kills a consumer of the window, or starts it again.
    private @Nullable DrawnElement button(StageClient client) {
        ClientView view = client.view();
        if (content.options().isLesson() || view == null || !view.inApp()) {
            return null;
        }
        String name = client.name();
        String words =
                say(
                        view.isHere() ? "Kill %s, as in a crash" : "Start %s again",
                        content.nameOf(name));
        return new DrawnElement(
                        (view.isHere() ? "crash-" : "restart-") + name,
                        DrawnElement.Role.BUTTON,
                        words,
                        "",
                        words,
                        GridReaders.NOWHERE)
                .with(view.isHere() ? new StageButton.Crash(name) : new StageButton.Restart(name));
    }

    /// What free play says about a consumer where its card has room.
    private List<Note> internals(StageClient client) {
        Subject subject = new Subject.OfClient(client.name());
        List<Note> all = new ArrayList<>();
        StaleBadge stale = StaleBadge.of(content.snapshot(), client.name(), content.nowMs());
        if (stale != null && !stale.over()) {
            SignMeaning meaning = SignMeaning.of(Sign.METADATA, Ink.WARNING_TEXT, subject);
            all.add(
                    content.note("stale-" + client.name(), Look.PILL, meaning, stale.text())
                            .withTip(stale.tip()));
        }
        QuotaNotes.badge(content.snapshot(), client)
                .ifPresent(badge ->
                        all.add(
                                content.note(
                                        "throttled-" + client.name(),
                                        Look.PILL,
                                        SignMeaning.of(Sign.THROTTLED, badge.ink(), subject),
                                        badge.text())));
        return all;
    }

    /// Whether the explanation refers to a consumer itself, and it has read something. The number
    /// could be the answer to an open question.
    private boolean isSubjectOfResult(StageClient consumer) {
        ClientView view = consumer.view();
        Consumed totals = view == null || !view.isHere() ? null : view.consumed();
        Subject client = new Subject.OfClient(consumer.name());
        return totals != null
                && !content.options().answers().isOpen()
                && totals.consumed() > 0
                && content.options().references().stream()
                        .anyMatch(each ->
                                each.isResult()
                                        && each.sign() == null
                                        && each.subjects().contains(client));
    }

    /// Only in words, because a bare number would read as a lag.
    private Optional<Note> hasRead(StageClient client, @Nullable ClientState state) {
        SignMeaning quiet =
                SignMeaning.of(Sign.NOTE, Ink.MUTED, new Subject.OfClient(client.name()));
        return new ConsumerSummary(content, client, state)
                .asides(ClientDetail.SHORT).stream()
                        .findFirst()
                        .map(text ->
                                content.note("has-read-" + client.name(), Look.QUIET, quiet, text));
    }

    Member outline(ConsumerPlan plan) {
        Subject subject = new Subject.OfClient(plan.name());
        String name = content.nameOf(plan.name());
        SignMeaning state = SignMeaning.of(Sign.NOTE, Ink.MUTED, subject);
        return new Member(
                name,
                new DrawnElement(
                                "outline-" + plan.name(),
                                DrawnElement.Role.SIGN,
                                name,
                                "",
                                "",
                                GridReaders.NOWHERE)
                        .with(new SignMeaning(null, List.of(subject), null, Ink.TEXT)),
                false,
                content.names(subject),
                false,
                List.of(
                        content.note(
                                "coming-" + plan.name(), Look.QUIET, state, say("not here yet"))),
                null);
    }

    /// The members of a share group read a partition together, so they have one card.
    @Nullable Member owner(GroupHead head, List<Member> members) {
        boolean isLesson = content.options().isLesson();
        if (members.size() <= 1) {
            return members.isEmpty() ? null : members.getFirst();
        }
        String names = members.stream().map(Member::name).collect(Collectors.joining(", "));
        String id = members.stream().map(Member::name).collect(Collectors.joining("+"));
        List<Subject> about = new ArrayList<>(List.of(new Subject.OfGroup(head.name())));
        List<Note> notes = new ArrayList<>();
        for (Member member : members) {
            if (member.element().value() instanceof SignMeaning meaning) {
                about.addAll(meaning.about());
            }
            member.notes().stream()
                    .filter(note -> isLesson && note.look() != Look.QUIET)
                    .forEach(note ->
                            notes.add(
                                    Note.of(
                                                    note.id() + "-of-" + id,
                                                    note.look(),
                                                    note.meaning(),
                                                    member.name() + ": " + note.forms().getFirst(),
                                                    member.name() + ": " + note.forms().getLast())
                                            .named(note.isNamed())));
        }
        countHolders(notes, "holds-" + id, new SignMeaning(Sign.HOLDS, about, null, head.ink()));
        DrawnElement element =
                new DrawnElement(
                        "members-" + head.name() + (isLesson ? "-" + id : ""),
                        DrawnElement.Role.MEMBER,
                        names,
                        "OWNS",
                        names,
                        GridReaders.NOWHERE,
                        new Subject.OfGroup(head.name()));
        return new Member(
                isLesson && members.size() <= NAMED_MAX
                        ? names
                        : say(
                                head.group() != null && head.group().isShared()
                                        ? "%s {member|members}"
                                        : "%s {consumer|consumers}",
                                members.size()),
                isLesson ? element.with(new SignMeaning(null, about, null, head.ink())) : element,
                true,
                false,
                false,
                notes,
                null);
    }

    /// The log says who holds which record, and the card has no line for each.
    private void countHolders(List<Note> notes, String id, SignMeaning meaning) {
        List<Note> holds =
                notes.stream().filter(note -> note.meaning().sign() == Sign.HOLDS).toList();
        if (holds.size() > 1) {
            notes.removeAll(holds);
            notes.add(
                    content.note(
                            id,
                            Look.FILLED_PILL,
                            meaning,
                            say("%s of them hold records", holds.size())));
        }
    }
}
