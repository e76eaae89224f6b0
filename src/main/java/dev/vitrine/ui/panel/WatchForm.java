package dev.vitrine.ui.panel;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.watch.NameFilter;
import dev.vitrine.cluster.watch.Target;
import dev.vitrine.ui.theme.Fxml;

import javafx.fxml.FXML;
import javafx.scene.control.Button;
import javafx.scene.control.TextField;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/// Asks which cluster to watch.
@SuppressWarnings("NullAway.Init")
final class WatchForm extends AddForm {
    @FXML private TextField address;
    @FXML private TextField config;
    @FXML private TextField topics;
    @FXML private TextField groups;
    @FXML private Button choose;

    WatchForm(Target first, Supplier<Optional<Path>> chooser) {
        super("watch", say("Watch a real cluster. Vitrine only reads."), say("Watch"));
        Fxml.load("watch-form.fxml", this);
        arrange();
        address.setText(first.bootstrap());
        config.setText(Objects.toString(first.config(), ""));
        topics.setText(String.join(", ", first.topics().names()));
        groups.setText(String.join(", ", first.groups().names()));
        choose.setOnAction(_ -> chooser.get().ifPresent(file -> config.setText(file.toString())));
    }

    Optional<String> rejection() {
        try {
            entered();
            return Optional.empty();
        } catch (InvalidPathException e) {
            return Optional.of(say("Cannot open %s: %s", e.getInput(), e.getReason()));
        }
    }

    /// The entered target. Quotes are removed from the path, because Windows copies a path with
    /// quotes.
    Target entered() {
        String file = config.getText().replace("\"", "").strip();
        return new Target(
                address.getText().strip(),
                file.isEmpty() ? null : Path.of(file),
                NameFilter.of(topics.getText()),
                NameFilter.of(groups.getText()));
    }
}
