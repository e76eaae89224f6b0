package dev.vitrine.picture.frames.grid;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.workload.ConsumerPlan;
import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.ClientActivity;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.frames.clients.ClientCard;
import dev.vitrine.picture.frames.clients.ClientState;
import dev.vitrine.picture.frames.clients.ClientSummary;
import dev.vitrine.picture.frames.clients.ConsumerSummary;
import dev.vitrine.picture.frames.clients.GroupHead;
import dev.vitrine.picture.frames.clients.HeldRecords;
import dev.vitrine.picture.frames.clients.QuotaNotes;
import dev.vitrine.picture.frames.clients.StaleBadge;
import dev.vitrine.picture.frames.grid.GridGroup.Member;
import dev.vitrine.picture.frames.parts.ClientDetail;
import dev.vitrine.picture.frames.parts.Handle;
import dev.vitrine.picture.scene.ClientColours;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.Highlight;
import dev.vitrine.picture.scene.PartState;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.picture.scene.StageClient;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.signs.Note;
import dev.vitrine.picture.signs.Note.Look;
import dev.vitrine.picture.signs.rules.SignRules;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// Builds the content of the consumers' cards in the grid.
record GridMembers(StageScene scene, Highlight highlight, ClientSummary summary) {

    Member of(StageClient client) {
        ClientView view = client.view();
        RecordContents contents = summary.contents();
        List<Note> own =
                new ArrayList<>(
                        view == null
                                ? List.of()
                                : new SignRules(scene, contents).ofClientAndRequests(view));
        List<Subject> about = new ArrayList<>(List.of(new Subject.OfClient(client.name())));
        ClientState state = ClientState.of(client, scene, contents);
        if (state == null
                && client.member() != null
                && client.member().assignment().isEmpty()
                && client.group() != null
                && client.group().hasConsumers()
                && !client.group().state().isRebalancing()) {
            state = ClientState.IDLE;
        }
        if (state != null) {
            Note note = scene.marked(state.note(client.name()));
            if (note.isReferenced()
                    || (state != ClientState.WORKING && state != ClientState.BUSY)) {
                own.addFirst(note);
            }
        }
        own.addAll(summary.notes(client));
        new HeldRecords(scene, contents, client).note().ifPresent(own::add);
        Colour colour = ClientColours.colour(client);
        scene.pipelines().stream()
                .filter(each -> each.reader().name().equals(client.name()))
                .forEach(each -> about.add(new Subject.OfClient(each.writer().name())));
        if (scene.has(Feature.CLIENT_DETAILS)) {
            own.addAll(internals(client));
        }
        own.addAll(received(client, state));
        String tip = say("client id %s", client.name());
        return new Member(
                List.of(scene.nameOf(client.name())),
                client.name(),
                ClientCard.element(client, scene, tip, GridGroups.NOWHERE)
                        .with(SignMeaning.ofThing(colour, about)),
                client.isHere(),
                ClientState.look(state, client, scene),
                scene.refersTo(about.getFirst()),
                client.isLit(highlight) && scene.has(Feature.SELECTION),
                own,
                width ->
                        !scene.has(Feature.CLIENT_NOTES) ? List.of() : summary.parts(client, width),
                Handle.of(scene, view),
                read(client, state));
    }

    /// A consumer that shows its details has notes on what it has read instead.
    private GridGroup.Read read(StageClient client, @Nullable ClientState state) {
        if (scene.details().ofClient(client.name()) || state == ClientState.IDLE) {
            return GridGroup.Read.NOTHING;
        }
        ConsumerSummary consumer = new ConsumerSummary(scene, client, state);
        return new GridGroup.Read(
                consumer.asides(ClientDetail.SHORT).stream().findFirst().orElse(""),
                consumer.newestNames(summary.received(), ReadRecords.RECORDS_MAX).stream()
                        .filter(each -> !each.isEmpty())
                        .toList());
    }

    /// The notes that free play adds to a consumer's card if they fit: isolation level, stale
    /// metadata and throttling.
    private List<Note> internals(StageClient client) {
        Subject subject = new Subject.OfClient(client.name());
        List<Note> all = new ArrayList<>();
        ClientActivity seen = scene.snapshot().usage().clients().get(client.name());
        if (seen != null && seen.isReadCommitted() && !scene.snapshot().transactions().isEmpty()) {
            all.add(
                    scene.note(
                            "isolation-" + client.name(),
                            Look.QUIET,
                            SignMeaning.of(Sign.ISOLATION, Colour.MUTED, subject),
                            "read_committed"));
        }
        StaleBadge stale = StaleBadge.of(scene, client.name());
        if (stale != null && !stale.over()) {
            SignMeaning meaning = SignMeaning.of(Sign.METADATA, Colour.WARNING_TEXT, subject);
            all.add(
                    scene.note("stale-" + client.name(), Look.PILL, meaning, stale.text())
                            .withTip(stale.tip()));
        }
        QuotaNotes.badge(scene.snapshot(), client)
                .ifPresent(badge ->
                        all.add(
                                scene.note(
                                        "throttled-" + client.name(),
                                        Look.PILL,
                                        SignMeaning.of(Sign.THROTTLED, badge.colour(), subject),
                                        badge.text())));
        return all;
    }

    /// The notes on the records that the consumer received. They omit the bare number, which would
    /// look like a lag.
    private List<Note> received(StageClient client, @Nullable ClientState state) {
        Subject subject = new Subject.OfClient(client.name());

        // The count could reveal the answer to an open question.
        if (scene.answers().isOpen()
                || state == ClientState.IDLE
                || !scene.details().ofClient(client.name())) {
            return List.of();
        }
        SignMeaning quiet = SignMeaning.ofWords(Colour.MUTED, subject);
        ConsumerSummary consumer = new ConsumerSummary(scene, client, state);
        return List.of(
                Note.of(
                        "has-read-" + client.name(),
                        Look.QUIET,
                        quiet,
                        consumer.asides(ClientDetail.SHORT).stream()
                                .limit(1)
                                .toArray(String[]::new)),
                Note.of(
                        "last-read-" + client.name(),
                        Look.QUIET,
                        quiet,
                        consumer.lastRead(summary.received(), summary.contents())
                                .toArray(String[]::new)));
    }

    Member outline(ConsumerPlan plan) {
        Subject subject = new Subject.OfClient(plan.name());
        String name = scene.nameOf(plan.name());
        SignMeaning state = SignMeaning.ofWords(Colour.MUTED, subject);
        return new Member(
                List.of(name),
                "",
                new DrawnElement(
                                "outline-" + plan.name(),
                                DrawnElement.Role.SIGN,
                                name,
                                "",
                                "",
                                GridGroups.NOWHERE)
                        .with(SignMeaning.ofThing(Colour.TEXT, List.of(subject))),
                false,
                PartState.HEALTHY,
                scene.refersTo(subject),
                false,
                List.of(
                        scene.note(
                                "coming-" + plan.name(), Look.QUIET, state, say("not here yet"))),
                _ -> List.of(),
                List.of(),
                GridGroup.Read.NOTHING);
    }

    /// The card of a partition's owner; null if it has none. The members of a share group read a
    /// partition together, so they get one merged card.
    @Nullable Member owner(GroupHead head, List<Member> members) {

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
                    .filter(note ->
                            scene.has(Feature.NOTES_OF_SHARING_MEMBERS)
                                    && note.look() != Look.QUIET)
                    .forEach(note ->
                            notes.add(
                                    Note.of(
                                                    note.id() + "-of-" + id,
                                                    note.look(),
                                                    note.meaning(),
                                                    member.name() + ": " + note.forms().getFirst(),
                                                    member.name() + ": " + note.forms().getLast())
                                            .referenced(note.isReferenced())));
        }
        countHolders(notes, "holds-" + id, SignMeaning.of(Sign.HOLDS, head.colour(), about));
        DrawnElement element =
                new DrawnElement(
                        "members-" + head.name() + "-" + id,
                        DrawnElement.Role.MEMBER,
                        names,
                        "OWNS",
                        names,
                        GridGroups.NOWHERE,
                        new Subject.OfGroup(head.name()));
        return new Member(
                members.stream().map(Member::name).toList(),
                "",
                element.with(SignMeaning.ofThing(head.colour(), about)),
                true,
                PartState.HEALTHY,
                false,
                false,
                notes,
                _ -> List.of(),
                List.of(),
                GridGroup.Read.NOTHING);
    }

    /// Replaces several notes on held records by one count. The card has no line for each, and the
    /// log shows which member holds which record.
    private void countHolders(List<Note> notes, String id, SignMeaning meaning) {
        List<Note> holds =
                notes.stream().filter(note -> note.meaning().sign() == Sign.HOLDS).toList();
        if (holds.size() > 1) {
            notes.removeAll(holds);
            notes.add(
                    scene.note(
                            id,
                            Look.FILLED_PILL,
                            meaning,
                            say("%s of them hold records", holds.size())));
        }
    }
}
