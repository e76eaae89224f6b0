package dev.vitrine.ui.panel;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.export.film.FilmKind;
import dev.vitrine.export.film.FilmPlan;
import dev.vitrine.export.film.RunPart;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.ui.draw.SafeControls;
import dev.vitrine.ui.theme.Fxml;
import dev.vitrine.ui.theme.Styles;

import javafx.fxml.FXML;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.ProgressBar;
import javafx.util.StringConverter;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/// Chooses the span of the run that is exported as pictures or as a web page, and shows the
/// progress.
@SuppressWarnings("NullAway.Init")
public final class FilmBar extends ResponsiveRow {
    private static final long LATELY_MS = 10_000;

    private static final List<Integer> PER_SECOND = List.of(1, 2, 5, 10, 20);
    private static final int PER_SECOND_FIRST = 5;

    /// The width for each height of exported pictures, in pixels.
    private static final Map<Integer, Integer> WIDTHS = Map.of(540, 960, 720, 1_280, 1_080, 1_920);

    private static final int HEIGHT_FIRST = 720;

    @FXML private Button from;
    @FXML private Label span;
    @FXML private Button to;
    @FXML private Button lately;
    @FXML private ComboBox<FilmKind> kind;
    @FXML private ComboBox<Integer> perSecond;
    @FXML private ComboBox<Integer> size;
    @FXML private Label count;
    @FXML private CheckBox contents;
    @FXML private Label about;
    @FXML private Button save;
    @FXML private Button close;
    @FXML private Label making;
    @FXML private ProgressBar progress;
    @FXML private Button stop;
    private final TimeBar time;
    private final Consumer<FilmPlan> onSave;
    private final Consumer<RunPart> onShare;
    private final Runnable onStop;

    /// The controls for the export's options; empty until the bar is first opened.
    private List<Node> form = List.of();

    private boolean isPage;
    private long fromMs;
    private long toMs;

    /// @param time its slider sets the start and the end
    /// @param onSave starts an export of pictures
    /// @param onShare starts the export of a web page
    /// @param onStop stops the export
    public FilmBar(
            TimeBar time, Consumer<FilmPlan> onSave, Consumer<RunPart> onShare, Runnable onStop) {
        this.onShare = onShare;
        this.time = time;
        this.onSave = onSave;
        this.onStop = onStop;
        setId("film");
        PanelParts.show(this, false);
        time.onAnotherRun(this::lately);
    }

    private void load() {
        Fxml.load("film-bar.fxml", this);
        form = List.copyOf(getChildren());
        offer(kind, List.of(FilmKind.values()), FilmKind.GIF, FilmKind::text);
        offer(perSecond, PER_SECOND, PER_SECOND_FIRST, each -> say("%s a second", each));
        List<Integer> heights = WIDTHS.keySet().stream().sorted().toList();
        offer(size, heights, HEIGHT_FIRST, each -> WIDTHS.get(each) + " × " + each);
        from.setOnAction(event -> choose(here(), Math.max(here(), toMs)));
        to.setOnAction(event -> choose(Math.min(fromMs, here()), here()));
        lately.setOnAction(event -> lately());
        close.setOnAction(event -> close());
        contents.setOnAction(event -> show());
        save.setOnAction(event -> save());
        stop.setOnAction(event -> onStop.run());
        setSteps(
                List.of(
                        tight -> PanelParts.show(lately, !tight),
                        tight -> PanelParts.show(size, !tight && !isPage),
                        tight -> PanelParts.show(count, !tight && !isPage),
                        tight -> PanelParts.show(perSecond, !tight && !isPage),
                        tight -> PanelParts.show(span, !tight)));
    }

    private <T> void offer(ComboBox<T> field, List<T> choices, T first, Function<T, String> text) {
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
        SafeControls.keepValue(field);
        field.setOnAction(event -> show());
    }

    /// Opens the bar for exporting pictures, with the ten seconds before the shown moment selected.
    public void open() {
        open(false);
        lately();
    }

    private void open(boolean forPage) {
        if (form.isEmpty()) {
            load();
        }
        isPage = forPage;
        List.of(kind, perSecond, size, count).forEach(each -> PanelParts.show(each, !isPage));
        List.of(contents, about).forEach(each -> PanelParts.show(each, isPage));
        PanelParts.show(this, true);
        fit();
    }

    /// Opens the bar for exporting a web page, with the whole run selected.
    public void openForPage() {
        open(true);
        choose(time.state().firstMs(), time.state().lastMs());
    }

    private RunPart part() {
        return new RunPart(fromMs, toMs, contents.isSelected());
    }

    private void save() {
        if (isPage) {
            onShare.accept(part());
        } else {
            onSave.accept(plan());
        }
    }

    /// Closes the bar, unless it shows the progress of an export.
    public void close() {
        if (!getChildren().contains(stop)) {
            PanelParts.show(this, false);
            time.markSpan(0, 0);
        }
    }

    private long here() {
        return time.state().shownMs();
    }

    private void lately() {
        choose(Math.max(time.state().firstMs(), here() - LATELY_MS), here());
    }

    private void choose(long fromMs, long toMs) {
        this.fromMs = fromMs;
        this.toMs = toMs;
        show();
    }

    private FilmPlan plan() {
        int high = size.getValue();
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
                        tooMany ? "%s: too many" : "%s or more",
                        say("%s {picture|pictures}", NumberFormats.grouped(pictures))));
        count.getStyleClass().setAll("label", tooMany ? "v-tone-bad" : Styles.MUTED);
        about.setText(part().isTooLong() ? RunPart.tooLongMessage() : part().aboutContents());
        about.getStyleClass().setAll("label", part().isTooLong() ? "v-tone-bad" : Styles.MUTED);
        time.markSpan(fromMs, toMs);
        fit();
    }

    /// Updates the texts that contain values, after a change of language.
    public void renew() {
        if (!form.isEmpty()) {
            List.of(kind, perSecond, size).forEach(FilmBar::renew);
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

    /// Shows the options again after an export has ended.
    public void showForm() {
        getChildren().setAll(form);
        show();
    }
}
