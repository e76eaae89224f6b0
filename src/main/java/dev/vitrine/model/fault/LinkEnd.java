package dev.vitrine.model.fault;

import dev.vitrine.support.text.Message;

import java.util.function.IntFunction;
import java.util.regex.Pattern;

/// An end of a link: a node, a client, all clients, or any end. Lessons write "2", "checkout",
/// "clients" or "any".
///
/// Clients choose their ids, and some ids cannot be written like this. Such a client can only be
/// named together with all [#CLIENTS].
///
/// @param node the node's number; 0 for any end, -1 for clients, as in events
/// @param client the id of one client; empty for all clients, and for nodes
public record LinkEnd(int node, String client) {
    /// All clients: producers, consumers and tools.
    public static final LinkEnd CLIENTS = new LinkEnd(-1, "");

    /// All nodes and clients.
    public static final LinkEnd ANY = new LinkEnd(0, "");

    /// A client id that can be written as one word. Other ASCII characters have a meaning in the
    /// syntax of faults.
    private static final Pattern NAME =
            Pattern.compile("[a-zA-Z0-9._\\-[^\\p{ASCII}\\p{Z}\\p{Cc}]]+");

    private static final Pattern NUMBER = Pattern.compile("-?\\d+");

    /// A node by its number; [#CLIENTS] for -1.
    public static LinkEnd of(int node) {
        return new LinkEnd(node, "");
    }

    /// Reads an end as lessons write it.
    ///
    /// @throws FaultSyntaxException with one sentence when it is not an end
    public static LinkEnd parse(String words) {
        if (words.equals(CLIENTS.text())) {
            return CLIENTS;
        }
        if (words.equals(ANY.text())) {
            return ANY;
        }
        if (isName(words)) {
            return ofClient(words);
        }
        if (words.matches("[1-9]\\d?")) {
            return of(Integer.parseInt(words));
        }
        throw new FaultSyntaxException(
                "\""
                        + words
                        + "\" cannot be an end of a link; use any, clients, a node number from 1 to"
                        + " "
                        + Fault.NODE_MAX
                        + ", or a client id of letters, digits, dots, dashes and underscores that"
                        + " is not the name of an API");
    }

    /// The client with an id; all [#CLIENTS] when the id cannot be written.
    public static LinkEnd ofClient(String id) {
        return isName(id) ? new LinkEnd(CLIENTS.node, id) : CLIENTS;
    }

    /// Whether a word can only be the id of a client.
    public static boolean isName(String word) {
        return NAME.matcher(word).matches()
                && !NUMBER.matcher(word).matches()
                && !word.equals("any")
                && !word.equals("clients")
                && !word.equals("controller")
                && !RequestNames.isApi(word);
    }

    /// Whether it is one client, or all clients.
    public boolean isClient() {
        return node == CLIENTS.node;
    }

    /// Whether another end is this one, or belongs to it.
    boolean includes(LinkEnd other) {
        return node == ANY.node
                || (node == other.node && (client.isEmpty() || client.equals(other.client)));
    }

    /// The display name: `broker 2`, `clients`, `checkout`.
    Message description(IntFunction<Message> names) {
        if (equals(ANY)) {
            return Message.of("anyone");
        }
        if (equals(CLIENTS)) {
            return Message.of("clients");
        }
        return isClient() ? Message.plain(text()) : names.apply(node);
    }

    /// The end as lessons write it.
    public String text() {
        if (!client.isEmpty()) {
            return client;
        }
        return equals(CLIENTS) ? "clients" : equals(ANY) ? "any" : Integer.toString(node);
    }
}
