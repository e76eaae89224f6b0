package dev.vitrine.cli;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.stream.Stream;

/// One call of `play` in this process, in English.
record PlayRun(int exit, String out, String err) {
    static PlayRun of(Object... arguments) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int exit =
                VitrineCommand.run(
                        new PrintWriter(out, true),
                        new PrintWriter(err, true),
                        Stream.concat(Stream.of("play", "--language", "en"), Stream.of(arguments))
                                .map(String::valueOf)
                                .toArray(String[]::new));
        return new PlayRun(exit, out.toString(), err.toString());
    }
}
