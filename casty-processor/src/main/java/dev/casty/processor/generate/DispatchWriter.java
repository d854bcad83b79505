package dev.casty.processor.generate;

import static dev.casty.processor.generate.output.SourceFile.getter;
import static dev.casty.processor.generate.output.SourceFile.stringGetter;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.FieldSpec;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import com.palantir.javapoet.TypeSpec;
import dev.casty.processor.generate.codec.CodecTable;
import dev.casty.processor.generate.codec.EventTypeWriter;
import dev.casty.processor.generate.codec.ExceptionsWriter;
import dev.casty.processor.generate.codec.KotlinDefaults;
import dev.casty.processor.generate.codec.MessageCodecsWriter;
import dev.casty.processor.generate.codec.SharedCodecs;
import dev.casty.processor.generate.output.BehaviorNames;
import dev.casty.processor.generate.output.GeneratedFile;
import dev.casty.processor.generate.output.MemberEmitter;
import dev.casty.processor.generate.output.MemberNames;
import dev.casty.processor.generate.output.RuntimeTypes;
import dev.casty.processor.generate.output.SourceFile;
import dev.casty.processor.generate.state.StateWriter;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.Durability.Durable;
import dev.casty.processor.model.SupervisionModel.Supervised;
import dev.casty.processor.model.declaration.TypeNames;
import java.util.List;
import javax.lang.model.element.Modifier;

/**
 * Generates an actor's dispatch class, the {@code ActorType} through which the runtime calls its handlers and hooks.
 */
final class DispatchWriter {
    private static final List<MemberEmitter<ActorModel>> RULES = List.of(
            DispatchWriter::addConstants,
            DispatchWriter::addConstructor,
            DispatchWriter::addDescription,
            DispatchWriter::addFactories,
            InjectionWriter::emit,
            DispatchWriter::addSupervision,
            RetryWriter::emit,
            LimitWriter::emit,
            HostingWriter::addToDispatch,
            PoolWriter::addDescriptor,
            DispatchWriter::addState,
            KeyWriter::addDescriptor,
            ViewWriter::addDescriptor,
            DispatchWriter::addSensitive,
            DispatchWriter::addMessageCodecs,
            HookWriter::addHooks,
            CallWriter::emit,
            SagaWriter::addStepNames,
            DispatchWriter::addNumberOfMessage,
            DispatchWriter::addHandlers);

    /** Up to this many classes, a chain of {@code instanceof} checks is faster than a hash lookup. */
    private static final int MAX_COMPARED = 8;

    private DispatchWriter() {}

    // @Generated("dev.casty.processor")
    // final class CartDispatch extends ActorType<Cart, CartRef> {
    static GeneratedFile write(ActorModel actor, KotlinDefaults defaults, SharedCodecs shared) {
        var file = new SourceFile(actor.declaration(), actor.javaLangNames(), actor.warnings());
        var type = file.classBuilder(actor.dispatchClass())
                .addJavadoc("Describes the messages, handlers and hooks of {@link $T} to the runtime.\n", actor.name())
                .superclass(ParameterizedTypeName.get(RuntimeTypes.ACTOR_TYPE, actor.name(), actor.refClass()));
        MemberEmitter.emitAll(RULES, actor, type);
        addDerivedState(actor, type);
        addCodecs(actor, defaults, shared, type);
        return file.build(type);
    }

    private static ClassName nested(ActorModel actor, String name) {
        return MemberNames.nested(actor, actor.dispatchClass(), name);
    }

    // static final CartDispatch TYPE = new CartDispatch();
    // static final Handlers<Cart.CheckedOut> CHECKED_OUT = new CheckedOutHandlers();
    // private static final Handlers<Cart> BASE = new BaseHandlers();
    // private static final MessageSet MESSAGES = ...;
    // private static final StateType<Cart> STATE = new State();
    // private static final Supervision SUPERVISION = ...;
    private static void addConstants(ActorModel actor, TypeSpec.Builder dispatch) {
        var name = actor.dispatchClass();
        dispatch.addField(FieldSpec.builder(name, "TYPE", Modifier.STATIC, Modifier.FINAL)
                .initializer("new $T()", name)
                .build());
        BehaviorNames.of(actor)
                .forEach(each -> dispatch.addField(table(name, each).build()));
        dispatch.addField(table(name, BehaviorNames.base(actor))
                .addModifiers(Modifier.PRIVATE)
                .build());
        dispatch.addField(SourceFile.constant(RuntimeTypes.MESSAGE_SET, "MESSAGES", messages(actor)));
        if (actor.durability() instanceof Durable) {
            dispatch.addField(
                    SourceFile.constant(stateType(actor), "STATE", CodeBlock.of("new $T()", nested(actor, "State"))));
        }
        if (actor.supervision() instanceof Supervised supervised) {
            dispatch.addField(
                    SourceFile.constant(RuntimeTypes.SUPERVISION, "SUPERVISION", SupervisionWriter.write(supervised)));
        }
    }

    private static FieldSpec.Builder table(ClassName dispatch, BehaviorNames names) {
        var type = ParameterizedTypeName.get(
                RuntimeTypes.HANDLERS, names.model().declaration().name());
        return FieldSpec.builder(type, names.constant(), Modifier.STATIC, Modifier.FINAL)
                .initializer("new $T()", dispatch.nestedClass(names.handlers()));
    }

    // MessageSet.builder()
    //         .message(CartMessage.AddItem.class, void.class)
    //         .message(CartMessage.GetTotal.class, Double.class)
    //         .operation(CartOp.Checkout.class, Integer.class, "Cart.checkout")
    //         .supertype(CartMessage.class)
    //         .build()
    private static CodeBlock messages(ActorModel actor) {
        var code = CodeBlock.builder().add("$T.builder()$>$>", RuntimeTypes.MESSAGE_SET);
        for (var each : actor.protocol().messages()) {
            if (each.operation() == null) {
                code.add("\n.message($T.class, $T.class)", each.name(), replyClass(each.reply()));
            } else {
                code.add("\n.operation($T.class, $T.class, $S)", each.name(), replyClass(each.reply()), each.label());
            }
        }
        for (var each : actor.protocol().supertypes()) {
            code.add("\n.supertype($T.class)", each.name());
        }
        return code.add("\n.build()$<$<").build();
    }

    private static TypeName replyClass(TypeName reply) {
        return reply.equals(TypeName.VOID) ? reply : TypeNames.erased(reply.box());
    }

    // private CartDispatch() {
    //     super(1);
    // }
    private static void addConstructor(ActorModel actor, TypeSpec.Builder dispatch) {
        dispatch.addMethod(MethodSpec.constructorBuilder()
                .addModifiers(Modifier.PRIVATE)
                .addStatement("super($L)", RuntimeTypes.CODE_VERSION)
                .build());
    }

    // @Override
    // public String name() {
    //     return "Cart";
    // }
    //
    // @Override
    // public Class<Cart> actorClass() {
    //     return Cart.class;
    // }
    //
    // @Override
    // public String stableName() {
    //     return "demo.Basket";
    // }
    //
    // @Override
    // public MessageSet messages() {
    //     return MESSAGES;
    // }
    //
    // @Override
    // public Handlers<Cart> handlers() {
    //     return BASE;
    // }
    private static void addDescription(ActorModel actor, TypeSpec.Builder dispatch) {
        var actorClass = actor.name();
        dispatch.addMethod(stringGetter("name", actor.label()));
        dispatch.addMethod(getter(
                "actorClass",
                ParameterizedTypeName.get(ClassName.get(Class.class), actorClass),
                "$T.class",
                actorClass));
        if (!actor.stableName().equals(actorClass.reflectionName())) {
            dispatch.addMethod(stringGetter("stableName", actor.stableName()));
        }
        dispatch.addMethod(getter("messages", RuntimeTypes.MESSAGE_SET, "MESSAGES"));
        dispatch.addMethod(getter("handlers", ParameterizedTypeName.get(RuntimeTypes.HANDLERS, actorClass), "BASE"));
    }

    // @Override
    // public boolean mayHoldDerivedState() {
    //     return true;
    // }
    private static void addDerivedState(ActorModel actor, TypeSpec.Builder dispatch) {
        if (actor.durability() instanceof Durable && actor.mayHoldDerivedState()) {
            dispatch.addMethod(getter("mayHoldDerivedState", TypeName.BOOLEAN, "true"));
        }
    }

    // @Override
    // public CartRef ref(Target target) {
    //     return new CartRef(target);
    // }
    //
    // @Override
    // public CartContext context(ActorCell cell) {
    //     return new CartContext(cell, ref(cell.target()));
    // }
    private static void addFactories(ActorModel actor, TypeSpec.Builder dispatch) {
        dispatch.addMethod(SourceFile.overriding("ref", actor.refClass())
                .addParameter(RuntimeTypes.TARGET, "target")
                .addStatement("return new $T(target)", actor.refClass())
                .build());
        dispatch.addMethod(SourceFile.overriding("context", actor.contextClass())
                .addParameter(RuntimeTypes.ACTOR_CELL, "cell")
                .addStatement("return new $T(cell, ref(cell.target()))", actor.contextClass())
                .build());
    }

    // @Override
    // public Supervision supervision() {
    //     return SUPERVISION;
    // }
    private static void addSupervision(ActorModel actor, TypeSpec.Builder dispatch) {
        if (actor.supervision() instanceof Supervised) {
            dispatch.addMethod(getter("supervision", RuntimeTypes.SUPERVISION, "SUPERVISION"));
        }
    }

    // @Override
    // public StateType<Cart> state() {
    //     return STATE;
    // }
    private static void addState(ActorModel actor, TypeSpec.Builder dispatch) {
        if (actor.durability() instanceof Durable) {
            dispatch.addMethod(getter("state", stateType(actor), "STATE"));
        }
    }

    // @Override
    // public Set<String> sensitive() {
    //     return Set.of("cardNumber");
    // }
    private static void addSensitive(ActorModel actor, TypeSpec.Builder dispatch) {
        var names = actor.types().sensitive();
        if (!names.isEmpty()) {
            dispatch.addMethod(StateWriter.setGetter("sensitive", names.stream()));
        }
    }

    // @Override
    // public MessageCodecs codecs() {
    //     return Wire.CODECS;
    // }
    private static void addMessageCodecs(ActorModel actor, TypeSpec.Builder dispatch) {
        dispatch.addMethod(getter("codecs", RuntimeTypes.MESSAGE_CODECS, "$T.CODECS", nested(actor, "Wire")));
    }

    private static TypeName stateType(ActorModel actor) {
        return ParameterizedTypeName.get(RuntimeTypes.STATE_TYPE, actor.name());
    }

    private static void addCodecs(
            ActorModel actor, KotlinDefaults defaults, SharedCodecs shared, TypeSpec.Builder dispatch) {
        var exceptions = new ExceptionsWriter(actor, nested(actor, "Wire"));
        var codecs = new CodecTable(
                exceptions.types(),
                nested(actor, "Encoding"),
                MemberNames.allocator(actor),
                defaults,
                type -> shared.classFor(actor, type));
        new ArgumentsWriter(actor, codecs).emit(dispatch);
        if (actor.durability() instanceof Durable durable) {
            new StateWriter(actor, durable, codecs).emit(nested(actor, "State"), dispatch);
            EventTypeWriter.emit(actor, codecs, nested(actor, "Emissions"), dispatch);
        }
        new MessageCodecsWriter(actor, codecs).emit(exceptions, nested(actor, "Wire"), dispatch);
        codecs.emit(dispatch);
    }

    // private static int numberOfMessage(Object message) {
    //     if (message instanceof CartMessage.AddItem) {
    //         return 0;
    //     }
    //     return -1;
    // }
    private static void addNumberOfMessage(ActorModel actor, TypeSpec.Builder dispatch) {
        var method = MethodSpec.methodBuilder("numberOfMessage")
                .addModifiers(Modifier.PRIVATE, Modifier.STATIC)
                .returns(TypeName.INT)
                .addParameter(Object.class, "message");
        var messages = actor.protocol().messages();
        if (messages.size() > MAX_COMPARED) {
            method.addStatement("return MESSAGES.indexOf(message.getClass())");
        } else {
            for (int number = 0; number < messages.size(); number++) {
                method.beginControlFlow(
                                "if (message instanceof $T)",
                                messages.get(number).name())
                        .addStatement("return $L", number)
                        .endControlFlow();
            }
            method.addStatement("return -1");
        }
        dispatch.addMethod(method.build());
    }

    private static void addHandlers(ActorModel actor, TypeSpec.Builder dispatch) {
        dispatch.addType(new HandlersWriter(actor, BehaviorNames.base(actor)).write());
        for (var each : BehaviorNames.of(actor)) {
            dispatch.addType(new HandlersWriter(actor, each).write());
        }
    }
}
