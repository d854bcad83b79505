package dev.casty.runtime.durable.tracked.watched;

import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.runtime.durable.format.StateEncoder;
import java.util.ConcurrentModificationException;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Encodes the elements of one field, and observes whether they can change in place. Confined to the actor's thread. */
public final class ElementEncoder {

    private static final Pattern IMMUTABLE_NAME = Pattern.compile(
            "java\\.util\\.(ImmutableCollections\\$|Collections\\$(Empty|Singleton)).*|kotlin\\.collections\\.Empty.*");

    private static final ClassValue<Boolean> IS_IMMUTABLE = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return IMMUTABLE_NAME.matcher(type.getName()).matches();
        }
    };

    private final StateEncoder encoder;
    private final MutationWatch watch;
    private final boolean mayBeImmutable;
    private boolean wasMutable;
    private boolean reliesOnWatch;
    private int knownMutations;

    /** {@code mayBeImmutable} says that an element can change only through the collections that it contains. */
    public ElementEncoder(StateEncoder encoder, MutationWatch watch, boolean mayBeImmutable) {
        this.encoder = encoder;
        this.watch = watch;
        this.mayBeImmutable = mayBeImmutable;
    }

    /** Whether elements can be neither added to a collection, nor removed or replaced. */
    public static boolean isImmutable(Object collection) {
        return IS_IMMUTABLE.get(collection.getClass());
    }

    /** Returns the encoding, which is the array {@code likely} itself if that has the same bytes. */
    public byte[] encode(Consumer<Packer> writer, byte @Nullable [] likely) {
        wasMutable = !mayBeImmutable;
        var changed = encoder.encodeIfChanged(out -> writer.accept(out.reportingNested(this::observe)), likely);
        return changed != null ? changed : Objects.requireNonNull(likely, "likely");
    }

    private void observe(Object collection) {
        if (collection instanceof MutationWatch.Watched watched && watched.watch() == watch) {
            reliesOnWatch = true;
        } else {
            wasMutable |= !isImmutable(collection);
        }
    }

    /** Whether anything that the last call has encoded can change unnoticed. */
    public boolean wasMutable() {
        return wasMutable;
    }

    /** Returns a reader for the whole field, which watches the collections in its elements if that is useful. */
    public Unpacker reader(byte[] encoding) {
        var in = encoder.reader(encoding);
        return mayBeImmutable ? in.replacingNested(watch::adopt) : in;
    }

    /** Returns a number that changes whenever a recovered element may have stopped being immutable. */
    public int mutations() {
        return watch.mutations();
    }

    /** Whether elements that counted as immutable may have changed, so that all must be examined again. */
    public boolean isStale() {
        return reliesOnWatch && knownMutations != mutations();
    }

    /** Records that all elements were examined after {@link #mutations} had returned this number. */
    public void examined(int mutations) {
        knownMutations = mutations;
    }

    /** Returns a writer for another thread, which fails if a recovered element is modified before it has finished. */
    public Consumer<Packer> guarded(Consumer<Packer> writer) {
        int before = mutations();
        return !reliesOnWatch
                ? writer
                : writer.andThen(out -> {
                    if (mutations() != before) {
                        throw new ConcurrentModificationException("an element was modified during the snapshot");
                    }
                });
    }
}
