package dev.vitrine.ui.web;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.cluster.recording.RecordingWithoutContents;
import dev.vitrine.model.projection.snapshot.ClusterChange;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ActivityLine;
import dev.vitrine.picture.StageLayout;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.shapes.RecordHighlight;
import dev.vitrine.run.RecordedMoment;
import dev.vitrine.run.RecordedRun;
import dev.vitrine.support.text.Texts;
import dev.vitrine.ui.draw.DrawingView;
import dev.vitrine.ui.draw.FontMeasure;
import dev.vitrine.ui.draw.HeadlessDrawing;
import dev.vitrine.ui.film.RunPart;
import dev.vitrine.ui.handout.Figure;
import dev.vitrine.ui.handout.Html;
import dev.vitrine.ui.handout.Sheet;
import dev.vitrine.ui.run.StillRecords;
import dev.vitrine.ui.theme.Theme;
import dev.vitrine.ui.web.RunMarks.Mark;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/// Writes a part of a run as a page. The caller's thread reads the recording. The JavaFX thread
/// only draws, one frame at a time, so that a window stays responsive.
public final class RunPage {
    private static final double WIDTH = 1_136;
    private static final double HEIGHT = 500;

    /// How long the line on what just happened stays.
    private static final long NEWS_MS = 5_000;

    /// The number of frames between two descriptions for screen readers.
    private static final int WORDS_EVERY = 25;

    /// @param inWords the description for screen readers; null if that of an earlier frame applies
    private record Shot(int frame, String news, String time, @Nullable List<String> inWords) {}

    private final RunPart part;
    private final RecordedRun run;
    private final DateTimeFormatter clock;
    private final PageFrames frames = new PageFrames(RunPart.tooLongMessage());
    private final PackedJson shots = new PackedJson();
    private final RunMarks marks;
    private final StageLayout stage = new StageLayout();
    private final FontMeasure measure = HeadlessDrawing.of(FontMeasure::new);
    private RecordedMoment moment;
    private Drawing drawing = Drawing.EMPTY;
    private String description = "";

    /// The first frame that has a record; -1 until there is one.
    private int firstRecord = -1;

    private RunPage(Recording recording, RunPart part, ZoneId zone) {
        this.part = part;
        this.run = new RecordedRun(recording);
        this.clock = DateTimeFormatter.ofPattern("HH:mm:ss.SSS", Locale.ROOT).withZone(zone);
        this.marks = new RunMarks(part.fromMs());
        this.moment = run.at(part.fromMs());
        if (part.hasContents()) {
            // Only an interactive stage shows record contents where they fit.
            stage.setOnPress(_ -> false);
            stage.setContents(StillRecords.of(() -> moment));
        }
    }

    /// Returns the complete HTML file; empty if it was cancelled. Do not call it on the JavaFX
    /// thread.
    ///
    /// @param zone for the times of day
    /// @param goesOn gets the number of finished frames, and returns false to cancel
    /// @throws PageTooLargeException with the advice to choose a part
    public static Optional<String> of(
            Recording recording, String title, RunPart part, ZoneId zone, IntPredicate goesOn) {
        if (part.isTooLong()) {
            throw new PageTooLargeException(RunPart.tooLongMessage());
        }
        try (Recording bare =
                part.hasContents() ? null : RecordingWithoutContents.of(recording, part.toMs())) {
            RunPage page = new RunPage(bare == null ? recording : bare, part, zone);
            for (int frame = 0; frame < part.frames(); frame++) {
                if (!goesOn.test(frame)) {
                    return Optional.empty();
                }
                page.add(frame);
            }
            return Optional.of(page.write(title));
        }
    }

    private void add(int frame) {
        frames.checkSize();
        long ms = part.atMs(frame);
        moment = run.at(ms);
        Snapshot now = moment.snapshot();
        marks.take(now);
        if (firstRecord < 0
                && now.partitionsOfUsers().stream().anyMatch(each -> each.highWatermark() > 0)) {
            firstRecord = frame;
        }
        boolean isAtAnEnd = frame == 0 || frame == part.frames() - 1;
        DrawingInput input =
                new DrawingInput(
                        now,
                        Math.max(ms, now.atMs()),
                        WIDTH,
                        HEIGHT,
                        DrawingView.TRAVEL_MS,
                        null,
                        RecordHighlight.NONE,
                        List.of(),
                        Theme.LIGHT.palette(),
                        isAtAnEnd ? DrawingInput.NO_PULSE : ms - part.fromMs());
        drawing = HeadlessDrawing.of(() -> StillRecords.settled(() -> stage.draw(input, measure)));
        ActivityLine last = now.activity().isEmpty() ? null : now.activity().getLast();
        boolean isDescribed = isAtAnEnd || frame % WORDS_EVERY == 0;
        if (isDescribed) {
            description = HeadlessDrawing.of(() -> stage.description(input));
        }
        shots.add(
                new Shot(
                        frames.add(drawing),
                        last == null || ms - last.atMs() > NEWS_MS ? "" : say(last.message()),
                        time(ms),
                        isDescribed ? description.lines().toList() : null));
    }

    /// The time in the run, and the time of day if the recording has it.
    private String time(long ms) {
        return NumberFormats.minutes(ms - run.recording().firstMs(), 1)
                + date(ms).map(at -> " · " + clock.format(at)).orElse("");
    }

    private Optional<Instant> date(long ms) {
        long dateMs = moment.snapshot().traffic().dates().at(ms);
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
                        marks.inOrder().stream().mapToInt(each -> part.frameAt(each.atMs())))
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
            int frame = part.frameAt(each.atMs());
            String style =
                    "--share:"
                            + frame / Math.max(1.0, part.frames() - 1)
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
                            "" + part.frameAt(each.atMs()),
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
