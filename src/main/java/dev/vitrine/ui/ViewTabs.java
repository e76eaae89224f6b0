package dev.vitrine.ui;

import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.shapes.RecordHighlight;
import dev.vitrine.ui.command.Choice;
import dev.vitrine.ui.console.ConsolePane;
import dev.vitrine.ui.export.TextExport;
import dev.vitrine.ui.model.WindowModel;
import dev.vitrine.ui.panel.CollapsiblePane;
import dev.vitrine.ui.panel.Drawer;
import dev.vitrine.ui.run.CurrentSession;
import dev.vitrine.ui.run.RunView;
import dev.vitrine.ui.run.Session;
import dev.vitrine.ui.view.View;
import dev.vitrine.ui.view.charts.ChartsView;
import dev.vitrine.ui.view.checks.ChecksView;
import dev.vitrine.ui.view.groups.GroupsView;
import dev.vitrine.ui.view.ledger.LedgerView;
import dev.vitrine.ui.view.logs.LogsView;
import dev.vitrine.ui.view.quorum.QuorumView;
import dev.vitrine.ui.view.timeline.TimelineView;
import dev.vitrine.ui.view.transactions.TransactionsView;
import dev.vitrine.ui.view.why.WhyView;
import dev.vitrine.ui.view.wire.WireView;

import javafx.geometry.Side;

import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The tabs below the stage: creates the views of a run, and opens them. On the JavaFX thread.
final class ViewTabs {
    private final RunView run;
    private final CurrentSession current;
    private final TextExport exports;
    private final WhyView why = new WhyView();
    private final ChecksView checks = new ChecksView();
    private final LogsView logs;
    private final ConsolePane console;
    private final Drawer drawer;
    private final CollapsiblePane fold;

    ViewTabs(RunView run, CurrentSession current, TextExport exports) {
        this.run = run;
        this.current = current;
        this.exports = exports;
        logs = createLogs();
        List<View> views = new ArrayList<>(createPictures(logs));
        views.addAll(List.of(checks, why));
        drawer = new Drawer(run.model(), views);
        console =
                new ConsolePane(
                        () -> Optional.ofNullable(current.session()).map(Session::run),
                        then -> current.whenReady(now -> then.accept(now.run())),
                        run::now);
        drawer.addTab(
                ConsolePane.ID,
                () -> say("Console"),
                () -> say("Kafka's own commands, on this cluster"),
                console);
        drawer.setOnWhy(line -> {
            why.ask(line);
            open(why.id());
        });
        fold = new CollapsiblePane(Side.BOTTOM, english("Hide events and views"), drawer);

        fold.openProperty().subscribe(isOpen -> drawer.setFolded(!isOpen));
        drawer.setOnTab(() -> fold.openProperty().set(true));
    }

    /// The views that a step of a lesson can also show beside the stage.
    List<View> createPictures() {
        return createPictures(createLogs());
    }

    private LogsView createLogs() {
        return new LogsView(current.logs(), ZoneId.systemDefault());
    }

    private List<View> createPictures(LogsView logsView) {
        return List.of(
                new TimelineView(exports::save, run.travel()::goTo, this::runStartMs),
                logsView,
                new GroupsView(this::runStartMs),
                new TransactionsView(this::runStartMs),
                new LedgerView(current.ledger(), this::mark),
                new QuorumView(),
                new WireView(current::bytes),
                new ChartsView(this::askWhy));
    }

    private long runStartMs() {
        return run.travel().recording().firstMs();
    }

    /// Highlights records in all drawings, and selects the first partition with highlighted
    /// records.
    private void mark(RecordHighlight highlight) {
        WindowModel model = run.model();
        model.marksProperty().set(highlight);
        highlight.ranges().keySet().stream()
                .findFirst()
                .map(id -> new Subject.OfPartition(id.topic(), id.partition()))
                .ifPresent(model.selectionProperty()::set);
    }

    ConsolePane console() {
        return console;
    }

    Drawer drawer() {
        return drawer;
    }

    /// The panel that holds the tabs.
    CollapsiblePane fold() {
        return fold;
    }

    /// Opens a tab, and the panel if it is hidden.
    void open(String id) {
        drawer.open(id);
        fold.openProperty().set(true);
    }

    /// Opens the next tab, or with -1 the previous one.
    void openNext(int step) {
        List<String> ids = drawer.ids();
        int at = ids.indexOf(drawer.shownProperty().get());
        open(ids.get(Math.floorMod(at + step, ids.size())));
    }

    /// The tabs as the values of a menu.
    List<Choice> choices() {
        String shown = fold.openProperty().get() ? drawer.shownProperty().get() : "";
        return drawer.ids().stream()
                .map(id ->
                        Choice.value(
                                "tab-" + id, drawer.titleOf(id), id.equals(shown), () -> open(id)))
                .toList();
    }

    LogsView logs() {
        return logs;
    }

    WhyView why() {
        return why;
    }

    void openChecks() {
        open(checks.id());
    }

    /// Opens the causes of the selected item's last change.
    void askWhy() {
        forgetWhy();
        open(why.id());
    }

    /// Opens the causes of the change with this number.
    void askWhy(long change) {
        why.ask(change);
        open(why.id());
    }

    /// Opens the findings about a subject.
    void askWhy(Subject subject) {
        why.ask(subject);
        open(why.id());
    }

    /// Lets *Why?* follow the selection again.
    void forgetWhy() {
        why.askOfSelection();
    }

    /// For a watched cluster, offers only the story, the charts and *Why?*. The other views need
    /// the brokers' internal state.
    void setWatched(boolean isWatched) {
        drawer.offer(id -> !isWatched || List.of(Drawer.STORY, "charts", why.id()).contains(id));
    }
}
