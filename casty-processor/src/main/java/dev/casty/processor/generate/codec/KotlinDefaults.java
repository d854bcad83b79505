package dev.casty.processor.generate.codec;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.NameAllocator;
import com.palantir.javapoet.TypeName;
import dev.casty.processor.generate.output.BridgeClassWriter.Bridge;
import dev.casty.processor.generate.output.CodecNames;
import dev.casty.processor.generate.output.GeneratedFile;
import dev.casty.processor.model.declaration.Declaration;
import dev.casty.processor.model.declaration.TypeNames;
import dev.casty.processor.model.type.KotlinType.Argument;
import dev.casty.processor.model.type.KotlinType.DataClass;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Gives an actor's codecs access to the default values of data classes. Kotlin compiles them into a synthetic
 * constructor, which takes the usual arguments and bit masks of those that were omitted. Java source can't call a
 * synthetic member, so the call goes through a generated class file.
 */
public final class KotlinDefaults {
    private final ClassName holder;
    private final NameAllocator names = new NameAllocator();
    private final Map<ClassName, Bridge> bridges = new LinkedHashMap<>();

    public KotlinDefaults(ClassName dispatch) {
        holder = dispatch.peerClass(dispatch.simpleName() + "Defaults");
    }

    /** Returns the number of masks that follow the arguments. */
    static int masks(DataClass data) {
        return Math.ceilDiv(data.parameters().size(), Integer.SIZE);
    }

    // CartDispatchDefaults.newLine
    /** Returns the static method that calls the synthetic constructor, and adds it to the class file. */
    CodeBlock constructor(TypeName type, DataClass data) {
        var bridge = bridges.computeIfAbsent((ClassName) TypeNames.erased(type), raw -> {
            var parameters = new ArrayList<TypeName>();
            data.parameters().forEach(each -> parameters.add(((Argument) each.restore()).erasure()));
            parameters.addAll(Collections.nCopies(masks(data), TypeName.INT));
            return new Bridge(names.newName("new" + CodecNames.of(raw)), raw, parameters);
        });
        return CodeBlock.of("$T.$L", holder, bridge.name());
    }

    /** Returns the class file, if a codec needs it. */
    public Optional<GeneratedFile> file(Declaration owner) {
        return bridges.isEmpty()
                ? Optional.empty()
                : Optional.of(new GeneratedFile.Bytecode(owner, holder, List.copyOf(bridges.values())));
    }
}
