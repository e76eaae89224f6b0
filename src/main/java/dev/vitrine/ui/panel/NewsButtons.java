package dev.vitrine.ui.panel;

import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.ui.theme.LiveText;

import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.layout.HBox;

import java.util.ArrayList;
import java.util.List;

/// The buttons beside the sentence, at most two. The first is the remedy, or else *Why?*. The
/// second is a menu with all other commands for the sentence.
final class NewsButtons extends HBox {
    private final Button action = PanelParts.button("");
    private final Button why = PanelParts.button("");
    private final MenuButton menu = new MenuButton();
    private final MenuItem whyItem;
    private final MenuItem again;
    private final MenuItem findings;
    private final MenuItem lesson;

    NewsButtons(NewsBar.Actions actions) {
        super(6);
        setId("news-buttons");
        setAlignment(Pos.CENTER_LEFT);
        action.setId("news-action");
        action.getStyleClass().add("v-primary");
        action.setOnAction(_ -> actions.act(action));
        why.setId("news-why");
        why.setOnAction(_ -> actions.why());
        LiveText.setText(why, english("Why?"));
        LiveText.setTip(why, english("Show all that led to it"));
        menu.setId("news-menu");
        menu.setMinWidth(USE_PREF_SIZE);
        LiveText.setText(menu, english("More"));
        whyItem = item("news-why", actions::why);
        LiveText.setText(whyItem, english("Why?"));
        again = item("news-again", actions::showAgain);
        LiveText.setText(again, english("Show that again"));
        findings = item("news-findings", actions::showFindings);
        LiveText.setText(findings, english("Show all problems and remarks"));
        lesson = item("news-lesson", actions::startLesson);
    }

    private static MenuItem item(String id, Runnable action) {
        MenuItem item = new MenuItem();
        item.setId(id);
        item.setMnemonicParsing(false);
        item.setOnAction(_ -> action.run());
        return item;
    }

    void show(NewsBar.State now) {
        action.setText(now.action());
        lesson.setText(say("Open the lesson “%s”", now.lesson()));
        List<MenuItem> items = items(now);
        if (!menu.getItems().equals(items)) {
            menu.getItems().setAll(items);
        }
        List<Node> wanted = new ArrayList<>();
        if (!now.action().isEmpty()) {
            wanted.add(action);
        } else if (now.hasCause()) {
            wanted.add(why);
        }
        if (!items.isEmpty()) {
            wanted.add(menu);
        }
        // A button that stays is not removed, so it keeps the focus.
        getChildren().retainAll(wanted);
        wanted.stream()
                .filter(each -> each.getParent() == null)
                .forEach(each -> getChildren().add(wanted.indexOf(each), each));
    }

    private List<MenuItem> items(NewsBar.State now) {
        List<MenuItem> items = new ArrayList<>();
        if (now.hasCause() && !now.action().isEmpty()) {
            items.add(whyItem);
        }
        if (now.canReplay()) {
            items.add(again);
        }
        if (now.hasOtherFindings()) {
            items.add(findings);
        }
        if (!now.lesson().isEmpty()) {
            items.add(lesson);
        }
        return items;
    }
}
