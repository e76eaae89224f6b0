package dev.vitrine.ui.action;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Action;
import dev.vitrine.support.failure.Futures;
import dev.vitrine.ui.common.Notifications;
import dev.vitrine.ui.model.Forms;
import dev.vitrine.ui.panel.AddPopovers;
import dev.vitrine.ui.run.CurrentSession;
import dev.vitrine.ui.run.Undo;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;

/// Implements the forms that add or change topics, producers and consumers, and adds brokers. Each
/// action registers its undo step.
public record AddActions(CurrentSession current, Notifications notifications)
        implements AddPopovers.Actions {
    @Override
    public CompletableFuture<?> add(Forms.Topic topic) {
        return current.attempt(
                say("Add %s", topic.name()),
                now -> now.create(topic),
                new Undo.Step(
                        say("the topic %s is deleted", topic.name()),
                        now -> now.deleteTopic(topic.name())));
    }

    @Override
    public CompletableFuture<?> add(Forms.Producer producer) {
        return current.attempt(
                say("Add %s", producer.name()),
                now -> now.start(producer),
                stopped(producer.name()));
    }

    @Override
    public CompletableFuture<?> add(Forms.Consumer consumer) {
        return current.attempt(
                say("Add %s", consumer.name()),
                now -> now.start(consumer),
                stopped(consumer.name()));
    }

    @Override
    public CompletableFuture<?> change(Forms.Producer producer) {
        AtomicReference<Forms.Producer> before = new AtomicReference<>(producer);
        return current.attempt(
                say("Change %s", producer.name()),
                now -> {
                    now.producer(producer.name()).ifPresent(before::set);
                    now.change(producer);
                },
                new Undo.Step(
                        say("%s has its old settings", producer.name()),
                        now -> now.change(Objects.requireNonNull(before.get()))));
    }

    @Override
    public CompletableFuture<?> change(Forms.Consumer consumer) {
        AtomicReference<Forms.Consumer> before = new AtomicReference<>(consumer);
        return current.attempt(
                say("Change %s", consumer.name()),
                now -> {
                    now.consumer(consumer.name()).ifPresent(before::set);
                    now.change(consumer);
                },
                new Undo.Step(
                        say("%s has its old settings", consumer.name()),
                        now -> now.change(Objects.requireNonNull(before.get()))));
    }

    public void addBroker() {
        Set<Integer> added = ConcurrentHashMap.newKeySet();
        CompletableFuture<?> done =
                current.attempt(
                        say("Add a broker"),
                        now -> {
                            List<Integer> before = now.cluster().nodeIds();
                            now.perform(new Action.AddBroker());
                            now.cluster().nodeIds().stream()
                                    .filter(id -> !before.contains(id))
                                    .findFirst()
                                    .ifPresent(added::add);
                        },
                        new Undo.Step(
                                say("the new broker is removed"),
                                now ->
                                        added.stream()
                                                .filter(now.cluster().nodeIds()::contains)
                                                .forEach(id ->
                                                        now.perform(new Action.RemoveBroker(id)))));
        Futures.whenDone(
                done,
                (_, failure) -> {
                    if (failure != null) {
                        failed(String.valueOf(failure.getMessage()));
                    } else {
                        added.forEach(id ->
                                notifications.info(
                                        say(
                                                "Broker %s is new and empty, because Kafka moves no"
                                                        + " replicas by itself.",
                                                id)));
                    }
                });
    }

    @Override
    public void failed(String sentence) {
        current.showError(sentence);
    }

    private static Undo.Step stopped(String client) {
        return new Undo.Step(
                say("%s is stopped", client), now -> now.perform(new Action.StopClient(client)));
    }
}
