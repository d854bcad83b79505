package dev.casty.runtime.classfile;

import dev.casty.runtime.classfile.ClassFile.MethodRef;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reads the class files of an application and its libraries, and keeps them for the duration of one analysis. */
public final class ClassFiles {
    private final Class<?> origin;
    private final Predicate<String> isSkipped;
    private final Map<String, Optional<ClassFile>> files = new HashMap<>();
    private final Map<MethodRef, MethodBody> bodies = new HashMap<>();

    /** The files are resources of {@code origin}. Those of the JDK are skipped. */
    public ClassFiles(Class<?> origin) {
        this(origin, ClassFiles::isJdk);
    }

    /** Treats the classes whose internal names meet the condition as having no file. */
    public ClassFiles(Class<?> origin, Predicate<String> isSkipped) {
        this.origin = origin;
        this.isSkipped = isSkipped;
    }

    /** Returns empty for a skipped class, an array type and a class without a file. */
    public Optional<ClassFile> find(String name) {
        return isSkipped.test(name) || name.startsWith("[")
                ? Optional.empty()
                : files.computeIfAbsent(name, this::read);
    }

    public static boolean isJdk(String name) {
        return name.startsWith("java/");
    }

    private Optional<ClassFile> read(String name) {
        try {
            return ClassFile.read(origin, name);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns a class and its superclasses, up to the first one that {@link #find} doesn't return. */
    public Stream<ClassFile> hierarchyOf(String name) {
        return Stream.iterate(
                        find(name),
                        Optional::isPresent,
                        each -> each.flatMap(ClassFile::superclass).flatMap(this::find))
                .map(Optional::orElseThrow);
    }

    /** Finds the method that a class declares or inherits from a superclass. */
    public Optional<Method> resolve(String owner, MethodRef called) {
        return hierarchyOf(owner)
                .flatMap(ClassFiles::methodsOf)
                .filter(each -> each.matches(called))
                .findFirst();
    }

    public static Stream<Method> methodsOf(ClassFile file) {
        return file.methods().map(each -> new Method(file, each));
    }

    /** The method must have code. */
    public MethodBody bodyOf(Method method) {
        return bodies.computeIfAbsent(
                method.ref(), _ -> method.owner().bodyOf(method.member()).orElseThrow());
    }
}
