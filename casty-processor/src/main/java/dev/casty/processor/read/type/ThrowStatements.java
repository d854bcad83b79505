package dev.casty.processor.read.type;

import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.TypeHierarchy;
import dev.casty.processor.read.source.SourceFiles;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;
import javax.lang.model.util.Elements;

/**
 * Finds the exception classes that a source file instantiates in order to throw them or to fail an ask. It scans the
 * file's text, because the annotation processing API doesn't expose method bodies.
 */
record ThrowStatements(Elements elements, SourceFiles files) {
    private static final String SKIPPED = "\"\"\"(?:\\\\.|[^\\\\])*?\"\"\""
            + "|\"(?:\\\\.|[^\"\\\\\\n])*+\""
            + "|'(?:\\\\.|[^'\\\\\\n])*+'"
            + "|//[^\\n]*+"
            + "|/\\*(?s:.*?)\\*/";

    private static final Pattern THROWN = Pattern.compile(
            SKIPPED + "|\\b(?:throw|(?:refuse|fail|failedFuture|completeExceptionally)\\s*+\\()\\s*+new\\s++"
                    + "([\\p{L}\\p{N}_$.]++)\\s*+\\(");

    /** Returns the exception classes in the file of {@code type}, skipping names that can't be resolved. */
    List<TypeElement> in(TypeElement type) {
        var imports = files.importsOf(type);
        return namesIn(files.textOf(type)).stream()
                .flatMap(each -> classOf(each, type, imports).stream())
                .toList();
    }

    /** Returns the class names after {@code throw new}, {@code fail(new} and similar calls. */
    static Set<String> namesIn(CharSequence source) {
        return THROWN.matcher(source)
                .results()
                .flatMap(match -> Stream.ofNullable(match.group(1)))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** Follows Java's scoping rules: enclosing classes, single imports, the package, then on-demand imports. */
    private Optional<TypeElement> classOf(String name, TypeElement user, List<String> imports) {
        int end = name.indexOf('.');
        var first = end < 0 ? name : name.substring(0, end);
        var rest = end < 0 ? "" : name.substring(end);
        for (Element each = user; each instanceof TypeElement around; each = each.getEnclosingElement()) {
            var member = member(around, first);
            if (member.isPresent()) {
                return files.find(Compilation.qualifiedName(member.get()) + rest, user)
                        .findFirst();
            }
        }
        return candidates(first, user, imports).stream()
                .flatMap(each -> files.find(each + rest, user))
                .findFirst();
    }

    private static Optional<TypeElement> member(TypeElement around, String name) {
        return TypeHierarchy.of(around).classes().stream()
                .flatMap(type -> ElementFilter.typesIn(type.getEnclosedElements()).stream())
                .filter(each -> each.getSimpleName().contentEquals(name))
                .findFirst();
    }

    private List<String> candidates(String name, TypeElement user, List<String> imports) {
        var candidates = new ArrayList<String>();
        imports.stream().filter(each -> each.endsWith("." + name)).forEach(candidates::add);
        var packageName = elements.getPackageOf(user).getQualifiedName();
        candidates.add(packageName.isEmpty() ? name : packageName + "." + name);
        imports.stream()
                .filter(each -> each.endsWith(".*"))
                .map(each -> each.substring(0, each.length() - 1) + name)
                .forEach(candidates::add);
        return candidates;
    }
}
