package dev.vitrine.ui.common;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.ui.theme.Styles;

import javafx.animation.Animation;
import javafx.animation.PauseTransition;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.Region;
import javafx.util.Duration;

import org.controlsfx.control.NotificationPane;

import java.util.ArrayList;
import java.util.List;

/// Short messages below the stage that disappear after some seconds. A new message replaces the
/// previous one.
public final class Notifications {
    private static final Duration TROUBLE_STAYS = Duration.seconds(8);
    private static final Duration NEWS_STAYS = Duration.seconds(3);
    private static final Duration REPORT_STAYS = Duration.seconds(12);
    private static final Duration WARNING_STAYS = Duration.seconds(30);

    /// One pane for each node that the messages cover; only one pane is visible.
    private final List<NotificationPane> panes = new ArrayList<>();

    private final NotificationPane pane;
    private final PauseTransition stay = new PauseTransition();

    /// The message of a running task; empty for none. Other messages replace it for a moment.
    private String progress = "";

    /// @param over the node that the messages cover
    public Notifications(Node over) {
        pane = cover(over);
        pane.setId("notices");
        stay.setOnFinished(event -> showProgress());
    }

    /// Wraps a node in a pane that shows the messages over it.
    public NotificationPane cover(Node over) {
        NotificationPane covered = new NotificationPane(over);
        covered.setShowFromTop(false);
        panes.add(covered);
        return covered;
    }

    /// Keeps a control at the bottom of [#pane] above the messages, so that it hides none of them.
    public void keepAbove(Node control) {
        pane.getChildrenUnmodifiable()
                .subscribe(() -> {
                    if (pane.lookup(".notification-bar") instanceof Region bar) {
                        control.translateYProperty().bind(bar.heightProperty().negate());
                    }
                });
    }

    /// Shows the progress of a running task until it ends.
    public void progress(String sentence) {
        boolean isShown = pane.isShowing() && pane.getText().equals(progress);
        progress = sentence;
        if (isShown || stay.getStatus() != Animation.Status.RUNNING) {
            showProgress();
        }
    }

    /// Shows the progress of a task that the user has just started, and replaces any current
    /// message at once.
    public void begin(String sentence) {
        stay.stop();
        progress(sentence);
    }

    /// Removes the progress message.
    public void progressEnded() {
        progress("");
    }

    /// Removes the progress message, and shows the task's error.
    public void failed(Exception failure) {
        progressEnded();
        error(String.valueOf(failure.getMessage()));
    }

    private void showProgress() {
        if (progress.isEmpty()) {
            panes.forEach(NotificationPane::hide);
        } else {
            showEverywhere("", progress);
        }
    }

    public Node pane() {
        return pane;
    }

    public void error(String sentence) {
        show(say("That did not work:"), sentence, TROUBLE_STAYS);
    }

    public void info(String sentence) {
        show("", sentence, NEWS_STAYS);
    }

    /// Shows a longer message, which stays longer than an info.
    public void report(String sentences) {
        show("", sentences, REPORT_STAYS);
    }

    /// Shows a warning about the user's own program. It stays longest, because the user may be
    /// looking at another window.
    public void warning(String sentences) {
        show(say("Attention:"), sentences, WARNING_STAYS);
    }

    private void showEverywhere(String trouble, String sentence) {
        for (NotificationPane each : panes) {
            Label sign = new Label(trouble);
            sign.getStyleClass().addAll(Styles.STRONG, "v-tone-bad");
            each.setGraphic(trouble.isEmpty() ? null : sign);
            // show(text) would wait for the bar to close, and could bring back an old text then.
            each.setText(sentence);
            each.show();
        }
    }

    /// @param trouble the prefix of an error or a warning; empty for other messages
    private void show(String trouble, String sentence, Duration stays) {
        stay.stop();
        showEverywhere(trouble, sentence);
        stay.setDuration(stays);
        stay.playFromStart();
    }

    /// The current message; empty for none.
    public String shown() {
        return pane.isShowing() ? pane.getText() : "";
    }
}
