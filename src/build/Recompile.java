import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.classfile.AccessFlags;
import java.lang.classfile.Attribute;
import java.lang.classfile.AttributedElement;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.attribute.ConstantValueAttribute;
import java.lang.classfile.attribute.DeprecatedAttribute;
import java.lang.classfile.attribute.ExceptionsAttribute;
import java.lang.classfile.attribute.PermittedSubclassesAttribute;
import java.lang.classfile.attribute.SignatureAttribute;
import java.lang.classfile.constantpool.ClassEntry;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/// Compiles the changed sources for `mvn -q` and `mvn test -Dtest=NAME`. Maven would compile all of
/// them.
///
/// When a class has changed for its users, these are compiled too: a new constant reaches them, and
/// the compiler names each switch that lacks a new case. A source is out of date when its class
/// file is missing or older. That is the only state, so the work can stop at any point.
///
/// The arguments are `CLASS_PATH SOURCES=CLASSES...`, with folders. The exit code is 1 if a source
/// does not compile. With `-Dwarnings=allowed`, a warning is no error. With `-Dmodules=PATH`, it
/// also compiles `module-info.java` against these modules.
final class Recompile {
    /// Each round goes one step further from a changed class to its users.
    private static final int ROUNDS_MAX = 20;

    private static final String JAVA = ".java";
    private static final String CLASS = ".class";

    /// The file of each source, and the folder for its classes. Like all names here, the key has
    /// the form `dev/vitrine/Main`.
    private final Map<String, Path> sources = new TreeMap<>();

    /// So many sources take long enough that the user needs a sign of progress.
    private static final int ANNOUNCED_FROM = 200;

    private final Map<String, Path> outputs = new HashMap<>();

    /// The class files of each source, also of one that is gone.
    private final Map<String, List<Path>> classes = new HashMap<>();

    private final String classPath;

    private Recompile(String classPath) {
        this.classPath = classPath;
    }

    public static void main(String[] args) throws IOException {
        for (int round = 0; round < ROUNDS_MAX; round++) {
            Recompile tree = new Recompile(args[0]);
            for (String folders : List.of(args).subList(1, args.length)) {
                String[] pair = folders.split("=", 2);
                tree.read(Path.of(pair[0]), Path.of(pair[1]));
            }
            if (!tree.update()) {
                String[] first = args[1].split("=", 2);
                compileModule(Path.of(first[0]), Path.of(first[1]));
                return;
            }
        }
        System.err.println("The classes still change after " + ROUNDS_MAX + " rounds.");
        System.exit(1);
    }

    /// It comes last, because the compiler looks for the classes of the packages that it names.
    private static void compileModule(Path sourceFolder, Path classFolder) {
        String modules = System.getProperty("modules");
        File source = sourceFolder.resolve("module-info" + JAVA).toFile();
        File compiled = classFolder.resolve("module-info" + CLASS).toFile();
        if (modules == null || compiled.lastModified() > source.lastModified()) {
            return;
        }
        String[] arguments = {
            "-proc:none",
            "-nowarn",
            "--module-path",
            modules,
            "-d",
            classFolder.toString(),
            source.toString()
        };
        if (ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments) != 0) {
            System.exit(1);
        }
    }

    private void read(Path sourceFolder, Path classFolder) throws IOException {
        for (Path file : files(sourceFolder, JAVA)) {
            sources.put(name(sourceFolder, file), file);
            outputs.put(name(sourceFolder, file), classFolder);
        }
        for (Path file : files(classFolder, CLASS)) {
            String source = topLevel(name(classFolder, file));
            List<Path> known = classes.computeIfAbsent(source, _ -> new ArrayList<>());
            if (!known.contains(file)) {
                known.add(file);
            }
        }
    }

    /// The classes are compiled on the class path, without their module.
    private static List<Path> files(Path folder, String suffix) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> all = Files.walk(folder)) {
            return all.filter(file -> file.toString().endsWith(suffix))
                    .filter(file -> !file.endsWith("module-info" + suffix))
                    .toList();
        }
    }

    private static String name(Path folder, Path file) {
        String name = folder.relativize(file).toString().replace(File.separatorChar, '/');
        return name.substring(0, name.lastIndexOf('.'));
    }

    private static String topLevel(String className) {
        return className.split("\\$")[0];
    }

    /// @return whether more is out of date now
    private boolean update() throws IOException {
        Set<String> gone = new TreeSet<>(classes.keySet());
        gone.removeAll(sources.keySet());
        if (!gone.isEmpty()) {
            markUsers(gone, Set.of());
            for (String name : gone) {
                deleteClasses(name);
            }
            return true;
        }
        Set<String> stale =
                sources.keySet().stream()
                        .filter(this::isOutOfDate)
                        .collect(Collectors.toCollection(TreeSet::new));
        if (stale.isEmpty()) {
            return false;
        }
        if (stale.size() >= ANNOUNCED_FROM) {
            System.out.printf("Compiling %d source files.%n", stale.size());
        }
        Map<String, Map<String, byte[]>> compiled = compile(stale);
        Set<String> changed = new TreeSet<>();
        for (String name : stale) {
            List<ClassModel> now =
                    compiled.getOrDefault(name, Map.of()).values().stream()
                            .map(ClassFile.of()::parse)
                            .toList();
            if (!api(now).equals(api(models(name)))) {
                changed.add(name);
            }
        }
        boolean hasUsers = !changed.isEmpty() && markUsers(changed, stale);
        for (String name : stale) {
            write(name, compiled.getOrDefault(name, Map.of()));
        }
        return hasUsers;
    }

    private Path classFile(String name) {
        return outputs.get(name).resolve(name + CLASS);
    }

    private boolean isOutOfDate(String name) {
        return classFile(name).toFile().lastModified() <= sources.get(name).toFile().lastModified();
    }

    /// @return the bytes of each class, by its source
    private Map<String, Map<String, byte[]>> compile(Set<String> names) throws IOException {
        Map<String, Map<String, byte[]>> compiled = new HashMap<>();
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        List<String> options =
                List.of(
                        "-g",
                        "-parameters",
                        "-proc:none",
                        "-implicit:none",
                        "-Xpkginfo:always",
                        "-XDsuppressNotes",
                        "allowed".equals(System.getProperty("warnings")) ? "-nowarn" : "-Werror",
                        "--class-path=" + classPath);
        try (StandardJavaFileManager files =
                compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            var units =
                    files.getJavaFileObjectsFromPaths(names.stream().map(sources::get).toList());
            if (!compiler.getTask(null, new InMemory(files, compiled), null, options, null, units)
                    .call()) {
                System.exit(1);
            }
        }
        if (!names.containsAll(compiled.keySet())) {
            compiled.keySet().removeAll(names);
            System.err.println("Give each of these classes its own file: " + compiled.keySet());
            System.exit(1);
        }
        return compiled;
    }

    /// The class with the name of the source comes last, because it says that the source is done.
    private void write(String name, Map<String, byte[]> compiled) throws IOException {
        deleteClasses(name);
        Files.createDirectories(classFile(name).getParent());
        for (var each : new TreeMap<>(compiled).descendingMap().entrySet()) {
            Files.write(outputs.get(name).resolve(each.getKey() + CLASS), each.getValue());
        }
    }

    private void deleteClasses(String name) throws IOException {
        for (Path file : classes.getOrDefault(name, List.of())) {
            Files.delete(file);
        }
    }

    private List<ClassModel> models(String name) throws IOException {
        List<ClassModel> models = new ArrayList<>();
        for (Path file : classes.getOrDefault(name, List.of())) {
            models.add(ClassFile.of().parse(file));
        }
        return models;
    }

    /// Makes each source out of date that uses one of these classes or a subclass.
    ///
    /// @param done sources that were compiled together with them
    /// @return whether there is one
    private boolean markUsers(Set<String> changed, Set<String> done) throws IOException {
        Map<String, List<ClassModel>> others = new HashMap<>();
        for (String name : sources.keySet()) {
            others.put(name, models(name));
        }
        Set<String> used = withSubclasses(changed, others);
        Set<String> words = new HashSet<>();
        used.forEach(name -> words.add(name.substring(name.lastIndexOf('/') + 1)));
        boolean hasUsers = false;
        for (String name : sources.keySet()) {
            if (!done.contains(name) && Files.exists(classFile(name)) && mentions(name, words)) {
                Files.setLastModifiedTime(classFile(name), FileTime.fromMillis(0));
                hasUsers = true;
            }
        }
        return hasUsers;
    }

    private static Set<String> withSubclasses(
            Set<String> names, Map<String, List<ClassModel>> models) {
        Set<String> all = new HashSet<>(names);
        for (int before = -1; all.size() > before; ) {
            before = all.size();
            models.forEach((name, declared) -> {
                if (declared.stream()
                        .flatMap(Recompile::supertypes)
                        .anyMatch(type -> all.contains(topLevel(type)))) {
                    all.add(name);
                }
            });
        }
        return all;
    }

    private static Stream<String> supertypes(ClassModel model) {
        return Stream.concat(model.superclass().stream(), model.interfaces().stream())
                .map(ClassEntry::asInternalName);
    }

    /// A source need not name the type of a `var`, and a class file need not name the class of a
    /// constant. So this reads both.
    private boolean mentions(String name, Set<String> words) throws IOException {
        List<Path> files = new ArrayList<>(List.of(sources.get(name)));
        files.addAll(classes.get(name));
        for (Path file : files) {
            String text = new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1);
            if (words.stream().anyMatch(word -> hasWord(text, word))) {
                return true;
            }
        }
        return false;
    }

    /// A class file has a name after a slash, and no letter follows it there either.
    private static boolean hasWord(String text, String word) {
        for (int at = text.indexOf(word); at >= 0; at = text.indexOf(word, at + 1)) {
            if (!isLetter(text, at - 1) && !isLetter(text, at + word.length())) {
                return true;
            }
        }
        return false;
    }

    private static boolean isLetter(String text, int index) {
        return index >= 0 && index < text.length() && Character.isLetter(text.charAt(index));
    }

    /// All that other sources can see of these classes.
    private static Set<String> api(List<ClassModel> models) {
        Set<String> api = new TreeSet<>();
        for (ClassModel model : models) {
            if (model.findAttribute(Attributes.enclosingMethod()).isPresent()) {
                continue;
            }
            String name = model.thisClass().asInternalName();
            add(api, name + supertypes(model).toList(), model.flags(), model);
            for (var field : model.fields()) {
                add(api, name + "." + field.fieldName() + field.fieldType(), field.flags(), field);
            }
            for (var each : model.methods()) {
                add(api, name + "." + each.methodName() + each.methodType(), each.flags(), each);
            }
            model.findAttribute(Attributes.innerClasses()).stream()
                    .flatMap(inner -> inner.classes().stream())
                    .filter(inner -> inner.innerClass().asInternalName().equals(name))
                    .forEach(inner -> api.add(name + " " + inner.flagsMask()));
        }
        return api;
    }

    private static void add(
            Set<String> api, String name, AccessFlags flags, AttributedElement element) {
        if ((flags.flagsMask() & (ClassFile.ACC_PRIVATE | ClassFile.ACC_SYNTHETIC)) == 0) {
            List<String> details =
                    element.attributes().stream()
                            .map(Recompile::detail)
                            .filter(detail -> !detail.isEmpty())
                            .toList();
            api.add(name + " " + flags.flagsMask() + " " + details);
        }
    }

    private static String detail(Attribute<?> attribute) {
        return switch (attribute) {
            case SignatureAttribute generic -> generic.signature().stringValue();
            case ConstantValueAttribute value -> "= " + value.constant().constantValue();
            case ExceptionsAttribute thrown -> names(thrown.exceptions());
            case PermittedSubclassesAttribute permits -> names(permits.permittedSubclasses());
            case DeprecatedAttribute _ -> "deprecated";
            default -> "";
        };
    }

    private static String names(List<ClassEntry> types) {
        return types.stream().map(ClassEntry::asInternalName).toList().toString();
    }

    /// Keeps new classes in memory, so that the old ones stay until their users are marked.
    private static final class InMemory extends ForwardingJavaFileManager<StandardJavaFileManager> {
        private final Map<String, Map<String, byte[]>> compiled;

        InMemory(StandardJavaFileManager files, Map<String, Map<String, byte[]>> compiled) {
            super(files);
            this.compiled = compiled;
        }

        @Override
        public JavaFileObject getJavaFileForOutput(
                Location location, String className, JavaFileObject.Kind kind, FileObject source) {
            String name = className.replace('.', '/');
            return new SimpleJavaFileObject(Path.of(name + CLASS).toUri(), kind) {
                @Override
                public OutputStream openOutputStream() {
                    return new ByteArrayOutputStream() {
                        @Override
                        public void close() {
                            compiled.computeIfAbsent(topLevel(name), _ -> new HashMap<>())
                                    .put(name, toByteArray());
                        }
                    };
                }
            };
        }
    }
}
