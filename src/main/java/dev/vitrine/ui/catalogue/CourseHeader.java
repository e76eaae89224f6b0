package dev.vitrine.ui.catalogue;

import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.ui.model.Catalogue;
import dev.vitrine.ui.theme.LiveText;
import dev.vitrine.ui.theme.Styles;

import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;

import java.util.List;

/// The header of the course page: the back button, the progress, the search field, and the menus.
final class CourseHeader extends HBox {
    final Button back = new Button();
    final Label progress = new Label();
    final TextField search = new TextField();
    final ToggleButton words = new ToggleButton();
    final MenuButton language = new MenuButton();
    final MenuButton look = new MenuButton();

    private final MenuButton own = new MenuButton();
    private final CoursePage.Actions actions;

    private List<MenuItem> plans = List.of();

    CourseHeader(CoursePage.Actions actions) {
        this.actions = actions;
        getStyleClass().add("v-lesson-header");
        back.setId("leave-course");
        back.setOnAction(event -> actions.close());
        progress.setId("course-progress");
        progress.getStyleClass().add(Styles.TITLE);
        Region gap = new Region();
        HBox.setHgrow(gap, Priority.ALWAYS);
        search.setId("lesson-search");
        LiveText.setPromptText(search, english("Search: lag, ISR, acks …"));
        LiveText.setAccessibleText(search, english("Search the lessons"));
        words.setId("open-words");
        LiveText.setText(words, english("Words"));
        own.getStyleClass().add("v-add");
        own.setId("more-lessons");
        LiveText.setText(own, english("Your own"));
        LiveText.setAccessibleTip(own, english("Your own lesson files"));
        MenuItem close =
                item("close-course", english("Back to Vitrine's course"), actions::closeCourse);
        own.setOnShowing(event -> close.setVisible(actions.isOwnCourse()));
        own.getItems()
                .addAll(
                        item("open-lesson", english("Open a lesson…"), actions::open),
                        item("new-lesson", english("New lesson…"), actions::create),
                        item("open-course", english("Open a course…"), actions::openCourse),
                        close);
        language.setId("course-language");
        Button explore = new Button();
        explore.setId("course-explore");
        LiveText.setText(explore, english("Explore freely"));
        explore.setOnAction(event -> actions.explore());
        look.getStyleClass().add("v-look");
        LiveText.setAccessibleTip(look, english("View settings and help"));
        for (Region each : List.of(back, progress, words, own, language, explore, look)) {
            each.setMinWidth(USE_PREF_SIZE);
        }
        getChildren().addAll(back, progress, gap, search, words, own, language, explore, look);
    }

    /// Lists the plans for teachers at the end of the menu *Your own*.
    void offer(List<Catalogue.Plan> all) {
        own.getItems().removeAll(plans);
        plans = all.stream().map(this::item).toList();
        own.getItems().addAll(plans);
    }

    private MenuItem item(Catalogue.Plan plan) {
        MenuItem item = new MenuItem(say("Plan for teachers: %s", plan.title()));
        item.setId("plan-" + plan.course().courseId());
        item.setOnAction(event -> actions.openPlan(plan.course()));
        return item;
    }

    private static MenuItem item(String id, String english, Runnable action) {
        MenuItem item = new MenuItem();
        item.setId(id);
        LiveText.setText(item, english);
        item.setOnAction(event -> action.run());
        return item;
    }
}
