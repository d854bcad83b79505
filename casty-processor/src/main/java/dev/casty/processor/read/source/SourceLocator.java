package dev.casty.processor.read.source;

import com.palantir.javapoet.ClassName;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemNotFoundException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeKind;
import javax.lang.model.util.Elements;
import javax.tools.JavaFileObject;
import org.jspecify.annotations.Nullable;

/**
 * Finds the source file of a class of the module that is being compiled, so that every build reads the same text. A full
 * javac build has all of these files. An incremental build has only class files for most of them, and Eclipse's builder
 * hides even those that it compiles, so they are looked up on disk.
 */
public final class SourceLocator {
    private final Elements elements;
    private final BuildFolders folders;
    private final Optional<Path> classOutput;

    /** The top-level classes that the compiler has been given. */
    private final Set<ClassName> roots = new HashSet<>();

    private final Set<Path> knownSourceRoots = new LinkedHashSet<>();
    private @Nullable List<Path> likelySourceRoots;
    private @Nullable List<Path> siblingSourceRoots;

    /** By top-level class. Elements would be invalid in the next round. */
    private final Map<ClassName, Optional<Source>> found = new HashMap<>();

    record Source(URI location, CharSequence text) {}

    public SourceLocator(Elements elements, BuildFolders folders) {
        this.elements = elements;
        this.folders = folders;
        classOutput = folders.classOutput();
    }

    /** Registers a root element of a round. */
    public void addRoot(TypeElement type) {
        var name = ClassName.get(type).topLevelClassName();
        roots.add(name);
        found.remove(name);
        if (isPlaceholder(type)) {
            return;
        }
        compilersFile(type, JavaFileObject.Kind.SOURCE)
                .flatMap(each -> BuildFolders.pathOf(each.toUri()))
                .map(Path::getParent)
                .ifPresent(each -> knownSourceRoots.add(BuildFolders.withoutPackage(each, name.packageName())));
    }

    /**
     * If javac has read a class file that refers to a class before it was generated, processors see an empty, erroneous
     * class in its place in all later rounds. Asking for its file would throw.
     */
    private static boolean isPlaceholder(TypeElement type) {
        return type.asType().getKind() == TypeKind.ERROR
                && type.getEnclosedElements().isEmpty();
    }

    Optional<Source> sourceOf(Element element) {
        if (element instanceof TypeElement type) {
            return found.computeIfAbsent(ClassName.get(type).topLevelClassName(), name -> locate(type, name));
        }
        return Optional.ofNullable(element.getEnclosingElement()).flatMap(this::sourceOf);
    }

    private Optional<Source> locate(TypeElement type, ClassName topLevel) {
        var own = compilersFile(type, JavaFileObject.Kind.SOURCE);
        if (own.isPresent()) {
            return own.map(file -> new Source(file.toUri(), text(file)));
        }
        return roots.contains(topLevel) || outputFileOf(topLevel).isPresent() ? onDisk(topLevel) : Optional.empty();
    }

    /** Whether an earlier compilation has generated the source of a class, which this one may therefore replace. */
    public boolean isInSourceOutput(TypeElement type) {
        var path = ClassName.get(type).canonicalName().replace('.', '/') + ".java";
        return compilersFile(type, JavaFileObject.Kind.SOURCE).isEmpty()
                && folders.sourceOutput()
                        .filter(each -> Files.exists(each.resolve(path)))
                        .isPresent();
    }

    /** Returns the class file that an earlier compilation of this module has left. */
    public Optional<Path> outputFileOf(ClassName type) {
        return classOutput
                .map(each -> each.resolve(type.reflectionName().replace('.', '/') + ".class"))
                .filter(Files::isRegularFile);
    }

    /**
     * Returns the names of the source files beside a class of another module, if the compiler hides where that comes
     * from. Eclipse's builder does, and can't list a package either.
     */
    Stream<String> fileNamesBeside(TypeElement type) {
        if (isFromClassFile(type)) {
            return Stream.empty();
        }
        if (siblingSourceRoots == null) {
            siblingSourceRoots = folders.sourceRootsOfSiblings();
        }
        var folder = ClassName.get(type).packageName().replace('.', '/');
        return siblingSourceRoots.stream()
                .flatMap(each -> BuildFolders.children(each.resolve(folder)))
                .map(each -> each.getFileName().toString());
    }

    /** Whether the compiler is known to have read the declaration from a class file. */
    public boolean isFromClassFile(Element element) {
        return compilersFile(element, JavaFileObject.Kind.CLASS).isPresent();
    }

    private Optional<JavaFileObject> compilersFile(Element element, JavaFileObject.Kind kind) {
        try {
            return Optional.ofNullable(elements.getFileObjectOf(element)).filter(file -> file.getKind() == kind);
        } catch (UnsupportedOperationException | IllegalArgumentException | FileSystemNotFoundException hidden) {
            return Optional.empty(); // ECJ throws the last one for a class in a jar
        }
    }

    /** A class that isn't public may be declared in any file of its package. */
    private Optional<Source> onDisk(ClassName type) {
        var packages = foldersOf(type.packageName());
        return Stream.concat(
                        packages.stream().map(each -> each.resolve(type.simpleName() + ".java")),
                        packages.stream().flatMap(BuildFolders::children))
                .filter(each -> each.toString().endsWith(".java"))
                .flatMap(each -> read(each).stream())
                .filter(each -> declares(each.text(), type))
                .findFirst();
    }

    /** Returns the simple names of the top-level classes in those source files of a package whose text has a match. */
    public Stream<String> classesInFilesWith(Pattern wanted, String packageName) {
        return foldersOf(packageName).stream()
                .flatMap(BuildFolders::children)
                .filter(each -> each.toString().endsWith(".java"))
                .flatMap(each -> read(each).stream())
                .filter(each -> wanted.matcher(each.text()).find())
                .flatMap(each -> classesIn(each.text()));
    }

    private List<Path> foldersOf(String packageName) {
        if (likelySourceRoots == null) {
            likelySourceRoots = folders.likelySourceRoots();
        }
        return Stream.concat(knownSourceRoots.stream(), likelySourceRoots.stream())
                .distinct()
                .map(each -> each.resolve(packageName.replace('.', '/')))
                .toList();
    }

    private static boolean declares(CharSequence text, ClassName type) {
        return text.toString().contains(type.simpleName())
                && SourceHeader.of(text).packageName().equals(type.packageName())
                && classesIn(text).anyMatch(type.simpleName()::equals);
    }

    private static Stream<String> classesIn(CharSequence text) {
        return SourceMember.ofClass(Tokens.of(text), List.of()).stream()
                .filter(each -> each.kind() == SourceMember.Kind.TYPE)
                .map(SourceMember::name);
    }

    private static Optional<Source> read(Path file) {
        try {
            return Optional.of(new Source(file.toUri(), new String(Files.readAllBytes(file), StandardCharsets.UTF_8)));
        } catch (IOException missing) {
            return Optional.empty();
        }
    }

    private static CharSequence text(JavaFileObject file) {
        try {
            return file.getCharContent(true).toString();
        } catch (IOException unreadable) {
            return "";
        }
    }
}
