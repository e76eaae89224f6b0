package dev.vitrine.ui.glossary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Generated;
import dev.vitrine.cluster.recording.RecordingFile;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.Term;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.paint.Picture;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.support.text.BackToEnglish;
import dev.vitrine.support.text.Texts;
import dev.vitrine.ui.Fx;
import dev.vitrine.ui.Golden;
import dev.vitrine.ui.PictureRecorder;
import dev.vitrine.ui.Recordings;
import dev.vitrine.ui.lesson.LessonStyles;
import dev.vitrine.ui.panel.PanelStyles;

import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.Node;
import javafx.scene.Scene;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// Checks the pictures of the glossary, which are drawn from recorded clusters.
///
/// The lessons in `src/test/resources/pictures` make these clusters.
@ExtendWith(BackToEnglish.class)
@Tag(Generated.WRITES)
@Tag("slow")
final class TermPicturesTest {
    private static final Path LESSONS = Path.of("src/test/resources/pictures");
    private static final Path RUNS = Path.of("scenarios/pictures");
    private static final LessonLibrary SHIPPED =
            new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);

    /// The width and height of the glossary's panel.
    private static final double WIDTH = 420;

    private static final double HEIGHT = 700;

    /// The width of a picture in that panel, beside its scroll bar.
    private static final double ROOM = 353;

    private static final double PICTURE_HEIGHT_MAX = 420;

    private static final List<List<Term>> SHOWN =
            List.of(
                    List.of(Term.OFFSET, Term.KEY, Term.BATCH, Term.COMMITTED_OFFSET),
                    List.of(Term.REBALANCE, Term.ISR, Term.METADATA, Term.COMPACTION));

    private static List<String> runs() {
        return new LessonLibrary(LESSONS, LessonLibrary.ENGLISH).ids();
    }

    @BeforeAll
    static void record() throws Exception {
        LessonLibrary lessons = new LessonLibrary(LESSONS, LessonLibrary.ENGLISH);
        Recordings.renew(
                LESSONS,
                runs(),
                run -> RUNS.resolve(run + RecordingFile.SUFFIX),
                run ->
                        PictureRecorder.record(
                                lessons.read(lessons.find(run).orElseThrow()),
                                RUNS.resolve(run + RecordingFile.SUFFIX)));
    }

    @Test
    void eachRecordingHasALessonAndAPicture() throws IOException {
        try (Stream<Path> files = Files.list(RUNS)) {
            assertThat(
                            files.filter(Files::isRegularFile)
                                    .map(file -> String.valueOf(file.getFileName())))
                    .containsExactlyInAnyOrderElementsOf(
                            runs().stream().map(run -> run + RecordingFile.SUFFIX).toList());
        }
        assertThat(Stream.of(Term.values()).map(term -> TermPicture.of(term).run()).distinct())
                .containsExactlyInAnyOrderElementsOf(runs());
    }

    @ParameterizedTest
    @EnumSource(Term.class)
    void pictureShowsWhatTheTermMeans(Term term) {
        TermPicture picture = TermPicture.of(term);
        for (String language : SHIPPED.languages()) {
            Texts.use(SHIPPED.in(language).phrases());
            PictureView view =
                    Fx.on(() ->
                            new PictureView(
                                    picture, PictureRecorder.in(RUNS), Theme.LIGHT, 1, _ -> {}));

            assertThat(view.frame().surroundings())
                    .extracting(DrawnElement::id)
                    .containsExactlyInAnyOrderElementsOf(picture.elements());
            for (Reference each : picture.references()) {
                assertThat(view.frame().named(each).problem(view.visibleAt(ROOM), 1))
                        .as("%s of %s in %s", each.sign(), each.things(), language)
                        .isEmpty();
            }
            assertThat(Fx.on(() -> view.prefHeight(ROOM))).isBetween(40.0, PICTURE_HEIGHT_MAX);
        }
    }

    @Test
    void entriesLookAsTheyDid() throws IOException {
        List<List<BufferedImage>> rows = new ArrayList<>();
        for (List<Term> row : SHOWN) {
            List<BufferedImage> pictures = new ArrayList<>();
            for (Term term : row) {
                pictures.add(
                        Picture.pixels(Fx.on(() -> entry(term, Theme.LIGHT).snapshot(null, null))));
            }
            rows.add(pictures);
        }
        Golden.check("glossary-light", Golden.sheet(rows));
    }

    static Node entry(Term term, Theme theme) {
        LessonModel model = new LessonModel();
        model.glossaryProperty().set(SHIPPED.glossary());
        GlossaryPanel panel =
                new GlossaryPanel(
                        model,
                        new SimpleObjectProperty<>(),
                        PictureRecorder.in(RUNS),
                        lesson -> {});
        Scene scene = new Scene(panel, WIDTH, HEIGHT);
        theme.applyTo(scene);
        scene.getStylesheets().addAll(PanelStyles.sheet(), LessonStyles.sheet());
        panel.applyTheme(theme, 1);
        panel.show(term);
        panel.applyCss();
        panel.layout();
        return Objects.requireNonNull(panel.lookup("#entry"));
    }
}
