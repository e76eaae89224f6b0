package dev.vitrine.picture.gallery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.Term;
import dev.vitrine.lesson.ViewDirective.Target;
import dev.vitrine.model.projection.snapshot.Snapshot.Range;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.StageLayout;
import dev.vitrine.picture.Stages;
import dev.vitrine.picture.scene.CardNeeds;
import dev.vitrine.picture.scene.ChapterNeeds;
import dev.vitrine.picture.scene.ExpectedClients;
import dev.vitrine.picture.scene.ExpectedLogs;
import dev.vitrine.picture.scene.StageAnswers;
import dev.vitrine.picture.scene.StageOptions;
import dev.vitrine.picture.scene.StepNeeds;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.signs.StageMeasure;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/// The grid in a lesson: three partitions on three brokers, and two cooks.
abstract class GridLesson {
    final ClusterScript script = new ClusterScript();
    final List<Reference> references = new ArrayList<>();
    final List<Action> turn = new ArrayList<>();
    final List<Action> actions = new ArrayList<>();
    final CannedRecords records = new CannedRecords();
    @Nullable StepNeeds needs;
    StageAnswers answers = StageAnswers.NONE;
    Lesson.Picture picture = Lesson.Picture.AUTO;
    double width = 1_150;
    double height = 440;

    GridLesson() {
        script.nodes(3);
        script.controller(1, 1);
        script.topic("orders", List.of(List.of(1, 2, 3), List.of(2, 3, 1), List.of(3, 1, 2)));
        script.producer("shop", "orders", Map.of("acks", "all"));
        script.consumer("ann", "orders", "kitchen");
        script.consumer("ben", "orders", "kitchen");
        kitchen(
                ClusterScript.member("ann", "orders", 0, 1),
                ClusterScript.member("ben", "orders", 2));
        for (int number = 0; number < 3; number++) {
            script.grow("orders", number, 10);
            script.commit("kitchen", new TopicPartition("orders", number), 10 - 2 * number);
        }
    }

    void kitchen(Event.GroupMember... members) {
        script.group(1, "kitchen", "classic", "Stable", 1, "range", List.of(members));
    }

    Reference refer(Sign sign, @Nullable Range offsets, Subject... things) {
        List<Target> targets = Stream.of(things).<Target>map(Target.OfThing::new).toList();
        references.add(new Reference("", "it", "", true, sign.word(), sign, targets, offsets));
        return references.getLast();
    }

    /// Also checks that nothing overlaps.
    Drawing draw() {
        StageLayout stage = Stages.detailed();
        stage.setContents(records);
        stage.setNeeds(needs);
        stage.setNarrow(width < 960);
        stage.setOptions(
                new StageOptions(
                        true, EnumSet.allOf(Term.class), turn, actions, references, null, answers));
        Drawing drawing =
                Canned.draw(
                        stage,
                        Exhibit.of(() -> stage, "", "", script, null, width, height),
                        width,
                        height);
        assertThat(new StageMeasure(drawing).faults()).isEmpty();
        return drawing;
    }

    DrawnElement element(String id) {
        return Objects.requireNonNull(draw().element(id), id);
    }

    boolean covers(String member, String id) {
        return element("client-" + member).bounds().contains(element(id).bounds());
    }

    /// @param needed what the step acts on
    void playChapterWithoutBrokers(Subject... needed) {
        ChapterNeeds chapterNeeds =
                new ChapterNeeds(
                        picture,
                        references,
                        Set.of(),
                        ExpectedLogs.NONE,
                        List.of(),
                        List.of(),
                        ExpectedClients.NONE,
                        CardNeeds.NONE,
                        false,
                        false,
                        false,
                        false,
                        0);
        needs = new StepNeeds(List.of(), Set.of(needed), Set.of(), true, false, chapterNeeds);
    }
}
