package dev.vitrine.picture.frames.charts;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.workload.ledger.GroupPosition;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.GroupProtocol;
import dev.vitrine.model.projection.snapshot.ShownConsumer;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.logs.RecordText;
import dev.vitrine.picture.scene.ClientColours;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Palette;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.run.RecordRow;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/// Draws a [Handover]: a lane for each partition with its readers from left to right, and a caption
/// above each phase.
///
/// @param ids the partitions that have lanes
record HandoverLanes(
        DrawingBuilder drawing,
        Palette palette,
        StageScene scene,
        RecordContents contents,
        LastChange change,
        Handover handover,
        List<TopicPartition> ids) {
    static final double CAPTION = 20;

    private static final double GAP = 3;
    private static final double RADIUS = 5;
    private static final double SPACING = 4;
    private static final double PALE = 0.2;

    /// The width of a wait, as a multiple of the width of another phase.
    private static final double WAIT = 1.7;

    /// @param area includes the captions
    void draw(Box area) {
        double pitch = (area.height() - CAPTION) / ids.size();
        for (int phase = 0; phase < handover.phases(); phase++) {
            Box box = span(area, phase, phase + 1, area.y(), CAPTION);
            write(
                    new Box(box.x() - GAP, box.y(), box.width() + 2 * GAP, CAPTION),
                    captions(phase),
                    TextStyle.STRONG,
                    Colour.TEXT,
                    Paint.of(Colour.CARD));
        }
        for (int i = 0; i < ids.size(); i++) {
            List<String> lane = handover.readers().getOrDefault(ids.get(i), List.of());
            int from = 0;
            for (int to = 1; to <= lane.size(); to++) {
                if (to == lane.size() || !lane.get(to).equals(lane.get(from))) {
                    Box box = span(area, from, to, area.y() + CAPTION + i * pitch, pitch - GAP);
                    bar(box, ids.get(i), lane.get(from), from, to);
                    from = to;
                }
            }
        }
    }

    private Box span(Box area, int from, int to, double y, double height) {
        double unit = (area.width() + GAP) / weight(handover.phases());
        double left = Math.rint(area.x() + unit * weight(from));
        double right = Math.rint(area.x() + unit * weight(to)) - GAP;
        return new Box(left, y, right - left, height);
    }

    /// The total relative width of the first `phases` phases.
    private double weight(int phases) {
        return IntStream.range(0, phases)
                .mapToDouble(phase -> handover.isWait(phase) ? WAIT : 1)
                .sum();
    }

    private List<String> captions(int phase) {
        if (!handover.showsChange()) {
            String plain = say("who reads which partition");
            String generation = NumberFormats.grouped(change.group().generation());
            return scene.has(Feature.GENERATION_WORDS)
                    ? List.of(
                            say("the plan of generation %s", generation) + ": " + plain,
                            say("the plan of generation %s", generation),
                            plain)
                    : List.of(plain);
        }
        if (phase == 0) {
            return List.of(say("before"));
        }
        // A cooperative group frees partitions in one rebalance, and gives them away in the next.
        if (handover.phases() == 3
                && change.group().protocol() == GroupProtocol.CLASSIC
                && change.rebalances() == 2
                && !change.group().state().isRebalancing()) {
            return List.of(
                    say("after rebalance %s", phase), say("rebalance %s", phase), phase + ".");
        }
        if (phase == handover.phases() - 1) {
            return List.of(change.group().state().isRebalancing() ? say("now") : say("after"));
        }
        if (phase == 1) {
            String who = scene.nameOf(change.clientName());
            return change.joined()
                    ? List.of(say("%s joins", who), "+ " + who)
                    : List.of(say("%s leaves", who), "− " + who);
        }
        String busy = busy(handover.isWait(phase) ? phase : phase - 1);
        if (busy.isEmpty()) {
            return handover.isWait(phase) ? List.of(say("a long wait"), say("later")) : List.of();
        }
        return handover.isWait(phase)
                ? List.of(say("%s is busy", change.clientOf(busy)), say("busy"))
                : List.of(say("done"));
    }

    /// The id of a member that is processing records during the given wait; empty for none.
    String busy(int phase) {
        return ids.stream()
                .filter(handover.readers()::containsKey)
                .filter(id -> hasWork(id, reader(id, phase)))
                .map(id -> reader(id, phase))
                .findFirst()
                .orElse("");
    }

    private String reader(TopicPartition id, int phase) {
        return Objects.requireNonNull(handover.readers().get(id)).get(phase);
    }

    /// Whether the member needs processing time for each record, and the partition has readable
    /// records.
    private boolean hasWork(TopicPartition id, String memberId) {
        ClientView client = scene.snapshot().client(change.clientOf(memberId));
        PartitionView partition = scene.snapshot().partition(id.topic(), id.partition());
        return client != null
                && partition != null
                && partition.highWatermark() > 0
                && new ShownConsumer(client.settings()).takesTime();
    }

    /// Draws the bar of one reader in a partition's lane.
    ///
    /// @param to the phase after the bar's last phase
    private void bar(Box box, TopicPartition id, String memberId, int from, int to) {
        GroupView group = change.group();
        Subject ofGroup = new Subject.OfGroup(group.name());
        Subject partition = new Subject.OfPartition(id.topic(), id.partition());
        String name = "reader-" + group.name() + "-" + id + "-" + from;
        if (memberId.isEmpty()) {
            Paint fill = Paint.of(Colour.WARNING_TEXT);
            drawing.add(new Shape.Plate(box, RADIUS, fill, null, 0, Shape.Dash.SOLID));
            List<String> words = List.of(say("nobody reads"), say("nobody"), say("stop"));
            write(box, words, TextStyle.STRONG, Colour.CARD, fill);
            drawing.sign(
                    name,
                    words.getFirst(),
                    box,
                    SignMeaning.of(Sign.NOBODY_READS, Colour.WARNING_TEXT, ofGroup, partition));
            return;
        }
        ClientColours.Pair colour = ClientColours.of(group);
        boolean isNew = handover.showsChange() && change.isNew(memberId);
        Paint fill = isNew ? Paint.of(colour.text()) : Paint.mix(colour.fill(), PALE, Colour.CARD);
        drawing.add(new Shape.Plate(box, RADIUS, fill, null, 0, Shape.Dash.SOLID));
        String who = scene.nameOf(change.clientOf(memberId));
        List<String> words = new ArrayList<>(work(id, memberId, from, to));
        words.add(drawing.fit(who, box.width() - SPACING, TextStyle.NAME));
        write(box, words, TextStyle.NAME, palette.letterOn(fill), fill);
        Subject client = new Subject.OfClient(change.clientOf(memberId));
        drawing.sign(
                name,
                who,
                box,
                SignMeaning.of(Sign.READERS, colour.text(), ofGroup, client, partition));
    }

    /// The labels of a busy member's bar, longest first; empty if the member is not busy.
    private List<String> work(TopicPartition id, String memberId, int from, int to) {
        PartitionView partition = scene.snapshot().partition(id.topic(), id.partition());
        ReplicaView log = partition == null ? null : partition.log(partition.leader());
        ClientView client = scene.snapshot().client(change.clientOf(memberId));
        if (partition == null || log == null || client == null || !hasWork(id, memberId)) {
            return List.of();
        }
        GroupPosition position = contents.position(change.group().name(), id);
        long next = position == null ? log.logStartOffset() : position.next();
        boolean isBusy =
                handover.showsChange()
                        ? IntStream.range(from, to).anyMatch(handover::isWait)
                        : next < log.highWatermark();
        if (!isBusy) {
            return List.of();
        }
        long offset = Math.min(next, log.highWatermark() - 1);
        contents.request(partition, log, scene.isUp(log.node()), offset, offset + 1);
        RecordRow row = contents.row(log, offset);
        String who = scene.nameOf(change.clientOf(memberId));
        if (handover.showsChange() && !handover.isWait(to - 1)) {
            // The bar goes on after the work is done.
            return List.of(say("%s (busy for a while)", who));
        }
        String brief = say("%s is busy", who);
        return row == null
                ? List.of(brief)
                : List.of(say("%s is busy: %s", who, RecordText.onCell(row)), brief);
    }

    /// Writes the first text that fits.
    private void write(Box box, List<String> texts, TextStyle style, Colour colour, Paint on) {
        texts.stream()
                .filter(text ->
                        !text.isEmpty() && drawing.width(text, style) + SPACING <= box.width())
                .findFirst()
                .ifPresent(text ->
                        drawing.labelCentred(
                                box.centreX(), box.centreY(), text, style, Paint.of(colour), on));
    }
}
