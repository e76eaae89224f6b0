package dev.vitrine.model.projection.finding;

import dev.vitrine.model.projection.account.Account;
import dev.vitrine.model.projection.snapshot.NumberedName;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.wait.PartitionWaits;
import dev.vitrine.model.projection.wait.Wait;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Formats findings as lines for a terminal, in English.
public final class FindingLines {
    private FindingLines() {}

    /// Finds the clients, groups, topics, partitions and nodes with this name.
    public static List<Subject> named(Snapshot now, String name) {
        List<Subject> all = new ArrayList<>();
        Stream.of(
                        now.clients().stream().map(ClientView::name),
                        now.usage().clients().keySet().stream(),
                        now.usage().accounts().all().keySet().stream())
                .flatMap(each -> each)
                .distinct()
                .filter(each -> each.equals(name) || NumberedName.clientIdOf(each).equals(name))
                .forEach(each -> all.add(new Subject.OfClient(each)));
        if (now.group(name) != null
                || now.usage().clients().values().stream()
                        .anyMatch(each -> each.group().equals(name))) {
            all.add(new Subject.OfGroup(name));
        }
        if (now.topic(name) != null
                || now.usage().clients().values().stream()
                        .anyMatch(each -> each.topics().contains(name))) {
            all.add(new Subject.OfTopic(name));
        }
        now.partitions().stream()
                .filter(each -> each.id().toString().equals(name))
                .map(PartitionWaits::subject)
                .forEach(all::add);
        now.nodes().stream()
                .filter(each ->
                        name.equals(Integer.toString(each.id()))
                                || name.equals("broker " + each.id()))
                .forEach(each -> all.add(new Subject.OfNode(each.id())));
        return all;
    }

    /// Formats a finding as exactly one line, even if a client's name has a line break.
    public static String of(Finding finding) {
        String text = finding.evidence().toString();
        if (finding.kind() == Finding.Kind.WAITS) {
            text += because(finding.causes()) + ".";
        }
        text += finding.secondLine().isEmpty() ? "" : " " + finding.secondLine();
        Trouble trouble = finding.trouble();
        if (trouble != null) {
            text +=
                    trouble.otherHarms().stream()
                            .map(each -> " " + each)
                            .collect(Collectors.joining());
        }
        text +=
                Stream.concat(
                                Stream.of(finding.setting()),
                                settings(
                                        finding.kind() == Finding.Kind.WAITS
                                                ? finding.causes()
                                                : List.of()))
                        .filter(each -> !each.isEmpty())
                        .distinct()
                        .map(each -> " [" + each + "]")
                        .collect(Collectors.joining());
        text += finding.lesson().isEmpty() ? "" : " [lesson " + finding.lesson() + "]";
        return (finding.isProblem() ? "problem: " : "remark: ") + printable(text);
    }

    /// Lists the findings about the subjects, and then the accounts of the clients among them. The
    /// result is never empty.
    ///
    /// @param contents describes a record that a finding points at; empty if it cannot be read
    public static List<String> why(
            Snapshot now,
            List<Subject> subjects,
            Function<Finding.RecordAt, Optional<String>> contents) {
        Findings findings = Findings.of(now);
        List<Finding> found =
                subjects.stream().flatMap(each -> findings.about(each).stream()).toList();
        List<String> lines =
                new ArrayList<>(found.stream().map(FindingLines::of).distinct().toList());
        found.stream()
                .flatMap(each -> Stream.ofNullable(each.record()))
                .distinct()
                .flatMap(place -> contents.apply(place).map(text -> of(place, text)).stream())
                .forEach(lines::add);
        subjects.stream()
                .flatMap(each ->
                        each instanceof Subject.OfClient(String name)
                                ? Account.withoutRemarks(now, name).stream()
                                : Stream.empty())
                .map(line -> printable("account: " + line.whole()))
                .forEach(lines::add);
        if (lines.isEmpty()
                || (subjects.contains(new Subject.OfCluster())
                        && found.stream().noneMatch(Finding::isProblem))) {
            String clients =
                    now.usage().accounts().all().values().stream()
                            .map(each -> Account.name(each).toString())
                            .collect(Collectors.joining(", "));

            lines.add(
                    clients.isEmpty()
                            ? "note: No client has connected."
                            : printable("note: \"why NAME\" shows what a client did: " + clients));
            lines.add(
                    "note: A broker cannot see exceptions in a program, records that were never"
                            + " sent, or what a program does with a record.");
        }
        return lines;
    }

    private static String of(Finding.RecordAt place, String content) {
        return printable("record: " + place.id() + " at offset " + place.offset() + ": " + content);
    }

    private static String printable(String text) {
        return text.replaceAll("\\p{Cc}", "?");
    }

    private static Stream<String> settings(List<Wait> causes) {
        return causes.stream()
                .flatMap(each ->
                        each instanceof Wait.State state
                                ? Stream.concat(
                                        Stream.of(state.setting()), settings(state.causes()))
                                : Stream.empty());
    }

    /// Each reason, followed by its first causes.
    private static String because(List<Wait> causes) {
        return causes.isEmpty()
                ? ""
                : causes.stream()
                        .map(each ->
                                switch (each) {
                                    case Wait.Change known -> known.change().text();
                                    case Wait.State state ->
                                            state.text()
                                                    + because(
                                                            state.causes().stream()
                                                                    .limit(1)
                                                                    .toList());
                                })
                        .collect(Collectors.joining("; and because ", ", because ", ""));
    }
}
