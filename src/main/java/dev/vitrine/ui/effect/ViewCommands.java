package dev.vitrine.ui.effect;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.picture.shapes.RecordHighlight;
import dev.vitrine.ui.command.Choice;
import dev.vitrine.ui.command.Command;
import dev.vitrine.ui.command.CommandSet;
import dev.vitrine.ui.command.LanguageButton;
import dev.vitrine.ui.command.Scope;
import dev.vitrine.ui.common.Appearance;
import dev.vitrine.ui.common.WindowPreferences.Look;
import dev.vitrine.ui.common.WindowPreferences.Motion;
import dev.vitrine.ui.course.LessonList;
import dev.vitrine.ui.frame.Overlays;
import dev.vitrine.ui.frame.Panels;
import dev.vitrine.ui.frame.ViewTabs;
import dev.vitrine.ui.glossary.GlossaryPanel;
import dev.vitrine.ui.model.WindowModel;
import dev.vitrine.ui.page.CourseSwitch;

import javafx.geometry.Side;

import java.util.Locale;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The effects of the commands for the panels, the appearance and the help.
public record ViewCommands(
        CommandSet commands, Panels panels, Appearance appearance, Overlays overlays) {

    public void bindPanels(ViewTabs tabs) {
        panels.zoom().bind(commands);
        bindPanel(Command.LESSON_PANEL, Side.LEFT);
        bindPanel(Command.INSPECTOR, Side.RIGHT);
        bindPanel(Command.DRAWER, Side.BOTTOM);
        commands.on(Command.METRICS)
                .runs(panels::toggleMetrics)
                .ticked(panels.metrics()::isVisible);
        commands.on(Command.TAB).lists(tabs::choices);
        commands.on(Command.PREVIOUS_TAB).runs(() -> tabs.openNext(-1));
        commands.on(Command.NEXT_TAB).runs(() -> tabs.openNext(1));
        commands.on(Command.NEXT_PART).runs(() -> panels.goToPart(1));
        commands.on(Command.PREVIOUS_PART).runs(() -> panels.goToPart(-1));
    }

    private void bindPanel(Command command, Side side) {
        commands.on(command)
                .runs(() -> panels.toggle(side))
                .when(() -> panels.has(side))
                .ticked(() -> panels.isOpen(side));
    }

    public void bindAppearance() {
        commands.on(Command.SIZE)
                .lists(() -> Appearance.PERCENTS.stream().map(this::size).toList());
        commands.on(Command.PROJECTOR)
                .runs(panels::toggleProjector)
                .ticked(appearance::isForProjector);
        commands.on(Command.LARGER)
                .runs(() -> appearance.changePercent(1))
                .when(() -> appearance.percent() < Appearance.PERCENTS.getLast());
        commands.on(Command.SMALLER)
                .runs(() -> appearance.changePercent(-1))
                .when(() -> appearance.percent() > Appearance.PERCENTS.getFirst());
        commands.on(Command.LOOK).lists(() -> Stream.of(Look.values()).map(this::look).toList());
        commands.on(Command.SWITCH_COLOURS).runs(appearance::toggleTheme);
        commands.on(Command.MOTION)
                .offers(() -> Stream.of(Motion.values()).map(this::motion).toList());
    }

    /// The size for a projector is one more value of this setting.
    private Choice size(int percent) {
        return Choice.value(
                "size-" + percent,
                percent + " %",
                percent == appearance.percent() && !appearance.isForProjector(),
                () -> {
                    if (appearance.isForProjector()) {
                        panels.toggleProjector();
                    }
                    appearance.setPercent(percent);
                });
    }

    private Choice look(Look look) {
        return Choice.value(
                "look-" + look.name().toLowerCase(Locale.ROOT),
                switch (look) {
                    case SYSTEM -> say("Same colours as the system");
                    case DARK -> say("Dark");
                    case LIGHT -> say("Light");
                },
                look == appearance.look(),
                () -> appearance.setLook(look));
    }

    private Choice motion(Motion motion) {
        return Choice.value(
                "motion-" + motion.name().toLowerCase(Locale.ROOT),
                switch (motion) {
                    case SYSTEM -> say("Motion follows the system");
                    case FULL -> say("Full motion");
                    case REDUCED -> say("Reduced motion");
                },
                motion == appearance.motion(),
                () -> appearance.setMotion(motion));
    }

    /// @param onChange runs after the user has chosen another language
    public void bindLanguage(LessonList list, Runnable onChange) {
        commands.on(Command.LANGUAGE)
                .offers(() ->
                        list.library().languages().stream()
                                .map(each -> language(each, list, onChange))
                                .toList());
    }

    private static Choice language(String language, LessonList list, Runnable onChange) {
        boolean isChosen = language.equals(list.library().language());
        return Choice.value(
                "language-" + language,
                LanguageButton.nameOf(language),
                isChosen,
                () -> {
                    if (!isChosen) {
                        list.setLanguage(language);
                        onChange.run();
                    }
                });
    }

    /// @param glossary gives the glossary of the layout that is shown
    public void bindHelp(Supplier<GlossaryPanel> glossary) {
        commands.on(Command.GLOSSARY)
                .runs(() -> glossary.get().toggle())
                .ticked(() -> glossary.get().openProperty().get());
        commands.on(Command.KEYS).runs(overlays::toggleKeys);
        commands.on(Command.ABOUT).runs(overlays::showAbout);
    }

    /// Closes what lies on top: a sheet or a form, the glossary, a record, or the list of lessons.
    /// Otherwise it clears the selection.
    public void bindDismissing(
            Supplier<GlossaryPanel> glossary, CourseSwitch course, WindowModel model) {
        BooleanSupplier hasSelection =
                () ->
                        Scope.PANELS.contains(commands.scope())
                                && (model.selectionProperty().get() != null
                                        || !model.marksProperty()
                                                .get()
                                                .equals(RecordHighlight.NONE));
        commands.on(Command.DISMISS)
                .runs(() -> {
                    if (!overlays.hide()
                            && !glossary.get().hide()
                            && !panels.closeRecord()
                            && !(course.isShown() && course.page().closeHandIn())
                            && !course.hide()) {
                        model.selectionProperty().set(null);
                        model.marksProperty().set(RecordHighlight.NONE);
                    }
                })
                .when(() ->
                        overlays.isShown()
                                || glossary.get().openProperty().get()
                                || panels.showsRecord()
                                || course.isShown()
                                || (hasSelection.getAsBoolean() && !panels.isTyping()));
    }
}
