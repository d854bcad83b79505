package dev.casty.processor.incremental;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.read.element.Annotations;
import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.Declarations;
import dev.casty.processor.read.element.KnownTypes;
import dev.casty.processor.read.source.BuildFolders;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.annotation.processing.Filer;
import javax.lang.model.element.Element;
import javax.lang.model.element.TypeElement;
import org.jspecify.annotations.Nullable;

/** Makes Eclipse's builder process a class again after one of its inputs has changed. See {@link InputsClass}. */
final class EclipseRevisions {
    /** Two classes with errors could otherwise keep asking for each other's compilation. */
    private static final int MAX_RETRIES = 2;

    private static final List<String> OWNER_ANNOTATIONS = List.of("Actor", "Saga", "Union", "Projection");
    private static final Pattern OWNER_ANNOTATION =
            Pattern.compile("[@.](" + String.join("|", OWNER_ANNOTATIONS) + ")\\b");

    private final Filer filer;
    private final BuildFolders folders;

    /** The classes in the folder for generated sources, by name. Null until they are needed. */
    private @Nullable Map<ClassName, InputsClass> known;

    /** The classes whose new revision the next pass will act on. */
    private final Set<ClassName> requested = new HashSet<>();

    private final Map<ClassName, Integer> retries = new HashMap<>();
    private final Set<String> searchedPackages = new HashSet<>();

    EclipseRevisions(Filer filer, BuildFolders folders) {
        this.filer = filer;
        this.folders = folders;
    }

    void update(Collection<TypeElement> roots, Compilation compilation) throws IOException {
        var compiled = roots.stream().map(ClassName::get).collect(Collectors.toSet());
        for (var each : List.copyOf(known().values())) {
            boolean isAffected = compiled.contains(each.name())
                    || each.inputs().stream().anyMatch(input -> compiled.contains(input.type()));
            if (isAffected
                    && !compilation.sources().contains(each.owner().canonicalName())
                    && isStale(each, compilation)) {
                requested.add(each.name());
                write(each.nextRevision());
            }
        }
        for (var each : roots) {
            var packageName = ClassName.get(each).packageName();
            if (Compilation.isGenerated(each) && searchedPackages.add(packageName)) {
                adoptClassesIn(packageName, compilation);
            }
            if (isSharedCodec(each)) {
                // The actors that use it get errors, and are generated again with their own codecs.
                filer.createSourceFile(each.getQualifiedName()).openWriter().close();
            }
        }
    }

    /** After {@code mvn clean compile}, the generated code is Maven's, and the classes with its inputs are gone. */
    private void adoptClassesIn(String packageName, Compilation compilation) throws IOException {
        var locator = compilation.names().sourceFiles().locator();
        var owners = locator.classesInFilesWith(OWNER_ANNOTATION, packageName)
                .flatMap(each ->
                        compilation.find(ClassName.get(packageName, each).canonicalName()).stream())
                .filter(each -> !compilation.isSource(each) && !Compilation.isGenerated(each))
                .filter(each -> locator.outputFileOf(ClassName.get(each)).isPresent())
                .flatMap(Declarations::withNested)
                .filter(each ->
                        OWNER_ANNOTATIONS.stream().anyMatch(name -> Annotations.has(each, KnownTypes.annotation(name))))
                .toList();
        for (var each : owners) {
            var name = InputsClass.nameFor(each);
            if (!known().containsKey(name)) {
                requested.add(name);
                write(new InputsClass(name, 0, false, List.of(), List.of()));
            }
        }
    }

    private boolean isStale(InputsClass inputs, Compilation compilation) {
        return !requested.contains(inputs.name())
                && (inputs.inputs().stream().anyMatch(each -> each.hasChanged(compilation))
                        || (!inputs.isComplete() && retries.merge(inputs.name(), 1, Integer::sum) <= MAX_RETRIES));
    }

    /** Only javac generates these, so nothing in Eclipse would update or delete one that a Maven build has left. */
    private static boolean isSharedCodec(TypeElement type) {
        return type.getSimpleName().toString().endsWith("_Codec") && Compilation.isGenerated(type);
    }

    /** Records the inputs of a class that has just been processed. Its revision stays, because a change would repeat that. */
    void write(ClassName name, boolean isComplete, List<Input> inputs, List<ClassName> references, TypeElement owner)
            throws IOException {
        var earlier = known().get(name);
        requested.remove(name);
        write(new InputsClass(name, earlier == null ? 0 : earlier.revision(), isComplete, inputs, references), owner);
    }

    /** Without an originating element, the file keeps the one that it has. */
    private void write(InputsClass inputs, Element... origins) throws IOException {
        known().put(inputs.name(), inputs);
        writeSource(inputs, origins);
        if (inputs.name().packageName().isEmpty()) {
            writeSource(inputs.companion(), origins);
        }
    }

    private void writeSource(InputsClass inputs, Element... origins) throws IOException {
        try (var out =
                filer.createSourceFile(inputs.name().canonicalName(), origins).openWriter()) {
            out.write(inputs.source());
        }
    }

    private Map<ClassName, InputsClass> known() throws IOException {
        if (known == null) {
            known = new HashMap<>();
            var folder = folders.sourceOutput().filter(Files::isDirectory);
            if (folder.isPresent()) {
                read(folder.get(), known);
            }
        }
        return known;
    }

    private static void read(Path folder, Map<ClassName, InputsClass> all) throws IOException {
        try (var files = Files.walk(folder)) {
            for (var file : files.filter(
                            each -> InputsClass.isFileName(each.getFileName().toString()))
                    .toList()) {
                var path = folder.relativize(file)
                        .toString()
                        .replace(file.getFileSystem().getSeparator(), ".");
                var qualified = path.substring(0, path.length() - ".java".length());
                int dot = qualified.lastIndexOf('.');
                var name = ClassName.get(qualified.substring(0, Math.max(0, dot)), qualified.substring(dot + 1));
                all.put(name, InputsClass.parse(name, new String(Files.readAllBytes(file), StandardCharsets.UTF_8)));
            }
        }
    }
}
