package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.paint.Picture;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.DrawnElement.Role;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.ui.common.WindowPreferences;

import javafx.scene.control.ButtonBase;
import javafx.scene.control.Slider;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.awt.image.BufferedImage;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Free play is quiet until something is wrong, and then the part in trouble changes as a whole.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class CalmJourneyTest {
    private static final int WORDS_MAX = 70;
    private static final int CONTROLS_MAX = 24;

    /// Somebody who squints sees the picture at an eighth of its size.
    private static final int BLOCK = 8;

    /// How far the plate of a replica reaches beyond its cells.
    private static final double PLATE_MARGIN = 12;

    private static final double CHANGE_MIN = 0.08 * 255;

    @TempDir Path home;
    private OpenWindow open;

    @BeforeEach
    void shopAndKitchen() {
        WindowPreferences preferences = WindowPreferences.in(home.resolve("window.properties"));
        preferences.size(1_366, 768);
        open = OpenWindow.asAtFirst(preferences);
        open.click("#new-cluster-orders");
        Await.until(
                "both cooks read",
                () -> {
                    GroupView kitchen = open.window().shown().group("kitchen");
                    return kitchen != null
                            && kitchen.members().size() == 2
                            && kitchen.lags().size() == 3
                            && kitchen.lags().stream().allMatch(lag -> lag.committed() > 0);
                });
        Fx.on(() -> {
            open.window().stage().getOnMouseExited().handle(null);
            return true;
        });
    }

    @AfterEach
    void close() {
        open.close();
    }

    private Drawing stage() {
        return open.window().stage().drawing();
    }

    private void run(String actions) {
        for (String each : actions.split(";")) {
            open.session()
                    .perform(open.session().run().executor().read(each.strip().replace('\'', '"')));
        }
    }

    @Test
    void atRestItHasFewWordsAndControlsAndViewBringsTheRestBack() {
        Await.until(
                "full logs",
                () ->
                        open.window().shown().partitionsOfUsers().stream()
                                .allMatch(each -> each.logEnd() > 6));
        assertThat(Fx.on(this::words))
                .hasSizeLessThanOrEqualTo(WORDS_MAX)
                .contains("leader", "follower", "coordinator", "committed")
                .doesNotContain("lag", "watermark");
        assertThat(Fx.on(this::controls)).hasSizeLessThanOrEqualTo(CONTROLS_MAX);
        assertThat(Fx.on(() -> open.window().stage().description())).contains("has read", "lag");
        open.showAllDetails();
        Await.until("all details", () -> words().containsAll(List.of("lag", "watermark")));
    }

    /// The names of the records that a consumer has read fill its card, and do not count.
    private List<String> words() {
        List<DrawnElement> members =
                stage().elements().stream().filter(each -> each.role() == Role.MEMBER).toList();
        return stage().labels().stream()
                .filter(each ->
                        !each.text().matches("[A-Z][a-z]+")
                                || members.stream()
                                        .noneMatch(it -> it.bounds().contains(each.box())))
                .flatMap(each -> Stream.of(each.text().split("\\s+")))
                .toList();
    }

    /// Without the menu bar.
    private List<Object> controls() {
        return Stream.<Object>concat(
                        open.window().scene().getRoot().lookupAll("*").stream()
                                .filter(each ->
                                        (each instanceof ButtonBase || each instanceof Slider)
                                                && Menus.isShown(each)
                                                && !each.getStyleClass().contains("menu")
                                                && !each.isDisabled()),
                        stage().elements().stream().filter(each -> each.role() == Role.BUTTON))
                .toList();
    }

    @Test
    void nothingThatTravelsCoversAText() {
        run(
                "{'createTopic':{'name':'bills','partitions':2,'replicationFactor':3}};"
                    + "{'startProducer':{'name':'till','topic':'bills','keys':['Ann','Ben','Cem'],'recordsPerSecond':2}};"
                    + "{'startConsumer':{'name':'clerk','topics':['bills'],'group':'office'}};"
                    + "{'startConsumer':{'name':'auditor','topics':['orders','bills'],'group':'audit'}}");
        Set<String> seen = new HashSet<>();
        Await.until(
                "a hundred dots, and a commit among them",
                () -> {
                    for (DrawnElement dot : stage().elements()) {
                        if (dot.role() == Role.MESSAGE
                                && open.window().shown().groups().size() == 3) {
                            seen.add(dot.id());
                            assertThat(stage().labels())
                                    .as(dot.id())
                                    .noneMatch(label -> label.box().overlaps(dot.bounds()));
                        }
                    }
                    return seen.size() >= 100
                            && seen.stream().anyMatch(id -> id.startsWith("way-COMMIT"));
                });
    }

    /// @param part the id of its element, or the name of a client
    /// @param healthy the parts that must not change
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    broker-2           | broker-1 broker-3 | kill 2
                    broker-2           | broker-1 broker-3 | pause 2
                    broker-2           | broker-1 broker-3 | cut 2 1; cut 2 3
                    broker-2           | broker-1 broker-3 | full-disk 2
                    replica-orders-0@2 | broker-1 broker-3 shop cook1 | hold FETCH 2->1 orders-0
                    shop               | broker-1 broker-2 cook1 | {'configure':{'clientId':'shop','setting':'producer_byte_rate','value':10}}
                    shop               | broker-1 broker-2 cook1 | {'configure':{'topic':'orders','setting':'max.message.bytes','value':10}}
                    cook1              | broker-1 shop cook2 | {'pauseClient':'cook1'}
                    cook1              | broker-1 shop cook2 | {'crashClient':'cook1'}
                    """)
    void aPartInTroubleChangesAsAWhole(String part, String healthy, String actions) {
        squint(part, List.of(healthy.split(" ")), () -> run(actions));
    }

    @Test
    void soDoesAConsumerThatFails() {
        run(
                "{'startConsumer':{'name':'taster','topics':['orders'],'group':'tasters','failsOn':'???'}}");
        Await.until(
                "its rows",
                () ->
                        open.window().shown().hasMembers("tasters")
                                && open.hasElement("bar-orders-2-tasters"));
        squint(
                "taster",
                List.of("broker-1", "shop", "cook1"),
                () -> run("{'sendRecord':{'topic':'orders','value':'???'}}"));
    }

    @Test
    void soDoesAGroupWithoutACoordinator() {
        int coordinator = Fx.on(() -> open.window().shown().group("kitchen").coordinator());
        int other = coordinator % 3 + 1;
        squint(
                "group-kitchen",
                List.of("broker-" + (other % 3 + 1)),
                () -> run("kill " + other + "; kill " + coordinator));
    }

    private Box box(String part) {
        return stage().elements().stream()
                .filter(each ->
                        each.id().equals(part)
                                || ((each.role() == Role.CLIENT || each.role() == Role.MEMBER)
                                        && each.text().equals(part)))
                .map(DrawnElement::bounds)
                .findFirst()
                .orElse(new Box(0, 0, 0, 0));
    }

    private BufferedImage picture() {
        return Picture.pixels(open.window().stage().snapshot(null, null));
    }

    private void squint(String part, List<String> healthy, Runnable fault) {
        BufferedImage before = Fx.on(this::picture);
        fault.run();

        Map<String, Double> shares = new LinkedHashMap<>();
        Await.until(
                part + " in trouble, with a symbol for eyes that see no colour",
                () -> {
                    Box box = box(part);
                    // The symbol fades in, so it is complete a little later than the colour.
                    if (box.area() == 0 || !isFilledAsTrouble(box) || !hasSymbol(box, part)) {
                        return false;
                    }
                    BufferedImage after = picture();
                    Stream.concat(Stream.of(part), healthy.stream())
                            .forEach(each -> shares.put(each, changed(before, after, box(each))));

                    return true;
                });

        assertThat(shares.remove(part)).isGreaterThanOrEqualTo(0.5);
        assertThat(shares.values()).allMatch(share -> share < 0.5);
    }

    /// The column of a broker has a plate for each row, and the plate of a replica is higher than
    /// its cells. So only the width must be the same.
    private boolean isFilledAsTrouble(Box box) {
        return stage().shapes().stream()
                .anyMatch(each ->
                        each instanceof Shape.Plate plate
                                && plate.box().overlaps(box)
                                && plate.box().width() >= box.width()
                                && plate.box().width() <= box.width() + 2 * PLATE_MARGIN
                                && (Paint.of(Colour.WARNING_CARD).equals(plate.fill())
                                        || Paint.of(Colour.DEAD_CARD).equals(plate.fill()))
                                && plate.edgeWidth() > 2);
    }

    /// A held follower has a bar on its wire.
    private boolean hasSymbol(Box box, String part) {
        Box corner = new Box(box.x(), box.y(), 36, 36);
        return part.startsWith("replica-")
                ? open.hasElement(part.replace("replica-", "copy-bar-"))
                : stage().shapes().stream()
                        .anyMatch(each ->
                                each instanceof Shape.Icon icon
                                        && corner.contains(icon.box())
                                        && icon.glyph() != Shape.Glyph.WRITES
                                        && icon.glyph() != Shape.Glyph.READS);
    }

    /// The share of the blocks in a box whose mean colour has changed clearly.
    private static double changed(BufferedImage before, BufferedImage after, Box box) {
        int all = 0;
        int changed = 0;
        for (int x = (int) box.x(); x + BLOCK <= box.right(); x += BLOCK) {
            for (int y = (int) box.y(); y + BLOCK <= box.bottom(); y += BLOCK) {
                int[] one = before.getRGB(x, y, BLOCK, BLOCK, null, 0, BLOCK);
                int[] other = after.getRGB(x, y, BLOCK, BLOCK, null, 0, BLOCK);
                all++;
                changed +=
                        IntStream.of(0, 8, 16)
                                        .anyMatch(shift ->
                                                Math.abs(mean(one, shift) - mean(other, shift))
                                                        >= CHANGE_MIN)
                                ? 1
                                : 0;
            }
        }
        return (double) changed / all;
    }

    private static double mean(int[] pixels, int shift) {
        return IntStream.of(pixels).map(pixel -> (pixel >> shift) & 0xff).average().orElseThrow();
    }
}
