package dev.vitrine.ui.still;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.export.slide.PlayedLesson;
import dev.vitrine.export.slide.StoredLesson.Source;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.paint.HeadlessDrawing;
import dev.vitrine.run.player.Audience;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.nio.file.Path;
import java.util.Set;

/// What the stage says in lessons on ordinary clusters.
@Tag("slow")
final class OrdinaryLessonsTest {
    private static Set<String> texts(String name) throws InterruptedException {
        HeadlessDrawing.start();
        LessonLibrary library = new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);

        PictureFaults findings = new PictureFaults();
        try (PlayedLesson played = Source.ordinary(name).open(library)) {
            var _ = ReferenceCheck.playOnLaptop(played, new Audience() {}, library, findings);
            assertThat(findings.all()).isEmpty();
        }
        return findings.texts();
    }

    @Test
    void aBadRecordHasItsValueItsCommitAndItsCopy() throws InterruptedException {
        assertThat(texts("bad-invoice"))
                .contains(
                        "It works first, and then it",
                        "committed 1 = next to read",
                        "failed on the value “total=N/A”",
                        "copy of supplier-invoices-1, offset 1: “total=N/A”");
    }

    @Test
    void aGroupShowsWhereItContinuesAndWhereItGoesBack() throws InterruptedException {
        assertThat(texts("lag-and-replay"))
                .contains(
                        "committed 2 = next to read",
                        "report-builder-v2 took over at committed 2",
                        "before the reset: 4");
    }

    @Test
    void aPaymentShowsItsCopiesAndItsRetry() throws InterruptedException {
        assertThat(texts("payments-survive"))
                .contains("acks=all waits for:", "1 in sync, needs 2", "1 refused, trying again");
    }

    @Test
    void aKeyThatMovedShowsItsFormerPartitionAndTheValues() throws InterruptedException {
        assertThat(texts("parcel-keys"))
                .contains("hash of the key ÷ 3", "this key was in parcel-events-0", "delivered");
    }

    @Test
    void aTopicAndAGroupShowTheirAcls() throws InterruptedException {
        assertThat(texts("onboard-a-team"))
                .contains(
                        "svc-crm may Write",
                        "svc-marketing may Read",
                        "no ACL",
                        "refused: no right on group",
                        "logged in as svc-marketing");
    }

    @Test
    void bothGroupsOfATopicStayWhereTheTextsReferToOne() throws InterruptedException {
        assertThat(texts("money-transfer"))
                .contains(
                        "read_committed", "reads everything", "last stable offset: 2", "not read");
    }

    @Test
    void theRowsOfACrashedMemberSayWhereTheyCameFrom() throws InterruptedException {
        assertThat(texts("member-crashes")).contains("taken from notifier-2");
    }
}
