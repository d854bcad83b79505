package dev.casty.processor.incremental;

import static java.util.stream.Collectors.joining;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.read.element.Sagas;
import dev.casty.processor.read.source.InputLog.Extent;
import java.util.List;
import java.util.regex.Pattern;
import javax.lang.model.element.TypeElement;

/**
 * A generated class that names the inputs of an actor, saga, union or projection, so that a build tool compiles it again
 * when one of them changes. Gradle then processes its originating class too.
 *
 * <p>Eclipse doesn't, so there the processor increments the revision. Eclipse treats the change of a constant in
 * {@code Cart$$Inputs} as a change of {@code Cart}, because it cuts class names at the first dollar sign.
 *
 * @param isComplete false if the owner had errors, which a change to any input may correct
 * @param inputs the checksums, which only Eclipse needs
 * @param references the inputs that the class can access
 */
record InputsClass(ClassName name, int revision, boolean isComplete, List<Input> inputs, List<ClassName> references) {
    private static final String SEPARATOR = "$$";
    private static final String SUFFIX = "Inputs";

    private static final Pattern REVISION = Pattern.compile("REVISION = (\\d+);");
    private static final Pattern INPUT = Pattern.compile("// input (\\S*) (\\S+) (NAMES|WHOLE) (-?\\d+)");

    /** The actor of a saga is generated, so it is the saga that must be compiled again. */
    static ClassName nameFor(TypeElement owner) {
        var saga = Sagas.behind(owner);
        var written = ClassName.get(saga.orElse(owner));
        var nested = String.join(
                "_", written.simpleNames().subList(1, written.simpleNames().size()));
        var prefix = written.topLevelClassName().simpleName() + SEPARATOR + nested;
        return ClassName.get(written.packageName(), prefix + (saga.isPresent() ? "$Actor" : "") + SUFFIX);
    }

    static boolean isFileName(String name) {
        return name.contains(SEPARATOR) && name.endsWith(SUFFIX + ".java");
    }

    /** Returns the top-level class that Eclipse compiles again after a new revision. */
    ClassName owner() {
        return name.peerClass(name.simpleName().substring(0, name.simpleName().indexOf(SEPARATOR)));
    }

    /** Has no references, because one of them may be gone. They come back when the owner is processed. */
    InputsClass nextRevision() {
        return new InputsClass(name, revision + 1, false, inputs, List.of());
    }

    /**
     * Returns a second class with this revision, for an owner in the unnamed package. Eclipse compiles a file again only if it
     * uses the first name of a changed class, which for the unnamed package is not cut. Every owner uses {@code dev}.
     */
    InputsClass companion() {
        return new InputsClass(
                ClassName.get("dev.casty.generated", name.simpleName()), revision, true, List.of(), List.of());
    }

    /** Reads everything but the references. */
    static InputsClass parse(ClassName name, String source) {
        var revision = REVISION.matcher(source);
        var inputs = INPUT.matcher(source)
                .results()
                .map(each -> new Input(
                        ClassName.get(each.group(1), each.group(2)),
                        Extent.valueOf(each.group(3)),
                        Integer.parseInt(each.group(4))))
                .toList();
        return new InputsClass(
                name,
                revision.find() ? Integer.parseInt(revision.group(1)) : 0,
                source.contains("// complete"),
                inputs,
                List.of());
    }

    String source() {
        var header = name.packageName().isEmpty() ? "" : "package " + name.packageName() + ";\n\n";
        return header
                + """
                /** Tells an incremental build when to generate the code for {@code %s} again. Nothing uses it at run time. */
                @dev.casty.spi.Generated("dev.casty.processor")
                @java.lang.SuppressWarnings({"deprecation", "removal"})
                final class %s {
                    static final int REVISION = %s;

                    static final java.lang.Object[] CLASSES = {
                %s    };

                    // %s
                %s}
                """.formatted(
                                owner().simpleName(),
                                name.simpleName(),
                                Integer.toString(revision),
                                references.stream()
                                        .map(each -> "        " + each.canonicalName() + ".class,\n")
                                        .collect(joining()),
                                isComplete ? "complete" : "incomplete",
                                inputs.stream().map(InputsClass::line).collect(joining()));
    }

    private static String line(Input input) {
        return "    // input " + input.type().packageName() + " " + input.type().simpleName() + " " + input.extent()
                + " " + input.checksum() + "\n";
    }
}
