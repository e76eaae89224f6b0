package dev.vitrine.ui.edit;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.ViewDirective;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.support.text.Texts;

import javafx.scene.control.ContextMenu;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuItem;

import org.jspecify.annotations.Nullable;

import java.text.Collator;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/// Builds the menu of targets that a text can refer to, by their plain names: the subjects on the
/// stage, and each sign that applies there.
///
/// @param drawWith returns the picture's elements as if a text also referred to these signs
/// @param link receives the chosen address
record ReferenceMenu(Function<List<Sign>, List<DrawnElement>> drawWith, Consumer<String> link) {
    /// @param canPin whether to offer pins, which need an explanation and a fact
    ContextMenu create(boolean canPin) {
        List<DrawnElement> things =
                drawWith.apply(List.of()).stream()
                        .filter(each ->
                                !(each.value() instanceof SignMeaning meaning) || meaning.isThing())
                        .toList();
        List<Menu> menus =
                new ArrayList<>(List.of(menu(say("A broker, partition or client"), "", things)));
        if (canPin) {
            menus.add(menu(say(Sign.PIN.title()), Sign.PIN.word() + ": ", things));
        }
        // Draw each sign separately, because signs compete for space, and some change the layout.
        Stream.of(Sign.values())
                .sorted(
                        Comparator.comparing(
                                (Sign sign) -> say(sign.title()),
                                Collator.getInstance(Texts.locale())))
                .forEach(sign ->
                        menus.add(
                                menu(
                                        say(sign.title()),
                                        "",
                                        drawWith.apply(List.of(sign)).stream()
                                                .filter(each -> signOf(each) == sign)
                                                .toList())));
        return new ContextMenu(
                menus.stream().filter(each -> !each.getItems().isEmpty()).toArray(MenuItem[]::new));
    }

    private static @Nullable Sign signOf(DrawnElement element) {
        return element.value() instanceof SignMeaning meaning ? meaning.sign() : null;
    }

    private Menu menu(String title, String prefix, List<DrawnElement> elements) {
        Map<String, String> addresses = new TreeMap<>();
        elements.stream()
                .filter(each -> each.role() != DrawnElement.Role.RECORD)
                .forEach(each ->
                        StageAddresses.of(each)
                                .ifPresent(
                                        address -> addresses.put(nameOf(each), prefix + address)));
        Menu menu = new Menu(title);
        addresses.forEach((name, address) -> {
            MenuItem item = new MenuItem(name);
            item.setMnemonicParsing(false);
            item.setOnAction(_ -> link.accept(address));
            menu.getItems().add(item);
        });
        return menu;
    }

    private static String nameOf(DrawnElement element) {
        return (element.value() instanceof SignMeaning meaning
                        ? meaning.about().stream()
                        : Stream.ofNullable(element.subject()))
                .filter(each -> StageAddresses.of(each).isPresent())
                .findFirst()
                .map(thing ->
                        switch (thing) {
                            case Subject.OfNode(int node) -> say("Broker %s", node);
                            case Subject.OfReplica(String topic, int partition, int node) ->
                                    say(
                                            "%s on broker %s",
                                            new TopicPartition(topic, partition), node);
                            default -> ViewDirective.Target.nameOf(thing);
                        })
                .orElse(say("Everywhere"));
    }
}
