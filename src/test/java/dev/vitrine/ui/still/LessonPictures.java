package dev.vitrine.ui.still;

import dev.vitrine.export.slide.LiveLesson;
import dev.vitrine.export.slide.PlayedLesson;
import dev.vitrine.export.slide.StoredLesson.Source;
import dev.vitrine.lesson.CodePage;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.lesson.file.LessonReader;
import dev.vitrine.paint.HeadlessDrawing;
import dev.vitrine.paint.Picture;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.scene.ReferencedElements;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.run.player.Audience;

import javafx.geometry.BoundingBox;
import javafx.geometry.Bounds;

import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// Plays all lessons, and takes the pictures of the signs for the reference and some for the
/// manual. `mvn -q -Pbench -Dbench=dev.vitrine.ui.still.LessonPictures`. Look at them before you
/// commit them.
final class LessonPictures extends StillLesson {
    private static final Path SIGNS = Path.of("scenarios", "pictures", "signs");
    private static final LessonLibrary LIBRARY =
            new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);

    /// By a lesson and its moment.
    private static final Map<String, Path> OF_README =
            Map.of(
                    "kill-the-leader 1.6",
                    Path.of("assets", "manual", "lesson.png"),
                    "four-cooks 1.2-ask",
                    Path.of("assets", "teach.png"),
                    "cut-off-leader 1.3",
                    Path.of("assets", "script.png"),
                    "first-record code",
                    Path.of("assets", "manual", "program.png"));

    /// Has the signs that no lesson of the course has.
    private static final String MORE =
            """
            { "title": "More signs", "summary": "For the reference.", "knows": ["internal topic", "transaction", "transaction coordinator"],
              "topology": { "brokers": 1, "topics": [{ "name": "orders" }],
                "producers": [{ "name": "shop", "topic": "orders", "values": ["tea"] },
                  { "name": "till", "topic": "orders", "values": ["soup"], "settings": { "transactional.id": "till" } }] },
              "chapters": [{ "title": "One", "steps": [{
                "act": [{ "fault": "fail PRODUCE shop->any NOT_ENOUGH_REPLICAS 1" }, { "send": { "producer": "shop" } },
                  { "beginTransaction": "till" }, { "send": { "producer": "till" } }],
                "wait": [{ "until": "acknowledged(shop) == 1 and acknowledged(till) == 1 " }],
                "explain": "[One](injected), [two](internal-topic), [three](coordinator), [four](port)." }] }] }
            """;

    /// The least part of the stage around a sign.
    private static final double WIDTH = 260;

    private static final double HEIGHT = 84;
    private static final double SPACING = 12;

    /// The signs that an explanation has named so far. Such a picture is better than one where the
    /// sign only appears.
    private static final Set<Sign> NAMED = EnumSet.noneOf(Sign.class);

    private static final Map<Sign, BufferedImage> FOUND = new EnumMap<>(Sign.class);

    private final String id;

    private LessonPictures(PlayedLesson played, boolean isLecture) {
        super(
                new Audience() {},
                played,
                LIBRARY,
                new LessonScreenshots.Format(1_366, 768, Theme.LIGHT, isLecture));
        this.id = played.lesson().id();
    }

    public static void main(String[] args) throws IOException, InterruptedException {
        HeadlessDrawing.start();
        for (Path file : LIBRARY.files()) {
            Lesson lesson = LIBRARY.read(file);
            if (!lesson.isChallenge() && !lesson.isPuzzle()) {
                play(lesson, false);
            }
            if (lesson.id().equals("four-cooks")) {
                play(lesson, true);
            }
        }
        play(LessonReader.read("more", MORE), false);

        for (Map.Entry<Sign, BufferedImage> each : FOUND.entrySet()) {
            Picture.write(each.getValue(), SIGNS.resolve(each.getKey().word() + ".png"));
        }
        System.out.println(
                "No lesson shows "
                        + Stream.of(Sign.values())
                                .filter(each -> !FOUND.containsKey(each))
                                .map(Sign::word)
                                .toList());
        System.exit(0);
    }

    private static void play(Lesson lesson, boolean isLecture) throws InterruptedException {
        try (PlayedLesson played =
                        LIBRARY.find(lesson.id()).isPresent()
                                ? Source.shipped(lesson.id()).open(LIBRARY)
                                : LiveLesson.start(lesson, lesson.timings());
                LessonPictures pictures = new LessonPictures(played, isLecture)) {

            played.play(pictures);
        }
    }

    @Override
    public void onCode(CodePage page) {
        super.onCode(page);
        takeCode(page);
    }

    @Override
    void lookAt(String name, StillWindow window) {
        Path readme = OF_README.get(id + " " + name);
        if (readme != null) {
            try {
                Picture.write(HeadlessDrawing.of(() -> window.picture(name)).picture(), readme);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        if (!name.equals(CODE)) {
            HeadlessDrawing.run(() -> takeSigns(window));
        }
    }

    private static void takeSigns(StillWindow window) {
        if (window.model().diagnosis().isHidden()) {
            return;
        }
        List<DrawnElement> all = window.stage().drawing().elements();
        Map<Sign, Box> wanted = new EnumMap<>(Sign.class);
        for (Reference each : window.model().shownReferences()) {
            List<DrawnElement> named = ReferencedElements.of(each, all).elements();
            if (each.sign() != null && !named.isEmpty() && !NAMED.contains(each.sign())) {
                if (each.isResult()) {
                    NAMED.add(each.sign());
                }
                wanted.put(each.sign(), named.getFirst().bounds());
            }
        }
        for (DrawnElement each : all) {
            if (each.value() instanceof SignMeaning meaning
                    && meaning.sign() != null
                    && !FOUND.containsKey(meaning.sign())) {
                wanted.putIfAbsent(meaning.sign(), each.bounds());
            }
        }
        if (!wanted.isEmpty()) {
            BufferedImage whole = window.picture("").picture();
            wanted.forEach((sign, box) ->
                    FOUND.put(sign, around(window.stage().localToScene(bounds(box)), whole)));
        }
    }

    private static Bounds bounds(Box box) {
        return new BoundingBox(box.x(), box.y(), box.width(), box.height());
    }

    /// A part of a picture, with a frame around the sign.
    private static BufferedImage around(Bounds at, BufferedImage whole) {
        int width = (int) Math.clamp(at.getWidth() + 2 * SPACING, WIDTH, whole.getWidth());
        int height = (int) Math.clamp(at.getHeight() + 2 * SPACING, HEIGHT, whole.getHeight());
        int x = Math.clamp((long) at.getCenterX() - width / 2, 0, whole.getWidth() - width);
        int y = Math.clamp((long) at.getCenterY() - height / 2, 0, whole.getHeight() - height);
        BufferedImage part = new BufferedImage(width, height, BufferedImage.TYPE_INT_RGB);
        Graphics2D pen = part.createGraphics();
        pen.drawImage(whole, -x, -y, null);
        pen.setColor(Color.MAGENTA);
        pen.drawRect(
                (int) at.getMinX() - x - 3,
                (int) at.getMinY() - y - 3,
                (int) at.getWidth() + 5,
                (int) at.getHeight() + 5);
        pen.dispose();
        return part;
    }
}
