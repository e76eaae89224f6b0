package dev.vitrine.model.truth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.model.projection.finding.Finding;
import dev.vitrine.model.projection.finding.Findings;
import dev.vitrine.model.projection.news.Headline;
import dev.vitrine.model.projection.news.NewsFeed;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.ui.offer.Offers;
import dev.vitrine.ui.offer.Remedy;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// After a single fault, the sentence names that fault and no other cause. Its button ends the
/// troubles, and harmed records keep the fault as their cause.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class OneFaultTest {
    private static final long WATCHED_MS = 20_000;
    private static final long REPAIRED_MS_MAX = 60_000;

    /// The clients of the app and from outside, with uneven keys.
    private static final String START =
"""
{'createTopic':{'name':'orders','replicas':[[1,2,3],[2,3,1],[3,1,2]],'settings':{'min.insync.replicas':'2'}}}
{'startProducer':{'name':'shop','topic':'orders','recordsPerSecond':1.3,'keys':['Ann','Ben','Ann','Gil','Ann']}}
{'startProducer':{'name':'my-shop','topic':'orders','recordsPerSecond':1.3,'idempotence':false,'keys':['Ann','Ben','Gil']}}
{'startConsumer':{'name':'cook1','topics':['orders'],'group':'kitchen'}}
{'startConsumer':{'name':'cook2','topics':['orders'],'group':'kitchen'}}
{'startConsumer':{'name':'my-clerk','topics':['orders'],'group':'billing'}}
""";

    /// A fault or an item of a menu, and the words that name it.
    private static final String FAULTS =
"""
> 1 kill | broker 1 (is|was) down
> 2 stop | broker 2 (is|was) down
> 3 lose-power | broker 3 (is|was) down
> 1 pause | broker 1 (is|was) paused
> 2 cut-from-brokers | broker 2 (is|was) cut off
> 3 cut-from-all | broker 3 (is|was) cut off
> 1 slow-writes | the disk of broker 1 (is|was) slow
> 2 fill | the disk of broker 2 (is|was) full
> cook1 pause | cook1 (is|was) paused
skew 2 5000 | the clock of broker 2
skew 3 3600000 | the clock of broker 3
skew 1 -5000 | the clock of broker 1
skew 2 -3600000 | the clock of broker 2
cut-one-way 1 2 | from broker 1 to broker 2
delay FETCH 2->1 8000 | FETCH from broker 2 to broker 1 (is|was) delayed
drop PRODUCE clients->1 | (is|was) lost on its way
fail PRODUCE clients->1 NOT_ENOUGH_REPLICAS | injected
hold PRODUCE 1->clients | (is|was) held
hold FETCH 2->1 orders-0 | (is|was) held
""";

    private final FreePlay play = new FreePlay();
    private final Judge judge = new Judge(play.seen);
    private final List<String> sentences = new ArrayList<>();
    private final Set<String> wrong = new TreeSet<>();
    private int wrongLooks;

    @AfterEach
    void end() {
        play.close();
    }

    /// `-Dfaults=skew.*` chooses some.
    static Stream<Arguments> faults() {
        return FAULTS.lines()
                .filter(line -> line.matches(System.getProperty("faults", ".*")))
                .map(line -> Arguments.of((Object[]) line.split(" \\| ", 2)));
    }

    @ParameterizedTest
    @MethodSource("faults")
    void theSentenceNamesIt(String fault, String words) {
        Pattern names = Pattern.compile(words);
        START.lines()
                .forEach(line -> assertThat(play.act(line).join()).as("%s", play.log).isTrue());
        Snapshot now = watch(8_000, names);
        assertThat(Findings.of(now).all()).noneMatch(Finding::isStanding);
        sentences.clear();
        var _ = fault.startsWith("> ") ? play.choose(fault.substring(2), now) : play.act(fault);
        now = watch(WATCHED_MS, names);
        assertThat(sentences).as("the fault can be seen").anyMatch(names.asPredicate());

        Findings findings = Findings.of(now);
        Offers offers = play.offers(now);
        Headline.of(now, new NewsFeed().of(now), findings)
                .flatMap(said -> Remedy.of(said, findings, offers))
                .ifPresent(button -> {
                    var _ = play.press(button.offer());
                });
        for (long endMs = play.nowMs() + REPAIRED_MS_MAX;
                !goingOn(now).isEmpty() && play.nowMs() < endMs; ) {
            now = watch(0, null);
        }
        assertThat(goingOn(now))
                .as(
                        "troubles after the button; %s; %s",
                        play.log.getLast(), new LinkedHashSet<>(sentences))
                .isEmpty();
        assertThat(
                        Findings.of(now).troubles().stream()
                                .filter(each -> each.records() > 0)
                                .map(each -> each.sentence().toString()))
                .as("harms to records")
                .allMatch(names.asPredicate());
        assertThat(wrong).as("sentences with another cause, or with none").isEmpty();
        assertThat(judge.objections()).isEmpty();
    }

    private static List<String> goingOn(Snapshot now) {
        return Findings.of(now).troubles().stream()
                .filter(each -> !each.isPast())
                .map(each -> each.sentence().toString())
                .toList();
    }

    /// @param names null while the cluster recovers
    private Snapshot watch(long ms, @Nullable Pattern names) {
        long endMs = play.nowMs() + ms;
        Snapshot now;
        do {
            SeenRun.Moment moment = play.after(Judge.LOOK_MS);
            judge.look(moment, Screen.Picture.GRID);
            now = moment.shown();
            Headline said = Headline.of(now, new NewsFeed().of(now), Findings.of(now)).orElse(null);
            String text = said == null ? "" : said.text().toString();
            sentences.add(text);
            boolean isWrong =
                    names != null
                            && said != null
                            && said.finding() != null
                            && said.finding().isStanding()
                            && !names.matcher(text).find();
            wrongLooks = isWrong ? wrongLooks + 1 : 0;
            if (wrongLooks >= Judge.FALSE_LOOKS) {
                wrong.add(text);
            }
        } while (play.nowMs() < endMs);
        return now;
    }
}
