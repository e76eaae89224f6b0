package dev.vitrine.picture.gallery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.engine.event.Event;
import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.shapes.Box;

import org.junit.jupiter.api.Test;

import java.util.List;

final class PhoneRowTest extends GridLesson {
    @Test
    void aLogAcrossAllColumnsNamesItsBrokerAndHasItsMarkThere() {
        width = 357;
        height = 900;
        script.end(1, Event.Ending.KILLED);
        script.partition("orders", 0, List.of(2, 3), 2);
        refer(Sign.TOOK_OVER, null, new Subject.OfReplica("orders", 0, 2));

        assertThat(element("home-orders-0").text()).isEqualTo("on broker 2");
        Box column = element("broker-2").bounds();
        assertThat(element("took-over-orders-0@2").bounds().centreX())
                .isBetween(column.x(), column.right());
    }
}
