package dev.vitrine.picture.gallery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vitrine.Sweep;
import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.engine.event.Event;
import dev.vitrine.export.film.DatedStage;
import dev.vitrine.export.film.FilmKind;
import dev.vitrine.export.film.FilmPlan;
import dev.vitrine.export.film.Filming;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.playback.Frame;
import dev.vitrine.ui.Fx;

import javafx.application.Platform;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.w3c.dom.Element;

import java.awt.Graphics2D;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

import javax.imageio.ImageIO;
import javax.imageio.ImageReader;
import javax.imageio.stream.ImageInputStream;

/// A run in which a broker dies, as a GIF and as PNG pictures.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class FilmTest {
    private static final int WIDTH = 960;
    private static final int HEIGHT = 540;
    private static final int PER_SECOND = 5;
    private static final String IMAGE = "javax_imageio_gif_image_1.0";

    /// As golden pictures are compared: a thousandth of the pixels may be off by more than this.
    private static final int CHANNEL_OFF_MAX = 8;

    private static final double SHARE_OFF_MAX = 0.001;

    private final Recording run = new Recording();

    @BeforeEach
    void aBrokerDies() {
        ClusterScript script = new ClusterScript(run::add);
        script.nodes(3);
        script.controller(1, 1);
        script.topic("orders", List.of(List.of(2, 3, 1), List.of(3, 1, 2)));
        script.producer("checkout", "orders", Map.of("acks", "all", "rate", "50 rec/s"));
        for (int node = 1; node <= 3; node++) {
            script.connect("checkout", node, "apache-kafka-java 4.4.0");
        }
        for (int i = 0; i < 10; i++) {
            script.ask("checkout", 2, "Produce", "orders-0 ×5");
            script.grow("orders", 0, 5);
            script.pass(100);
            script.answer("checkout", 2, "Produce", "NONE");
        }
        script.end(2, Event.Ending.KILLED);
        script.pass(600);
        script.partition("orders", 0, List.of(3, 1), 3);
        script.partition("orders", 1, List.of(3, 1), 3);
        script.pass(400);
        script.produced("checkout", 50, 50, 0, 0);
    }

    @AfterEach
    void close() {
        run.close();
    }

    private FilmPlan plan(FilmKind kind) {
        return new FilmPlan(run.firstMs(), run.lastMs(), PER_SECOND, kind, WIDTH, HEIGHT);
    }

    private Filming filming(FilmPlan plan, Theme theme, IntConsumer progress) {
        return filming(plan, theme, Platform::runLater, progress);
    }

    private Filming filming(FilmPlan plan, Theme theme, Executor window, IntConsumer progress) {
        return Fx.on(() ->
                new Filming(
                        run,
                        plan,
                        painter(plan, theme),
                        window,
                        (made, _) -> progress.accept(made)));
    }

    private Function<Frame, BufferedImage> painter(FilmPlan plan, Theme theme) {
        return new DatedStage(run.firstMs(), null).painter(plan, null, theme);
    }

    /// The frames as the window's own code draws them. Records travel, so each follows from those
    /// before it.
    private List<BufferedImage> frames(FilmPlan plan, Theme theme) {
        return Fx.on(() -> plan.frames(run).map(painter(plan, theme)).toList());
    }

    @ParameterizedTest
    @EnumSource(Theme.class)
    void aGifShowsEachFrameAsLongAsItLasts(Theme theme, @TempDir Path folder) throws IOException {
        Path file = folder.resolve("run.gif");
        FilmPlan plan = plan(FilmKind.GIF);
        List<Integer> progress = new ArrayList<>();
        List<BufferedImage> frames = frames(plan, theme);
        int count = frames.size();
        assertThat(count).as("slow motion adds pictures").isGreaterThan((int) plan.pictures());
        assertThat(filming(plan, theme, progress::add).writeTo(file)).isEqualTo(count);
        assertThat(progress).isEqualTo(IntStream.range(0, count).boxed().toList());
        Gif gif = Gif.read(file);
        assertThat(gif.pictures()).hasSize(count);
        assertThat(gif.delays().subList(0, count - 1)).containsOnly(100 / PER_SECOND);
        assertThat(gif.delays().getLast()).as("it rests on the result").isEqualTo(300);
        assertThat(gif.isEndless()).isTrue();
        for (int i = 0; i < count; i++) {
            BufferedImage then = frames.get(i);
            assertThat(shareOff(then, gif.pictures().get(i)))
                    .as("picture %d", i)
                    .isLessThan(SHARE_OFF_MAX);
        }
    }

    @Test
    void aPngIsExactlyThePictureOfItsMoment(@TempDir Path folder) throws IOException {
        FilmPlan plan = plan(FilmKind.PNG);
        List<BufferedImage> frames = frames(plan, Theme.DARK);
        assertThat(filming(plan, Theme.DARK, _ -> {}).writeTo(folder.resolve("run.png")))
                .isEqualTo(frames.size());
        for (int i = 0; i < frames.size(); i++) {
            BufferedImage then = frames.get(i);
            Path file = folder.resolve("run-%03d.png".formatted(i + 1));
            assertThat(ImageIO.read(file.toFile()).getRGB(0, 0, WIDTH, HEIGHT, null, 0, WIDTH))
                    .as(file.toString())
                    .isEqualTo(then.getRGB(0, 0, WIDTH, HEIGHT, null, 0, WIDTH));
        }
    }

    private static double shareOff(BufferedImage expected, BufferedImage got) {
        int off = 0;
        for (int y = 0; y < HEIGHT; y++) {
            for (int x = 0; x < WIDTH; x++) {
                int one = expected.getRGB(x, y);
                int other = got.getRGB(x, y);
                boolean differs = false;
                for (int shift = 0; shift <= 16; shift += 8) {
                    differs |=
                            Math.abs((one >> shift & 0xff) - (other >> shift & 0xff))
                                    > CHANNEL_OFF_MAX;
                }
                off += differs ? 1 : 0;
            }
        }
        return (double) off / (WIDTH * HEIGHT);
    }

    @Test
    void whatIsMadeWhenItIsStoppedStays(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("run.gif");
        Filming[] filming = new Filming[1];
        filming[0] =
                filming(
                        plan(FilmKind.GIF),
                        Theme.DARK,
                        made -> {
                            if (made == 3) {
                                filming[0].stop();
                            }
                        });
        assertThat(filming[0].writeTo(file)).isEqualTo(4);
        assertThat(Gif.read(file).pictures()).hasSize(4);
    }

    /// After the window is closed nothing more is drawn, and a film that is waiting for its next
    /// picture keeps the others.
    @Test
    void whatIsMadeWhenTheWindowClosesIsWhole(@TempDir Path folder) throws Exception {
        Path file = folder.resolve("run.gif");
        CountDownLatch waits = new CountDownLatch(1);
        AtomicInteger drawn = new AtomicInteger();
        Filming filming =
                filming(
                        plan(FilmKind.GIF),
                        Theme.DARK,
                        picture -> {
                            if (drawn.incrementAndGet() <= 2) {
                                Platform.runLater(picture);
                            } else {
                                waits.countDown();
                            }
                        },
                        _ -> {});
        CompletableFuture<Integer> made =
                CompletableFuture.supplyAsync(() -> {
                    try {
                        return filming.writeTo(file);
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                });
        assertThat(waits.await(60, TimeUnit.SECONDS)).isTrue();
        filming.close();
        assertThat(Gif.read(file).pictures()).hasSize(2);
        assertThat(made.get(60, TimeUnit.SECONDS)).isEqualTo(2);
    }

    @ParameterizedTest
    @EnumSource(FilmKind.class)
    void missingFolderIsReported(FilmKind kind, @TempDir Path folder) {
        Path file = folder.resolve("nowhere").resolve("run" + kind.ending());
        assertThatThrownBy(() -> filming(plan(kind), Theme.DARK, _ -> {}).writeTo(file))
                .isInstanceOf(NoSuchFileException.class);
    }

    @Test
    void picturesThatAreThereStayAsTheyAre(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("run-002.png"), "mine");
        assertThatThrownBy(() ->
                        filming(plan(FilmKind.PNG), Theme.DARK, _ -> {})
                                .writeTo(folder.resolve("run.png")))
                .hasMessageContaining("run-002.png");
        assertThat(folder.resolve("run-002.png")).hasContent("mine");
    }

    @Test
    void tooLongASpanIsRejectedInASentence() {
        FilmPlan minute = new FilmPlan(0, 59_900, 10, FilmKind.GIF, WIDTH, HEIGHT);
        assertThat(minute.pictures()).isEqualTo(FilmPlan.PICTURES_MAX);
        assertThat(minute.rejection()).isEmpty();
        FilmPlan more = new FilmPlan(0, 60_000, 10, FilmKind.GIF, WIDTH, HEIGHT);
        assertThat(more.rejection())
                .contains(
                        "This would make 601 pictures, and the limit is 600. Choose a shorter time"
                                + " span, or fewer pictures per second.");
    }

    /// A GIF as a browser shows it.
    ///
    /// @param delays in hundredths of a second
    private record Gif(List<BufferedImage> pictures, List<Integer> delays, boolean isEndless) {
        static Gif read(Path file) throws IOException {
            ImageReader reader = ImageIO.getImageReadersByFormatName("gif").next();
            List<BufferedImage> pictures = new ArrayList<>();
            List<Integer> delays = new ArrayList<>();
            boolean endless = false;
            try (ImageInputStream in = ImageIO.createImageInputStream(file.toFile())) {
                reader.setInput(in);
                BufferedImage canvas = new BufferedImage(WIDTH, HEIGHT, BufferedImage.TYPE_INT_RGB);
                for (int i = 0; i < reader.getNumImages(true); i++) {
                    Element root = (Element) reader.getImageMetadata(i).getAsTree(IMAGE);
                    Element place = child(root, "ImageDescriptor");
                    Graphics2D g = canvas.createGraphics();
                    g.drawImage(
                            reader.read(i),
                            Integer.parseInt(place.getAttribute("imageLeftPosition")),
                            Integer.parseInt(place.getAttribute("imageTopPosition")),
                            null);
                    g.dispose();
                    BufferedImage shown =
                            new BufferedImage(WIDTH, HEIGHT, BufferedImage.TYPE_INT_RGB);
                    canvas.copyData(shown.getRaster());
                    pictures.add(shown);
                    Element control = child(root, "GraphicControlExtension");
                    delays.add(Integer.parseInt(control.getAttribute("delayTime")));
                    endless |= root.getElementsByTagName("ApplicationExtension").getLength() == 1;
                }
            } finally {
                reader.dispose();
            }
            return new Gif(pictures, delays, endless);
        }

        private static Element child(Element root, String name) {
            return (Element) root.getElementsByTagName(name).item(0);
        }
    }
}
