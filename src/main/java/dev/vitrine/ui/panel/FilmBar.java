package dev.vitrine.ui.panel;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.ui.draw.NumberFormats;
import dev.vitrine.ui.film.FilmKind;
import dev.vitrine.ui.film.FilmPlan;
import dev.vitrine.ui.theme.Styles;

import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.ProgressBar;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.Region;
import javafx.util.StringConverter;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/// Chooses the span of the run that is exported as pictures, and shows the progress.
public final class FilmBar extends ResponsiveRow implements HiddenParts {
    private static final long LATELY_MS = 10_000;
    private static final double GAP = 6;
    private static final double PROGRESS_WIDTH = 240;

    private static final List<Integer> PER_SECOND = List.of(1, 2, 5, 10, 20);
    private static final int PER_SECOND_FIRST = 5;

    /// Heights of pictures with their widths.
    private static final Map<Integer, Integer> WIDTHS = Map.of(540, 960, 720, 1_280, 1_080, 1_920);

    private static final int HEIGHT_FIRST = 720;

    private final TimeBar time;
    private final Label span = new Label();
    private final Label count = new Label();
    private final ComboBox<FilmKind> kind;
    private final ComboBox<Integer> perSecond;
    private final ComboBox<Integer> height;
    private final List<Node> form;
    private final ProgressBar progress = new ProgressBar();
    private final Label making = new Label();
    private final Button stop = new Button(say("Stop"));
    private long fromMs;
    private long toMs;

    /// @param time its slider sets the start and the end
    /// @param film starts an export
    /// @param stop stops the export
    public FilmBar(TimeBar time, Consumer<FilmPlan> film, Runnable stop) {
        this.time = time;
        setId("film");
        getStyleClass().add("v-time");
        setAlignment(Pos.CENTER_LEFT);
        setSpacing(GAP);
        setVisible(false);
        managedProperty().bind(visibleProperty());
        span.setId("film-span");
        span.getStyleClass().add(Styles.MONO);
        span.setMinWidth(USE_PREF_SIZE);
        count.setId("film-count");
        count.setMinWidth(USE_PREF_SIZE);
        kind =
                choice(
                        "kind",
                        say("File format"),
                        List.of(FilmKind.values()),
                        FilmKind.GIF,
                        FilmKind::text);
        perSecond =
                choice(
                        "pace",
                        say("Pictures per second"),
                        PER_SECOND,
                        PER_SECOND_FIRST,
                        each -> say("%s a second", each));
        height =
                choice(
                        "size",
                        say("Size of each picture in pixels"),
                        WIDTHS.keySet().stream().sorted().toList(),
                        HEIGHT_FIRST,
                        each -> WIDTHS.get(each) + " × " + each);
        Button save =
                button(
                        "save",
                        say("Save…"),
                        say("Make the pictures and save them"),
                        () -> film.accept(plan()));
        save.getStyleClass().add(Styles.PRIMARY);
        Button close =
                PanelParts.iconButton(PanelIcon.CROSS, say("Close without saving"), this::close);
        close.setId("film-close");
        Button lately =
                button(
                        "lately",
                        say("Last 10 s"),
                        say("The ten seconds before the moment that is shown"),
                        this::lately);
        form =
                List.of(
                        button(
                                "from",
                                say("From here"),
                                say("Start with the moment that is shown"),
                                () -> choose(here(), Math.max(here(), toMs))),
                        span,
                        button(
                                "to",
                                say("To here"),
                                say("End with the moment that is shown"),
                                () -> choose(Math.min(fromMs, here()), here())),
                        lately,
                        kind,
                        perSecond,
                        height,
                        count,
                        PanelParts.gap(),
                        save,
                        close);
        progress.setPrefWidth(PROGRESS_WIDTH);
        this.stop.setId("film-stop");
        this.stop.setOnAction(event -> stop.run());
        getChildren().setAll(form);
        setSteps(List.of(tight -> show(lately, !tight), tight -> show(height, !tight)));
        time.onAnotherRun(this::lately);
    }

    private static void show(Node node, boolean visible) {
        node.setVisible(visible);
        node.setManaged(visible);
    }

    private static Button button(String name, String text, String tip, Runnable action) {
        Button button = new Button(text);
        button.setId("film-" + name);
        button.setTooltip(new Tooltip(tip));
        button.setMinWidth(Region.USE_PREF_SIZE);
        button.setOnAction(event -> action.run());
        return button;
    }

    private <T> ComboBox<T> choice(
            String name, String tip, List<T> choices, T first, Function<T, String> text) {
        ComboBox<T> field = new ComboBox<>();
        field.setId("film-" + name);
        field.setTooltip(new Tooltip(tip));
        field.setAccessibleText(tip);
        field.setConverter(
                new StringConverter<>() {
                    @Override
                    public String toString(@Nullable T each) {
                        return each == null ? "" : text.apply(each);
                    }

                    @Override
                    public T fromString(String typed) {
                        throw new UnsupportedOperationException("this field is not editable");
                    }
                });
        field.getItems().setAll(choices);
        field.setValue(first);
        field.setMinWidth(USE_PREF_SIZE);
        field.setOnAction(event -> show());
        return field;
    }

    /// Opens with the last ten seconds.
    public void open() {
        setVisible(true);
        lately();
    }

    private void close() {
        setVisible(false);
        time.markSpan(0, 0);
    }

    private long here() {
        return time.state().shownMs();
    }

    private void lately() {
        choose(Math.max(time.state().firstMs(), here() - LATELY_MS), here());
    }

    private void choose(long from, long to) {
        fromMs = from;
        toMs = to;
        show();
    }

    private FilmPlan plan() {
        int high = height.getValue();
        return new FilmPlan(
                fromMs,
                toMs,
                perSecond.getValue(),
                kind.getValue(),
                WIDTHS.getOrDefault(high, high),
                high);
    }

    private void show() {
        if (!isVisible()) {
            return;
        }
        long first = time.state().firstMs();
        span.setText(
                NumberFormats.minutes(fromMs - first, 1)
                        + " – "
                        + NumberFormats.minutes(toMs - first, 1));
        FilmPlan plan = plan();
        long pictures = plan.pictures();
        boolean tooMany = plan.rejection().isPresent();
        count.setText(
                say(
                        tooMany ? "%s: too many" : "%s",
                        say("%s {picture|pictures}", NumberFormats.grouped(pictures))));
        count.getStyleClass().setAll("label", tooMany ? "v-tone-bad" : Styles.MUTED);
        time.markSpan(fromMs, toMs);
        fit();
    }

    @Override
    public List<Node> hiddenParts() {
        return form;
    }

    /// Shows all texts with values again, in another language.
    public void renew() {
        for (ComboBox<?> choice : List.of(kind, perSecond, height)) {
            renew(choice);
        }
        if (isVisible() && !getChildren().contains(stop)) {
            show();
        }
    }

    private static <T> void renew(ComboBox<T> choice) {
        T chosen = choice.getValue();
        choice.setValue(null);
        choice.setValue(chosen);
    }

    /// Shows the progress of an export.
    public void show(int made, long all) {
        making.setText(say("Picture %s of %s", made + 1, all));
        progress.setProgress((double) made / all);
        if (!getChildren().contains(stop)) {
            getChildren().setAll(making, progress, stop);
        }
    }

    /// The export has ended.
    public void showForm() {
        getChildren().setAll(form);
        show();
    }
}
