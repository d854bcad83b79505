package dev.casty.processor.generate.codec;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.TypeName;
import dev.casty.processor.generate.output.CodecNames;
import dev.casty.processor.generate.output.GeneratedFile;
import dev.casty.processor.generate.output.MemberNames;
import dev.casty.processor.generate.output.SourceFile;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.model.type.TypeShape;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;

/**
 * Generates one top-level codec for each record or sealed type that several actors of a package serialize.
 *
 * <p>Such a class depends only on its type, which is its originating element. The type must be part of this
 * compilation, so that an incremental build generates the codec again whenever it has deleted it. An actor that is
 * compiled without the type gets a private copy.
 */
public final class SharedCodecs {

    private final Map<ClassName, Candidate> candidates = new HashMap<>();
    private final Deque<Candidate> unwritten = new ArrayDeque<>();
    private final Set<ClassName> requested = new HashSet<>();

    private record Candidate(ClassName codec, ClassName type, Origin origin, SortedMap<ClassName, ActorModel> users) {}

    /**
     * Registers the types of a valid actor.
     *
     * @param origins returns the declaration of a type, if it may get a codec class with the given name
     */
    public void add(ActorModel actor, BiFunction<ClassName, ClassName, Optional<Origin>> origins) {
        for (var each : actor.types().shapes().keySet()) {
            if (each instanceof ClassName type && isIndependentOfActor(actor, type)) {
                var found = candidates.computeIfAbsent(
                        nameFor(actor, type),
                        name -> origins.apply(type, name)
                                .map(origin -> new Candidate(name, type, origin, new TreeMap<>()))
                                .orElse(null));
                if (found != null && found.type.equals(type)) {
                    found.users.put(actor.name(), actor);
                }
            }
        }
    }

    /** Each actor chooses its custom codecs, and has its own bridge to Kotlin's default values. */
    private static boolean isIndependentOfActor(ActorModel actor, ClassName type) {
        var types = actor.types();
        boolean hasCodecClass = types.shape(type) instanceof TypeShape.Sum
                || (types.shape(type) instanceof TypeShape.Product product
                        && !product.components().isEmpty());
        return hasCodecClass
                && nameFor(actor, type).simpleName().length() <= CodecTable.MAX_TYPE_NAME
                && actor.serializability().serializedTypes(type).stream()
                        .noneMatch(each -> types.shape(each) instanceof TypeShape.Custom
                                || types.kotlinType(each).isPresent());
    }

    /** The underscore keeps the name apart from that of a handwritten codec. */
    private static ClassName nameFor(ActorModel actor, ClassName type) {
        var home = actor.name().packageName();
        var prefix = type.packageName().equals(home)
                ? CodecNames.of(type)
                : type.canonicalName().replace('.', '_');
        return ClassName.get(home, prefix + "_Codec");
    }

    /** Returns the shared codec that an actor uses for a type, if there is one. */
    public Optional<ClassName> classFor(ActorModel actor, TypeName type) {
        var found = type instanceof ClassName name ? candidates.get(nameFor(actor, name)) : null;
        if (found == null
                || !found.type.equals(type)
                || found.users.size() < 2
                || !found.users.containsKey(actor.name())) {
            return Optional.empty();
        }
        if (requested.add(found.codec)) {
            unwritten.add(found);
        }
        return Optional.of(found.codec);
    }

    /** Returns the codecs that have been used for the first time since the last call. */
    public List<GeneratedFile> takeFiles() {
        var files = new ArrayList<GeneratedFile>();
        while (!unwritten.isEmpty()) {
            files.add(write(unwritten.remove()));
        }
        return files;
    }

    // final class Point_Codec implements Codec<Point> {
    private GeneratedFile write(Candidate shared) {
        var actor = shared.users.firstEntry().getValue();
        var file = new SourceFile(actor.declaration(), actor.javaLangNames(), actor.warnings());
        var table = new CodecTable(
                actor.types(),
                MemberNames.nested(actor, shared.codec, "Encoding"),
                MemberNames.allocator(actor),
                new KotlinDefaults(shared.codec),
                type -> classFor(actor, type));
        var codec = table.implement(file.classBuilder(shared.codec, shared.origin), shared.type);
        table.emit(codec);
        return file.build(codec);
    }
}
