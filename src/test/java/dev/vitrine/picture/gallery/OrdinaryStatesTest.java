package dev.vitrine.picture.gallery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.DrawingFile;
import dev.vitrine.picture.StageLayout;
import dev.vitrine.picture.StageScale;
import dev.vitrine.picture.frames.parts.StageButton;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.DrawnElement.Role;
import dev.vitrine.picture.signs.StageMeasure;
import dev.vitrine.support.text.Language;
import dev.vitrine.support.text.Texts;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// On any ordinary cluster each label stands at its thing, and each thing is drawn or counted.
/// `-Dstates=0..1999` chooses the seeds, and `-Dkeep` saves the pictures in `target/states`.
final class OrdinaryStatesTest {
    private static final int FEW = 6;
    private static final int ALL = 2_000;

    /// The size of a stage, in pixels of the screen.
    private record Screen(double width, double height, boolean isNarrow) {}

    /// A window of 1366x768, and a phone. Each state is drawn there in both languages.
    private static final List<Screen> SCREENS =
            List.of(new Screen(1_366, 584, false), new Screen(390, 420, true));

    /// The stage beside a side panel, and in windows of 1920x1080 and 2560x1440.
    private static final List<Screen> MORE_SCREENS =
            List.of(
                    new Screen(900, 560, false),
                    new Screen(1_920, 896, false),
                    new Screen(2_560, 1_256, false));

    /// What is drawn of a state.
    private enum Shown {
        AT_REST,
        WITH_SELECTED_ROW,
        IN_AN_EPISODE
    }

    @AfterEach
    void speakEnglish() {
        Texts.use(Language.ENGLISH);
    }

    @Test
    void aFewStatesKeepTheRules() throws IOException {
        check(LongStream.range(0, FEW));
    }

    @Test
    @Tag("slow")
    @Tag(Sweep.ONLY_WHOLE)
    @Timeout(1_200)
    void allStatesKeepTheRules() throws IOException {
        String[] range = System.getProperty("states", FEW + ".." + (ALL - 1)).split("\\.\\.");
        check(
                LongStream.rangeClosed(
                        Long.parseLong(range[0]), Long.parseLong(range[range.length - 1])));
    }

    private static void check(LongStream seeds) throws IOException {
        Map<Long, List<String>> failed = new TreeMap<>();
        long[] all = seeds.toArray();
        for (long seed : all) {
            ClusterScript script = new OrdinaryCluster(seed).script;
            List<Language> languages =
                    List.of(Language.ENGLISH, LessonLibrary.shipped("de").phrases());
            List<String> faults = new ArrayList<>();
            for (Language language : languages) {
                Texts.use(language);
                for (Screen screen : SCREENS) {
                    faults.addAll(faults(script, seed, screen, Shown.AT_REST));
                }
            }
            Random random = new Random(new SplittableRandom(seed).nextLong());
            Texts.use(languages.get(random.nextInt(languages.size())));
            for (Screen screen : MORE_SCREENS) {
                faults.addAll(faults(script, seed, screen, Shown.AT_REST));
            }
            List<Screen> wide =
                    Stream.concat(Stream.of(SCREENS.getFirst()), MORE_SCREENS.stream()).toList();
            faults.addAll(
                    faults(
                            script,
                            seed,
                            wide.get(random.nextInt(wide.size())),
                            Shown.WITH_SELECTED_ROW));
            faults.addAll(
                    faults(
                            script,
                            seed,
                            wide.get(random.nextInt(wide.size())),
                            Shown.IN_AN_EPISODE));
            if (!faults.isEmpty()) {
                failed.put(seed, faults);
            }
        }
        List<String> lines = failed.values().stream().flatMap(List::stream).toList();
        Files.write(Path.of("target", "ordinary-states.txt"), lines);
        assertThat(lines.stream().limit(20))
                .as("%s of %s states fail", failed.size(), all.length)
                .isEmpty();
    }

    private static List<String> faults(ClusterScript script, long seed, Screen screen, Shown shown)
            throws IOException {
        String name =
                "%s-%s-%.0f-%s".formatted(seed, Texts.locale().getLanguage(), screen.width, shown);
        StageLayout stage = new StageLayout();
        stage.showDetails(seed % 2 == 0);
        stage.setNarrow(screen.isNarrow);
        stage.setOnPress(_ -> false);
        Exhibit state =
                Exhibit.of(() -> stage, name, "", script, null, screen.width, screen.height);
        Snapshot now = state.snapshot();
        if (shown == Shown.IN_AN_EPISODE) {
            var _ = stage.show(new OrdinaryPhase(now, seed).frame());
        }
        TopicPartition id =
                now.partitionsOfUsers().get((int) (seed % now.partitionsOfUsers().size())).id();
        Subject selection =
                shown == Shown.WITH_SELECTED_ROW
                        ? new Subject.OfPartition(id.topic(), id.partition())
                        : null;
        double scale = StageScale.of(screen.width, screen.height, now);
        Drawing drawing =
                Canned.draw(
                        stage,
                        state,
                        selection,
                        Math.floor(screen.width / scale),
                        Math.floor(screen.height / scale),
                        Theme.LIGHT);
        if (System.getProperty("keep") != null) {
            DrawingFile.save(drawing, Path.of("target", "states", name + ".png"));
        }
        StageMeasure measure = new StageMeasure(drawing);
        return Stream.of(
                        measure.faults().stream(),
                        measure.withoutOwner().stream().map(each -> "has no owner: " + each),
                        new Missing(drawing, now)
                                .all()
                                .map(each -> "neither drawn nor counted: " + each))
                .flatMap(each -> each)
                .map(fault -> name + " " + fault)
                .toList();
    }

    /// The things of a state that its drawing leaves out in silence.
    private record Missing(Drawing drawing, Snapshot now) {
        Stream<String> all() {
            return Stream.of(
                            now.nodes().stream()
                                    .filter(each -> !has(new Subject.OfNode(each.id())))
                                    .map(each -> "broker " + each.id()),
                            now.partitionsOfUsers().stream()
                                    .map(PartitionView::id)
                                    .filter(id -> !has(id))
                                    .map(id -> "partition " + id),
                            now.clients().stream()
                                    .filter(each -> !has(each))
                                    .map(each -> "client " + each.name()))
                    .flatMap(each -> each);
        }

        private boolean has(Subject thing) {
            return drawing.elements().stream()
                    .anyMatch(each ->
                            thing.equals(each.subject())
                                    || (each.value() instanceof StageButton.More more
                                            && more.hidden().stream()
                                                    .anyMatch(it -> it.subject().equals(thing))));
        }

        private boolean has(TopicPartition id) {
            return drawing.elements().stream()
                    .anyMatch(each ->
                            (each.subject()
                                                    instanceof
                                                    Subject.OfReplica(
                                                            String topic,
                                                            int number,
                                                            int _)
                                            && id.equals(new TopicPartition(topic, number)))
                                    || List.of("rows-above", "rows-below", "folded-" + id.topic())
                                            .contains(each.id())
                                    || each.id().startsWith("overflow"));
        }

        /// A client has its name on a card, or a "+2" counts it or its group.
        private boolean has(ClientView client) {
            boolean isOutOfView = drawing.element("rows-below") != null && client.consumes();
            return isOutOfView
                    || drawing.elements().stream()
                            .anyMatch(each ->
                                    switch (each.value()) {
                                        case StageButton.More more ->
                                                more.hidden().stream()
                                                        .anyMatch(it ->
                                                                it.name().equals(client.name())
                                                                        || it.name()
                                                                                .equals(
                                                                                        client
                                                                                                .group())
                                                                        || (client.group().isEmpty()
                                                                                && it.name()
                                                                                        .contains(
                                                                                                client
                                                                                                        .name())));
                                        case null, default ->
                                                each.id().startsWith("more-")
                                                        ? each.tip().contains(client.name())
                                                        : (each.role() == Role.CLIENT
                                                                        || each.role()
                                                                                == Role.MEMBER)
                                                                && (each.text()
                                                                                .equals(
                                                                                        client
                                                                                                .name())
                                                                        || (each.text()
                                                                                        .contains(
                                                                                                client
                                                                                                        .name())
                                                                                && namesOrCounts(
                                                                                        each)));
                                    });
        }

        /// "2 members" names nobody.
        private boolean namesOrCounts(DrawnElement card) {
            return drawing.labels().stream()
                    .noneMatch(label ->
                            card.bounds().contains(label.box())
                                    && label.text()
                                            .matches(
                                                    "\\d+ (members|Mitglieder|consumers|Consumer)"));
        }
    }
}
