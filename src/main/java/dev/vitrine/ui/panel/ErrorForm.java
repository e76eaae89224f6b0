package dev.vitrine.ui.panel;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.fault.ErrorNames;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.fault.FaultVerb;
import dev.vitrine.model.fault.LinkEnd;
import dev.vitrine.model.fault.Route;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.ui.model.WindowModel;
import dev.vitrine.ui.theme.Fxml;

import javafx.fxml.FXML;
import javafx.scene.control.Button;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// The form that injects an error into the answers to clients' requests.
@SuppressWarnings("NullAway.Init")
final class ErrorForm extends AddForm {
    /// Provides the initial values of the fields.
    private static final Fault.Fail EXAMPLE = (Fault.Fail) Fault.parse(FaultVerb.FAIL.example());

    /// The names of errors are long.
    private static final double ERROR_WIDTH = 330;

    @FXML private ChoiceField from;
    @FXML private ChoiceField to;
    @FXML private ChoiceField api;
    @FXML private ChoiceField error;
    @FXML private NumberField times;
    @FXML private Button always;

    /// @param route the initial values of the fields, where they are valid for an injected error
    ErrorForm(Route route, WindowModel model, Consumer<Fault> action) {
        super("fail", say("Inject an error"), say("Inject"));
        Fxml.load("error-form.fxml", this);
        arrange();
        from.offer(
                () -> LinksForm.clients(model.snapshot()),
                (route.from().isClient() ? route.from() : LinkEnd.CLIENTS).text());
        to.offer(
                () -> brokers(model.snapshot()),
                (route.to().isClient() ? LinkEnd.ANY : route.to()).text());
        api.offer(Fault.apiNames(), route.api().isEmpty() ? EXAMPLE.route().api() : route.api());
        error.offer(ErrorNames.ALL, EXAMPLE.error());
        error.setPrefWidth(ERROR_WIDTH);
        times.offer(1, Fault.Fail.TIMES_MAX, EXAMPLE.times());
        onSubmit(Optional::empty, () -> action.accept(fault(times.whole())));
        onPress(always, Optional::empty, () -> action.accept(fault(Fault.Fail.ALWAYS)));
    }

    /// The faults that the buttons would apply.
    List<Fault> faults() {
        return List.of(fault(times.whole()), fault(Fault.Fail.ALWAYS));
    }

    private Fault fault(int count) {
        Route route =
                new Route(
                        api.getValue(),
                        LinkEnd.parse(from.getValue()),
                        LinkEnd.parse(to.getValue()),
                        false);
        return new Fault.Fail(route, error.getValue(), count);
    }

    private static List<String> brokers(Snapshot snapshot) {
        return Stream.concat(
                        Stream.of(LinkEnd.ANY),
                        snapshot.nodes().stream()
                                .filter(NodeView::broker)
                                .map(node -> LinkEnd.of(node.id())))
                .map(LinkEnd::text)
                .toList();
    }
}
