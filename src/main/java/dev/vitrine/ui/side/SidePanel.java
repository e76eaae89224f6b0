package dev.vitrine.ui.side;

import static dev.vitrine.support.text.Texts.english;

import static java.util.Objects.requireNonNull;

import dev.vitrine.cluster.workload.ledger.RecordFate;
import dev.vitrine.model.projection.cause.CauseChain;
import dev.vitrine.model.projection.snapshot.Snapshot.ActivityLine;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.shapes.RecordHighlight;
import dev.vitrine.picture.words.Link;
import dev.vitrine.run.RecordPlace;
import dev.vitrine.ui.draw.Visibility;
import dev.vitrine.ui.panel.CopyMenu;
import dev.vitrine.ui.panel.PanelParts;
import dev.vitrine.ui.panel.PanelStyles;
import dev.vitrine.ui.theme.LiveText;
import dev.vitrine.ui.theme.PanelIcon;

import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Insets;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Tab;
import javafx.scene.control.TabPane;
import javafx.scene.layout.StackPane;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// The panel beside the stage, with its four tabs. A tab is created when it is first shown, and
/// only the shown one is updated. All methods are for the JavaFX thread.
public final class SidePanel extends StackPane {
    /// The least time between two updates of a tab while only the cluster changes.
    private static final long UPDATE_MS = 250;

    /// After a slow update the next one waits this many times as long, up to [#UPDATE_MS_MAX]. So a
    /// busy computer keeps its time for the stage.
    private static final long PAUSE_PER_WORK = 30;

    private static final long UPDATE_MS_MAX = 2_000;

    /// The content of a tab.
    interface Content {
        /// Shows the present selection and moment.
        void update();
    }

    private final Sources sources;
    private final TabPane tabs = new TabPane();
    private final ReadOnlyObjectWrapper<SideTab> tab =
            new ReadOnlyObjectWrapper<>(this, "tab", SideTab.DETAILS);
    private final Map<SideTab, Content> contents = new EnumMap<>(SideTab.class);
    private final ObservableValue<Boolean> isShown = Visibility.of(this);
    private Runnable onOpen = () -> {};
    private Runnable onClose = () -> {};
    private long updatedAtMs;
    private long pauseMs = UPDATE_MS;

    public SidePanel(Sources sources) {
        this.sources = sources;
        setId("side-panel");
        getStyleClass().add("v-side");
        setMinSize(0, 0);
        setVisible(false);
        tabs.setId("side-tabs");
        tabs.setTabClosingPolicy(TabPane.TabClosingPolicy.UNAVAILABLE);
        LiveText.setAccessibleText(tabs, english("Side panel"));
        for (SideTab each : SideTab.values()) {
            Tab page = new Tab();
            page.setId("side-" + each.id());
            page.setUserData(each);
            LiveText.keep(page.textProperty(), each::title);
            tabs.getTabs().add(page);
        }
        Button close =
                PanelParts.iconButton(
                        PanelIcon.CROSS, english("Close the side panel"), () -> onClose.run());
        close.setId("side-close");
        close.getStyleClass().addAll(PanelStyles.QUIET, "v-side-close");
        setAlignment(close, Pos.TOP_RIGHT);
        setMargin(close, new Insets(5, 6, 0, 0));
        getChildren().addAll(tabs, close);
        CopyMenu.installOnTexts(this);

        tabs.getSelectionModel()
                .selectedItemProperty()
                .subscribe((_, now) -> {
                    tab.set((SideTab) now.getUserData());
                    update();
                });
        isShown.subscribe(_ -> update());
        sources.model().selectionProperty().subscribe((_, _) -> update());
        LiveText.onChange(this, this::update);
    }

    /// @param open makes the panel visible
    public void setOnOpenAndClose(Runnable open, Runnable close) {
        onOpen = open;
        onClose = close;
    }

    public ObservableValue<SideTab> tabProperty() {
        return tab.getReadOnlyProperty();
    }

    /// Chooses a tab. A closed panel stays closed.
    public void choose(SideTab wanted) {
        tabs.getSelectionModel().select(pageOf(wanted));
    }

    private Tab pageOf(SideTab wanted) {
        return tabs.getTabs().stream()
                .filter(each -> each.getUserData() == wanted)
                .findFirst()
                .orElseThrow();
    }

    /// Chooses a place, and selects a subject that has it. A closed panel stays closed.
    public void choose(Place place) {
        sources.select(place.subjectFor(sources.selection(), sources.model().snapshot()));
        choose(place.tab);
        switch (place.tab) {
            case DETAILS -> details().reveal(place);
            case MESSAGES -> messages().showNewestEpisode();
            case RECORDS, HISTORY -> {}
        }
        update();
    }

    public void open(SideTab wanted) {
        choose(wanted);
        onOpen.run();
    }

    public void open(Place place) {
        choose(place);
        onOpen.run();
    }

    /// Goes where a link leads.
    public void open(Link link) {
        switch (link) {
            case Link.ToSubject(Subject subject) -> sources.select(subject);
            case Link.ToRecord(RecordPlace place) -> {
                open(SideTab.RECORDS);
                records().show(place);
            }
            case Link.ToCauses(long change) -> {
                open(SideTab.DETAILS);
                details()
                        .explain(changes ->
                                Optional.ofNullable(CauseChain.find(changes, change))
                                        .map(first -> CauseChain.of(changes, first)));
            }
        }
    }

    /// Opens the messages of the episode on the stage, and selects those that travel.
    public void openTravellingMessages() {
        open(Place.MESSAGES);
        messages().selectCurrent();
    }

    /// Opens the records of the selection, with the focus in the search.
    public void search() {
        open(SideTab.RECORDS);
        applyCss();
        records().focusSearch();
    }

    /// Whether a record is shown whole.
    public boolean showsRecord() {
        return isShown.getValue() && tab.get() == SideTab.RECORDS && records().showsRecord();
    }

    public void closeRecord() {
        if (contents.containsKey(SideTab.RECORDS)) {
            records().closeRecord();
        }
    }

    /// Forgets what belongs to the run that was shown before.
    public void changeRun() {
        closeRecord();
        if (contents.get(SideTab.DETAILS) instanceof DetailsTab details) {
            details.explainSelection();
        }
        if (contents.get(SideTab.MESSAGES) instanceof MessagesTab messages) {
            messages.changeRun();
        }
        if (contents.get(SideTab.HISTORY) instanceof HistoryTab history) {
            history.changeRun();
        }
    }

    /// Call it in each frame of the screen.
    public void frame(long frameMs) {
        if (!isShown.getValue()) {
            return;
        }
        boolean movesOn = tab.get() == SideTab.MESSAGES && messages().lagsBehindTheStage();
        if (movesOn || Math.abs(frameMs - updatedAtMs) >= pauseMs) {
            updatedAtMs = frameMs;
            long beganNanos = System.nanoTime();
            update();
            long tookMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNanos);
            pauseMs = Math.clamp(tookMs * PAUSE_PER_WORK, UPDATE_MS, UPDATE_MS_MAX);
        }
    }

    /// Shows the present selection and moment at once.
    public void update() {
        sources.model().setInspected(isShown.getValue() && tab.get() == SideTab.DETAILS);
        if (isShown.getValue()) {
            contentOf(tab.get()).update();
        }
    }

    private DetailsTab details() {
        return (DetailsTab) contentOf(SideTab.DETAILS);
    }

    private MessagesTab messages() {
        return (MessagesTab) contentOf(SideTab.MESSAGES);
    }

    private RecordsTab records() {
        return (RecordsTab) contentOf(SideTab.RECORDS);
    }

    private Content contentOf(SideTab wanted) {
        if (!contents.containsKey(wanted)) {
            Content content =
                    switch (wanted) {
                        case DETAILS -> new DetailsTab(sources, this::open, this::openFates);
                        case MESSAGES -> new MessagesTab(sources, this::open);
                        case RECORDS -> new RecordsTab(sources, this::open);
                        case HISTORY -> new HistoryTab(sources, this::open, this::openCauses);
                    };
            contents.put(wanted, content);
            pageOf(wanted).setContent((Node) content);
        }
        return requireNonNull(contents.get(wanted));
    }

    private void openFates(RecordHighlight highlight, List<RecordFate> fates) {
        sources.model().marksProperty().set(highlight);
        if (!fates.isEmpty()) {
            open(SideTab.RECORDS);
            records().list(highlight.description(), fates);
        }
    }

    private void openCauses(ActivityLine line) {
        open(SideTab.DETAILS);
        details().explain(changes -> Optional.ofNullable(CauseChain.of(changes, line)));
    }
}
