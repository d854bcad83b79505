package dev.casty.processor.read.source;

import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystemNotFoundException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.Elements;
import javax.tools.JavaFileObject;

/**
 * Reads the text and the imports of a declaration's source file.
 *
 * <p>The annotation processing API doesn't expose imports, so an import of a class that is yet to be generated leaves
 * only an unresolved simple name. javac's syntax trees have them, but are unavailable if a build tool wraps the
 * processing environment.
 */
public final class SourceFiles {
    private static final String COMMENT = "//[^\\n]*+|/\\*(?s:.*?)\\*/";
    private static final Pattern STATEMENT =
            Pattern.compile("\\G(?:\\s++|;|" + COMMENT + ")*+(package|import)\\b([^;]*+);");

    /** Matches a class name with its package, if it has one, or else a literal or a comment. */
    private static final Pattern CLASS_NAME = Pattern.compile("\"(?:\\\\.|[^\"\\\\\\n])*+\"|" + COMMENT
            + "|(?<![\\p{L}\\p{N}_$.])((?:\\p{Ll}[\\p{L}\\p{N}_]*+\\.)*+\\p{Lu}[\\p{L}\\p{N}_$]*+)");

    private final Elements elements;

    /** The imports by file, cached because a file may have many declarations and unresolved names. */
    private final Map<URI, List<String>> cache = new HashMap<>();

    private final Map<URI, Tokens> tokens = new HashMap<>();

    /** The qualified names of the classes that each file names. Elements would be invalid in the next round. */
    private final Map<URI, List<String>> namedClasses = new HashMap<>();

    public SourceFiles(Elements elements) {
        this.elements = elements;
    }

    /** Returns imports such as {@code "shop.CartRef"} and {@code "shop.*"}; none if the source is unavailable. */
    public List<String> importsOf(Element element) {
        return source(element)
                .map(file -> cache.computeIfAbsent(file.toUri(), any -> importsIn(text(file))))
                .orElse(List.of());
    }

    /** Returns the text of a declaration's file; empty if the source is unavailable. */
    public CharSequence textOf(Element element) {
        return source(element).map(SourceFiles::text).orElse("");
    }

    /** Returns the tokens of a declaration's file; none if the source is unavailable. */
    public Tokens tokensOf(Element element) {
        return source(element)
                .map(file -> tokens.computeIfAbsent(file.toUri(), any -> Tokens.of(text(file))))
                .orElse(Tokens.NONE);
    }

    /** Returns the top-level classes outside the JDK that a class's file names; none if the source is unavailable. */
    public List<TypeElement> classesNamedBy(TypeElement type) {
        return source(type).stream()
                .flatMap(file -> namedClasses.computeIfAbsent(file.toUri(), any -> classNames(file, type)).stream())
                .flatMap(name -> find(name, type))
                .toList();
    }

    private List<String> classNames(JavaFileObject file, TypeElement type) {
        var own = elements.getPackageOf(type);
        var prefixes = Stream.concat(
                        Stream.of(own.isUnnamed() ? "" : own.getQualifiedName() + "."),
                        importsOf(type).stream()
                                .filter(each -> each.endsWith(".*"))
                                .map(each -> each.substring(0, each.length() - 1)))
                .toList();
        // Looking up an imported name in the file's own package could make the compiler load an unrelated source file.
        var imported = importsOf(type).stream()
                .map(each -> each.substring(each.lastIndexOf('.') + 1))
                .toList();
        return CLASS_NAME
                .matcher(text(file))
                .results()
                .map(match -> match.group(1))
                .filter(Objects::nonNull)
                .distinct()
                .filter(name -> !imported.contains(name))
                .flatMap(name ->
                        name.contains(".") ? Stream.of(name) : prefixes.stream().map(each -> each + name))
                .filter(name ->
                        !name.startsWith("java.") && find(name, type).findAny().isPresent())
                .toList();
    }

    /** Returns the class with this name, if the module of {@code user} can see one. */
    public Stream<TypeElement> find(String qualifiedName, TypeElement user) {
        return Stream.ofNullable(elements.getTypeElement(elements.getModuleOf(user), qualifiedName));
    }

    /** Returns the location of a declaration's file; empty if the source is unavailable. */
    public Optional<URI> locationOf(Element element) {
        return source(element).map(JavaFileObject::toUri);
    }

    private Optional<JavaFileObject> source(Element element) {
        try {
            return Optional.ofNullable(elements.getFileObjectOf(element))
                    .filter(file -> file.getKind() == JavaFileObject.Kind.SOURCE);
        } catch (UnsupportedOperationException | IllegalArgumentException | FileSystemNotFoundException hidden) {
            return Optional.empty(); // ECJ throws the last one for a class in a jar
        }
    }

    private static CharSequence text(JavaFileObject file) {
        try {
            return file.getCharContent(true);
        } catch (IOException unreadable) {
            return "";
        }
    }

    /** Returns a file's imports, except static and module imports. */
    static List<String> importsIn(CharSequence source) {
        var found = new ArrayList<String>();
        var statement = STATEMENT.matcher(source);
        while (statement.find()) {
            var name = statement.group(2).replaceAll(COMMENT, " ").strip();
            if (statement.group(1).equals("import") && !name.matches("(static|module)\\s(?s:.*)")) {
                found.add(name.replaceAll("\\s", ""));
            }
        }
        return found;
    }
}
