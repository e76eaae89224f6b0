package dev.vitrine.lesson;

import dev.vitrine.lesson.expression.Expression;
import dev.vitrine.lesson.expression.ExpressionEvaluator;
import dev.vitrine.lesson.expression.ExpressionReader;
import dev.vitrine.lesson.expression.SymbolTable;
import dev.vitrine.lesson.expression.Value;
import dev.vitrine.lesson.json.Json;
import dev.vitrine.lesson.json.LessonFileException;
import dev.vitrine.lesson.json.TypedText;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.fault.FaultSyntaxException;
import dev.vitrine.model.fault.FaultVerb;
import dev.vitrine.model.fault.FaultVerb.Operands;
import dev.vitrine.model.fault.IdleFaults;
import dev.vitrine.model.fault.LinkEnd;
import dev.vitrine.model.fault.Route;
import dev.vitrine.model.projection.snapshot.Subject;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// A fault whose brokers may be known only when it happens: `hold FETCH
/// followers(orders-0)->leader(orders-0)`.
public final class FaultTemplate {
    /// The most faults that one template can produce.
    private static final int FAULTS_MAX = 100;

    /// `50..300`, `-5000`, `#17`, `orders-0`
    private static final Pattern PLAIN =
            Pattern.compile("\\d+\\.\\.\\d+|-\\d+|#\\d+|[\\w.-]+-\\d+");

    private final String text;
    private final List<Part> parts;

    private sealed interface Part {
        record Word(String text) implements Part {}

        record Client(String id) implements Part {}

        record Node(Expression expression) implements Part {}
    }

    private FaultTemplate(String text, List<Part> parts) {
        this.text = text;
        this.parts = parts;
    }

    /// A fault whose brokers are known.
    static FaultTemplate of(Fault fault) {
        return new FaultTemplate(fault.text(), List.of(new Part.Word(fault.text())));
    }

    /// The fault, if all its brokers are known.
    ///
    /// @throws FaultSyntaxException if a broker is not known yet
    public Fault fault() {
        return Fault.parse(text);
    }

    /// The fault; empty if one of its brokers is not known yet.
    Optional<Fault> known() {
        return unknownNodes() == 0 ? Optional.of(sample()) : Optional.empty();
    }

    private long unknownNodes() {
        return parts.stream()
                .filter(each ->
                        each instanceof Part.Node(var node)
                                && !(node
                                        instanceof
                                        Expression.Constant(Value.Number _, Value.Type _)))
                .count();
    }

    /// The clients and the known nodes that it names.
    List<Subject> subjects() {
        // The sample gives the highest ids to unknown nodes.
        long knownMax = Fault.NODE_MAX - unknownNodes();
        List<Subject> subjects = new ArrayList<>();
        for (LinkEnd end : ends(sample())) {
            if (!end.client().isEmpty()) {
                subjects.add(new Subject.OfClient(end.client()));
            } else if (end.node() > 0 && end.node() <= knownMax) {
                subjects.add(new Subject.OfNode(end.node()));
            }
        }
        return List.copyOf(subjects);
    }

    private static List<LinkEnd> ends(Fault fault) {
        return switch (fault) {
            case Fault.OfNode it -> List.of(LinkEnd.of(it.node()));
            case Fault.Cut it -> List.of(it.from(), it.to());
            case Fault.Heal it -> List.of(it.from(), it.to());
            case Fault.Delay it -> ends(it.route());
            case Fault.Drop it -> ends(it.route());
            case Fault.Fail it -> ends(it.route());
            case Fault.Hold it -> ends(it.route());
            case Fault.Release it -> ends(it.route());
            case Fault.Deliver it -> ends(it.route());
            case Fault.Swallow it -> ends(it.route());
            case Fault.DeliverFrame _, Fault.SwallowFrame _, Fault.DelayFrame _ -> List.of();
        };
    }

    private static List<LinkEnd> ends(Route route) {
        return List.of(route.from(), route.to());
    }

    /// @throws LessonFileException if the text is no fault or names something that does not exist
    public static FaultTemplate read(String source, Json.Str from, SymbolTable symbols) {
        List<Part> parts = new ArrayList<>();
        String text = TypedText.withPlainSpaces(from.text());
        int position = 0;
        Operands operands = null;
        while (position < text.length()) {
            int end = endOfPart(text, position);
            String word = text.substring(position, end);
            if (word.isBlank() || word.equals("->")) {
                parts.add(new Part.Word(word.isBlank() ? " " : word));
            } else if (operands == null) {
                parts.add(new Part.Word(word));
                FaultVerb verb = FaultVerb.of(word);
                operands = verb == null ? Operands.NODE : verb.operands();
            } else if ((operands.endWithTime() && end == text.length())
                    || (operands.mayNameApi() && hasWholeRoute(parts))) {
                parts.add(new Part.Word(word));
            } else if (operands.mayNameClient() && isClient(word, symbols)) {
                parts.add(new Part.Client(word));
            } else if (isPlain(word)
                    || (operands.mayNameApi() && parts.size() == 2 && !isEnd(text, end))) {
                parts.add(new Part.Word(word));
            } else {
                Expression node =
                        ExpressionReader.whole(
                                source,
                                from.at().plus(1 + position),
                                word,
                                symbols,
                                Value.Type.NUMBER,
                                Value.Type.NUMBERS);
                parts.add(new Part.Node(node));
            }
            position = end;
        }
        FaultTemplate template = new FaultTemplate(text, List.copyOf(parts));
        template.check(source, from, symbols);
        return template;
    }

    /// Whether the verb, the API and both ends have been read, or an end after an arrow.
    private static boolean hasWholeRoute(List<Part> parts) {
        List<Part> words = parts.stream().filter(each -> !each.equals(new Part.Word(" "))).toList();
        int arrow = words.indexOf(new Part.Word("->"));
        return arrow < 0 ? words.size() >= 4 : arrow < words.size() - 1;
    }

    /// Whether an arrow follows, so that the part before this position is the end of a link.
    private static boolean isEnd(String text, int position) {
        return text.substring(position).stripLeading().startsWith("->");
    }

    /// Whether a word is a client's id: a word at the end of a link that is no name from `let`.
    private static boolean isClient(String word, SymbolTable symbols) {
        return LinkEnd.isName(word) && !symbols.lets().containsKey(word);
    }

    /// Words that name no node: other ends of links, Kafka's APIs, spans of time, numbers of
    /// frames, partitions.
    private static boolean isPlain(String word) {
        return word.equals("clients")
                || word.equals("any")
                || word.equals("controller")
                || Fault.isApi(word)
                || PLAIN.matcher(word).matches();
    }

    /// The position of the next blank or arrow that is not in parentheses.
    private static int endOfPart(String text, int start) {
        if (text.startsWith("->", start)) {
            return start + 2;
        }
        if (text.charAt(start) == ' ') {
            int end = start;
            while (end < text.length() && text.charAt(end) == ' ') {
                end++;
            }
            return end;
        }
        int depth = 0;
        int end = start;
        while (end < text.length()) {
            char c = text.charAt(end);
            depth += c == '(' ? 1 : c == ')' ? -1 : 0;
            if (depth <= 0 && (c == ' ' || text.startsWith("->", end))) {
                break;
            }
            end++;
        }
        return end;
    }

    /// Checks the numbers of brokers, the syntax, and that the fault can do something.
    private void check(String source, Json.Str from, SymbolTable symbols) {
        for (Part part : parts) {
            if (part instanceof Part.Node(Expression.Constant(Value.Number(long id), Value.Type _))
                    && (id < 1 || id > symbols.lastNode())) {
                throw new LessonFileException(
                        source,
                        from.at(),
                        "there is no broker "
                                + id
                                + "; the brokers are 1 to "
                                + symbols.lastNode());
            }
        }
        Fault sample;
        try {
            sample = sample();
        } catch (FaultSyntaxException e) {
            throw new LessonFileException(source, from.at(), String.valueOf(e.getMessage()));
        }
        IdleFaults.ANY_ROLES
                .why(sample)
                .ifPresent(why -> {
                    throw new LessonFileException(source, from.at(), why.toString());
                });
        if (sample instanceof Fault.Hold(Route route) && !exists(route.partition(), symbols)) {
            throw new LessonFileException(
                    source, from.at(), "there is no partition " + route.partition());
        }
    }

    /// A lesson does not list Kafka's own topics.
    private static boolean exists(String partition, SymbolTable symbols) {
        int dash = partition.lastIndexOf('-');
        return partition.isEmpty()
                || partition.startsWith("__")
                || Integer.parseInt(partition.substring(dash + 1))
                        < symbols.partitions().getOrDefault(partition.substring(0, dash), 0);
    }

    /// A fault of the same kind, on the same API and clients. Its brokers mean nothing.
    public Fault sample() {
        StringBuilder words = new StringBuilder();
        int node = Fault.NODE_MAX;
        for (Part part : parts) {
            switch (part) {
                case Part.Word(String word) -> words.append(word);
                case Part.Client(String id) -> words.append(id);
                case Part.Node(Expression.Constant(Value.Number(long id), Value.Type _)) ->
                        words.append(id);
                case Part.Node _ -> words.append(node--);
            }
        }
        return Fault.parse(words.toString());
    }

    /// The ids of the clients in this fault.
    public List<String> clients() {
        return parts.stream()
                .filter(Part.Client.class::isInstance)
                .map(Part.Client.class::cast)
                .map(Part.Client::id)
                .toList();
    }

    /// The faults with the present brokers; empty if one of the brokers is not known now.
    public Optional<List<Fault>> faults(ExpressionEvaluator evaluator) {
        List<String> lines = List.of("");
        for (Part part : parts) {
            List<String> longer = new ArrayList<>();
            for (String end : endings(part, evaluator)) {
                lines.forEach(line -> longer.add(line + end));
            }
            if (longer.isEmpty() || longer.size() > FAULTS_MAX) {
                return Optional.empty();
            }
            lines = longer;
        }
        return Optional.of(lines.stream().map(Fault::parse).toList());
    }

    private static List<String> endings(Part part, ExpressionEvaluator evaluator) {
        return switch (part) {
            case Part.Word(String word) -> List.of(word);
            case Part.Client(String id) -> List.of(id);
            case Part.Node(Expression expression) ->
                    switch (evaluator.value(expression)) {
                        case Value.Number(long id) ->
                                id == Value.NONE ? List.of() : List.of(Long.toString(id));
                        case Value.Numbers(var ids) -> ids.stream().map(String::valueOf).toList();
                        case Value.Bool _, Value.Text _, Value.Unknown _ -> List.of();
                    };
        };
    }

    @Override
    public String toString() {
        return text;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof FaultTemplate template && template.text.equals(text);
    }

    @Override
    public int hashCode() {
        return text.hashCode();
    }
}
