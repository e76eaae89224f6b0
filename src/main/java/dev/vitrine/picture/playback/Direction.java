package dev.vitrine.picture.playback;

import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.engine.event.Event;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Pace;
import dev.vitrine.lesson.RecordOffset;
import dev.vitrine.lesson.ShownNames;
import dev.vitrine.lesson.Term;

import org.jspecify.annotations.Nullable;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;

/// What the screen and the author want from a playback.
///
/// @param playsEpisodes false while nobody should wait for phases
/// @param known the terms that the viewer knows; null for all
/// @param pace the pace of a script's step; null in free play
/// @param names the names on the cards
/// @param slowdown how many times longer records travel; 0 if they do not travel
/// @param start null unless free play has just started a cluster
/// @param followed the record whose way a clip shows at its end; null for none
public record Direction(
        Screen screen,
        boolean playsEpisodes,
        @Nullable Set<Term> known,
        @Nullable Pace pace,
        ShownNames names,
        int slowdown,
        @Nullable Start start,
        @Nullable RecordOffset followed) {
    /// A direction that follows no record.
    public Direction(
            Screen screen,
            boolean playsEpisodes,
            @Nullable Set<Term> known,
            @Nullable Pace pace,
            ShownNames names,
            int slowdown,
            @Nullable Start start) {
        this(screen, playsEpisodes, known, pace, names, slowdown, start, null);
    }

    /// Shows each state as it is.
    public static final Direction NONE =
            new Direction(Screen.NONE, false, null, null, ShownNames.NONE, 0, null);

    public static final Direction FREE_PLAY =
            new Direction(Screen.FREE_PLAY, true, null, null, ShownNames.NONE, 1, null);

    /// A client that starts after this number of events does not belong to the cluster's start.
    private static final long START_EVENTS_MAX = 10_000;

    /// Where the frames are shown. That decides what the narrator says between two episodes.
    public enum Screen {
        /// Nothing is said.
        NONE,
        /// All news and findings.
        FREE_PLAY,
        /// The step of a lesson, a challenge or a puzzle. Its own text stands.
        STEP,
        /// The controls after a lesson: the news and findings whose terms are known.
        TRIAL,
        /// The first screen: what has become of the brokers and the orders.
        WELCOME;

        /// Whether this is the lesson view.
        boolean isOfLesson() {
            return this != NONE && this != FREE_PLAY;
        }
    }

    /// The start of a cluster in free play.
    ///
    /// @param filledAtMs when its topics and clients were there, in the cluster's time
    /// @param about describes the cluster until something happens; empty for nothing
    /// @param hint suggests a first action
    /// @param isEmpty whether it has started without topics
    public record Start(long filledAtMs, String about, String hint, boolean isEmpty) {}

    /// The direction of a lesson's step.
    ///
    /// @param index of the step, from 0 through all chapters
    public static Direction ofStep(Lesson lesson, int index) {
        List<Lesson.Step> steps = lesson.allSteps();
        Set<Term> known = null;
        if (lesson.knows() != null) {
            known = EnumSet.allOf(Term.class);
            known.retainAll(lesson.knows());
            for (Lesson.Step each : steps.subList(0, index + 1)) {
                known.addAll(each.guidance().introduces());
            }
        }
        return new Direction(
                Screen.STEP,
                true,
                known,
                paceOf(lesson, steps.get(index)),
                lesson.names(),
                1,
                null,
                steps.get(index).guidance().followed());
    }

    /// The direction of a recorded run's page or film. The run's first client ends its start.
    public static Direction ofRun(Recording run) {
        LongStream.Builder startsMs = LongStream.builder();
        run.events(
                0,
                Math.min(run.size(), START_EVENTS_MAX),
                event -> {
                    if (event instanceof Event.ClientStarted) {
                        startsMs.add(event.atMs());
                    }
                });
        Start start = new Start(startsMs.build().min().orElse(Long.MIN_VALUE), "", "", false);
        return new Direction(Screen.FREE_PLAY, true, null, null, ShownNames.NONE, 1, start);
    }

    /// A student runs the test of a challenge many times, so it is quick unless its step says more.
    public static Pace paceOf(Lesson lesson, Lesson.@Nullable Step step) {
        Pace pace = step == null ? Pace.USUAL : step.guidance().pace();
        return pace == Pace.USUAL && lesson.isChallenge() ? Pace.QUICK : pace;
    }

    /// A copy for a film, which plays its episodes and waits for nobody.
    Direction inFilm() {
        return new Direction(
                screen,
                true,
                known,
                pace == Pace.WAIT ? Pace.SLOW : pace,
                names,
                Math.min(1, slowdown),
                start,
                followed);
    }

    /// A copy in which no record travels.
    public Direction withoutTravel() {
        return new Direction(screen, playsEpisodes, known, pace, names, 0, start, followed);
    }

    boolean isOfLesson() {
        return screen.isOfLesson();
    }

    boolean knows(Term term) {
        return known == null || known.contains(term);
    }
}
