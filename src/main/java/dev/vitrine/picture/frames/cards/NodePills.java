package dev.vitrine.picture.frames.cards;

import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeState;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.frames.parts.CardBadge;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.SignMeaning;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// The pills beside a node's name. Each list has the forms of one pill, the longest first, and is
/// empty if the node has no such pill.
record NodePills(StageScene scene, NodeView node) {
    /// The pill `active` or `standby` of a running controller that is not a broker.
    List<CardBadge> role() {
        Subject subject = new Subject.OfNode(node.id());
        String id = "controller-" + node.id();
        if (node.broker() || node.state() != NodeState.RUNNING) {
            return List.of();
        }
        if (scene.snapshot().controller().node() == node.id()) {
            SignMeaning active = SignMeaning.of(Sign.ACTIVE_CONTROLLER, Colour.ACCENT, subject);
            return List.of(CardBadge.pill(id, say("active"), true, active));
        }
        if (!scene.shows(Sign.STANDBY, subject)) {
            return List.of();
        }
        SignMeaning standby = SignMeaning.of(Sign.STANDBY, Colour.MUTED, subject);
        return List.of(CardBadge.pill(id, say("standby"), false, standby));
    }

    List<CardBadge> rack() {
        if (node.rack().isEmpty() || !scene.shows(Sign.RACK)) {
            return List.of();
        }
        String id = "rack-" + node.id();
        SignMeaning meaning = SignMeaning.of(Sign.RACK, Colour.TEXT, new Subject.OfNode(node.id()));
        return List.of(
                CardBadge.pill(id, say("rack: %s", node.rack()), true, meaning),
                CardBadge.pill(id, node.rack(), true, meaning));
    }

    /// The untranslated label of a node's state in a lesson; null while the node runs.
    static @Nullable String word(NodeState state) {
        return switch (state) {
            case RUNNING -> null;
            case PAUSED -> english("paused");
            case STOPPING -> english("stopping");
            case STOPPED -> english("stopped");
            case KILLED -> english("killed");
            case UNREACHABLE -> english("no answer");
            case POWER_LOST -> english("power lost");
            case DISK_FAILED -> english("disk failed");
            case FAILED -> english("failed");
        };
    }
}
