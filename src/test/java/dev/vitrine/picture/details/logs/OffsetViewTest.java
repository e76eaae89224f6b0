package dev.vitrine.picture.details.logs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.picture.logs.OffsetWindow;
import dev.vitrine.picture.shapes.DrawingSource.Gesture;

import org.junit.jupiter.api.Test;

class OffsetViewTest {
    private static OffsetWindow zoomed(int events, double pixels) {
        OffsetView view = new OffsetView();
        view.show(500);
        for (int i = 0; i < events; i++) {
            view.computeWindow(0, 1_010, 0, 1_000);
            view.moved(new Gesture(Gesture.Kind.ZOOM, 500, 0, 0, pixels));
        }
        return view.computeWindow(0, 1_010, 0, 1_000);
    }

    @Test
    void trackpadZoomsAsFarAsAWheelAndAroundTheSameOffset() {
        assertThat(zoomed(40, -1).columns()).isEqualTo(zoomed(1, -40).columns()).isEqualTo(40);
        assertThat(zoomed(40, -1).from()).isEqualTo(zoomed(1, -40).from()).isEqualTo(496);
    }
}
