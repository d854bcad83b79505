package dev.casty.runtime.durable.tracked;

import dev.casty.codec.Codec;
import dev.casty.codec.Codecs;
import dev.casty.codec.Packer;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;

/** A tracked list, set or deque, all of which are stored as an array of elements. */
interface TrackedElements<E, D extends Collection<E>> extends EditLogging<D, Codec<E>> {
    @Override
    @SuppressWarnings("unchecked") // the array holds the collection's own elements
    default Consumer<Packer> copy() {
        var element = codec();
        var copy = (List<E>) Arrays.asList(delegate().toArray());
        return out -> Codecs.list(element).write(out, copy);
    }
}
