import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.config.Options;
import japicmp.filter.JavadocLikePackageFilter;
import japicmp.model.AccessModifier;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import japicmp.model.JApiCompatibilityChange;
import japicmp.model.JApiCompatibilityChangeType;
import japicmp.model.JApiMethod;
import japicmp.output.OutputFilter;
import java.io.File;
import java.io.IOException;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleFinder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Checks that Casty's jars on the class path are source and binary compatible with those of the last release, except
 * for the {@link IntendedBreaks}: {@code java ApiCheck.java RELEASED_FOLDER BREAKS CHANGELOG}.
 *
 * <p>The packages to compare are read from the released jars, so there is no list to maintain: the unqualified exports
 * of each module, and all packages of a jar without a module descriptor.
 */
final class ApiCheck {
    /** Build tools, whose classes no program compiles against. */
    private static final List<String> WITHOUT_API =
            List.of("casty-archetype-", "casty-spring-archetype-", "casty-lint-", "casty-processor-");

    /** Ends the name of an executable jar, which repeats the other jars and their libraries. */
    private static final String SHADED = "-all.jar";

    /** The starter has no module descriptor that could hide its subpackages, which are internal. */
    private static final String INSIDE_STARTER = "dev.casty.spring.";

    /** Only generated code uses this package, and users recompile with each release. */
    private static final String SPI = "dev.casty.spi";

    /** Interfaces that only Casty implements, and that may therefore gain abstract methods. */
    private static final Set<String> IMPLEMENTED_BY_CASTY = Set.of(
            "dev.casty.ActorContext",
            "dev.casty.ActorRef",
            "dev.casty.ActorSystem",
            "dev.casty.Events",
            "dev.casty.cluster.ClusterSystem",
            "dev.casty.inspect.Inspector",
            "dev.casty.inspect.Operations",
            "dev.casty.inspect.OtherNodes",
            "dev.casty.telemetry.ActorInfo",
            "dev.casty.telemetry.MessageInfo");

    private static final Set<JApiCompatibilityChangeType> AFFECTS_ONLY_IMPLEMENTATIONS = Set.of(
            JApiCompatibilityChangeType.METHOD_ADDED_TO_INTERFACE, JApiCompatibilityChangeType.METHOD_NOW_ABSTRACT);

    private final Set<String> breaks = new TreeSet<>();

    void main(String[] arguments) throws IOException {
        findBreaks(Path.of(arguments[0]));
        var problems = IntendedBreaks.read(Path.of(arguments[1])).problems(breaks, Path.of(arguments[2]));
        IO.println("%d incompatible changes since %s, %d problems"
                .formatted(breaks.size(), arguments[0], problems.size()));
        problems.forEach(each -> IO.println("  " + each));
        System.exit(problems.isEmpty() ? 0 : 1);
    }

    private void findBreaks(Path folder) throws IOException {
        List<Path> released;
        try (var files = Files.list(folder)) {
            released = jarsWithApi(files);
        }
        var packages = publicPackages(released);
        if (packages.isEmpty()) {
            throw new IllegalArgumentException("api.released must name a folder with Casty's jars, but was " + folder);
        }
        var current = jarsWithApi(classPath().map(Path::of));
        var exported = publicPackages(current);
        packages.stream()
                .filter(each -> !exported.contains(each))
                .forEach(each -> breaks.add(each + ": not exported by any dependency of build-support/api"));
        compare(released, current, packages).forEach(this::check);
    }

    private static Stream<String> classPath() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator));
    }

    private static List<Path> jarsWithApi(Stream<Path> files) {
        return files.filter(file -> {
                    var name = file.getFileName().toString();
                    return name.matches("casty-.*\\.jar")
                            && !name.endsWith(SHADED)
                            && WITHOUT_API.stream().noneMatch(name::startsWith);
                })
                .toList();
    }

    private static Set<String> publicPackages(List<Path> jars) {
        var packages = new TreeSet<String>();
        for (var module : ModuleFinder.of(jars.toArray(Path[]::new)).findAll()) {
            var descriptor = module.descriptor();
            if (descriptor.isAutomatic()) {
                packages.addAll(descriptor.packages());
            }
            descriptor.exports().stream()
                    .filter(each -> !each.isQualified())
                    .map(ModuleDescriptor.Exports::source)
                    .forEach(packages::add);
        }
        packages.removeIf(each -> each.equals(SPI) || each.startsWith(INSIDE_STARTER));
        return packages;
    }

    /** Returns the public and protected types in these packages, with their changes. */
    private static List<JApiClass> compare(List<Path> released, List<Path> current, Set<String> packages) {
        var options = Options.newDefault();
        options.setAccessModifier(AccessModifier.PROTECTED);
        // The starter's optional dependencies are not on the class path.
        options.getIgnoreMissingClasses().setIgnoreAllMissingClasses(true);
        var comparison = JarArchiveComparatorOptions.of(options);
        packages.forEach(each -> comparison.getFilters().getIncludes().add(new JavadocLikePackageFilter(each, true)));
        // Each version resolves its supertypes in its own jars first.
        comparison.setClassPathMode(JarArchiveComparatorOptions.ClassPathMode.TWO_SEPARATE_CLASSPATHS);
        comparison.setOldClassPath(beforeLibraries(released));
        comparison.setNewClassPath(beforeLibraries(current));
        var types = new JarArchiveComparator(comparison).compare(archives(released), archives(current));
        new OutputFilter(options).filter(types);
        return types;
    }

    private static List<String> beforeLibraries(List<Path> jars) {
        return Stream.concat(jars.stream().map(Path::toString), classPath()).toList();
    }

    private static List<JApiCmpArchive> archives(List<Path> jars) {
        return jars.stream().map(jar -> new JApiCmpArchive(jar.toFile(), "")).toList();
    }

    private void check(JApiClass type) {
        if (type.getOldClass().isEmpty()) {
            return; // japicmp reports the methods that a new class inherits from a library's interface
        }
        check(type, "", type);
        check(type, " superclass", type.getSuperclass());
        type.getInterfaces().forEach(each -> check(type, " implements " + each.getFullyQualifiedName(), each));
        type.getFields().forEach(each -> check(type, "." + each.getName(), each));
        type.getConstructors().forEach(each -> check(type, " constructor", each));
        type.getMethods().stream()
                .filter(each -> !isNewElementWithDefault(each))
                .forEach(each -> check(type, "." + each.getName() + "()", each));
    }

    /** japicmp takes a new element of an annotation for an abstract method, even if it has a default. */
    private static boolean isNewElementWithDefault(JApiMethod method) {
        return method.getOldMethod().isEmpty()
                && method.getNewMethod()
                        .filter(each -> each.getMethodInfo2().getAttribute("AnnotationDefault") != null)
                        .isPresent();
    }

    private void check(JApiClass type, String member, JApiCompatibility element) {
        element.getCompatibilityChanges().stream()
                .filter(change -> !(change.isBinaryCompatible() && change.isSourceCompatible()))
                .filter(change -> !isAllowed(type, change))
                .forEach(change -> breaks.add(type.getFullyQualifiedName() + member + ": " + change.getType()));
    }

    private static boolean isAllowed(JApiClass type, JApiCompatibilityChange change) {
        return AFFECTS_ONLY_IMPLEMENTATIONS.contains(change.getType())
                && IMPLEMENTED_BY_CASTY.contains(type.getFullyQualifiedName());
    }
}
