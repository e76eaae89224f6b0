package dev.vitrine.ui.action;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.workload.Administrator.Owner;
import dev.vitrine.cluster.workload.Administrator.Setting;
import dev.vitrine.lesson.Action.Configure;
import dev.vitrine.ui.panel.SettingsPart;
import dev.vitrine.ui.run.CurrentSession;
import dev.vitrine.ui.run.Undo;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/// Reads and changes the settings of a broker or a topic.
public record SettingActions(CurrentSession current) implements SettingsPart.Actions {

    @Override
    public CompletableFuture<List<Setting>> settings(Owner owner) {
        return current.ask(now -> now.settings(owner), List.of());
    }

    @Override
    public CompletableFuture<?> set(Owner owner, Setting setting, @Nullable String value) {
        String name = setting.name();
        // A setting that a broker reads only at its start has no default to return to, only an
        // earlier value.
        boolean hasBefore = setting.isOwn() || (setting.readOnly() && !setting.value().isEmpty());
        String before = hasBefore ? setting.value() : null;
        return current.attempt(
                say("Change %s", name),
                now -> now.perform(new Configure(owner, name, value)),
                new Undo.Step(
                        say("%s is %s again", name, setting.value()),
                        now -> now.perform(new Configure(owner, name, before))));
    }
}
