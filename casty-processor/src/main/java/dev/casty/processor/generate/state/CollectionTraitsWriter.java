package dev.casty.processor.generate.state;

import static dev.casty.processor.generate.output.Switches.returnSwitch;

import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.TypeName;
import com.palantir.javapoet.TypeSpec;
import dev.casty.processor.generate.output.CodecNames;
import dev.casty.processor.generate.output.RuntimeTypes;
import dev.casty.processor.generate.output.SourceFile;
import dev.casty.processor.generate.output.Switches;
import dev.casty.processor.model.Durability.Field;
import dev.casty.processor.model.Durability.Sharing;
import dev.casty.processor.model.declaration.TypeNames;
import dev.casty.processor.model.type.Immutability;
import dev.casty.processor.model.type.TypeTable;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/** Generates the methods that tell the runtime what it may assume about each collection field. */
record CollectionTraitsWriter(TypeTable types, List<Field> fields) {

    private static final CodeBlock TRUE = CodeBlock.of("true");

    void emit(TypeSpec.Builder state) {
        add(state, "isCollection", _ -> true, _ -> TRUE);
        add(state, "isWrappable", each -> Detection.isWrapped(types, each), _ -> TRUE);
        add(
                state,
                "mayHaveImmutableElements",
                each -> Detection.mayHaveImmutableElements(types, each),
                this::hasPlainAccessors);
        add(state, "mayBeShared", each -> each.sharing() == Sharing.POSSIBLE, _ -> TRUE);
    }

    // @Override
    // public boolean mayHaveImmutableElements(int field) {
    //     return switch (field) {
    //         case 0, 2 -> true;
    //         case 1 -> Codecs.havePlainAccessors(Order.class);
    //         default -> super.mayHaveImmutableElements(field);
    //     };
    private void add(TypeSpec.Builder state, String name, Predicate<Field> applies, Function<Field, CodeBlock> result) {
        var cases = Switches.cases(fields, each -> isComparedCollection(each) && applies.test(each), result);
        if (!cases.isEmpty()) {
            state.addMethod(SourceFile.overriding(name, TypeName.BOOLEAN)
                    .addParameter(TypeName.INT, "field")
                    .addCode(returnSwitch("field", cases, "super.$L(field)", name))
                    .build());
        }
    }

    private boolean isComparedCollection(Field field) {
        return Detection.of(types, field) == Detection.ENCODING
                && Detection.collection(types, field).isPresent();
    }

    private CodeBlock hasPlainAccessors(Field field) {
        var records = Detection.collection(types, field).orElseThrow().arguments().stream()
                .flatMap(each -> Immutability.recordsWithCollections(types, each))
                .map(each -> CodeBlock.of("$T.class", TypeNames.erased(CodecNames.plain(each))))
                .distinct()
                .collect(CodeBlock.joining(", "));
        return records.isEmpty() ? TRUE : CodeBlock.of("$T.havePlainAccessors($L)", RuntimeTypes.CODECS, records);
    }
}
