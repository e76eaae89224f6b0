package dev.vitrine.support.text;

import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ConditionalExpressionTree;
import com.sun.source.tree.ConstantCaseLabelTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.SwitchExpressionTree;
import com.sun.source.tree.ThrowTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreeScanner;
import com.sun.source.util.Trees;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/// The texts in the sources of the window, found by the compiler's parser.
///
/// @param translatable the texts that [Texts#say] or [Texts#english] gets, each with its first
///   place
/// @param bare texts that look like English prose and go to neither, as `file:line: text`
/// @param uses each place of each translatable text
record SourceTexts(Map<String, String> translatable, List<String> bare, List<Use> uses) {
    record Use(String text, String place) {}

    /// Stands for a value in a text until it becomes `%s`.
    private static final String VALUE = "\0";

    /// The methods that translate a text, or mark one that is translated later.
    private static final Set<String> TRANSLATING =
            Set.of("say", "english", "Texts.say", "Message.of");

    /// Calls whose texts nobody sees in the window: logs, names of styles and files, comparisons.
    private static final Pattern UNSEEN =
            Pattern.compile(
                    "(?s)LOG\\..*|String\\.format|Invariant\\.check|.*[Ss]tyle.*|Pattern\\.compile|.*ofPattern|.*\\."
                        + "(setId|equals|startsWith|endsWith|matches|replace|replaceAll|split"
                        + "|getProperty|resolve|setAttribute)");

    /// What a text needs to have something to translate: two letters beside the placeholders.
    private static final Pattern WORD = Pattern.compile("(?<!%)[a-zA-Z]{2}");

    private static final Pattern PROSE =
            Pattern.compile("(?s).*[a-z]{2,} .*|.* [a-z]{2,}.*|[A-Z][a-z]+[…:?]?");

    /// The texts in all Java files of a folder.
    static SourceTexts in(Path folder) throws IOException {
        return read(sources(folder), TRANSLATING);
    }

    /// The same, with the templates of messages as the translatable texts.
    static SourceTexts templatesIn(Path folder) throws IOException {
        return read(sources(folder), Set.of("Message.of"));
    }

    private static List<Path> sources(Path folder) throws IOException {
        try (Stream<Path> found = Files.walk(folder)) {
            return found.filter(file -> file.toString().endsWith(".java")).sorted().toList();
        }
    }

    private static SourceTexts read(List<Path> files, Set<String> translating) throws IOException {
        SourceTexts texts =
                new SourceTexts(new LinkedHashMap<>(), new ArrayList<>(), new ArrayList<>());
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        try (StandardJavaFileManager manager = compiler.getStandardFileManager(null, null, null)) {
            JavacTask task =
                    (JavacTask)
                            compiler.getTask(
                                    null,
                                    manager,
                                    problem -> {},
                                    List.of("-proc:none"),
                                    null,
                                    manager.getJavaFileObjectsFromPaths(files));
            for (CompilationUnitTree file : task.parse()) {
                texts.new Reader(file, Trees.instance(task), translating).scan(file, null);
            }
        }
        return texts;
    }

    private final class Reader extends TreeScanner<Void, Void> {
        private final CompilationUnitTree file;
        private final Trees trees;

        /// Whether the texts that are read go to an [#UNSEEN] call.
        private boolean isUnseen;

        /// The methods whose first value is translated.
        private final Set<String> translating;

        Reader(CompilationUnitTree file, Trees trees, Set<String> translating) {
            this.file = file;
            this.trees = trees;
            this.translating = translating;
        }

        private String place(Tree tree) {
            long at = trees.getSourcePositions().getStartPosition(file, tree);
            return Path.of(file.getSourceFile().getName()).getFileName()
                    + ":"
                    + file.getLineMap().getLineNumber(at);
        }

        @Override
        public Void visitMethodInvocation(MethodInvocationTree call, Void unused) {
            String method = call.getMethodSelect().toString();
            List<? extends ExpressionTree> values = call.getArguments();
            if (translating.contains(method) && !values.isEmpty()) {
                for (String text : choices(values.getFirst())) {
                    if (WORD.matcher(text).find()) {
                        translatable.putIfAbsent(text, place(call));
                        uses.add(new Use(text, place(call)));
                    }
                }
                values.stream().skip(1).forEach(value -> scan(value, null));
                return null;
            }
            boolean before = isUnseen;
            scan(call.getMethodSelect(), null);
            isUnseen |= UNSEEN.matcher(method).matches();
            scan(values, null);
            isUnseen = before;
            return null;
        }

        @Override
        public Void visitLiteral(LiteralTree literal, Void unused) {
            if (!isUnseen
                    && literal.getValue() instanceof String text
                    && PROSE.matcher(text).matches()) {

                bare.add(place(literal) + ": " + text);
            }
            return null;
        }

        @Override
        public Void visitThrow(ThrowTree thrown, Void unused) {
            return scanUnseen(List.of(thrown.getExpression()));
        }

        private Void scanUnseen(List<? extends Tree> parts) {
            boolean before = isUnseen;
            isUnseen = true;
            scan(parts, null);
            isUnseen = before;
            return null;
        }

        @Override
        public Void visitNewClass(NewClassTree made, Void unused) {
            return made.getIdentifier().toString().endsWith("Exception")
                    ? scanUnseen(made.getArguments())
                    : super.visitNewClass(made, null);
        }

        @Override
        public Void visitAnnotation(AnnotationTree annotation, Void unused) {
            return null;
        }

        @Override
        public Void visitConstantCaseLabel(ConstantCaseLabelTree label, Void unused) {
            return null;
        }
    }

    /// The texts that an expression can be, without those that have a value.
    private static List<String> choices(ExpressionTree value) {
        return forms(value).stream().filter(text -> !text.contains(VALUE)).toList();
    }

    /// The texts that an expression can be, with [#VALUE] for all that is no literal.
    private static List<String> forms(ExpressionTree value) {
        return switch (value) {
            case LiteralTree literal when literal.getValue() instanceof String text ->
                    List.of(text);
            case LiteralTree literal when literal.getValue() instanceof Character letter ->
                    List.of(letter.toString());
            case ParenthesizedTree inner -> forms(inner.getExpression());
            case ConditionalExpressionTree choice ->
                    Stream.concat(
                                    forms(choice.getTrueExpression()).stream(),
                                    forms(choice.getFalseExpression()).stream())
                            .distinct()
                            .toList();
            case SwitchExpressionTree choice ->
                    choice.getCases().stream()
                            .flatMap(each ->
                                    each.getBody() instanceof ExpressionTree result
                                            ? forms(result).stream()
                                            : Stream.of(VALUE))
                            .toList();
            case BinaryTree sum when sum.getKind() == Tree.Kind.PLUS ->
                    forms(sum.getLeftOperand()).stream()
                            .flatMap(left ->
                                    forms(sum.getRightOperand()).stream()
                                            .map(right -> left + right))
                            .distinct()
                            .toList();
            default -> List.of(VALUE);
        };
    }
}
