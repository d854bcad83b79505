package dev.casty.processor.generate;

import static dev.casty.processor.generate.output.CodeLists.commaSeparated;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.NameAllocator;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import com.palantir.javapoet.TypeSpec;
import com.palantir.javapoet.TypeVariableName;
import dev.casty.processor.generate.output.GeneratedFile;
import dev.casty.processor.generate.output.MethodModifiers;
import dev.casty.processor.generate.output.RuntimeTypes;
import dev.casty.processor.generate.output.SourceFile;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.Message;
import dev.casty.processor.model.SealedSupertype;
import dev.casty.processor.model.UnionModel;
import dev.casty.processor.model.UnionModel.ActorMember;
import dev.casty.processor.model.UnionModel.NestedUnion;
import dev.casty.processor.model.declaration.Declaration;
import dev.casty.processor.model.declaration.GeneratedName;
import dev.casty.processor.model.declaration.Visibility;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;

/** Generates a union's ref class, which forwards each message to the member that accepts it. */
record UnionRefWriter(UnionModel union, List<Field> fields) {

    /** A member of the union, as a field of its ref. */
    record Field(ClassName type, String name, boolean isUnion, Visibility visibility, List<ActorModel> actors) {}

    // @Generated("dev.casty.processor")
    // final class ObserverRef extends GeneratedUnion {
    static GeneratedFile write(UnionModel union) {
        var file = new SourceFile(union.declaration(), union.javaLangNames(), union.warnings());
        var type = file.visibleClassBuilder(union.ref().name())
                .addJavadoc(
                        "A reference to the union {@link $T}, which sends each message to the member that accepts"
                                + " it.\n",
                        union.declaration().name())
                .superclass(RuntimeTypes.GENERATED_UNION);
        var writer = new UnionRefWriter(union, fields(union));
        writer.addConstructor(type);
        writer.addFactory(type);
        writer.addCodec(type);
        writer.addMembers(type);
        writer.addWithMembers(type);
        writer.addMessages(type);
        writer.addSpanning(type);
        return file.build(type);
    }

    private static List<Field> fields(UnionModel union) {
        var names = new NameAllocator();
        List.of("message", "timeout", "members").forEach(names::newName);
        var fields = new ArrayList<Field>();
        for (var member : union.members()) {
            if (member instanceof ActorMember(var actor, var _)) {
                fields.add(
                        field(actor.declaration(), actor.ref(), false, List.of(ErrorRecovery.of(actor, false)), names));
            } else if (member instanceof NestedUnion(var nested, var _)) {
                var actors = nested.actors()
                        .map(each -> ErrorRecovery.of(each, false))
                        .toList();
                fields.add(field(nested.declaration(), nested.ref(), true, actors, names));
            }
        }
        return fields.stream()
                .filter(each -> ErrorRecovery.isAccessibleFrom(
                        union.declaration().name().packageName(), each.type(), each.visibility()))
                .toList();
    }

    private static Field field(
            Declaration declaration, GeneratedName ref, boolean isUnion, List<ActorModel> actors, NameAllocator names) {
        var simpleName = declaration.name().simpleName();
        var name = names.newName(simpleName.substring(0, 1).toLowerCase(Locale.ROOT) + simpleName.substring(1));
        return new Field(ref.name(), name, isUnion, declaration.effectiveVisibility(), actors);
    }

    // private final LoggerRef logger;
    //
    // private ObserverRef(LoggerRef logger, MetricsRef metrics) {
    //     super(1);
    //     this.logger = Objects.requireNonNull(logger, "logger");
    //     this.metrics = Objects.requireNonNull(metrics, "metrics");
    // }
    private void addConstructor(TypeSpec.Builder type) {
        var constructor = MethodSpec.constructorBuilder()
                .addModifiers(Modifier.PRIVATE)
                .addStatement("super($L)", RuntimeTypes.CODE_VERSION);
        for (var each : fields) {
            type.addField(each.type(), each.name(), Modifier.PRIVATE, Modifier.FINAL);
            constructor
                    .addParameter(each.type(), each.name())
                    .addStatement("this.$1L = $2T.requireNonNull($1L, $1S)", each.name(), RuntimeTypes.OBJECTS);
        }
        type.addMethod(constructor.build());
    }

    // static ObserverRef of(LoggerRef logger, MetricsRef metrics) {
    //     return new ObserverRef(logger, metrics);
    // }
    private void addFactory(TypeSpec.Builder type) {
        var visibility = fields.stream()
                .map(Field::visibility)
                .reduce(union.declaration().effectiveVisibility(), Visibility::narrower);
        var factory = MethodSpec.methodBuilder("of")
                .addJavadoc("Returns a union of these refs.\n")
                .addModifiers(MethodModifiers.factory(visibility))
                .returns(union.ref().name());
        fields.forEach(each -> factory.addParameter(each.type(), each.name()));
        type.addMethod(factory.addStatement("return new $T($L)", union.ref().name(), fieldNames())
                .build());
    }

    // static Codec<ObserverRef> codec() {
    //     return RefCodecs.union(
    //             List.of(LoggerRef.codec(), MetricsRef.codec()),
    //             union -> List.of(union.logger, union.metrics),
    //             members -> new ObserverRef((LoggerRef) members.get(0), (MetricsRef) members.get(1)));
    // }
    private void addCodec(TypeSpec.Builder type) {
        var codecs = commaSeparated(fields, each -> CodeBlock.of("$T.codec()", each.type()));
        var members = fields.stream().map(each -> "union." + each.name()).collect(Collectors.joining(", "));
        var arguments =
                commaSeparated(fields, each -> CodeBlock.of("($T) members.get($L)", each.type(), fields.indexOf(each)));
        var codec = CodeBlock.of(
                "union($1T.of($2L), union -> $1T.of($3L), members -> new $4T($5L))",
                RuntimeTypes.LIST,
                codecs,
                members,
                union.ref().name(),
                arguments);
        type.addMethod(RefWriter.codec(union.declaration(), union.ref().name(), codec));
    }

    private String fieldNames() {
        return fields.stream().map(Field::name).collect(Collectors.joining(", "));
    }

    // @Override
    // public List<ActorRef> members() {
    //     return List.of(logger, metrics);
    // }
    private void addMembers(TypeSpec.Builder type) {
        type.addMethod(
                fields.stream().anyMatch(Field::isUnion)
                        ? flattened()
                        : SourceFile.listGetter("members", RuntimeTypes.ACTOR_REF, fieldNames()));
    }

    // List<ActorRef> members = new ArrayList<>();
    // members.addAll(observer.members());
    // members.add(cart);
    // return List.copyOf(members);
    private MethodSpec flattened() {
        var list = ParameterizedTypeName.get(RuntimeTypes.LIST, RuntimeTypes.ACTOR_REF);
        var method = SourceFile.overriding("members", list)
                .addStatement("$T members = new $T<>()", list, RuntimeTypes.ARRAY_LIST);
        for (var each : fields) {
            method.addStatement(each.isUnion() ? "members.addAll($L.members())" : "members.add($L)", each.name());
        }
        return method.addStatement("return $T.copyOf(members)", RuntimeTypes.LIST)
                .build();
    }

    // @Override
    // protected ObserverRef withMembers(UnaryOperator<ActorRef> mapper) {
    //     return new ObserverRef((LoggerRef) mapper.apply(this.logger), mapMembers(this.nestedUnion, mapper));
    // }
    private void addWithMembers(TypeSpec.Builder type) {
        var arguments = commaSeparated(
                fields,
                each -> each.isUnion()
                        ? CodeBlock.of("mapMembers(this.$L, mapper)", each.name())
                        : CodeBlock.of("($T) mapper.apply(this.$L)", each.type(), each.name()));
        type.addMethod(MethodSpec.methodBuilder("withMembers")
                .addAnnotation(Override.class)
                .addModifiers(Modifier.PROTECTED)
                .returns(union.ref().name())
                .addParameter(ParameterizedTypeName.get(RuntimeTypes.UNARY_OPERATOR, RuntimeTypes.ACTOR_REF), "mapper")
                .addStatement("return new $T($L)", union.ref().name(), arguments)
                .build());
    }

    /** If two members accept a message, which validation reports, it goes to the first. */
    private void addMessages(TypeSpec.Builder type) {
        var seen = new HashSet<ClassName>();
        for (var field : fields) {
            for (var actor : field.actors()) {
                supertypes(actor, seen)
                        .forEach(each -> type.addMethod(send(field.name(), each.type(), each.visibility())));
                messages(actor, seen).forEach(each -> addMessage(field, each, type));
            }
        }
    }

    // public void send(Event message) {
    //     untyped().send(message);
    // }
    //
    // public <M> Recipient<M> as(Class<M> type) {
    //     return narrow(type, Event.class);
    // }
    private void addSpanning(TypeSpec.Builder type) {
        var arguments = CodeBlock.builder().add("type");
        for (var each : union.spanning()) {
            arguments.add(", $T.class", each.name());
            type.addMethod(send("untyped()", each.type(), each.visibility()));
        }
        var message = TypeVariableName.get("M");
        type.addMethod(MethodSpec.methodBuilder("as")
                .addJavadoc(
                        "Narrows this union to one of its messages, or to a sealed type that it accepts completely.\n")
                .addModifiers(Modifier.PUBLIC)
                .addTypeVariable(message)
                .returns(ParameterizedTypeName.get(RuntimeTypes.RECIPIENT, message))
                .addParameter(ParameterizedTypeName.get(ClassName.get(Class.class), message), "type")
                .addStatement("return narrow($L)", arguments.build())
                .build());
    }

    private Stream<SealedSupertype> supertypes(ActorModel actor, Set<ClassName> seen) {
        return actor.protocol().supertypes().stream()
                .filter(each -> isAccessible(each.name(), each.visibility()) && seen.add(each.name()));
    }

    /** Sorts by name, because Eclipse doesn't keep the source order of a member that it reads from a class file. */
    private Stream<Message> messages(ActorModel actor, Set<ClassName> seen) {
        return actor.protocol().messages().stream()
                .sorted(Comparator.comparing(Message::name))
                .filter(each -> isAccessible(each.name(), each.visibility()) && seen.add(each.name()));
    }

    private boolean isAccessible(ClassName name, Visibility visibility) {
        return ErrorRecovery.isAccessibleFrom(union.declaration().name().packageName(), name, visibility);
    }

    // public double ask(Metrics.Sum message, Duration timeout) {
    //     return metrics.ask(message, timeout);
    // }
    //
    // public CompletableFuture<Double> askAsync(Metrics.Sum message, Duration timeout) {
    //     return metrics.askAsync(message, timeout);
    // }
    private void addMessage(Field field, Message message, TypeSpec.Builder type) {
        type.addMethod(send(field.name(), message.type(), message.visibility()));
        if (isReplyAccessible(message)) {
            var asks = new AskWriter(union.declaration(), message, "message");
            type.addMethods(asks.ask(CodeBlock.of("$L.ask", field.name())));
            type.addMethods(asks.askAsync(CodeBlock.of("$L.askAsync", field.name())));
        }
    }

    private boolean isReplyAccessible(Message message) {
        return message.replyVisibility() == Visibility.PUBLIC
                || message.name()
                        .packageName()
                        .equals(union.declaration().name().packageName());
    }

    // public void send(Logger.LogMessage message) {
    //     logger.send(message);
    // }
    private MethodSpec send(String receiver, TypeName type, Visibility visibility) {
        return RefWriter.send(union.declaration(), type, visibility, receiver + ".send")
                .build();
    }
}
