package dev.vitrine.model.fault;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// Parses the text of one fault, as lessons and `serve` write it.
final class FaultReader {
    /// The topic names that Kafka allows.
    private static final Pattern TOPIC = Pattern.compile("[a-zA-Z0-9._-]+");

    private final String verb;
    private final List<String> parts;

    FaultReader(String words) {
        this.parts = new ArrayList<>(List.of(words.strip().split("\\s+")));
        this.verb = parts.removeFirst();
    }

    Fault read() {
        FaultVerb known = FaultVerb.of(verb);
        if (known == null) {
            List<String> verbs = Fault.verbs();
            throw new FaultSyntaxException(
                    "\""
                            + verb
                            + "\" is not a fault; the faults are "
                            + String.join(", ", verbs.subList(0, verbs.size() - 1))
                            + " and "
                            + verbs.getLast());
        }
        return known.read(this);
    }

    private void expect(int count, String what) {
        if (parts.size() != count) {
            throw new FaultSyntaxException(verb + " takes " + what);
        }
    }

    // ---- nodes ---------------------------------------------------------------------------------

    int theNode() {
        expect(1, "one node number: " + verb + " 2");
        return node(parts.getFirst());
    }

    private int node(String text) {
        int node;
        try {
            node = Integer.parseInt(text);
        } catch (NumberFormatException e) {
            node = 0;
        }
        if (node < 1 || node > Fault.NODE_MAX) {
            throw new FaultSyntaxException(
                    verb
                            + " takes a node number, 1 to "
                            + Fault.NODE_MAX
                            + ", not \""
                            + text
                            + "\"");
        }
        return node;
    }

    Fault skew() {
        expect(2, "a node number and milliseconds: skew 2 5000");
        return new Fault.Skew(
                node(parts.get(0)), number(parts.get(1), -Fault.SKEW_MS_MAX, Fault.SKEW_MS_MAX));
    }

    Fault slowDisk() {
        expect(2, "a node number and milliseconds: slow-disk 2 50");
        return new Fault.SlowDisk(node(parts.get(0)), millis(parts.get(1)));
    }

    Fault corrupt() {
        expect(2, "a node number and a partition: corrupt 2 orders-0");
        String name = partition(parts.get(1));
        int dash = name.lastIndexOf('-');
        return new Fault.Corrupt(
                node(parts.get(0)),
                name.substring(0, dash),
                Integer.parseInt(name.substring(dash + 1)));
    }

    private String partition(String name) {
        int dash = name.lastIndexOf('-');
        if (dash < 1 || !TOPIC.matcher(name.substring(0, dash)).matches()) {
            throw new FaultSyntaxException(
                    verb + " takes a partition such as orders-0, not \"" + name + "\"");
        }
        return name.substring(0, dash + 1) + number(name.substring(dash + 1), 0, Integer.MAX_VALUE);
    }

    private int millis(String text) {
        return (int) number(text, 0, Fault.DELAY_MS_MAX);
    }

    private long number(String text, long min, long max) {
        long number;
        try {
            number = Long.parseLong(text);
        } catch (NumberFormatException e) {
            number = Long.MIN_VALUE;
        }
        if (number < min || number > max) {
            throw new FaultSyntaxException(
                    verb + " takes a number, " + min + " to " + max + ", not \"" + text + "\"");
        }
        return number;
    }

    // ---- links ---------------------------------------------------------------------------------

    Fault cut(boolean oneWay) {
        expect(2, "the two ends of a link: " + verb + " 1 3");
        LinkEnd from = LinkEnd.parse(parts.get(0));
        LinkEnd to = LinkEnd.parse(parts.get(1));
        checkEnds(from, to);
        return new Fault.Cut(from, to, oneWay);
    }

    private void checkEnds(LinkEnd from, LinkEnd to) {
        if (from.equals(to) && !from.equals(LinkEnd.ANY)) {
            throw new FaultSyntaxException(verb + " takes two different ends");
        }
        if (from.isClient() && to.isClient()) {
            throw new FaultSyntaxException(
                    verb + " needs a node at one end: clients have no link to each other");
        }
    }

    Fault heal() {
        if (parts.isEmpty()) {
            return Fault.Heal.ALL;
        }
        expect(2, "nothing, or the two ends of a link: heal 1 3");
        LinkEnd from = LinkEnd.parse(parts.get(0));
        LinkEnd to = LinkEnd.parse(parts.get(1));
        checkEnds(from, to);
        return new Fault.Heal(from, to);
    }

    Fault delay() {
        String example = "a link and milliseconds: delay 1->3 200, or delay FETCH 2->1 50..300";
        if (parts.size() < 2) {
            expect(-1, example);
        }
        String time = parts.removeLast();
        if (namesFrame()) {
            return new Fault.DelayFrame(theFrame(), millis(time));
        }
        int dots = time.indexOf("..");
        int max = millis(dots < 0 ? time : time.substring(dots + 2));
        int min = dots < 0 ? max : millis(time.substring(0, dots));
        if (min > max) {
            throw new FaultSyntaxException("delay takes the shorter time first: 50..300");
        }
        return new Fault.Delay(route(true), min, max);
    }

    Fault fail() {
        List<String> words = List.of(String.join(" ", parts).split("\\s*->\\s*|\\s+"));
        if (words.size() < 4 || words.size() > 5 || parts.getFirst().contains("->")) {
            expect(
                    -1,
                    "an API, a link, an error, and perhaps how often: " + FaultVerb.FAIL.example());
        }
        String api = RequestNames.nameOf(words.get(0));
        LinkEnd from = LinkEnd.parse(words.get(1));
        LinkEnd to = LinkEnd.parse(words.get(2));
        if (!from.isClient() || to.isClient()) {
            throw new FaultSyntaxException(
                    "fail takes a link from clients to brokers: clients->2, or checkout->any");
        }
        String error = ErrorNames.nameOf(words.get(3));
        int times =
                words.size() == 4
                        ? Fault.Fail.ALWAYS
                        : (int) number(words.get(4), 0, Fault.Fail.TIMES_MAX);
        return new Fault.Fail(new Route(api, from, to, false), error, times);
    }

    Route route(boolean needed) {
        if (parts.isEmpty() && !needed) {
            return Route.ALL;
        }
        String example = "a link, with or without an API: " + verb + " FETCH 2->1";
        boolean toController = !parts.isEmpty() && parts.getLast().equals("controller");
        if (toController) {
            parts.removeLast();
        }
        if (parts.isEmpty()) {
            throw new FaultSyntaxException(verb + " takes " + example);
        }
        List<String> ends =
                new ArrayList<>(List.of(String.join(" ", parts).split("\\s*->\\s*|\\s+")));
        String partition = ends.size() == 4 ? partition(ends.removeLast()) : "";
        boolean namesApi =
                ends.size() == 3 || (!ends.isEmpty() && RequestNames.isApi(ends.getFirst()));
        String api = namesApi ? RequestNames.nameOf(ends.removeFirst()) : "";
        if (ends.size() != 2) {
            throw new FaultSyntaxException(verb + " takes " + example);
        }
        LinkEnd from = LinkEnd.parse(ends.get(0));
        LinkEnd to = LinkEnd.parse(ends.get(1));
        checkEnds(from, to);
        Route route = new Route(api, from, to, toController, partition);
        if (!partition.isEmpty()) {
            checkPartition(route);
        }
        return route;
    }

    private void checkPartition(Route route) {
        String example = ": hold FETCH 2->1 orders-0";
        if (!verb.equals(FaultVerb.HOLD.text()) && !verb.equals(FaultVerb.RELEASE.text())) {
            throw new FaultSyntaxException("only hold and release take a partition" + example);
        }
        if (!route.api().equals("FETCH")
                || route.toController()
                || route.from().isClient()
                || route.to().isClient()) {
            throw new FaultSyntaxException("a partition needs FETCH between two brokers" + example);
        }
    }

    // ---- held frames ---------------------------------------------------------------------------

    Fault deliver() {
        return namesFrame() ? new Fault.DeliverFrame(theFrame()) : new Fault.Deliver(route(false));
    }

    Fault swallow() {
        return namesFrame() ? new Fault.SwallowFrame(theFrame()) : new Fault.Swallow(route(false));
    }

    private boolean namesFrame() {
        return !parts.isEmpty() && parts.getFirst().startsWith("#");
    }

    private long theFrame() {
        expect(1, "one frame number: " + verb + " #17");
        return number(parts.getFirst().substring(1), 1, Long.MAX_VALUE);
    }
}
