package dev.vitrine.classroom.exercise;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.expression.Results;
import dev.vitrine.lesson.expression.Results.Mismatch;

import java.util.List;

/// The result of one test of an exercise.
///
/// @param number from 1
/// @param reason one sentence: why it failed, or what was counted when it passed; may then be empty
/// @param detail how the failure came about, or what may help; may be empty
/// @param findings the missing, doubled and reordered records at the end of the test, with their
///   partitions and offsets. A test that passed may allow some of them
/// @param momentMs the worst moment, in the cluster's time: just before the test killed the program
///   or a broker, or released what it had held; otherwise the end of the test
/// @param tookMs in the cluster's time
/// @param output the last events of the program, at most [ProgramOutput#KEPT_MAX]
/// @param account after a failure, the accounts of the program's clients, line by line
public record TestResult(
        int number,
        String title,
        Verdict verdict,
        String reason,
        String detail,
        List<Mismatch> findings,
        long momentMs,
        long tookMs,
        List<ProgramEvent> output,
        List<String> account) {

    static TestResult notRun(int number, String title) {
        return new TestResult(
                number,
                title,
                Verdict.NOT_RUN,
                say("This test did not run."),
                "",
                List.of(),
                0,
                0,
                List.of(),
                List.of());
    }

    public boolean passed() {
        return verdict == Verdict.PASSED;
    }

    public List<Mismatch> findings(Results.Kind kind) {
        return findings.stream().filter(each -> each.kind() == kind).toList();
    }
}
