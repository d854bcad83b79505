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
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Checks that Casty's jars on the class path are source and binary compatible with released ones: {@code java
 * ApiCheck.java FOLDER[,FOLDER...]}.
 *
 * <p>The packages to compare are read from the released jars, so there is no list to maintain: the unqualified exports
 * of each module, and all packages of a jar without a module descriptor.
 */
final class ApiCheck {
    /** Build tools, whose classes no program compiles against. */
    private static final List<String> WITHOUT_API =
            List.of("casty-archetype-", "casty-spring-archetype-", "casty-lint-", "casty-processor-");

    /** Interfaces that only Casty implements, and that may therefore gain methods. */
    private static final Set<String> IMPLEMENTED_BY_CASTY = Set.of(
            "dev.casty.ActorContext",
            "dev.casty.ActorRef",
            "dev.casty.ActorSystem",
            "dev.casty.Events",
            "dev.casty.cluster.ClusterSystem",
            "dev.casty.inspect.Inspector",
            "dev.casty.inspect.OtherNodes",
            "dev.casty.spi.ActorCell",
            "dev.casty.spi.Addresses",
            "dev.casty.spi.Recorder",
            "dev.casty.spi.SagaRun",
            "dev.casty.spi.Target",
            "dev.casty.telemetry.ActorInfo",
            "dev.casty.telemetry.MessageInfo");

    private final List<String> problems = new ArrayList<>();

    public static void main(String[] arguments) throws IOException {
        var classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator));
        var current = jarsWithApi(classPath.map(Path::of));
        var compatible = true;
        for (var folder : arguments[0].split(",")) {
            compatible &= new ApiCheck().isCompatible(Path.of(folder), current);
        }
        System.exit(compatible ? 0 : 1);
    }

    private boolean isCompatible(Path folder, List<Path> current) throws IOException {
        List<Path> released;
        try (var files = Files.list(folder)) {
            released = jarsWithApi(files);
        }
        var packages = publicPackages(released);
        if (packages.isEmpty()) {
            throw new IllegalArgumentException("api.released must name folders with Casty's jars, but was " + folder);
        }
        var exported = publicPackages(current);
        packages.stream()
                .filter(each -> !exported.contains(each))
                .forEach(each -> problems.add(each + ": not exported by any dependency of build-support/api"));
        compare(released, current, packages).forEach(this::check);
        System.out.printf("%s: %d incompatible changes in %d packages%n", folder, problems.size(), packages.size());
        problems.forEach(each -> System.out.println("  " + each));
        return problems.isEmpty();
    }

    private static List<Path> jarsWithApi(Stream<Path> files) {
        return files.filter(file -> {
                    var name = file.getFileName().toString();
                    return name.matches("casty-.*\\.jar")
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
        var classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator));
        return Stream.concat(jars.stream().map(Path::toString), classPath).toList();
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
                .forEach(change -> problems.add(type.getFullyQualifiedName() + member + ": " + change.getType()));
    }

    private static boolean isAllowed(JApiClass type, JApiCompatibilityChange change) {
        return change.getType() == JApiCompatibilityChangeType.METHOD_ADDED_TO_INTERFACE
                && IMPLEMENTED_BY_CASTY.contains(type.getFullyQualifiedName());
    }
}
