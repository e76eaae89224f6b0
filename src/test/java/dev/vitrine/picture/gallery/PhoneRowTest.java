package dev.vitrine.picture.gallery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.engine.event.Event;
import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Shape;

import org.junit.jupiter.api.Test;

import java.util.List;

final class PhoneRowTest extends GridLesson {
    @Test
    void anInsetNamesItsBrokerAndHasItsMarks() {
        width = 357;
        height = 900;
        script.end(1, Event.Ending.KILLED);
        script.partition("orders", 0, List.of(2, 3), 2);
        refer(Sign.TOOK_OVER, null, new Subject.OfReplica("orders", 0, 2));

        Box inset = element("log-orders-0").bounds();
        assertThat(draw().labels())
                .filteredOn(each -> inset.contains(each.box()))
                .extracting(Shape.Label::text)
                .contains("orders-0 on broker 2");
        assertThat(inset.contains(element("took-over-orders-0@2").bounds())).isTrue();
    }
}
