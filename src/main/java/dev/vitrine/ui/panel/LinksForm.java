package dev.vitrine.ui.panel;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.fault.IdleFaults;
import dev.vitrine.model.fault.LinkEnd;
import dev.vitrine.model.fault.Route;
import dev.vitrine.model.projection.snapshot.FaultText;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.ui.model.NumberInput.Unit;
import dev.vitrine.ui.model.WindowModel;
import dev.vitrine.ui.theme.Fxml;
import dev.vitrine.ui.theme.Styles;

import javafx.fxml.FXML;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.util.Subscription;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// The form for network faults, with a list of the active ones. It stays open for the next fault.
@SuppressWarnings("NullAway.Init")
final class LinksForm extends AddForm {
    private static final String ANY = "any";
    private static final int DELAY_MS = 200;

    /// Width of a fault's text beside its button.
    private static final double EFFECT_WIDTH = 270;

    /// The maximum number of listed faults. Further faults are only counted.
    private static final int LISTED_MAX = 8;

    @FXML private ChoiceField from;
    @FXML private ChoiceField to;
    @FXML private ChoiceField api;
    @FXML private NumberField least;
    @FXML private NumberField most;
    @FXML private Hyperlink error;
    @FXML private Button delay;
    @FXML private Button drop;
    @FXML private Button cut;
    @FXML private Button cutOneWay;
    private final VBox list = new VBox(6);
    private final WindowModel model;
    private final Consumer<Fault> end;

    /// @param route the initial values of the fields
    /// @param model has the nodes and the active faults
    /// @param action applies a fault
    /// @param end ends an active fault
    LinksForm(Route route, WindowModel model, Consumer<Fault> action, Consumer<Fault> end) {
        super("links", say("Network faults"), say("Hold"));
        this.model = model;
        this.end = end;
        Fxml.load("links-form.fxml", this);
        arrange();
        getChildren().add(list);
        List<String> apis = new ArrayList<>(List.of(ANY));
        apis.addAll(Fault.apiNames());
        from.offer(this::ends, route.from().text());
        to.offer(this::ends, route.to().text());
        api.offer(apis, route.api().isEmpty() ? ANY : route.api());
        least.offer(Unit.MILLISECONDS, 0, Fault.DELAY_MS_MAX, DELAY_MS);
        most.offer(Unit.MILLISECONDS, 0, Fault.DELAY_MS_MAX, DELAY_MS);
        onSubmit(this::validateEnds, () -> action.accept(new Fault.Hold(route())));
        onPress(
                delay,
                this::validateDelay,
                () -> action.accept(new Fault.Delay(route(), least.whole(), most.whole())));
        onPress(drop, this::validateEnds, () -> action.accept(new Fault.Drop(route())));
        onPress(cut, this::validateCut, () -> action.accept(cut(false)));
        onPress(cutOneWay, this::validateCut, () -> action.accept(cut(true)));
        Subscription listed = model.faultsProperty().subscribe(this::show);
        // A closed form is never shown again.
        sceneProperty()
                .subscribe((before, now) -> {
                    if (now == null) {
                        listed.unsubscribe();
                    }
                });
    }

    /// @param open shows the form for a chosen error, with the route of this form
    void onError(Consumer<Route> open) {
        error.setOnAction(event -> open.accept(route()));
    }

    /// The faults that the buttons would apply, without those for which the fields are invalid.
    List<Fault> faults() {
        List<Fault> faults = new ArrayList<>();
        if (validateEnds().isEmpty()) {
            faults.addAll(List.of(new Fault.Hold(route()), new Fault.Drop(route())));
        }
        if (validateDelay().isEmpty()) {
            faults.add(new Fault.Delay(route(), least.whole(), most.whole()));
        }
        if (validateCut().isEmpty()) {
            faults.addAll(List.of(cut(false), cut(true)));
        }
        return faults;
    }

    private Route route() {
        String name = api.getValue();
        return new Route(
                ANY.equals(name) ? "" : name,
                LinkEnd.parse(from.getValue()),
                LinkEnd.parse(to.getValue()),
                !IdleFaults.isServed(name, false) && IdleFaults.isServed(name, true));
    }

    private Fault cut(boolean oneWay) {
        return new Fault.Cut(route().from(), route().to(), oneWay);
    }

    /// The choices for a client end of a link: all clients, and each connected client whose id is
    /// valid in a fault.
    static List<String> clients(Snapshot snapshot) {
        List<String> ends = new ArrayList<>(List.of(LinkEnd.CLIENTS.text()));
        snapshot.clients().stream()
                .filter(ClientView::isHere)
                .map(ClientView::clientId)
                .distinct()
                .filter(LinkEnd::isName)
                .forEach(ends::add);
        return ends;
    }

    private List<String> ends() {
        List<String> ends = new ArrayList<>(List.of(ANY));
        ends.addAll(clients(model.snapshot()));
        model.snapshot().nodes().forEach(node -> ends.add(Integer.toString(node.id())));
        return ends;
    }

    private Optional<String> validateEnds() {
        Route route = route();
        if (route.from().equals(route.to()) && !route.from().equals(LinkEnd.ANY)) {
            return Optional.of(say("Choose two different ends."));
        }
        return route.from().isClient() && route.to().isClient()
                ? Optional.of(say("Clients have no link to each other."))
                : Optional.empty();
    }

    private Optional<String> validateCut() {
        return ANY.equals(api.getValue())
                ? validateEnds()
                : Optional.of(say("A cut blocks all APIs. Choose “any”, or use Drop."));
    }

    private Optional<String> validateDelay() {
        return least.whole() > most.whole()
                ? Optional.of(say("The minimum delay is longer than the maximum."))
                : validateEnds();
    }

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
        return PanelParts.label(text, Styles.MUTED);
    }

    private Node line(int index, Fault fault) {
        String effect = say(FaultText.in(model.snapshot()).of(fault));
        Label text = PanelParts.text(effect);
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
