package dev.vitrine.picture.signs.rules;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.scene.ClientColours;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.signs.Note;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// Marks the broker that coordinates a group.
final class CoordinatorRule implements SignRule {
    @Override
    public void ofBroker(NodeView broker, Notes notes) {
        StageScene scene = notes.scene();
        if (!scene.showsCoordinators() || !broker.isUp()) {
            return;
        }
        List<GroupView> all =
                scene.groups().stream()
                        .filter(group ->
                                scene.refersTo(new Subject.OfGroup(group.name()))
                                        || !group.members().isEmpty())
                        .toList();
        List<GroupView> its =
                all.stream().filter(group -> group.coordinator() == broker.id()).toList();
        if (its.isEmpty()) {
            return;
        }
        List<Subject> about = new ArrayList<>(List.of(new Subject.OfNode(broker.id())));
        its.forEach(group -> about.add(new Subject.OfGroup(group.name())));
        List<String> names = its.stream().map(group -> scene.nameOf(group.name())).toList();
        String listed = String.join(", ", names);
        // One note for all its groups, because a line has room for only one.
        String[] forms =
                all.size() == 1
                        ? new String[] {say("coordinator")}
                        : its.size() == 1
                                ? new String[] {
                                    say("coordinator of %s", listed), listed, say("coordinator")
                                }
                                : new String[] {
                                    say("coordinator of %s", listed),
                                    listed,
                                    say("coordinator (%s)", its.size())
                                };
        notes.addAnyway(
                Note.of(
                                "coordinator-" + its.getFirst().name(),
                                Note.Look.PILL,
                                SignMeaning.of(
                                        Sign.GROUP_COORDINATOR,
                                        its.size() == 1
                                                ? ClientColours.colour(its.getFirst())
                                                : Colour.TEXT,
                                        about),
                                forms)
                        .withTip(
                                names.stream()
                                        .map(name ->
                                                say(
                                                        "Broker %s coordinates the group %s. Its"
                                                                + " members join and commit there.",
                                                        broker.id(), name))
                                        .collect(Collectors.joining("\n"))));
    }
}
