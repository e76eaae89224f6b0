package dev.vitrine.ui.side;

import dev.vitrine.picture.words.Link;
import dev.vitrine.picture.words.Mentions;
import dev.vitrine.ui.panel.PanelParts;

import javafx.scene.layout.VBox;

import java.util.List;
import java.util.function.Consumer;

/// Sentences with links, one below the other.
final class SentenceBox extends VBox {
    private final Consumer<Link> open;

    SentenceBox(Consumer<Link> open) {
        super(5);
        this.open = open;
    }

    void show(List<String> sentences, String style, Mentions mentions) {
        resize(sentences.size());
        for (int i = 0; i < sentences.size(); i++) {
            line(i).show(mentions.in(sentences.get(i)), style);
        }
    }

    /// Keeps or adds lines until there are so many.
    void resize(int count) {
        getChildren().remove(Math.min(count, getChildren().size()), getChildren().size());
        while (getChildren().size() < count) {
            getChildren().add(new LinkedLine(open));
        }
        PanelParts.show(this, count > 0);
    }

    LinkedLine line(int index) {
        return (LinkedLine) getChildren().get(index);
    }
}
