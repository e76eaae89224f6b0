package dev.vitrine.model.projection.wait;

import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.support.text.Message;

import java.util.ArrayList;
import java.util.List;

/// Formats lists of names for use in a sentence.
public final class NameLists {
    /// The maximum number of names in a list. A longer list ends with a count of the rest.
    private static final int NAMES_MAX = 4;

    private NameLists() {}

    /// Joins the items as `a`, `a and b` or `a, b and c`.
    public static Message of(List<?> things) {
        List<Message> all =
                things.stream()
                        .map(each ->
                                each instanceof Message text
                                        ? text
                                        : Message.plain(each.toString()))
                        .toList();
        if (all.size() < 2) {
            return Message.join("", all);
        }
        int named = Math.min(all.size(), NAMES_MAX) - 1;
        return Message.of(
                "%s and %s",
                Message.join(", ", all.subList(0, named)),
                all.size() > NAMES_MAX ? Message.of("%s more", all.size() - named) : all.getLast());
    }

    /// Lists the nodes with the noun that fits them all, as in `brokers 1 and 2`.
    public static Message ofNodes(List<NodeView> nodes) {
        return Message.of(
                nodes.stream().allMatch(NodeView::broker)
                        ? "{2$broker|brokers} %s"
                        : nodes.stream().noneMatch(NodeView::broker)
                                ? "{2$controller|controllers} %s"
                                : "{2$node|nodes} %s",
                of(nodes.stream().map(NodeView::id).toList()),
                nodes.size());
    }

    /// Lists the partitions. If all partitions of a topic are included and there are several, the
    /// topic's name replaces them.
    public static Message ofPartitions(Snapshot now, List<PartitionView> partitions) {
        List<String> names = new ArrayList<>();
        for (Snapshot.TopicView topic : now.topics()) {
            List<String> its =
                    partitions.stream()
                            .filter(each -> each.id().topic().equals(topic.name()))
                            .map(each -> each.id().toString())
                            .distinct()
                            .toList();
            names.addAll(
                    its.size() > 1 && its.size() == topic.partitions().size()
                            ? List.of(topic.name())
                            : its);
        }
        return of(names);
    }
}
