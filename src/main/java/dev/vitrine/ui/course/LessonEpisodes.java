package dev.vitrine.ui.course;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Term;
import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.picture.motion.episode.EpisodePlayer;
import dev.vitrine.picture.scene.StageOptions;
import dev.vitrine.ui.model.LessonModel;
import dev.vitrine.ui.run.RunView;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Decides which episodes the lesson view plays, and what its caption says about them.
public final class LessonEpisodes {

    /// The width that the row of phases takes from the caption, and the mean width of a character
    /// in the caption. In pixels.
    private static final double ROW_WIDTH = 520;

    private static final double LETTER_WIDTH = 7;

    private final LessonModel model;
    private final RunView view;
    private final EpisodePlayer player;

    LessonEpisodes(LessonModel model, RunView view) {
        this.model = model;
        this.view = view;
        this.player = view.travel().episodes();
        model.stepProperty().subscribe(player::forgetLast);
        model.chapterProperty().subscribe(player::forgetLast);
        // Skip the episode when the lesson continues or a puzzle gets its verdict. Both refer to
        // the current state.
        model.promptProperty()
                .subscribe(() -> {
                    if (player.isReplay()) {
                        player.skip();
                    }
                });
        model.puzzle().verdictProperty().subscribe(player::skip);
    }

    EpisodePlayer player() {
        return player;
    }

    /// The cluster's newest snapshot, even while the picture lags behind.
    Snapshot newest() {
        return view.model().snapshot();
    }

    void hold(boolean isHeld) {
        view.holdEpisodes(isHeld);
    }

    /// Whether the view plays this episode. A lesson plays the episodes that its steps cause, once
    /// it has explained their terms. A challenge plays none, because only its result matters.
    public boolean plays(Episode episode) {
        Lesson lesson = model.lessonProperty().get();
        boolean isSettingUp =
                model.phaseProperty().get() == LessonModel.Phase.RUNNING
                        && model.stepProperty().get() == 0;
        if (lesson == null
                || lesson.isChallenge()
                || isSettingUp
                || model.diagnosis().isHidden()
                || model.puzzle().hasVerdict()) {
            return false;
        }
        Set<Term> known =
                model.puzzle().isShown()
                        ? StageOptions.termsOfPuzzle(lesson)
                        : model.termsProperty().get();
        if (episode.kind() != Episode.Kind.REBALANCE) {
            return known == null || known.contains(Term.LEADER);
        }
        return (known == null || known.contains(Term.CONSUMER_GROUP)) && hasSeveralMembers(episode);
    }

    /// Whether the group has several members, now or in the shown snapshot. A single consumer
    /// shares no partitions, so its rebalances are not worth showing.
    private boolean hasSeveralMembers(Episode episode) {
        GroupView group = newest().group(episode.group());
        GroupView before = player.shown().snapshot().group(episode.group());
        return Stream.of(group, before).anyMatch(each -> each != null && each.members().size() > 1);
    }

    /// The caption of the shown phase. It includes the second sentence only if that fits in `width`
    /// pixels.
    Optional<String> caption(double width) {
        Set<Term> known = model.termsProperty().get();
        return player.text()
                .map(text -> {
                    String first = say(model.names().in(text.text()));
                    String both =
                            (first
                                            + " "
                                            + say(
                                                    model.names()
                                                            .in(
                                                                    known == null
                                                                                    || known
                                                                                            .contains(
                                                                                                    Term
                                                                                                            .CONSUMER_GROUP)
                                                                            ? text.moreWithAside()
                                                                            : text.more())))
                                    .strip();
                    return both.length() * LETTER_WIDTH + ROW_WIDTH <= width ? both : first;
                });
    }
}
