package dev.vitrine.ui.frame;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.ui.command.Command;
import dev.vitrine.ui.command.CommandSet;
import dev.vitrine.ui.command.LanguageButton;
import dev.vitrine.ui.command.Tools;
import dev.vitrine.ui.panel.PanelParts;
import dev.vitrine.ui.theme.LiveText;

import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.Region;

import java.util.ArrayList;
import java.util.List;

/// The tools of the list of lessons: the way back, the search and the language.
public final class CourseTools {
    private final Button back;
    private final Region gap = Tools.gap();
    private final ToggleButton glossary;
    private final LanguageButton language;

    public CourseTools(CommandSet commands) {
        back = commands.attach(Command.BACK, new Button());
        back.setId("leave-course");
        LiveText.keep(back.textProperty(), () -> "‹ " + say("Back"));
        glossary = commands.toggle(Command.GLOSSARY);
        language = new LanguageButton(commands);
    }

    /// @param ofPage the controls that belong to the page itself
    public Tools with(List<Node> ofPage) {
        List<Node> nodes = new ArrayList<>(List.of(back, gap));
        nodes.addAll(ofPage);
        nodes.addAll(List.of(glossary, language));
        return new Tools(
                nodes, List.of(taken -> PanelParts.show(glossary, !taken), language::shorten));
    }
}
