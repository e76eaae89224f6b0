package dev.vitrine.export.web;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.cluster.recording.RecordingWithoutContents;
import dev.vitrine.export.film.Caption;
import dev.vitrine.export.film.RunPart;
import dev.vitrine.export.handout.Figure;
import dev.vitrine.export.handout.Html;
import dev.vitrine.export.handout.Sheet;
import dev.vitrine.export.web.RunMarks.Mark;
import dev.vitrine.model.projection.snapshot.ClusterChange;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.paint.FontMeasure;
import dev.vitrine.paint.HeadlessDrawing;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.StageLayout;
import dev.vitrine.picture.details.logs.StillRecords;
import dev.vitrine.picture.playback.Clip;
import dev.vitrine.picture.playback.Direction;
import dev.vitrine.picture.playback.EpisodePaces;
import dev.vitrine.picture.playback.Frame;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.shapes.RecordHighlight;
import dev.vitrine.support.text.Texts;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/// Writes a part of a run as a page. The caller's thread reads the recording. The JavaFX thread
/// only draws, one frame at a time, so that a window stays responsive.
public final class RunPage {
    private static final double WIDTH = 1_136;
    private static final double HEIGHT = 430;

    /// The number of frames between two descriptions for screen readers.
    private static final int WORDS_EVERY = 25;

    /// @param caption its number in [PageCaptions]
    /// @param inWords the description for screen readers; null if that of an earlier frame applies
    private record Shot(int frame, int caption, String time, @Nullable List<String> inWords) {}

    private final RunPart part;
    private final Recording recording;
    private final DateTimeFormatter clock;
    private final PageFrames frames = new PageFrames(RunPart.tooLongMessage());
    private final PackedJson shots = new PackedJson();
    private final RunMarks marks;
    private final StageLayout stage = new StageLayout();
    private final FontMeasure measure = HeadlessDrawing.of(FontMeasure::new);
    private final PageCaptions captions = new PageCaptions();

    /// The index of the first shot for each time of the cluster.
    private final NavigableMap<Long, Integer> places = new TreeMap<>();

    private int shotCount;
    private Frame shown = Frame.EMPTY;
    private Drawing drawing = Drawing.EMPTY;
    private String description = "";

    /// The first frame that has a record; -1 until there is one.
    private int firstRecord = -1;

    private RunPage(Recording recording, RunPart part, ZoneId zone) {
        this.part = part;
        this.recording = recording;
        this.clock = DateTimeFormatter.ofPattern("HH:mm:ss.SSS", Locale.ROOT).withZone(zone);
        this.marks = new RunMarks(part.fromMs());
        if (part.hasContents()) {
            // Only an interactive stage shows record contents where they fit.
            stage.setOnPress(_ -> false);
            stage.setContents(
                    StillRecords.of(() -> Objects.requireNonNull(shown.moment().recorded())));
        }
    }

    /// Returns the complete HTML file; empty if it was cancelled. Do not call it on the JavaFX
    /// thread.
    ///
    /// @param zone for the times of day
    /// @param goesOn gets the progress, up to [RunPart#frames], and returns false to cancel
    /// @throws PageTooLargeException with the advice to choose a part
    public static Optional<String> of(
            Recording recording, String title, RunPart part, ZoneId zone, IntPredicate goesOn) {
        if (part.isTooLong()) {
            throw new PageTooLargeException(RunPart.tooLongMessage());
        }
        try (Recording bare =
                part.hasContents() ? null : RecordingWithoutContents.of(recording, part.toMs())) {
            RunPage page = new RunPage(bare == null ? recording : bare, part, zone);
            Iterator<Frame> frames =
                    Clip.of(page.recording, part.fromMs(), part.toMs(), 1)
                            .frames(
                                    Direction.ofRun(recording),
                                    new EpisodePaces(),
                                    RunPart.FRAME_MS)
                            .iterator();
            while (frames.hasNext()) {
                Frame frame = frames.next();
                if (!goesOn.test(Math.min(part.frameAt(frame.nowMs()), part.frames() - 1))) {
                    return Optional.empty();
                }
                page.add(frame, !frames.hasNext());
            }
            return Optional.of(page.write(title));
        }
    }

    private void add(Frame frame, boolean isLast) {
        frames.checkSize();
        int place = shotCount++;
        shown = frame;
        marks.take(frame.moment().snapshot());
        // While the message of a phase travels, the stage does not have the phase's result yet.
        if (frame.phase() == null || frame.phase().hasArrived()) {
            places.putIfAbsent(frame.nowMs(), place);
        }
        Snapshot now = frame.snapshot();
        if (firstRecord < 0
                && now.partitionsOfUsers().stream().anyMatch(each -> each.highWatermark() > 0)) {
            firstRecord = place;
        }
        boolean isAtAnEnd = place == 0 || isLast;
        DrawingInput input =
                new DrawingInput(
                        now,
                        frame.nowMs(),
                        WIDTH,
                        HEIGHT,
                        DrawingInput.TRAVEL_MS,
                        null,
                        RecordHighlight.NONE,
                        List.of(),
                        Theme.LIGHT.palette(),
                        isAtAnEnd ? DrawingInput.NO_PULSE : frame.frameMs());
        drawing =
                HeadlessDrawing.of(() -> {
                    var _ = stage.show(frame);
                    return StillRecords.settled(() -> stage.draw(input, measure));
                });
        boolean isDescribed = isAtAnEnd || place % WORDS_EVERY == 0;
        if (isDescribed) {
            description = HeadlessDrawing.of(() -> stage.description(input));
        }
        shots.add(
                new Shot(
                        frames.add(drawing),
                        captions.add(Caption.of(frame)),
                        time(frame.nowMs()),
                        isDescribed ? description.lines().toList() : null));
    }

    /// The index of the first shot that shows a time of the cluster.
    private int placeOf(long ms) {
        Map.Entry<Long, Integer> first = places.ceilingEntry(ms);
        return first == null ? shotCount - 1 : first.getValue();
    }

    /// The time in the run, and the time of day if the recording has it.
    private String time(long ms) {
        return NumberFormats.minutes(ms - recording.firstMs(), 1)
                + date(ms).map(at -> " · " + clock.format(at)).orElse("");
    }

    private Optional<Instant> date(long ms) {
        long dateMs = shown.moment().snapshot().traffic().dates().at(ms);
        return dateMs < 0 ? Optional.empty() : Optional.of(Instant.ofEpochMilli(dateMs));
    }

    private String write(String title) {
        DateTimeFormatter day =
                DateTimeFormatter.ofPattern("yyyy-MM-dd, O", Locale.ROOT).withZone(clock.getZone());
        String about =
                part.aboutContents()
                        + date(part.toMs())
                                .map(at -> " " + say("Date and time zone: %s.", day.format(at)))
                                .orElse("");
        Sheet sheet = new Sheet(title, Texts.locale().toLanguageTag());
        sheet.begin(false, about);
        sheet.figure(Figure.of(drawing, time(part.toMs()), description));
        marks(sheet.html(), "h3");

        Html html = new Html();
        PageParts.header(html, title, "");
        frames.writeTo(html);
        captions.writeTo(html);
        controls(html);
        marks(html.open("div", "id", "strip"), "button");
        PageParts.footer(html.close("div"), about);
        shots.writeTo(html, "run");
        return WebPage.of(
                sheet.end(),
                title,
                say("A recorded run of a Kafka cluster in Vitrine."),
                html,
                frames.colors());
    }

    /// The frame at which the page opens: that of the first record, or of an earlier mark.
    private int first() {
        return IntStream.concat(
                        IntStream.of(firstRecord).filter(frame -> frame >= 0),
                        marks.inOrder().stream().mapToInt(each -> placeOf(each.atMs())))
                .min()
                .orElse(0);
    }

    private void controls(Html html) {
        html.open("div", "id", "controls")
                .empty(
                        "button",
                        "id",
                        "main",
                        "data-first",
                        "" + first(),
                        "data-play",
                        say("Play"),
                        "data-pause",
                        say("Pause"))
                .open("select", "id", "speed", "aria-label", say("Speed"))
                .text("option", "¼×", "value", "0.25")
                .text("option", "½×", "value", "0.5")
                .text("option", "1×", "value", "1", "selected", "")
                .text("option", "2×", "value", "2")
                .text("option", "8×", "value", "8")
                .close("select")
                .open("div", "id", "track")
                .open("input", "id", "time", "type", "range", "aria-label", say("The shown moment"))
                .open("div", "aria-hidden", "true");
        for (Mark each : marks.inOrder()) {
            int frame = placeOf(each.atMs());
            String style =
                    "--share:"
                            + frame / Math.max(1.0, shotCount - 1)
                            + ";color:"
                            + PageColors.of(each.isProblem() ? Colour.DANGER : Colour.MUTED);
            html.text("span", "▲", "data-shot", "" + frame, "title", each.text(), "style", style);
        }
        html.close("div").close("div").empty("span", "id", "clock").close("div");
    }

    /// @param heading the HTML tag for the first line of each mark
    private void marks(Html html, String heading) {
        List<Mark> all = marks.inOrder();
        html.text("h2", all.isEmpty() ? "" : say("What happened, and why"));
        for (Mark each : all) {
            html.open("div", "class", "marked")
                    .text(
                            heading,
                            time(each.atMs()) + " · " + each.text(),
                            "data-shot",
                            "" + placeOf(each.atMs()),
                            "class",
                            each.isProblem() ? "bad" : "")
                    .open("ul");
            for (ClusterChange link : each.causes()) {
                String what =
                        say(
                                link.equals(each.causes().getFirst()) ? "%s" : "because %s",
                                link.message());
                String why = (say(link.because()) + " " + link.setting()).strip();
                html.open("li")
                        .text("span", time(link.atMs()), "class", "quiet")
                        .plainText(why.isEmpty() ? what : what + ": " + why)
                        .close("li");
            }
            html.close("ul").close("div");
        }
        html.text("p", all.size() < RunMarks.MARKS_MAX ? "" : say("Later moments are not marked."));
    }
}
