package dev.vitrine.picture.motion;

import dev.vitrine.picture.frames.StageDrawing;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.DrawnElement.Role;
import dev.vitrine.picture.shapes.ShapeKey;

import org.jspecify.annotations.Nullable;

import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Decides when the stage moves from its last layout to a new one, and lets [MovingShapes] do that.
/// A record that arrives, or a number that changes, is shown at once.
public final class StageMotion {

    /// The duration of a movement. `ZOOM_MS` applies to a change of zoom level.
    static final long LENGTH_MS = 450;

    private static final long ZOOM_MS = 600;

    /// A smaller change of position or size starts no animation.
    private static final double STEP_MIN = 3;

    private static final Set<Role> CARDS =
            EnumSet.of(Role.BROKER, Role.REPLICA, Role.CLIENT, Role.GROUP, Role.MEMBER);

    private final MovingShapes below = new MovingShapes();
    private final MovingShapes above = new MovingShapes();
    private @Nullable StageDrawing newest;
    private Set<ShapeKey> states = Set.of();
    private double width;
    private double height;
    private boolean isOff;
    private boolean movesLanes;
    private double slowdown = 1;

    /// Eases in and out (smoothstep).
    static double eased(double way) {
        double share = Math.clamp(way, 0, 1);
        return share * share * (3 - 2 * share);
    }

    /// @param isOff whether a new layout is shown at once
    public void setOff(boolean isOff) {
        this.isOff = isOff;
    }

    /// @param times how many times longer the next movements take
    public void setSlowdown(double times) {
        slowdown = times;
    }

    public boolean isMoving() {
        return below.isMoving() || above.isMoving();
    }

    /// Whether brokers or rows are moving. The lanes of records then do not match the drawn
    /// positions.
    public boolean movesLanes() {
        return movesLanes && isMoving();
    }

    /// Empties the stage, so that the next drawing appears without an animation.
    public void clear() {
        newest = null;
        below.jumpTo(Drawing.EMPTY);
        above.jumpTo(Drawing.EMPTY);
    }

    /// Takes a new drawing, and begins a movement if its layout is new.
    public void take(StageDrawing there, DrawingInput input) {
        StageDrawing here = newest;
        Set<ShapeKey> before = states;
        // While the window changes its size, the stage follows it at once.
        boolean isResized = width != input.width() || height != input.height();
        newest = there;
        width = input.width();
        height = input.height();
        states = statesOf(there);
        if (here == null || input.isStill()) {
            stop(there);
            return;
        }
        boolean zooms =
                here.arrangement().level() != there.arrangement().level()
                        || here.arrangement().getClass() != there.arrangement().getClass();
        if (isResized && !zooms) {
            stop(there);
            return;
        }
        long lengthMs = zooms ? ZOOM_MS : Math.round(LENGTH_MS * slowdown);
        boolean isNew = zooms || !states.equals(before) || haveMoved(here.above(), there.above());
        movesLanes = movesLanes() || (isNew && !places(here.above()).equals(places(there.above())));
        // During an episode, the end of a wire also glides to a new record.
        if (isNew || there.scene().episode().isShown()) {
            below.moveTo(there.below(), input.frameMs(), lengthMs);
        } else {
            below.update(there.below());
        }
        if (isNew) {
            above.moveTo(there.above(), input.frameMs(), lengthMs);
        } else {
            above.update(there.above());
        }
    }

    private void stop(StageDrawing there) {
        below.jumpTo(there.below());
        above.jumpTo(there.above());
    }

    private static Set<ShapeKey> statesOf(StageDrawing drawing) {
        Set<ShapeKey> all = new HashSet<>();
        for (Drawing layer : List.of(drawing.below(), drawing.above())) {
            for (ShapeKey key : layer.keys()) {
                if (!key.state().isEmpty()) {
                    all.add(key);
                }
            }
        }
        return all;
    }

    /// Whether a card or a row has moved or left, or cells have another size. Cells that scroll and
    /// cards of clients that grow are no new layout.
    private static boolean haveMoved(Drawing here, Drawing there) {
        Map<String, Box> now = new HashMap<>();
        there.elements().forEach(element -> now.put(element.id(), element.bounds()));
        for (DrawnElement was : here.elements()) {
            Box from = was.bounds();
            Box to = now.get(was.id());
            boolean isCard = CARDS.contains(was.role());
            if (to == null) {
                if (isCard) {
                    return true;
                }
            } else if (isCard && (isFar(from.x(), to.x()) || isFar(from.y(), to.y()))) {
                return true;
            } else if ((was.role() == Role.RECORD || was.role() == Role.BROKER)
                    && (isFar(from.width(), to.width()) || isFar(from.height(), to.height()))) {
                return true;
            }
        }
        return false;
    }

    /// A value to compare layouts by: the x of each broker, and the id of each replica.
    private static List<Object> places(Drawing drawing) {
        return drawing.elements().stream()
                .filter(each -> each.role() == Role.BROKER || each.role() == Role.REPLICA)
                .<Object>map(each -> each.role() == Role.BROKER ? each.bounds().x() : each.id())
                .distinct()
                .sorted(Comparator.comparing(Object::toString))
                .toList();
    }

    private static boolean isFar(double from, double to) {
        return Math.abs(to - from) >= STEP_MIN;
    }

    /// The newest drawing with its shapes where they are at this moment.
    public StageDrawing show(StageDrawing there, DrawingInput input) {
        if (isOff || input.isStill()) {
            stop(there);
        }
        return isMoving()
                ? there.with(below.at(input.frameMs()), above.at(input.frameMs()))
                : there;
    }
}
