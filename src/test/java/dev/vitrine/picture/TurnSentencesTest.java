package dev.vitrine.picture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Event.ClientKind;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.lesson.ShownNames;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.projection.Projector;
import dev.vitrine.picture.scene.StageAnswers;
import dev.vitrine.picture.scene.StageOptions;
import dev.vitrine.picture.scene.TurnControl;
import dev.vitrine.support.text.BackToEnglish;
import dev.vitrine.support.text.Texts;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/// The sentence of a turn names its buttons in quotes, with the words that are on them.
@ExtendWith(BackToEnglish.class)
final class TurnSentencesTest {
    private static final LessonLibrary LESSONS =
            new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);
    private static final Pattern QUOTED = Pattern.compile("[\"„«]\\s*([^\"“»]+?)\\s*[\"“»]");

    static List<String> languages() {
        return LESSONS.languages();
    }

    @ParameterizedTest
    @MethodSource("languages")
    @Tag("slow")
    void sentenceNamesTheButtonsOfItsTurn(String language) {
        LessonLibrary library = LESSONS.in(language);
        Texts.use(library.phrases());
        List<String> wrong = new ArrayList<>();
        int turns = 0;
        for (Path file : library.files()) {
            Lesson lesson = library.read(file);
            // The stage of free play has menus in place of the buttons of a turn.
            if (lesson.wording().isFreePlay()) {
                continue;
            }
            Projector clients = new Projector();
            Lesson.Clients first = lesson.topology().clients();
            first.producers().forEach(start -> run(start, clients));
            first.consumers().forEach(start -> run(start, clients));
            for (Step step : steps(lesson)) {
                if (step.guidance().isStudentsTurn()) {
                    turns++;
                    String sentence = step.guidance().turn();
                    Set<String> buttons = buttons(step, lesson.names(), clients);
                    if (!quoted(sentence).equals(buttons)) {
                        wrong.add(lesson.id() + ": " + sentence + " But it has " + buttons);
                    }
                } else {
                    step.actions().forEach(action -> run(action, clients));
                }
            }
        }
        assertThat(turns).isPositive();
        assertThat(wrong).isEmpty();
    }

    private static List<Step> steps(Lesson lesson) {
        return lesson.chapters().stream().flatMap(chapter -> chapter.steps().stream()).toList();
    }

    private static Set<String> quoted(String sentence) {
        return new TreeSet<>(QUOTED.matcher(sentence).results().map(at -> at.group(1)).toList());
    }

    private static boolean isCleanStop(Action action) {
        return TurnControl.fault(action) instanceof Fault.Stop;
    }

    /// Runs the actions, and collects the words on their buttons. The buttons on a broker's card
    /// have only signs.
    private static Set<String> buttons(Step step, ShownNames names, Projector clients) {
        Set<String> words = new TreeSet<>();
        for (Action action : step.actions()) {
            StageOptions turn =
                    new StageOptions(
                            true,
                            Set.of(),
                            List.of(action),
                            List.of(),
                            List.of(),
                            null,
                            StageAnswers.NONE,
                            names);
            List<TurnControl> controls = TurnControl.of(turn, clients.snapshot());
            if (!controls.isEmpty()) {
                words.add(controls.getFirst().label());
            } else if (!(action instanceof Action.Break) || isCleanStop(action)) {
                words.add(action.button(turn.names()));
            }
            run(action, clients);
        }
        return words;
    }

    private static void run(Action action, Projector clients) {
        if (action instanceof Action.StartProducer(var plan)) {
            clients.apply(started(plan.name(), ClientKind.PRODUCER, plan.topic()));
        } else if (action instanceof Action.StartConsumer(var plan)) {
            clients.apply(started(plan.name(), ClientKind.CONSUMER, ""));
        } else if (!action.endedClient().isEmpty()) {
            clients.apply(stopped(action.endedClient()));
        }
    }

    private static Event started(String client, ClientKind kind, String topic) {
        return new Event.ClientStarted(Event.OUTSIDE, 0, client, kind, topic, "", Map.of());
    }

    private static Event stopped(String client) {
        return new Event.ClientStopped(Event.OUTSIDE, 0, client, Reason.NONE);
    }
}
