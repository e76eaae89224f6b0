package dev.vitrine.picture.logs;

import static dev.vitrine.support.text.Texts.english;

import dev.vitrine.support.text.Texts;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Collectors;

/// Collects the meanings of a replica's signs, in the wording of the legend. The code that draws a
/// sign adds its text here, so that the description always matches the picture.
public final class ReplicaWords {
    public static final String LEADS = english("leader");
    public static final String FOLLOWS = english("follower");
    public static final String OUT_OF_SYNC = english("out of sync");
    public static final String OFFLINE = english("offline");
    public static final String NO_LEADER = english("no leader");

    public static final String NOT_READABLE = english("not readable yet");
    public static final String CUT_OFF = english("cut off");
    public static final String LOST = english("LOST");

    private final Set<String> templates = new LinkedHashSet<>();

    public void add(String sign) {
        templates.add(sign);
    }

    /// Adds the meaning of a cell's state and of its part in a transaction. Other styles apply to a
    /// whole replica, whose role explains them.
    void add(Cell cell) {
        switch (cell.state()) {
            case UNCOMMITTED, DIVERGED -> add(NOT_READABLE);
            case TRUNCATED -> add(CUT_OFF);
            case LOST -> add(LOST);
            case COMMITTED, DELETED -> {}
        }
        switch (cell.part()) {
            case OPEN -> add(english("open transaction"));
            case ABORTED -> add(english("aborted"));
            case COMMIT_MARKER, ABORT_MARKER -> add(english("marker"));
            case NONE, COMMITTED -> {}
        }
    }

    /// Such as `leader · not readable yet`.
    @Override
    public String toString() {
        return templates.stream().map(Texts::say).collect(Collectors.joining(" · "));
    }
}
