package dev.vitrine.ui.model;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.snapshot.ShareSpan;
import dev.vitrine.model.projection.snapshot.SharedPartition;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.words.Detail;
import dev.vitrine.picture.words.LagText;
import dev.vitrine.ui.model.Inspection.Table;

import java.util.ArrayList;
import java.util.List;

/// Describes a share group: its members, its start offsets, and the records in delivery.
record ShareInspector(GroupView group) {
    Inspection inspection() {
        List<Detail> details =
                List.of(
                        Detail.of(say("State"), group.state().toString()),
                        Detail.of(say("Protocol"), group.protocol().toString(), group.assignor()),
                        Detail.of(say("Epoch"), Integer.toString(group.generation())),
                        Detail.of(say("Coordinator"), Inspector.coordinator(group)),
                        Detail.of(say("Members"), Integer.toString(group.members().size())),
                        Detail.of(
                                say("Lag"),
                                LagText.total(group.lags()),
                                say(group.isLagKnown() ? "not done" : "nothing fetched yet")));
        return new Inspection(
                say("share group"),
                group.name(),
                details,
                null,
                List.of(members(), offsets(), records()));
    }

    private Table members() {
        return Table.of(
                say("members"),
                List.of(say("member"), say("reads"), "#" + say("locked")),
                group.members().stream()
                        .map(member ->
                                List.of(
                                        Inspector.nameOf(member),
                                        Inspector.owned(member.assignment()),
                                        NumberFormats.grouped(
                                                group.shares().countHeldBy(member.memberId()))))
                        .toList());
    }

    private Table offsets() {
        return Table.of(
                say("start offsets"),
                List.of(say("partition"), ">" + say("start"), "#" + say("end"), "#" + say("lag")),
                Inspector.lagRows(group));
    }

    private Table records() {
        List<List<String>> rows = new ArrayList<>();
        for (SharedPartition partition : group.shares().partitions()) {
            for (ShareSpan span : partition.spans()) {
                if (!span.state().isDone()) {
                    rows.add(
                            List.of(
                                    partition.id() + ": " + span.offsets(),
                                    span.isLocked() ? span.client() : "–",
                                    Integer.toString(span.deliveries())));
                }
            }
        }
        return Table.of(
                say("delivered, not done"),
                List.of(say("offsets"), say("holder"), "#" + say("deliveries")),
                rows);
    }
}
