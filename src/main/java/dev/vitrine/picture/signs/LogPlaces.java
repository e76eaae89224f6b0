package dev.vitrine.picture.signs;

import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Snapshot.Range;
import dev.vitrine.picture.logs.Detail;
import dev.vitrine.picture.logs.LogDrawing;
import dev.vitrine.picture.logs.LogTrack;
import dev.vitrine.picture.logs.OffsetWindow;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.TakenPlaces;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Turns the [Anchor] of a note into candidate positions in the lines around a replica's log.
///
/// @param names the lines beside the replica's name, the preferred line first
/// @param lines the lines above and below the cells, the preferred line first
/// @param groups the line of each group that has its own line
/// @param ticks the areas reserved for read ticks; complete by the time the placer lays out the
///   notes
public record LogPlaces(
        LogDrawing log,
        List<Box> names,
        List<Box> lines,
        Map<String, Box> groups,
        TakenPlaces ticks) {
    private static final double GAP = 8;
    private static final double FRAME = 2.5;

    public void add(Placer placer, Note note) {
        switch (note.at()) {
            case Anchor.Name() ->
                    placer.add(
                            note,
                            Stream.of(in(names, 0), after(), in(lines, 0))
                                    .flatMap(List::stream)
                                    .toList());
            case Anchor.Cells(Range offsets, String group, Range _) ->
                    shown(offsets)
                            .ifPresent(it ->
                                    atCells(placer, note.within(it), offsets, cells(it), group));
            case Anchor.End(Range offsets) -> {
                Box cells = shown(offsets).map(this::cells).orElse(null);
                double x = cells == null ? end() : cells.x();
                placer.add(
                        note,
                        Stream.of(after(), in(lines, x), in(names, x))
                                .flatMap(List::stream)
                                .toList(),
                        cells);
            }
            case Anchor.Truncated(Range offsets) -> truncated(placer, note, offsets);
            case Anchor.Gap(long offset) -> atGap(placer, note, offset);
        }
    }

    /// Draws a vertical line between two records, and requests the note's label above or below it.
    private void atGap(Placer placer, Note note, long offset) {
        LogTrack track = log.track();
        OffsetWindow window = track.window();
        if (offset < window.from() || offset > window.to()) {
            placer.add(note, in(lines, offset < window.from() ? 0 : track.box().right()));
            return;
        }
        double x = window.edge(offset);
        Box cells = track.box();
        boolean hasLineBelow =
                lines.stream().anyMatch(line -> cells.bottom() + 2 * GAP <= line.y());
        track.drawing()
                .add(
                        new Shape.Line(
                                x,
                                cells.y(),
                                x,
                                cells.bottom()
                                        + (hasLineBelow
                                                ? 2 * GAP
                                                : note.look() == Note.Look.FILLED_PILL
                                                        ? GAP
                                                        : FRAME),
                                Detail.NAMED.gap(),
                                Paint.of(note.meaning().colour())));
        List<Place> places = new ArrayList<>();
        if (offset >= log.row().end()) {
            places.addAll(after());
        }
        for (Box line : lines) {
            places.add(
                    Place.around(
                            Math.max(line.x() + 2 * GAP, Math.min(x, line.right() - 2 * GAP)),
                            line,
                            track.on()));
        }
        // Further away, the label could seem to mean another offset. Only a referenced note takes
        // that risk.
        if (note.isReferenced()) {
            places.addAll(in(lines, x));
        }
        placer.add(note, places);
    }

    private void atCells(Placer placer, Note note, Range offsets, Box cells, String group) {
        LogTrack track = log.track();
        if (note.look() == Note.Look.BAR
                && offsets.size() > 1
                && track.drawing().pillWidth(note.forms().getFirst())
                        <= track.window().cellWidth()) {
            String id = note.id().substring(0, note.id().lastIndexOf('-'));
            for (long offset = offsets.from(); offset < offsets.to(); offset++) {
                add(
                        placer,
                        Note.of(id, note.look(), note.meaning(), note.forms().getFirst())
                                .withTip(note.tip())
                                .referenced(note.isReferenced())
                                .over(offset, offset + 1));
            }
            return;
        }
        // The value labels of several records share one line.
        boolean isValue = note.meaning().sign() == Sign.VALUE;
        List<Place> places = new ArrayList<>();
        if (note.look() == Note.Look.FRAME) {
            Paint colour = Paint.of(note.meaning().colour());
            track.drawing()
                    .add(
                            new Shape.Plate(
                                    cells.inset(-FRAME - 0.5),
                                    8,
                                    null,
                                    colour,
                                    FRAME,
                                    Shape.Dash.SOLID));
            // A line in the background colour separates the frame from dark cells. It does not
            // cover their edges, because a dashed edge has a meaning.
            track.drawing()
                    .add(
                            new Shape.Plate(
                                    cells.inset(-1.25), 6, null, track.on(), 1, Shape.Dash.SOLID));
            if (note.forms().getFirst().isEmpty()) {
                return;
            }
            if (isValue && placer.taken().hasText(cells, note.forms().getFirst())) {
                track.drawing().add(note.element(note.forms().getFirst(), cells));
                return;
            }
            // A label after the high watermark would seem to describe the records that arrive
            // there.
            if (offsets.to() >= log.row().end()
                    && note.meaning().sign() != Sign.COMMITTED_RECORDS
                    && !isValue) {
                places.addAll(after());
            }
        }
        if (groups.isEmpty() && note.meaning().sign() == Sign.FAILURE) {
            // The flag of the committed offset needs the part of the line left of the record.
            places.add(new Place(lines.getFirst(), cells.x() + GAP + 1, track.on()));
        }
        Box own = groups.get(group);
        if (own != null && note.meaning().sign() == Sign.MISSED) {
            // The records after the deleted records need the line for their ticks.
            places.add(
                    Place.around(
                            cells.centreX(),
                            new Box(own.x(), own.y(), cells.right() - own.x(), own.height()),
                            track.on()));
        }
        Stream.concat(Stream.ofNullable(own), lines.stream())
                .forEach(line -> places.add(Place.around(cells.centreX(), line, track.on())));
        if ((isValue || note.look() == Note.Look.BAR)
                && note.isReferenced()
                && offsets.to() >= log.row().end()) {
            places.addAll(after());
        }
        placer.add(
                note.isReferenced(),
                () ->
                        placer.add(
                                note,
                                note.look() == Note.Look.FRAME ? ticksLast(places, cells) : places,
                                cells));
    }

    /// Moves the lines with ticks at these cells to the end, so that the label covers ticks only as
    /// a last resort.
    private List<Place> ticksLast(List<Place> places, Box cells) {
        return places.stream()
                .sorted(
                        Comparator.comparing(place ->
                                !ticks.isFree(
                                        new Box(
                                                cells.x(),
                                                place.line().y(),
                                                cells.width(),
                                                place.line().height()))))
                .toList();
    }

    private void truncated(Placer placer, Note note, Range offsets) {
        List<Box> boxes = new ArrayList<>();
        log.eachCell((cell, box) -> {
            if (cell.ghost() != null && Range.contains(List.of(offsets), cell.offset())) {
                boxes.add(box);
            }
        });
        if (!boxes.isEmpty()) {
            Box cells = Box.union(boxes);
            List<Place> places = new ArrayList<>(beside(cells.right(), cells));
            places.addAll(in(lines, cells.x()));
            places.addAll(in(names, cells.x()));
            placer.add(note, places, cells);
        }
    }

    /// The visible part of a range of columns; empty if no column is visible.
    private Optional<Range> shown(Range columns) {
        OffsetWindow window = log.track().window();
        long from = Math.max(columns.from(), window.from());
        long to = Math.min(columns.to(), window.to());
        return from < to ? Optional.of(new Range(from, to)) : Optional.empty();
    }

    private Box cells(Range shown) {
        return log.track().cell(shown.from()).union(log.track().cell(shown.to() - 1));
    }

    private double end() {
        OffsetWindow window = log.track().window();
        return window.x(Math.clamp(log.row().log().logEndOffset(), window.from(), window.to()));
    }

    private List<Place> after() {
        return beside(end(), log.track().box());
    }

    private List<Place> beside(double x, Box row) {
        double height = DrawingBuilder.PILL_HEIGHT;
        Box line =
                new Box(
                        x + GAP,
                        row.centreY() - height / 2,
                        log.track().box().right() - x - GAP,
                        height);
        return in(List.of(line), 0);
    }

    private List<Place> in(List<Box> boxes, double x) {
        return boxes.stream().map(line -> new Place(line, x, log.track().on())).toList();
    }
}
