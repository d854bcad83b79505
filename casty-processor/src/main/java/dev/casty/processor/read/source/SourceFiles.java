package dev.casty.processor.read.source;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.read.source.InputLog.Extent;
import dev.casty.processor.read.source.SourceLocator.Source;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.SourceVersion;
import javax.lang.model.element.Element;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;
import javax.lang.model.util.Elements;

/**
 * Reads the text and the imports of a declaration's source file.
 *
 * <p>The annotation processing API doesn't expose imports, so an import of a class that is yet to be generated leaves
 * only an unresolved simple name. javac's syntax trees have them, but are unavailable if a build tool wraps the
 * processing environment.
 */
public final class SourceFiles {
    /** Matches a class name with its package, if it has one, or else a literal or a comment. */
    private static final Pattern CLASS_NAME = Pattern.compile("\"(?:\\\\.|[^\"\\\\\\n])*+\"|" + SourceHeader.COMMENT
            + "|(?<![\\p{L}\\p{N}_$.])((?:\\p{Ll}[\\p{L}\\p{N}_]*+\\.)*+\\p{Lu}[\\p{L}\\p{N}_$]*+)");

    private final Elements elements;
    private final SourceLocator locator;
    private final InputLog inputs = new InputLog();

    /** The imports by file, cached because a file may have many declarations and unresolved names. */
    private final Map<URI, List<String>> imports = new HashMap<>();

    private final Map<URI, Tokens> tokens = new HashMap<>();

    /** The qualified names of the classes that each file names. Elements would be invalid in the next round. */
    private final Map<URI, List<String>> namedClasses = new HashMap<>();

    public SourceFiles(Elements elements, SourceLocator locator) {
        this.elements = elements;
        this.locator = locator;
    }

    public SourceLocator locator() {
        return locator;
    }

    public InputLog inputs() {
        return inputs;
    }

    /** Returns imports such as {@code "shop.CartRef"} and {@code "shop.*"}; none if the source is unavailable. */
    public List<String> importsOf(Element element) {
        return locator.sourceOf(element)
                .map(file -> imports.computeIfAbsent(
                        file.location(), _ -> SourceHeader.of(file.text()).imports()))
                .orElse(List.of());
    }

    /** Returns the text of a declaration's file; empty if the source is unavailable. */
    public CharSequence textOf(Element element) {
        return locator.sourceOf(element).map(Source::text).orElse("");
    }

    /** Returns the tokens of a declaration's file; none if the source is unavailable. */
    public Tokens tokensOf(Element element) {
        inputs.add(element, Extent.WHOLE);
        return locator.sourceOf(element)
                .map(file -> tokens.computeIfAbsent(file.location(), _ -> Tokens.of(file.text())))
                .orElse(Tokens.NONE);
    }

    /** Returns the top-level classes outside the JDK that a class's file names; none if the source is unavailable. */
    public List<TypeElement> classesNamedBy(TypeElement type) {
        return locator.sourceOf(type).stream()
                .flatMap(file -> namedClasses.computeIfAbsent(file.location(), _ -> classNames(file, type)).stream())
                .flatMap(name -> find(name, type))
                .toList();
    }

    /** Returns whether a top-level class is in scope in a declaration's file, or is named there with its package. */
    public boolean mayName(TypeElement user, ClassName type) {
        return ClassName.get(user).packageName().equals(type.packageName())
                || importsOf(user).contains(type.packageName() + ".*")
                || textOf(user).toString().contains(type.canonicalName());
    }

    private List<String> classNames(Source file, TypeElement type) {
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
                .matcher(file.text())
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

    /**
     * Returns the classes outside the JDK that the class files of a top-level class name, including those of its nested
     * and anonymous classes. Returns empty unless this module has readable class files for it.
     */
    public Optional<List<TypeElement>> classesCompiledInto(TypeElement type) {
        var outermost = locator.outputFileOf(ClassName.get(type));
        if (outermost.isEmpty()) {
            return Optional.empty();
        }
        var names = new ArrayList<String>();
        try {
            for (var each : withNested(outermost.get(), type)) {
                names.addAll(ClassReferences.in(each));
            }
        } catch (IOException unreadable) {
            return Optional.empty();
        }
        return Optional.of(names.stream()
                .map(each -> each.replace('$', '.'))
                .distinct()
                .filter(each -> !each.startsWith("java.") && SourceVersion.isName(each))
                .flatMap(each -> find(each, type))
                .toList());
    }

    private static List<Path> withNested(Path classFile, TypeElement type) {
        var name = Pattern.compile(Pattern.quote(type.getSimpleName().toString()) + "(\\$[^$].*)?\\.class");
        return BuildFolders.children(Objects.requireNonNull(classFile.getParent(), "folder"))
                .filter(each -> name.matcher(each.getFileName().toString()).matches())
                .toList();
    }

    /** Returns the top-level classes in the package of a class from another module. */
    public Stream<TypeElement> classesBeside(TypeElement type) {
        var home = elements.getPackageOf(type);
        var prefix = home.isUnnamed() ? "" : home.getQualifiedName() + ".";
        var inFolder = locator.fileNamesBeside(type)
                .filter(each -> each.endsWith(".java"))
                .map(each -> prefix + each.substring(0, each.lastIndexOf('.')))
                .filter(SourceVersion::isName)
                .flatMap(each -> find(each, type));
        return Stream.concat(ElementFilter.typesIn(home.getEnclosedElements()).stream(), inFolder)
                .distinct();
    }

    /** Returns the class with this name, if the module of {@code user} can see one. */
    public Stream<TypeElement> find(String qualifiedName, TypeElement user) {
        return Stream.ofNullable(elements.getTypeElement(elements.getModuleOf(user), qualifiedName));
    }

    /** Returns the location of a declaration's file; empty if the source is unavailable. */
    public Optional<URI> locationOf(Element element) {
        return locator.sourceOf(element).map(Source::location);
    }
}
