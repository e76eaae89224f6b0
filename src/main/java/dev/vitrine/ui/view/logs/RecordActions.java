package dev.vitrine.ui.view.logs;

import dev.vitrine.run.RecordPlace;

/// The user's actions on records. For the JavaFX thread.
public interface RecordActions {
    /// Lets the key of a record choose its partition.
    int ANY_PARTITION = -1;

    /// Opens a record in full.
    void show(RecordPlace place);

    /// Closes the record that is shown.
    void hide();

    /// Opens the search in a topic.
    void search(String topic);

    /// Opens the form that sends a record.
    void send(String topic, int partition);
}
