package dev.vitrine.picture.details.groups;

import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.picture.frames.charts.GroupsSideBySide;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawingSource;
import dev.vitrine.picture.shapes.TextMeasure;

import java.util.List;

/// Shows [GroupsSideBySide] for a step that opens the tab of groups and points at several of them.
public final class GroupComparison implements DrawingSource {
    private List<String> names = List.of();

    /// @param names of the groups, in the order of the columns
    public void compare(List<String> names) {
        this.names = List.copyOf(names);
    }

    @Override
    public String id() {
        return "group-comparison";
    }

    @Override
    public String describe(Snapshot snapshot) {
        return GroupsSideBySide.describe(names, snapshot);
    }

    @Override
    public Drawing draw(DrawingInput input, TextMeasure measure) {
        return GroupsSideBySide.of(names, input, measure);
    }
}
