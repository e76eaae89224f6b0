package dev.vitrine.ui.catalogue;

import javafx.scene.Scene;

/// Finds lesson cards for tests. The course page creates a card only when it comes into view.
public final class CourseCards {
    private CourseCards() {}

    /// Scrolls to the card that has a control, if the course page lists its lesson. On the JavaFX
    /// thread.
    ///
    /// @param query `#lesson-` or `#more-` and the id of a lesson; any other query has no effect
    public static void scrollTo(Scene scene, String query) {
        if (!query.matches("#(lesson|more)-.+")) {
            return;
        }
        String id = query.substring(query.indexOf('-') + 1);
        if (scene.lookup("#course .scroll-pane") instanceof CardScroll scroll) {
            scroll.lessons().stream()
                    .filter(lesson -> lesson.id().equals(id))
                    .findFirst()
                    .ifPresent(lesson -> {
                        scroll.reveal(scroll.card(lesson));
                        scene.getRoot().applyCss();
                        scene.getRoot().layout();
                    });
        }
    }
}
