package dev.vitrine.ui;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.ui.action.OfferActions;
import dev.vitrine.ui.offer.Offer;
import dev.vitrine.ui.panel.AddPopovers;
import dev.vitrine.ui.panel.FaultForms;
import dev.vitrine.ui.run.CurrentSession;
import dev.vitrine.ui.run.RunView;
import dev.vitrine.ui.view.logs.RecordActions;

import javafx.scene.Node;

import java.util.Optional;

/// Opens the views and forms that offers lead to.
record OfferPages(
        RunView view,
        CurrentSession current,
        ViewTabs tabs,
        RecordBrowser records,
        AddPopovers popovers,
        FaultForms forms,
        Runnable showSettings,
        Runnable showPanels)
        implements OfferActions.Pages {
    @Override
    public void open(Offer.Page page, Subject thing, Node button) {
        view.model().selectionProperty().set(thing instanceof Subject.OfCluster ? null : thing);
        if (page.needsPanels()) {
            showPanels.run();
        }
        Snapshot now = view.model().snapshot();
        Optional<NodeView> node = Optional.ofNullable(now.node(view.model().selectedNode()));
        switch (page) {
            case WHY -> tabs.askWhy();
            case RECORDS -> tabs.open(tabs.logs().id());
            case BYTES -> tabs.open("wire");
            case REPLICAS -> {
                view.layout().open(placeOf(thing));
                view.stage().redraw();
            }
            case SEARCH -> records.search(placeOf(thing).topic());
            case SEND_RECORD ->
                    records.send(placeOf(thing).topic(), placeOf(thing).partition(), button);
            case SETTINGS -> showSettings.run();
            case CLIENT_SETTINGS ->
                    view.model().selectedClient().ifPresent(client -> change(client, button));
            case REMOVE_CLIENT ->
                    view.model()
                            .selectedClient()
                            .ifPresent(client ->
                                    current.controls()
                                            .ifPresent(its -> its.run().workload().remove(client)));
            case DELAY_FRAME ->
                    Optional.ofNullable(now.traffic().frame(((Subject.OfFrame) thing).frame()))
                            .ifPresent(it -> forms.delayFrame(it, button));
            case CLOCK -> node.ifPresent(it -> forms.clock(it, button));
            case SLOW_DISK -> node.ifPresent(it -> forms.slowDisk(it, button));
            case ADD_PRODUCER -> popovers.producer(button);
            case ADD_CONSUMER -> popovers.consumer(button);
            case ADD_TOPIC -> popovers.topic(button);
            case ADD_FAULT -> forms.links(button);
            case CORRUPT -> node.ifPresent(it -> forms.corrupt(it, button));
        }
    }

    private void change(String client, Node button) {
        current.whenReady(now -> {
            now.producer(client).ifPresent(form -> popovers.change(form, button));
            now.consumer(client).ifPresent(form -> popovers.change(form, button));
        });
    }

    private static TopicPartition placeOf(Subject thing) {
        return switch (thing) {
            case Subject.OfTopic(String topic) ->
                    new TopicPartition(topic, RecordActions.ANY_PARTITION);
            case Subject.OfPartition(String topic, int number) -> new TopicPartition(topic, number);
            case Subject.OfReplica(String topic, int number, int _) ->
                    new TopicPartition(topic, number);
            default -> throw new IllegalArgumentException(thing + " has no records");
        };
    }
}
