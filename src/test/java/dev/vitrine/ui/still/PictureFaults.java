package dev.vitrine.ui.still;

import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.signs.StageMeasure;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/// Counts as a fault also what is only a warning in a user's lesson.
public final class PictureFaults implements ReferenceCheck.Listener {
    private final List<String> all = new ArrayList<>();
    private final Map<String, Integer> labels = new HashMap<>();

    private final Set<String> texts = new TreeSet<>();

    /// Those of all pictures.
    Set<String> texts() {
        return texts;
    }

    @Override
    public void drawn(Drawing stage) {
        stage.labels().forEach(label -> texts.add(label.text()));
        new StageMeasure(stage).withoutOwner().forEach(text -> all.add("has no owner: " + text));
    }

    public List<String> all() {
        return all;
    }

    /// The most labels of each step's pictures.
    public Collection<Integer> labels() {
        return labels.values();
    }

    @Override
    public void unseen(String sentence) {
        all.add(sentence);
    }

    @Override
    public void crowded(String sentence) {
        all.add(sentence);
    }

    @Override
    public void jumped(String sentence) {
        all.add(sentence);
    }

    @Override
    public void labels(String moment, int count) {
        labels.merge(moment.split("-", -1)[0], count, Math::max);
    }
}
