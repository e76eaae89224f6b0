package dev.vitrine.ui.still;

import dev.vitrine.lesson.Lesson;
import dev.vitrine.ui.draw.Drawing;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/// Counts as a fault also what is only a warning in a user's lesson.
public final class PictureFaults implements ReferenceCheck.Findings {
    /// The chapters whose column of clients is too low for all cards at their full heights. There
    /// the card that a step is about pushes its neighbours.
    private static final Map<String, Integer> FULL_COLUMNS =
            Map.of("retention", 2, "share-group", 1, "connecting", 2);

    private final Lesson lesson;
    private final List<String> all = new ArrayList<>();
    private final Map<String, Integer> labels = new HashMap<>();

    private final Set<String> texts = new TreeSet<>();

    public PictureFaults(Lesson lesson) {
        this.lesson = lesson;
    }

    /// Those of all pictures.
    Set<String> texts() {
        return texts;
    }

    @Override
    public void drawn(Drawing stage) {
        stage.labels().forEach(label -> texts.add(label.text()));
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
        Integer full = FULL_COLUMNS.get(lesson.id());
        if (full == null
                || !sentence.startsWith("In step " + full + ".")
                || !sentence.endsWith("need more room than there is.")) {
            all.add(sentence);
        }
    }

    @Override
    public void labels(String moment, int count) {
        labels.merge(moment.split("-", -1)[0], count, Math::max);
    }
}
