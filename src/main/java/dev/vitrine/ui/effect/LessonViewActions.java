package dev.vitrine.ui.effect;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.ChangeableSetting;
import dev.vitrine.lesson.CodeExample;
import dev.vitrine.lesson.Control;
import dev.vitrine.lesson.file.AnswerSheet;
import dev.vitrine.model.projection.news.Headline;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.presenter.Catalogue.Entry;
import dev.vitrine.support.output.OutputKind;
import dev.vitrine.ui.action.OfferActions;
import dev.vitrine.ui.course.Challenges;
import dev.vitrine.ui.course.FreePlay;
import dev.vitrine.ui.course.LessonLayout;
import dev.vitrine.ui.course.LessonList;
import dev.vitrine.ui.course.Lessons;
import dev.vitrine.ui.course.StudentProgress;
import dev.vitrine.ui.export.TextExport;
import dev.vitrine.ui.frame.ViewTabs;
import dev.vitrine.ui.lesson.LessonView;
import dev.vitrine.ui.page.Comparisons;
import dev.vitrine.ui.side.Place;

import javafx.scene.input.Clipboard;
import javafx.scene.input.DataFormat;

import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Implements the actions of the lesson view.
///
/// @param layout supplies the layout of the lesson view, which is created after these actions
public record LessonViewActions(
        Lessons lessons,
        LessonList list,
        StudentProgress progress,
        FreePlay freePlay,
        Challenges challenges,
        OfferActions offers,
        Comparisons comparisons,
        ViewTabs tabs,
        TextExport exports,
        Supplier<LessonLayout> layout,
        Consumer<Headline> onWhy)
        implements LessonView.Actions {
    @Override
    public void press() {
        lessons.continueLesson();
    }

    @Override
    public void goTo(int chapter, int step) {
        lessons.goTo(chapter, step);
    }

    @Override
    public void goBack() {
        lessons.goBack();
    }

    @Override
    public void showAgain() {
        lessons.review().showAgain();
    }

    @Override
    public void showMoment(double share) {
        lessons.review().showMoment(share);
    }

    @Override
    public void tryOut(Control control) {
        lessons.review().showPresent();
        layout.get().tryOut(control);
    }

    @Override
    public String brokers() {
        return layout.get().brokers().orElse("");
    }

    @Override
    public void copy(CodeExample example) {
        layout.get()
                .brokers()
                .ifPresent(brokers -> {
                    Clipboard.getSystemClipboard()
                            .setContent(Map.of(DataFormat.PLAIN_TEXT, example.at(brokers)));
                    exports.notifications().info(say("Copied to the clipboard."));
                });
    }

    @Override
    public void save(CodeExample example) {
        layout.get().brokers().ifPresent(brokers -> exports.saveProgram(example, brokers));
    }

    @Override
    public void startNext() {
        lessons.startNext();
    }

    @Override
    public Optional<Entry> find(String id) {
        return Optional.ofNullable(list.catalogueProperty().get()).flatMap(all -> all.find(id));
    }

    @Override
    public void start(Path lesson) {
        lessons.start(lesson, 1);
    }

    @Override
    public void saveAnswers(String name) {
        OffsetDateTime now = OffsetDateTime.now(ZoneId.systemDefault()).withNano(0);
        AnswerSheet sheet = progress.sheet().signed(name, now);
        if (exports.save(
                OutputKind.ANSWERS, say("Answers"), AnswerSheet.fileName(name), sheet.write())) {
            list.work().saved(sheet);
        }
    }

    @Override
    public AnswerSheet sheet() {
        return progress.sheet();
    }

    @Override
    public boolean isWorkSaved() {
        return list.work().isSaved(progress.sheet());
    }

    @Override
    public List<AnswerSheet.Entry> firstAnswers() {
        return progress.firstAnswers();
    }

    @Override
    public void forgetAnswers(boolean keepsRun) {
        lessons.changeStudent(keepsRun);
    }

    @Override
    public void explainCause() {
        layout.get().cause().ifPresent(onWhy);
    }

    @Override
    public void explore() {
        if (lessons.playing().isPresent()) {
            layout.get().explore();
        } else {
            freePlay.explore(layout.get()::explore);
        }
    }

    @Override
    public void chooseCase(int number) {
        lessons.setCase(number);
        lessons.goTo(1, 1);
    }

    @Override
    public void showMessages() {
        tabs.side().open(Place.MESSAGES);
    }

    @Override
    public void showWhy() {
        explore();
        tabs.askWhy();
    }

    @Override
    public void measure() {
        comparisons.show();
    }

    @Override
    public void change(ChangeableSetting setting, String value) {
        challenges.change(setting, value);
    }

    @Override
    public void runTest() {
        challenges.runTest();
    }

    @Override
    public void tryAgain() {
        challenges.tryAgain();
    }

    @Override
    public void showRecords() {
        explore();
        tabs.side().open(Place.LEDGER);
    }

    @Override
    public void undo() {
        offers.current().undo();
    }

    @Override
    public void prevent() {
        lessons.prevent();
    }

    @Override
    public Colour colourOf(Subject thing) {
        return layout.get().colourOf(thing);
    }

    @Override
    public void saveRun() {
        challenges.saveRun();
    }
}
