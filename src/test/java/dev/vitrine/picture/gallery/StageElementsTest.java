package dev.vitrine.picture.gallery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.StageLayout;
import dev.vitrine.picture.Stages;
import dev.vitrine.picture.details.charts.ChartsPicture;
import dev.vitrine.picture.details.groups.OwnersPicture;
import dev.vitrine.picture.details.ledger.LedgerPicture;
import dev.vitrine.picture.details.logs.ReplicasPicture;
import dev.vitrine.picture.details.transactions.TransactionsPicture;
import dev.vitrine.picture.scene.ZoomLevel;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Palette;
import dev.vitrine.picture.shapes.Shape;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Rules for every picture of the stage, in every size.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
@Tag("computes")
class StageElementsTest {
    private static final double CONTRAST_MIN = 4.5;
    private static final double TEXT_SIZE_MIN = 11;

    /// From a small laptop with both panels open to a large screen.
    private static final double[][] SIZES = {
        {640, 480}, {760, 560}, {1_000, 770}, {1_440, 900}, {2_400, 1_300}
    };

    /// From the drawer of a small window to one pulled up on a large screen.
    private static final double[][] LENS_SIZES = {
        {900, 130}, {1_000, 240}, {1_400, 360}, {1_900, 300}, {2_400, 700}
    };

    /// From the narrowest side panel to one that fills a window.
    private static final double[][] PANEL_SIZES = {{316, 300}, {440, 300}, {1_340, 300}};

    /// Everything else has the size of its place.
    private static double[][] sizes(Exhibit exhibit) {
        return switch (exhibit.source().get()) {
            case StageLayout _ -> SIZES;
            case ChartsPicture _ -> LENS_SIZES;
            case ReplicasPicture _, OwnersPicture _, LedgerPicture _, TransactionsPicture _ ->
                    PANEL_SIZES;
            default -> new double[][] {{exhibit.width(), exhibit.height()}};
        };
    }

    static Stream<Arguments> scenes() {
        return Exhibits.all().stream()
                .flatMap(exhibit ->
                        Stream.of(sizes(exhibit))
                                .filter(size -> size[0] >= widthMin(exhibit))
                                .map(size -> Arguments.of(exhibit, size[0], size[1])));
    }

    /// Nine brokers do not fit the smallest window, and ten do not fit the smallest but one.
    private static double widthMin(Exhibit exhibit) {
        return switch (exhibit.snapshot().nodes().size()) {
            case 9 -> 760;
            case 10 -> 1_000;
            default -> 0;
        };
    }

    private static Drawing scene(Exhibit exhibit, double width, double height, Theme theme) {
        return Canned.draw(
                exhibit.source().get(), exhibit, exhibit.selection(), width, height, theme);
    }

    private static Exhibit exhibit(String name) {
        return Exhibits.all().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /// A follower copies immediately what it had to truncate.
    @Test
    void whatWasCutOffIsSeenAfterWhatTookItsPlace() {
        Exhibit cut =
                LogsExhibits.all().stream()
                        .filter(each -> each.name().equals("acks-1-lost"))
                        .findFirst()
                        .orElseThrow();
        StageLayout stage = Stages.detailed();
        cut.snapshot().partitionsOfUsers().stream()
                .filter(each -> !each.lost().isEmpty())
                .forEach(each -> stage.open(each.id()));
        stage.choose(ZoomLevel.LANES);
        Drawing scene = Canned.draw(stage, cut, 1_440, 900);
        List<Shape.Cells> lost =
                scene.shapes().stream()
                        .filter(Shape.Cells.class::isInstance)
                        .map(Shape.Cells.class::cast)
                        .filter(cells -> cells.look() == Shape.Look.LOST)
                        .toList();
        assertThat(lost)
                .singleElement()
                .satisfies(cells -> {
                    assertThat(cells.count()).isEqualTo(5);
                    assertThat(scene.shapes())
                            .filteredOn(shape ->
                                    shape instanceof Shape.Cells other
                                            && other != cells
                                            && other.first().y() == cells.first().y())
                            .isNotEmpty()
                            .allMatch(shape -> shape.bounds().right() <= cells.first().x());
                });
    }

    @ParameterizedTest
    @MethodSource("scenes")
    void noTwoLabelsOverlapAndAllAreOnTheStage(Exhibit exhibit, double width, double height) {
        Drawing scene = scene(exhibit, width, height, Theme.DARK);
        List<Shape.Label> labels = scene.labels();
        Box stage = new Box(0, 0, width, Math.max(height, scene.height()));
        for (int i = 0; i < labels.size(); i++) {
            Shape.Label one = labels.get(i);
            assertThat(stage.contains(one.box().x(), one.box().y())).as(one.text()).isTrue();
            assertThat(one.box().right()).as(one.text()).isLessThanOrEqualTo(width);
            assertThat(one.box().bottom()).as(one.text()).isLessThanOrEqualTo(stage.height());
            for (int j = i + 1; j < labels.size(); j++) {
                Shape.Label other = labels.get(j);
                assertThat(one.box().overlaps(other.box()))
                        .as(
                                "'%s' %s over '%s' %s",
                                one.text(), one.box(), other.text(), other.box())
                        .isFalse();
            }
        }
    }

    @ParameterizedTest
    @MethodSource("scenes")
    void everyLabelIsLargeEnoughAndReadable(Exhibit exhibit, double width, double height) {
        for (Theme theme : Theme.values()) {
            Palette palette = theme.palette();
            for (Shape.Label label : scene(exhibit, width, height, theme).labels()) {
                assertThat(label.style().size()).isGreaterThanOrEqualTo(TEXT_SIZE_MIN);
                double contrast =
                        Palette.contrast(palette.color(label.paint()), palette.color(label.on()));
                assertThat(contrast)
                        .as("%s, %s: %s", exhibit.name(), theme, label)
                        .isGreaterThanOrEqualTo(CONTRAST_MIN);
            }
        }
    }

    @ParameterizedTest
    @MethodSource("scenes")
    void everyElementHasItsOwnName(Exhibit exhibit, double width, double height) {
        List<String> ids =
                scene(exhibit, width, height, Theme.DARK).elements().stream()
                        .map(DrawnElement::id)
                        .toList();
        assertThat(ids).doesNotHaveDuplicates();
    }

    @Test
    void nothingMovesWhenABrokerDiesAndAnotherLeads() {
        Map<String, Box> before = homes(exhibit("healthy"));
        assertThat(homes(exhibit("leader-killed"))).isEqualTo(before);
        assertThat(homes(exhibit("failed-over"))).isEqualTo(before);
    }

    private static Map<String, Box> homes(Exhibit exhibit) {
        return scene(exhibit, 1_000, 770, Theme.DARK).elements().stream()
                .filter(element ->
                        switch (element.role()) {
                            case BROKER, REPLICA, CLIENT, GROUP, MEMBER, PARTITION -> true;
                            case BUTTON, BADGE, MESSAGE, READING, RECORD, NOTE, SIGN -> false;
                        })
                .collect(Collectors.toMap(DrawnElement::id, DrawnElement::bounds));
    }

    @Test
    void aDeadLeaderIsShownAsLeaderUntilAnotherIsElected() {
        Drawing killed = scene(exhibit("leader-killed"), 1_000, 770, Theme.DARK);
        assertThat(element(killed, "replica-orders-1@2").state()).isEqualTo("GONE");
        assertThat(element(killed, "replica-orders-1@2").tip()).contains("leader until");
        assertThat(element(killed, "replica-orders-1@3").state()).isEqualTo("IN_SYNC");

        Drawing after = scene(exhibit("failed-over"), 1_000, 770, Theme.DARK);
        assertThat(element(after, "replica-orders-1@3").state()).isEqualTo("LEADER");
        assertThat(element(after, "replica-orders-1@3").tip()).contains("leader epoch 5");
        assertThat(element(after, "state-2").text()).startsWith("KILLED");
        assertThat(after.element("kill-2")).isNull();
        assertThat(element(after, "restart-2").action()).isNotNull();
    }

    @Test
    void acknowledgedRecordsThatAreGoneSaySo() {
        Drawing scene = scene(exhibit("truncated"), 1_000, 770, Theme.DARK);
        assertThat(scene.labels()).extracting(Shape.Label::text).contains("LOST");
        long lost =
                scene.shapes().stream()
                        .filter(Shape.Cells.class::isInstance)
                        .map(Shape.Cells.class::cast)
                        .filter(cells -> cells.look() == Shape.Look.LOST)
                        .mapToLong(Shape.Cells::count)
                        .sum();
        assertThat(lost).isEqualTo(5);
    }

    @Test
    void twelvePartitionsOnEachOfNineBrokersAreAllShown() {
        Exhibit nine = exhibit("nine-brokers");
        Drawing scene = scene(nine, nine.width(), nine.height(), Theme.LIGHT);
        assertThat(scene.elements())
                .filteredOn(element -> element.role() == DrawnElement.Role.REPLICA)
                .hasSize(9 * 12);
    }

    @Test
    void partitionsWithoutRoomAreCounted() {
        Exhibit nine = exhibit("nine-brokers");
        Drawing scene = scene(nine, 1_000, 560, Theme.DARK);
        long shown =
                scene.elements().stream()
                                .filter(element -> element.role() == DrawnElement.Role.REPLICA)
                                .count()
                        / 3;
        assertThat(element(scene, "rows-below").text())
                .isEqualTo(nine.snapshot().partitionsOfUsers().size() - shown + " below");
    }

    private static DrawnElement element(Drawing scene, String id) {
        return Objects.requireNonNull(scene.element(id), id);
    }

    @Test
    void aSettingOfAClientStandsWholeOrNotAtAll() {
        ClusterScript script = new ClusterScript();
        script.nodes(3);
        script.topic("orders", List.of(List.of(1, 2, 3)));
        Map<String, String> settings = new LinkedHashMap<>();
        settings.put("acks", "all");
        settings.put("idempotence", "on");
        script.producer("shop", "orders", settings);
        Exhibit shop =
                new Exhibit(
                        Stages::detailed,
                        "",
                        "",
                        script.snapshot(),
                        script.nowMs(),
                        null,
                        836,
                        600);
        assertThat(scene(shop, 836, 600, Theme.DARK).labels())
                .extracting(Shape.Label::text)
                .contains("acks=all")
                .noneMatch(text -> text.contains("…"));
        assertThat(scene(shop, 1_280, 700, Theme.DARK).labels())
                .extracting(Shape.Label::text)
                .contains("acks=all · idempotence=on");
    }
}
