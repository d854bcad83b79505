package dev.casty.processor.read.recovery;

import dev.casty.processor.model.Durability.Durable;
import dev.casty.processor.model.Durability.Field;
import dev.casty.processor.model.type.Immutability;
import dev.casty.processor.model.type.TypeTable;
import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.TypeHierarchy;
import dev.casty.processor.read.flow.ObjectFlow;
import dev.casty.processor.read.source.ClassSource;
import dev.casty.processor.read.source.SourceFiles;
import java.util.stream.Stream;
import javax.lang.model.element.TypeElement;

/** The entry point of the analysis. */
public final class RecoveryAnalysis {
    private RecoveryAnalysis() {}

    /** Returns the state with the sharing of each field, and with its hazards. */
    public static Durable apply(Compilation compilation, TypeElement actor, Durable durable, TypeTable types) {
        var mutable = durable.persisted().stream()
                .filter(each -> !Immutability.isImmutable(types, each.type()))
                .toList();
        if (mutable.isEmpty() && durable.behaviors().isEmpty()) {
            return durable;
        }
        var files = new SourceFiles(compilation.elements());
        var source = new ClassSource(files, TypeHierarchy.of(actor).classes());
        var names = durable.fields().stream().map(Field::name).toList();
        var code = new ActorCode(durable, types, mutable, source, ObjectFlow.of(source, names));
        var holders = new HolderCheck(code, new FieldTypes(compilation, files, actor));
        var hazards = Stream.of(
                        holders.hazards(),
                        new DuplicationCheck(code).hazards(),
                        new OrderCheck(code).hazards(),
                        new BehaviorCheck(code).hazards())
                .flatMap(each -> each)
                .toList();
        return durable.with(holders::sharing, hazards);
    }
}
