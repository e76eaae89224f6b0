package dev.vitrine.ui.catalogue;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.file.AnswerSheet;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.CardPicture;
import dev.vitrine.presenter.Catalogue.Entry;
import dev.vitrine.presenter.Catalogue.Progress;
import dev.vitrine.ui.draw.DrawingView;
import dev.vitrine.ui.panel.PanelParts;
import dev.vitrine.ui.panel.PanelStyles;
import dev.vitrine.ui.theme.PanelIcon;

import javafx.geometry.Insets;
import javafx.geometry.Pos;
import javafx.geometry.Side;
import javafx.scene.control.Button;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Label;
import javafx.scene.control.MenuItem;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The card of one lesson: its picture, its titles and the user's progress. The whole card is a
/// button that starts the lesson, or resumes it where the user left it. Without a picture, the card
/// shows the summary. For an unreadable lesson, it shows the error.
final class LessonCard extends StackPane {
    private static final List<String> LEVELS = List.of("first steps", "basics", "advanced");

    private final Entry entry;
    private final LessonAccess access;
    private final Button start = new Button();
    private final Button more = new Button("…");
    private final StackPane top = new StackPane();
    private @Nullable DrawingView picture;
    private boolean wantsPicture;
    private final List<AnswerSheet.Entry> answers;
    private Theme theme = Theme.DARK;
    private double resolution = 1;

    /// @param isNext whether it is the next lesson to do
    /// @param answers the user's first answers in this lesson
    LessonCard(Entry entry, boolean isNext, List<AnswerSheet.Entry> answers, LessonAccess access) {
        this.entry = entry;
        this.access = access;
        this.answers = answers;
        getStyleClass().add("v-lesson-card");
        if (isNext) {
            getStyleClass().add("v-next");
        }
        Label title = PanelParts.text(entry.title(), "v-card-title");
        Label subtitle = PanelParts.text(entry.subtitle(), "v-card-subtitle");
        subtitle.setMaxHeight(Double.MAX_VALUE);
        VBox.setVgrow(subtitle, Priority.ALWAYS);
        Label state = PanelParts.text(state(isNext), "v-card-state");
        if (entry.progress().done() && !canResume() && isReadable()) {
            state.setGraphic(PanelIcon.TICK.node());
            getStyleClass().add("v-done");
        }
        top.getStyleClass().add("v-card-top");
        wantsPicture = isReadable();
        if (!isReadable() || !access.hasPicture().test(entry.file())) {
            top.getChildren().add(inPlaceOfPicture());
        }
        VBox face = new VBox(top, title, subtitle, state);
        face.setMouseTransparent(true);

        start.setId("lesson-" + entry.id());
        start.getStyleClass().add("v-card");
        start.setMaxSize(Double.MAX_VALUE, Double.MAX_VALUE);
        start.setAccessibleText(joined(", ", entry.title(), entry.subtitle(), level(), progress()));
        start.setAccessibleHelp(about());
        start.setOnAction(event -> access.goOn().accept(entry.file()));
        getChildren().addAll(start, face);
        if (isReadable() && !entry.isExercise()) {
            addMenu();
        }
    }

    private boolean isReadable() {
        return entry.trouble().isEmpty();
    }

    /// Whether the user left the lesson after its first step, so that it can be resumed.
    private boolean canResume() {
        return entry.progress().step() > 1;
    }

    private Label inPlaceOfPicture() {
        Label text = PanelParts.text(entry.summary(), "v-card-summary");
        if (!isReadable()) {
            text.setText(entry.trouble());
            text.setId("lesson-trouble");
            getStyleClass().add("v-unreadable");
        }
        StackPane.setAlignment(text, Pos.TOP_LEFT);
        return text;
    }

    private void addMenu() {
        more.setId("more-" + entry.id());
        more.getStyleClass().addAll(PanelStyles.QUIET, "v-card-more");
        more.setAccessibleText(say("More for “%s”", entry.title()));
        more.setOnAction(event -> menu().show(more, Side.BOTTOM, 0, 0));
        start.setOnContextMenuRequested(event -> more.fire());
        StackPane.setAlignment(more, Pos.BOTTOM_RIGHT);
        StackPane.setMargin(more, new Insets(0, 4, 4, 0));
        getChildren().add(more);
    }

    /// Created when it is first needed, because a menu is a window.
    private ContextMenu menu() {
        if (more.getContextMenu() == null) {
            MenuItem again =
                    new MenuItem(
                            canResume() || entry.progress().isUnderWay()
                                    ? say("Start again")
                                    : say("Start the lesson"));
            again.setId("start-" + entry.id());
            again.setOnAction(event -> access.start(entry));
            MenuItem copy = new MenuItem(say("Copy this lesson…"));
            copy.setId("copy-lesson");
            copy.setOnAction(event -> access.copy().accept(entry.file()));
            MenuItem edit = new MenuItem(say("Edit this lesson"));
            edit.setId("edit-lesson");
            edit.setVisible(access.canEdit().test(entry.file()));
            edit.setOnAction(event -> access.edit().accept(entry.file()));
            more.setContextMenu(new ContextMenu(again, edit, copy));
        }
        return more.getContextMenu();
    }

    private String state(boolean isNext) {
        if (!isReadable()) {
            return say("Read it again");
        }
        return entry.progress().isBegun() ? progress() : isNext ? say("next") : minutes();
    }

    private String progress() {
        Progress progress = entry.progress();
        if (!isReadable()) {
            return say("cannot be read");
        }
        if (progress.isUnderWay() && entry.isPuzzle()) {
            return say("broken, not yet prevented");
        }
        if (progress.isUnderWay() && entry.isExercise()) {
            return say("%s of %s tests passed", progress.chapter(), progress.chapters());
        }
        if (canResume() || (progress.isUnderWay() && progress.step() > 0)) {
            return say("step %d of %d", progress.step(), progress.steps());
        }
        if (progress.isUnderWay()) {
            return say("chapter %d of %d", progress.chapter(), progress.chapters());
        }
        return progress.done() ? say("done") : say("not started");
    }

    private String minutes() {
        return entry.minutes() == 0 ? "" : say("%d minutes", entry.minutes());
    }

    private String level() {
        return switch (LEVELS.indexOf(entry.level())) {
            case 0 -> say("First steps");
            case 1 -> say("Basics");
            case 2 -> say("Advanced");
            default -> entry.level();
        };
    }

    private static String joined(String separator, String... parts) {
        return Stream.of(parts)
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(separator));
    }

    Entry entry() {
        return entry;
    }

    /// The lesson's summary, or the reason why it cannot be read.
    String about() {
        return isReadable() ? entry.summary() : entry.trouble();
    }

    /// One line with the lesson's level, its duration, the score of the user's first answers, and
    /// its tags.
    String details() {
        long right = answers.stream().filter(AnswerSheet.Entry::isRight).count();
        String first =
                entry.progress().done() && !answers.isEmpty()
                        ? say("%d of %d right at the first try", right, answers.size())
                        : "";
        return joined(" · ", level(), minutes(), first, String.join(", ", entry.tags()));
    }

    void focus() {
        start.requestFocus();
    }

    /// Requests the picture. Only the first call has an effect.
    void loadPicture() {
        if (wantsPicture) {
            wantsPicture = false;
            access.pictures().read(entry.file(), () -> getScene() != null, this::show);
        }
    }

    private void show(CardPicture recorded) {
        DrawingView view = new DrawingView(recorded);
        view.setId("picture-" + entry.id());
        view.setFocusTraversable(false);
        view.setMinSize(0, 0);
        view.setPrefSize(0, 0);
        view.show(recorded.snapshot(), recorded.snapshot().atMs());
        picture = view;
        applyTheme(theme, resolution);
        top.getChildren().setAll(view);
    }

    /// @param factor window pixels per pixel of this card
    void applyTheme(Theme now, double factor) {
        theme = now;
        resolution = factor;
        if (picture != null) {
            picture.setTheme(now);
            picture.setResolution(factor);
        }
    }
}
