package dev.vitrine.ui;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.run.saved.KeptClusters;
import dev.vitrine.ui.course.FreePlay;
import dev.vitrine.ui.course.LessonList;
import dev.vitrine.ui.course.Lessons;
import dev.vitrine.ui.course.MyClusters;
import dev.vitrine.ui.model.Catalogue;
import dev.vitrine.ui.model.StartingPoint;
import dev.vitrine.ui.run.CurrentSession;
import dev.vitrine.ui.run.Session;
import dev.vitrine.ui.theme.Fxml;
import dev.vitrine.ui.theme.LiveText;

import javafx.beans.binding.Bindings;
import javafx.fxml.FXML;
import javafx.scene.Node;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// The controller of the menu *My cluster*, which `cluster-menu.fxml` defines.
@SuppressWarnings("NullAway.Init")
final class ClusterMenu {
    @FXML private Menu all;
    @FXML private Menu fresh;
    @FXML private Menu puzzles;
    @FXML private Menu continuing;
    @FXML private Menu deleting;
    @FXML private MenuItem save;
    @FXML private MenuItem open;
    @FXML private MenuItem watch;
    @FXML private MenuItem timings;
    private final MyClusters clusters;
    private final Lessons lessons;
    private final FreePlay freePlay;

    ClusterMenu(
            MyClusters clusters,
            Overlays overlays,
            Lessons lessons,
            LessonList list,
            FreePlay freePlay) {
        this.clusters = clusters;
        Fxml.load("cluster-menu.fxml", this);
        this.lessons = lessons;
        this.freePlay = freePlay;
        list.catalogueProperty().subscribe(this::listPuzzles);
        fresh.getItems().setAll(startingPoints());
        save.setOnAction(_ -> clusters.save());
        open.setOnAction(_ -> clusters.open());
        timings.setOnAction(_ -> overlays.showTimings());
        list(continuing, clusters::continueWith);
        list(deleting, folder -> overlays.askToDiscard(() -> clusters.delete(folder)));
    }

    private void listPuzzles(@Nullable Catalogue course) {
        List<Catalogue.Entry> found = course == null ? List.of() : course.puzzles();
        puzzles.setVisible(!found.isEmpty());
        puzzles.getItems().setAll(found.stream().map(this::itemOf).toList());
    }

    /// The item shows the puzzle's goal, because the puzzles' titles repeat the name of the menu.
    private MenuItem itemOf(Catalogue.Entry puzzle) {
        MenuItem item = new MenuItem((puzzle.progress().done() ? "✓ " : "") + puzzle.summary());
        item.setMnemonicParsing(false);
        item.setId("puzzles-" + puzzle.id());
        item.setOnAction(_ -> lessons.start(puzzle.file(), 1));
        return item;
    }

    private void list(Menu menu, Consumer<Path> action) {
        menu.disableProperty().bind(Bindings.isEmpty(menu.getItems()));
        clusters.others()
                .subscribe(() -> {
                    menu.getItems().clear();
                    for (KeptClusters.Entry each : clusters.others()) {
                        MenuItem item = new MenuItem(MyClusters.title(each));
                        item.setMnemonicParsing(false);
                        item.setId(menu.getId() + "-" + (menu.getItems().size() + 1));
                        item.setOnAction(_ -> action.accept(each.folder()));
                        menu.getItems().add(item);
                    }
                });
    }

    /// Moves the menu's items into the top bar's button.
    ///
    /// @param ofRun the items about the current run, which go last
    void fill(TopBar bar, List<MenuItem> ofRun, CurrentSession current, Consumer<Node> watching) {
        watch.setOnAction(_ -> watching.accept(bar.clusterMenu()));
        MenuButton button = bar.clusterMenu();
        bar.setStartingPoints(this::startingPoints);
        List<MenuItem> own = List.copyOf(all.getItems());
        all.getItems().clear();
        button.getItems().setAll(own);
        button.getItems().addAll(ofRun);
        button.setOnShowing(_ -> {
            Session running = current.session();
            save.setVisible(running != null);
            timings.setVisible(running != null);
            if (running != null) {
                timings.setText(say("Timings: %s…", running.run().timings().word()));
            }
            clusters.list();
        });
    }

    private List<MenuItem> startingPoints() {
        return Stream.of(StartingPoint.values())
                .map(each -> {
                    MenuItem item = new MenuItem();
                    LiveText.keep(item.textProperty(), each::title);
                    item.setId("new-cluster-" + each.id());
                    item.setOnAction(_ -> freePlay.start(each, () -> {}));
                    return item;
                })
                .toList();
    }
}
