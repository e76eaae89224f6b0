package dev.vitrine.cluster.workload;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Map.entry;

import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.lesson.Question;
import dev.vitrine.lesson.file.LessonLibrary;

import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/// A student who knows Kafka's defaults must not get a question wrong because a client of the
/// lesson has another setting. So the lesson tells the setting before it asks.
final class ToldSettingsTest {
    private static final String RESET = ConsumerConfig.AUTO_OFFSET_RESET_CONFIG;
    private static final Bootstrap NO_BROKER = Bootstrap.of("127.0.0.1:0");

    /// The settings that change what happens, and the words that tell them in English or German.
    private static final Map<String, String> WORDS =
            Map.ofEntries(
                    entry(RESET, "oldest|the beginning|auto.offset.reset|ältest|Anfang"),
                    entry("acks", "acks="),
                    entry("batch.size", "batch.size"),
                    entry("client.rack", "client.rack"),
                    entry("compression.type", "gzip"),
                    entry("enable.auto.commit", "commit"),
                    entry("enable.idempotence", "protection|idempotence|Schutz|Idempotenz"),
                    entry("group.instance.id", "group.instance.id"),
                    entry("group.protocol", "group.protocol"),
                    entry("isolation.level", "read_committed"),
                    entry("partition.assignment.strategy", "partition.assignment.strategy"),
                    entry("partitioner.class", "[Pp]artitioner"),
                    entry("retries", "does not send again|nichts noch einmal"),
                    entry("share.acknowledgement.mode", "accepts|bestätigt"),
                    entry("share.acquire.mode", "one order at a time|höchstens eine"),
                    entry("transactional.id", "transaction|Transaktion"));

    /// Times, names, and what no lesson can observe. They change when something happens.
    private static final Pattern OTHERS =
            Pattern.compile(
                    ".*\\.ms|max\\.poll\\.records|max\\.in\\.flight.*|.*serializer"
                            + "|(client|group)\\.id|bootstrap\\.servers|enable\\.metrics\\.push");

    private static final String NEVER = "";

    /// A setting counts from the first question after its client has started. These count from a
    /// later step, or never.
    private static final Map<String, String> COUNTS_FROM =
            Map.ofEntries(
                    // The questions before are about what the broker does with the first attempt.
                    entry("too-few-replicas waiter enable.idempotence", "2.4"),
                    entry("lost-answer till enable.idempotence", "2.3"),
                    entry("numbered-batches till enable.idempotence", "1.4"),
                    entry("epochs kiosk retries", "1.4"),
                    // The questions before are about other clients, or before the setting is used.
                    entry("acks-zero till acks", "1.3"),
                    entry("batching branch compression.type", "2.1"),
                    entry("rebalance Dan partition.assignment.strategy", "1.3"),
                    entry("share-group cook1 share.acknowledgement.mode", "1.4"),
                    entry("share-group cook2 share.acknowledgement.mode", "1.4"),
                    entry("share-group cook3 share.acknowledgement.mode", "1.4"),
                    entry("share-group cook4 share.acknowledgement.mode", "1.4"),
                    // Nobody crashes between its work and its commit, and no question is about an
                    // offset.
                    entry("outbox bistro enable.auto.commit", NEVER),
                    entry("outbox canteen enable.auto.commit", NEVER),
                    entry("records-are-bytes cook1 enable.auto.commit", NEVER),
                    entry("records-are-bytes cook2 enable.auto.commit", NEVER),
                    entry("try-again-later baker enable.auto.commit", NEVER),
                    entry("try-again-later cook enable.auto.commit", NEVER),
                    entry("why-kafka kitchen enable.auto.commit", NEVER),
                    entry("why-kafka marketing enable.auto.commit", NEVER),
                    entry("why-kafka office enable.auto.commit", NEVER),
                    // The step says that the consumer gets the records, and asks what follows.
                    entry("commit-before-or-after bar auto.offset.reset", NEVER),
                    entry("commit-before-or-after canteen auto.offset.reset", NEVER),
                    entry("commit-before-or-after bistro auto.offset.reset", "2.3"),
                    entry("test-first-steps office auto.offset.reset", NEVER),
                    entry("exactly-once billing auto.offset.reset", "1.3"),
                    entry("exactly-once post auto.offset.reset", NEVER),
                    entry("once-side-by-side billing auto.offset.reset", "1.5"),
                    entry("once-side-by-side post auto.offset.reset", NEVER),
                    entry("read-again billing auto.offset.reset", NEVER),
                    entry("poll-loop cook auto.offset.reset", NEVER),
                    entry("poll-loop bistro auto.offset.reset", NEVER),
                    entry("poll-loop baker auto.offset.reset", NEVER),
                    // No question is about the records from before the consumer's start.
                    entry("members-that-stay dora auto.offset.reset", NEVER),
                    entry("members-that-stay tom auto.offset.reset", NEVER),
                    entry("members-that-stay gus auto.offset.reset", NEVER),
                    entry("nearest-replica auditor auto.offset.reset", NEVER),
                    // An automatic commit would come after the work, too.
                    entry("members-that-stay dora enable.auto.commit", NEVER),
                    entry("members-that-stay emil enable.auto.commit", NEVER),
                    entry("what-is-wrong cook1 enable.auto.commit", NEVER),
                    entry("what-is-wrong cook2 enable.auto.commit", NEVER),
                    entry("what-is-wrong cook3 enable.auto.commit", NEVER),
                    // The questions are about refusals and pauses.
                    entry("two-teams stranger auto.offset.reset", NEVER),
                    entry("two-teams billing auto.offset.reset", NEVER),
                    entry("two-teams billing enable.auto.commit", NEVER),
                    entry("two-teams report auto.offset.reset", NEVER),
                    entry("noisy-neighbour newsletter batch.size", NEVER),
                    // Without a second attempt there is no repeat.
                    entry("epochs kiosk enable.idempotence", NEVER),
                    entry("epochs market enable.idempotence", NEVER),
                    // The default of Kafka Streams.
                    entry("streams-count counter auto.offset.reset", NEVER));

    /// A setting of a client that is not Kafka's default.
    ///
    /// @param step the index of the step that starts the client; 0 also for the topology
    private record Deviation(String client, String setting, int step) {
        String name(Lesson lesson) {
            return lesson.id() + " " + client + " " + setting;
        }
    }

    private static List<Lesson> lessons(String language) {
        LessonLibrary library = new LessonLibrary(Path.of("scenarios"), language);
        return library.course().lessons().stream()
                .map(id -> library.read(library.find(id).orElseThrow()))
                .toList();
    }

    private static List<Step> steps(Lesson lesson) {
        return lesson.chapters().stream().flatMap(each -> each.steps().stream()).toList();
    }

    /// `1.1`, `1.2`, `2.1`
    private static List<String> numbers(Lesson lesson) {
        List<String> numbers = new ArrayList<>();
        for (int chapter = 0; chapter < lesson.chapters().size(); chapter++) {
            for (int step = 0; step < lesson.chapters().get(chapter).steps().size(); step++) {
                numbers.add((chapter + 1) + "." + (step + 1));
            }
        }
        return numbers;
    }

    private static Set<String> changed(AbstractConfig config, ConfigDef kafka) {
        Map<String, Object> defaults = kafka.defaultValues();
        Set<String> names = new TreeSet<>();
        config.originals()
                .forEach((name, value) -> {
                    if (!String.valueOf(value)
                            .equalsIgnoreCase(String.valueOf(defaults.get(name)))) {
                        names.add(name);
                    }
                });
        return names;
    }

    private static List<Deviation> deviations(Lesson lesson) {
        List<Deviation> found = new ArrayList<>();
        List<Step> steps = steps(lesson);
        // Groups that have a member, or have left an offset. Their next member begins there.
        Set<String> begun = new HashSet<>();
        Map<String, String> groups = new HashMap<>();
        boolean hasRecords = false;
        for (int step = 0; step < steps.size(); step++) {
            List<Action> actions =
                    new ArrayList<>(step == 0 ? lesson.topology().actions() : List.of());
            actions.addAll(steps.get(step).actions());
            for (Action action : actions) {
                if (action instanceof Action.Send) {
                    hasRecords = true;
                } else if (action instanceof Action.CrashClient(String client)) {
                    begun.remove(groups.get(client));
                } else if (action instanceof Action.StartProducer(ProducerPlan plan)) {
                    for (String name : changed(plan)) {
                        found.add(new Deviation(plan.name(), name, step));
                    }
                } else if (action instanceof Action.StartConsumer(ConsumerPlan plan)) {
                    groups.put(plan.name(), plan.group());
                    boolean isFirst = plan.group().isEmpty() || begun.add(plan.group());
                    for (String name : changed(plan)) {
                        if (!name.equals(RESET) || (isFirst && hasRecords)) {
                            found.add(new Deviation(plan.name(), name, step));
                        }
                    }
                }
            }
        }
        return found;
    }

    private static Set<String> changed(ProducerPlan plan) {
        Set<String> names =
                changed(ClientSettings.ofProducer(plan, NO_BROKER), ProducerConfig.configDef());
        if (names.contains("acks")) {
            // Kafka's producer then switches it off, too.
            names.remove("enable.idempotence");
        }
        return names;
    }

    private static Set<String> changed(ConsumerPlan plan) {
        Set<String> names =
                changed(ClientSettings.ofConsumer(plan, NO_BROKER), ConsumerConfig.configDef());
        if (plan.group().isEmpty()) {
            // Without a group, Kafka's consumer does not commit either.
            names.remove("enable.auto.commit");
        }
        return names;
    }

    /// What the student reads from one step up to the question of another.
    private static String read(List<Step> steps, int from, int asked, boolean isOnPaper) {
        StringBuilder text = new StringBuilder();
        for (int at = from; at <= asked; at++) {
            Step step = steps.get(at);
            Question question = step.question();
            if (isOnPaper && !step.guidance().onPaper().isEmpty()) {
                text.append(step.guidance().onPaper());
            } else {
                text.append(step.narration()).append(question == null ? "" : question.text());
            }
            text.append(at < asked ? step.explanation() : "");
        }
        return text.toString();
    }

    @ParameterizedTest
    @CsvSource({"en, false", "en, true", "de, false", "de, true"})
    @Tag("slow")
    void settingIsToldBeforeTheQuestionThatItDecides(String language, boolean isOnPaper) {
        Set<String> untold = new TreeSet<>();
        for (Lesson lesson : lessons(language)) {
            List<Step> steps = steps(lesson);
            List<String> numbers = numbers(lesson);
            for (Deviation each : deviations(lesson)) {
                String words = WORDS.get(each.setting());
                String later = COUNTS_FROM.get(each.name(lesson));
                if (words == null || NEVER.equals(later)) {
                    continue;
                }
                int asked = later == null ? each.step() : numbers.indexOf(later);
                while (asked < steps.size() && steps.get(asked).question() == null) {
                    asked++;
                }
                // Where one consumer begins says nothing about the next one.
                int from = each.setting().equals(RESET) ? each.step() : 0;
                if (asked < steps.size()
                        && !Pattern.compile(words)
                                .matcher(read(steps, from, asked, isOnPaper))
                                .find()) {
                    untold.add(each.name(lesson) + ", before " + numbers.get(asked));
                }
            }
        }
        assertThat(untold).isEmpty();
    }

    @Test
    void eachSettingIsKnownAndEachExceptionIsOfALesson() {
        Set<String> settings = new TreeSet<>();
        Set<String> names = new HashSet<>();
        for (Lesson lesson : lessons(LessonLibrary.ENGLISH)) {
            for (Deviation each : deviations(lesson)) {
                settings.add(each.setting());
                names.add(each.name(lesson));
            }
        }
        assertThat(settings)
                .allMatch(each -> WORDS.containsKey(each) || OTHERS.matcher(each).matches());
        assertThat(names).containsAll(COUNTS_FROM.keySet());
    }
}
