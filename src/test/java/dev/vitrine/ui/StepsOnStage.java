package dev.vitrine.ui;

import dev.vitrine.Sweep;
import dev.vitrine.export.slide.PlayedLesson;
import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.lesson.Term;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.run.RunData;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/// Looks at the lesson view at the end of each step, in windows of up to three sizes: what the step
/// speaks of is on the stage and not dimmed, and no label needs a term that was not explained.
public final class StepsOnStage extends StepAudience {
    private static final List<Box> SIZES =
            Sweep.of(
                    List.of(
                            new Box(0, 0, 1_280, 720),
                            new Box(0, 0, 1_440, 900),
                            new Box(0, 0, 1_920, 1_080)),
                    List.of(new Box(0, 0, 1_280, 720)));

    /// How a label needs a term, if it does not contain the word. An "old epoch" is that of a
    /// fenced producer.
    private static final Map<Term, String> SIGNS =
            new EnumMap<>(
                    Map.of(
                            Term.OFFSET, "reads next|committed",
                            Term.PARTITION, "^[a-z]+-\\d+$",
                            Term.CONSUMER_GROUP, "\\bgroup\\b",
                            Term.COMMITTED_OFFSET, "committed",
                            Term.REBALANCE, "(?i)rebalancing",
                            Term.ISR, "in.sync|LAG(GING)?\\b",
                            Term.LEADER_EPOCH, "(?<!producer |old )epoch",
                            Term.CONTROLLER, "CTRL|^C$",
                            Term.INTERNAL_TOPIC, "internal|^__",
                            Term.PORT, "^:\\d+$"));

    private static LessonScreen screen;

    private final List<String> faults = new ArrayList<>();
    private final PlayedLesson played;

    public StepsOnStage(PlayedLesson played) {
        this.played = played;
    }

    /// What was wrong, one line for each thing.
    public List<String> faults() {
        return faults;
    }

    @Override
    RunData data() {
        return played.data();
    }

    @Override
    List<String> clients() {
        return played.now().clients().stream().map(Snapshot.ClientView::name).toList();
    }

    @Override
    public void onStepDone(String number, Step step, Snapshot snapshot) {
        LessonMoment moment = moment(number, step.explanation(), "", List.of(), List.of());
        faults.addAll(played.whilePaused(() -> Fx.on(() -> look(moment, snapshot))));
    }

    private List<String> look(LessonMoment moment, Snapshot snapshot) {
        if (screen == null) {
            screen = new LessonScreen(1_280, 720);
        }
        List<String> found = new ArrayList<>();
        screen.show(played.lesson(), moment, snapshot, RecordContents.NONE);
        for (Box size : SIZES) {
            screen.resize((int) size.width(), (int) size.height());
            if (screen.stage().getScene() == null) {
                // Another picture has taken its place.
                continue;
            }
            String where =
                    "%d.%d at %.0f×%.0f: "
                            .formatted(
                                    moment.chapter(), moment.step(), size.width(), size.height());
            List<Subject> things = new ArrayList<>(moment.aim().highlighted());
            if (moment.aim().selected() != null) {
                things.add(moment.aim().selected());
            }
            Drawing drawing = screen.stage().drawing();
            for (Subject thing : things) {
                if (!isBright(thing, drawing)) {
                    found.add(where + thing + " is not shown, or dimmed");
                }
            }
            Set<Term> known = LessonScreen.terms(played.lesson(), moment);
            if (known != null) {
                found.addAll(unexplained(drawing, known).stream().map(where::concat).toList());
            }
        }
        return found;
    }

    /// Whether the thing is completely on the stage, and above the veil that dims the others.
    private static boolean isBright(Subject thing, Drawing drawing) {
        String id =
                switch (thing) {
                    case Subject.OfNode(int node) -> "ring-broker-" + node;
                    case Subject.OfClient(String client) -> "ring-client-" + client;
                    case Subject.OfGroup(String group) -> "ring-group-" + group;
                    case Subject.OfTopic(String topic) -> "ring-" + topic + "@";
                    case Subject.OfPartition(String topic, int partition) ->
                            "ring-" + topic + "-" + partition + "@";
                    default -> throw new IllegalArgumentException("a step points at " + thing);
                };
        List<Box> rings =
                drawing.elements().stream()
                        .filter(each ->
                                id.endsWith("@") ? each.id().startsWith(id) : each.id().equals(id))
                        .map(DrawnElement::bounds)
                        .toList();
        Box stage = new Box(0, 0, screen.stage().getWidth(), screen.stage().getHeight());
        List<Shape> shapes = drawing.shapes();
        int veil = 0;
        for (int i = 0; i < shapes.size(); i++) {
            veil = shapes.get(i) instanceof Shape.Translucent ? i : veil;
        }
        List<Shape> above = shapes.subList(veil, shapes.size());
        return !rings.isEmpty()
                && rings.stream()
                        .allMatch(ring ->
                                stage.contains(ring)
                                        && above.stream()
                                                .map(Shape::bounds)
                                                .anyMatch(box ->
                                                        ring.contains(box) || box.contains(ring)));
    }

    private static List<String> unexplained(Drawing drawing, Set<Term> known) {
        List<String> found = new ArrayList<>();
        for (Term term : Term.values()) {
            Pattern pattern = pattern(term);
            if (!known.contains(term)) {
                drawing.labels().stream()
                        .map(Shape.Label::text)
                        .filter(text -> pattern.matcher(text).find())
                        .distinct()
                        .map(text -> "“" + text + "” before \"" + term.word() + "\"")
                        .forEach(found::add);
            }
        }
        return found;
    }

    private static Pattern pattern(Term term) {
        String word = "\\b" + Pattern.quote(term.word()) + "s?\\b";
        String sign = SIGNS.get(term);
        return Pattern.compile(sign == null ? word : word + "|" + sign);
    }
}
