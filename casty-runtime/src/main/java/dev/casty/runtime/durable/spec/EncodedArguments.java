package dev.casty.runtime.durable.spec;

import dev.casty.codec.CodecException;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.spi.ActorType;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The serialized arguments of an actor's constructor, possibly from another version of the application. They are
 * matched to parameters by name, like the components of a record.
 *
 * @param bytes the output of {@link dev.casty.spi.Arguments}
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record EncodedArguments(byte[] bytes) {
    /** Returns the signature of the constructor for which the arguments were written. */
    public String signature() {
        var in = new Unpacker(Unpooled.wrappedBuffer(bytes));
        in.unpackArrayHeader();
        return in.unpackString();
    }

    /**
     * Rearranges the arguments for a constructor that the class has in this version.
     *
     * @throws CodecException if they satisfy no constructor
     */
    public byte[] adaptTo(ActorType<?, ?> type) {
        var signature = signature();
        var available = type.constructors();
        if (available.isEmpty() || available.contains(signature)) {
            return bytes; // a class without serializable constructors explains that itself
        }
        var sent = ConstructorSignature.parse(signature);
        return ConstructorSignature.bestMatch(available, sent)
                .map(each -> rearrange(sent, each))
                .or(() -> renamedKey(type, sent).map(each -> rearrange(each, each)))
                .orElseThrow(() -> new CodecException(mismatchMessage(type.name(), signature)));
    }

    /** The parts of a key are identified by their position, as in the actor's name, so they can be renamed. */
    public static Optional<ConstructorSignature> renamedKey(ActorType<?, ?> type, ConstructorSignature sent) {
        return type.key() == null ? Optional.empty() : sent.renamedIn(type.constructors());
    }

    /** Returns the error message for arguments that satisfy no constructor. */
    public static String mismatchMessage(String type, String signature) {
        var parameters = ConstructorSignature.parse(signature).parameters();
        var declared = parameters.stream()
                .map(each -> each.type().substring(each.type().lastIndexOf('.') + 1) + " " + each.name())
                .collect(Collectors.joining(", "));
        var passed = parameters.stream().map(each -> each.name() + ", ").collect(Collectors.joining());
        return "nodes of another version create a " + type + " with (" + declared + "), but every constructor in this"
                + " version needs more arguments. Keep a matching constructor until those nodes are gone, as in " + type
                + "(" + declared + ") { this(" + passed + "...); }, or make the new parameter an Optional";
    }

    private byte[] rearrange(ConstructorSignature sent, ConstructorSignature target) {
        var values = values();
        var out = Unpooled.buffer(bytes.length);
        var packer = new Packer(out);
        packer.packArrayHeader(1 + target.parameters().size());
        packer.packString(target.signature());
        for (var each : target.parameters()) {
            int index = sent.indexOf(each.name());
            if (index < 0 || index >= values.size()) {
                packer.packArrayHeader(0); // an empty Optional
            } else {
                out.writeBytes(values.get(index));
            }
        }
        return ByteBufUtil.getBytes(out);
    }

    private List<byte[]> values() {
        var values = new ArrayList<byte[]>();
        var in = new Unpacker(Unpooled.wrappedBuffer(bytes));
        int remaining = in.unpackArrayHeader() - 1;
        in.unpackString();
        for (; remaining > 0; remaining--) {
            int start = in.offset();
            in.skip();
            values.add(Arrays.copyOfRange(bytes, start, in.offset()));
        }
        return values;
    }
}
