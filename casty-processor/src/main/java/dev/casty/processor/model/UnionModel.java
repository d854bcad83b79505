package dev.casty.processor.model;

import com.palantir.javapoet.TypeName;
import dev.casty.processor.model.declaration.Declaration;
import dev.casty.processor.model.declaration.GeneratedName;
import dev.casty.processor.model.declaration.Origin;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Describes a {@code @Union} interface and its members.
 *
 * @param members the values of {@code @Union}, in order
 * @param spanning the sealed types whose instances are all messages, but not of the same actor; sorted by name
 * @param resolved whether the compiler resolved all members; if not, it reports the error itself
 * @param javaLangNames the {@code java.lang} names that are shadowed by a class in the union's package
 * @param warnings the warnings that generated code must suppress
 * @param origin the annotation
 */
public record UnionModel(
        Declaration declaration,
        GeneratedName ref,
        List<Member> members,
        List<SealedSupertype> spanning,
        boolean resolved,
        Set<String> javaLangNames,
        Set<String> warnings,
        Origin origin) {
    public UnionModel {
        members = List.copyOf(members);
        spanning = List.copyOf(spanning);
        javaLangNames = Set.copyOf(javaLangNames);
        warnings = Set.copyOf(warnings);
    }

    /** A value of {@code @Union}. */
    public sealed interface Member {
        Origin origin();

        /** Returns the actors that this member stands for. */
        default Stream<ActorModel> actors() {
            return Stream.empty();
        }
    }

    public record ActorMember(ActorModel actor, Origin origin) implements Member {
        @Override
        public Stream<ActorModel> actors() {
            return Stream.of(actor);
        }
    }

    public record NestedUnion(UnionModel union, Origin origin) implements Member {
        @Override
        public Stream<ActorModel> actors() {
            return union.actors();
        }
    }

    /** A union that contains the enclosing union, which is an error. */
    public record Circular(TypeName type, Origin origin) implements Member {}

    /** A type that is neither an actor nor a union, which is an error. */
    public record InvalidMember(TypeName type, Origin origin) implements Member {}

    /** Returns the union's actors in order, including those of nested unions. */
    public Stream<ActorModel> actors() {
        return members.stream().flatMap(Member::actors);
    }
}
