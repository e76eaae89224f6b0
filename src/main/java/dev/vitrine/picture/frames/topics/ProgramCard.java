package dev.vitrine.picture.frames.topics;

import static dev.vitrine.picture.shapes.NumberFormats.grouped;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.snapshot.OutsideClient;
import dev.vitrine.model.projection.snapshot.ShownConsumer;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.Consumed;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.Produced;
import dev.vitrine.model.projection.snapshot.TopicUse;
import dev.vitrine.picture.frames.parts.ClientIcon;
import dev.vitrine.picture.scene.ClientColours;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.ShapeKey;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TextStyle;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/// The card of a program: its name, and a few lines about it.
final class ProgramCard {
    private static final double PADDING = 11;
    private static final double LEADING = 3;
    private static final int LINES_MAX = 3;

    /// The maximum number of clients in the tooltip.
    private static final int LISTED_MAX = 8;

    /// The maximum number of consumers that get a line each. With more, one line shows their sum.
    private static final int READERS_MAX = 3;

    private final Sheet sheet;
    private final Program program;
    private final double width;
    private final @Nullable GroupView group;
    private final List<ClientView> clients;
    private final List<Line> lines = new ArrayList<>();
    private final List<String> facts = new ArrayList<>();

    private record Line(String text, TextStyle style, Colour colour, double indent) {}

    ProgramCard(Sheet sheet, Program program, double width) {
        this.sheet = sheet;
        this.program = program;
        this.width = width;
        group = sheet.snapshot().group(program.group());
        clients =
                program.clients().stream()
                        .map(use -> use.in(sheet.snapshot()))
                        .filter(Objects::nonNull)
                        .toList();
        Colour title = program.isHere() || isOwn() ? Colour.TEXT : Colour.MUTED;
        add(sheet.nameOf(program.title()), TextStyle.TITLE, title, ClientIcon.WIDTH);
        TestOverlay.OwnProgram own = isOwn() ? sheet.findings().own() : null;
        if (own != null) {
            add(own.command(), TextStyle.MONO, Colour.MUTED, 0);
        }
        addFacts();
        if (own != null) {
            add(own.trouble(), TextStyle.NAME, Colour.DANGER_TEXT, 0);
        } else if (!program.isHere()) {
            // A broker cannot know whether an external program is running.
            boolean isKnown = program.clients().stream().allMatch(TopicUse::inApp);
            fact(say(isKnown ? "not running" : "not connected"), Colour.MUTED);
        }
    }

    private boolean isOwn() {
        return program.kind() == Program.Kind.OWN;
    }

    private void addFacts() {
        if (program.isStreams()) {
            fact(say("Kafka Streams application"), Colour.TEXT);
        }
        if (!program.group().isEmpty() && !program.group().equals(program.title())) {
            fact(say("group %s", sheet.nameOf(program.group())), Colour.MUTED);
        } else if (group != null
                && group.members().size() > (!sheet.scene().has(Feature.SINGLE_READERS) ? 0 : 1)) {
            fact(say("a group of %s {consumer|consumers}", group.members().size()), Colour.MUTED);
        }
        addRead();
        List<Produced> sent =
                clients.stream().map(ClientView::produced).filter(Objects::nonNull).toList();
        if (!sent.isEmpty() && hasAllClients()) {
            fact(
                    say(
                            "%s sent, %s stored",
                            grouped(sent.stream().mapToLong(Produced::sent).sum()),
                            grouped(sent.stream().mapToLong(Produced::acknowledged).sum())),
                    Colour.MUTED);
        }
        addOutsideFacts();
        if (group != null && group.isLagKnown()) {
            fact(say("lag %s", grouped(group.totalLag())), ClientColours.colour(group));
        }
    }

    /// Adds the number of records read. In a lesson each consumer gets a line, because the text
    /// speaks of single consumers, such as one that replaces another.
    private void addRead() {
        List<ClientView> readers =
                clients.stream().filter(each -> each.consumed() != null).toList();
        if (sheet.scene().has(Feature.SINGLE_READERS)
                && readers.size() > 1
                && readers.size() <= READERS_MAX) {
            for (ClientView each : readers) {
                fact(
                        say("%s has read %s", sheet.nameOf(each.name()), grouped(read(each))),
                        each.isHere() ? Colour.TEXT : Colour.MUTED);
            }
        } else if (!readers.isEmpty() && hasAllClients()) {
            long count = readers.stream().mapToLong(ProgramCard::read).sum();
            // The count omits records that a consumer read but failed on, so say "done".
            boolean mayFail =
                    readers.stream().anyMatch(each -> new ShownConsumer(each.settings()).mayFail());
            fact(say(mayFail ? "has done %s" : "has read %s", grouped(count)), Colour.MUTED);
        }
    }

    private static long read(ClientView client) {
        Consumed consumed = client.consumed();
        return consumed == null ? 0 : consumed.consumed();
    }

    /// Adds the settings and totals that the brokers have seen of external clients. Omits the
    /// totals of Kafka Streams, which would confuse because they include its own topics.
    private void addOutsideFacts() {
        List<OutsideClient> seen =
                clients.stream().map(ClientView::outside).filter(Objects::nonNull).toList();
        if (seen.stream().anyMatch(client -> !client.transactionalId().isEmpty())) {
            fact(say("writes in transactions"), Colour.MUTED);
        } else {
            seen.stream()
                    .map(OutsideClient::acks)
                    .filter(acks -> !acks.isEmpty())
                    .distinct()
                    .forEach(acks -> fact("acks=" + acks, Colour.MUTED));
        }
        long read = seen.stream().mapToLong(OutsideClient::read).sum();
        long written = seen.stream().mapToLong(OutsideClient::written).sum();

        boolean hasTotals = !program.isStreams() && hasAllClients();
        if (read > 0 && hasTotals) {
            fact(say("has fetched %s", grouped(read)), Colour.TEXT);
        }
        if (written > 0 && hasTotals) {
            fact(say("has written %s", grouped(written)), Colour.TEXT);
        }
    }

    /// Whether the snapshot still has every client of the program. A forgotten client's totals are
    /// gone, and a sum without them would look like lost records.
    private boolean hasAllClients() {
        return clients.size() == program.clients().size();
    }

    private void fact(String text, Colour colour) {
        facts.add(text);
        add(text, TextStyle.BODY, colour, 0);
    }

    private void add(String text, TextStyle style, Colour colour, double indent) {
        if (!text.isEmpty()) {
            sheet.lines(text, style, width - 2 * PADDING - indent, LINES_MAX)
                    .forEach(line -> lines.add(new Line(line, style, colour, indent)));
        }
    }

    Program program() {
        return program;
    }

    double height() {
        return 2 * PADDING + lines.stream().mapToDouble(ProgramCard::height).sum();
    }

    private static double height(Line line) {
        return line.style.height() + LEADING + (line.indent > 0 ? 2 : 0);
    }

    /// @param box at least as high as [#height]
    void draw(Box box) {
        try (var _ = sheet.drawing().as(ShapeKey.ofClient(program.title(), program.isHere()))) {
            drawCard(box);
        }
    }

    private void drawCard(Box box) {
        sheet.card(box, isOwn() || sheet.isHighlighted(program::has), program.isHere());
        double x = box.x() + PADDING;
        double y = box.y() + PADDING;
        double iconY = y + height(new Line("", TextStyle.TITLE, Colour.TEXT, 1)) / 2;
        ClientIcon.draw(sheet.drawing(), x, iconY, program.reads().isEmpty(), colour(), Sheet.CARD);
        for (Line line : lines) {
            double centreY = y + height(line) / 2;
            sheet.drawing()
                    .label(
                            x + line.indent,
                            centreY,
                            line.text,
                            line.style,
                            line.colour,
                            Sheet.CARD);
            y += height(line);
        }
        sheet.drawing()
                .add(
                        new DrawnElement(
                                        "program-" + program.id(),
                                        DrawnElement.Role.CLIENT,
                                        program.title(),
                                        program.isHere() ? "RUNNING" : "GONE",
                                        tip(),
                                        box,
                                        program.subject())
                                .with(SignMeaning.ofThing(colour(), program.about())));
    }

    /// Labels a straight arrow with the reason why Kafka Streams writes to that topic, if the card
    /// has space for the label.
    void explain(Arrow arrow, Box box) {
        if (!program.isStreams() || !arrow.writes() || arrow.topicY() < box.y() + height()) {
            return;
        }
        String why =
                switch (TopicKind.of(arrow.topic().name(), program.group())) {
                    case REPARTITION -> say("regroups by key");
                    case CHANGELOG -> say("saves its state");
                    case PLAIN -> say("writes its results");
                };
        String text = sheet.drawing().fit(why, width - 2 * PADDING, TextStyle.BODY);
        sheet.drawing()
                .label(
                        box.x() + PADDING,
                        arrow.topicY(),
                        text,
                        TextStyle.BODY,
                        Colour.TEXT,
                        Sheet.CARD);
    }

    private Colour colour() {
        if (group != null) {
            return ClientColours.colour(group);
        }
        return clients.isEmpty() ? Colour.MUTED : ClientColours.colour(clients.getFirst());
    }

    private String tip() {
        List<String> tip = new ArrayList<>(List.of(program.title()));
        tip.addAll(facts);
        program.reads().forEach(topic -> tip.add(say("reads %s", topic)));
        program.writes().forEach(topic -> tip.add(say("writes to %s", topic)));
        program.clients().stream()
                .limit(LISTED_MAX)
                .map(TopicUse::client)
                .forEach(client -> tip.add(say("client %s", client)));
        return String.join("\n", tip);
    }
}
