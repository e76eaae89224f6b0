package dev.vitrine.ui.panel;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.fault.Fault;
import dev.vitrine.fault.LinkEnd;
import dev.vitrine.fault.Route;
import dev.vitrine.projection.snapshot.FaultText;
import dev.vitrine.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.ui.model.WindowModel;
import dev.vitrine.ui.theme.Styles;

import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.Spinner;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.util.Subscription;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/// The form for network faults, with a list of the active ones. It stays open for the next fault.
final class LinksForm extends VBox {
    private static final String ANY = "any";
    private static final int DELAY_MS = 200;

    /// Width of a fault's text beside its button.
    private static final double EFFECT_WIDTH = 270;

    /// Faults that are listed; more are only counted.
    private static final int LISTED_MAX = 8;

    private final AddForm form = new AddForm("links", say("Network faults"), say("Hold"));
    private final ComboBox<String> from;
    private final ComboBox<String> to;
    private final ComboBox<String> api;
    private final Spinner<Integer> least;
    private final Spinner<Integer> most;
    private final VBox list = new VBox(6);
    private final WindowModel model;
    private final Consumer<Fault> action;
    private final Consumer<Fault> end;

    /// @param route the initial values of the fields
    /// @param model has the nodes and the active faults
    /// @param action applies a fault
    /// @param end ends an active fault
    LinksForm(Route route, WindowModel model, Consumer<Fault> action, Consumer<Fault> end) {
        this.model = model;
        this.action = action;
        this.end = end;
        List<String> apis = new ArrayList<>(List.of(ANY));
        apis.addAll(Fault.apiNames());
        from = form.choice("from", say("From"), this::ends, route.from().text());
        to = form.choice("to", say("To"), this::ends, route.to().text());
        api = form.choice("api", "API", apis, route.api().isEmpty() ? ANY : route.api());
        least = form.number("ms-min", say("Minimum delay, ms"), 0, Fault.DELAY_MS_MAX, DELAY_MS);
        most = form.number("ms-max", say("Maximum delay, ms"), 0, Fault.DELAY_MS_MAX, DELAY_MS);
        form.onSubmit(this::wrongEnds, () -> action.accept(new Fault.Hold(route())));
        addButton(
                "delay",
                say("Delay"),
                say("Each message arrives this much later"),
                this::wrongDelay,
                r -> new Fault.Delay(r, least.getValue(), most.getValue()));
        addButton(
                "drop",
                say("Drop"),
                say("Each message is lost, and its connection breaks"),
                this::wrongEnds,
                Fault.Drop::new);
        addButton(
                "cut",
                say("Cut"),
                say("No message gets through in either direction"),
                this::wrongCut,
                r -> new Fault.Cut(r.from(), r.to(), false));
        addButton(
                "cut-one-way",
                say("Cut one way"),
                say("No message gets through in this direction"),
                this::wrongCut,
                r -> new Fault.Cut(r.from(), r.to(), true));
        setId("links-form");
        setSpacing(0);
        getStyleClass().add(PanelStyles.FORM);
        form.getStyleClass().remove(PanelStyles.FORM);
        form.setSpacing(12);
        getChildren().setAll(form, list);
        Subscription listed = model.faultsProperty().subscribe(this::show);
        // A closed form is never shown again.
        sceneProperty()
                .subscribe((before, now) -> {
                    if (now == null) {
                        listed.unsubscribe();
                    }
                });
    }

    private void addButton(
            String name,
            String text,
            String tip,
            Supplier<Optional<String>> check,
            Function<Route, Fault> fault) {
        form.addButton(name, text, tip, check, () -> action.accept(fault.apply(route())));
    }

    Node firstField() {
        return from;
    }

    // ---- what the fields say -------------------------------------------------------------------

    private Route route() {
        String name = api.getValue();
        return new Route(
                ANY.equals(name) ? "" : name,
                LinkEnd.parse(from.getValue()),
                LinkEnd.parse(to.getValue()),
                false);
    }

    /// Connected clients are listed by name, if a fault can name them.
    private List<String> ends() {
        List<String> ends = new ArrayList<>(List.of(ANY, LinkEnd.CLIENTS.text()));
        model.snapshot().clients().stream()
                .filter(ClientView::isHere)
                .map(ClientView::name)
                .filter(LinkEnd::isName)
                .forEach(ends::add);
        model.snapshot().nodes().forEach(node -> ends.add(Integer.toString(node.id())));
        return ends;
    }

    private Optional<String> wrongEnds() {
        Route route = route();
        if (route.from().equals(route.to()) && !route.from().equals(LinkEnd.ANY)) {
            return Optional.of(say("Choose two different ends."));
        }
        return route.from().isClient() && route.to().isClient()
                ? Optional.of(say("Clients have no link to each other."))
                : Optional.empty();
    }

    private Optional<String> wrongCut() {
        return ANY.equals(api.getValue())
                ? wrongEnds()
                : Optional.of(say("A cut blocks all APIs. Choose “any”, or use Drop."));
    }

    private Optional<String> wrongDelay() {
        return least.getValue() > most.getValue()
                ? Optional.of(say("The minimum delay is longer than the maximum."))
                : wrongEnds();
    }

    // ---- what is in effect ---------------------------------------------------------------------

    private void show(List<Fault> faults) {
        list.getChildren().setAll(PanelParts.heading(say("active faults")));
        if (faults.isEmpty()) {
            list.getChildren().add(muted(say("No fault is active.")));
        }
        for (int i = 0; i < Math.min(LISTED_MAX, faults.size()); i++) {
            list.getChildren().add(line(i, faults.get(i)));
        }
        if (faults.size() > LISTED_MAX) {
            list.getChildren().add(muted(say("and %s more", faults.size() - LISTED_MAX)));
        }
    }

    private static Label muted(String text) {
        Label label = new Label(text);
        label.getStyleClass().add(Styles.MUTED);
        return label;
    }

    private Node line(int index, Fault fault) {
        String effect = say(FaultText.in(model.snapshot()).of(fault));
        Label text = new Label(effect);
        text.setWrapText(true);
        text.setMinHeight(Region.USE_PREF_SIZE);
        text.setPrefWidth(EFFECT_WIDTH);
        text.setMaxWidth(Double.MAX_VALUE);
        HBox.setHgrow(text, Priority.ALWAYS);
        Button button = new Button(say("End"));
        button.setId("links-end-" + index);
        button.setMinWidth(Region.USE_PREF_SIZE);
        button.setAccessibleText(say("End: %s", effect));
        button.setOnAction(event -> end.accept(fault));
        HBox line = new HBox(8, text, button);
        line.setAlignment(Pos.CENTER_LEFT);
        return line;
    }
}
