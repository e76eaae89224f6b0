package dev.vitrine.cli.setup.files;

import static dev.vitrine.support.text.Texts.english;

import dev.vitrine.support.failure.CommandException;
import dev.vitrine.support.text.Message;

import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// Where the cluster behaves differently from what the user's file says. The terminal and the
/// window show these sentences before the harmless ones.
public final class FileNotices {
    /// The names in one sentence.
    private static final int NAMES_MAX = 100;

    private static final int NAME_CHARS_MAX = 200;

    /// The most important one comes first.
    public enum Kind {
        UNREAD(english("Vitrine does not read these parts, so settings may be missing: %s.")),
        NO_VALUE(english("These variables have no value in the file or in .env: %s.")),
        OF_SHELL(english("Vitrine takes no variables from your shell. Write these into .env: %s.")),
        SCRAM(
                english(
                        "Vitrine cannot read these values of --add-scram, so their users cannot log"
                                + " in: %s.")),
        PORTS(english("The brokers do not listen at these published ports: %s.")),
        SECURED(english("Vitrine has no TLS, Kerberos or OAuth, and skips these listeners: %s.")),
        OF_IMAGE(english("Vitrine skips these variables of the image: %s.")),
        PROFILE(english("All brokers have a profile, so Vitrine uses the first one: %s.")),
        INACTIVE(english("Vitrine skips these nodes, because they are not active: %s.")),
        IDS(english("Vitrine numbers its brokers from 1, so in commands write %s.")),
        TWICE(english("A key is repeated, and its last value counts. See these lines: %s.")),
        DIFFERENT(english("The first node's value counts for all, although they differ in %s.")),
        OF_CONTROLLER(english("The controller's value also counts for the brokers: %s.")),
        NOT_OF_CONTROLLER(english("Vitrine skips these settings of the controller: %s.")),
        CONTROLLERS(english("No broker is a controller. The controllers have these ids: %s."));

        private final String template;

        Kind(String template) {
            this.template = template;
        }
    }

    private final Map<Kind, Set<Message>> names = new EnumMap<>(Kind.class);

    public void add(Kind kind, Message name) {
        Set<Message> all = names.computeIfAbsent(kind, _ -> new LinkedHashSet<>());
        all.add(all.size() < NAMES_MAX || all.contains(name) ? name : Message.plain("…"));
    }

    public void add(Kind kind, String name) {
        String line = name.replaceAll("\\p{Cntrl}", " ");
        boolean isLong = line.length() > NAME_CHARS_MAX;
        add(kind, Message.plain(isLong ? line.substring(0, NAME_CHARS_MAX) + "…" : line));
    }

    void addAll(FileNotices other) {
        other.names.forEach((kind, more) -> more.forEach(name -> add(kind, name)));
    }

    /// Whole sentences.
    public List<Message> messages() {
        return names.keySet().stream().map(this::message).toList();
    }

    private Message message(Kind kind) {
        List<Message> all = List.copyOf(names.getOrDefault(kind, Set.of()));
        return new Message(kind.template, List.of(Message.join(", ", all)));
    }

    /// A refusal, followed by what may have caused it.
    public CommandException explained(CommandException refusal) {
        String causes =
                names.keySet().stream()
                        .filter(Set.of(Kind.UNREAD, Kind.NO_VALUE, Kind.OF_SHELL)::contains)
                        .map(kind -> message(kind).toString())
                        .collect(Collectors.joining(" "));
        String sentence = String.valueOf(refusal.getMessage()).replaceFirst("\\.$", "");
        return causes.isEmpty() ? refusal : new CommandException(sentence + ". " + causes);
    }
}
