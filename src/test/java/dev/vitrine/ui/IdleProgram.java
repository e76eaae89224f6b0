package dev.vitrine.ui;

import java.io.IOException;
import java.util.concurrent.CountDownLatch;

/// A student's program that prints its process id, reads its input and sends nothing. With an
/// argument it never ends.
final class IdleProgram {
    private IdleProgram() {}

    static void main(String[] arguments) throws IOException, InterruptedException {
        System.out.println(ProcessHandle.current().pid());
        int bytes = System.in.readAllBytes().length;
        System.out.println("ignored " + bytes + " bytes");
        new CountDownLatch(arguments.length).await();
    }
}
