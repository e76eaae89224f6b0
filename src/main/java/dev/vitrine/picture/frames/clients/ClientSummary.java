package dev.vitrine.picture.frames.clients;

import static dev.vitrine.picture.shapes.NumberFormats.grouped;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.fold.ClientsFold;
import dev.vitrine.model.projection.snapshot.OutsideClient;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.Link;
import dev.vitrine.model.projection.snapshot.Snapshot.Produced;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.frames.parts.CardBadge;
import dev.vitrine.picture.frames.parts.CardNote;
import dev.vitrine.picture.frames.parts.CardPart;
import dev.vitrine.picture.frames.parts.ClientDetail;
import dev.vitrine.picture.frames.parts.Countdowns;
import dev.vitrine.picture.frames.parts.Handle;
import dev.vitrine.picture.frames.parts.RightsWords;
import dev.vitrine.picture.scene.BatchSigns;
import dev.vitrine.picture.scene.ClientColours;
import dev.vitrine.picture.scene.Pipeline;
import dev.vitrine.picture.scene.ReceivedRecords;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.picture.scene.StageClient;
import dev.vitrine.picture.scene.StageOptions;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.scene.TurnControl;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.Ink;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.shapes.Tint;
import dev.vitrine.picture.signs.Note;
import dev.vitrine.picture.words.OutsideClientText;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// Makes the card of a client from the snapshot. [ProducerSummary], [ConsumerSummary] and
/// [OutsideSummary] have what only one kind of client says.
///
/// @param controls those of the student's turn
public record ClientSummary(
        DrawingBuilder drawing,
        StageScene scene,
        ReceivedRecords received,
        RecordContents contents,
        List<TurnControl> controls) {
    /// Below a name tag.
    private static final double TAG_AIR = 3;

    /// On a card of this width no sentence breaks.
    static final double ONE_LINE = 600;

    /// @param records how many of the records that it received the card may list. Above 0 a
    ///   producer has room for its note
    /// @param cardWidth of the whole card
    ClientCard card(StageClient client, ClientDetail detail, int records, double cardWidth) {
        StageOptions options = scene.options();
        ClientView view = client.view();
        double width = ClientCard.inner(cardWidth);
        ClientState state = ClientState.of(client, scene, contents);
        List<String> asides = List.of();
        List<CardPart> parts = new ArrayList<>();
        List<CardPart> extras = new ArrayList<>();
        if (view != null && options.showsInternals() && hasSettingsLine(client, detail)) {
            parts.add(CardPart.Line.firstThatFits(drawing, settings(view), Ink.MUTED, width));
        }
        OutsideClient seen = view == null ? null : view.outside();
        if (view != null && seen != null) {
            OutsideClientText text = new OutsideClientText(view, seen);
            parts.addAll(new OutsideSummary(drawing, scene, client, text, width).parts(detail));
        }
        parts.addAll(new RightsWords(drawing, scene).onCard(client, detail, width));
        Subject subject = new Subject.OfClient(client.name());
        if (!options.showsInternals()
                && (detail.compareTo(ClientDetail.SHORT) <= 0
                        || options.refersTo(Sign.NAME_TAG, subject))) {
            List<CardPart> tag = new NameTag(drawing, scene, client, width).parts();
            parts.addAll(tag);
            parts.add(new CardPart.Space(tag.isEmpty() ? 0 : TAG_AIR));
        }
        if (client.kind() == StageClient.Kind.CONSUMER) {
            ConsumerSummary consumer = new ConsumerSummary(scene, client, state);
            asides = consumer.asides(detail);
            parts.addAll(consumer.parts(drawing, detail, width));
            if (client.isShared() && client.member() != null && options.showsInternals()) {
                List<String> held = new HeldRecords(scene, contents, client).texts();
                if (detail == ClientDetail.ROW) {
                    asides = held;
                } else {
                    parts.add(CardPart.Line.firstThatFits(drawing, held, Ink.TEXT, width));
                }
            }
            parts.addAll(new CommitRule(drawing, scene, client, width).parts());
            new Countdowns(scene)
                    .of(client)
                    .filter(its -> its.isNamed() || detail.compareTo(ClientDetail.SHORT) <= 0)
                    .ifPresent(its -> extras.add(its.part(drawing, width)));
            parts.addAll(aboutTransactionsAndWriting(client, detail, width));
            if (view != null) {
                parts.addAll(new RouteNotes(drawing, scene, view, width).ofConsumer());
            }
            parts.addAll(consumer.notes(drawing, detail, width));
            List<CardPart> table = consumer.table(drawing, contents, received, width);
            parts.addAll(table);
            List<CardPart> order =
                    new ReadingOrder(drawing, scene, contents, client, width).parts(received);
            boolean showsOrder =
                    !order.isEmpty()
                            && (options.refersTo(Sign.ORDER, subject)
                                    || (!consumer.isOneOfMany()
                                            && scene.chapterWants(Sign.ORDER)
                                            && CardPart.heightOf(order)
                                                    <= records * CardPart.Line.HEIGHT));
            List<CardPart> changed = new ChangedLog(drawing, scene, client, width).parts(received);
            extras.addAll(changed);
            if (changed.isEmpty()) {
                extras.addAll(
                        showsOrder
                                ? order
                                : consumer.received(
                                        received,
                                        table.isEmpty()
                                                        && (!scene.isFocused()
                                                                || scene.names(subject)
                                                                || scene.names(
                                                                        new Subject.OfGroup(
                                                                                client
                                                                                        .groupName())))
                                                ? records
                                                : 0));
            }
        } else if (client.kind() == StageClient.Kind.PRODUCER && view != null) {
            ProducerSummary producer = new ProducerSummary(drawing, scene, view, width);
            BatchSigns batches = new BatchSigns(scene);
            boolean showsBatch = view.isHere() && batches.showsLingering(view, records > 0);
            parts.addAll(producer.parts(detail, showsBatch));
            List<Handle> handles = Handle.of(scene, view);
            if (!handles.isEmpty() && detail == ClientDetail.FULL) {
                extras.add(new Handle.Row(handles));
            }
            if (!options.showsInternals()) {
                Ink ink = ClientColours.ink(client);
                parts.addAll(new AwaitedCopies(drawing, scene, view, ink, width).parts());
                if (detail != ClientDetail.LOW) {
                    parts.addAll(new TransactionWords(drawing, scene, view, width).ofProducer());
                }
                parts.addAll(
                        new ProducerMemory(drawing, scene, contents, view, ink, width).parts());
                NoteOnCard note = new NoteOnCard(drawing, scene, view, width);
                if (showsBatch) {
                    parts.addAll(new LingeringNote(note, ink).parts());
                }
                if (batches.refersTo(Sign.BATCH_COSTS, view)) {
                    parts.addAll(new BatchCosts(note, ink, producer.rate()).parts());
                }
                List<CardPart> asked =
                        new ArrayList<>(new RouteNotes(drawing, scene, view, width).ofProducer());
                asked.addAll(new RemainderNote(note, ink, contents).parts());
                extras.addAll(
                        !asked.isEmpty()
                                ? asked
                                : new ProducerNote(drawing, scene, contents, view, ink, width)
                                        .parts(
                                                (records > 0 && scene.chapterWants(Sign.NOTE))
                                                        || options.refersTo(Sign.NOTE, subject)));
            }
        }
        if (view != null) {
            NoteOnCard note = new NoteOnCard(drawing, scene, view, width);
            parts.addAll(new LoadNote(note, ClientColours.ink(client)).parts());
            parts.addAll(new QuotaNotes(note, client).parts(detail));
            extras.addAll(0, new InjectedNote(note).parts(detail));
        }
        for (TurnControl control : controls) {
            if (control.client().equals(client.name())) {
                extras.add(new CardPart.Button(control));
            }
        }
        return new ClientCard(
                client,
                options,
                detail,
                cardWidth,
                state,
                badges(client, state, detail),
                asides,
                parts,
                extras);
    }

    /// What the card of a member has below its name, for a frame that shows its partitions as rows.
    public List<CardPart> parts(StageClient member, double cardWidth) {
        ClientCard card = card(member, ClientDetail.NAME, 0, cardWidth);
        List<CardPart> parts = new ArrayList<>(card.parts());
        parts.addAll(card.extras());
        DatabaseBox.of(drawing, scene, member, ClientCard.inner(cardWidth))
                .map(DatabaseBox::onCard)
                .ifPresent(parts::add);
        return parts;
    }

    /// The signs among its parts, each in one line.
    public List<Note> notes(StageClient member) {
        ClientCard card = card(member, ClientDetail.SHORT, 0, ONE_LINE);
        return Stream.of(
                        card.parts().stream(),
                        card.extras().stream(),
                        DatabaseBox.of(drawing, scene, member, ONE_LINE)
                                .map(DatabaseBox::onCard)
                                .stream())
                .flatMap(parts -> parts)
                .flatMap(part -> part.note().stream())
                .map(note ->
                        note.named(
                                note.isNamed()
                                        || (note.meaning().sign() != null
                                                && scene.options().refersTo(note.meaning()))))
                .toList();
    }

    private List<CardPart> aboutTransactionsAndWriting(
            StageClient client, ClientDetail detail, double width) {
        ClientView view = client.view();
        StageOptions options = scene.options();
        List<CardPart> parts = new ArrayList<>();
        if (view == null || options.showsInternals()) {
            return parts;
        }
        Ink ink = ClientColours.ink(client);
        List<Pipeline> own =
                scene.pipelines().stream()
                        .filter(each -> each.reader().name().equals(view.name()))
                        .toList();
        boolean hasRoom = detail.compareTo(ClientDetail.SHORT) <= 0;
        if ((own.isEmpty()
                        && hasRoom
                        && scene.chapterWants(
                                Sign.ISOLATION,
                                Sign.ABORTED,
                                Sign.LAST_STABLE_OFFSET,
                                Sign.TRANSACTION))
                || options.refersTo(Sign.ISOLATION, new Subject.OfClient(view.name()))) {
            parts.addAll(new TransactionWords(drawing, scene, view, width).ofConsumer(ink));
        }
        if (options.isLesson() || hasRoom) {
            own.forEach(each -> parts.addAll(written(each.writer(), ink, width)));
        }
        return parts;
    }

    /// What the card says about the writing. A text that refers to the producer means these words.
    private List<CardPart> written(ClientView writer, Ink ink, double width) {
        Produced totals = Objects.requireNonNullElse(writer.produced(), Produced.NOTHING);
        String text = say("has written %s to %s", grouped(totals.acknowledged()), writer.topic());
        List<CardPart> lines =
                CardPart.Line.wrapped(
                        drawing, text, TextStyle.STRONG, Ink.TEXT, CardNote.inner(width));
        lines.addAll(
                new TransactionWords(drawing, scene, writer, CardNote.inner(width)).ofProducer());
        Subject subject = new Subject.OfClient(writer.name());
        List<CardPart> parts = new ArrayList<>();
        parts.add(
                new CardNote(
                        "writes-" + writer.name(),
                        lines,
                        false,
                        new SignMeaning(null, List.of(subject), null, ink)));
        if (scene.options().refersTo(Sign.NAME_TAG, subject)) {
            StageClient client =
                    new StageClient(writer.name(), StageClient.Kind.PRODUCER, writer, null, null);
            parts.addAll(new NameTag(drawing, scene, client, width).parts());
        }
        return parts;
    }

    private List<CardBadge> badges(
            StageClient client, @Nullable ClientState state, ClientDetail detail) {
        List<CardBadge> badges = new ArrayList<>();
        if (state != null && (state != ClientState.WORKING || scene.wants(Sign.STATE))) {
            badges.add(CardBadge.of(state.note(client.name())));
        }
        QuotaNotes.badge(scene.snapshot(), client).ifPresent(badges::add);
        boolean hasPill = !badges.isEmpty();
        new HeldRecords(scene, contents, client).note().map(CardBadge::of).ifPresent(badges::add);
        if (!scene.options().showsInternals()) {
            return badges;
        }
        StaleBadge stale = StaleBadge.of(scene.snapshot(), client.name(), scene.nowMs());
        if (stale != null) {
            badges.add(stale.badge());
        }
        ClientView view = client.view();
        if (view != null && !view.inApp() && !hasPill && detail != ClientDetail.ROW) {
            Tint edge = Tint.of(Ink.CARD_BORDER);
            badges.add(new CardBadge(say("external"), TextStyle.SMALL, Ink.MUTED, edge));
        }
        return badges;
    }

    /// A member needs the room for its partitions, and a producer of the app for its results. An
    /// outside client has the line while there is nothing else to say, or for an unusual end.
    private static boolean hasSettingsLine(StageClient client, ClientDetail detail) {
        ClientView view = client.view();
        if (view != null && !view.inApp() && !(view.writes().isEmpty() && view.reads().isEmpty())) {
            return !view.isHere()
                    && !view.gone().equals(ClientsFold.LEFT)
                    && detail != ClientDetail.ROW;
        }
        boolean hasResults = view != null && view.inApp() && view.produces();
        return client.member() == null
                && detail != ClientDetail.ROW
                && (detail == ClientDetail.FULL || !hasResults);
    }

    /// The line with a client's settings, or with why it has ended, from the longest to the
    /// shortest. A setting is left out rather than cut; the tooltip has all of them.
    private static List<String> settings(ClientView client) {
        if (!client.isHere()) {
            return List.of(client.gone().isEmpty() ? say("disconnected") : say(client.gone()));
        }
        if (!client.inApp()) {
            int requests = client.links().stream().mapToInt(Link::requestsPerSecond).sum();
            String rate = say("%s req/s", requests);
            return List.of(does(client) + " · " + rate, rate);
        }
        List<String> words = new ArrayList<>();
        client.settings().forEach((key, value) -> words.add(setting(key, value)));
        List<String> lines = new ArrayList<>();
        for (int count = words.size(); count > 0; count--) {
            String line = String.join(" · ", words.subList(0, count));
            lines.add(line);
            lines.add(line.replace(" rec/s", "/s"));
        }
        return lines;
    }

    private static String does(ClientView client) {
        if (client.produces()) {
            return say(client.consumes() ? "writes, reads" : "writes");
        }
        if (client.consumes()) {
            return say("reads");
        }
        return say(client.administers() ? "admin" : "connected");
    }

    private static String setting(String key, String value) {
        if (value.isEmpty()) {
            return key;
        }
        if (key.equals("protocol") && value.equals("assigned")) {
            return say("no group");
        }
        return value.indexOf(' ') >= 0 ? value : key + "=" + value;
    }
}
