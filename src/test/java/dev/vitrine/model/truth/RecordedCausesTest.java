package dev.vitrine.model.truth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.export.slide.LiveLesson;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.lesson.LessonOutcome;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.edit.ProposedQuestions;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.model.projection.snapshot.RecordTotals;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.paint.HeadlessDrawing;
import dev.vitrine.run.player.Audience;
import dev.vitrine.run.player.replay.LessonFromSession;
import dev.vitrine.ui.still.PictureFaults;
import dev.vitrine.ui.still.ReferenceCheck;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/// A robot records a trouble. The lesson must keep its cause as text, sign and fact, and pass the
/// checks of `play --check`. The files stay in `target/saved-lessons`.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
@Timeout(600)
final class RecordedCausesTest {
    private static final String ORDERS =
            "{'createTopic':{'name':'orders','replicas':[[1,2,3],[2,3,1],[3,1,2]]}}";
    private static final String SHOP =
            "{'startProducer':{'name':'shop','topic':'orders','keys':['Gil','Ben','Ann'],'recordsPerSecond':1}}";

    private final FreePlay play = new FreePlay();

    /// The state after each step of the saved lesson.
    private final List<Snapshot> ends = new ArrayList<>();

    private Snapshot now = Snapshot.EMPTY;

    @AfterEach
    void close() {
        play.close();
    }

    @Test
    void aRebalanceWithDuplicates() throws Exception {
        act(ORDERS, SHOP, cook("cook1", "after processing", 400, ""));
        act(cook("cook2", "after processing", 400, ""));
        pass(4);
        // The form of a consumer sets all its fields.
        play.request(
                "{'stopClient':'cook2'}",
                cook(
                        "cook2",
                        "never",
                        400,
                        ",'group.protocol':'classic','isolation.level':'read_uncommitted'"));
        pass(30);
        act("{'crashClient':'cook2'}");
        pass(30);

        List<Step> steps = checked("duplicates").allSteps();

        Step never = steps.get(steps.size() - 2);
        assertThat(never.narration()).startsWith("We set commit of cook2 to never.");
        assertThat(never.actions().toString()).doesNotContain("isolation.level");
        assertKeeps(never, "because cook2 never commits", Sign.COMMIT_RULE, "committed(kitchen");
        assertThat(ends.get(ends.size() - 2).group("kitchen").lags())
                .as("only the partition of cook2 has lag")
                .filteredOn(each -> each.lag() > 0)
                .hasSize(1);
        Step crash = steps.getLast();
        assertKeeps(crash, "because cook2 never committed", Sign.COMMIT_RULE, "members(kitchen)");
        assertKeeps(crash, "again", Sign.TWICE, "readTwice(kitchen)");
        assertThat(crash.actions()).noneMatch(Action.Send.class::isInstance);
        assertThat(ends.getLast().partitionsOfUsers())
                .as("a row of the smallest window has room for all records")
                .allMatch(each -> each.logEnd() <= 12);
        assertThat(lastQuestions())
                .contains("How many records will kitchen have read again in all?")
                .noneMatch(each -> each.contains("broker") || each.contains("replicas"));
    }

    @Test
    void anUncleanElection() throws Exception {
        act(
                "{'createTopic':{'name':'orders','replicas':[[3,1]],'settings':{'min.insync.replicas':'1'}}}",
                "{'startProducer':{'name':'checkout','topic':'orders'}}",
                "kill 1");
        until(state -> state.partition("orders", 0).isr().size() == 1);
        act("{'send':{'producer':'checkout','records':10}}", "kill 3");
        pass(3);
        act("restart 1");
        until(state -> state.partition("orders", 0).isOffline());
        act("{'elect':{'partition':'orders-0','unclean':true}}");
        until(state -> state.usage().losses().stream().anyMatch(each -> each.records() > 0));
        pass(3);

        Lesson lesson = checked("unclean");

        assertThat(lesson.topology().topics()).hasSize(1);
        assertThat(lesson.allSteps()).hasSize(5);
        assertKeeps(lesson.allSteps().get(3), "because broker 3 is down", Sign.STATE, "not up(3)");
        Step election = lesson.allSteps().getLast();
        assertKeeps(
                election,
                "because an unclean election",
                Sign.UNCLEAN_LEADER,
                "leader(orders-0) == 1");
        assertKeeps(election, "lost", Sign.LOST, "lost(orders)");
    }

    @Test
    void anAbortedTransaction() throws Exception {
        act(
                "{'createTopic':{'name':'orders','replicas':[[2,3,1]]}}",
                "{'startProducer':{'name':'checkout','topic':'orders','transactionalId':'tx1'}}",
                reader("billing", "read_committed"),
                reader("audit", "read_uncommitted"),
                "{'beginTransaction':'checkout'}",
                "{'send':{'producer':'checkout','records':10}}");
        pass(4);
        act("{'abortTransaction':'checkout'}");
        pass(3);

        List<Step> steps = checked("aborted").allSteps();

        assertThat(steps).hasSize(3);
        assertKeeps(
                steps.get(1),
                "tx1 is still open",
                Sign.LAST_STABLE_OFFSET,
                "lastStableOffset(orders-0)");
        assertKeeps(steps.get(2), "read_uncommitted", Sign.ISOLATION, "readAborted(billing) == 0");
        assertKeeps(steps.get(2), "read_committed", Sign.ABORTED, "readAborted(audit)");
        assertThat(lastQuestions())
                .noneMatch(each -> each.contains("broker") || each.contains("members"));
    }

    @Test
    void aSlowConsumer() throws Exception {
        act(ORDERS, SHOP, cook("cook1", "after processing", 400, ""));
        play.request("{'stopClient':'cook1'}", cook("cook1", "after processing", 3_000, ""));
        pass(20);

        Step slow = checked("slow").allSteps().getLast();

        assertKeeps(slow, "because cook1 needs 3000 ms", Sign.LAG, "lag(kitchen)");
    }

    @Test
    void aCrashWithoutHarmAndAFailoverKeepTheirNews() throws Exception {
        act(ORDERS, SHOP, cook("cook1", "after processing", 0, ""));
        act(cook("cook2", "after processing", 0, ""), "{'crashClient':'cook2'}");
        until(state -> state.group("kitchen").members().size() == 1);
        pass(3);
        act("kill 2");
        pass(6);

        List<Step> steps = checked("news").allSteps();

        assertThat(steps.get(steps.size() - 2).explanation())
                .contains("cook2 was silent for 4.5 s");
        assertKeeps(steps.getLast(), "because broker 2 is down", Sign.STATE, "not up(2)");
        assertKeeps(steps.getLast(), "now leads", Sign.TOOK_OVER, "leader(orders-1)");
    }

    @Test
    void aResetThatReadsAgain() throws Exception {
        act(ORDERS, SHOP, cook("cook1", "after processing", 0, ""));
        pass(4);
        assertThat(play.choose("kitchen from-start", now).join()).isTrue();
        pass(6);

        Step reset = checked("reset").allSteps().getLast();

        assertKeeps(reset, "because its offsets were reset", Sign.CONTINUED, "readTwice(kitchen)");
    }

    @Test
    void aPausedConsumerAndRetention() throws Exception {
        act(ORDERS, SHOP, cook("cook1", "after processing", 0, ""), "{'pauseClient':'cook1'}");
        pass(6);
        assertThat(play.choose("orders retention", now).join()).isTrue();
        until(state ->
                state.diagnostics().totals().of(RecordTotals.Kind.DELETED_UNREAD, "kitchen") > 0);

        List<Step> steps = checked("retention").allSteps();

        assertKeeps(steps.get(steps.size() - 2), "cook1 is paused", Sign.STATE, "lag(kitchen)");
        assertKeeps(
                steps.getLast(), "had not read, because", Sign.MISSED, "deletedUnread(kitchen)");
    }

    @Test
    void aRefusalAndItsEnd() throws Exception {
        act(
                "{'createTopic':{'name':'orders','replicas':[[1,3]],'settings':{'min.insync.replicas':'2'}}}",
                "{'startProducer':{'name':'shop','topic':'orders'}}",
                "kill 3");
        until(state -> state.partition("orders", 0).isr().size() == 1);
        act("{'send':{'producer':'shop','records':6}}");
        pass(4);
        act("restart 3");
        pass(6);

        List<Step> steps = checked("refused").allSteps();

        Step send = steps.get(steps.size() - 2);
        assertKeeps(send, "because broker 3 is down", Sign.STATE, "not up(3)");
        assertKeeps(send, "cannot store", Sign.KEPT, "errors(shop, NOT_ENOUGH_REPLICAS");
        assertThat(steps.getLast().explanation()).contains("shop has now stored");
    }

    private static String cook(String name, String commit, int ms, String settings) {
        return "{'startConsumer':{'name':'%s','group':'kitchen','topics':['orders'],'commit':'%s','processingMs':%s,'settings':{'max.poll.records':'1'%s}}}"
                .formatted(name, commit, ms, settings);
    }

    private static String reader(String group, String level) {
        return "{'startConsumer':{'name':'%s-1','group':'%s','topics':['orders'],'settings':{'isolation.level':'%s'}}}"
                .formatted(group, group, level);
    }

    private void act(String... lines) {
        for (String line : lines) {
            assertThat(play.act(line).join()).as("%s", play.log).isTrue();
            pass(2);
        }
    }

    private void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            now = play.after(1_000).shown();
        }
    }

    private void until(Predicate<Snapshot> condition) {
        while (!condition.test(now)) {
            pass(1);
        }
    }

    private Lesson checked(String name) throws IOException, InterruptedException {
        LessonFromSession saved = play.asLesson();
        Lesson lesson = SavedLessonsTest.written(saved, name);
        assertThat(saved.remarks()).isEmpty();
        HeadlessDrawing.start();
        try (LiveLesson played = LiveLesson.start(lesson, lesson.timings())) {
            played.player().setHurrying(true);
            PictureFaults pictures = new PictureFaults();
            Audience audience =
                    new Audience() {
                        @Override
                        public void onStepDone(String number, Step step, Snapshot end) {
                            ends.add(end);
                        }
                    };
            LessonOutcome outcome =
                    ReferenceCheck.play(played, audience, LessonLibrary.shipped("en"), pictures);
            assertThat(outcome.broken()).isEmpty();
            assertThat(outcome.wrong()).isEmpty();
            assertThat(played.player().factsNotInPictures()).isEmpty();
            assertThat(pictures.all()).isEmpty();
        }
        return lesson;
    }

    private List<String> lastQuestions() {
        return ProposedQuestions.of(ends.get(ends.size() - 2), ends.getLast()).stream()
                .map(each -> each.path("question").asText())
                .toList();
    }

    /// @param fact a part of a condition
    private static void assertKeeps(Step step, String words, Sign sign, String fact) {
        assertThat(step.explanation()).contains(words);
        assertThat(step.guidance().references()).extracting(Reference::sign).contains(sign);
        assertThat(step.expectations())
                .anyMatch(each -> each.condition().toString().contains(fact));
    }
}
