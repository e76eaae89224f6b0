package dev.vitrine.ui.effect;

import dev.vitrine.cluster.workload.LessonProducer;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.ui.action.OfferActions;
import dev.vitrine.ui.frame.ViewTabs;
import dev.vitrine.ui.offer.Offer;
import dev.vitrine.ui.panel.AddPopovers;
import dev.vitrine.ui.panel.FaultForms;
import dev.vitrine.ui.run.CurrentSession;
import dev.vitrine.ui.run.RunView;
import dev.vitrine.ui.side.Place;
import dev.vitrine.ui.side.SideTab;

import javafx.scene.Node;

import java.util.Optional;

/// Opens the views and forms that offers lead to.
public record OfferPages(
        RunView view,
        CurrentSession current,
        ViewTabs tabs,
        RecordSender records,
        AddPopovers popovers,
        FaultForms forms,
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
            case RECORDS -> tabs.side().open(Place.RECORDS);
            case BYTES -> tabs.side().open(SideTab.MESSAGES);
            case REPLICAS -> {
                view.layout().open(placeOf(thing));
                view.stage().redraw();
            }
            case SEARCH -> tabs.side().search();
            case SEND_RECORD -> records.send(placeOf(thing), button);
            case SETTINGS -> tabs.side().open(Place.SETTINGS);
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
                    new TopicPartition(topic, LessonProducer.AS_PLANNED);
            case Subject.OfPartition(String topic, int number) -> new TopicPartition(topic, number);
            case Subject.OfReplica(String topic, int number, int _) ->
                    new TopicPartition(topic, number);
            default -> throw new IllegalArgumentException(thing + " has no records");
        };
    }
}
