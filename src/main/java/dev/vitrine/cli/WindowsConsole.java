package dev.vitrine.cli;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.SymbolLookup;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;

/// Sets the console of Windows to UTF-8, which Vitrine reads and writes, until the process ends.
///
/// `chcp` in the launcher cannot do that: it consumes redirected input, and after Ctrl+C the rest
/// of a batch file may not run.
final class WindowsConsole {
    private static final int UTF_8 = 65_001;

    private WindowsConsole() {}

    static void useUtf8() {
        SymbolLookup kernel = SymbolLookup.libraryLookup("kernel32", Arena.global());
        change(kernel, "ConsoleOutputCP");
        change(kernel, "ConsoleCP");
    }

    private static void change(SymbolLookup kernel, String codePage) {
        Linker linker = Linker.nativeLinker();
        MethodHandle get =
                linker.downcallHandle(
                        kernel.findOrThrow("Get" + codePage),
                        FunctionDescriptor.of(ValueLayout.JAVA_INT));
        MethodHandle set =
                linker.downcallHandle(
                        kernel.findOrThrow("Set" + codePage),
                        FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT));
        int before = call(get);
        // It is 0 without a console.
        if (before != 0 && before != UTF_8) {
            call(set, UTF_8);
            Runtime.getRuntime().addShutdownHook(new Thread(() -> call(set, before), "console"));
        }
    }

    private static int call(MethodHandle function, Object... arguments) {
        try {
            return (int) function.invokeWithArguments(arguments);
        } catch (Throwable e) {
            throw new IllegalStateException("kernel32 cannot be called", e);
        }
    }
}
