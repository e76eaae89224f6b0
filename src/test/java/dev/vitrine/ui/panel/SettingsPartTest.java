package dev.vitrine.ui.panel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.cluster.workload.Administrator.Owner;
import dev.vitrine.cluster.workload.Administrator.Setting;
import dev.vitrine.ui.Fx;

import javafx.event.ActionEvent;
import javafx.scene.Scene;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/// The cluster answers late: until then a person has gone on.
final class SettingsPartTest {
    private static final String IN_SYNC = "min.insync.replicas";
    private static final String RETENTION = "retention.ms";

    /// What was asked for, and is answered when the test says so.
    private final List<CompletableFuture<?>> changes = new ArrayList<>();

    private final List<String> asked = new ArrayList<>();
    private String inSync = "2";
    private final SettingsPart part = Fx.on(() -> new SettingsPart(new Cluster()));
    private final Scene scene = Fx.on(() -> new Scene(part));

    private final class Cluster implements SettingsPart.Actions {
        @Override
        public CompletableFuture<List<Setting>> settings(Owner owner) {
            return CompletableFuture.completedFuture(
                    List.of(setting(IN_SYNC, inSync), setting(RETENTION, "604800000")));
        }

        @Override
        public CompletableFuture<?> set(Owner owner, Setting setting, @Nullable String value) {
            asked.add(setting.name() + " = " + value);
            changes.add(new CompletableFuture<>());
            return changes.getLast();
        }
    }

    private static Setting setting(String name, String value) {
        return new Setting(name, value, "DYNAMIC_TOPIC_CONFIG", false, "What it does.");
    }

    private TextField field(String name) {
        return (TextField)
                Objects.requireNonNull(scene.lookup("#setting-" + name.replace('.', '-')));
    }

    private void enter(String name, String value) {
        TextField field = field(name);
        field.requestFocus();
        field.setText(value);
        field.fireEvent(new ActionEvent());
    }

    private String rejection() {
        return ((Label) scene.lookup("#settings-refusal")).getText();
    }

    @Test
    void whatIsTypedMeanwhileStays() {
        Fx.on(() -> {
            part.show(new Owner.Topic("orders"));
            enter(IN_SYNC, "1");
            field(RETENTION).requestFocus();
            field(RETENTION).setText("600");
            field(RETENTION).positionCaret(3);

            inSync = "1";
            changes.getFirst().complete(null);

            assertThat(field(IN_SYNC).getText()).isEqualTo("1");
            TextField typed = field(RETENTION);
            assertThat(scene.getFocusOwner()).isSameAs(typed);
            assertThat(typed.getCaretPosition()).isEqualTo(3);
            typed.appendText("00");
            typed.fireEvent(new ActionEvent());
            assertThat(asked).containsExactly(IN_SYNC + " = 1", RETENTION + " = 60000");
            return true;
        });
    }

    @Test
    void aTimeMayHaveAUnit() {
        Fx.on(() -> {
            part.show(new Owner.Topic("orders"));
            enter(RETENTION, "1,5 min");
            return true;
        });

        assertThat(asked).containsExactly(RETENTION + " = 90000");
    }

    @Test
    void aRejectionStaysWhenWhatWasAskedBeforeIsDone() {
        Fx.on(() -> {
            part.show(new Owner.Topic("orders"));
            enter(IN_SYNC, "1");
            enter(IN_SYNC, "0");
            changes.getLast().completeExceptionally(new IllegalStateException("At least 1."));
            inSync = "1";
            changes.getFirst().complete(null);
            assertThat(field(IN_SYNC).getText()).isEqualTo("1");
            assertThat(rejection()).isEqualTo("At least 1.");

            enter(IN_SYNC, "2");
            inSync = "2";
            changes.getLast().complete(null);
            assertThat(rejection()).isEmpty();
            return true;
        });
    }
}
