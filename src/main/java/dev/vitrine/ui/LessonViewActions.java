package dev.vitrine.ui;

import dev.vitrine.lesson.ChangeableSetting;
import dev.vitrine.lesson.file.AnswerSheet;
import dev.vitrine.ui.lesson.LessonView;
import dev.vitrine.ui.model.Catalogue.Entry;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Runs what the lesson view requests.
record LessonViewActions(VitrineWindow window) implements LessonView.Actions {
    @Override
    public void press() {
        window.lessons().continueLesson();
    }

    @Override
    public void goTo(int chapter, int step) {
        window.lessons().goTo(chapter, step);
    }

    @Override
    public void goBack() {
        window.lessons().goBack();
    }

    @Override
    public void startNext() {
        window.lessons().startNext();
    }

    @Override
    public Optional<Entry> find(String id) {
        return Optional.ofNullable(window.lessons().catalogueProperty().get())
                .flatMap(all -> all.find(id));
    }

    @Override
    public void start(Path lesson) {
        window.lessons().start(lesson, 1);
    }

    @Override
    public void saveAnswers(String name) {
        window.saveAnswers(name);
    }

    @Override
    public List<AnswerSheet.Entry> firstAnswers() {
        return window.lessons().firstAnswers();
    }

    @Override
    public void forgetAnswers(boolean keepsRun) {
        window.lessons().forgetAnswers(keepsRun);
    }

    @Override
    public void showLessons() {
        window.layout().toggleLessons();
    }

    @Override
    public void explainCause() {
        window.explore();
        window.layout().cause().ifPresent(window::askWhy);
    }

    @Override
    public void explore() {
        window.explore();
    }

    @Override
    public void present() {
        window.lecture().start();
    }

    @Override
    public void setHalfSpeed(boolean chosen) {
        window.layout().setHalfSpeed(chosen);
    }

    @Override
    public void change(ChangeableSetting setting, String value) {
        window.challenges().change(setting, value);
    }

    @Override
    public void runTest() {
        window.challenges().runTest();
    }

    @Override
    public void tryAgain() {
        window.challenges().tryAgain();
    }

    @Override
    public void showRecords() {
        window.explore();
        window.panels().openTab("ledger");
    }

    @Override
    public void saveRun() {
        window.challenges().saveRun();
    }
}
