package dev.vitrine;

import com.sun.source.tree.BindingPatternTree;
import com.sun.source.tree.CaseLabelTree;
import com.sun.source.tree.CaseTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.DefaultCaseLabelTree;
import com.sun.source.tree.PatternCaseLabelTree;
import com.sun.source.tree.SwitchExpressionTree;
import com.sun.source.tree.SwitchTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreeScanner;

import dev.vitrine.lesson.Action;

import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/// Finds switches over actions whose completeness the compiler does not check. It reads sources,
/// because a class file has a default in each switch.
final class ActionSwitches extends TreeScanner<Void, Void> {
    private static final Pattern IMPORT =
            Pattern.compile("import dev\\.vitrine\\.lesson\\.Action\\.(\\w+);");

    private final List<String> found = new ArrayList<>();
    private final Pattern actionLabel;

    private ActionSwitches(String source) {
        Stream<String> plainNames =
                source.contains("sealed interface Action ")
                        ? Stream.of(Action.class.getClasses()).map(Class::getSimpleName)
                        : IMPORT.matcher(source).results().map(each -> each.group(1));
        actionLabel =
                Pattern.compile(
                        Stream.concat(Stream.of("Action"), plainNames)
                                .collect(Collectors.joining("|", "^(", ")\\b")));
    }

    /// The first label of each switch that has a `default`, or a case for any `Action`.
    static List<String> unchecked(String source) throws IOException {
        ActionSwitches scanner = new ActionSwitches(source);
        JavacTask task =
                (JavacTask)
                        ToolProvider.getSystemJavaCompiler()
                                .getTask(
                                        null,
                                        null,
                                        _ -> {},
                                        List.of("-proc:none"),
                                        null,
                                        List.of(
                                                SimpleJavaFileObject.forSource(
                                                        URI.create("Source.java"), source)));
        for (CompilationUnitTree file : task.parse()) {
            scanner.scan(file, null);
        }
        return scanner.found;
    }

    @Override
    public Void visitSwitch(SwitchTree tree, Void unused) {
        check(tree.getCases());
        return super.visitSwitch(tree, null);
    }

    @Override
    public Void visitSwitchExpression(SwitchExpressionTree tree, Void unused) {
        check(tree.getCases());
        return super.visitSwitchExpression(tree, null);
    }

    private void check(List<? extends CaseTree> cases) {
        List<CaseLabelTree> labels =
                cases.stream().<CaseLabelTree>flatMap(each -> each.getLabels().stream()).toList();
        if (labels.stream().anyMatch(ActionSwitches::takesAll)) {
            labels.stream()
                    .map(Object::toString)
                    .filter(actionLabel.asPredicate())
                    .findFirst()
                    .ifPresent(found::add);
        }
    }

    private static boolean takesAll(CaseLabelTree label) {
        return label instanceof DefaultCaseLabelTree
                || (label instanceof PatternCaseLabelTree it
                        && it.getPattern() instanceof BindingPatternTree binding
                        && binding.getVariable().getType().toString().matches("Action|Object"));
    }
}
