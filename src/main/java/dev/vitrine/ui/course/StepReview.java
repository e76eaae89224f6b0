package dev.vitrine.ui.course;

import dev.vitrine.picture.playback.Film;
import dev.vitrine.picture.playback.PhaseList;
import dev.vitrine.picture.playback.Playback;
import dev.vitrine.picture.words.ShownQuestion;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.presenter.ReviewModel;
import dev.vitrine.presenter.StepPage;
import dev.vitrine.run.RunSpan;
import dev.vitrine.support.failure.Futures;
import dev.vitrine.ui.course.SeenSteps.Seen;
import dev.vitrine.ui.run.RunView;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.ArrayList;
import java.util.List;

/// *Back* and *Show that again*: shows finished steps from the recording, while the cluster stands
/// still. The player does not know of it. All methods are for the JavaFX thread.
///
/// ```text
/// step 1 ◄── Back ── step 2 ◄── Back ── the present step, or the last page
///    └─── Continue ───►  └─── Continue ───►
/// ```
///
/// In a lecture, the question of the present step stands between that step and the one before. The
/// class can vote there again.
public final class StepReview {
    private static final Logger LOG = LoggerFactory.getLogger(StepReview.class);

    /// The maximum number of the player's changes that are postponed while an earlier step is
    /// shown. Beyond it, the view returns to the current step.
    private static final int POSTPONED_MAX = 1_000;

    private record Present(StepPage page, LessonLayout.Look look) {}

    private final LessonModel model;
    private final ReviewModel controls;
    private final RunView view;
    private final Playback playback;
    private final LessonLayout layout;
    private final SeenSteps seen;
    private final List<Runnable> postponed = new ArrayList<>();

    /// The saved state of the current step; null unless an earlier step is shown.
    private @Nullable Present present;

    /// The index of the earlier step that is shown.
    private int shown;

    /// The question of the present step after another vote, until that step is shown; else null.
    private @Nullable ShownQuestion votedAgain;

    /// The film of the shown step; null until it is needed and computed.
    private @Nullable Film film;

    private boolean isReading;

    /// Counts the reads, to ignore results that arrive late.
    private int reads;

    /// Whether the film is to play as soon as it is there.
    private boolean plays;

    /// Whether the playback shows the film.
    private boolean showsFilm;

    StepReview(LessonModel model, RunView view, LessonLayout layout) {
        this.model = model;
        this.controls = model.review();
        this.view = view;
        this.playback = view.playback();
        this.layout = layout;
        this.seen = new SeenSteps(model, view);
        model.promptProperty().subscribe(this::observe);
        model.questionProperty().subscribe(this::observe);
        model.phaseProperty().subscribe(this::observe);
        model.lectureProperty()
                .subscribe((was, now) -> {
                    if (showsVote()) {
                        showPresent();
                    }
                });
        layout.setOnFrame(this::frame);
        layout.onExplore(this::showPresent);
    }

    private void observe() {
        if (present == null) {
            seen.observe();
            offerReplay();
        }
    }

    private void offerReplay() {
        RunSpan span = span();
        controls.replayableProperty().set(span != null && !span.isEmpty());
    }

    private @Nullable RunSpan span() {
        return present == null ? seen.present() : seen.get(shown).span();
    }

    /// Runs a change from the player at once. While an earlier step is shown, postpones it until
    /// the view returns to the current step.
    void runOrPostpone(Runnable change) {
        if (present == null) {
            change.run();
            return;
        }
        postponed.add(change);
        if (postponed.size() > POSTPONED_MAX) {
            showPresent();
        }
    }

    /// Discards the seen steps. Call it when the window leaves the cluster and its recording.
    void forget() {
        votedAgain = null;
        present = null;
        postponed.clear();
        seen.clear();
        stopReplay();
        showLive();
        controls.earlierProperty().set(false);
        controls.replayableProperty().set(false);
    }

    // ---- from step to step ---------------------------------------------------------------------

    /// Shows the step before the shown one. Before the first step of a lesson there is none.
    ///
    /// @return false if the recording does not have that step
    boolean goBack() {
        int index = (present == null ? seen.size() : shown) - 1;
        if (index < 0) {
            return model.isAtFirstStep();
        }
        leaveVote();
        if (present == null) {
            present = new Present(new StepPage(model), layout.look());
        }
        showEarlier(index);
        return true;
    }

    /// Handles the main button.
    ///
    /// @return true if the view moved on from an earlier step; false if the player should handle
    ///   the press
    boolean goForward() {
        if (present == null) {
            showPresent();
            seen.goOn(layout.look());
            return false;
        }
        if (shown + 1 < seen.size()) {
            showEarlier(shown + 1);
        } else {
            showPresent();
        }
        return true;
    }

    private boolean showsVote() {
        return present != null && seen.isVote(shown);
    }

    private void leaveVote() {
        ShownQuestion asked = model.questionProperty().get();
        if (showsVote() && asked != null) {
            Long number = model.selectedProperty().get();
            votedAgain = number == null ? asked.endVote() : asked.answer(number);
            seen.keepVote(layout.look());
        }
    }

    private void showNewVotes() {
        ShownQuestion asked = model.questionProperty().get();
        if (asked != null && votedAgain != null) {
            model.questionProperty().set(asked.answeredLike(votedAgain));
        }
        votedAgain = null;
    }

    private void showEarlier(int index) {
        shown = index;
        Seen step = seen.get(index);
        stopReplay();
        layout.setPast(true);
        layout.show(step.look());
        step.page().show();
        controls.earlierProperty().set(!showsVote());
        offerReplay();
        read(step.span().end(), false);
    }

    /// Ends a replay, and leaves an earlier step.
    public void showPresent() {
        leaveVote();
        stopReplay();
        showLive();
        Present back = present;
        if (back != null) {
            layout.show(back.look());
            back.page().show();
            showNewVotes();
            present = null;
            controls.earlierProperty().set(false);
            offerReplay();
            List<Runnable> changes = List.copyOf(postponed);
            postponed.clear();
            changes.forEach(Runnable::run);
        }
    }

    private void showLive() {
        if (layout.isPast()) {
            playback.goLive();
            view.renew();
            playback.followNextRecord();
            layout.setPast(false);
        }
    }

    // ---- within a step -------------------------------------------------------------------------

    /// Replays the shown step from its beginning. If the present step has played an episode, that
    /// is shown again with its phases.
    public void showAgain() {
        PhaseList played = playback.frame().phases();
        if (played == null || layout.isPast() || model.puzzle().isShown()) {
            move(0, true);
        } else {
            playback.showAgain(played.episode().id());
        }
    }

    /// Shows one moment of the shown step.
    ///
    /// @param share 0 for its beginning, 1 for its result
    public void showMoment(double share) {
        move(share, false);
    }

    private void move(double share, boolean goesOn) {
        RunSpan span = span();
        if (span == null || span.isEmpty() || model.diagnosis().isHidden()) {
            return;
        }
        plays = goesOn;
        controls.shareProperty().set(share);
        layout.setPast(true);
        if (film != null) {
            showFilm(film);
        } else if (!isReading) {
            read(span, true);
        }
    }

    private void stopReplay() {
        reads++;
        film = null;
        isReading = false;
        showsFilm = false;
        controls.shareProperty().set(1);
    }

    /// Reads a span from the recording in the background.
    ///
    /// @param isWhole true to prepare a replay; false to show only the span's result
    private void read(RunSpan span, boolean isWhole) {
        int mine = ++reads;
        isReading = isWhole;
        Futures.whenDone(
                playback.filmOf(span),
                (read, failure) -> {
                    if (mine != reads) {
                        return;
                    }
                    isReading = false;
                    if (read == null) {
                        LOG.warn("A step could not be read from the recording", failure);
                        showPresent();
                        // From now on Back plays the lesson again.
                        forget();
                    } else if (isWhole) {
                        film = read;
                        showFilm(read);
                    } else {
                        playback.show(read, 1, false);
                    }
                });
    }

    private void showFilm(Film step) {
        showsFilm = true;
        playback.show(step, controls.shareProperty().get(), plays);
    }

    /// Moves the slider with the film. After its end, the present step shows the present again.
    private void frame() {
        if (showsFilm) {
            controls.shareProperty().set(playback.share());
            showsFilm = playback.share() < 1 || present != null;
            if (!showsFilm) {
                showLive();
            }
        }
    }
}
