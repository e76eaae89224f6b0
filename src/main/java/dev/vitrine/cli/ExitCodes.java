package dev.vitrine.cli;

/// The exit codes of all commands. Success is 0.
final class ExitCodes {
    /// A check failed: a fact, an invariant or a file.
    static final int FAILED = 1;

    /// The command cannot run with these arguments. One sentence on standard error says why.
    static final int REJECTED = 2;

    /// A bug in Vitrine. Standard error and the error log have its stack trace.
    static final int BUG = 3;

    private ExitCodes() {}
}
