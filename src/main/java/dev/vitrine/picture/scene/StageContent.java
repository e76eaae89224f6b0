package dev.vitrine.picture.scene;

import dev.vitrine.cluster.workload.ConsumerPlan;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.Term;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Subject;

import java.util.EnumSet;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Decides which [Feature]s a scene has, before any layout runs.
final class StageContent {
    private StageContent() {}

    static Set<Feature> of(StageScene scene) {
        Set<Feature> all = EnumSet.allOf(Feature.class);
        all.removeIf(each -> !each.isWanted.test(scene));
        return all;
    }

    static boolean isLesson(StageScene scene) {
        return scene.options().isLesson();
    }

    static boolean isFreePlay(StageScene scene) {
        return !isLesson(scene);
    }

    static boolean hasInternals(StageScene scene) {
        return scene.options().showsInternals();
    }

    static boolean hidesInternals(StageScene scene) {
        return !hasInternals(scene);
    }

    static Predicate<StageScene> explained(Term term) {
        return scene -> scene.explains(term);
    }

    static Predicate<StageScene> named(Sign sign) {
        return scene -> scene.refersTo(sign);
    }

    static Predicate<StageScene> namedInChapter(Sign sign) {
        return scene -> scene.chapterRefersTo(sign);
    }

    /// The chart has no controls except to start consumers, so the student's turn must need no
    /// others.
    static boolean asksForGroupsChart(StageScene scene) {
        return scene.refersTo(Sign.READERS)
                && scene.turn().stream().allMatch(Action.StartConsumer.class::isInstance);
    }

    static boolean namesBarrierAtConsumer(StageScene scene) {
        return (scene.chapterRefersTo(Sign.THROTTLED) && scene.hasConsumers())
                || scene.references().anyMatch(each -> isAtConsumer(each, scene));
    }

    private static boolean isAtConsumer(Reference reference, StageScene scene) {
        return reference.sign() == Sign.BARRIER
                && Stream.concat(
                                scene.chapterNeeds().consumers().stream().map(ConsumerPlan::name),
                                scene.clients().stream()
                                        .filter(ClientView::consumes)
                                        .map(ClientView::name))
                        .anyMatch(
                                name -> reference.subjects().contains(new Subject.OfClient(name)));
    }
}
