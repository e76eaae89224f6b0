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
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.Pipeline;
import dev.vitrine.picture.scene.ReceivedRecords;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.picture.scene.StageClient;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.scene.TurnControl;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.signs.Note;
import dev.vitrine.picture.words.OutsideClientText;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// Builds the card of a client from the snapshot. [ProducerSummary], [ConsumerSummary] and
/// [OutsideSummary] supply the parts that are specific to one kind of client.
///
/// @param controls the controls of the student's turn
public record ClientSummary(
        DrawingBuilder drawing,
        StageScene scene,
        ReceivedRecords received,
        RecordContents contents,
        List<TurnControl> controls) {
    /// The space below a name tag.
    private static final double TAG_SPACING = 3;

    /// A card width at which no sentence wraps.
    static final double ONE_LINE = 600;

    /// @param records the maximum number of received records that the card lists. For a producer, a
    ///   value above 0 allows its note
    /// @param cardWidth of the whole card
    ClientCard card(StageClient client, ClientDetail detail, int records, double cardWidth) {
        ClientView view = client.view();
        ClientState state = ClientState.of(client, scene, contents);
        Content card = new Content(client, detail, records, ClientCard.inner(cardWidth));
        addHead(card);
        List<String> asides = List.of();
        if (client.kind() == StageClient.Kind.CONSUMER) {
            ConsumerSummary consumer = new ConsumerSummary(scene, client, state);
            asides = addConsumer(card, consumer);
            addReceived(card, consumer);
        } else if (client.kind() == StageClient.Kind.PRODUCER && view != null) {
            addProducer(card, view);
        }
        if (view != null) {
            NoteOnCard note = new NoteOnCard(drawing, scene, view, card.width);
            card.parts.addAll(new LoadNote(note, ClientColours.colour(client)).parts());
            card.parts.addAll(new QuotaNotes(note, client).parts(detail));
            card.extras.addAll(0, new InjectedNote(note).parts(detail));
        }
        controls.stream()
                .filter(each -> each.client().equals(client.name()))
                .map(CardPart.Button::new)
                .forEach(card.extras::add);
        return new ClientCard(
                client,
                scene,
                detail,
                cardWidth,
                state,
                ClientState.look(state, client, scene),
                badges(client, state, detail),
                asides,
                card.parts,
                card.extras);
    }

    /// A card while its parts are collected.
    ///
    /// @param width for its parts
    /// @param extras they stand below the parts
    private record Content(
            StageClient client,
            ClientDetail detail,
            int records,
            double width,
            List<CardPart> parts,
            List<CardPart> extras) {
        Content(StageClient client, ClientDetail detail, int records, double width) {
            this(client, detail, records, width, new ArrayList<>(), new ArrayList<>());
        }

        Subject subject() {
            return new Subject.OfClient(client.name());
        }

        boolean hasRoom() {
            return detail.compareTo(ClientDetail.SHORT) <= 0;
        }
    }

    /// Adds the parts that all kinds of client have: the settings, the user and the fixed id.
    private void addHead(Content card) {
        StageClient client = card.client;
        ClientView view = client.view();
        boolean hasDetails = scene.has(Feature.CLIENT_DETAILS);
        if (view != null && hasDetails && hasSettingsLine(client, card.detail)) {
            boolean isAtRest =
                    view.inApp() && view.isHere() && !scene.details().ofClient(view.name());
            List<String> texts =
                    isAtRest
                            ? Stream.ofNullable(view.settings().get("rate")).toList()
                            : settings(view);
            if (!texts.isEmpty()) {
                card.parts.add(
                        CardPart.Line.firstThatFits(drawing, texts, Colour.MUTED, card.width));
            }
        }
        OutsideClient seen = view == null ? null : view.outside();
        if (view != null && seen != null) {
            OutsideClientText text = new OutsideClientText(view, seen);
            card.parts.addAll(
                    new OutsideSummary(drawing, scene, client, text, card.width)
                            .parts(card.detail));
        }
        card.parts.addAll(new RightsWords(drawing, scene).onCard(client, card.detail, card.width));
        if (!hasDetails && (card.hasRoom() || scene.refersTo(Sign.NAME_TAG, card.subject()))) {
            List<CardPart> tag = new NameTag(drawing, scene, client, card.width).parts();
            card.parts.addAll(tag);
            card.parts.add(new CardPart.Space(tag.isEmpty() ? 0 : TAG_SPACING));
        }
    }

    /// Adds the parts of a consumer, and returns the texts for the space beside its name.
    private List<String> addConsumer(Content card, ConsumerSummary consumer) {
        StageClient client = card.client;
        List<String> asides = consumer.asides(card.detail);
        card.parts.addAll(consumer.parts(drawing, card.detail, card.width));
        if (client.isShared() && client.member() != null && scene.has(Feature.CLIENT_DETAILS)) {
            List<String> held = new HeldRecords(scene, contents, client).texts();
            if (card.detail == ClientDetail.ROW) {
                asides = held;
            } else {
                card.parts.add(CardPart.Line.firstThatFits(drawing, held, Colour.TEXT, card.width));
            }
        }
        card.parts.addAll(new CommitRule(drawing, scene, client, card.width).parts());
        new Countdowns(scene)
                .of(client)
                .filter(its -> its.isReferenced() || card.hasRoom())
                .ifPresent(its -> card.extras.add(its.part(drawing, card.width)));
        card.parts.addAll(aboutTransactionsAndWriting(client, card.detail, card.width));
        ClientView view = client.view();
        if (view != null) {
            card.parts.addAll(new RouteNotes(drawing, scene, view, card.width).ofConsumer());
        }
        card.parts.addAll(consumer.notes(drawing, card.detail, card.width));
        return asides;
    }

    /// Adds the records that a consumer has received: its table, and at most one list (changed log,
    /// reading order or newest records).
    private void addReceived(Content card, ConsumerSummary consumer) {
        StageClient client = card.client;
        List<CardPart> table = consumer.table(drawing, contents, received, card.width);
        card.parts.addAll(table);
        List<CardPart> order =
                new ReadingOrder(drawing, scene, contents, client, card.width).parts(received);
        List<CardPart> changed = new ChangedLog(drawing, scene, client, card.width).parts(received);
        if (!changed.isEmpty()) {
            card.extras.addAll(changed);
        } else if (!order.isEmpty() && showsOrder(card, consumer, order)) {
            card.extras.addAll(order);
        } else if (table.isEmpty() && scene.isAbout(client)) {
            card.extras.addAll(consumer.received(received, card.records));
        }
    }

    private boolean showsOrder(Content card, ConsumerSummary consumer, List<CardPart> order) {
        boolean fits = CardPart.heightOf(order) <= card.records * CardPart.Line.HEIGHT;
        return scene.refersTo(Sign.ORDER, card.subject())
                || (fits && !consumer.isOneOfMany() && scene.shows(Sign.ORDER));
    }

    private void addProducer(Content card, ClientView view) {
        ProducerSummary producer = new ProducerSummary(drawing, scene, view, card.width);
        boolean showsBatch =
                view.isHere() && new BatchSigns(scene).showsLingering(view, card.records > 0);
        if (scene.details().ofClient(view.name())) {
            card.parts.addAll(producer.parts(card.detail, showsBatch));
        }
        List<Handle> handles = Handle.of(scene, view);
        if (!handles.isEmpty() && card.detail == ClientDetail.FULL) {
            card.extras.add(new Handle.Row(handles));
        }
        if (scene.has(Feature.CLIENT_NOTES)) {
            addProducerNotes(card, producer, view, showsBatch);
        }
    }

    private void addProducerNotes(
            Content card, ProducerSummary producer, ClientView view, boolean showsBatch) {
        double width = card.width;
        Colour colour = ClientColours.colour(card.client);
        card.parts.addAll(new AwaitedCopies(drawing, scene, view, colour, width).parts());
        if (card.detail != ClientDetail.LOW) {
            card.parts.addAll(new TransactionWords(drawing, scene, view, width).ofProducer());
        }
        card.parts.addAll(
                new ProducerMemory(drawing, scene, contents, view, colour, width).parts());
        NoteOnCard note = new NoteOnCard(drawing, scene, view, width);
        if (showsBatch) {
            card.parts.addAll(new LingeringNote(note, colour).parts());
        }
        if (note.shows(Sign.BATCH_COSTS)) {
            card.parts.addAll(new BatchCosts(note, colour, producer.rate()).parts());
        }
        List<CardPart> asked =
                new ArrayList<>(new RouteNotes(drawing, scene, view, width).ofProducer());
        asked.addAll(new RemainderNote(note, colour, contents).parts());
        if (asked.isEmpty()) {
            boolean hasRoom =
                    (card.records > 0 && note.shows(Sign.NOTE)) || note.isReferenced(Sign.NOTE);
            asked.addAll(
                    new ProducerNote(drawing, scene, contents, view, colour, width).parts(hasRoom));
        }
        card.extras.addAll(asked);
    }

    /// The parts below the name on a member's card, for a frame that shows the member's partitions
    /// as rows.
    public List<CardPart> parts(StageClient member, double cardWidth) {
        ClientCard card = card(member, ClientDetail.NAME, 0, cardWidth);
        List<CardPart> parts = new ArrayList<>(card.parts());
        parts.addAll(card.extras());
        DatabaseBox.of(drawing, scene, member, ClientCard.inner(cardWidth))
                .map(DatabaseBox::onCard)
                .ifPresent(parts::add);
        return parts;
    }

    /// The signs among the parts of a member's card, each as a one-line note.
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
                        note.referenced(
                                note.isReferenced()
                                        || (!note.meaning().isThing()
                                                && scene.refersTo(note.meaning()))))
                .toList();
    }

    private List<CardPart> aboutTransactionsAndWriting(
            StageClient client, ClientDetail detail, double width) {
        ClientView view = client.view();
        List<CardPart> parts = new ArrayList<>();
        if (view == null || !scene.has(Feature.CLIENT_NOTES)) {
            return parts;
        }
        Colour colour = ClientColours.colour(client);
        List<Pipeline> own =
                scene.pipelines().stream()
                        .filter(each -> each.reader().name().equals(view.name()))
                        .toList();
        boolean hasRoom = detail.compareTo(ClientDetail.SHORT) <= 0;
        if ((own.isEmpty() && hasRoom && scene.shows(Sign.ISOLATION))
                || scene.refersTo(Sign.ISOLATION, new Subject.OfClient(view.name()))) {
            parts.addAll(new TransactionWords(drawing, scene, view, width).ofConsumer(colour));
        }
        if (scene.has(Feature.STEADY_ROOM) || hasRoom) {
            own.forEach(each -> parts.addAll(written(each.writer(), colour, width)));
        }
        return parts;
    }

    /// The note on a consumer's card about the records that its own producer has written. A text
    /// that refers to the producer points at this note.
    private List<CardPart> written(ClientView writer, Colour colour, double width) {
        Produced totals = Objects.requireNonNullElse(writer.produced(), Produced.NOTHING);
        String text = say("has written %s to %s", grouped(totals.acknowledged()), writer.topic());
        List<CardPart> lines =
                CardPart.Line.wrapped(
                        drawing, text, TextStyle.STRONG, Colour.TEXT, CardNote.inner(width));
        lines.addAll(
                new TransactionWords(drawing, scene, writer, CardNote.inner(width)).ofProducer());
        Subject subject = new Subject.OfClient(writer.name());
        List<CardPart> parts = new ArrayList<>();
        parts.add(
                new CardNote(
                        "writes-" + writer.name(),
                        lines,
                        false,
                        SignMeaning.ofThing(colour, List.of(subject))));
        if (scene.refersTo(Sign.NAME_TAG, subject)) {
            StageClient client =
                    new StageClient(writer.name(), StageClient.Kind.PRODUCER, writer, null, null);
            parts.addAll(new NameTag(drawing, scene, client, width).parts());
        }
        return parts;
    }

    private List<CardBadge> badges(
            StageClient client, @Nullable ClientState state, ClientDetail detail) {
        List<CardBadge> badges = new ArrayList<>();
        if (state != null && (state != ClientState.WORKING || scene.shows(Sign.STATE))) {
            badges.add(CardBadge.of(state.note(client.name())));
        }
        QuotaNotes.badge(scene.snapshot(), client).ifPresent(badges::add);
        boolean hasPill = !badges.isEmpty();
        new HeldRecords(scene, contents, client).note().map(CardBadge::of).ifPresent(badges::add);
        if (!scene.has(Feature.CLIENT_DETAILS)) {
            return badges;
        }
        StaleBadge stale = StaleBadge.of(scene, client.name());
        if (stale != null) {
            badges.add(stale.badge());
        }
        ClientView view = client.view();
        if (view != null && !view.inApp() && !hasPill && detail != ClientDetail.ROW) {
            Paint edge = Paint.of(Colour.CARD_BORDER);
            badges.add(new CardBadge(say("external"), TextStyle.SMALL, Colour.MUTED, edge));
        }
        return badges;
    }

    /// Whether the card has a settings line. A member needs the space for its partitions, and a
    /// producer of the app for its results. An outside client has the line until it reads or
    /// writes, or after an unusual end.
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
            return List.of(activityLabel(client) + " · " + rate, rate);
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

    private static String activityLabel(ClientView client) {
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
