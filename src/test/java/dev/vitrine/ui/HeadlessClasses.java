package dev.vitrine.ui;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeTransform;
import java.lang.invoke.MethodHandles;
import java.util.Set;

/// Changes classes of the headless platform of JavaFX, before JavaFX has loaded them.
final class HeadlessClasses {
    private static final String PACKAGE = "com.sun.glass.ui.headless.";

    private HeadlessClasses() {}

    /// @param name of a class, without its package
    static void change(String name, Set<String> methods, CodeTransform change) {
        ClassFile files = ClassFile.of();
        ClassTransform inMethods =
                ClassTransform.transformingMethodBodies(
                        method -> methods.contains(method.methodName().stringValue()), change);
        try {
            Class<?> view =
                    Class.forName(
                            PACKAGE + "HeadlessView",
                            false,
                            HeadlessClasses.class.getClassLoader());
            try (InputStream code = view.getResourceAsStream(name + ".class")) {
                MethodHandles.privateLookupIn(view, MethodHandles.lookup())
                        .defineClass(
                                files.transformClass(files.parse(code.readAllBytes()), inMethods));
            }
        } catch (ReflectiveOperationException | IOException e) {
            throw new LinkageError("JavaFX has changed. Does " + name + " still need this?", e);
        }
    }
}
