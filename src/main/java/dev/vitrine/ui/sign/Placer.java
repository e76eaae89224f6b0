package dev.vitrine.ui.sign;

import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.DrawingBuilder;
import dev.vitrine.ui.theme.Ink;
import dev.vitrine.ui.theme.Tint;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Gives notes free places. It serves first those that a text refers to, and then the others in
/// their order. A note gets its longest form that fits anywhere.
public final class Placer {

    /// Between a note and its neighbours in a line.
    private static final double GAP = 6;

    /// Where a note may stand: anywhere in a line, as near as possible to `x`.
    ///
    /// @param x the wanted left edge
    /// @param on the background
    public record Place(Box line, double x, Tint on) {

        public static Place leftIn(Box line, Tint on) {
            return new Place(line, line.x(), on);
        }

        public static Place rightIn(Box line, Tint on) {
            return new Place(line, line.right(), on);
        }
    }

    private record Request(Note note, List<Place> places) {}

    private final DrawingBuilder drawing;
    private final List<Request> requests = new ArrayList<>();
    private final List<Box> taken = new ArrayList<>();

    public Placer(DrawingBuilder drawing) {
        this.drawing = drawing;
    }

    /// Keeps notes away from a text, a wire or a shape.
    public void take(Box box) {
        taken.add(box);
    }

    /// @param places the best first
    public void add(Note note, List<Place> places) {
        requests.add(new Request(note, places));
    }

    /// Draws the notes that were added. One that a text refers to and that has no room is
    /// [Dropped].
    public void draw() {
        requests.sort(Comparator.comparing(request -> !request.note.isNamed()));
        for (Request request : requests) {
            Note note = request.note;
            if (!place(request) && note.isNamed()) {
                drawing.add(new Dropped(note.meaning(), Dropped.Cause.NO_ROOM).element(note.id()));
            }
        }
        requests.clear();
    }

    private boolean place(Request request) {
        Note.Look look = request.note.look();
        double height = look.isPill() ? DrawingBuilder.PILL_HEIGHT : look.style().height();
        for (String text : request.note.forms()) {
            double width =
                    look.isPill()
                            ? drawing.pillWidth(text)
                            : Math.ceil(drawing.width(text, look.style()));
            for (Place place : request.places) {
                Optional<Box> free = nearestFree(place, width, height);
                if (free.isPresent()) {
                    paint(request.note, text, free.get(), place.on);
                    return true;
                }
            }
        }
        return false;
    }

    private Optional<Box> nearestFree(Place place, double width, double height) {
        Box line = place.line;
        if (width > line.width() || height > line.height()) {
            return Optional.empty();
        }
        double y = Math.round(line.centreY() - height / 2);
        Box strip = new Box(line.x(), y, line.width(), height);
        List<Box> near = taken.stream().filter(strip::overlaps).toList();
        double wanted = Math.min(Math.max(place.x, line.x()), line.right() - width);
        return Stream.concat(
                        Stream.of(wanted),
                        near.stream()
                                .flatMap(
                                        box -> Stream.of(box.right() + GAP, box.x() - GAP - width)))
                .filter(x -> x >= line.x() && x <= line.right() - width)
                .sorted(Comparator.comparingDouble(x -> Math.abs(x - wanted)))
                .map(x -> new Box(x, y, width, height))
                .filter(box -> near.stream().noneMatch(box.inset(1 - GAP)::overlaps))
                .findFirst();
    }

    private void paint(Note note, String text, Box box, Tint on) {
        Ink ink = note.meaning().ink();
        if (note.look().isPill()) {
            boolean isFilled = note.look() == Note.Look.FILLED_PILL;
            drawing.pill(box.centreX(), box.centreY(), text, ink, isFilled);
        } else {
            drawing.label(box.x(), box.centreY(), text, note.look().style(), ink, on);
        }
        taken.add(box);
        drawing.add(note.element(text, box));
    }
}
