package dev.casty.processor.generate;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import com.palantir.javapoet.TypeSpec;
import dev.casty.processor.generate.operation.OperationMethodsWriter;
import dev.casty.processor.generate.output.BehaviorNames;
import dev.casty.processor.generate.output.GeneratedFile;
import dev.casty.processor.generate.output.MemberEmitter;
import dev.casty.processor.generate.output.MethodModifiers;
import dev.casty.processor.generate.output.RuntimeTypes;
import dev.casty.processor.generate.output.SourceFile;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.Durability.Durable;
import dev.casty.processor.model.declaration.Visibility;
import java.util.List;
import javax.lang.model.element.Modifier;

/** Generates an actor's context class, with typed methods for timers, reminders, death watch and behavior changes. */
final class ContextWriter {
    private static final List<MemberEmitter<ActorModel>> RULES = List.of(
            ContextWriter::addConstructor,
            ContextWriter::addMessages,
            ContextWriter::addBehaviors,
            OperationMethodsWriter::addToContext,
            CallWriter::addCalls,
            EventWriter::addToContext,
            HostingWriter::addToContext);

    private ContextWriter() {}

    // @Generated("dev.casty.processor")
    // final class CartContext extends GeneratedContext<CartRef> {
    static GeneratedFile write(ActorModel actor) {
        var file = new SourceFile(actor.declaration(), actor.javaLangNames(), actor.warnings());
        var type = file.visibleClassBuilder(actor.contextClass())
                .addJavadoc(
                        "The context of {@link $T}, which gives access to its ref, children, timers and behaviors.\n",
                        actor.name())
                .superclass(ParameterizedTypeName.get(RuntimeTypes.GENERATED_CONTEXT, actor.refClass()));
        MemberEmitter.emitAll(RULES, actor, type);
        return file.build(type);
    }

    // CartContext(ActorCell cell, CartRef self) {
    //     super(cell, self);
    // }
    private static void addConstructor(ActorModel actor, TypeSpec.Builder context) {
        context.addMethod(MethodSpec.constructorBuilder()
                .addParameter(RuntimeTypes.ACTOR_CELL, "cell")
                .addParameter(actor.refClass(), "self")
                .addStatement("super(cell, self)")
                .build());
    }

    private static void addMessages(ActorModel actor, TypeSpec.Builder context) {
        actor.protocol().supertypes().forEach(each -> addMessage(actor, each.type(), each.visibility(), context));
        actor.protocol().messages().forEach(each -> addMessage(actor, each.type(), each.visibility(), context));
    }

    /** Adds the methods for a type that can be sent to the actor, and therefore also scheduled. */
    private static void addMessage(ActorModel actor, TypeName type, Visibility visibility, TypeSpec.Builder context) {
        var recipient = ParameterizedTypeName.get(RuntimeTypes.RECIPIENT, RuntimeTypes.any());
        var modifiers = MethodModifiers.method(actor.declaration(), visibility);
        context.addMethod(timer("schedule", "delay", type, modifiers));
        context.addMethod(timer("tick", "interval", type, modifiers));
        if (actor.durability() instanceof Durable) {
            new RemindersWriter(actor).add(type, modifiers, context);
        }
        context.addMethod(trigger("receiveTimeout", RuntimeTypes.DURATION, "timeout", type, modifiers));
        context.addMethod(trigger("watch", RuntimeTypes.ACTOR_REF, "ref", type, modifiers));
        // An overload of watch would be ambiguous for a ref that is also a recipient.
        context.addMethod(trigger("watchRecipient", recipient, "recipient", type, modifiers));
    }

    // public Cancellable schedule(Duration delay, CartMessage.AddItem message) {
    //     return scheduleMessage(delay, message);
    // }
    private static MethodSpec timer(String name, String time, TypeName type, List<Modifier> modifiers) {
        return MethodSpec.methodBuilder(name)
                .addModifiers(modifiers)
                .returns(RuntimeTypes.CANCELLABLE)
                .addParameter(RuntimeTypes.DURATION, time)
                .addParameter(type, "message")
                .addStatement("return $LMessage($L, message)", name, time)
                .build();
    }

    // public void receiveTimeout(Duration timeout, CartMessage.AddItem message) {
    //     receiveTimeoutMessage(timeout, message);
    // }
    //
    // public void watch(ActorRef ref, CartMessage.AddItem message) {
    //     watchMessage(ref, message);
    // }
    //
    // public void watchRecipient(Recipient<?> recipient, CartMessage.AddItem message) {
    //     watchRecipientMessage(recipient, message);
    // }
    private static MethodSpec trigger(
            String name, TypeName causeType, String cause, TypeName type, List<Modifier> modifiers) {
        return MethodSpec.methodBuilder(name)
                .addModifiers(modifiers)
                .addParameter(causeType, cause)
                .addParameter(type, "message")
                .addStatement("$LMessage($L, message)", name, cause)
                .build();
    }

    private static void addBehaviors(ActorModel actor, TypeSpec.Builder context) {
        for (var each : BehaviorNames.of(actor)) {
            var behavior = each.model().declaration();
            var modifiers = MethodModifiers.method(actor.declaration(), behavior.effectiveVisibility());
            context.addMethod(change("become", behavior.name(), actor, each.constant(), modifiers));
            context.addMethod(change("replace", behavior.name(), actor, each.constant(), modifiers));
        }
    }

    // public void become(Cart.CheckedOut behavior) {
    //     becomeBehavior(behavior, CartDispatch.CHECKED_OUT);
    // }
    private static MethodSpec change(
            String name, ClassName behavior, ActorModel actor, String constant, List<Modifier> modifiers) {
        return MethodSpec.methodBuilder(name)
                .addModifiers(modifiers)
                .addParameter(behavior, "behavior")
                .addStatement("$LBehavior(behavior, $T.$L)", name, actor.dispatchClass(), constant)
                .build();
    }
}
