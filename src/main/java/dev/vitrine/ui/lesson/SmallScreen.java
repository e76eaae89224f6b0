package dev.vitrine.ui.lesson;

import dev.vitrine.lesson.file.Glossary;
import dev.vitrine.picture.words.ShownQuestion;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.presenter.LessonModel.Phase;
import dev.vitrine.presenter.TrialModel;
import dev.vitrine.run.player.Turn;

import org.jspecify.annotations.Nullable;

import java.util.function.Supplier;

/// Computes the room that a wide [LessonView] leaves for its stage, without building the view. On
/// the JavaFX thread.
///
/// The strip below the stage has a fixed height, unless its content does not fit into it. Only such
/// content is laid out, by a [StripGauge].
public final class SmallScreen {
    /// In pixels, as the style sheet makes it.
    private static final double BARS_HEIGHT = 58;

    /// The size of the screen in pixels: a small laptop, or a projector.
    public static final int WIDTH = 1_280;

    public static final int HEIGHT = 720;

    /// The lines that fit into the strip of a step with its smallest font, with the answers or the
    /// line of *Back*.
    private static final int LINES_MAX = 6;

    /// The letters that fit into a line of text, and into an answer of one line.
    private static final int LINE_LETTERS = 95;

    private static final int ANSWER_LETTERS = 45;

    /// The letters that fit into the suggestion after the last step, and onto its buttons together.
    private static final int SUGGESTION_LETTERS = 120;

    private static final int BUTTONS_MAX = 2;
    private static final int BUTTON_LETTERS = 28;

    private final LessonModel model;
    private final boolean hasSides;
    private final Supplier<Glossary> glossary;

    /// Null until it is needed.
    private @Nullable StripGauge gauge;

    /// @param hasSides whether the stage shows two clusters
    /// @param glossary is read only if a strip has to be laid out
    public SmallScreen(LessonModel model, boolean hasSides, Supplier<Glossary> glossary) {
        this.glossary = glossary;
        this.model = model;
        this.hasSides = hasSides;
    }

    /// The room for the present state of the model. On the last pages the view scales the whole
    /// stage down further, and the result leaves that out.
    public StageRoom stage(LessonView.Room detail) {
        boolean isLecture = model.lectureProperty().get();
        return StageRoom.of(
                WIDTH - (isChallenge() ? SettingChoices.WIDTH : 0),
                HEIGHT - (isLecture ? 0 : BARS_HEIGHT) - stripHeight(),
                hasSides,
                LessonView.scaleMin(isLecture),
                detail);
    }

    private boolean isChallenge() {
        return model.challenge().challenge() != null;
    }

    private double stripHeight() {
        double usual = Math.floor(HEIGHT * LessonView.stripShare(model, false));
        if (isChallenge()) {
            return gauge().ofChallenge();
        } else if (model.phaseProperty().get() != Phase.FINISHED) {
            return isStepShort() ? usual : gauge().ofStep(usual);
        }
        return !model.trial().isShown() || isSuggestionShort() ? usual : gauge().ofTrial(usual);
    }

    private StripGauge gauge() {
        if (gauge == null) {
            model.glossaryProperty().set(glossary.get());
            gauge = new StripGauge(model, WIDTH, HEIGHT);
        }
        return gauge;
    }

    private boolean isStepShort() {
        if (!model.references().outputsProperty().get().isEmpty()) {
            return false;
        }
        ShownQuestion asked = model.questionProperty().get();
        Turn turn = model.turnProperty().get();
        String explanation = model.explanationProperty().get();
        int lines =
                lines(
                        explanation.isEmpty() ? model.narrationProperty().get() : explanation,
                        LINE_LETTERS);
        lines += turn == null ? 0 : lines(turn.text(), LINE_LETTERS);
        int bottom = 2;
        if (asked != null && asked.right() != null) {
            lines += lines(asked.verdict(), LINE_LETTERS);
        } else if (asked != null && asked.waits() && turn == null) {
            lines += lines(asked.text(), LINE_LETTERS);
            bottom =
                    Math.max(
                            bottom,
                            asked.choices().stream()
                                    .mapToInt(each -> lines(each.text(), ANSWER_LETTERS))
                                    .sum());
        }
        return lines + bottom <= LINES_MAX;
    }

    private static int lines(String text, int letters) {
        return Math.ceilDiv(text.length(), letters);
    }

    private boolean isSuggestionShort() {
        TrialModel.Offer offer = model.trial().offerProperty().get();
        return offer.text().length() <= SUGGESTION_LETTERS
                && offer.controls().size() <= BUTTONS_MAX
                && offer.controls().stream().mapToInt(each -> each.button().length()).sum()
                        <= BUTTON_LETTERS
                && offer.controls().stream()
                        .allMatch(each -> each.fields().isEmpty() && each.slider().isEmpty());
    }
}
