package dev.casty.processor.generate.state;

import static dev.casty.processor.generate.output.CodeLists.commaSeparated;
import static dev.casty.processor.generate.output.Switches.returnSwitch;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.TypeName;
import com.palantir.javapoet.TypeSpec;
import dev.casty.processor.generate.codec.CodecTable;
import dev.casty.processor.generate.codec.ValueCode;
import dev.casty.processor.generate.output.RuntimeTypes;
import dev.casty.processor.generate.output.SourceFile;
import dev.casty.processor.generate.output.Switches;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.Durability.Field;
import dev.casty.processor.model.Durability.Sharing;
import dev.casty.processor.model.declaration.TypeNames;
import dev.casty.processor.model.type.JdkTypes;
import dev.casty.processor.model.type.TypeShape.Plain;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/** Generates the code that detects changes to a durable actor's fields, and that serializes and restores them. */
record FieldStateWriter(ActorModel actor, List<Field> fields, CodecTable codecs) {

    void emit(TypeSpec.Builder state) {
        var numbers =
                Switches.numbersByResult(fields, each -> detectionOf(each) != Detection.ENCODING, this::detectionOf);
        state.addMethod(detection(numbers));
        if (numbers.containsKey(Detection.BITS)) {
            state.addMethod(choose("bits", TypeName.LONG, Detection.BITS, FieldStateWriter::bitsOf));
        }
        if (numbers.containsKey(Detection.IDENTITY)) {
            state.addMethod(choose("value", ClassName.OBJECT, Detection.IDENTITY, FieldStateWriter::fieldAccess));
        }
        if (fields.stream().anyMatch(this::isCollection)) {
            state.addMethod(recorded());
            new CollectionTraitsWriter(codecs.types(), fields).emit(state);
        }
        if (fields.stream().anyMatch(this::isAssignedWithoutRecorder)) {
            state.addMethod(assigned());
        }
        if (fields.stream().anyMatch(this::mayNeedComparator)) {
            state.addMethod(dependsOnInitialOrder());
        }
        state.addMethod(
                each(perField(actor, "write", TypeName.VOID).addParameter(RuntimeTypes.PACKER, "out"), this::writeOf));
        state.addMethod(read("read", Set.of(Sharing.FROM_CONSTRUCTOR)));
        if (fields.stream().anyMatch(each -> each.sharing() == Sharing.POSSIBLE)) {
            state.addMethod(read("readInPlace", Set.of(Sharing.FROM_CONSTRUCTOR, Sharing.POSSIBLE)));
        }
    }

    private MethodSpec read(String name, Set<Sharing> inPlace) {
        var method = perField(actor, name, TypeName.VOID).addParameter(RuntimeTypes.UNPACKER, "in");
        return rejectingNull(each(method, field -> readOf(field, inPlace.contains(field.sharing()))));
    }

    // if (field == 0 && actor.name == null) {
    //     throw new CodecException("it is not nullable, ...");
    // }
    private MethodSpec rejectingNull(MethodSpec read) {
        var method = read.toBuilder();
        for (int number = 0; number < fields.size(); number++) {
            var field = fields.get(number);
            if (field.rejectsNull() && !field.isFinal()) {
                method.beginControlFlow("if (field == $L && $L == null)", number, fieldAccess(field))
                        .addStatement(
                                "throw new $T($S)",
                                RuntimeTypes.CODEC_EXCEPTION,
                                "it is not nullable, but the stored value is null. Make its type nullable, or replace"
                                        + " the null in a @Migrate method")
                        .endControlFlow();
            }
        }
        return method.build();
    }

    static MethodSpec.Builder perField(ActorModel actor, String name, TypeName returned) {
        return SourceFile.overriding(name, returned)
                .addParameter(actor.name(), "actor")
                .addParameter(TypeName.INT, "field");
    }

    private static CodeBlock fieldAccess(Field field) {
        return CodeBlock.of("actor.$L", field.name());
    }

    // @Override
    // public Detection detection(int field) {
    //     return switch (field) {
    //         case 1 -> Detection.BITS;
    //         default -> Detection.ENCODING;
    //     };
    static MethodSpec detection(Map<Detection, List<Integer>> numbers) {
        var type = RuntimeTypes.DETECTION;
        var method = SourceFile.overriding("detection", type).addParameter(TypeName.INT, "field");
        if (numbers.isEmpty()) {
            return method.addStatement("return $T.ENCODING", type).build();
        }
        var cases = CodeBlock.builder();
        for (var each : new TreeMap<>(numbers).entrySet()) {
            cases.addStatement("case $L -> $T.$L", Switches.labels(each.getValue()), type, each.getKey());
        }
        return method.addCode(returnSwitch("field", cases, "$T.ENCODING", type)).build();
    }

    private Detection detectionOf(Field field) {
        return Detection.of(codecs.types(), field);
    }

    // @Override
    // public long bits(Cart actor, int field) {
    //     return switch (field) {
    //         case 1 -> actor.checkouts;
    //         default -> super.bits(actor, field);
    //     };
    private MethodSpec choose(String name, TypeName type, Detection detection, Function<Field, CodeBlock> of) {
        return select(
                perField(actor, name, type),
                each -> detectionOf(each) == detection,
                of,
                "super." + name + "(actor, field)");
    }

    /** Completes a method with a switch expression that has a case for each field that {@code hasCase} accepts. */
    private MethodSpec select(
            MethodSpec.Builder method, Predicate<Field> hasCase, Function<Field, CodeBlock> value, String otherwise) {
        var cases = CodeBlock.builder();
        for (int number = 0; number < fields.size(); number++) {
            if (hasCase.test(fields.get(number))) {
                cases.addStatement("case $L -> $L", number, value.apply(fields.get(number)));
            }
        }
        return method.addCode(returnSwitch("field", cases, otherwise)).build();
    }

    private static CodeBlock bitsOf(Field field) {
        return switch (field.type().toString()) {
            case "boolean" -> CodeBlock.of("actor.$L ? 1 : 0", field.name());
            case "float" -> CodeBlock.of("$T.floatToRawIntBits(actor.$L)", Float.class, field.name());
            case "double" -> CodeBlock.of("$T.doubleToRawLongBits(actor.$L)", Double.class, field.name());
            default -> fieldAccess(field);
        };
    }

    // @Override
    // public Object recorded(Cart actor, int field, Recorder recorder) {
    //     return switch (field) {
    //         case 0 -> actor.items = recorder.map(actor.items, Codecs.STRING, Encoding.LINE);
    //         case 1 -> recorder.set(actor.coupons, Codecs.STRING);
    //         default -> super.recorded(actor, field, recorder);
    //     };
    private MethodSpec recorded() {
        var method = perField(actor, "recorded", ClassName.OBJECT).addParameter(RuntimeTypes.RECORDER, "recorder");
        ValueCode.suppressCasts(method, fields.stream().map(Field::type));
        return select(method, this::isCollection, this::recorded, "super.recorded(actor, field, recorder)");
    }

    private CodeBlock recorded(Field field) {
        var value = fieldAccess(field);
        var collection = (Plain) codecs.types().shape(field.type());
        var as = JdkTypes.trackedAs(collection.name()).orElseThrow();
        var recorded = CodeBlock.of(
                "recorder.$L($L, $L)",
                as.simpleName().toLowerCase(Locale.ROOT),
                ValueCode.asPlain(field.type(), value),
                commaSeparated(collection.arguments(), codecs::codec));
        return Detection.isWrapped(codecs.types(), field)
                ? CodeBlock.of("$L = $L", value, ValueCode.fromPlain(field.type(), recorded))
                : recorded;
    }

    // @Override
    // public Object assigned(Book actor, int field, Object collection) {
    //     return switch (field) {
    //         case 0 -> actor.bids = formerValue(collection);
    //         default -> null;
    //     };
    private MethodSpec assigned() {
        return select(
                perField(actor, "assigned", ClassName.OBJECT).addParameter(ClassName.OBJECT, "collection"),
                this::isAssignedWithoutRecorder,
                field -> CodeBlock.of("$L = formerValue(collection)", fieldAccess(field)),
                "null");
    }

    private boolean isAssignedWithoutRecorder(Field field) {
        return isCollection(field) && !field.isFinal() && !Detection.isWrapped(codecs.types(), field);
    }

    // @Override
    // public void write(Cart actor, int field, Packer out) {
    //     switch (field) {
    //         case 0 -> out.packNullable(actor.items, Encoding.MAP_OF_STRING_TO_DOUBLE);
    //         default -> throw new IndexOutOfBoundsException(field);
    //     }
    private MethodSpec each(MethodSpec.Builder method, Function<Field, CodeBlock> of) {
        ValueCode.suppressCasts(method, fields.stream().map(Field::type));
        method.beginControlFlow("switch (field)");
        for (int number = 0; number < fields.size(); number++) {
            method.addCode("case $L -> $L;\n", number, of.apply(fields.get(number)));
        }
        return method.addStatement("default -> throw new $T(field)", IndexOutOfBoundsException.class)
                .endControlFlow()
                .build();
    }

    private CodeBlock writeOf(Field field) {
        var value = fieldAccess(field);
        var plain = ValueCode.asPlain(field.type(), value);
        if (isRefilled(field)) {
            return CodeBlock.of("out.packNullable($L, $L)", plain, refillCodec(field));
        }
        return mayNeedComparator(field)
                ? CodeBlock.of("writeAs(out, $L, $L)", plain, sortedCodec(field))
                : codecs.values().write(field.type(), value);
    }

    // dependsOnInitialOrder(actor, field) ? Encoding.MAP_OF_LONG_TO_BID : Encoding.SORTED_MAP_OF_LONG_TO_BID
    private CodeBlock sortedCodec(Field field) {
        return CodeBlock.of(
                "dependsOnInitialOrder(actor, field) ? $L : $L", refillCodec(field), codecs.codec(field.type()));
    }

    // @Override
    // public boolean dependsOnInitialOrder(Book actor, int field) {
    //     return switch (field) {
    //         case 0 -> hasComparator(actor.bids);
    //         case 1 -> isPriorityQueue(actor.tasks);
    //         default -> false;
    //     };
    private MethodSpec dependsOnInitialOrder() {
        var method = perField(actor, "dependsOnInitialOrder", TypeName.BOOLEAN);
        return select(method, this::mayNeedComparator, FieldStateWriter::orderCheck, "false");
    }

    private static CodeBlock orderCheck(Field field) {
        boolean isQueue = TypeNames.erased(field.type()).equals(ClassName.get(Queue.class));
        return CodeBlock.of("$L($L)", isQueue ? "isPriorityQueue" : "hasComparator", fieldAccess(field));
    }

    private boolean mayNeedComparator(Field field) {
        return !field.isFinal()
                && codecs.types().shape(field.type()) instanceof Plain plain
                && JdkTypes.mayNeedComparator(plain.name());
    }

    // @Override
    // public void read(Cart actor, int field, Unpacker in) {
    //     switch (field) {
    //         case 0 -> refill(actor.items, in, Encoding.MAP_OF_STRING_TO_DOUBLE);
    //         case 1 -> actor.lines = refilled(actor.lines, in.unpackNullable(Encoding.LIST_OF_LINE));
    //         case 2 -> actor.checkouts = in.unpackInt();
    private CodeBlock readOf(Field field, boolean isInPlace) {
        var value = fieldAccess(field);
        var kept = ValueCode.asPlain(field.type(), value);
        if (isRefilled(field)) {
            return CodeBlock.of("refill($L, in, $L)", kept, refillCodec(field));
        }
        if (!isCollection(field)) {
            return CodeBlock.of("$L = $L", value, codecs.values().read(field.type()));
        }
        var inPlace = isInPlace ? "InPlace" : "";
        var refilled = CodeBlock.of("refilled$L($L, in.unpackNullable($L))", inPlace, kept, codecs.codec(field.type()));
        if (mayNeedComparator(field)) {
            refilled = CodeBlock.of(
                    "(dependsOnInitialOrder(actor, field)$W? sortedLike($L, in.unpackNullable($L), $L)$W: $L)",
                    kept,
                    refillCodec(field),
                    isInPlace,
                    refilled);
        }
        return CodeBlock.of("$L = $L", value, ValueCode.fromPlain(field.type(), refilled));
    }

    private CodeBlock refillCodec(Field field) {
        return codecs.refillCodec((Plain) codecs.types().shape(field.type()));
    }

    /** A final collection keeps its identity, and only its contents are replaced. */
    private boolean isRefilled(Field field) {
        return field.isFinal() && isCollection(field);
    }

    private boolean isCollection(Field field) {
        return Detection.collection(codecs.types(), field).isPresent();
    }
}
