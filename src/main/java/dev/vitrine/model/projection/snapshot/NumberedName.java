package dev.vitrine.model.projection.snapshot;

import dev.vitrine.model.fault.LinkEnd;

import java.util.regex.Pattern;

/// The name of an outside client: its client id, and a number if an earlier client has the same id.
public final class NumberedName {
    private static final Pattern NUMBER = Pattern.compile(" #\\d+$");

    private NumberedName() {}

    /// The link end that faults use for the named client. Faults select by client id, so they
    /// affect all clients with that id.
    public static LinkEnd endOf(String name) {
        return LinkEnd.ofClient(clientIdOf(name));
    }

    public static String clientIdOf(String name) {
        return name.contains(" #") ? NUMBER.matcher(name).replaceFirst("") : name;
    }
}
