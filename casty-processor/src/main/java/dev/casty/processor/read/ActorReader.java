package dev.casty.processor.read;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.CallModel;
import dev.casty.processor.model.Durability;
import dev.casty.processor.model.Durability.Durable;
import dev.casty.processor.model.EventModel;
import dev.casty.processor.model.ExceptionModel;
import dev.casty.processor.model.Protocol;
import dev.casty.processor.model.Protocol.Member;
import dev.casty.processor.model.declaration.MessageKind;
import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.model.type.TypeTable;
import dev.casty.processor.read.element.Annotations;
import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.GeneratedNames;
import dev.casty.processor.read.element.KnownTypes;
import dev.casty.processor.read.element.Members;
import dev.casty.processor.read.element.NestedBehaviors;
import dev.casty.processor.read.element.Sagas;
import dev.casty.processor.read.element.ShadowedNames;
import dev.casty.processor.read.element.StableNames;
import dev.casty.processor.read.element.TypeHierarchy;
import dev.casty.processor.read.handler.CallReader;
import dev.casty.processor.read.handler.CatchClauses;
import dev.casty.processor.read.handler.FollowedTypes;
import dev.casty.processor.read.handler.HandlerMatcher;
import dev.casty.processor.read.handler.HandlerReader;
import dev.casty.processor.read.handler.HookReader;
import dev.casty.processor.read.handler.MessageCollector;
import dev.casty.processor.read.handler.MethodReader;
import dev.casty.processor.read.handler.OperationReader;
import dev.casty.processor.read.handler.OperationReader.DeclaredOperation;
import dev.casty.processor.read.handler.ReplyResolver;
import dev.casty.processor.read.handler.RetryReader;
import dev.casty.processor.read.recovery.RecoveryAnalysis;
import dev.casty.processor.read.type.ExceptionReader;
import dev.casty.processor.read.type.TypeReader;
import dev.casty.processor.read.type.TypeTableReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.AnnotationValue;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeMirror;

/** Reads an {@code @Actor} class into an {@link ActorModel}. */
public final class ActorReader {
    private final Compilation compilation;
    private final TypeElement actor;
    private final TypeReader types;
    private final ClassName context;
    private final TypeHierarchy hierarchy;
    private final List<TypeElement> behaviors;
    private final TypeTableReader table;
    private final RetryReader retries;
    private final OperationReader operations;

    private ActorReader(Compilation compilation, TypeElement actor) {
        this.compilation = compilation;
        this.actor = actor;
        this.types = new TypeReader(compilation, actor);
        this.context = GeneratedNames.name(actor, GeneratedNames.Role.CONTEXT);
        this.hierarchy = TypeHierarchy.of(actor);
        this.behaviors = NestedBehaviors.of(actor);
        this.table = new TypeTableReader(compilation, types, actor);
        this.retries = new RetryReader(compilation, types, actor);
        this.operations = new OperationReader(compilation, types, actor);
    }

    public static boolean isActor(TypeElement type) {
        return Annotations.has(type, KnownTypes.ACTOR);
    }

    /** Reads the actor as the compiler sees it in the current round. */
    public static ActorModel read(Compilation compilation, TypeElement actor) {
        return new ActorReader(compilation, actor).read(true);
    }

    /** A saga gets no warnings, because a new one would fail a build that treats them as errors. */
    private Durable analyze(Durable durable, TypeTable shapes) {
        var analyzed = RecoveryAnalysis.apply(compilation, actor, durable, shapes);
        return Sagas.behind(actor).isEmpty()
                ? analyzed
                : analyzed.with(Durability.Field::sharing, analyzed.restoredLast(), List.of());
    }

    /** Without {@code withPeers}, omits the parts that refer to other actors, which may in turn refer to this one. */
    private ActorModel read(boolean withPeers) {
        types.recordUse(actor);
        new HiddenOverloadReader(compilation, actor).await(types);
        types.markUnresolvedUnless(hierarchy.isResolved());
        var methods = new MethodReader(compilation, types, actor, context);
        var members = Members.of(compilation.elements(), actor, hierarchy);
        var handlerClasses = handlerClasses(methods, members);
        var values = values();
        var messages = messages(values, handlerClasses);
        var parameters = handlerClasses.stream()
                .flatMap(each -> each.handlers().stream())
                .flatMap(each -> each.message().stream())
                .toList();
        var matcher = new HandlerMatcher(
                operations.declared().stream().map(DeclaredOperation::operation).toList(),
                messages,
                new ReplyResolver(compilation, types, table, actor),
                handlerClasses,
                FollowedTypes.read(compilation, table, parameters));
        var models = matcher.behaviors();
        var protocol = new Protocol(!values.isEmpty(), values, matcher.messages(), matcher.supertypes());
        var constructors = new ConstructorReader(types, table).read(actor);
        var operationSet = operations.toSet(constructors);
        types.markUnresolvedUnless(operationSet.isResolved());
        var hooks = new HookReader(methods).read(members);
        var calls = withPeers
                ? new CallReader(compilation, types, methods, each -> new ActorReader(compilation, each).read(false))
                        .read(actor, members)
                : CallModel.NONE;
        var supervision = SupervisionReader.read(types, actor);
        operations.addRecordsTo(table);
        messages.ordered().forEach(each -> table.add(each.mirror(), each.element()));
        var durability =
                new DurabilityReader(compilation, types, actor, table).read(hierarchy, behaviors, members, methods);
        var exceptionReader = new ExceptionReader(compilation, types, table, actor);
        var refusals = exceptionReader.refusals();
        var exceptions = withPeers ? exceptionReader.read(hierarchy, behaviors) : List.<ExceptionModel>of();
        var events = new EventReader(compilation, types, table, actor);
        var views = new ViewReader(compilation, types, methods).read(actor, members);
        var shapes = table.read();
        if (withPeers && durability instanceof Durable durable && types.isResolved()) {
            durability = UnreadableSharing.apply(compilation, actor, analyze(durable, shapes));
        }
        var followers = new FollowerReader(
                compilation,
                types,
                actor,
                shapes,
                constructors,
                each -> new ActorReader(compilation, each).read(false));
        return new ActorModel(
                types.declaration(actor),
                StableNames.ofClass(actor),
                compilation.generatedName(actor, GeneratedNames.Role.REF),
                compilation.generatedName(actor, GeneratedNames.Role.CONTEXT),
                compilation.generatedName(actor, GeneratedNames.Role.DISPATCH),
                protocol,
                operationSet,
                constructors,
                models.get(0),
                models.subList(1, models.size()),
                hooks,
                calls,
                supervision,
                KeyReader.read(compilation, types, actor),
                new HostingReader(compilation, types, actor).read(protocol),
                withPeers ? events.read(followers) : new EventModel.Silent(),
                views,
                Sagas.behind(actor)
                        .map(each -> SagaReader.read(compilation, each).steps())
                        .orElse(List.of()),
                durability,
                exceptions,
                refusals,
                shapes,
                types.ambiguousNames(),
                types.isResolved(),
                ShadowedNames.in(compilation.elements(), actor),
                types.unqualifiable(),
                types.warnings(),
                StableNames.mayBeShared(actor),
                withPeers
                        && durability instanceof Durable
                        && !protocol.supertypes().isEmpty()
                        && CatchClauses.mention(compilation, hierarchy, "MessageHasNoCodecException"),
                new KotlinActorReader(compilation, types, durability).read(actor, behaviors, table.kotlinClasses()));
    }

    private List<HandlerMatcher.HandlerClass> handlerClasses(MethodReader methods, List<Members.Member> members) {
        var handlerClasses = new ArrayList<HandlerMatcher.HandlerClass>();
        var handlers = new HandlerReader(compilation, types, methods, retries, operations).read(members);
        handlerClasses.add(new HandlerMatcher.HandlerClass(types.declaration(actor), handlers));
        behaviors.forEach(each -> handlerClasses.add(behavior(each)));
        return handlerClasses;
    }

    private HandlerMatcher.HandlerClass behavior(TypeElement type) {
        var ancestors = TypeHierarchy.of(type);
        types.markUnresolvedUnless(ancestors.isResolved());
        types.recordUse(type);
        var methods = new MethodReader(compilation, types, type, context);
        var members = Members.of(compilation.elements(), type, ancestors);
        var handlers = new HandlerReader(compilation, types, methods, retries, operations).read(members);
        return new HandlerMatcher.HandlerClass(types.declaration(type), handlers);
    }

    private List<Member> values() {
        var annotation = Annotations.find(actor, KnownTypes.ACTOR);
        return annotation.stream()
                .flatMap(each -> Annotations.values(each, "value").stream().map(value -> member(each, value)))
                .toList();
    }

    private Member member(AnnotationMirror annotation, AnnotationValue value) {
        var origin = Origin.of(actor, annotation, value);
        if (!(value.getValue() instanceof TypeMirror type)) {
            types.markUnresolved();
            return new Member(ClassName.OBJECT, MessageKind.UNRESOLVED, origin);
        }
        var use = types.read(type, actor);
        return new Member(use.name(), new MethodReader(compilation, types, actor, context).kind(type, use), origin);
    }

    private MessageCollector messages(List<Member> values, List<HandlerMatcher.HandlerClass> handlerClasses) {
        var messages = new MessageCollector(types);
        values.forEach(each -> element(each).ifPresent(type -> messages.add(type, each.origin())));
        for (var handlerClass : handlerClasses) {
            for (var handler : handlerClass.handlers()) {
                handler.message().ifPresent(subject -> {
                    if (values.isEmpty()) {
                        messages.add(subject.element(), subject.origin());
                    }
                    messages.refine(subject);
                });
            }
        }
        return messages;
    }

    private Optional<TypeElement> element(Member member) {
        var value = member.origin().value();
        return member.kind().isMessage() && value != null
                ? compilation.classIn(value).filter(each -> !operations.isOwn(ClassName.get(each)))
                : Optional.empty();
    }
}
